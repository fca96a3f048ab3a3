// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_CHECK_OPTIONS_HPP
#define QUORATE_HOSTING_DETAIL_CHECK_OPTIONS_HPP

#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/records.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/node/detail/file_policies.hpp>
#include <quorate/node/options.hpp>
#include <quorate/types.hpp>
#include <string_view>

namespace quorate::inline v1::hosting {

/// The cluster UUID that hosts of this name show in their handshakes and keep in their logs.
inline cluster_id cluster_of_name(std::string_view name) {
    std::uint64_t state = name.size();
    for (char const c : name) state = codecs::splitmix64(state) ^ static_cast<unsigned char>(c);
    return {codecs::splitmix64(state), codecs::splitmix64(state) | 1U};
}

/// The UUID of a new store, for the host's log or for a replica (rule: role-is-for-life).
template <class Policies>
incarnation draw_store(host_options<Policies>& o) {
    incarnation const drawn{o.entropy(), o.entropy() | 1U};
    return {o.witness ? witness_mark : drawn.high, drawn.low};
}

/// Fails if the host's log, whose UUID is `store`, was created in the other role.
template <class Policies>
failure check_role(host_options<Policies> const& o, incarnation store) {
    if (is_witness(store) == o.witness) return {};
    return {errc::store_foreign,
            codecs::concat({o.directory,
                            o.witness ? ": this is the log of a server, not of a witness; start "
                                        "the host without"
                                      : ": this is the log of a witness; start the host with",
                            " --witness (host_options::witness), or replace it with a host that "
                            "has a new id and an empty directory"})};
}

/// Names the option that is out of its bounds, or succeeds.
template <class Policies>
failure check_options(host_options<Policies> const& o) {
    static_assert(option_checks::check_host_file_policies<Policies>());
    auto const bad = [](char const* text) { return failure{errc::option_invalid, text}; };
    if (o.name.empty()) return bad("name: must not be empty; give all hosts the same name");
    if (o.directory.empty())
        return bad("directory: must not be empty; give the directory for the host's log");
    if (o.groups_max == 0) return bad("groups_max: must be positive");
    if (o.live_bytes_max == 0) return bad("live_bytes_max: must be positive");
    if (o.awake_groups_max == 0) return bad("awake_groups_max: must be positive");
    if (o.wakes_per_second < 100) return bad("wakes_per_second: must be at least 100");
    if (o.snapshot_transfers_max == 0) return bad("snapshot_transfers_max: must be positive");
    if (o.snapshot_jobs_max == 0) return bad("snapshot_jobs_max: must be positive");
    if (records::command_bytes_max < o.node.entry_bytes_max)
        return bad("entry_bytes_max: must not exceed 63 MiB on a host");
    if (o.group_log_bytes_max < o.node.entry_bytes_max)
        return bad("group_log_bytes_max: must be at least node.entry_bytes_max");
    if ((1U << 20U) < o.small_state_bytes_max)
        return bad("small_state_bytes_max: must not exceed 1 MiB");
    return option_checks::validate_limits(o.id, o.node);
}

}  // namespace quorate::inline v1::hosting

#endif
