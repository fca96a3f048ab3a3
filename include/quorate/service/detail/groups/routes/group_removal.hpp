// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_GROUP_REMOVAL_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_GROUP_REMOVAL_HPP

#include <algorithm>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/diagnosis.hpp>
#include <quorate/hosting/status.hpp>
#include <quorate/service/detail/admin/cluster_answer.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <span>
#include <string>
#include <utility>

/// Decides whether a group is destroyed or a replica dropped, and makes the answer. Pure.
namespace quorate::inline v1::service {

/// An operator's request to destroy a group, or to drop a replica.
struct removal_request {
    bool plan = false;
    bool force = false;  ///< for a drop
};

/// The answer to a request to destroy a group, or nothing if the host is to do it. `members` is the
/// node's answer to a request for its members.
inline std::optional<cluster_answer> decide_destruction(group_id group, removal_request r,
                                                        cluster_answer members,
                                                        node_status const& status) {
    if (!members.view) return members;
    auto const& view = *members.view;
    cluster_answer answer;
    if (r.plan) {
        std::string hosts;
        for (auto const& m : view.members)
            hosts += (hosts.empty() ? "" : ", ") + std::to_string(m.id.value);
        answer = {answer_kind::planned, errc::ok,
                  "delete " + group_name(group) + " and its data from the hosts " + hosts + "\n"};
        for (auto const& m : view.members)
            if (m.answers == reachability::no)
                answer.text +=
                    "WARNING: host " + std::to_string(m.id.value) +
                    " does not answer, and would keep its replica until you drop it there\n";
    } else if (view.leads) {
        return std::nullopt;
    } else {
        answer = not_leader(status, {});
    }
    answer.view = std::move(members.view);
    return answer;
}

/// The answer for a result of `host::async_destroy`.
inline cluster_answer destruction_answer(group_id group, error_code const& ec,
                                         node_status const& status) {
    if (!ec) return {answer_kind::done, errc::ok, group_name(group) + " was destroyed"};
    switch (auto const code = code_of(ec)) {
        // The other members may be gone already (rule: unknown-is-not-503).
        case errc::not_running:
        case errc::outcome_unknown:
        case errc::store_io:
        case errc::store_full:
            return {answer_kind::unknown, code, message_of(ec) + "; repeat the request"};
        default: return change_error(ec, {}, status, {});
    }
}

/// Whether more than half of the members may have a replica. Precondition: `replica.node` is set.
inline bool may_have_majority(hosting::replica_status const& replica) {
    auto const& members = replica.node->members;
    auto const lacking = std::ranges::count_if(members, [&](auto const& m) {
        return std::ranges::find(replica.absent, m.who.id) != replica.absent.end();
    });
    return std::cmp_less(2 * lacking, members.size());
}

/// Whether the replica may have data, and no reachable member may have any. A replica that could
/// not start, such as a suspended copy, shows neither its data nor its members.
inline bool is_last_copy(hosting::replica_status const& replica,
                         std::span<link_status const> links) {
    if (!replica.node) return true;
    if (replica.node->witness) return false;
    if (replica.node->members.empty()) return run_state::running < replica.node->state;
    return std::ranges::all_of(replica.node->members, [&](auto const& m) {
        for (auto const& l : links)
            if (l.id == m.who.id && !l.is_up) return true;
        return m.who.id == replica.node->id || is_witness(m.who.store) ||
               std::ranges::count(replica.absent, m.who.id) != 0;
    });
}

/// Whether the replica is a server beside a witness, so that it may have led an exposed group.
inline bool may_have_newest_writes(hosting::replica_status const& replica) {
    if (!replica.node || replica.node->witness) return false;
    for (auto const& m : replica.node->members)
        if (is_witness(m.who.store)) return true;
    return false;
}

/// Whether the replica has stopped, and only its other members can tell that it is not needed.
inline bool needs_other_leader(hosting::replica_status const& replica,
                               std::span<link_status const> links) {
    auto const found = hosting::trouble_of(replica, links);
    return found && found->what == trouble::stopped && is_last_copy(replica, links);
}

/// The answer to a request to drop a replica, or nothing if the host is to do it. A member's
/// replica holds votes and writes that its group counts on (rule: drop-spares-members).
/// `has_other_leader`: another host leads the same group, and so has all its committed writes.
inline std::optional<cluster_answer> decide_drop(removal_request r,
                                                 hosting::replica_status const& replica,
                                                 std::span<link_status const> links,
                                                 bool has_other_leader = false) {
    auto const name = "the replica of " + group_name(replica.group);
    auto const found = hosting::trouble_of(replica, links);
    bool const seems_orphan = found && found->what == trouble::orphan;
    bool const is_stopped = found && found->what == trouble::stopped;
    bool const may_be_last = !has_other_leader && is_last_copy(replica, links);
    if ((is_stopped || seems_orphan) && !r.force && may_be_last)
        return cluster_answer{answer_kind::refused, errc::configuration_invalid,
                              name +
                                  " may be the group's last copy; use force only if the group was "
                                  "destroyed, has moved or is given up"};
    if (is_stopped && !r.force && may_have_newest_writes(replica))
        return cluster_answer{answer_kind::refused, errc::configuration_invalid,
                              name +
                                  " may be the only copy of the newest writes, because the group "
                                  "has a witness; use force only if the group has a leader"};
    bool const is_unused = is_stopped || (seems_orphan && !may_have_majority(replica)) ||
                           (replica.node && replica.node->state == run_state::waiting);
    if (!is_unused && !r.force && !replica.node)
        return cluster_answer{answer_kind::try_again, errc::not_running,
                              name + " is starting or stopping; try again"};
    // A group that has lost one replica looks like an orphan during each election.
    if (!is_unused && !r.force && seems_orphan)
        return cluster_answer{answer_kind::try_again, errc::no_leader,
                              name +
                                  " was not dropped, because the group may only be electing a "
                                  "leader; try again later, or use force"};
    std::string const risk =
        name + " may be a member, and dropping it loses its data like a failed disk";
    if (!is_unused && !r.force)
        return cluster_answer{answer_kind::refused, errc::configuration_invalid,
                              risk + "; move it, destroy the group, or use force"};
    if (!r.plan) return std::nullopt;
    auto text = "delete " + name + " from this host\n";
    if (!is_unused) text += "WARNING: " + risk + "\n";
    else if (may_be_last) text += "WARNING: this may be the group's last copy\n";
    return cluster_answer{answer_kind::planned, errc::ok, std::move(text)};
}

/// The answer for a result of `host::async_drop`.
inline cluster_answer drop_answer(group_id group, error_code const& ec) {
    if (!ec || ec == errc::wrong_group)
        return {answer_kind::done, errc::ok,
                "the replica of " + group_name(group) + " was dropped"};
    return {answer_kind::unknown, code_of(ec), message_of(ec) + "; repeat the request"};
}

}  // namespace quorate::inline v1::service

#endif
