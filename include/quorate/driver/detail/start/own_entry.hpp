// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_OWN_ENTRY_HPP
#define QUORATE_DRIVER_DETAIL_START_OWN_ENTRY_HPP

#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/detail/places.hpp>
#include <quorate/node/start.hpp>
#include <string>

/// What `node::async_start` takes from the node's own entry in the list. Pure.
namespace quorate::inline v1::driver {

/// Sets `listen` and `advertise`, if the transport has them and the program has not set them.
template <class TransportOptions>
[[gnu::cold]] void take_own_address([[maybe_unused]] first_member const& own,
                                    [[maybe_unused]] TransportOptions& o) {
    if constexpr (requires { o.listen = TransportOptions{}.listen = own.address; })
        if (o.listen == TransportOptions{}.listen) o.listen = own.address;
    // Another port is a mistake, unless the program says that it is forwarded.
    if constexpr (requires { o.advertise = o.listen = own.address; })
        if (o.advertise.empty() && !own.address.ends_with(":0") &&
            membership::port_of(o.listen) == membership::port_of(own.address))
            o.advertise = own.address;
}

/// `zone` is the one that the node announces. Fails if the entry has another.
[[gnu::cold]] inline failure take_own_zone(first_member const& own, std::string& zone) {
    if (zone.empty()) zone = own.zone;
    if (own.zone.empty() || own.zone == zone) return {};
    return {errc::configuration_invalid,
            codecs::concat({"the list has node ", own.id.value, " in zone ", own.zone,
                            ", but the node announces zone ", zone, "; correct one of the two"})};
}

}  // namespace quorate::inline v1::driver

#endif
