// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVE_GROUPS_TLS_HPP
#define QUORATE_SERVE_GROUPS_TLS_HPP

#include <quorate/serve_groups.hpp>
#include <quorate/service/groups/tls_policies.hpp>

/// `serve_groups<M, quorate::with_tls>` also has the flags `--client-tls` and `--peer-tls`. It
/// needs OpenSSL 3: link `quorate::serve_groups_tls`, or else OpenSSL itself.

#endif
