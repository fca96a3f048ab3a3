// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_PROGRAM_RULE_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_PROGRAM_RULE_HPP

#include <functional>
#include <quorate/node/start.hpp>
#include <quorate/piloting/detail/rule_follower.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::service {

/// How a program chooses the quorum system for some voters. Either function may be empty, and
/// neither throws.
template <class Quorum>
struct program_rule {
    ruling::shared_rule<Quorum> rule{};  ///< the node's; `make_handle` sets it
    /// For the command `rule` of a program without a rule; see `serve_options::first_quorum`.
    std::function<piloting::rule_value<Quorum>(std::vector<first_member> const&)> first_quorum{};
};

}  // namespace quorate::inline v1::service

#endif
