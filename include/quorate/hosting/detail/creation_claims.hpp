// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_CREATION_CLAIMS_HPP
#define QUORATE_HOSTING_DETAIL_CREATION_CLAIMS_HPP

#include <cassert>
#include <quorate/detail/concat.hpp>
#include <quorate/hosting/detail/hosted_replica.hpp>
#include <quorate/hosting/detail/pending_change.hpp>
#include <quorate/hosting/detail/replica_fate.hpp>
#include <quorate/hosting/links.hpp>
#include <quorate/transports/detail/address.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::hosting {

/// The part of a `replica_set` that decides between creations which compete for an empty replica
/// (rule: one-creation-at-a-time).
template <class Policies>
class creation_claims {
    friend replica_set<Policies>;
    using set_type = replica_set<Policies>;
    using replica = hosted_replica<Policies>;

    set_type& set() { return static_cast<set_type&>(*this); }
    auto const& host() { return set().host(); }

    /// Claims the replica for a creation. Errors: wrong_cluster if that creation must fail, and
    /// change_in_progress if it should try again.
    failure claim(group_id group, replica& r, std::string const& first_members,
                  pending_change::host const& by) {
        auto const self = host().options.id;
        auto const list = checksum_of_list(first_members);
        auto held = host().log->pending(group);
        if (!r.plan && !r.intent.is_creator) release_claim(held, self);
        bool const is_granted = try_claim(held, list, by);
        host().log->save_pending(group, held);
        auto const seen = std::exchange(r.claimants, claimant_state::unknown);
        if (is_granted) return {};
        auto const text = codecs::concat(
            {"host ", self.value, " takes part in another creation of this group, started by host ",
             held.hosts.empty() ? self.value : held.hosts.front().id.value});
        if (must_yield(list, held, held.has(self) ? claimant_state::creating : seen))
            return {errc::wrong_cluster, text + "; use that group, or choose another number"};
        for (auto const& h : held.hosts)
            if (h.id != self) host().over->probe(group, h.id, h.address);
        return {errc::change_in_progress,
                text + "; if that host is permanently lost, drop the empty replica"};
    }
    /// Claims the replica for this host's own creation, unless it has the group. Precondition: it
    /// has a plan.
    failure claim_for_plan(group_id group, replica& r) {
        assert(r.plan);
        auto const image = host().log->image_of(group);
        if (!image || image->log.last()) return {};
        auto const self = host().options.id;
        bool const group_exists = r.claimants == claimant_state::has_group;
        if (auto bad = claim(group, r, r.plan->text(), {self})) return bad;
        if (group_exists) {
            r.claimants = claimant_state::has_group;  // `launch` asks again
            return {};
        }
        // Another creator with the same list may have counted this replica as a joiner, and would
        // not give way to it in time.
        failure busy;
        for (auto const& h : host().log->pending(group).hosts) {
            if (h.id == self) continue;
            host().over->probe(group, h.id, h.address);
            busy.code = errc::change_in_progress;
        }
        return busy;
    }
    /// The node answers a creator only when its claim is durable.
    screening screen_hello(group_id group, replica& r, local_identity const& who) {
        // A session that a joiner begins would let this creator count on it without a claim.
        if (!is_creator(who)) return {.is_postponed = !who.cluster && r.intent.is_creator};
        if (set().obeys_catalog())  // (rule: live-before-the-first-entry)
            return {.refusal = {errc::wrong_cluster,
                                "these hosts have a catalog; create the group at one of them"}};
        if (r.is_claim_staged) return {.is_postponed = true};
        auto const before = host().log->pending(group);
        if (auto bad = claim(group, r, who.first_members, {who.self.id, who.address}))
            return {.refusal = std::move(bad)};
        if (before == host().log->pending(group)) return {};
        r.is_claim_staged = true;
        host().log->when_durable([self = set().shared_from_this(), group](failure const& bad) {
            auto* const claimed = self->find(group);
            if (bad || !claimed) return;
            claimed->is_claim_staged = false;
            self->host().over->resume(group);
        });
        return {.is_postponed = true};
    }
    /// That host has said what its replica does; `now` is empty if it has none.
    void on_claimant(group_id group, replica& r, node_id id, local_identity const& now) {
        auto held = host().log->pending(group);
        if (!held.has(id)) return;
        if (now.cluster) {
            r.claimants = claimant_state::has_group;
        } else if (is_creator(now) && checksum_of_list(now.first_members) == held.list) {
            r.claimants = claimant_state::creating;
        } else {
            r.claimants = claimant_state::unknown;
            release_claim(held, id);
            host().log->save_pending(group, held);
        }
    }
    /// A creator that must yield restarts as a joiner, which frees the replicas that it claimed.
    void on_reply_to_creator(group_id group, replica& r, transports::hello_reply const& reply) {
        if (!r.intent.is_creator) return;
        auto const& refusal = reply.refusal;
        if (auto const& who = reply.identity.sender; !refusal && is_creator(who)) {
            // This replica's hello has begun a session, so the other creator counts on it too.
            auto held = host().log->pending(group);
            if (!held.hosts.empty() && held.list == checksum_of_list(who.first_members))
                held.add({who.self.id, who.address});
            host().log->save_pending(group, held);
        }
        if (refusal.code != errc::wrong_cluster || r.plan || r.at != replica_stage::running) return;
        set_type::end_creations(r, {errc::change_in_progress, transports::printable(refusal.text)});
        set().stop_to_restart(group, r);
    }
};

}  // namespace quorate::inline v1::hosting

#endif
