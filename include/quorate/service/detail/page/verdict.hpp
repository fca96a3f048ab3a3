// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PAGE_VERDICT_HPP
#define QUORATE_SERVICE_DETAIL_PAGE_VERDICT_HPP

#include <algorithm>
#include <cassert>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/analysis/write_copies.hpp>
#include <quorate/node/status.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/page/working_voters.hpp>
#include <string>
#include <string_view>
#include <vector>

/// The status page's main statement, as plain text. Pure.
namespace quorate::inline v1::service {

enum class severity : std::uint8_t { neutral, good, warning, bad };

/// The name of the class in `page_style` that gives the colour and the symbol.
inline char const* class_of(severity s) {
    constexpr char const* names[] = {"neutral", "good", "warning", "bad"};
    return names[static_cast<std::size_t>(s)];
}

struct page_verdict {
    service::severity severity = severity::neutral;
    std::string headline;
    std::string detail{};
};

/// "1 entry" or "2 entries".
inline std::string counted(std::uint64_t count, std::string_view one, std::string_view many) {
    return std::to_string(count).append(" ").append(count == 1 ? one : many);
}

inline std::vector<node_id> ids_of(quorum_view const& quorum, slot_set slots) {
    std::vector<node_id> ids;
    for (std::size_t slot = 0; slot < quorum.voters.size(); ++slot)
        if (slots.contains(slot)) ids.push_back(quorum.voters[slot].id);
    return ids;
}

/// "1", "1 or 2", "1, 2 or 3": the ids of these voters.
inline std::string voter_list(quorum_view const& quorum, slot_set slots, std::string_view last) {
    std::string out;
    auto left = slots.size();
    for (auto const id : ids_of(quorum, slots)) {
        out += std::to_string(id.value);
        if (--left != 0) out += left == 1 ? last : ", ";
    }
    return out;
}
/// "node 1 or 2"
inline std::string any_voter_of(quorum_view const& quorum, slot_set slots) {
    return "node " + voter_list(quorum, slots, " or ");
}
/// "node 1", or "nodes 1 and 2"
inline std::string all_voters_of(quorum_view const& quorum, slot_set slots) {
    return (slots.size() == 1 ? "node " : "nodes ") + voter_list(quorum, slots, " and ");
}

/// What follows "survives". `up` are the voters that could fail, and `failure` is the noun to use.
inline std::string survived_text(quorum_view const& quorum, failure_margin const& margin,
                                 slot_set up, std::string const& failure) {
    if (margin.survived != 0) return "any " + counted(margin.survived, failure, failure + "s");
    auto const spare = up - margin.indispensable;
    if (spare.empty()) return "no " + failure;
    auto const needed = any_voter_of(quorum, margin.indispensable);
    if (spare.size() > 4) return "the loss of any one voter except " + needed;
    return "the loss of " + any_voter_of(quorum, spare) + ", but not of " + needed;
}

/// What follows the survived failures of a configuration; empty if no witness votes.
inline std::string copies_text(quorum_view const& quorum) {
    auto const witnesses = witnesses_of(quorum);
    if (witnesses.empty()) return "";
    auto const count = quorum.voters.size();
    // `copies_of` tries all sets of data voters, and the page reloads often.
    if (count - static_cast<std::size_t>(witnesses.size()) > 12) return " while protected";
    auto const copies = analysis::copies_of(quorum.commits, count, witnesses, {});
    if (copies.while_protected == 0) return " while protected";
    return " while protected; " + analysis::disks_text(copies);
}

/// What the configuration survives when all its members work. Every member knows this.
inline std::string full_strength_text(quorum_view const& quorum) {
    auto const all = all_working(quorum);
    auto const margin = write_margin(quorum, all);
    return "With all members up, the cluster survives " +
           survived_text(quorum, margin, all.any(), "failure") +
           (margin.fatal.empty() && margin.survived != 0 ? ", and perhaps more" : "") +
           copies_text(quorum) + ".";
}

/// Precondition: the cluster is exposed.
[[gnu::cold]] inline page_verdict exposure_verdict(cluster_view const& view) {
    assert(view.exposed_for);
    auto const holders = newest_holders(view);
    auto const start =
        "Exposed for " + std::to_string(*view.exposed_for / std::chrono::seconds{1}) + " s: ";
    if (holders.empty())
        return {severity::warning, start + "new writes may be on fewer disks than usual",
                "Do not restart a server."};
    std::string detail = holders.size() == 1 ? "Do not restart it." : "Do not restart them.";
    for (auto const& m : view.members)
        if (!m.votes && !m.witness && m.answers == reachability::yes && view.commit <= m.match)
            detail += " Node " + std::to_string(m.id.value) + " has a copy too, but no vote.";
    return {severity::warning,
            start + "new writes are only on " + all_voters_of(view.quorum, holders), detail};
}

/// Whether the cluster is protected or exposed, in one line. Empty if it has no witness, or if this
/// is not the leader's view (rule: protected-is-proven).
[[gnu::cold]] inline std::string protection_text(cluster_view const& view) {
    if (view.exposed_for) {
        auto const verdict = exposure_verdict(view);
        return verdict.headline + ". " + verdict.detail;
    }
    if (!view.leads || std::ranges::none_of(view.members, &member_view::witness)) return "";
    auto const usual = full_strength_text(view.quorum);
    if (witnesses_of(view.quorum).empty()) return "No witness has a vote. " + usual;
    auto text = "Protected: the servers hold all writes. " + usual;
    auto const working = working_now(view);
    if (!working.unknown.empty() ||
        (working.committing == all_working(view.quorum).any() && working.broken_links.empty()))
        return text;
    return text + " At present, it survives " +
           survived_text(view.quorum, write_margin(view.quorum, working), working.any(),
                         "further failure") +
           ".";
}

/// One sentence for each reason why voters do not count, each followed by a blank.
[[gnu::cold]] inline std::string missing_voters_text(quorum_view const& quorum,
                                                     working_voters const& working) {
    std::string out;
    auto const add = [&](slot_set slots, char const* of_one, char const* of_many) {
        if (slots.empty()) return;
        out.append(slots.size() == 1 ? "Node " : "Nodes ");
        out.append(voter_list(quorum, slots, " and ")).append(slots.size() == 1 ? of_one : of_many);
    };
    auto const answering = all_working(quorum).any() - working.down - working.unknown;
    add(working.down, " is down. ", " are down. ");
    add(answering - working.electing, " is repairing its log and has no vote. ",
        " are repairing their logs and have no vote. ");
    add(working.full, " has a full disk. ", " have full disks. ");
    add(working.lagging, " is catching up. ", " are catching up. ");
    add(answering - working.committing - working.full - working.lagging, " refuses entries. ",
        " refuse entries. ");
    auto const& links = working.broken_links;
    constexpr std::size_t links_shown = 3;
    for (std::size_t i = 0; i < links.size() && i < links_shown; ++i)
        add(links[i], "", " have no link to each other. ");
    if (links_shown < links.size()) out += "Further links are broken too. ";
    return out;
}

[[gnu::cold]] inline page_verdict margin_verdict(cluster_view const& view) {
    auto const& quorum = view.quorum;
    auto const working = working_now(view);
    if (!working.unknown.empty())
        return {
            severity::neutral, "Waiting for responses",
            "It is too early to tell the state of " + all_voters_of(quorum, working.unknown) + "."};
    auto const margin = write_margin(quorum, working);
    auto detail = missing_voters_text(quorum, working);
    bool const is_complete = detail.empty();
    if (!quorum.commits(working.committing))
        return {severity::bad, "No quorum", detail + "Writes cannot commit."};
    if (effect_of_loss(quorum, working, {}).stops_writes)
        return {severity::bad, "No quorum for an election",
                detail + "Writes commit only as long as this node stays the leader."};
    if (is_complete) detail = "All voters respond. ";
    if (margin.survived == 0)
        detail += "The quorum is lost if " + any_voter_of(quorum, margin.indispensable) + " fails.";
    else if (margin.fatal.empty())
        detail += "It may survive more: there are too many combinations to try them all.";
    else
        detail +=
            "The quorum is lost if, for example, " + all_voters_of(quorum, margin.fatal) + " fail.";
    return {is_complete && margin.survived != 0 ? severity::good : severity::warning,
            "Survives " + survived_text(quorum, margin, working.any(), "further failure"), detail};
}

[[gnu::cold]] inline page_verdict leader_verdict(cluster_view const& view) {
    auto verdict = margin_verdict(view);
    if (view.exposed_for && verdict.severity != severity::bad) {
        auto exposure = exposure_verdict(view);
        exposure.detail += " " + verdict.detail;
        return exposure;
    }
    if (view.exposed_for) verdict.detail += " " + protection_text(view);
    else if (!witnesses_of(view.quorum).empty())
        verdict.detail += " The cluster is protected: the servers hold all writes.";
    return verdict;
}

/// What a node without a leader can tell about witnesses; empty if none votes. A node does not
/// learn why a vote is refused, so only a comparison of the logs can tell more.
[[gnu::cold]] inline std::string waiting_text(node_status const& status, cluster_view const& view) {
    auto const& quorum = view.quorum;
    auto const witnesses = witnesses_of(quorum);
    slot_set others;
    for (std::size_t slot = 0; slot < quorum.voters.size(); ++slot)
        if (!witnesses.contains(slot) && quorum.voters[slot].id != status.id) others.insert(slot);
    if (witnesses.empty() || others.empty()) return "";
    return (status.witness
                ? " This witness votes only for a server whose log is as new as its own"
                : " If a witness has seen newer entries than this node, the cluster waits for " +
                      any_voter_of(quorum, others)) +
           ". This node's log ends at index " + std::to_string(view.last.index.value) +
           " of term " + std::to_string(view.last.term.value) +
           "; 'quoratectl members' compares the logs.";
}

/// Whether the view tells who answers, and how far each member lags.
inline bool knows_health(node_status const& status, cluster_view const& view) {
    return view.leads && status.state == run_state::running;
}

/// The leader, if it is another node and this node follows it; otherwise none.
inline node_id followed_leader(node_status const& status, cluster_view const& view) {
    bool const follows = status.state == run_state::running && !status.removed && !view.leads;
    return follows && view.leader != view.asked ? view.leader : node_id{};
}

/// What an empty or restored server with an autopilot waits for.
inline page_verdict admission_verdict(node_status const& status) {
    // After a few seconds, the node's latest message says whom it waits for.
    auto detail =
        status.text.starts_with("is ")
            ? "It " + status.text + "."
            : "It has no cluster yet, but may hold restored data: see its latest message below. "
              "The leader's autopilot admits it to an existing cluster, and a new cluster starts "
              "when all listed servers run.";
    std::ranges::replace(detail, '`', '\'');
    return {severity::neutral, "This node is waiting for its cluster", detail};
}

[[gnu::cold]] inline page_verdict verdict_of(node_status const& status,
                                             std::optional<cluster_view> const& view) {
    switch (status.state) {
        case run_state::idle:
        case run_state::starting:
            return {severity::neutral, "This node is starting",
                    "It has read " +
                        std::to_string(percent_of(status.opened_bytes, status.opening_bytes)) +
                        "% of its data."};
        case run_state::waiting:
            if (status.autopilot) return admission_verdict(status);
            return {severity::neutral, "This node is waiting to be added",
                    std::string{"It belongs to no cluster yet. If it is new, add it with "
                                "'quoratectl add"} +
                        (status.witness ? " ID ADDRESS witness" : "") +
                        "'. If it has lost its disk, use 'quoratectl replace'."};
        case run_state::stopping:
        case run_state::stopped:
            if (status.failure)
                return {severity::bad, "This node has stopped", status.failure.text};
            return {severity::neutral, "This node is shutting down"};
        case run_state::running: break;
    }
    if (disk_level::full <= status.disk.level && !is_removed(status))
        return {severity::bad, "This node's disk is nearly full",
                "It takes no more writes. Free space, or replace this node."};
    if (view && view->leads) return leader_verdict(*view);
    if (is_removed(status))
        return {severity::bad, "This node was removed",
                std::string{"The cluster continues without it. Use another member, and stop this "
                            "node."} +
                    (status.autopilot ? " With an empty data directory, it can join again." : "")};
    if (!view)
        return {severity::warning, "The membership is not available",
                "This node could not report its members just now."};
    if (auto const leader = followed_leader(status, *view))
        return {severity::neutral,
                (status.witness ? "This witness follows node " : "This node follows node ") +
                    std::to_string(leader.value),
                std::string{"Only the leader knows which members respond, "} +
                    (witnesses_of(view->quorum).empty() ? "" : "whether the cluster is exposed, ") +
                    "and which further failures the cluster can survive."};
    return {severity::bad, "No leader is known",
            "An election is in progress, or this node cannot reach a quorum. It cannot tell which "
            "members respond." +
                waiting_text(status, *view)};
}

}  // namespace quorate::inline v1::service

#endif
