// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_RECOVERY_LONE_START_HPP
#define QUORATE_DRIVER_DETAIL_RECOVERY_LONE_START_HPP

#include <algorithm>
#include <chrono>
#include <concepts>
#include <cstdint>
#include <optional>
#include <quorate/driver/detail/recovery/index_skip.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/types.hpp>
#include <span>
#include <utility>

namespace quorate::inline v1::driver {

/// When a restored or recovered cluster is pending, although its quorum type has a value with one
/// member.
enum class awaits_voters : std::uint8_t { never, if_there_were_several, always };

/// How a restore or a recovery starts a cluster with one member.
template <class Quorum>
struct lone_start {
    /// A system of only that member. A type that lacks one gives its default value, or any other
    /// value if it is the program's own.
    Quorum alone{};
    awaits_voters awaits = awaits_voters::never;
    std::optional<Quorum> instead_of_one{};  ///< is pending if the former system had one member
    bool enables_zones = false;              ///< adds `levels::with_zones` to a level
    std::uint64_t now = wall_time();         ///< see index_skip.hpp

    lone_start() = default;
    /// This system is an order.
    template <std::convertible_to<Quorum> System>
    lone_start(System const& system) : alone(system) {}

    /// Nobody has ordered a system for this node.
    static lone_start awaiting(node_id id, awaits_voters when) {
        lone_start start;
        if constexpr (std::constructible_from<Quorum, majority>)
            start.alone = Quorum{majority::make(std::span{&id, 1}).value_or(majority{})};
        start.awaits = when;
        return start;
    }

private:
    static std::uint64_t wall_time() {
        auto const since = std::chrono::system_clock::now().time_since_epoch();
        std::int64_t const unix_time = since / std::chrono::milliseconds{1};
        return static_cast<std::uint64_t>(std::max(unix_time, skip_epoch) - skip_epoch);
    }
};

}  // namespace quorate::inline v1::driver

#endif
