// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_LOST_GROUPS_HPP
#define QUORATE_HOSTING_LOST_GROUPS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <map>
#include <quorate/driver/detail/recovery/lone_start.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/node/lost_quorum_report.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

// The steps of a recovery. host_src.hpp compiles them for the default policies.
#ifndef QUORATE_SEPARATE_HOST
#include <quorate/hosting/group_recovery.hpp>
#endif

namespace quorate::inline v1 {

/// The report of a recovery for each group.
using lost_groups_report = std::map<group_id, lost_quorum_report>;

}  // namespace quorate::inline v1

namespace quorate::inline v1::hosting {

/// Implements `find_lost_groups`.
template <class Policies>
[[gnu::abi_tag("if_undefined_include_group_recovery_hpp")]] auto find_groups_without_quorum(
    host_options<Policies>& options, std::vector<node_id> const& lost)
    -> std::pair<std::vector<group_id>, failure>;

/// Plans the recovery of these groups. If `writes` and none is refused, it also writes them.
template <class Policies>
[[gnu::abi_tag("if_undefined_include_group_recovery_hpp")]] auto recover_groups(
    host_options<Policies>& o, std::vector<group_id> const& groups,
    driver::lone_start<quorum_of<Policies>> const& start, bool writes)
    -> std::pair<lost_groups_report, failure>;

}  // namespace quorate::inline v1::hosting

// The last resort of node/lost_quorum.hpp, for the groups of a stopped host. Each function takes
// the options with which that host is opened, and blocks the calling thread. Opening the log counts
// as a start, and cuts a torn tail. Common errors: option_invalid, store_locked (the host runs),
// store_foreign (another id or name), store_*.
//
// With QUORATE_SEPARATE_HOST and custom policies, also include hosting/group_recovery.hpp.
namespace quorate::inline v1 {

/// The groups of this host that have no quorum without the hosts `lost`, in ascending order. It
/// goes by the newest configuration in each replica's log, and changes no group.
///
/// The list therefore includes groups that were moved or destroyed while this host was down. Remove
/// each group that was destroyed or that another host still serves: recovering it would fork it.
///
/// A group that was exposed when it lost a server may have a quorum, and yet elect nobody. To list
/// it, count its witnesses as lost.
///
/// Further error: configuration_invalid (a group has another quorum type, or `lost` has this host).
template <class Policies>
std::pair<std::vector<group_id>, failure> find_lost_groups(host_options<Policies> options,
                                                           std::vector<node_id> const& lost) {
    return hosting::find_groups_without_quorum(options, lost);
}

/// Reports what `recover_lost_groups` would do, with the same refusals, and changes no group. If
/// several hosts have a replica of a group, recover it only on the one with the greatest `last`.
/// A witness is always refused, but its reports show how far the groups' logs went.
template <class Policies>
std::pair<lost_groups_report, failure> look_at_lost_groups(host_options<Policies> options,
                                                           std::vector<group_id> const& groups) {
    using start = driver::lone_start<quorum_of<Policies>>;
    return hosting::recover_groups(
        options, groups, start::awaiting(options.id, driver::awaits_voters::always), false);
}
/// The same for the recovery that orders the system `alone`.
template <class Policies>
std::pair<lost_groups_report, failure> look_at_lost_groups(host_options<Policies> options,
                                                           std::vector<group_id> const& groups,
                                                           quorum_of<Policies> const& alone) {
    return hosting::recover_groups(options, groups, alone, false);
}

/// Makes this host the only member of each of these groups, as `recover_from_lost_quorum` does for
/// a node: committed writes may be lost, and each group gets a new cluster UUID. They are
/// pending like restored ones, and the host's other groups stay as they are. Another host must
/// `async_drop` its old replica before it can be added again.
///
/// Further errors, whose text names the group: wrong_group, configuration_invalid (why it must not
/// be done). After store_io or store_full some groups may have been written: call
/// `find_lost_groups`, and recover those. After any other error nothing was written.
template <class Policies>
std::pair<lost_groups_report, failure> recover_lost_groups(host_options<Policies> options,
                                                           std::vector<group_id> const& groups) {
    using start = driver::lone_start<quorum_of<Policies>>;
    return hosting::recover_groups(
        options, groups, start::awaiting(options.id, driver::awaits_voters::always), true);
}
/// The same, but it orders `alone`, a quorum system of this host only, so each group serves from
/// one disk.
template <class Policies>
std::pair<lost_groups_report, failure> recover_lost_groups(host_options<Policies> options,
                                                           std::vector<group_id> const& groups,
                                                           quorum_of<Policies> const& alone) {
    return hosting::recover_groups(options, groups, alone, true);
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
