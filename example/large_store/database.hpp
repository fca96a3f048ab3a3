// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_LARGE_STORE_DATABASE_HPP
#define QUORATE_EXAMPLE_LARGE_STORE_DATABASE_HPP

#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/table.h>
#include <rocksdb/table_properties.h>
#include <rocksdb/utilities/write_batch_with_index.h>
#include <rocksdb/write_batch.h>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>

namespace large_store {

/// An exception from a state machine stops its replica.
inline void check(rocksdb::Status const& status) {
    if (!status.ok()) throw std::runtime_error{"RocksDB: " + status.ToString()};
}

/// A host has many databases, so each has small buffers, and all share one cache.
inline rocksdb::Options database_options() {
    static auto const cache = rocksdb::NewLRUCache(32U << 20U);
    rocksdb::BlockBasedTableOptions tables;
    tables.block_cache = cache;
    tables.cache_index_and_filter_blocks = true;
    tables.block_size = 16U << 10U;
    rocksdb::Options o;
    o.table_factory.reset(rocksdb::NewBlockBasedTableFactory(tables));
    o.create_if_missing = true;
    o.write_buffer_size = 1U << 20U;
    o.writable_file_max_buffer_size = 64U << 10U;
    o.max_bytes_for_level_base = o.target_file_size_base = 16U << 20U;
    o.max_open_files = 100;
    o.allow_fallocate = false;
    o.info_log_level = rocksdb::ERROR_LEVEL;
    o.keep_log_file_num = 1;
    return o;
}

/// The RocksDB database of one replica. It can hold several states, because a snapshot is loaded
/// while the old state is still in use. The keys of each state begin with its own prefix, and the
/// key "current" has the prefix that counts after a restart. Any thread may use it.
class database {
public:
    /// Points to a prefix. Its keys are deleted when it is neither current nor in use.
    using state = std::shared_ptr<std::string const>;

    /// Creates no files, so that a new replica starts at once.
    explicit database(std::string directory) : directory_{std::move(directory)} {
        if (std::filesystem::exists(directory_ + "/CURRENT")) open();
    }
    database(database const&) = delete;
    database& operator=(database const&) = delete;
    ~database() {
        is_closing_ = true;
        current_.reset();
    }

    /// Null if nothing was committed.
    state current() {
        std::lock_guard const lock{guard_};
        return current_;
    }
    state new_state() {
        std::lock_guard const lock{guard_};
        if (!db_) open();
        return state_of(std::to_string(++last_number_) + "/");
    }
    /// Writes the batch and makes `own` current, atomically.
    void commit(state own, rocksdb::WriteBatch& batch) {
        std::lock_guard const lock{guard_};
        check(batch.Put("current", *own));
        check(db_->Write({}, &batch));
        current_.swap(own);
    }

    // These need a state.

    rocksdb::DB& rocks() { return *db_; }
    /// An estimate. The sizes of the files will not do, because a snapshot is not compressed.
    std::uint64_t row_bytes() {
        std::uint64_t bytes = 0;
        db_->GetIntProperty("rocksdb.cur-size-all-mem-tables", &bytes);
        rocksdb::TablePropertiesCollection tables;
        check(db_->GetPropertiesOfAllTables(&tables));
        for (auto const& [name, t] : tables) bytes += t->raw_key_size + t->raw_value_size;
        return bytes;
    }
    std::optional<std::string> get(rocksdb::WriteBatchWithIndex& pending, std::string const& key) {
        std::string value;
        auto const status = pending.GetFromBatchAndDB(db_.get(), {}, key, &value);
        if (status.IsNotFound()) return std::nullopt;
        check(status);
        return value;
    }

private:
    void open() {
        rocksdb::DB* opened = nullptr;
        std::filesystem::create_directories(directory_);
        check(rocksdb::DB::Open(database_options(), directory_, &opened));
        db_.reset(opened);
        // A crash may have left other states. Prefixes begin with a digit.
        rocksdb::WriteBatchWithIndex nothing;
        auto const prefix = get(nothing, "current");
        check(erase("0", prefix.value_or("a")));
        if (!prefix) return;
        check(erase(*prefix + "~", "a"));
        last_number_ = std::stoull(*prefix);
        current_ = state_of(*prefix);
    }
    state state_of(std::string prefix) {
        auto const release = [this](std::string const* own) {
            if (!is_closing_) erase(*own, *own + "~").PermitUncheckedError();  // `open` tries again
            delete own;
        };
        return {new std::string{std::move(prefix)}, release};
    }
    /// Deletes the keys from `first` up to `end`, and frees their disk space.
    rocksdb::Status erase(rocksdb::Slice const& first, rocksdb::Slice const& end) {
        std::unique_ptr<rocksdb::Iterator> const at{db_->NewIterator({})};
        at->Seek(first);
        if (!at->Valid() || at->key().compare(end) >= 0) return at->status();
        auto const status = db_->DeleteRange({}, db_->DefaultColumnFamily(), first, end);
        return status.ok() ? db_->CompactRange({}, &first, &end) : status;
    }

    std::string directory_;
    std::unique_ptr<rocksdb::DB> db_;
    bool is_closing_ = false;
    std::mutex guard_;  ///< protects the opening, and the members below
    state current_;
    std::uint64_t last_number_ = 0;
};

}  // namespace large_store

#endif
