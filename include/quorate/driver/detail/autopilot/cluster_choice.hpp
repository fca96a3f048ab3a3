// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_AUTOPILOT_CLUSTER_CHOICE_HPP
#define QUORATE_DRIVER_DETAIL_AUTOPILOT_CLUSTER_CHOICE_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/autopilot/affiliation.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/node/start.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// How a peer's cluster relates to this server's list.
enum class kinship : std::uint8_t {
    own,      ///< this server may join it
    unclear,  ///< it neither joins it, nor bootstraps beside it
    foreign,  ///< it is ignored
};

/// Decides which cluster a server with a list may join (rule: servers-join-their-own-list). Pure.
class cluster_choice {
public:
    /// The list need not contain `self`.
    [[gnu::cold]] void begin(std::vector<first_member> const& list, node_id self) {
        for (first_member const& m : list) {
            own_.list.push_back(list_entry(m.id, m.address));
            if (m.id == self) self_ = own_.list.back();
            else others_.push_back({m.id, own_.list.back(), {}});
        }
    }
    /// A server with an origin joins only a cluster with that origin.
    void set_origin(std::uint64_t origin) { own_.origin = origin; }
    affiliation const& own() const { return own_; }
    std::uint64_t sought_origin() const { return sought_origin_; }

    /// A handshake with this peer has succeeded. Its cluster may become the sought one.
    [[gnu::cold]] kinship meet(peer_identity const& peer, bool only_asked = false) {
        auto const theirs = affiliation_of(peer);
        // Without a list, a cluster adds a server only for an operator, and asks it first.
        bool const is_invited = theirs.list.empty() && (only_asked || !peer.announced.autopilot);
        auto found = judge(peer, theirs);
        if (is_invited) found = kinship::own;
        if (found == kinship::own && theirs.origin != 0 && only_asked) note_founder(peer.who.id);
        bool const fits = own_.origin == 0 || own_.origin == theirs.origin;
        if (!peer.cluster || found != kinship::own || !fits) return found;
        // The remains of an old cluster must not distract from a cluster that works.
        if (peer.cluster != own_.sought && rounds_left_ != 0) return found;
        if (peer.cluster != own_.sought || theirs.origin != 0) sought_origin_ = theirs.origin;
        own_.sought = peer.cluster;
        if (peer.announced.leader) rounds_left_ = rounds_per_leader;
        return found;
    }
    /// The server asks the listed ones again.
    void next_round() {
        if (rounds_left_ != 0) --rounds_left_;
        if (founder_rounds_left_ != 0) --founder_rounds_left_;
    }
    /// A warning about a peer that is not `kinship::own`; empty after the first one.
    [[gnu::cold]] std::string take_warning(peer_identity const& peer) {
        if (!peer.cluster || std::exchange(has_warned_, true)) return "";
        return codecs::concat(
            {"node ", peer.who.id.value, " at ", peer.address, " belongs to cluster ",
             to_text(peer.cluster),
             ", but does not have this server's list; if this server should ",
             "join that cluster and does not, give both the same list (--found)"});
    }

private:
    static constexpr int rounds_per_leader = 10;

    struct listed_server {
        node_id id;
        std::uint32_t entry = 0;
        cluster_id cluster;  ///< in its last handshake
    };

    /// Unlisted servers do not ask each other, so the listed ones choose among them.
    void note_founder(node_id id) {
        for (listed_server const& other : others_)
            if (other.id == id) return;
        if (id != own_.unlisted_founder && founder_rounds_left_ != 0) return;
        own_.unlisted_founder = id;
        founder_rounds_left_ = rounds_per_leader;
    }
    kinship judge(peer_identity const& peer, affiliation const& theirs) {
        auto const entry =
            list_entry(peer.who.id, peer.answered_at.empty() ? peer.address : peer.answered_at);
        std::size_t shared = 0;
        std::size_t members = 0;
        bool is_listed = false;
        for (listed_server& other : others_) {
            if (other.entry == entry) {
                other.cluster = peer.cluster;
                is_listed = true;
            }
            if (theirs.lists(other.entry)) ++shared;
            if (peer.cluster && other.cluster == peer.cluster) ++members;
        }
        bool const has_list = !theirs.list.empty();
        bool const lists_self = theirs.lists(self_);
        bool const is_nested = (others_.empty() ? lists_self : shared == others_.size()) ||
                               (has_list && shared + (lists_self ? 1U : 0U) == theirs.list.size());
        if (is_nested || (is_listed && (lists_self || !has_list)) || others_.size() < 2 * members ||
            (peer.cluster && peer.cluster == own_.sought))
            return kinship::own;
        return has_list && shared == 0 && !is_listed ? kinship::foreign : kinship::unclear;
    }

    affiliation own_;
    std::uint32_t self_ = 0;  ///< this server's entry, if it is listed
    std::vector<listed_server> others_;
    std::uint64_t sought_origin_ = 0;
    int rounds_left_ = 0;  ///< until another cluster may become the sought one
    int founder_rounds_left_ = 0;
    bool has_warned_ = false;
};

/// The stores that a member has met, which have no cluster and would not join the member's.
class declining_stores {
public:
    /// Returns whether this peer is one of them. `cluster` and `own` are the member's.
    [[gnu::cold]] bool note(peer_identity const& peer, cluster_id cluster, affiliation const& own) {
        auto const theirs = affiliation_of(peer);
        bool const would_join = theirs.list.empty() || theirs.sought == cluster ||
                                (theirs.origin == 0 && theirs.list == own.list);
        std::erase(all_, peer.who);
        if (peer.cluster || would_join) return false;
        // (rule: strangers-cost-little)
        if (all_.size() == membership::members_max) all_.erase(all_.begin());
        all_.push_back(peer.who);
        return true;
    }
    std::vector<member_id> const& all() const { return all_; }

private:
    std::vector<member_id> all_;
};

}  // namespace quorate::inline v1::driver

#endif
