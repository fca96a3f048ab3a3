// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_FILE_POLICY_WARNING_HPP
#define QUORATE_DRIVER_FILE_POLICY_WARNING_HPP

#include <concepts>
#include <cstring>
#include <type_traits>

namespace quorate::inline v1::driver {

/// A warning if the file policy of the log, which may encrypt, was not also given to the snapshots;
/// otherwise null.
template <class Log, class Snapshots>
char const* file_policy_warning([[maybe_unused]] Log const& log,
                                [[maybe_unused]] Snapshots const& snapshots) {
    [[maybe_unused]] constexpr auto unset =
        "options.store.files is set, but options.snapshots.files is not, so snapshots are written "
        "without the log's settings, such as its encryption key; set both";
    if constexpr (!std::same_as<Log, Snapshots>) {
        if constexpr (std::is_empty_v<Snapshots>)  // as the default is
            return "the log and the snapshots have different file policies, so only one of them "
                   "may be encrypted; use the same one in log_store and snapshot_store";
        else return nullptr;
    } else if constexpr (std::is_empty_v<Log> || !std::default_initializable<Log>) {
        return nullptr;
    } else if constexpr (std::equality_comparable<Log>) {
        return log != snapshots && snapshots == Log{} ? unset : nullptr;
    } else if constexpr (std::has_unique_object_representations_v<Log>) {
        auto const equals = [&](Log const& other) {
            return std::memcmp(&snapshots, &other, sizeof(Log)) == 0;
        };
        return !equals(log) && equals(Log{}) ? unset : nullptr;
    } else {
        return "cannot check that options.snapshots.files is set like options.store.files, for "
               "example with an encryption key; set both, and give the file policy an operator==";
    }
}

/// The same for the options of a node.
template <class Options>
char const* file_policy_warning([[maybe_unused]] Options const& o) {
    if constexpr (requires {
                      o.store.files;
                      o.snapshots.files;
                  })
        return driver::file_policy_warning(o.store.files, o.snapshots.files);
    else return nullptr;
}

}  // namespace quorate::inline v1::driver

#endif
