// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_GROUP_DESTRUCTION_HPP
#define QUORATE_HOSTING_DETAIL_GROUP_DESTRUCTION_HPP

#include <algorithm>
#include <cstdint>
#include <memory>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/hosting/detail/hosted_replica.hpp>
#include <quorate/hosting/detail/pending_change.hpp>
#include <quorate/hosting/detail/replica_fate.hpp>
#include <quorate/node/until.hpp>
#include <utility>

namespace quorate::inline v1::hosting {

/// The part of a `replica_set` that destroys groups.
template <class Policies>
class group_destruction {
public:
    using quorum = quorum_of<Policies>;
    using operation = driver::plain_operation;

    /// Removes all other members, waits until they have dropped their replicas, and drops this one.
    /// They learn of their removal only from this replica. The intent is logged first, so that this
    /// host finishes the work after a crash (rule: destruction-is-logged).
    void destroy(group_id group, quorum alone, std::uint64_t id, operation op) {
        if (set().obeys_catalog()) return host().catalog->destroy(group, id, std::move(op));
        auto* const r = set().find(group);
        if (!r) return end_call(op, set_type::missing());
        if (r->at != replica_stage::running) return end_call(op, set_type::not_running());
        if (r->destruction && r->destruction->op)
            return end_call(
                op, {errc::change_in_progress, "the group is already being destroyed; wait"});
        auto const status = r->node->status();
        if (auto bad = check_leads(status)) return end_call(op, bad);
        if (!r->destruction)
            r->destruction = std::make_unique<typename replica::destruction_state>();
        r->destruction->op = std::move(op);
        if (r->destruction->is_alone) return;
        auto pending = host().log->pending(group);
        if (pending.what != pending_change::kind::destruction)
            pending = {pending_change::kind::destruction};
        for (auto const& m : status.members)
            if (m.who.id != host().options.id) pending.add({m.who.id});
        host().log->save_pending(group, pending);
        continue_destruction(group, *r, [this, group, q = std::move(alone)](replica& same) {
            set().template ask<driver::requests::change<quorum>>(
                same, set().on_node(group, &group_destruction::on_alone),
                wanted_membership<quorum>{.members = {{host().options.id, {}}}, .quorum = q});
        });
    }

private:
    friend replica_set<Policies>;
    using set_type = replica_set<Policies>;
    using replica = hosted_replica<Policies>;

    set_type& set() { return static_cast<set_type&>(*this); }
    auto const& host() { return set().host(); }

    static void end_destruction(replica& r, failure const& why) {
        if (auto const d = std::exchange(r.destruction, {}); d && d->op) end_call(d->op, why);
    }
    /// Continues after a restart.
    void resume_destruction(group_id group, replica& r) {
        r.destruction = std::make_unique<typename replica::destruction_state>();
        r.destruction->was_interrupted = true;
        follow_destruction(group, r);
    }
    static failure check_leads(node_status const& s) {
        if (s.is_leader()) return {};
        if (s.state != run_state::running) return set_type::not_running();
        if (!s.leader) return {errc::no_leader, "the group has no known leader; try again soon"};
        return {errc::not_leader,
                codecs::concat({"destroy the group at its leader, host ", s.leader.value})};
    }
    /// Calls `step(replica&)` when all that is staged is durable, unless the node has stopped.
    template <class Step>
    void continue_destruction(group_id group, replica& r, Step const& step) {
        host().log->when_durable(
            [self = set().shared_from_this(), group, run = r.run, step](failure const& bad) {
                auto* const same = self->find(group);
                if (!bad && same && same->run == run && same->destruction) step(*same);
            });
    }
    void on_alone(group_id group, replica& r, error_code ec, change_report const& report) {
        if (!r.destruction) return;
        if (!ec) return await_removed_members(group, r);
        auto& d = *r.destruction;
        failure const why{static_cast<errc>(ec.value()), report.text};
        d.was_interrupted = d.was_interrupted || why.code == errc::outcome_unknown;
        if (!d.was_interrupted) return give_up_destruction(group, r, why);
        auto op = std::exchange(d.op, {});
        follow_destruction(group, r);
        end_call(op, why);
    }
    /// Finds out whether an interrupted attempt has removed the other members.
    void follow_destruction(group_id group, replica& r) {
        set().wait(group, r, until::leader_known, &group_destruction::judge_destruction);
    }
    void judge_destruction(group_id group, replica& r, error_code ec) {
        if (ec || !r.destruction || r.destruction->op || r.destruction->is_alone) return;
        auto const s = r.node->status();
        auto const image = host().log->image_of(group);
        if (!image || !has_settled_members<quorum>(s, image->log, Policies::terms::name))
            return set().after(r.destruction->timer, host().options.node.core.heartbeat_interval,
                               group, &group_destruction::follow_destruction);
        if (is_only_member(s)) await_removed_members(group, r);
        else give_up_destruction(group, r, {});
    }
    /// The group lives on. A caller hears of that only when no restart can resume the destruction.
    void give_up_destruction(group_id group, replica& r, failure const& why) {
        host().log->save_pending(group, {});
        if (!r.destruction->op) return r.destruction.reset();
        r.destruction->is_alone = false;
        r.destruction->timer.reset();
        continue_destruction(group, r, [why](replica& same) { end_destruction(same, why); });
    }
    void await_removed_members(group_id group, replica& r) {
        r.destruction->is_alone = true;
        set().after(r.destruction->timer, host().options.node.forward_timeout, group,
                    &group_destruction::finish_destruction);
        finish_if_alone(group, r);
    }
    void finish_if_alone(group_id group, replica& r) {
        auto const has_left = [&](auto const& h) { return host().board.is_absent(group, h.id); };
        if (!r.destruction->is_alone) return;
        auto const pending = host().log->pending(group);
        if (std::ranges::all_of(pending.hosts, has_left)) finish_destruction(group, r);
    }
    void finish_destruction(group_id group, replica& r) {
        if (!is_only_member(r.node->status()))
            return give_up_destruction(
                group, r,
                {errc::membership_changed,
                 "cannot destroy the group: a member was added in the meantime; try again"});
        set().drop(group, std::move(std::exchange(r.destruction, {})->op));
    }
};

}  // namespace quorate::inline v1::hosting

#endif
