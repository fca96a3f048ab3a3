// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_ROCKSDB_HPP
#define QUORATE_LOG_STORES_ROCKSDB_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <rocksdb/db.h>
#include <rocksdb/write_batch.h>
#include <cstdint>
#include <memory>
#include <quorate/detail/concat.hpp>
#include <quorate/log_stores/database.hpp>
#include <quorate/log_stores/on_database.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::log_stores {

/// Opens a database. RocksDB 7 gives it by a plain pointer only, and RocksDB 11 by a unique_ptr.
template <class Database = ::rocksdb::DB>
::rocksdb::Status open_database(::rocksdb::Options const& how, std::string const& path,
                                std::unique_ptr<Database>& out) {
    if constexpr (requires { Database::Open(how, path, &out); }) {
        return Database::Open(how, path, &out);
    } else {
        Database* opened = nullptr;
        auto status = Database::Open(how, path, &opened);
        out.reset(opened);
        return status;
    }
}

/// The `Db` of `log_stores::rocksdb`.
class rocksdb_database {
public:
    using options = ::rocksdb::Options;
    static constexpr bool has_checksums = true;

    explicit rocksdb_database(options o) : how_{std::move(o)} {}

    failure open(std::string const& directory, bool may_create) {
        how_.create_if_missing = may_create;
        // After a kill the disk may lack what RocksDB finds in its log. So Open must write that to
        // tables, which it syncs, and not go on with the log (rule: found-is-not-durable; Z63).
        how_.avoid_flush_during_recovery = false;
        // These two would open a database without writes that were synced, or with gaps.
        how_.best_efforts_recovery = false;
        if (how_.wal_recovery_mode == ::rocksdb::WALRecoveryMode::kSkipAnyCorruptedRecords)
            how_.wal_recovery_mode = ::rocksdb::WALRecoveryMode::kPointInTimeRecovery;
        return check(open_database(how_, directory, database_), "open the database");
    }
    failure write(database_batch const& batch) {
        batch_.Clear();
        for (auto const& [from, to] : batch.erases)
            if (auto f = check(batch_.DeleteRange(from, to), "write")) return f;
        for (auto const& [key, value] : batch.puts)
            if (auto f = check(batch_.Put(key, value), "write")) return f;
        ::rocksdb::WriteOptions how;
        how.sync = true;
        return check(database_->Write(how, &batch_), "write");
    }
    failure scan(std::string_view from, row_visitor visit) {
        std::unique_ptr<::rocksdb::Iterator> const at{database_->NewIterator({})};
        at->Seek(from);
        while (at->Valid() && visit(at->key().ToStringView(), at->value().ToStringView()))
            at->Next();
        return check(at->status(), "read");
    }

private:
    static failure check(::rocksdb::Status const& s, char const* what) {
        if (s.ok()) return {};
        auto code = s.IsNoSpace() ? errc::store_full : errc::store_io;
        if (s.IsCorruption()) code = errc::store_corrupt;
        return {code, codecs::concat({"RocksDB cannot ", what, ": ", s.ToString()})};
    }

    options how_;
    ::rocksdb::WriteBatch batch_;  // keeps its memory between writes
    std::unique_ptr<::rocksdb::DB> database_;
};

/// A log in a RocksDB database of its own, for programs that link RocksDB already. It is an
/// `on_database` whose files are in the directory itself.
///
/// After a crash RocksDB replays its log up to the first damaged record, synced or not. So damage
/// may take entries away in silence, which `wal` refuses (rule: damage-is-no-torn-tail).
class rocksdb : public on_database<rocksdb_database> {
public:
    struct options {
        std::string directory;                        ///< as in wal::options
        std::uint64_t memory_bytes_max = 64U << 20U;  ///< as in wal::options
        /// For buffers, compression and the like. RocksDB keeps all its files open, unless
        /// `max_open_files` bounds them.
        ::rocksdb::Options database{};
    };

    explicit rocksdb(options o) : on_database{adapted(std::move(o)), store_kind::rocksdb} {}

private:
    static on_database::options adapted(options o) {
        auto& database = o.database;
        for (auto* const path : {&database.wal_dir, &database.db_log_dir})
            *path = system_files::resolve(*path);
        for (auto* const places : {&database.db_paths, &database.cf_paths})
            for (auto& place : *places) place.path = system_files::resolve(place.path);
        // A range of any size is erased by one record.
        return {std::move(o.directory), o.memory_bytes_max, std::move(database), 0};
    }
};

}  // namespace quorate::inline v1::log_stores

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
