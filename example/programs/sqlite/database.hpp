// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_DATABASE_HPP
#define QUORATE_EXAMPLE_SQLITE_DATABASE_HPP

#include <cstdint>
#include <exception>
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
#include "foreign_keys.hpp"
#include "guard.hpp"
#include "interface.hpp"
#include "rebuild.hpp"
#include "stack_limit.hpp"

namespace sql {

/// A SQLite database as a durable state machine (doc/existing_programs.md). The commands between
/// two calls of `commit` share a transaction with the position and the session records. An error in
/// a client's SQL is a result; any other error is an exception, which stops this node.
class database {
public:
    using command = std::variant<execute, migrate>;
    using result = execution;
    using query = std::variant<select>;

    /// Continues with the database in `directory` that was committed last, if there is one.
    explicit database(std::string const& directory) : place_{std::make_shared<place>(directory)} {
        for (auto const& entry : std::filesystem::directory_iterator{place_->directory}) {
            if (!entry.is_directory()) continue;
            auto found = std::make_unique<storage>(std::make_shared<folder>(place_, entry.path()));
            auto const bytes = read_record(found->db, stamp_key);
            auto const s = bytes.empty() ? stamp{} : quorate::decode_value<stamp>(bytes);
            if (!s)
                throw std::runtime_error{
                    found->files->file() +
                    " is damaged; delete its directory, and the node rebuilds it"};
            found->files->last_commit = s->commit;
            if (storage_ && s->commit < stamp_.commit) continue;
            place_->commits = s->commit;
            stamp_ = *s;
            storage_ = std::move(found);
        }
    }
    database fresh() const { return database{place_}; }

    /// Each command runs under the rules of the level that the cluster had at its entry.
    void use_level(std::uint32_t level) { level_ = level; }

    result apply(command c) {
        job wanted{std::move(c), level_};
        return with_enough_stack([&](bool is_retry) {
            if (is_retry) restart_transaction();
            try {
                return attempt_or_repair(wanted);
            } catch (needs_trial const&) {
                undo_command();
            }
            if (auto error = try_on_copy(wanted.what)) return result{.error = std::move(error)};
            wanted.memory = guard::budget::none;
            return attempt_or_repair(wanted);
        });
    }
    selection answer(select const& q) const {
        try {
            return with_enough_stack([&](bool /*is_retry*/) {
                return guard{db(), guard::access::read}.run(q.sql, q.parameters);
            });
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
        if (db().in_transaction()) throw std::logic_error{"call freeze only after a commit"};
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
        /// Without a folder, the database is a temporary file that no later start can find.
        explicit storage(std::shared_ptr<folder> f) : files{std::move(f)}, db{guard::open(file())} {
            db.run("PRAGMA journal_mode = WAL");
            db.run("PRAGMA synchronous = NORMAL");  // the node's log has what a power cut takes
            db.run("PRAGMA fullfsync = ON");        // on macOS, a plain sync does not order writes
            db.run("CREATE TABLE IF NOT EXISTS quorate_records(key INTEGER PRIMARY KEY, value)");
            create_orphan_table(db);
        }
        std::string file() const { return files ? files->file() : ""; }

        std::shared_ptr<folder> files;
        connection db;
        deferred_keys deferred;
    };
    /// The record that each commit writes. Those of the sessions have the keys from 0.
    struct stamp {
        std::uint64_t commit = 0;
        quorate::machine_position at;
        std::uint64_t payload_bytes = 0;
    };
    static constexpr std::int64_t stamp_key = -1;
    /// A command, with all that is needed to run it again.
    struct job {
        command what;
        std::uint32_t level = 0;
        bool repairs_indexes = false;
        guard::budget memory = guard::budget::small;
    };
    struct needs_trial : std::exception {};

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
    /// Runs a command with the whole memory limit on a copy of the database; returns its error.
    std::optional<std::string> try_on_copy(command const& what) const {
        database copy{place_};
        copy.storage_ = std::make_unique<storage>(nullptr);
        copy.transaction().run("PRAGMA ignore_check_constraints = ON");
        try {
            copy_database(db(), copy.db());
        } catch (refusal const& why) {
            return why.what();
        }
        copy.db().run("PRAGMA ignore_check_constraints = OFF");
        copy.db().run("COMMIT");
        job trial{.what = what, .level = level_, .memory = guard::budget::whole};
        return copy.attempt_or_repair(trial).error;
    }
    result attempt_or_repair(job& wanted) {
        try {
            return attempt(wanted);
        } catch (sqlite_error const& error) {
            if (error.code != SQLITE_CORRUPT || wanted.repairs_indexes) throw;
        }
        // Either this node's file is damaged, or a defect of SQLite has given an index wrong
        // entries. Stopping for a defect would stop every node.
        restart_transaction();
        wanted.repairs_indexes = true;
        return attempt(wanted);
    }
    /// Moves from `wanted` if it succeeds.
    result attempt(job& wanted) {
        transaction().run("SAVEPOINT command");
        try {
            auto done = run(wanted);
            db().run("RELEASE command");
            wanted.memory = guard::budget::none;  // a repetition may need a little more
            uncommitted_.push_back(std::move(wanted));
            return done;
        } catch (refusal const& why) {
            undo_command();
            return {.error = why.what()};
        }
    }
    result run(job const& wanted) {
        if (wanted.repairs_indexes) repair_indexes();
        bool const migrates = std::holds_alternative<migrate>(wanted.what);
        auto const& statements = migrates ? std::get<migrate>(wanted.what).statements
                                          : std::get<execute>(wanted.what).statements;
        storage_->deferred.note(db(), statements);
        guard rules{db(), migrates ? guard::access::migrate : guard::access::write, wanted.level,
                    wanted.memory};
        result done;
        auto const refuse = [&](std::string const& why) {
            return refusal{"statements[" + std::to_string(done.statements.size()) + "]: " + why};
        };
        for (auto const& s : statements) try {
                auto rows = rules.run(s.sql, s.parameters).rows;
                done.statements.push_back({rules.changes(), std::move(rows)});
            } catch (refusal const& why) {
                if (rules.needs_trial()) throw needs_trial{};
                throw refuse(why.what());
            } catch (sqlite_error const& error) {
                if (error.code != SQLITE_CORRUPT || !wanted.repairs_indexes) throw;
                // The database was intact when the command began, so the command is the cause.
                throw refuse(
                    "SQLite fails to keep an index up to date in this command; avoid "
                    "REPLACE in it, and drop indexes on JSON functions");
            }
        rules.finish(storage_->deferred);
        return done;
    }
    /// Gives the indexes the entries that a snapshot would give them, so the command has the same
    /// outcome as on a node that has loaded one. Throws if the file is damaged in another way.
    void repair_indexes() {
        for (auto const& table :
             db().run("SELECT name FROM sqlite_schema WHERE type = 'table' ORDER BY rowid"))
            rebuild_indexes(db(), text_of(table[0]));
        db().run("PRAGMA ignore_check_constraints = ON");  // their violation is no damage
        auto const found = text_of(db().run("PRAGMA main.integrity_check(1)")[0][0]);
        db().run("PRAGMA ignore_check_constraints = OFF");
        if (found != "ok")
            throw std::runtime_error{storage_->file() + " is damaged (" + found +
                                     "); delete its directory, and the node rebuilds it from a "
                                     "snapshot and the log"};
    }
    void undo_command() {
        // OR ROLLBACK, a limit or corruption may have undone the commands before this one, too.
        if (!db().in_transaction()) return restart_transaction();
        db().run("ROLLBACK TO command");
        db().run("RELEASE command");
    }
    /// Undoes everything since the last commit, and repeats the commands that succeeded.
    void restart_transaction() {
        if (db().in_transaction()) db().run("ROLLBACK");
        db().clear_schema_cache();  // a rollback may leave undone changes in it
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
    std::uint32_t level_ = guard::newest_level;
    std::vector<job> uncommitted_;
};

}  // namespace sql

#endif
