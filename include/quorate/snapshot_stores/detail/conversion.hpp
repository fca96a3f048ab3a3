// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_CONVERSION_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_CONVERSION_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/file_draft.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/snapshot_stores/detail/linked_ranges.hpp>
#include <quorate/snapshot_stores/detail/read_all.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>

/// Rewrites a snapshot that another file policy has written (rule: one-file-policy).
namespace quorate::inline v1::snapshot_stores {

/// What a file policy finds at the start of a file.
enum class file_start : std::uint8_t { missing, foreign, snapshot };

/// Sets `shortage` if there is one.
template <class Files>
file_start start_of(Files files, std::string const& path, failure& shortage) {
    typename Files::file file;
    if (auto f = files.open(path, log_stores::file_mode::read, file)) {
        if (f.code == errc::store_shortage) shortage = std::move(f);
        return file_start::missing;
    }
    std::vector<std::byte> bytes;
    // A cipher that authenticates fails here, and `bytes` is then empty.
    static_cast<void>(snapshot_stores::read_part(files, file, 0, sizeof snapshot_magic, bytes));
    auto const magic = reader{bytes}.u64();
    bool const is_known = magic == snapshot_magic || magic == linked_snapshot_magic;
    return is_known ? file_start::snapshot : file_start::foreign;
}

/// Writes a durable copy, and reads it back. `ranges` gets those of the original.
template <class From, class To>
failure copy_snapshot(file_source<From> original, To const& to, std::string const& path,
                      linked_ranges& ranges) {
    if (auto f = original.open()) return f;
    ranges = original.ranges();
    work_progress unseen;
    {
        file_draft<To> draft{to, path, original.head(), original.id().digest};
        auto const write = [&](snapshot_chunk const& c) { return draft.write(c); };
        if (auto f = draft.create()) return f;
        if (auto f = snapshot_stores::read_all(original, unseen, write)) return f;
        if (auto f = draft.seal()) return f;
    }
    file_source<To> copy{to, path, original.id()};
    if (auto f = copy.open()) return f;
    return snapshot_stores::read_all(copy, unseen);
}

/// Replaces the snapshot's file atomically. After a failure or a crash, one of the two policies
/// reads it. Precondition: `directory` has no unfinished file.
template <class From, class To>
failure convert(From const& from, To to, std::string const& directory, snapshot_id const& id) {
    auto const path = directory + "/" + to_file_name(id);
    auto const copy = directory + "/converted" + std::string{unfinished_suffix};
    linked_ranges ranges;
    auto bad = snapshot_stores::copy_snapshot(file_source<From>{from, path, id}, to, copy, ranges);
    if (!bad) bad = to.rename(copy, path);
    if (!bad) bad = to.sync_directory(directory);
    if (bad) {
        static_cast<void>(to.remove(copy));
        bad.text = "cannot convert a snapshot to the new file policy: " + bad.text +
                   "; free some space, or if it is damaged, move it out of the directory";
        return bad;
    }
    // What stays goes with the snapshot.
    for (auto const& range : ranges.all) static_cast<void>(to.remove(range.path(path)));
    return {};
}

enum class adoption : std::uint8_t { not_needed, converted, unknown_policy };

/// For a snapshot that `files` cannot open: converts it if it is plain, or `former` has written it.
template <class Files>
std::pair<adoption, failure> adopt(Files const& files, std::optional<Files> const& former,
                                   std::string const& directory, snapshot_id const& id) {
    auto const path = directory + "/" + to_file_name(id);
    log_stores::system_files const plain{};
    failure shortage;
    auto const reads = [&](auto const& policy) {
        return snapshot_stores::start_of(policy, path, shortage) == file_start::snapshot;
    };
    auto const as_plain = snapshot_stores::start_of(plain, path, shortage);
    // A simulated disk has no real files, and only one policy.
    if ((as_plain == file_start::missing && !former) || reads(files) || shortage)
        return {adoption::not_needed, shortage};
    if (as_plain == file_start::snapshot)
        return {adoption::converted, snapshot_stores::convert(plain, files, directory, id)};
    if (former && reads(*former))
        return {adoption::converted, snapshot_stores::convert(*former, files, directory, id)};
    return {adoption::unknown_policy, shortage};
}

}  // namespace quorate::inline v1::snapshot_stores

#endif
