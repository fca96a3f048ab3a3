// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_PEERS_ADDRESS_BOOK_HPP
#define QUORATE_DRIVER_DETAIL_PEERS_ADDRESS_BOOK_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/detail/on_demand.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/node/detail/announced_address.hpp>
#include <quorate/node/detail/program_version.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// The client and admin addresses that this node and its peers have announced
/// (rule: members-announce-their-address). Entries are kept by store, so another store with the
/// same id changes nothing for a member, and they outlive connections. A handshake may precede the
/// configuration that names its sender, so the most recent non-members are kept as well.
class address_book {
public:
    /// Entries beside those of this node and of the members.
    static constexpr std::size_t others_max = 2 * membership::members_max;

    /// Records what this node announces.
    void introduce(local_identity const& self) {
        self_ = self.self;
        record(self.self, self.address, self.announced);
    }
    /// Records what a peer announced in a handshake that succeeded.
    void meet(peer_identity const& peer) {
        if (peer.who != self_) record(peer.who, peer.address, peer.announced);
    }
    /// Another configuration is the newest one now.
    template <class Quorum>
    void follow(membership::configuration<Quorum> const& c) {
        lacks_members_ = false;
        for (entry& e : entries_) e.is_member = false;
        c.for_each_member([&](membership::member const& m) {
            entry& e = make_newest(m.who);
            e.is_member = true;
            e.peer_address = m.address;
        });
        after_change();
    }

    /// The addresses of this store as clients can dial them; empty where unknown. Without a client
    /// address, `client` is the admin address.
    announced_addresses of(member_id who) const {
        auto const e = std::ranges::find(entries_, who, &entry::who);
        if (e == entries_.end() || !e->announced) return {};
        announced_addresses found{announcements::complete(e->announced->client, e->peer_address),
                                  announcements::complete(e->announced->admin, e->peer_address),
                                  e->announced->version, e->announced->zone,
                                  e->announced->autopilot};
        if (found.client.empty()) found.client = found.admin;
        return found;
    }
    /// Whether the leader, or anything in this book, has changed since the previous call. This is
    /// all that an ordinary batch pays for `node_status::leader_client_address`.
    bool take_change(member_id leader) {
        if (!has_changed_ && leader == leader_) return false;
        has_changed_ = false;
        leader_ = leader;
        return true;
    }
    /// Forgets all entries if none has an announcement, as usual on a host.
    void release_memory() {
        if (std::ranges::none_of(entries_,
                                 [](entry const& e) { return e.announced.has_value(); })) {
            entries_.clear();
            lacks_members_ = true;
        }
        entries_.shrink_to_fit();
    }
    /// Whether `follow` must be repeated before `of`, because of `release_memory`.
    bool needs_configuration() const { return lacks_members_ && !entries_.empty(); }

private:
    struct entry {
        member_id who;
        bool is_member = false;
        std::string peer_address{};  ///< from the configuration; of others, from the handshake
        /// None if it announced nothing, as usual on a host, which announces for all groups.
        core::on_demand<announced_addresses> announced{};
    };

    void record(member_id who, std::string const& peer_address, announced_addresses const& a) {
        // A transport of the user's may pass on whatever it has received.
        auto const valid = [](std::string const& s) { return announcements::is_valid(s) ? s : ""; };
        entry& e = make_newest(who);
        if (a == announced_addresses{}) e.announced.reset();
        else e.announced.get_or_make() = {valid(a.client), valid(a.admin)};
        if (e.announced && !announcements::validate_version(a.version))
            e.announced.get_or_make().version = a.version;
        if (e.announced && membership::is_valid_zone(a.zone)) e.announced->zone = a.zone;
        if (e.announced) e.announced->autopilot = a.autopilot;
        if (!e.is_member) e.peer_address = peer_address.substr(0, announced_addresses::size_max);
        after_change();
    }
    /// Moves the entry of this store to the end, or adds one there.
    entry& make_newest(member_id who) {
        auto const at = std::ranges::find(entries_, who, &entry::who);
        if (at == entries_.end()) return entries_.emplace_back(entry{who});
        auto found = std::move(*at);
        entries_.erase(at);
        return entries_.emplace_back(std::move(found));
    }
    /// Forgets the oldest non-members beyond the bound (rule: strangers-cost-little).
    void after_change() {
        has_changed_ = true;
        auto const is_other = [&](entry const& e) { return !e.is_member && e.who != self_; };
        while (static_cast<std::size_t>(std::ranges::count_if(entries_, is_other)) > others_max)
            entries_.erase(std::ranges::find_if(entries_, is_other));
    }

    std::vector<entry> entries_;  ///< oldest first
    member_id self_;
    member_id leader_;  ///< at the previous `take_change`
    bool has_changed_ = false;
    bool lacks_members_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
