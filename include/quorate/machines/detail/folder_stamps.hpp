// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_FOLDER_STAMPS_HPP
#define QUORATE_MACHINES_DETAIL_FOLDER_STAMPS_HPP

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/log_stores/detail/file_stamp.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/machines/detail/throw_if.hpp>
#include <quorate/shared_bytes.hpp>
#include <string>
#include <system_error>
#include <vector>

namespace quorate::inline v1::machines {

/// Notices that the files of a folder have changed (rule: saved-files-do-not-change). All calls
/// block, and throw if the file system fails.
class folder_stamps {
public:
    /// Records the size and the time of modification of each file.
    explicit folder_stamps(std::filesystem::path const& folder) : folder_{folder} {
        std::error_code missing;  // the packing reports that
        for (auto const& entry : std::filesystem::recursive_directory_iterator{folder, missing}) {
            if (entry.is_symlink() || !entry.is_regular_file()) continue;
            auto const path = codecs::from_path(entry.path());
            files_[path].stamp = log_stores::stamp_of(path).value_or(log_stores::file_stamp{});
        }
    }

    /// A file system's clock advances in steps of up to two seconds. If a file was modified in the
    /// step `now`, another write may leave its time as it is. So this records its checksum, unless
    /// it is a copy, to which the store has no link.
    void checksum_recent_files(std::uint64_t now) {
        for (auto& [path, file] : files_)
            if (file.stamp.modified == now && 1 < file.stamp.links)
                file.checksum = checksum_of(path);
    }

    /// The path of a file that was changed, added or removed since; empty if there is none.
    std::string changed_file() const {
        auto current = folder_stamps{folder_}.files_;
        for (auto const& [path, file] : files_) {
            auto const found = current.extract(path);
            if (!found || !is_same(file.stamp, found.mapped().stamp) ||
                (file.checksum && file.checksum != checksum_of(path)))
                return path;
        }
        return current.empty() ? std::string{} : current.begin()->first;
    }

private:
    struct known_file {
        log_stores::file_stamp stamp;
        std::optional<std::uint32_t> checksum;
    };

    static bool is_same(log_stores::file_stamp const& a, log_stores::file_stamp const& b) {
        return a.bytes == b.bytes && a.modified == b.modified;
    }
    static std::uint32_t checksum_of(std::string const& path) {
        log_stores::system_files files;
        log_stores::system_files::file from;
        throw_if(files.open(path, log_stores::file_mode::read, from));
        std::vector<std::byte> buffer(128U << 10U);
        std::uint32_t checksum = 0;
        std::uint64_t at = 0;
        for (auto got = buffer.size(); got == buffer.size(); at += got) {
            throw_if(files.read(from, at, buffer, got));
            checksum = codecs::crc32c(checksum, bytes_view{buffer}.first(got));
        }
        return checksum;
    }

    std::filesystem::path folder_;
    std::map<std::string, known_file> files_;
};

}  // namespace quorate::inline v1::machines

#endif
