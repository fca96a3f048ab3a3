// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_DETAIL_LEASE_HPP
#define QUORATE_QUORUMS_DETAIL_LEASE_HPP

#include <concepts>
#include <quorate/detail/optional_members.hpp>
#include <quorate/time.hpp>

namespace quorate::inline v1::quorums {

/// May a system of this type hold a lease (leased.hpp)? Nodes whose system may not compile nothing
/// of leases.
template <class Q>
concept lease_holder = requires(Q const& q) {
    { q.lease() } -> std::same_as<duration>;
};

/// How long a leader may read alone behind an entry; zero: it always asks the others.
template <class Q>
constexpr duration lease_of(Q const& q) {
    if constexpr (lease_holder<Q>) return q.lease();
    else {
        QUORATE_WARN_IF_PUBLIC(
            Q, lease,
            "quorum_system: lease is ignored; it must be public quorate::duration lease() const");
        return {};
    }
}

}  // namespace quorate::inline v1::quorums

#endif
