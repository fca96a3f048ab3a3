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
#include <mutex>
#include <stdexcept>
#include <string>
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
    std::string text() {
        std::lock_guard const lock{guard_};
        return text_;
    }
    rocksdb::Status note(rocksdb::Status status) {
        if (!status.IsCorruption()) return status;
        std::lock_guard const lock{guard_};
        if (text_.empty()) text_ = status.ToString();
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
        std::vector<rocksdb::LiveFileMetaData> files;
        db.GetLiveFilesMetaData(&files);
        std::ranges::sort(files, {}, &rocksdb::LiveFileMetaData::file_number);
        if (verified_ == 0 && !files.empty()) last_of_pass_ = files.back().file_number;
        for (auto const& file : files) {
            if (file.file_number <= verified_ || last_of_pass_ < file.file_number) continue;
            verified_ = file.file_number;
            verify(file.db_path + file.name);
            return file.size;
        }
        verified_ = 0;
        return 0;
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

    std::mutex guard_;  ///< protects `text_`
    std::string text_;
    // File numbers. A pass skips newer files, or under load it would never return to the oldest.
    std::uint64_t verified_ = 0;
    std::uint64_t last_of_pass_ = 0;
};

}  // namespace large_store

#endif
