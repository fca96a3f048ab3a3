// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_DATABASE_HPP
#define QUORATE_EXAMPLE_SQLITE_DATABASE_HPP

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/state_machine.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "connection.hpp"
#include "dump.hpp"
#include "folders.hpp"
#include "guard.hpp"
#include "interface.hpp"

namespace sql {

/// A SQLite database as a durable state machine (doc/durable_machines.md). The commands between two
/// calls of `commit` share a transaction with the position and the session records. An error in a
/// client's SQL is a result; any other error is an exception, which stops this node only.
class database {
public:
    using command = std::variant<execute>;
    using result = execution;
    using query = std::variant<select>;

    /// Continues with the database in `directory` that was committed last, if there is one.
    explicit database(std::string const& directory) : place_{std::make_shared<place>(directory)} {
        for (auto const& entry : std::filesystem::directory_iterator{place_->directory}) {
            if (!entry.is_directory()) continue;
            auto found = std::make_unique<storage>(std::make_shared<folder>(place_, entry.path()));
            auto const bytes = read_record(found->db, stamp_key);
            auto const s = bytes.empty() ? stamp{} : quorate::decode_value<stamp>(bytes);
            if (!s) throw std::runtime_error{found->files->file() + ": its position is damaged"};
            found->files->last_commit = s->commit;
            if (storage_ && s->commit < stamp_.commit) continue;
            place_->commits = s->commit;
            stamp_ = *s;
            storage_ = std::move(found);
        }
    }
    database fresh() const { return database{place_}; }

    result apply(command c) {
        auto& wanted = std::get<execute>(c);
        transaction().run("SAVEPOINT command");
        try {
            auto done = run(wanted);
            db().run("RELEASE command");
            uncommitted_.push_back(std::move(wanted));
            return done;
        } catch (refusal const& why) {
            undo_command();
            return {.error = why.what()};
        }
    }
    selection answer(select const& q) const {
        try {
            return guard{db(), guard::access::read}.run(q.sql, q.parameters);
        } catch (refusal const& why) {
            return {.error = why.what()};
        }
    }

    void commit(quorate::machine_position const& at, std::uint64_t bytes = 0) {
        stamp_ = {place_->commits + 1, at, bytes};
        quorate::writer out;
        quorate::encode_value(out, stamp_);
        write_record(stamp_key, out.view());
        db().run("COMMIT");
        place_->commits = storage_->files->last_commit = stamp_.commit;
        uncommitted_.clear();
    }
    quorate::machine_position position() const { return stamp_.at; }
    std::uint64_t payload_bytes() const { return stamp_.payload_bytes; }
    void put_session_record(std::uint32_t key, quorate::bytes_view v) { write_record(key, v); }
    blob session_record(std::uint32_t key) const { return read_record(db(), key); }

    /// A read transaction on a second connection: commands go on while it is saved.
    struct frozen {
        void save(quorate::writer& out) const { dump(db, out); }
        std::shared_ptr<folder> files;
        connection db;
    };
    frozen freeze() const {
        if (db().in_transaction()) throw std::logic_error{"freeze comes only after a commit"};
        frozen f{storage_->files, guard::open(storage_->files->file())};
        f.db.run("BEGIN");
        read_record(f.db, stamp_key);  // the first read fixes what the transaction sees
        return f;
    }
    void save(quorate::writer& out) const { dump(db(), out); }
    /// Precondition: this machine comes from `fresh`.
    void load(quorate::reader& in) {
        transaction().run("PRAGMA ignore_check_constraints = ON");
        load_dump(db(), in);
        db().run("PRAGMA ignore_check_constraints = OFF");
        if (!in.ok()) storage_.reset();
    }

private:
    struct storage {
        explicit storage(std::shared_ptr<folder> f)
            : files{std::move(f)}, db{guard::open(files->file())} {
            db.run("PRAGMA journal_mode = WAL");
            db.run("PRAGMA synchronous = NORMAL");  // the node's log has what a power cut takes
            db.run("CREATE TABLE IF NOT EXISTS quorate_records(key INTEGER PRIMARY KEY, value)");
        }
        std::shared_ptr<folder> files;
        connection db;
    };
    /// The record that each commit writes. Those of the sessions have the keys from 0.
    struct stamp {
        std::uint64_t commit = 0;
        quorate::machine_position at;
        std::uint64_t payload_bytes = 0;
    };
    static constexpr std::int64_t stamp_key = -1;

    explicit database(std::shared_ptr<place> p) : place_{std::move(p)} {}

    /// A fresh machine may never be used, so it creates its files only now.
    connection const& db() const {
        if (!storage_) storage_ = std::make_unique<storage>(std::make_shared<folder>(place_));
        return storage_->db;
    }
    connection const& transaction() {
        if (!db().in_transaction()) db().run("BEGIN");
        return db();
    }
    result run(execute const& wanted) {
        guard rules{db(), guard::access::write};
        result done;
        for (auto const& s : wanted.statements) try {
                auto const before = sqlite3_total_changes64(db().handle());
                auto rows = rules.run(s.sql, s.parameters).rows;
                done.statements.push_back(
                    {sqlite3_total_changes64(db().handle()) - before, std::move(rows)});
            } catch (refusal const& why) {
                auto const index = std::to_string(done.statements.size());
                throw refusal{"statements[" + index + "]: " + why.what()};
            }
        rules.check_deferred_keys();
        return done;
    }
    void undo_command() {
        if (db().in_transaction()) {
            db().run("ROLLBACK TO command");
            db().run("RELEASE command");
            return;
        }
        // OR ROLLBACK, or the limit of steps, has also undone the commands before this one.
        transaction();
        for (auto const& earlier : uncommitted_) run(earlier);
    }
    void write_record(std::int64_t key, quorate::bytes_view v) {
        transaction().run("REPLACE INTO quorate_records VALUES(?, ?)",
                          {key, blob(v.begin(), v.end())});
    }
    static blob read_record(connection const& from, std::int64_t key) {
        auto rows = from.run("SELECT value FROM quorate_records WHERE key = ?", {key});
        return rows.empty() ? blob{} : std::get<blob>(std::move(rows[0][0]).value());
    }

    std::shared_ptr<place> place_;
    mutable std::unique_ptr<storage> storage_;
    stamp stamp_;
    std::vector<execute> uncommitted_;
};

}  // namespace sql

#endif
