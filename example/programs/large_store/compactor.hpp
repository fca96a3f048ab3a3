// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_LARGE_STORE_COMPACTOR_HPP
#define QUORATE_EXAMPLE_LARGE_STORE_COMPACTOR_HPP

#include <rocksdb/db.h>
#include <rocksdb/table_properties.h>
#include <algorithm>
#include <cstdint>
#include <future>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace large_store {

/// Estimates the live and the erased bytes of a database, and frees the latter in the background.
/// RocksDB compacts only as it grows, which deletions hardly make it do. Any thread may use it.
class compactor {
public:
    /// The database must outlive this object.
    explicit compactor(rocksdb::DB& db) : db_{db} {}
    compactor(compactor const&) = delete;
    compactor& operator=(compactor const&) = delete;
    ~compactor() { db_.DisableManualCompaction(); }

    /// Counts the bytes of a commit to the state with this prefix.
    void count(std::string const& prefix, std::uint64_t written, std::uint64_t erased) {
        std::lock_guard const lock{guard_};
        if (prefix_ != prefix) {
            prefix_ = prefix;
            measured_.reset();
            erased_ = freeing_ = 0;
        }
        written_ += written;
        erased_ += erased;
        if (erased == 0) return;
        auto const stored = measured_.value_or(property("rocksdb.live-sst-files-size"));
        if (std::max(stored / 10, erased_bytes_min) <= erased_) enqueue(rows());
    }
    /// Compacts the keys from `first` up to `end` soon.
    void compact(std::string const& first, std::string const& end) {
        std::lock_guard const lock{guard_};
        enqueue({first, end});
    }
    /// About the size of a snapshot. Measuring reads from every file, so it is repeated only after
    /// an eighth has changed.
    std::uint64_t row_bytes() {
        std::unique_lock lock{guard_};
        if (measured_ && *measured_ / 8 < written_ && freeing_ == 0) measured_.reset();
        while (!measured_) measure(lock);
        for (auto const& keys : std::exchange(failed_, {})) enqueue(keys);
        auto const stored = *measured_ + written_;
        return stored - std::min(stored, erased_ + freeing_);
    }

private:
    using key_range = std::pair<std::string, std::string>;
    static constexpr std::uint64_t erased_bytes_min = 1U << 20U;

    key_range rows() const { return {prefix_, prefix_ + "~"}; }
    std::uint64_t property(char const* name) {
        std::uint64_t value = 0;
        db_.GetIntProperty(name, &value);
        return value;
    }
    /// The sizes of the files will not do, because a snapshot is not compressed.
    void measure(std::unique_lock<std::mutex>& lock) {
        auto const keys = rows();
        auto const before = compactions_;
        written_ = 0;
        lock.unlock();
        auto bytes = property("rocksdb.cur-size-all-mem-tables");
        rocksdb::Range const range{keys.first, keys.second};
        rocksdb::TablePropertiesCollection tables;
        if (!db_.GetPropertiesOfTablesInRange(db_.DefaultColumnFamily(), &range, 1, &tables).ok())
            bytes += property("rocksdb.live-sst-files-size");  // no reason to stop the replica
        std::uint64_t entries = 0;
        std::uint64_t deletions = 0;
        for (auto const& [name, t] : tables) {
            bytes += t->raw_key_size + t->raw_value_size;
            entries += t->num_entries;
            deletions += t->num_deletions;
        }
        lock.lock();
        if (compactions_ == before) measured_ = bytes;
        // The bytes that were erased before the start are unknown.
        if (std::exchange(is_new_, false) && entries / 10 < deletions && erased_bytes_min <= bytes)
            enqueue(keys);
    }
    void enqueue(key_range keys) {
        due_.insert(std::move(keys));
        if (!is_working_) worker_ = std::async(std::launch::async, [this] { work(); });
        is_working_ = true;
    }
    /// This thread only waits. RocksDB's pool bounds the compactions of all databases.
    void work() {
        rocksdb::CompactRangeOptions options;
        options.exclusive_manual_compaction = false;
        options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
        options.allow_write_stall = true;  // the wait that avoids one cannot be interrupted
        std::unique_lock lock{guard_};
        while (!due_.empty()) {
            auto const keys = std::move(due_.extract(due_.begin()).value());
            if (keys == rows()) freeing_ = std::exchange(erased_, 0);
            lock.unlock();
            rocksdb::Slice const first{keys.first};
            rocksdb::Slice const end{keys.second};
            auto const status = db_.CompactRange(options, &first, &end);
            lock.lock();
            if (!status.ok() && !status.IsCorruption()) {
                failed_.insert(keys);
                erased_ += freeing_;
            }
            ++compactions_;
            freeing_ = 0;
            measured_.reset();
        }
        is_working_ = false;
    }

    rocksdb::DB& db_;
    std::mutex guard_;  ///< protects the members below
    std::string prefix_;
    std::optional<std::uint64_t> measured_;  ///< includes erased rows
    std::uint64_t written_ = 0;              ///< since then
    std::uint64_t erased_ = 0;               ///< since the last compaction began
    std::uint64_t freeing_ = 0;              ///< by the compaction that is running
    std::uint64_t compactions_ = 0;          ///< that have ended
    std::set<key_range> due_;
    std::set<key_range> failed_;  ///< as for lack of space; `row_bytes` tries them again
    bool is_new_ = true;
    bool is_working_ = false;
    std::future<void> worker_;  ///< last, because its destructor waits for `work`
};

}  // namespace large_store

#endif
