// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_CLUSTER_ANSWER_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_CLUSTER_ANSWER_HPP

#include <algorithm>
#include <boost/system/error_code.hpp>
#include <cstdint>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/membership/report.hpp>
#include <quorate/node/status.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/hints.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

/// The answer to an operator's request, as a value that RESP or JSON then writes.
namespace quorate::inline v1::service {

/// What became of a request, and so what the operator does next.
enum class answer_kind : std::uint8_t {
    done,
    planned,     ///< nothing was done; the text lists the steps
    not_leader,  ///< nothing was done; ask the leader
    try_again,   ///< nothing was done; the same request may succeed in a moment
    conflict,    ///< nothing was done, because of another change; look, and decide again
    refused,     ///< it cannot be done
    unknown,     ///< it may or may not take effect; the membership will show
};

struct cluster_answer {
    answer_kind kind = answer_kind::done;
    errc error = errc::ok;
    std::string text{};  ///< one line, or several for a plan
    log_index index{};   ///< of the configuration that a change made
    /// The membership when the request arrived; empty if the node could not report it.
    std::optional<cluster_view> view{};
};

/// The node's errors are all of quorate's category.
inline errc code_of(error_code const& ec) {
    if (!ec) return errc::ok;
    return ec.category() == error_category() ? static_cast<errc>(ec.value()) : errc::not_running;
}

/// The answer of a node that does not lead.
inline cluster_answer not_leader(node_status const& status, admin_hints const& hints) {
    if (!status.leader)
        return {answer_kind::try_again, errc::no_leader,
                "no leader is known; nothing was done; try again after an election"};
    auto text = "node " + std::to_string(status.leader.value) + " is the leader";
    auto const m = std::ranges::find(status.members, status.leader,
                                     [](auto const& each) { return each.who.id; });
    if (m != status.members.end())
        text += ": send the request to its " + hints.client_port + " (its " + hints.peer_port +
                " is " + m->address + ")";
    return {answer_kind::not_leader, errc::not_leader, text};
}

/// What to do when a new member was not found. See `change_report::refusal`.
inline std::string advice_after(errc refusal, admin_hints const& hints) {
    switch (refusal) {
        case errc::wrong_cluster:
            return "; to make it a member here, start it with " + hints.join +
                   " and an empty directory";
        case errc::wrong_quorum:
        case errc::wrong_policies: return "; then try again";
        case errc::wrong_identity:
            return "; check that the ID and the address belong to the same server";
        default:
            return "; check that it runs there (start a new server with " + hints.join +
                   "), and give the address of its " + hints.peer_port + ", not of its " +
                   hints.client_port + "; then try again";
    }
}

/// The answer to a change that failed. `newcomer` names the node that had to catch up.
inline cluster_answer change_error(error_code const& ec, change_report const& report,
                                   node_status const& status, admin_hints const& hints,
                                   std::string const& newcomer = "it") {
    using enum answer_kind;
    auto const what = report.text.empty() ? message_of(ec) : report.text;
    switch (auto const code = code_of(ec)) {
        case errc::not_leader:
        case errc::no_leader: return service::not_leader(status, hints);
        case errc::leader_not_ready:
        case errc::transfer_in_progress:
        case errc::not_running:
        case errc::no_configuration: return {try_again, code, what};
        case errc::change_in_progress:
            return {conflict, code, what + "; " + hints.members + " shows its progress"};
        case errc::membership_changed:
            return {conflict, code,
                    what + "; check " + hints.members +
                        ", and try again if the change is still needed"};
        case errc::outcome_unknown:
            return {unknown, code,
                    what + "; " + hints.members + " shows whether the change was made"};
        case errc::node_not_found:
            return {refused, code, what + advice_after(report.refusal, hints)};
        case errc::catch_up_failed:
            return {refused, code,
                    what + "; check that " + newcomer + " runs and is reachable, then try again"};
        default: return {refused, code, what};
    }
}

/// Rewrites the answer to a change that met the autopilot's. Tools repeat the request only if it
/// means the same afterwards: a spare that the operator removes may have become a voter by then.
inline void explain_conflict(cluster_answer& a, cluster_request const& r) {
    if (a.error != errc::change_in_progress && a.error != errc::membership_changed) return;
    if (!a.view || !a.view->autopilot || r.based_on != log_id{}) return;
    bool const is_changing = a.view->autopilot->state == autopilot_state::changing;
    // The autopilot's change may also have begun after the view was made.
    bool const may_repeat = keeps_roles(r.verb) && (is_changing || a.kind == answer_kind::conflict);
    if (may_repeat) a.kind = answer_kind::try_again;
    if (is_changing)
        a.text = "nothing was done, because the autopilot is changing the membership (" +
                 a.view->autopilot->text + "); " +
                 (may_repeat ? "try again when that is complete"
                             : "when that is complete, check the members, and try again if your "
                               "change is still needed");
}

/// The answer to a transfer that failed. `was_running`: the node ran when it was asked. Once a
/// transfer has begun, its target may have been told to campaign, and that cannot be taken back. So
/// most errors leave open who leads.
inline cluster_answer transfer_error(error_code const& ec, node_id to, bool was_running,
                                     node_status const& status, admin_hints const& hints) {
    auto const who = to ? "node " + std::to_string(to.value) : "another node";
    for (auto const& m : status.members)
        if (ec == errc::unknown_node && m.who.id == to && is_witness(m.who.store))
            return {answer_kind::refused, errc::unknown_node,
                    who + " is a witness, which never leads: name a server"};
    if (ec == errc::unknown_node)
        return {answer_kind::refused, errc::unknown_node,
                to ? who + " is not a voter, so it cannot be the leader: name a voter"
                   : "there is no other voter that could lead: add a voter first"};
    bool const has_begun = ec == errc::transfer_failed || ec == errc::leadership_lost ||
                           ec == errc::cancelled || (ec == errc::not_running && was_running);
    if (!has_begun) return change_error(ec, {}, status, hints);
    return {answer_kind::unknown, code_of(ec),
            "it is unknown whether " + who + " becomes the leader: " + message_of(ec) + "; " +
                hints.members + " shows the leader"};
}

/// Says which node leads after a transfer, and whether a voter with a higher priority will take
/// over again. `members` is what the old leader knew.
inline std::string transferred(node_id to, std::vector<member_view> const& members) {
    if (!to) return "another node leads";
    auto const leader = std::ranges::find(members, to, &member_view::id);
    member_view const* first = leader == members.end() ? nullptr : &*leader;
    for (auto const& m : members)
        if (first && m.votes && m.answers == reachability::yes && m.priority > first->priority)
            first = &m;
    auto text = "node " + std::to_string(to.value) + " leads";
    if (!first || first->id == to) return text;
    return text + "; node " + std::to_string(first->id.value) +
           " has a higher priority and will take over again";
}

}  // namespace quorate::inline v1::service

#endif
