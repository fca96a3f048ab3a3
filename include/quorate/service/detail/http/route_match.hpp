// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_ROUTE_MATCH_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_ROUTE_MATCH_HPP

#include <quorate/types.hpp>
#include <string_view>

namespace quorate::inline v1::service {

struct route_row;
struct route_set;

/// The route of a request. Refers to the port's routes, and to the path of the request. A
/// connection only passes it from the verdict on a request to its execution.
struct route_match {
    route_set const* set = nullptr;
    route_row const* row = nullptr;  ///< null if the path is no route
    group_id group{};                ///< none unless the path is below /v1/groups/ID/
    std::string_view name{};         ///< the end of the path that "{name}" has matched
    bool has_bad_group = false;      ///< no number follows /v1/groups/

    /// Returns this match with a name that refers to `path`, a copy of the matched path.
    route_match with_path(std::string_view path) const {
        return {set, row, group, path.substr(path.size() - name.size()), has_bad_group};
    }
};

}  // namespace quorate::inline v1::service

#endif
