// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_GROUP_RECOVERY_HPP
#define QUORATE_HOSTING_GROUP_RECOVERY_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <map>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/recovery/recovery_plan.hpp>
#include <quorate/driver/detail/recovery/stage_survival.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/stopped_log.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/successor.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/node/lost_quorum_report.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// Whether the members that are not lost can still elect and commit.
template <class Quorum>
bool has_quorum_without(membership::configuration<Quorum> const& c,
                        std::vector<node_id> const& lost) {
    auto const in = [&](membership::electorate<Quorum> const& e) {
        return e.decides_with([&](node_id id) { return std::ranges::count(lost, id) == 0; });
    };
    return in(c.current) && (!c.joint || in(*c.target));
}

/// See lost_groups.hpp.
template <class Policies>
[[gnu::abi_tag("if_undefined_include_group_recovery_hpp")]] auto find_groups_without_quorum(
    host_options<Policies>& options, std::vector<node_id> const& lost)
    -> std::pair<std::vector<group_id>, failure> {
    if (std::ranges::count(lost, options.id) != 0)
        return {{},
                {errc::configuration_invalid,
                 "recover: the list of lost hosts includes this host; list only the other hosts"}};
    stopped_log<Policies> log{options};
    if (auto f = log.open(open_mode::must_exist)) return {{}, std::move(f)};
    std::vector<group_id> found;
    for (group_id const group : log.images().groups()) {
        auto const& stored = log.images().find(group)->log.outline().configurations;
        if (stored.empty() || group == log.catalog()) continue;
        auto const newest = membership::decode_configuration<quorum_of<Policies>>(
            stored.back().payload.view(), Policies::terms::name);
        if (!newest)
            return {{},
                    {errc::configuration_invalid,
                     codecs::concat({"group ", group.value,
                                     ": it uses a quorum system or term policy that this program "
                                     "does not support; use the program that runs this host"})}};
        if (!hosting::has_quorum_without(*newest, lost)) found.push_back(group);
    }
    return {std::move(found), failure{}};
}

/// See lost_groups.hpp.
template <class Policies>
[[gnu::abi_tag("if_undefined_include_group_recovery_hpp")]] auto recover_groups(
    host_options<Policies>& o, std::vector<group_id> const& groups,
    driver::lone_start<quorum_of<Policies>> const& start, bool writes)
    -> std::pair<std::map<group_id, lost_quorum_report>, failure> {
    using terms = typename Policies::terms;
    stopped_log<Policies> log{o};
    if (auto f = log.open(open_mode::must_exist)) return {{}, std::move(f)};
    std::map<group_id, lost_quorum_report> all;
    auto const recover = [&](group_id group) -> failure {
        auto const image = log.find(group);
        if (!image)
            return {errc::wrong_group, "this host has no replica of the group; check its number"};
        auto own = start;
        if (group == log.catalog()) own.awaits = driver::awaits_voters::never;
        auto [survivor, refused] = driver::plan_recovery<terms>(log.contents_of(*image), own);
        auto store = log.store_of(group);
        if (!refused && writes) {
            auto const fresh = membership::successor_of(survivor.report.old_cluster,
                                                        {o.entropy(), o.entropy() | 1U});
            refused = driver::stage_survival<terms>(store, survivor, fresh);
        }
        all[group] = std::move(survivor.report);
        return std::move(refused);
    };
    for (group_id const group : groups) {
        if (all.contains(group)) continue;
        auto const f = recover(group);
        if (f && !(o.witness && f.code == errc::configuration_invalid))
            return {{}, {f.code, codecs::concat({"group ", group.value, ": ", f.text})}};
    }
    // The reports still show how far the logs went (rule: witness-serves-nothing).
    if (o.witness)
        return {
            std::move(all),
            failure{errc::configuration_invalid,
                    "recover: this host is a witness, which has no data; recover each group on the "
                    "server with the newest log"}};
    return {std::move(all), writes ? log.commit() : failure{}};
}

}  // namespace quorate::inline v1::hosting

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
