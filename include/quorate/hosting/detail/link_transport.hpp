// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_LINK_TRANSPORT_HPP
#define QUORATE_HOSTING_DETAIL_LINK_TRANSPORT_HPP

#include <quorate/hosting/detail/shared_port.hpp>
#include <quorate/hosting/detail/thread_team.hpp>

namespace quorate::inline v1::hosting {

/// The transport of a host's links, and its options.
template <class Policies>
struct link_transport {
    using type = typename Policies::transport;
    static auto const& options(auto const& given, thread_share) { return given; }
};
template <allows_threads Policies>
    requires can_share_port<typename Policies::transport>
struct link_transport<Policies> {
    using type = on_shared_port<typename Policies::transport>;
    static typename type::options options(auto const& given, thread_share thread) {
        return {given, thread.team ? thread.team->port : nullptr, thread.index};
    }
};

}  // namespace quorate::inline v1::hosting

#endif
