// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_INSPECT_SNAPSHOT_FINDINGS_HPP
#define QUORATE_EXAMPLE_INSPECT_SNAPSHOT_FINDINGS_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/posix_files.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/snapshot_stores/detail/read_all.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace inspect {

namespace snapshots = quorate::snapshot_stores;

/// A snapshot file, or the part of one that another node sends.
struct snapshot_finding {
    std::string file;
    quorate::snapshot_id id;
    bool is_part = false;
    quorate::snapshot_head head;
    quorate::failure bad;  ///< the first damage
};

/// Reads all bytes of a snapshot, and checks them. Without an id it may be any.
inline snapshot_finding look_at(std::string const& path, quorate::snapshot_id const& id,
                                quorate::work_progress& progress) {
    snapshots::file_source<quorate::log_stores::posix_files> source{{}, path, id};
    snapshot_finding found{path.substr(path.rfind('/') + 1), id, false, {}, source.open()};
    found.id = source.id();
    found.head = source.head();
    if (!found.bad) found.bad = snapshots::read_all(source, progress);
    return found;
}

/// All that is in a directory of snapshots, the newest last. None if there is no such directory.
inline std::vector<snapshot_finding> look_around(std::string const& directory,
                                                 quorate::work_progress& progress) {
    std::vector<std::string> names;
    std::vector<snapshot_finding> all;
    if (quorate::log_stores::posix_files{}.list(directory, names)) return all;
    for (std::string_view const name : names) {
        bool const is_part = name.ends_with(snapshots::part_suffix);
        auto const whole =
            name.substr(0, name.size() - (is_part ? snapshots::part_suffix.size() : 0));
        auto const id = snapshots::parse_file_name(whole);
        if (!id) continue;
        if (is_part) all.push_back({std::string{name}, *id, true, {}, {}});
        else all.push_back(look_at(directory + "/" + std::string{name}, *id, progress));
    }
    std::ranges::sort(all, {}, [](auto const& s) { return s.id.at; });
    return all;
}

}  // namespace inspect

#endif
