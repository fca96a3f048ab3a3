// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_TEXTS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_TEXTS_HPP

#include <cstdint>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <vector>

/// How messages name hosts and groups.
namespace quorate::inline v1::service::planning {

/// "1 group" or "2 groups".
inline std::string count_text(std::uint64_t groups) {
    return std::to_string(groups) + (groups == 1 ? " group" : " groups");
}

inline std::string needs_force_text(std::uint64_t groups) {
    return "this can delete the data of " + count_text(groups) +
           " permanently, so nothing was done; check it with 'plan', then append 'force'";
}

inline std::string joined(std::vector<std::string> const& parts, std::string_view separator) {
    std::string out;
    for (auto const& part : parts) out.append(out.empty() ? "" : separator).append(part);
    return out;
}

inline std::string host_name(node_id id) { return "host " + std::to_string(id.value); }

inline std::string ids_text(std::vector<node_id> const& ids) {
    std::string out;
    for (auto const id : ids) out += (out.empty() ? "" : ",") + std::to_string(id.value);
    return out;
}
inline std::string hosts_name(std::vector<node_id> const& ids) {
    return (ids.size() == 1 ? "host " : "hosts ") + ids_text(ids);
}

}  // namespace quorate::inline v1::service::planning

#endif
