// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// g++ -fsanitize=undefined accepts fewer constant expressions. This file is only compiled.
#include <quorate/quorums/any_of.hpp>
#include <quorate/quorums/hierarchical.hpp>
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/rule_of.hpp>

namespace constant_quorums {

using namespace quorate;

using composed = one_of<majority, threshold_tree, joint<majority, majority>,
                        any_of<majority, majority>, hierarchical<majority>, leased<majority>>;
static_assert(check_quorum_system<composed>());
static_assert(quorums::kind_fits(composed::name, joint<majority, majority>::name));

constexpr bool in_both_zones(votes v) { return v.in_zone("east") > 0 && v.zones() == 2; }
static_assert(rule_of({{1, "east"}, {2, "west"}, {3, "west"}}, in_both_zones) ==
              threshold_tree::of("2 of (1, 1 of (2, 3))"));

}  // namespace constant_quorums
