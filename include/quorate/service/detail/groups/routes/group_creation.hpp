// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_GROUP_CREATION_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_GROUP_CREATION_HPP

#include <algorithm>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/preferred_leader.hpp>
#include <quorate/node/start.hpp>
#include <quorate/service/detail/admin/cluster_answer.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/admin/hints.hpp>
#include <quorate/service/detail/admin/system_text.hpp>
#include <quorate/service/detail/groups/routes/host_handle.hpp>
#include <string>
#include <utility>
#include <vector>

/// Turns an operator's request to create a group into the host's arguments, and the host's result
/// into the answer. Pure.
namespace quorate::inline v1::service {

/// Sets the quorum system that the request names. Errors: configuration_invalid.
template <class Quorum>
failure read_first_system(creation_request const& r, admin_hints const& hints, Quorum& system) {
    std::string bad;
    std::vector<node_id> ids;
    ids.reserve(r.members.size());
    for (auto const& m : r.members) ids.push_back(m.id);
    if (!r.system.empty()) bad = read_system(r.system, system, hints);
    else if (auto q = service::majority_of(ids, system)) system = std::move(*q);
    else
        bad =
            "this host's quorum type cannot express a majority of these members: name a quorum "
            "system in the request's field `system`";
    return bad.empty() ? failure{} : failure{errc::configuration_invalid, std::move(bad)};
}

/// Marks the members that this host knows to be witnesses, so that an operator need not.
inline void mark_witnesses(std::vector<first_member>& members, host_status const& host) {
    for (auto& m : members) {
        auto const l = std::ranges::find(host.links, m.id, &link_status::id);
        if (m.id == host.id ? host.witness : l != host.links.end() && l->witness) m.witness = true;
    }
}

/// Describes the group that `host::async_create` would make.
template <class Quorum>
std::string creation_plan(group_id group, std::vector<first_member> members, Quorum const& system) {
    if (std::ranges::all_of(members, [](auto const& m) { return m.priority == 0; }))
        spread_leader(group, members, system);
    auto text =
        "create " + group_name(group) + " with the quorum system " + system_text(system) + "\n";
    for (auto const& m : members)
        text += "host " + std::to_string(m.id.value) + " at " + m.address + ", priority " +
                std::to_string(m.priority) + (m.witness ? ", witness\n" : "\n");
    return text;
}

/// The answer for a result of `host::async_create`. `existed`: this host had the group before.
/// `continues`: the call has left a replica on this host.
inline cluster_answer creation_answer(group_id group, failure const& why, bool existed,
                                      bool continues) {
    using enum answer_kind;
    if (why.code == errc::host_full && continues)
        return {unknown, why.code,
                why.text + "; the creation continues when that host has room, unless you drop " +
                    group_name(group)};
    switch (why.code) {
        case errc::ok:
            return {done, errc::ok,
                    group_name(group) +
                        (existed ? " exists already, and keeps its members" : " was created")};
        case errc::cancelled:
            return {unknown, errc::outcome_unknown,
                    group_name(group) +
                        " has committed nothing yet, and its creation continues; check that all "
                        "its hosts run and reach each other, and repeat the request"};
        case errc::change_in_progress: return {conflict, why.code, why.text};
        case errc::option_invalid:
        case errc::configuration_invalid:
        case errc::address_invalid:
        case errc::host_full:
        case errc::wrong_group:
        case errc::wrong_cluster:
        case errc::machine_failed: return {refused, why.code, why.text};
        // The other hosts may have begun the group before this replica or its host stopped.
        default: return {unknown, why.code, why.text + "; repeat the request"};
    }
}

}  // namespace quorate::inline v1::service

#endif
