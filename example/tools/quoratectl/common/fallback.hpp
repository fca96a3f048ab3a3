// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_FALLBACK_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_FALLBACK_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <optional>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/site_loss.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/service/detail/admin/way_back.hpp>
#include <string>
#include <thread>
#include <utility>
#include <vector>
#include "servers.hpp"

/// The command `fall-back` (doc/site_loss.md). The tool only chooses the server that gets the
/// order. That server decides whether the fallback is safe and needed.
namespace quoratectl {

/// The running voters, with the newest log first. A witness may not know yet that it votes.
inline std::vector<seen_server> voters_by_log(std::vector<seen_server> seen) {
    std::erase_if(seen, [](seen_server const& s) {
        auto const* const self = s.runs() && s.members ? s.members->find(s.id) : nullptr;
        return !self || !(self->votes || s.is_witness());
    });
    std::ranges::sort(seen, [](seen_server const& a, seen_server const& b) {
        if (a.members->last != b.members->last) return b.members->last < a.members->last;
        return a.leads() != b.leads() ? a.leads() : a.id < b.id;
    });
    return seen;
}

/// What a recovery from these voters would keep. Precondition: they are from `voters_by_log`, and
/// there is one.
inline std::string recovery_text(std::vector<seen_server> const& voters) {
    namespace membership = quorate::membership;
    auto const& view = *voters.front().members;
    auto const agrees = [&](seen_server const& s) {
        return s.members->change.empty() && s.members->at == view.at;
    };
    // A server that has restarted may not know what is committed.
    bool const is_settled =
        std::ranges::all_of(voters, agrees) &&
        std::ranges::any_of(voters, [](seen_server const& s) { return s.members->committed; });
    quorate::threshold_tree system;
    quorate::letter_names names;
    if (!is_settled) return membership::recovery_advice("");
    if (quorate::threshold_tree::parse(view.system, names, system))
        return "A silent site may have fallen back, so it must be known to be stopped or "
               "destroyed. The report of --recover-lost-quorum names the logs to compare, and says "
               "whether writes can be lost.";
    auto const seats = [&](auto holds) { return quorate::slots_where(system, holds); };
    auto const all = seats([](node_id) { return true; });
    auto const witnesses =
        seats([&](node_id id) { return view.find(id) && view.find(id)->witness; });
    auto const lost =
        seats([&](node_id id) { return std::ranges::count(voters, id, &seen_server::id) == 0; });
    auto const loss = membership::site_loss_of(system, {all, all, witnesses}, lost, true);
    std::vector<node_id> compare;
    for (std::size_t slot = 0; slot < system.members().size(); ++slot)
        if (loss.compare.contains(slot)) compare.push_back(system.members()[slot]);
    // Nobody can tell any more whether the cluster was protected.
    bool const keeps_all = !compare.empty() && !loss.needs_protection;
    return membership::recovery_advice(keeps_all ? membership::ids_text(compare) : "");
}

/// Why a witness with the newest log cannot take the order, and what to do.
inline std::string why_not_ordered(seen_server const& witness) {
    return node_name(witness.id) +
           " has the newest log, but is a witness, which has no data: start a server that has "
           "those entries, or recover the lost quorum, which may lose writes (doc/site_loss.md)";
}

/// A line that names the voters of this system that do not respond; empty if all do.
inline std::string silent_voters_warning(std::string const& text, sight const& seen) {
    quorate::threshold_tree system;
    quorate::letter_names names;
    if (quorate::threshold_tree::parse(quorate::membership::without_lease(text), names, system))
        return "";
    std::vector<node_id> silent;
    for (node_id const id : system.members())
        if (std::ranges::count(seen.servers, id, &seen_server::id) == 0) silent.push_back(id);
    if (silent.empty()) return "";
    return "WARNING: the voters " + quorate::membership::ids_text(silent) +
           " of the new system have not responded, so it survives fewer failures, or cannot work\n";
}

/// How an order ended for the servers of one survey.
struct fallback_attempt {
    answer last;
    bool is_final = true;  ///< false if a server that the survey has missed could change it
};

/// Gives the order to the server with the newest log that can take it. One that reaches no
/// election quorum may be on the smaller side of a partition, so the next one is asked too.
inline fallback_attempt order_fallback(servers const& all, sight const& seen,
                                       service::cluster_request const& request, group_id group) {
    using enum answer::kind;
    if (!seen.conflict.empty()) return {{refused, seen.conflict}};
    auto const voters = voters_by_log(seen.servers);
    if (voters.empty()) {
        auto const missing = joined(seen.missing, "; ");
        return {{refused, "no voter responds: put the surviving servers in --at" +
                              (missing.empty() ? "" : "; " + missing)},
                false};
    }
    std::optional<answer> too_few;
    std::optional<answer> outvoted;  // that server may be repairing its log
    for (seen_server const& s : voters) {
        if (s.is_witness()) continue;
        auto a = all.ask(s, request);
        if (a.code == "no_election_quorum") {
            if (!too_few) too_few = std::move(a);
            continue;
        }
        bool const is_behind = !too_few && s.members->last < voters.front().members->last;
        bool const is_behind_witness = is_behind && voters.front().is_witness();
        if (a.code == "log_behind") {
            if (is_behind_witness) a.text = why_not_ordered(voters.front());
            if (!outvoted) outvoted = std::move(a);
            if (is_behind) break;
            continue;
        }
        if (a.what == done) a.text.insert(0, silent_voters_warning(request.system, seen));
        if (a.what == done && request.plan) {
            if (is_behind_witness) a.text += "WARNING: " + why_not_ordered(voters.front()) + "\n";
            a.text += node_name(s.id) + " would get the order. It refuses unless the voters that " +
                      "respond are an election quorum, and no commit quorum.\n";
        }
        if (a.what == unknown && a.code.empty())
            a.text += "; repeat this command. " + service::way_back_text(*s.members, group);
        return {std::move(a)};
    }
    if (outvoted) return {std::move(*outvoted), false};
    if (!too_few) return {{refused, why_not_ordered(voters.front())}, false};
    std::vector<node_id> ids(voters.size());
    std::ranges::transform(voters, ids.begin(), &seen_server::id);
    std::ranges::sort(ids);
    too_few->text = "the voters " + quorate::membership::ids_text(ids) +
                    " respond, but they reach no election quorum, so nothing was done. Start more "
                    "servers if you can, or else recover the lost quorum (doc/site_loss.md).\n" +
                    recovery_text(voters);
    return {std::move(*too_few), false};
}

/// Some members are known to be lost, so the first survey hardly waits for silent servers. A
/// refusal that may be due to that is checked with the usual patience.
inline answer fall_back(servers& all, service::cluster_request const& request, group_id group) {
    auto seen = all.glance();
    auto attempt = order_fallback(all, seen, request, group);
    for (bool was_hurried = true;; was_hurried = false) {
        bool const must_repeat =
            attempt.last.what == answer::kind::try_again && steady::now() < all.deadline();
        if (!must_repeat && (attempt.is_final || !was_hurried)) return std::move(attempt.last);
        if (must_repeat) std::this_thread::sleep_for(std::chrono::milliseconds{100});
        auto const count = std::exchange(seen, all.look(reach::all)).servers.size();
        if (must_repeat || count != seen.servers.size())
            attempt = order_fallback(all, seen, request, group);
    }
}

}  // namespace quoratectl

#endif
