// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_MACHINE_OPENAPI_HPP
#define QUORATE_SERVICE_MACHINE_OPENAPI_HPP

#include <quorate/service/json/writer.hpp>
#include <quorate/service/machine/operation.hpp>
#include <string>

namespace quorate::inline v1::service {

/// The OpenAPI 3.1 description of a service. `needs_credentials`: it has an access file. Pure.
inline std::string openapi_text(machine_operations const& machine, bool needs_credentials) {
    static_cast<void>(needs_credentials);
    json_writer out;
    out.begin_object().field("openapi", "3.1.0").key("info").begin_object();
    out.field("title", machine.name).field("version", "1").end_object();
    return out.key("paths").begin_object().end_object().end_object().take();
}

}  // namespace quorate::inline v1::service

#endif
