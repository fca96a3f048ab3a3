// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_LARGE_STORE_DATABASE_HPP
#define QUORATE_EXAMPLE_LARGE_STORE_DATABASE_HPP

#include <rocksdb/cache.h>
#include <rocksdb/db.h>
#include <rocksdb/env.h>
#include <rocksdb/filter_policy.h>
#include <rocksdb/sst_file_manager.h>
#include <rocksdb/table.h>
#include <rocksdb/utilities/write_batch_with_index.h>
#include <rocksdb/write_batch.h>
#include <atomic>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/log_stores/rocksdb.hpp>
#include <string>
#include <utility>
#include "compactor.hpp"
#include "damage_record.hpp"

namespace large_store {

/// A host has many databases, so each has small buffers, and all share one cache, the threads,
/// and one account of the disk space that compactions need.
inline rocksdb::Options database_options() {
    static auto const cache = rocksdb::NewLRUCache(32U << 20U);
    static std::shared_ptr<rocksdb::SstFileManager> const files{
        rocksdb::NewSstFileManager(rocksdb::Env::Default())};
    rocksdb::BlockBasedTableOptions tables;
    tables.block_cache = cache;
    tables.cache_index_and_filter_blocks = true;
    tables.block_size = 16U << 10U;
    tables.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
    // Whole filters and indexes would push each other out of the small cache.
    tables.partition_filters = true;
    tables.index_type = rocksdb::BlockBasedTableOptions::kTwoLevelIndexSearch;
    rocksdb::Options o;
    o.sst_file_manager = files;
    // Three compactions of this size fit into the default --disk-reserve.
    o.max_compaction_bytes = 64U << 20U;
    o.env->SetBackgroundThreads(3, rocksdb::Env::LOW);
    o.env->SetBackgroundThreads(2, rocksdb::Env::HIGH);  // for flushes
    o.table_factory.reset(rocksdb::NewBlockBasedTableFactory(tables));
    o.create_if_missing = true;
    o.write_buffer_size = 1U << 20U;
    o.level0_file_num_compaction_trigger = 8;  // a sync flushes about half a buffer
    o.writable_file_max_buffer_size = 64U << 10U;
    o.max_bytes_for_level_base = o.target_file_size_base = 16U << 20U;
    o.max_open_files = 100;
    o.allow_fallocate = false;
    o.info_log_level = rocksdb::ERROR_LEVEL;
    o.keep_log_file_num = 1;
    return o;
}

/// A power failure can leave a hole in RocksDB's unsynced write-ahead log. Without that log, it
/// leaves a prefix of the writes, and the host's log has the rest (doc/existing_programs.md).
inline rocksdb::WriteOptions without_wal() {
    rocksdb::WriteOptions o;
    o.disableWAL = true;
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
    database(std::string directory, rocksdb::WriteOptions const& writes)
        : directory_{std::move(directory)}, writes_{writes} {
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
    /// Writes the batch and makes `own` current, atomically. `erased` counts the bytes of the rows
    /// that it deletes.
    void commit(state own, rocksdb::WriteBatch& batch, std::uint64_t erased = 0) {
        std::lock_guard const lock{guard_};
        stop_compacting_if_damaged();
        check(batch.Put("current", *own));
        check(db_->Write(writes_, &batch));
        compactor_->count(*own, batch.GetDataSize(), is_damaged_ ? 0 : erased);
        current_.swap(own);
    }
    damage_record& damage() { return *damage_; }

    // These need a state.

    rocksdb::DB& rocks() { return *db_; }
    void put(std::string const& key, rocksdb::Slice value) { check(db_->Put(writes_, key, value)); }
    /// Makes all earlier writes durable.
    void flush() {
        rocksdb::FlushOptions options;
        options.allow_write_stall = true;  // or the host's disk thread would wait for compactions
        check(db_->Flush(options));
    }
    std::uint64_t row_bytes() { return compactor_->row_bytes(); }
    std::uint64_t verify_next_file() {
        stop_compacting_if_damaged();
        return damage_->verify_next_file(*db_);
    }
    /// 0 if the row is missing or damaged.
    std::uint64_t size_of(rocksdb::WriteBatchWithIndex& pending, std::string const& key) {
        rocksdb::PinnableSlice value;
        auto const status = damage_->note(pending.GetFromBatchAndDB(db_.get(), {}, key, &value));
        return status.ok() ? key.size() + value.size() : 0;
    }
    std::optional<std::string> get(rocksdb::WriteBatchWithIndex& pending, std::string const& key) {
        std::string value;
        auto const status = pending.GetFromBatchAndDB(db_.get(), {}, key, &value);
        if (status.IsNotFound()) return std::nullopt;
        check(damage_->note(status));
        return value;
    }

private:
    /// A compaction of a damaged file would fail again and again, and stall the writes.
    void stop_compacting_if_damaged() {
        if (!damage_->text().empty() && !is_damaged_.exchange(true))
            check(db_->SetOptions({{"disable_auto_compactions", "true"}}));
    }
    void open() {
        std::filesystem::create_directories(directory_);
        auto options = database_options();
        options.listeners.push_back(damage_);
        check(quorate::log_stores::open_database(options, directory_, db_));
        compactor_ = std::make_unique<compactor>(*db_);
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
    /// Deletes the keys from `first` up to `end`. Their disk space is freed in the background.
    rocksdb::Status erase(std::string const& first, std::string const& end) {
        std::unique_ptr<rocksdb::Iterator> const at{db_->NewIterator({})};
        at->Seek(first);
        bool const is_empty = at->Valid() ? at->key().compare(end) >= 0 : at->status().ok();
        // A stop may have come between the deletion and its compaction.
        rocksdb::Range const range{first, end};
        std::uint64_t bytes = 0;
        db_->GetApproximateSizes(&range, 1, &bytes).PermitUncheckedError();
        if (is_empty && bytes < (2U << 20U)) return {};
        auto status = db_->DeleteRange(writes_, db_->DefaultColumnFamily(), first, end);
        if (status.ok()) compactor_->compact(first, end);
        return status;
    }

    std::string directory_;
    rocksdb::WriteOptions writes_;  ///< for every write, so that none outlasts an earlier one
    std::shared_ptr<damage_record> damage_ =
        std::make_shared<damage_record>(directory_ + "/DAMAGED");
    std::unique_ptr<rocksdb::DB> db_;
    std::unique_ptr<compactor> compactor_;
    bool is_closing_ = false;
    std::atomic<bool> is_damaged_ = false;
    std::mutex guard_;  ///< protects the opening, and the members below
    state current_;
    std::uint64_t last_number_ = 0;
};

}  // namespace large_store

#endif
