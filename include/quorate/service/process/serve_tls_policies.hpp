// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_SERVE_TLS_POLICIES_HPP
#define QUORATE_SERVICE_PROCESS_SERVE_TLS_POLICIES_HPP

#include <quorate/service/process/serve_options.hpp>
#include <quorate/service/process/serve_policies.hpp>
#include <quorate/transports/tls.hpp>
#include <quorate/with_tls.hpp>

namespace quorate::inline v1 {

/// The policies of `serve<M, with_tls>`. Derive from them to have TLS with other policies.
struct serve_tls_policies : serve_policies {
    using transport = transports::tls;
    using port_tls = with_tls;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::service {

template <>
struct chosen_policies<with_tls> {
    using type = serve_tls_policies;
};

}  // namespace quorate::inline v1::service

#endif
