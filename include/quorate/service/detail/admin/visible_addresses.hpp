// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_VISIBLE_ADDRESSES_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_VISIBLE_ADDRESSES_HPP

#include <quorate/hosting/status.hpp>
#include <quorate/node/detail/announced_address.hpp>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/port/exposure.hpp>
#include <quorate/service/detail/text/loopback.hpp>
#include <string>

namespace quorate::inline v1::service {

/// Removes the announced addresses of a peer that would lead this client astray: those that are
/// malformed, and loopback addresses unless both the client and that peer are on this server's
/// machine. `own_address` is this server's peer address.
template <class Peer>
void hide_unreachable_addresses(Peer& peer, std::string const& own_address, bool is_local_client) {
    auto const host_of = [](std::string const& address) {
        return address.substr(0, address.rfind(':'));
    };
    std::string const newest{announcements::first_address(peer.address)};
    bool const is_here = is_loopback(newest) || host_of(newest) == host_of(own_address);
    for (auto* const address : {&peer.client_address, &peer.admin_address})
        if (!is_dialable(*address) || (is_loopback(*address) && !(is_local_client && is_here)))
            address->clear();
}
inline void hide_unreachable_addresses(cluster_view& view, bool is_local_client) {
    auto const* const own = view.find(view.asked);
    for (auto& m : view.members)
        hide_unreachable_addresses(m, own ? own->address : "", is_local_client);
}
inline void hide_unreachable_addresses(host_status& status, bool is_local_client) {
    for (auto& l : status.links) hide_unreachable_addresses(l, status.address, is_local_client);
}

}  // namespace quorate::inline v1::service

#endif
