// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_GROUPS_TLS_POLICIES_HPP
#define QUORATE_SERVICE_GROUPS_TLS_POLICIES_HPP

#include <quorate/service/groups/options.hpp>
#include <quorate/transports/tls.hpp>
#include <quorate/with_tls.hpp>

namespace quorate::inline v1 {

/// The policies of `serve_groups<M, with_tls>`. Derive from them to have TLS with other policies.
struct serve_groups_tls_policies : serve_groups_policies {
    using transport = transports::tls;
    using port_tls = with_tls;
};

namespace service {

template <>
struct chosen_host_policies<with_tls> {
    using type = serve_groups_tls_policies;
};

}  // namespace service

}  // namespace quorate::inline v1

#endif
