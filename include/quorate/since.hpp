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
///
/// At its start, a node or host makes these checks of its types:
/// - The types of the enabled commands, and the order of their names, fields and enumerators, must
///   match the files `command_types` and `type_names`, and those of the peers.
/// - With sessions, even if none is open, the member type `result` must match the file
///   `result_types`.
/// - The types of a state that is saved automatically must match its snapshot. Transfers, restores
///   and rehearsals check that too.
/// - Each logged command that is not yet applied must decode. Otherwise the error is
///   command_not_decodable, and on a host only that replica fails. The other checks fail with
///   wrong_policies.
///
/// The checks allow new names, appended alternatives and enumerators, and the fields of a release
/// that is not yet enabled. If `command` is a variant, they also allow wrapping the state machine
/// in `sessions`.
///
/// A host has one of each file for all its groups. A failed write of a file is logged and retried.
/// The files are not written for a log in memory, or with a custom file policy that is not a
/// `log_stores::resolving_files`. Without `command_types`, a node ignores `type_names`, and only
/// decodes the newest logged command of each alternative. That misses the other alternatives, and
/// changes that still decode.
///
/// The following changes are detected only if the state then fails to load, which misses changes
/// such as `int32_t` to `uint32_t`:
/// - a change to the state before a snapshot has recorded its types. Types whose record would
///   exceed 128 KiB are never recorded;
/// - a changed result type in the sessions of a backup, or without `result_types`.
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
///
/// The `{}` lets existing code omit the field without a warning. C++ cannot use it until the
/// enclosing class is complete, so define the struct outside a state machine that holds it in a
/// `std::optional` or `std::variant`. A field without its `release` does not compile.
///
/// A watch completes if the upgrade changes the answer that its client gets. A C++ client that uses
/// new commands or fields has the same `release` and fields as the server, and declares the `apply`
/// of each new command.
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
