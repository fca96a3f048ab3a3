// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RULE_POLICIES_HPP
#define QUORATE_RULE_POLICIES_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <quorate/node/detail/rule_maker.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/rule_of.hpp>
#include <quorate/quorums/threshold_tree.hpp>

namespace quorate::inline v1 {

/// The default policies, with a quorum type that holds a majority or any result of `rule_of`.
///
///     quorate::node_options<quorate::rule_policies> options;
///     options.rule = {commits, elects};
///     quorate::node<counter, quorate::rule_policies> node{executor, options};
///
/// The rule is a value, so an edit of it does not recompile the engine, which the CMake target
/// `quorate::rules` has. These nodes open the data of nodes with the default policies, and run in
/// one cluster with them for as long as a majority decides.
struct rule_policies : default_policies {
    using quorum = one_of<majority, threshold_tree>;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
