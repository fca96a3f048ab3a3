// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVE_TLS_HPP
#define QUORATE_SERVE_TLS_HPP

#include <quorate/serve.hpp>
#include <quorate/service/process/serve_tls_policies.hpp>

/// `serve<M, quorate::with_tls>` also has the flags `--client-tls` and `--peer-tls`. It needs
/// OpenSSL 3: link `quorate::serve_tls`, or else OpenSSL itself.

#endif
