// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_VISIBLE_ADDRESSES_HPP
#define QUORATE_SERVICE_ADMIN_VISIBLE_ADDRESSES_HPP

#include <quorate/service/admin/cluster_view.hpp>
#include <quorate/service/port/exposure.hpp>
#include <quorate/service/text/addresses.hpp>
#include <string>

namespace quorate::inline v1::service {

/// Removes the announced addresses that would lead this client astray: those that are malformed,
/// and loopback addresses unless both the client and that member are on this server's host.
inline void hide_unreachable_addresses(cluster_view& view, bool is_local_client) {
    auto const host_of = [](member_view const* m) {
        return m ? m->address.substr(0, m->address.rfind(':')) : std::string{};
    };
    auto const own_host = host_of(view.find(view.asked));
    for (auto& m : view.members) {
        bool const is_here = is_loopback(m.address) || host_of(&m) == own_host;
        for (auto* const address : {&m.client_address, &m.admin_address})
            if (!is_dialable(*address) || (is_loopback(*address) && !(is_local_client && is_here)))
                address->clear();
    }
}

}  // namespace quorate::inline v1::service

#endif
