// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_RELOAD_METRICS_HPP
#define QUORATE_SERVICE_DETAIL_PORT_RELOAD_METRICS_HPP

#include <quorate/observers/detail/exposition.hpp>

namespace quorate::inline v1::service {

inline void put_reload_failing(observers::exposition& out, bool is_failing) {
    out.gauge(
        "quorate_reload_failing",
        "1 if the last reload of an access file or a certificate failed, so the old one is in use.",
        is_failing);
}

}  // namespace quorate::inline v1::service

#endif
