// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_NOTES_STORE_HPP
#define QUORATE_EXAMPLE_NOTES_STORE_HPP

#include <notes.pb.h>
#include <rocksdb/db.h>
#include <rocksdb/utilities/write_batch_with_index.h>
#include <rocksdb/version.h>
#include <cstddef>
#include <filesystem>
#include <memory>
#include <stdexcept>
#include <string>

namespace notes {

inline void check(rocksdb::Status const& status) {
    if (!status.ok()) throw std::runtime_error{"RocksDB: " + status.ToString()};
}

/// Named notes in RocksDB, for one thread at a time. Errors of the database are exceptions.
struct store {
    static constexpr std::size_t note_bytes_max = 1U << 20U;

    explicit store(std::filesystem::path const& in) : directory{in} {
        std::filesystem::create_directories(directory);
        open();
    }
    void open() {
        rocksdb::Options options;
        options.create_if_missing = true;
#if ROCKSDB_MAJOR >= 10
        check(rocksdb::DB::Open(options, directory / "db", &db));
#else
        rocksdb::DB* opened = nullptr;
        check(rocksdb::DB::Open(options, directory / "db", &opened));
        db.reset(opened);
#endif
    }

    /// A change stays in `pending` until `commit`.
    Reply execute(Request const& request) {
        auto const key = "note/" + request.name();
        auto const text = get(key) + request.append();
        Reply reply;
        if (!request.has_append()) reply.set_text(text);
        else if (text.size() > note_bytes_max) reply.set_error("a note may have at most 1 MiB");
        else check(pending.Put(key, text));
        return reply;
    }
    /// A missing value is empty.
    std::string get(std::string const& key) {
        std::string value;
        auto const status = pending.GetFromBatchAndDB(db.get(), {}, key, &value);
        if (!status.IsNotFound()) check(status);
        return value;
    }
    /// Syncs, because a power failure can leave a hole among unsynced writes. `disableWAL` would
    /// also prevent that, but this server ends without closing its database.
    void commit() {
        rocksdb::WriteOptions options;
        options.sync = true;
        auto const status = db->Write(options, pending.GetWriteBatch());
        pending.Clear();
        check(status);
    }

    std::filesystem::path directory;
    std::unique_ptr<rocksdb::DB> db;
    rocksdb::WriteBatchWithIndex pending;
};

}  // namespace notes

#endif
