// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_PEERS_DIAL_LIST_HPP
#define QUORATE_DRIVER_DETAIL_PEERS_DIAL_LIST_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// The nodes that this node dials, and at which address:
///
///  - the members of its newest configuration, even if they are down;
///  - each other node that has introduced itself, as long as it is connected. It may be a member by
///    a configuration that has not come here, a leader that removes itself, or a node that
///    campaigns because it knows no better. Each of them needs an answer
///    (rule: voters-answer-anyone). When its connection breaks, this node ends all connections with
///    it. If it still needs an answer, it dials and introduces itself again.
///
/// A peer says in its handshake at which address others reach it. That address counts if the peer's
/// configuration is newer than this node's: this node may be reading history, or was down while the
/// peer moved, and would dial an old address for ever. Otherwise the address in this node's
/// configuration counts: it is what the operator said last, and a peer may not know how others
/// reach it. "Newer" is the order of logs, by term and then by index. The index alone does not
/// tell: an entry that was cut off elsewhere may stand at a higher one. As long as a store answers
/// where this node dials it, no caller that claims to be this store leads this node elsewhere: the
/// caller may be somebody else (rule: strangers-cost-little).
///
/// The operator may have given another address of a node at the start (node_options::addresses).
/// It is tried beside that one. A change of the configuration needs a leader, and where the
/// addresses in it are wrong there may be none (rule: addresses-beside-the-configuration; Z74).
class dial_list {
public:
    void begin(node_id self, std::map<node_id, std::string> hints) {
        self_ = self;
        if (!hints.empty()) hints_.get_or_make(std::move(hints));
    }

    /// An address from the list that bootstrap was given; it counts until there is a configuration.
    void list(node_id id, std::string const& address) { at(id).listed = address; }

    /// Another configuration is the newest one now: a later one or, when that was cut off, an
    /// earlier one again. What peers said in their handshakes is kept.
    template <class Quorum>
    void follow(membership::configuration<Quorum> const& c, log_id newest) {
        newest_ = newest;
        for (target& t : targets_) {
            // The address to use if this node is no member any more.
            if (!t.listed.empty()) t.elsewhere.get_or_make() = t.place;
            t.listed.clear();
        }
        c.for_each_member([&](membership::member const& m) {
            if (m.who.id == self_) return;
            auto& t = at(m.who.id);
            t.listed = m.address;
            if (!t.listed.empty()) t.elsewhere.reset();
        });
    }

    /// A handshake with this peer succeeded, whichever side dialled. Gives what is worth telling:
    /// that it ends a trouble which was told.
    std::string meet(peer_identity const& peer) {
        auto* t = find(peer.who.id);
        if (!t) {
            if (peer.address.empty() || targets_max <= targets_.size()) return "";
            t = &at(peer.who.id);
        }
        bool ends_trouble = false;
        if (!peer.answered_at.empty() && peer.answered_at == dialled(*t)) {
            t->answered = peer.who.store;
            t->answers = true;
            ends_trouble = t->trouble && !t->trouble->told.empty();
            t->trouble.reset();
        }
        // Two stores may use this id at the same time. The one with the older configuration does
        // not replace what the other one has said.
        bool const other = t->connected && t->told.who != peer.who;
        if (!other || t->told.configuration <= peer.configuration)
            t->told = {peer.who, peer.cluster, peer.address, peer.configuration, peer.level_most};
        t->connected = true;
        if (!ends_trouble) return "";
        return codecs::concat(
            {"node ", peer.who.id.value, " is now reachable at ", peer.answered_at});
    }
    /// A connection with node `id` broke. If it had called, who answers at its address still does:
    /// a store that was replaced, or a stranger, says nothing of that by leaving.
    void lose(node_id id, bool dialled) {
        auto* t = find(id);
        if (!t) return;
        t->connected = false;
        if (dialled) t->answers = false;
    }
    /// This node has ended its connections with node `id`. `settle` dials it again.
    void hang_up(node_id id) {
        if (auto* t = find(id)) t->connected = t->is_dialled = false;
    }
    /// A connection with node `id` failed. Gives what is worth telling of that; empty if nothing
    /// is. A node that only restarts is back in a moment, and the same reason is told once.
    std::string news_of(node_id id, failure const& why, instant now) {
        bool const is_silent = why.code == errc::node_not_found;
        auto* t = find(id);
        if (!t && is_silent) return "";
        if (t) {
            auto& known = t->trouble.get_or_make(now);
            if (is_silent && now < known.since + silence_told) return "";
            // A node that is down may be silent for several reasons, in turn.
            auto const& reason = is_silent ? std::string{"silent"} : why.text;
            if (std::exchange(known.told, reason) == reason) return "";
        }
        auto const who = id ? codecs::concat({"node ", id.value}) : std::string{"a peer"};
        return is_silent ? why.text
                         : codecs::concat({"connection with ", who, " refused: ", why.text});
    }
    /// This node now belongs to cluster `c`, and has ended its connections with nodes of other
    /// clusters.
    void bind_cluster(cluster_id c) {
        for (target& t : targets_)
            if (t.told.cluster && t.told.cluster != c) t.connected = t.answers = false;
    }

    /// The store that answers where this node dials `id`; none if it does not any more. A store
    /// that only dialled this node does not count: it may be another one that uses the same id.
    std::optional<incarnation> store_of(node_id id) const {
        auto const t = std::ranges::find(targets_, id, &target::id);
        return t == targets_.end() || !t->answers ? std::nullopt : t->answered;
    }

    /// The highest level that this store knows, as it said on a connection that there is; none if
    /// there is none.
    std::optional<std::uint32_t> level_of(member_id who) const {
        auto const t = std::ranges::find(targets_, who.id, &target::id);
        bool const is_there = t != targets_.end() && t->connected && t->told.who == who;
        return is_there ? std::optional{t->told.level_most} : std::nullopt;
    }

    /// Tells the endpoint which nodes to dial now and which not any more. At another address nobody
    /// has answered yet (rule: facts-are-of-their-source).
    template <class Endpoint>
    void settle(Endpoint& endpoint) {
        for (target& t : targets_) {
            if (!is_wanted(t)) {
                endpoint.disconnect(t.id);
                continue;
            }
            auto place = place_of(t);
            auto const places = with_hint(t.id, place);
            if (places.empty()) continue;
            bool const has_moved = places != dialled(t);
            t.place = std::move(place);
            t.is_dialled = true;
            if (!has_moved) continue;
            t.answered.reset();
            t.answers = false;
            endpoint.connect(t.id, places);
        }
        std::erase_if(targets_, [](target const& t) { return !is_wanted(t); });
    }

private:
    /// All members, and as many other nodes; strangers beyond that are not dialled back.
    static constexpr std::size_t targets_max = 2 * membership::members_max;
    static constexpr duration silence_told = std::chrono::seconds{2};

    /// Since when it cannot be reached, and what was told of that.
    struct trouble {
        instant since;
        std::string told{};
    };

    /// What this list needs of a peer_identity.
    struct handshake {
        member_id who;
        cluster_id cluster;
        std::string address;
        log_id configuration;
        std::uint32_t level_most = 0;
    };
    struct target {
        node_id id;
        std::string listed;  ///< its address in the newest configuration; empty: it is no member
        /// Of a node that is no member any more: its last address as one.
        core::on_demand<std::string> elsewhere;
        handshake told;                       ///< what it said in its handshake
        std::string place;                    ///< where it is, as far as this node knows
        std::optional<incarnation> answered;  ///< the store that answered at `dialled`
        bool answers = false;                 ///< and no connection with it broke since
        bool is_dialled = false;
        bool connected = false;  ///< it introduced itself, and no connection with it broke since
        core::on_demand<dial_list::trouble> trouble;
    };

    static bool is_wanted(target const& t) { return !t.listed.empty() || t.connected; }

    std::string with_hint(node_id id, std::string const& place) const {
        if (!hints_) return place;
        auto const hint = hints_->find(id);
        if (hint == hints_->end() || hint->second == place) return place;
        return place.empty() ? hint->second : codecs::concat({place, ",", hint->second});
    }
    /// What the endpoint was told: the place, and what the operator said.
    std::string dialled(target const& t) const {
        return t.is_dialled ? with_hint(t.id, t.place) : std::string{};
    }
    std::string place_of(target const& t) const {
        bool const knows_better = newest_ < t.told.configuration && !t.told.address.empty();
        if (!t.listed.empty()) {
            if (!knows_better) return t.listed;
            bool const is_here = t.answers && t.answered == t.told.who.store;
            return is_here ? t.place : t.told.address;
        }
        return !t.elsewhere || t.elsewhere->empty() ? t.told.address : *t.elsewhere;
    }

    target* find(node_id id) {
        auto const t = std::ranges::find(targets_, id, &target::id);
        return t == targets_.end() ? nullptr : &*t;
    }
    target& at(node_id id) {
        if (auto* t = find(id)) return *t;
        targets_.emplace_back().id = id;
        return targets_.back();
    }

    std::vector<target> targets_;
    core::on_demand<std::map<node_id, std::string>> hints_;
    node_id self_;
    log_id newest_;
};

}  // namespace quorate::inline v1::driver

#endif
