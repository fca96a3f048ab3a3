// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_OFFLINE_DIRECTORY_COPY_HPP
#define QUORATE_SERVICE_DETAIL_OFFLINE_DIRECTORY_COPY_HPP

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/store_directory.hpp>
#include <string>
#include <system_error>
#include <vector>

namespace quorate::inline v1::service {

/// Whether `path` is the directory or lies below it. It need not exist.
inline bool is_within(std::filesystem::path const& path, std::filesystem::path const& directory) {
    std::error_code ec;
    auto const inner = std::filesystem::weakly_canonical(std::filesystem::absolute(path, ec), ec);
    auto const outer = std::filesystem::canonical(directory, ec);
    return !ec && std::ranges::mismatch(outer, inner).in1 == outer.end();
}

/// Appends the paths of the regular files in a directory, relative to `root`.
inline std::error_code list_files(std::filesystem::path const& root, std::string const& below,
                                  std::vector<std::filesystem::path>& names) {
    std::error_code ec;
    std::error_code vanished;
    for (std::filesystem::directory_iterator at{root / below, ec}, end; !ec && at != end;
         at.increment(ec))
        if (at->is_regular_file(vanished)) names.push_back(below / at->path().filename());
    return ec;
}

/// The folders of a node's directory that have its log and snapshots, relative to that directory.
inline std::vector<std::string> log_and_snapshot_folders(std::filesystem::path const& directory) {
    namespace fs = std::filesystem;
    std::vector<std::string> folders{"snapshots"};
    std::error_code ec;
    std::error_code vanished;
    fs::recursive_directory_iterator at{directory / log_stores::database_folder, ec};
    if (ec != std::errc::no_such_file_or_directory)
        folders.emplace_back(log_stores::database_folder);
    for (fs::recursive_directory_iterator const end; !ec && at != end; at.increment(ec))
        if (at->is_directory(vanished))
            folders.push_back(codecs::from_path(at->path().lexically_relative(directory)));
    return folders;
}

/// Copies a node's log and snapshots to the new directory `to`, whose parent must exist. It only
/// reads `from`, and takes no lock, so the node may run: a file that it removes is left out.
/// Of its folders, only the files in `folders` are copied, and so no state machine's database.
///
/// Blocks. Errors: store_full if less than `reserve_bytes` would stay free, and store_io.
inline failure copy_data_directory(std::filesystem::path const& from,
                                   std::filesystem::path const& to, std::uint64_t reserve_bytes,
                                   std::vector<std::string> const& folders) {
    namespace fs = std::filesystem;
    auto const is_gone = [](std::error_code e) {
        return e == std::errc::no_such_file_or_directory;
    };
    auto const cannot_copy = [&](fs::path const& what, std::error_code why) {
        return failure{
            errc::store_io,
            codecs::concat({"cannot copy ", codecs::from_path(what), " to ", codecs::from_path(to),
                            ": ", why.message(), "; check --dir, TMPDIR and their permissions"})};
    };
    std::vector<fs::path> names;
    if (auto const e = list_files(from, "", names)) return cannot_copy(from, e);
    for (auto const& folder : folders)
        if (auto const e = list_files(from, folder, names); e && !is_gone(e))
            return cannot_copy(from / folder, e);
    // Windows lets nobody read a lock that is held.
    std::erase_if(names, [](fs::path const& name) { return name.filename() == "lock"; });
    // A running node removes the oldest files first.
    std::ranges::sort(names);

    std::error_code ec;
    std::uint64_t bytes = 0;
    for (auto const& name : names)
        if (auto const size = fs::file_size(from / name, ec); !ec) bytes += size;
    auto const room = fs::space(to.parent_path(), ec).available;
    if (!ec && room < bytes + reserve_bytes)
        return {errc::store_full,
                codecs::concat({"the temporary copy needs ", (bytes >> 20U) + 1,
                                " MiB, and --disk-reserve keeps ", reserve_bytes >> 20U,
                                " MiB free, but ", codecs::from_path(to.parent_path()), " has ",
                                room >> 20U, " MiB; set TMPDIR to a directory with more room"})};

    for (auto const& folder : folders)
        if (fs::create_directories(to / folder, ec); ec) return cannot_copy(from, ec);
    for (auto const& name : names) {
        if (fs::copy_file(from / name, to / name, ec))
            fs::permissions(to / name, fs::perms::owner_read | fs::perms::owner_write, ec);
        if (ec && !is_gone(ec)) return cannot_copy(from / name, ec);
    }
    return {};
}

}  // namespace quorate::inline v1::service

#endif
