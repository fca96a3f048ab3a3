// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_MEMBER_REQUEST_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_MEMBER_REQUEST_HPP

#include <cstdint>
#include <optional>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::driver {

enum class member_verb : std::uint8_t { add, remove, replace, adopt_rule };

/// One change of the members, as a program's call or an operator's command names it.
struct member_request {
    member_verb verb = member_verb::add;
    node_id id{};
    std::string address{};  ///< for `replace`, empty is the member's present one
    incarnation store{};    ///< none is the store that answers at the address
    std::optional<std::uint8_t> priority{};
    std::optional<bool> witness{};      ///< for `replace`, nothing keeps the old member's role
    std::optional<std::string> zone{};  ///< in place of the announced one
    bool spare = false;
    bool learner = false;
    bool plan = false;              ///< the change is only described
    bool force = false;             ///< make the change even if it looks like a mistake
    std::vector<node_id> voters{};  ///< for `adopt_rule`; empty means the present ones
    /// The zone that the new server announces, once the leader has asked it.
    std::optional<std::string> announced_zone{};
};

}  // namespace quorate::inline v1::driver

#endif
