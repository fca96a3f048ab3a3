// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_DETAIL_IS_SHIPPED_HPP
#define QUORATE_QUORUMS_DETAIL_IS_SHIPPED_HPP

#include <concepts>
#include <quorate/quorum_system.hpp>

namespace quorate::inline v1 {

class flexible;
class majority;
class sets;
class threshold_tree;
class tie_break;
class weighted;
template <quorum_system... Parts>
class any_of;
template <quorum_system Group>
class hierarchical;
template <quorum_system... Parts>
class joint;
template <encodable_quorum Rule>
class leased;
template <encodable_quorum... Kinds>
class one_of;

}  // namespace quorate::inline v1

namespace quorate::inline v1::quorums {

class majority_or_tree;

/// Whether all code of this quorum type is the library's, so that the encoding of a value fixes its
/// answers. Any other type can answer differently in the next build
/// (rule: rules-keep-their-answers).
template <class Q>
inline constexpr bool is_shipped =
    std::same_as<Q, flexible> || std::same_as<Q, majority> || std::same_as<Q, majority_or_tree> ||
    std::same_as<Q, sets> || std::same_as<Q, threshold_tree> || std::same_as<Q, tie_break> ||
    std::same_as<Q, weighted>;
template <class... Parts>
inline constexpr bool is_shipped<any_of<Parts...>> = (is_shipped<Parts> && ...);
template <class Group>
inline constexpr bool is_shipped<hierarchical<Group>> = is_shipped<Group>;
template <class... Parts>
inline constexpr bool is_shipped<joint<Parts...>> = (is_shipped<Parts> && ...);
template <class Rule>
inline constexpr bool is_shipped<leased<Rule>> = is_shipped<Rule>;
template <class... Kinds>
inline constexpr bool is_shipped<one_of<Kinds...>> = (is_shipped<Kinds> && ...);

}  // namespace quorate::inline v1::quorums

#endif
