// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_LINK_TABLE_HPP
#define QUORATE_HOSTING_DETAIL_LINK_TABLE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/reached_limits.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// What a host knows of its two connections with another host. A link is *up* once the connection
/// that this host dialled is established and a frame has arrived. Times are those of `link_table`.
struct link {
    /// Differs each time that the link is up, and is 0 while it is down.
    std::uint64_t epoch = 0;
    std::vector<std::string> addresses;  ///< all that were named, the newest first
    std::string dialled_at;              ///< what the transport was last told to dial
    std::string verified;                ///< where the other host last answered a question
    member_id who;                       ///< from the last handshake
    start_number start;                  ///< likewise
    announced_addresses announced;       ///< likewise
    std::string own_address;             ///< likewise
    incarnation duplicate;               ///< the last other store that has claimed this ID
    std::uint32_t duplicate_calls = 0;   ///< open connections from such stores
    duration heard{};                    ///< when a frame last arrived, or the dial succeeded
    duration down_since{};
    failure why;                ///< of the last refused or failed dial
    reached_limits reached;     ///< from the last pulse
    bool is_dialled = false;    ///< the connection that this host dialled is established
    bool is_dead = false;       ///< since the link went down, a dial has found no process
    bool must_close = false;    ///< both connections are still to be closed
    bool was_reported = false;  ///< the observer knows that the link is down

    bool is_up() const { return epoch != 0; }
};

/// The links of one host, as a state machine without I/O.
///
/// Its time advances only as far as the host's timer was planned to run. A host that was paused or
/// overloaded therefore does not take the others for silent (rule: pulses-are-not-delayed).
class link_table {
public:
    /// With this many links, a host that no group has named is ignored. A caller may claim any id.
    static constexpr std::size_t links_max = 4096;

    /// A link goes down after `silence_max` without a frame.
    explicit link_table(duration silence_max) : silence_max_{silence_max} {}

    duration now() const { return now_; }
    /// Changes whenever the groups have something to learn about a link.
    std::uint64_t version() const { return version_; }
    std::map<node_id, link> const& all() const { return links_; }
    link const* find(node_id id) const {
        auto const at = links_.find(id);
        return at == links_.end() ? nullptr : &at->second;
    }
    /// None while the link is down, so that a group can work without that host.
    reached_limits limits_of(node_id id) const {
        auto const* const l = find(id);
        return l && l->is_up() ? l->reached : reached_limits{};
    }
    /// The links that have come up, gone down or been found dead since the last call.
    std::vector<node_id> take_changed() { return std::exchange(changed_, {}); }

    /// Adds the link if it is new, and these addresses, which are separated by commas. Returns true
    /// if one of them is new.
    bool name(node_id id, std::string_view addresses) {
        auto const [at, is_new_link] = links_.try_emplace(id);
        auto& known = at->second.addresses;
        if (is_new_link) at->second.down_since = now_;
        bool is_new = false;
        while (!addresses.empty()) {
            auto const one = addresses.substr(0, addresses.find(','));
            addresses.remove_prefix(std::min(addresses.size(), one.size() + 1));
            if (one.empty() || std::ranges::find(known, one) != known.end()) continue;
            known.emplace(known.begin(), one);
            known.resize(std::min(known.size(), addresses_max));
            is_new = true;
        }
        return is_new;
    }
    void forget(node_id id) { links_.erase(id); }

    /// Whether the caller claims the ID of a host that still runs with another store at another
    /// address (rule: running-host-keeps-its-id).
    bool is_duplicate(peer_identity const& peer) const {
        auto const* const l = find(peer.who.id);
        return l && l->is_up() && peer.answered_at.empty() && l->who != peer.who &&
               l->own_address != peer.address;
    }
    /// Call it in place of `on_peer` for a duplicate. Returns true if its store is new.
    bool on_duplicate(peer_identity const& peer) {
        auto& l = links_.at(peer.who.id);
        ++l.duplicate_calls;
        return std::exchange(l.duplicate, peer.who.store) != peer.who.store;
    }
    /// Whether a frame from the host itself, and not from one of its groups, must be ignored.
    bool is_from_duplicate(member_id from) const {
        auto const* const l = find(from.id);
        return l && l->duplicate_calls != 0 && l->who != from;
    }
    /// A handshake with another host has succeeded, whichever side dialled. Returns false if the
    /// table has no room for that host.
    bool on_peer(peer_identity const& peer) {
        if (links_max <= links_.size() && !find(peer.who.id)) return false;
        name(peer.who.id, peer.address);
        auto& l = links_[peer.who.id];
        // A host that lost power and is back has closed none of its old connections.
        if (l.who != peer.who || l.start != peer.start) {
            go_down(peer.who.id, l);
            l.must_close = l.must_close || l.is_dialled;
        }
        l.who = peer.who;
        l.start = peer.start;
        l.announced = peer.announced;
        l.own_address = peer.address;
        if (peer.answered_at.empty()) return true;
        l.is_dialled = true;
        l.heard = now_;
        return true;
    }
    /// A frame has arrived. Returns whether the link is up.
    bool on_frame(node_id from) {
        auto* const l = at(from);
        if (!l) return false;
        l->heard = now_;
        if (l->is_up() || !l->is_dialled || l->must_close) return l->is_up();
        l->epoch = note_change(from);
        l->is_dead = l->was_reported = false;
        l->why = {};
        return true;
    }
    void on_pulse(node_id from, reached_limits reached) {
        if (auto* const l = at(from)) l->reached = reached;
    }
    void on_lost(node_id id, bool dialled) {
        auto* const l = at(id);
        if (!l) return;
        // If this was the running host's connection instead, that host closes the other one too.
        if (!dialled && l->duplicate_calls != 0) {
            --l->duplicate_calls;
            return;
        }
        if (dialled) l->is_dialled = false;
        go_down(id, *l);
    }
    /// A dial has found no process.
    void on_down(node_id id) {
        auto* const l = at(id);
        if (l && !l->is_up() && !std::exchange(l->is_dead, true)) note_change(id);
    }
    /// Returns true if the reason is new.
    bool on_refused(node_id id, failure const& why) {
        auto* const l = at(id);
        return l && !l->is_up() && std::exchange(l->why, why) != why;
    }
    void on_verified(node_id id, std::string const& address) {
        name(id, address);
        links_[id].verified = address;
    }

    /// The host stops.
    void take_all_down() {
        for (auto& [id, l] : links_) go_down(id, l);
    }
    /// Lets time pass, and takes silent links down.
    void advance(duration planned) {
        now_ += planned;
        for (auto& [id, l] : links_) {
            if (!l.is_dialled || now_ <= l.heard + silence_max_) continue;
            go_down(id, l);
            l.why = {errc::node_not_found,
                     "it has stopped responding, so the connection was closed; check that host and "
                     "the network"};
            l.must_close = true;
        }
    }

    /// Calls `disconnect` and `connect` of the endpoint for each link that needs it. A link that
    /// went down is closed in both directions, so that the other host ends its sessions too
    /// (rule: down-closes-both-directions). A working connection is kept when an address is added.
    template <class Endpoint>
    void settle(Endpoint& endpoint) {
        for (auto& [id, l] : links_) {
            if (std::exchange(l.must_close, false)) {
                endpoint.disconnect(id);
                l.is_dialled = false;
                l.dialled_at.clear();
            }
            if (l.is_dialled) continue;
            std::string all;
            for (auto const& address : l.addresses) all += (all.empty() ? "" : ",") + address;
            if (std::exchange(l.dialled_at, all) != all) endpoint.connect(id, all);
        }
    }

    /// Calls `report(node_id, link const&)` for each link that has been down for `patience`, until
    /// it has returned true for that link.
    template <class F>
    void report_long_down(duration patience, F report) {
        for (auto& [id, l] : links_)
            if (!l.is_up() && l.down_since + patience <= now_ && !l.was_reported)
                l.was_reported = report(id, std::as_const(l));
    }
    /// The links to forget: those that have been down since the previous search, and for which
    /// `is_used(node_id)` is false. It searches only once in ten times `silence_max`.
    template <class F>
    std::vector<node_id> find_unused(F is_used) {
        std::vector<node_id> unused;
        if (now_ < searched_at_ + 10 * std::min(silence_max_, clocks::timeout_max / 100))
            return unused;
        for (auto const& [id, l] : links_)
            if (!l.is_up() && l.down_since <= searched_at_ && !is_used(id)) unused.push_back(id);
        searched_at_ = now_;
        return unused;
    }

private:
    static constexpr std::size_t addresses_max = 8;

    link* at(node_id id) { return const_cast<link*>(find(id)); }
    std::uint64_t note_change(node_id id) {
        changed_.push_back(id);
        return ++version_;
    }
    void go_down(node_id id, link& l) {
        if (!l.is_up()) return;
        l.epoch = 0;
        l.down_since = now_;
        l.must_close = true;
        l.duplicate_calls = 0;
        l.verified.clear();
        note_change(id);
    }

    duration silence_max_;
    duration now_{};
    duration searched_at_{};  ///< for unused links
    std::uint64_t version_ = 0;
    std::map<node_id, link> links_;
    std::vector<node_id> changed_;
};

}  // namespace quorate::inline v1::hosting

#endif
