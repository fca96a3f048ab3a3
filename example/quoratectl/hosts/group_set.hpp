// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_GROUP_SET_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_GROUP_SET_HPP

#include <cstdint>
#include <quorate/service/text/group_set.hpp>
#include <string>

namespace quoratectl {

using quorate::group_id, quorate::node_id;
using quorate::service::group_number_max, quorate::service::group_set;
using quorate::service::parse_group;

/// "1 group" or "2 groups".
inline std::string count_text(std::uint64_t groups) {
    return std::to_string(groups) + (groups == 1 ? " group" : " groups");
}

}  // namespace quoratectl

#endif
