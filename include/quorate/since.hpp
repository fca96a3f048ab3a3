// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SINCE_HPP
#define QUORATE_SINCE_HPP

#include <concepts>
#include <memory>
#include <type_traits>
#include <utility>

/// Lets the types of a state machine gain fields while a cluster runs (doc/changing_a_service.md).
namespace quorate::inline v1 {

/// Begins a release of a state machine. It is an alternative of the `command` variant, after the
/// commands of all earlier releases:
///
///     using command = std::variant<add, take, quorate::release<2>, count>;
///
/// The first marker is `release<2>`, and each further one has the next number, up to 128. A cluster
/// is at that release once its level includes the marker. A marker is not a command: it has no
/// `apply` and no route, and proposing it fails with command_not_decodable.
template <unsigned Number>
struct release {
    static_assert(2 <= Number && Number <= 128,
                  "quorate::release: the number must be from 2 to 128; release 1 needs no marker");
    friend constexpr bool operator==(release, release) = default;
};

/// A field that a struct has from a release on. The struct may be a command, result, query, answer
/// or part of the state, but not a key of a map or set.
///
///     quorate::since<2, std::uint32_t> priority{};
///
/// Where the field is absent, as in data of an earlier release, it is `T{}`. So a node does not
/// start if a default member initializer gives it another value. A value with only such defaults
/// has the encoding of the earlier release.
///
/// The upgrade to the release resets the field in the state. For that, each node runs `save` twice
/// and discards the bytes. If a new field was set, it saves the state into memory, and loads it
/// into a fresh state machine. An aggregate with neither `since` fields nor `save` skips the reset.
/// Commands and queries wait meanwhile. After three election timeouts, the leader may transfer its
/// leadership to a member that has finished. A forwarded write that waits longer than
/// `forward_timeout` fails with outcome_unknown.
template <unsigned Release, class T>
class since {
    static_assert(2 <= Release && Release <= 128,
                  "quorate::since: the release must be from 2 to 128; a field of release 1 needs "
                  "no since");

public:
    using value_type = T;

    constexpr since() = default;
    constexpr since(T value) : value_(std::move(value)) {}
    /// Converts as `T` does, for example from a string literal.
    template <class Other>
        requires(std::is_class_v<T> && !std::same_as<std::remove_cvref_t<Other>, since> &&
                 std::convertible_to<Other, T>)
    since(Other&& value) : value_(std::forward<Other>(value)) {}

    constexpr operator T const&() const noexcept { return value_; }
    constexpr T const& operator*() const noexcept { return value_; }
    constexpr T& operator*() noexcept { return value_; }
    constexpr T const* operator->() const noexcept { return std::addressof(value_); }
    constexpr T* operator->() noexcept { return std::addressof(value_); }

    /// A template, so that comparing with a `T` converts this field and not the `T`.
    template <std::same_as<since> Same>
        requires std::equality_comparable<T>
    friend constexpr bool operator==(Same const& a, Same const& b) {
        return *a == *b;
    }

private:
    T value_{};
};

}  // namespace quorate::inline v1

#endif
