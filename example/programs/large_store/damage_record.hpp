// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_LARGE_STORE_DAMAGE_RECORD_HPP
#define QUORATE_EXAMPLE_LARGE_STORE_DAMAGE_RECORD_HPP

#include <rocksdb/db.h>
#include <rocksdb/listener.h>
#include <rocksdb/sst_file_reader.h>
#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <random>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace large_store {

/// An exception from a command or a commit stops the replica. One from a query or a save fails
/// only that call.
inline void check(rocksdb::Status const& status) {
    if (!status.ok()) throw std::runtime_error{"RocksDB: " + status.ToString()};
}

/// Remembers the first corruption that was found in one database. Any thread may use it.
class damage_record : public rocksdb::EventListener {
public:
    /// The file at `path` keeps the record across restarts.
    explicit damage_record(std::string path) : path_{std::move(path)} {
        std::getline(std::ifstream{path_}, text_);
    }

    std::string text() {
        std::lock_guard const lock{guard_};
        return text_;
    }
    rocksdb::Status note(rocksdb::Status status) {
        if (!status.IsCorruption()) return status;
        std::unique_lock lock{guard_};
        if (!text_.empty()) return status;
        text_ = status.ToString();
        lock.unlock();
        std::ofstream{path_} << status.ToString();  // if this fails, a check finds the damage again
        return status;
    }
    /// RocksDB would refuse all further writes, which would stop even the last copy of a group.
    void OnBackgroundError(rocksdb::BackgroundErrorReason reason, rocksdb::Status* error) override {
        if (note(*error).IsCorruption() && reason == rocksdb::BackgroundErrorReason::kCompaction)
            *error = rocksdb::Status::OK();
    }

    /// Verifies one table file, because `DB::VerifyChecksum` reads all of them at once. Returns its
    /// size, or 0 at the end of a pass. Calls must not overlap.
    std::uint64_t verify_next_file(rocksdb::DB& db) {
        if (!is_in_pass_) {
            db.GetLiveFilesMetaData(&unverified_);
            // In a fixed order, a host that restarts often would never reach the last files.
            std::ranges::shuffle(unverified_, std::mt19937{std::random_device{}()});
        }
        is_in_pass_ = !unverified_.empty();
        if (!is_in_pass_) return 0;
        auto const file = std::move(unverified_.back());
        unverified_.pop_back();
        verify(file.db_path + file.name);
        return file.size;
    }

private:
    void verify(std::string const& path) {
        rocksdb::SstFileReader file{rocksdb::Options{}};
        if (auto const opened = note(file.Open(path)); !opened.ok()) {
            if (std::filesystem::exists(path)) check(opened);  // or a compaction has deleted it
        } else if (auto const read = file.VerifyChecksum(); !read.ok()) {
            note(read.IsIOError() ? rocksdb::Status::Corruption(read.ToString()) : read);
        }
    }

    std::string path_;
    std::mutex guard_;  ///< protects `text_`
    std::string text_;
    std::vector<rocksdb::LiveFileMetaData> unverified_;
    bool is_in_pass_ = false;
};

}  // namespace large_store

#endif
