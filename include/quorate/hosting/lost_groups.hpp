// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_LOST_GROUPS_HPP
#define QUORATE_HOSTING_LOST_GROUPS_HPP

#include <algorithm>
#include <map>
#include <quorate/codecs/concat.hpp>
#include <quorate/driver/lone_survivor.hpp>
#include <quorate/driver/stage_survival.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/hosting/stopped_log.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/node/default_parts.hpp>
#include <quorate/node/lost_quorum_report.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1 {

/// The report of a recovery for each group.
using lost_groups_report = std::map<group_id, lost_quorum_report>;

}  // namespace quorate::inline v1

namespace quorate::inline v1::hosting {

/// Whether the members that are not lost can still elect and commit.
template <class Quorum>
bool has_quorum_without(membership::configuration<Quorum> const& c,
                        std::vector<node_id> const& lost) {
    auto const in = [&](membership::electorate<Quorum> const& e) {
        auto const left =
            slots_where(e.quorum, [&](node_id id) { return std::ranges::count(lost, id) == 0; });
        return commits(e.quorum, left) && elects(e.quorum, left);
    };
    return in(c.current) && (!c.joint || in(*c.target));
}

/// Plans the recovery of these groups. If `writes` and none is refused, it also writes them.
template <class Policies>
std::pair<lost_groups_report, failure> recover_groups(host_options<Policies>& o,
                                                      std::vector<group_id> const& groups,
                                                      quorum_of<Policies> const& alone,
                                                      bool writes) {
    using terms = typename Policies::terms;
    stopped_log<Policies> log{o};
    if (auto f = log.open(open_mode::must_exist)) return {{}, std::move(f)};
    lost_groups_report all;
    auto const recover = [&](group_id group) -> failure {
        auto const image = log.images().find(group);
        if (!image) return {errc::wrong_group, "this host has no replica of it"};
        auto [survivor, refused] = driver::plan_survival<terms>(log.contents_of(*image), alone);
        auto store = log.store_of(group);
        if (!refused && writes)
            refused =
                driver::stage_survival<terms>(store, survivor, {o.entropy(), o.entropy() | 1U});
        all[group] = std::move(survivor.report);
        return std::move(refused);
    };
    for (group_id const group : groups) {
        if (all.contains(group)) continue;
        if (auto const f = recover(group))
            return {{}, {f.code, codecs::concat({"group ", group.value, ": ", f.text})}};
    }
    return {std::move(all), writes ? log.commit() : failure{}};
}

}  // namespace quorate::inline v1::hosting

// The last resort of node/lost_quorum.hpp, for the groups of a stopped host. Each function takes
// the options with which that host is opened, and blocks the calling thread. Opening the log counts
// as a start, and cuts a torn tail. Common errors: option_invalid, store_locked (the host runs),
// store_foreign (another id or name), store_*.
namespace quorate::inline v1 {

/// The groups of this host that have no quorum without the hosts `lost`, in ascending order. It
/// goes by the newest configuration in each replica's log, and changes no group.
///
/// The list therefore includes groups that were moved or destroyed while this host was down. Remove
/// each group that was destroyed or that another host still serves: recovering it would fork it.
///
/// Further error: configuration_invalid (a group has another quorum type, or `lost` has this host).
template <class Policies>
std::pair<std::vector<group_id>, failure> find_lost_groups(host_options<Policies> options,
                                                           std::vector<node_id> const& lost) {
    if (std::ranges::count(lost, options.id) != 0)
        return {{},
                {errc::configuration_invalid, "recover: this host is not lost; name only others"}};
    hosting::stopped_log<Policies> log{options};
    if (auto f = log.open(open_mode::must_exist)) return {{}, std::move(f)};
    std::vector<group_id> found;
    for (group_id const group : log.images().groups()) {
        auto const& stored = log.images().find(group)->log.outline().configurations;
        if (stored.empty()) continue;
        auto const newest = membership::decode_configuration<quorum_of<Policies>>(
            stored.back().payload.view(), Policies::terms::name);
        if (!newest)
            return {
                {},
                {errc::configuration_invalid,
                 codecs::concat({"group ", group.value,
                                 ": its quorum system or terms are not those of this program"})}};
        if (!hosting::has_quorum_without(*newest, lost)) found.push_back(group);
    }
    return {std::move(found), failure{}};
}

/// Reports what `recover_lost_groups` would do, with the same refusals, and changes no group. If
/// several hosts have a replica of a group, recover it only on the one with the greatest `last`.
template <class Policies>
std::pair<lost_groups_report, failure> look_at_lost_groups(host_options<Policies> options,
                                                           std::vector<group_id> const& groups,
                                                           quorum_of<Policies> const& alone) {
    return hosting::recover_groups(options, groups, alone, false);
}

/// Makes this host the only member of each of these groups, as `recover_from_lost_quorum` does for
/// a node: committed writes may be lost, and each group gets a new cluster UUID. `alone` is a
/// quorum system of this host only. Its other groups stay as they are. Another host must
/// `async_drop` its old replica before it can be added again.
///
/// Further errors, whose text names the group: wrong_group, configuration_invalid (why it must not
/// be done). After store_io or store_full some groups may have been written: call
/// `find_lost_groups`, and recover those. After any other error nothing was written.
template <class Policies>
std::pair<lost_groups_report, failure> recover_lost_groups(host_options<Policies> options,
                                                           std::vector<group_id> const& groups,
                                                           quorum_of<Policies> const& alone) {
    return hosting::recover_groups(options, groups, alone, true);
}

}  // namespace quorate::inline v1

#endif
