// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_FILE_HPP
#define QUORATE_BACKUPS_FILE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <cstdint>
#include <ctime>
#include <filesystem>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/file_draft.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <system_error>

/// A backup as a file: what `async_take` gives, kept somewhere else. It has the format of a
/// snapshot (doc/contributing/formats/snapshot.md), so each part of it is checked when it is read.
namespace quorate::inline v1::backups {

/// An open backup, of any name: `open` says whether it is one, and `snapshot_stores::read_all`
/// whether all of it is whole.
using file = snapshot_stores::file_source<log_stores::system_files>;

/// Makes durable which names are in the directory of this file.
inline failure sync_directory_of(std::string const& path) {
    auto const parent = codecs::from_path(codecs::to_path(path).parent_path());
    return log_stores::system_files{}.sync_directory(parent.empty() ? "." : parent);
}

/// Writes all of it to a file that does not count yet, or what is missing there.
template <snapshot_stores::chunk_giver Source>
failure write_part(Source& from, std::string const& path, work_progress& progress) {
    log_stores::system_files files;
    log_stores::system_files::file found;
    snapshot_head there;
    snapshot_stores::file_layout layout;
    auto bad = files.open(path, log_stores::file_mode::read, found);
    bool const is_there = !bad;
    if (!bad) bad = snapshot_stores::read_head(files, found, path, there, layout);
    auto head = from.head();
    // The time of the part, if it has one. With another one it would not be the same backup.
    if (head.taken_at == 0 && !bad) head.taken_at = there.taken_at;
    if (head.taken_at == 0) head.taken_at = static_cast<std::uint64_t>(std::time(nullptr));
    auto const& digest = from.id().digest;
    snapshot_stores::file_draft<log_stores::system_files> out{files, path, head, digest};
    out.overlap_writes();
    bool goes_on = false;
    if (is_there) {
        if (auto f = out.resume(digest.chunks, goes_on)) return f;
        if (!goes_on)
            if (auto f = files.remove(path)) return f;
    }
    if (!goes_on)
        if (auto f = out.create()) return f;
    progress.of += digest.bytes;
    progress.bytes += std::uint64_t{out.chunks()} * head.chunk_bytes;
    while (out.chunks() < digest.chunks) {
        snapshot_chunk c;
        if (auto f = from.read(out.chunks(), c)) return f;
        if (auto f = out.write(c)) return f;
        if (auto f = progress.pass(c.bytes.size())) return f;
    }
    return out.seal();
}

/// Makes the file `path`, which must be free. `fill(part)` writes and syncs it under a temporary
/// name.
template <class Fill>
failure write_new_file(std::string const& path, Fill fill) {
    log_stores::system_files files;
    // Writing can take hours, and must end in the directory where it began
    // (rule: directory-is-fixed).
    auto const given = codecs::to_path(path);
    auto const directory =
        files.resolve(given.has_parent_path() ? codecs::from_path(given.parent_path()) : ".");
    auto const target = codecs::from_path(codecs::to_path(directory) / given.filename());
    auto const part = target + ".part";
    // Two at once would write one file, and the first to end would give it its name.
    log_stores::system_files::file lock;
    if (auto f = files.lock(target + ".lock", lock)) return f;
    std::error_code ec;
    auto const found = std::filesystem::symlink_status(codecs::to_path(target), ec).type();
    failure f;
    if (found == std::filesystem::file_type::none)
        f = {errc::store_io, path + ": cannot check whether the file exists: " + ec.message()};
    else if (found != std::filesystem::file_type::not_found)
        f = {errc::option_invalid, path + ": the file already exists; choose a new name"};
    if (!f) f = fill(part);
    if (!f) f = files.rename(part, target);
    if (!f) f = files.sync_directory(directory);
    static_cast<void>(files.remove(target + ".lock"));
    return f;
}

/// Writes a backup to `path`, which must be free. The file gets that name when it is whole and
/// durable. Until then it is `path` and `.part`, and a later call goes on with what is there, if
/// `from` is of the same snapshot with the same time.
///
/// `from` has the chunks: what `async_take` gives, or whatever fetches them from there. It
/// sets the pace. Blocks the calling thread. Errors: option_invalid (the name is taken), store_*,
/// those of `from`, and that of `progress` if it must end.
template <snapshot_stores::chunk_giver Source>
failure write(Source& from, std::string const& path, work_progress& progress) {
    return backups::write_new_file(
        path, [&](std::string const& part) { return write_part(from, part, progress); });
}

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
