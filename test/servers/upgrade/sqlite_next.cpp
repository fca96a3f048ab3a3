// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The next release of example/programs/sqlite, for upgrade.py: a durable state machine that gains a
// command, a query, a field of its result, and a table of who has sent each `execute`.
#include <cstdint>
#include <optional>
#include <quorate/serve.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "programs/sqlite/database.hpp"

namespace sqlite_next {

class database : public sql::database {
public:
    struct execute {
        std::vector<sql::statement> statements;
        quorate::since<2, quorate::user> by{};
    };
    struct clear_audit {};
    using command = std::variant<execute, sql::migrate, quorate::release<2>, clear_audit>;
    struct result {
        std::optional<std::string> error;
        std::vector<sql::effect> statements;
        quorate::since<2, std::uint64_t> index{};
    };
    struct is_audited {};
    using query = std::variant<sql::select, is_audited>;

    explicit database(sql::database first) : sql::database{std::move(first)} {}
    database fresh() const { return database{sql::database::fresh()}; }
    void use_level(std::uint32_t level) {
        sql::database::use_level(level);
        is_audited_ = (level & quorate::levels::alternatives) > 2;
    }

    result apply(execute c, quorate::context const& at) {
        if (at.release >= 2) audit(c.by->name);
        auto done = sql::database::apply(sql::execute{std::move(c.statements)});
        return {std::move(done.error), std::move(done.statements), at.place.at.index.value};
    }
    result apply(sql::migrate c) {
        auto done = sql::database::apply(std::move(c));
        return {std::move(done.error), std::move(done.statements)};
    }
    /// Returns the number of deleted rows.
    std::int64_t apply(clear_audit /*command*/) {
        auto const done = sql::database::apply(sql::execute{{{"DELETE FROM audit"}}});
        return done.error ? 0 : done.statements.at(0).changes;
    }

    using sql::database::answer;
    bool answer(is_audited /*query*/) const { return is_audited_; }

private:
    void audit(std::string const& name) {
        sql::database::apply(sql::execute{{{"CREATE TABLE IF NOT EXISTS audit(name)"},
                                           {"INSERT INTO audit VALUES(?)", sql::row{name}}}});
    }

    bool is_audited_ = false;
};

}  // namespace sqlite_next

int main(int argc, char** argv) {
    return quorate::serve<sqlite_next::database>(
        argc, argv,
        [](quorate::service::process_options const& flags) {
            return sqlite_next::database{sql::database{flags.directory + "/sqlite"}};
        },
        {.configure = [](auto& node, quorate::server_options&) { node.machine = node.disk; }});
}
