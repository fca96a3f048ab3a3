// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_PENDING_CHANGE_HPP
#define QUORATE_HOSTING_DETAIL_PENDING_CHANGE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::hosting {

/// What a host must remember, across crashes, of an unfinished creation or destruction of a group.
/// It ends when the replica is bound to a cluster, or dropped.
struct pending_change {
    enum class kind : std::uint8_t { none, creation, destruction };
    struct host {
        node_id id;
        std::string address{};
        friend bool operator==(host const&, host const&) = default;
    };
    /// A creation has at most 64 members, and a change of the membership twice as many.
    static constexpr std::size_t hosts_max = 128;

    kind what = kind::none;
    std::uint32_t list = 0;  ///< of a creation: see `checksum_of_list`
    /// The creators that count on this replica, or the members that the destruction removes.
    std::vector<host> hosts{};

    friend bool operator==(pending_change const&, pending_change const&) = default;

    bool has(node_id id) const { return std::ranges::count(hosts, id, &host::id) != 0; }
    void add(host const& h) {
        if (!has(h.id) && hosts.size() < hosts_max) hosts.push_back(h);
    }
    /// About the bytes that it takes in the shared log.
    std::uint64_t weight() const {
        std::uint64_t bytes = what == kind::none ? 0 : 128;
        for (auto const& h : hosts) bytes += 12 + h.address.size();
        return bytes;
    }
};

/// Identifies a creation by the text of its first members, as handshakes carry it.
inline std::uint32_t checksum_of_list(std::string_view first_members) {
    return codecs::crc32c(0, std::as_bytes(std::span{first_members}));
}

/// That creator no longer counts on the replica.
inline void release_claim(pending_change& claim, node_id creator) {
    if (claim.what != pending_change::kind::creation) return;
    std::erase_if(claim.hosts, [&](auto const& h) { return h.id == creator; });
    if (claim.hosts.empty()) claim = {};
}

/// Claims an empty replica for a creation. Returns false if creators of another list count on it:
/// both creations could then finish (rule: one-creation-at-a-time).
inline bool try_claim(pending_change& claim, std::uint32_t list,
                      pending_change::host const& creator) {
    // A host creates a group from one list at a time, so this creator has given up any other.
    if (claim.list != list) release_claim(claim, creator.id);
    if (claim.what == pending_change::kind::none) claim = {pending_change::kind::creation, list};
    if (claim.what != pending_change::kind::creation || claim.list != list) return false;
    claim.add(creator);
    return true;
}

/// What is known of the creators that have claimed a replica.
enum class claimant_state : std::uint8_t { unknown, creating, has_group };

/// Whether a creation that `try_claim` has refused must fail, instead of waiting. Two creations may
/// each hold a replica that the other needs, so only the one with the lower checksum waits.
inline bool must_yield(std::uint32_t list, pending_change const& claim, claimant_state seen) {
    return seen == claimant_state::has_group ||
           (seen == claimant_state::creating && claim.list < list);
}

}  // namespace quorate::inline v1::hosting

#endif
