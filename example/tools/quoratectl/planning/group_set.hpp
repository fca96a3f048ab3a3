// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_GROUP_SET_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_GROUP_SET_HPP

#include <quorate/hosting/group_set.hpp>
#include <quorate/node/detail/text/words.hpp>

namespace quorate::inline v1::service {

using hosting::group_number_max;
using hosting::parse_group;
using quorate::group_set;

}  // namespace quorate::inline v1::service

#endif
