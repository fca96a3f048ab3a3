// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_COPIES_HPP
#define QUORATE_CATALOGING_DETAIL_COPIES_HPP

#include <quorate/cataloging/detail/situation.hpp>
#include <quorate/detail/concat.hpp>
#include <string>

/// Judges an operator's choice between groups of one number (rule: chosen-copies-run-first). Pure.
namespace quorate::inline v1::cataloging {

/// The replicas of a number that have one UUID. Refers to their reports.
struct copy_view {
    copy_view(group_view const& g, cluster_id uuid) {
        for (auto const& r : g.replicas) {
            if (r.cluster != uuid) continue;
            if (r.leads && g.responds(r)) leader = r.host;
            if (!r.seats.empty() && (!newest || newest->configured < r.configured)) newest = &r;
        }
    }
    /// Whether the members for which `votes(seat const&)` holds can elect and commit.
    template <class Predicate>
    bool has_quorum(group_view const& g, Predicate votes) const {
        if (!newest) return false;
        seat_rule const rule{g.all.quorums, *newest};
        auto const up = seat_rule::select(newest->seats, votes);
        return rule.elects(up) && rule.commits(up);
    }

    node_id leader;
    seen_replica const* newest = nullptr;  ///< with the newest configuration; may be null
};

/// Whether the copy has a leader, or can elect one when it is no longer suspended. Witnesses do not
/// count, because they may be ahead of every server that is left.
inline bool can_serve(group_view const& g, cluster_id uuid) {
    copy_view const copy{g, uuid};
    auto const can_vote = [&](seat const& s) {
        auto const* const r = g.on(s.who.id);
        return !s.witness && r && r->cluster == uuid && r->store == s.who.store && g.responds(*r) &&
               r->state != replica_state::stopped;
    };
    return copy.leader || copy.has_quorum(g, can_vote);
}

/// Why `chosen` must not replace the copy with this UUID, and what to do; empty if it may. The text
/// follows the group's name.
inline std::string why_copy_is_needed(group_view const& g, cluster_id uuid,
                                      seen_replica const& chosen) {
    copy_view const copy{g, uuid};
    if (copy.leader)
        return codecs::concat({"has a leader on host ", copy.leader.value,
                               ", whose data would be deleted; leave the group out"});
    if (!can_serve(g, chosen.cluster))
        return codecs::concat({"cannot elect a leader with the copy on host ", chosen.host.value,
                               "; choose the server on which it was recovered or restored"});
    auto const may_return = [&](node_id id) {
        return !g.all.host(id).responds() && g.all.host(id).record.state != host_state::gone;
    };
    if (!copy.newest) {
        for (auto const& [id, h] : g.all.hosts)
            if (h.is_admitted && !h.witness() && may_return(id))
                return codecs::concat({"may have newer data on host ", id.value,
                                       ", which is silent; start that host, declare it gone"});
        return "";
    }
    auto const may_vote = [&](seat const& s) {
        auto const* const r = g.on(s.who.id);
        if (!r) return may_return(s.who.id);
        return r->cluster == uuid && r->store == s.who.store && r->state < replica_state::stopped &&
               (g.responds(*r) || may_return(r->host));
    };
    if (!copy.has_quorum(g, may_vote)) return "";
    return "has a quorum on other hosts, whose data would be deleted; leave the group out, declare "
           "lost hosts gone";
}

}  // namespace quorate::inline v1::cataloging

#endif
