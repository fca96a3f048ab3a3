// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SQLITE_REPLICA_HPP
#define QUORATE_TEST_SQLITE_REPLICA_HPP

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <programs/sqlite/database.hpp>
#include <quorate/codec.hpp>
#include <stdexcept>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>
#include <vector>

namespace sqlite_test {

/// The state machine of example/programs/sqlite, called as a node calls it.
class replica {
public:
    explicit replica(std::uint32_t level = 2) : level_{level} { open(); }

    sql::database& machine() { return *machine_; }
    void use_level(std::uint32_t level) { machine_->use_level(level_ = level); }
    void commit() { machine_->commit({}); }

    /// Applies a command without committing it, and returns its error or "".
    template <class Command = sql::execute>
    std::string run(std::initializer_list<std::string> texts) {
        Command command;
        for (auto const& text : texts) command.statements.push_back({text});
        return machine_->apply(std::move(command)).error.value_or("");
    }
    /// The first value that a query returns, as an SQL literal.
    std::string ask(std::string const& query) {
        commit();
        auto const found = machine_->answer({"SELECT quote((" + query + ")) || ''"});
        return found.error ? *found.error : std::get<std::string>(found.rows.at(0).at(0).value());
    }

    sql::blob snapshot() const {
        quorate::writer out;
        machine_->save(out);
        return {out.view().begin(), out.view().end()};
    }
    void load(sql::blob const& snapshot) {
        auto loaded = machine_->fresh();
        quorate::reader in{snapshot};
        loaded.load(in);
        if (!in.done()) throw std::runtime_error{"a snapshot does not load"};
        loaded.commit({});
        std::swap(*machine_, loaded);
        use_level(level_);
    }
    void restart() {
        commit();
        machine_.reset();
        open();
    }
    /// A second connection to the database, without the rules for clients.
    sql::database::frozen inspect() {
        commit();
        return machine_->freeze();
    }

private:
    void open() {
        machine_.emplace(directory_.path());
        use_level(level_);
    }

    wal_test::temporary_directory directory_;
    std::optional<sql::database> machine_;
    std::uint32_t level_;
};

}  // namespace sqlite_test

#endif
