// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_OPERATION_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_OPERATION_HPP

#include <cstddef>
#include <quorate/codecs/writer.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/json/type.hpp>
#include <quorate/service/json/options.hpp>
#include <quorate/shared_bytes.hpp>
#include <span>
#include <string>
#include <string_view>

namespace quorate::inline v1::service {

/// One command or query of a state machine, as HTTP has it.
struct machine_operation {
    /// The last segment of its route; empty if the command or query is no variant.
    std::string_view name{};
    json_type const* input = nullptr;
    json_type const* output = nullptr;  ///< null for a result that is void
    /// Reads the JSON of `input`, and writes the whole command or query as `encode_value` does.
    /// Errors: those of `from_json`.
    failure (*encode)(std::string_view json, json_limits const&, writer& out) = nullptr;
    /// The JSON of an encoded `output`; empty if the bytes are none.
    std::string (*to_json)(bytes_view, json_integers) = nullptr;
    std::size_t markers_before = 0;  ///< alternatives before this one that are no operations

    /// "commands/add" for the base "commands".
    std::string path(std::string base) const {
        return name.empty() ? base : base.append("/").append(name);
    }
};

/// What the routes of a service, and their description, are made from.
struct machine_operations {
    std::string_view name{};  ///< of the state machine's type
    std::span<machine_operation const> commands{};
    std::span<machine_operation const> queries{};
    bool has_sessions = false;
    bool has_time = false;  ///< its command has quorate::with_time
};

}  // namespace quorate::inline v1::service

#endif
