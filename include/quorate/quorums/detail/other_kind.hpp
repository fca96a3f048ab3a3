// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_DETAIL_OTHER_KIND_HPP
#define QUORATE_QUORUMS_DETAIL_OTHER_KIND_HPP

#include <concepts>
#include <quorate/quorum_system.hpp>

/// A value of one quorum type where another type is needed is an easy mistake, since most examples
/// show `majority`. Overloads that catch it replace the compiler's list of candidates with a
/// sentence.
namespace quorate::inline v1::quorums {

/// A quorum system that does not convert to `Needed`.
template <class Given, class Needed>
concept other_kind_than =
    !std::same_as<Given, Needed> && has_members<Given> && !std::convertible_to<Given, Needed>;

/// Does not compile.
template <class Given, class Needed>
constexpr Needed& refuse_kind(Needed& needed) {
    static_assert(
        std::same_as<Given, Needed>,
        "quorum: this value is not of the quorum system type that the policies name; create it "
        "with Node::quorum::of(members), or change `using quorum` in the policies");
    return needed;
}

}  // namespace quorate::inline v1::quorums

#endif
