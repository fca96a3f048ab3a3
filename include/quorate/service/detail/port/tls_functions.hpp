// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_TLS_FUNCTIONS_HPP
#define QUORATE_SERVICE_DETAIL_PORT_TLS_FUNCTIONS_HPP

#include <cstddef>
#include <memory>
#include <quorate/service/detail/port/any_tls.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/transports/detail/tls_session.hpp>
#include <span>
#include <vector>

namespace quorate::inline v1::service {

/// The functions of a session that both sides use. They share its ownership.
inline any_tls_session functions_of(std::shared_ptr<transports::tls_session> const& s) {
    return {.receive = [s](bytes_view bytes) { s->receive(bytes); },
            .read = [s](std::span<std::byte> room) { return s->read(room); },
            .seal = [s](bytes_view bytes) { s->seal(bytes); },
            .output = [s]() -> std::vector<std::byte>& { return s->output(); },
            .end = [s] { s->end(); },
            .is_open = [s] { return s->is_open(); },
            .is_over = [s] { return s->is_over(); },
            .client_names = {},
            .is_still_trusted = {}};
}

}  // namespace quorate::inline v1::service

#endif
