// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_SYNC_BATCH_HPP
#define QUORATE_LOG_STORES_DETAIL_SYNC_BATCH_HPP

#include <cstddef>
#include <quorate/failure.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <string>
#include <utility>
#include <vector>

#ifdef __linux__
#include <sys/utsname.h>
#include <unistd.h>
#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <system_error>
#endif

namespace quorate::inline v1::log_stores {

/// Makes new files and folders of one file system durable together. A sync after each file would
/// wait for one commit of the file system's journal each.
class sync_batch {
public:
    /// So many files stay open until they are synced. Of more files, the whole file system is
    /// synced instead, where that is reliable. It also waits for the data of other programs, so it
    /// does not pay for a few.
    static constexpr std::size_t open_files_max = 32;

    /// Lets the disk work while more is written. Otherwise a sync would write everything at once,
    /// and the log on the same disk would wait for it.
    static void start_writeback([[maybe_unused]] system_files::file const& file) {
#ifndef _WIN32
        posix::start_writeback(file.descriptor());
#endif
    }

    /// Takes a file that is completely written.
    failure add_file(system_files::file file) {
        start_writeback(file);
        if (syncs_file_system_) return {};
        files_.push_back(std::move(file));
        if (files_.size() < open_files_max) return {};
        syncs_file_system_ = can_sync_file_system();
        return syncs_file_system_ ? failure{} : sync_files();
    }
    /// Takes a folder that has all its entries.
    void add_folder(std::string path) { folders_.push_back(std::move(path)); }
    /// Returns when all that was added is durable.
    failure finish() {
        if (auto f = syncs_file_system_ ? sync_file_system() : sync_files()) return f;
        // The last one is synced in any case: syncfs does not report all errors of the journal.
        if (syncs_file_system_ && !folders_.empty())
            return system_files{}.sync_directory(folders_.back());
        for (auto const& folder : folders_)
            if (auto f = system_files{}.sync_directory(folder)) return f;
        return {};
    }

private:
    failure sync_files() {
        for (auto& file : files_)
            if (auto f = system_files{}.sync(file)) return f;
        files_.clear();
        return {};
    }
#ifdef __linux__
    /// Before Linux 5.8, syncfs hid failed writes. FUSE and network file systems may ignore it.
    bool can_sync_file_system() const {
        struct ::utsname system {};
        if (::uname(&system) != 0) return false;
        char* rest = nullptr;
        std::pair<long, long> version{std::strtol(system.release, &rest, 10), 0};
        if (*rest == '.') version.second = std::strtol(rest + 1, nullptr, 10);
        return std::pair{5L, 8L} <= version && posix::is_on_local_disk(files_.front().descriptor());
    }
    /// It reports the errors since its descriptor was opened, so it gets that of the first file.
    failure sync_file_system() const {
        if (::syncfs(files_.front().descriptor()) == 0) return {};
        auto const why = std::generic_category().message(errno);
        return {errc::store_io,
                codecs::concat({files_.front().path(), ": cannot sync its file system: ", why})};
    }
#else
    static bool can_sync_file_system() { return false; }
    failure sync_file_system() { return sync_files(); }
#endif

    std::vector<system_files::file> files_;
    std::vector<std::string> folders_;
    bool syncs_file_system_ = false;
};

}  // namespace quorate::inline v1::log_stores

#endif
