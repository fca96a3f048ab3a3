// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_WITNESS_LAWS_HPP
#define QUORATE_SIM_DETAIL_WITNESS_LAWS_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/codecs/reader.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/message.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/sim/detail/decision_rule.hpp>
#include <quorate/sim/detail/oracles.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <string>
#include <variant>

/// What the simulator asks about the members that are witnesses (doc/witnesses.md). The class
/// `sim::witness` is unrelated: it holds the oracles.
namespace quorate::inline v1::sim {

/// Whether the servers of this system commit and elect alone (rule: data-decides-alone). Node n
/// has slot n - 1 in `witnesses`.
template <class Quorum>
bool decides_without(slot_set witnesses, Quorum const& q) {
    auto const servers =
        slots_where(q, [&](node_id id) { return !witnesses.contains(id.value - 1); });
    return commits(q, servers) && elects(q, servers);
}

/// O30: whether a parcel has a command, a result or a part of a state. A snapshot's head is none,
/// and neither are its terms.
inline bool carries_data(parcel const& p) {
    if (auto const* const offer = std::get_if<messages::snapshot_offer>(&p.message.body)) {
        reader in{p.body.view()};
        while (in.remaining() != 0)
            if (offer->snapshot.at.term.value < in.u64() ||
                offer->snapshot.at.index.value < in.u64())
                return true;
        return !in.ok();
    }
    if (auto const* const chunk = std::get_if<messages::chunk_reply>(&p.message.body))
        return chunk->number < chunk->snapshot.digest.chunks;
    bool has_command = false;
    for (auto const& run : p.entries)
        for_each_entry(run, [&](entry_view const& e) {
            has_command = has_command || e.header.kind == entry_kind::command;
        });
    return has_command || !p.body.view().empty();
}

/// The end of the newest durable log among the data voters for which `is_there(member_id)` is true.
template <class Pred>
log_id newest_data(witness const& oracle, decision_rule const& rule, Pred is_there) {
    log_id newest;
    for (member_id const m : rule.voters)
        if (is_server(m) && is_there(m))
            newest = std::max(newest, oracle.at(m.id.value).durable().last());
    return newest;
}

/// Returns a witness that could keep a set that decides from electing a data voter, or 0.
/// That takes an election quorum in which no server's disk is as new as the log of that witness.
/// Witnesses in a later term than `now` have another leader, and are not judged.
inline std::size_t witness_ahead(witness const& oracle, decision_rule const& rule, term now) {
    auto const can_vote = [&](member_id m) {
        return oracle.identity(m.id.value) == m && !oracle.at(m.id.value).durable().repairs();
    };
    for (member_id const w : rule.voters) {
        auto const& seen = oracle.at(w.id.value).staged();
        if (is_server(w) || !can_vote(w) || now < seen.ballot.term) continue;
        auto const lacks_it = [&](member_id m) {
            return can_vote(m) &&
                   (!is_server(m) || oracle.at(m.id.value).durable().last() < seen.last());
        };
        if (rule.elects(lacks_it)) return w.id.value;
    }
    return 0;
}

/// O29 for node n of a cluster or group. The node must be between two batches. Its status is read
/// last, because that costs most.
template <class Cluster>
void check_protection(Cluster& c, std::size_t n) {
    auto& oracle = c.oracle();
    auto const& own = oracle.at(n).staged().ballot;
    auto const* const newest = oracle.configuration_at(n);
    if (!newest || own.voted_for != oracle.identity(n)) return;
    auto const ahead = witness_ahead(oracle, newest->now, own.term);
    if (ahead == 0) return;
    if (auto const s = c.status(n); s.is_leader() && s.term == own.term && !s.exposed)
        oracle.fail_at(n, "O29: reports protection, but witness " + std::to_string(ahead) +
                              " is ahead of all servers of an election quorum");
}

}  // namespace quorate::inline v1::sim

#endif
