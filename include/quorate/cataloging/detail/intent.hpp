// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_INTENT_HPP
#define QUORATE_CATALOGING_DETAIL_INTENT_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/cataloging/detail/decision.hpp>
#include <quorate/cataloging/detail/request.hpp>
#include <quorate/cataloging/detail/situation.hpp>
#include <quorate/cataloging/detail/survey.hpp>
#include <quorate/detail/concat.hpp>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

// Judges an operator's choice between groups of one number (rule: chosen-copies-run-first). Pure.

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

/// What is wrong with the request itself.
inline failure validate(request const& r) {
    auto const bad = [](char const* text) { return failure{errc::request_invalid, text}; };
    bool const needs_groups = (verb::create <= r.what && r.what <= verb::set_replicas) ||
                              r.what == verb::choose_copy || r.what == verb::locate;
    if (!is_valid(r.groups) || (needs_groups && r.groups.empty()))
        return bad("groups: give ascending ranges of numbers from 1 to 2^64 - 2");
    if (replicas_max < r.replicas)
        return bad("replicas: must be from 1 to 9, or 0 for the default");
    if (hosts_max < r.hosts.size() || hosts_max < r.members.size())
        return bad("hosts: name at most 256");
    if (std::ranges::count(r.hosts, node_id{}) != 0 || !is_known(r.state))
        return bad("hosts: give IDs of 1 or more, and a valid state");
    for (auto const& m : r.members)
        if (!m.id || std::ranges::count(r.members, m.id, &first_member::id) != 1)
            return bad("members: each needs its own ID of 1 or more");
    if (r.what == verb::set_hosts && r.hosts.empty()) return bad("hosts: name at least one");
    if (r.what == verb::choose_copy && r.hosts.size() != 1) return bad("hosts: name exactly one");
    // It must fit into one record of the host's log.
    if (r.what == verb::rebuild && (48U << 20U) < r.bytes.size())
        return bad("a backup may have at most 48 MiB; rebuild the catalog without it");
    if (r.what == verb::create && (r.members.empty() ? 0U : 64U << 10U) < r.bytes.size())
        return bad("a quorum system needs a list of members, and may have at most 64 KiB");
    return {};
}

/// Turns a valid request into the edits that record it, or refuses it. Once some of the edits are
/// committed, the same request gives the others. Pure.
class intent {
public:
    intent(situation const& all, survey const& seen, request const& r)
        : all_{all}, seen_{seen}, request_{r} {
        result.error = run();
        if (result.error || r.plan) edits.clear();
    }

    reply result;
    std::vector<edit> edits;

private:
    failure run() {
        switch (request_.what) {
            case verb::create: return create();
            case verb::destroy: return destroy();
            case verb::set_replicas: return set_replicas();
            case verb::set_hosts: return set_hosts();
            case verb::choose_copy: return choose_copy();
            default: return pause(request_.what == verb::pause);
        }
    }
    void put(group_range range, group_record record) {
        result.changed += size_of(range);
        edits.emplace_back(edits::groups{range, std::move(record)});
    }
    static failure about_host(errc code, node_id id, char const* text) {
        return {code, codecs::concat({"host ", id.value, " ", text})};
    }

    failure create() {
        group_record wanted{group_state::creating, all_.catalog.uuid, request_.replicas};
        group_set destroyed;
        std::vector<group_range> unused;
        all_.known.groups.for_each(request_.groups, [&](group_range r, group_record const* record) {
            if (!record) unused.push_back(r);
            else if (record->state == group_state::destroyed) destroyed.add(r);
        });
        if (destroyed.count() != 0)
            return {errc::wrong_group, "the number of a destroyed group cannot be used again (" +
                                           destroyed.name() +
                                           "); choose another one, or restore the group"};
        if (unused.empty()) return {};
        if (all_.catalog.group.value <= unused.back().last)
            return {errc::request_invalid,
                    codecs::concat({"the numbers from ", all_.catalog.group.value,
                                    " on are reserved for the catalog; choose lower ones"})};
        if (auto bad = name_hosts(wanted)) return bad;
        for (auto const& r : unused) put(r, wanted);
        return check_room(wanted);
    }
    failure name_hosts(group_record& wanted) const {
        if (request_.members.empty()) return {};
        std::vector<seat> seats;
        for (auto const& m : request_.members) {
            auto const& h = all_.host(m.id);
            if (!h.is_admitted)
                return about_host(errc::leader_not_ready, m.id,
                                  "has not joined the catalog; start it");
            seats.push_back({{m.id, {}}, m.priority, true, h.witness()});
            wanted.hosts[m.id] = m.priority;
        }
        wanted.quorum = request_.bytes;
        if (wanted.replicas == 0) wanted.replicas = static_cast<std::uint32_t>(seats.size());
        first_entry trial;
        return make_first_entry(all_, wanted.base, seats, wanted.quorum, trial);
    }
    /// A mistyped range must not keep the catalog busy for ever. A silent host's limit may be
    /// unknown, so all hosts are taken to have the highest one.
    failure check_room(group_record const& wanted) const {
        std::uint64_t limit = 0;
        std::uint64_t room = 0;
        for (auto const& [id, h] : all_.hosts) limit = std::max<std::uint64_t>(limit, h.groups_max);
        for (auto const& [id, h] : all_.hosts)
            if (wanted.hosts.empty() ? h.is_active() : wanted.hosts.contains(id))
                room += limit - std::min(limit, h.replicas);
        host_supply const supply{all_,
                                 wanted.replicas != 0 ? wanted.replicas : all_.options.replicas};
        room /= std::max({supply.servers + supply.witnesses, wanted.hosts.size(), std::size_t{1}});
        if (result.changed <= room) return {};
        return {errc::host_full,
                codecs::concat({"the hosts have room for only ", room,
                                " more groups; add hosts, or raise groups_max (--max-groups)"})};
    }

    failure destroy() {
        all_.known.groups.for_each(request_.groups, [&](group_range r, group_record const* record) {
            if (record) result.remaining += size_of(r);
            if (record && record->state != group_state::destroyed)
                put(r, {group_state::destroyed, record->base});
        });
        return {};
    }
    failure set_replicas() {
        all_.known.groups.for_each(request_.groups, [&](group_range r, group_record const* record) {
            if (!record || record->state == group_state::destroyed) return;
            auto next = *record;
            next.replicas = request_.replicas;
            next.is_exact = request_.replicas != 0;
            result.remaining += size_of(r);
            if (next != *record) put(r, std::move(next));
        });
        if (result.remaining != 0) return {};
        return {errc::wrong_group, "none of these groups exists; check their numbers"};
    }
    failure set_hosts() {
        bool const is_gone = request_.state == host_state::gone;
        for (auto const id : request_.hosts) {
            auto const& h = all_.host(id);
            if (!h.record.store && !(is_gone && seen_.hosts().contains(id)))
                return about_host(errc::unknown_node, id, "is not in the catalog; check the ID");
            if (h.record.state == request_.state) continue;
            if (is_gone && h.responds() && seen_.stored_besides(id, all_.catalog.group) != 0 &&
                !request_.force)
                return about_host(errc::configuration_invalid, id,
                                  "responds and has replicas; drain it, or stop it first");
            edits::host next{id, h.record};
            next.record.state = request_.state;
            edits.emplace_back(std::move(next));
            ++result.changed;
        }
        return {};
    }
    failure pause(bool is_paused) {
        auto next = all_.known.set;
        result.changed = std::exchange(next.is_paused, is_paused) != is_paused ? 1 : 0;
        edits.emplace_back(next);
        return {};
    }

    failure choose_copy() {
        auto const id = request_.hosts.front();
        if (!seen_.responds(id))
            return about_host(errc::node_not_found, id, "does not respond; start it");
        failure bad;
        seen_.for_each(request_.groups, [&](group_id group, auto const& replicas) {
            group_view const g{all_, group, replicas};
            auto const* const r = g.on(id);
            if (bad || g.is_catalog() || !r || !r->cluster ||
                all_.known.has_ended(group, r->cluster))
                return;
            ++result.remaining;
            bad = choose(g, *r);
        });
        if (bad || result.remaining != 0) return bad;
        return about_host(errc::wrong_group, id, "has none of these groups; check their numbers");
    }
    failure choose(group_view const& g, seen_replica const& chosen) {
        std::set<cluster_id> others{g.uuid};
        for (auto const& r : g.replicas) others.insert(r.cluster);
        std::erase_if(others, [&](cluster_id uuid) {
            return !uuid || uuid == chosen.cluster || all_.known.has_ended(g.group, uuid);
        });
        auto const before = edits.size();
        for (auto const uuid : others) {
            if (auto const why = why_copy_is_needed(g, uuid, chosen);
                !why.empty() && !request_.force)
                return {errc::configuration_invalid,
                        codecs::concat({"group ", g.group.value, " ", why, ", or use force"})};
            edits.emplace_back(edits::replaced{g.group, uuid});
        }
        if (chosen.cluster != g.uuid)
            for (auto& e : record_as_live(g, chosen)) edits.push_back(std::move(e));
        if (edits.size() != before) ++result.changed;
        return {};
    }

    situation const& all_;
    survey const& seen_;
    request const& request_;
};

}  // namespace quorate::inline v1::cataloging

#endif
