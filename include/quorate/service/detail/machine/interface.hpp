// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_INTERFACE_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_INTERFACE_HPP

#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/detail/check_types.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/detail/signatures.hpp>
#include <quorate/machines/result_types.hpp>
#include <span>
#include <type_traits>
#include <utility>
#include <variant>

/// The types that a service shows to its clients. They come from these members of a type `M`, which
/// may be the state machine or a struct that declares nothing else:
///
///     using command = ...;
///     Result apply(Command const&);       // for each command; a declaration is enough
///     using result = ...;                 // optional; the result of commands without an `apply`
///     using query = ...;                  // optional; one type, or a std::variant of them
///     Answer answer(Query const&) const;  // for each of those types; a declaration is enough
namespace quorate::inline v1::service {

using machines::alternatives;
using machines::is_variant;

template <class M>
concept has_queries = requires { typename M::query; };

template <class M, class Query>
concept answers = requires(M const& m, Query const& q) {
    m.answer(q);
    requires !std::is_void_v<decltype(m.answer(q))>;
};

/// What `M` answers to one alternative of its query.
template <class M, class Query>
using answer_of =
    std::remove_cvref_t<decltype(std::declval<M const&>().answer(std::declval<Query const&>()))>;

template <class M>
struct query_list {
    using type = codecs::type_list<>;
};
template <has_queries M>
struct query_list<M> : alternatives<typename M::query> {};

/// Whether `Query` is one of the queries of `M`.
template <class Query, class M>
concept query_of = []<class... Q>(codecs::type_list<Q...>) {
    return (std::same_as<Query, Q> || ...);
}(typename query_list<M>::type{});

template <class M, class Query>
consteval bool check_query() {
    using answer = answer_of<M, Query>;
    constexpr auto release = machines::newest_release<typename M::command>;
    static_assert(codecs::obstacle_to<answer>() != codecs::obstacle::view,
                  "service: the `answer` of the query shown here returns a view or pointer, which "
                  "a client cannot keep; return a type that owns its data, such as std::string");
    if constexpr (codecs::view_type<answer>) return true;
    else
        return check_codec<answer>() && machines::check_message_type<Query, release>() &&
               machines::check_message_type<answer, release>();
}

/// Fails to compile, with the reason, unless `M` has the members that are listed above.
template <class M>
consteval bool check_interface() {
    constexpr bool has_types = machines::has_result<M> || machines::applies_each<M>;
    static_assert(
        has_types && requires { typename M::command; },
        "service: the state machine must declare `using command = ...;`, and an `apply` "
        "for each command or `using result = ...;`");
    constexpr bool has_answers = []<class... Q>(codecs::type_list<Q...>) {
        static_assert(!(machines::marker<Q> || ...),
                      "service: quorate::release<N> belongs in `command`; a new query needs none");
        return (answers<M, Q> && ...);
    }(typename query_list<M>::type{});
    static_assert(has_answers,
                  "service: each type of `query` needs a member `Answer answer(Query const&) "
                  "const` in the state machine, which is public and does not return void");
    if constexpr (has_types && has_answers)
        return machines::check_types<M>() && []<class... Q>(codecs::type_list<Q...>) {
            return (check_query<M, Q>() && ...);
        }(typename query_list<M>::type{});
    else return false;
}

/// For commands, results and queries: the fingerprints of the first alternative, of the first two,
/// and so on. A query's fingerprint includes its answer.
struct interface_types {
    std::span<std::uint64_t const> commands{};
    std::span<std::uint64_t const> results{};
    std::span<std::uint64_t const> queries{};
    /// The fields that a client knows if it has so many commands (codecs::field_filter::release).
    /// Null if the command has no markers.
    std::uint8_t (*release_of)(std::size_t commands) = nullptr;
};

/// Whether the alternatives that both lists have are the same, so that either side may have
/// appended some.
constexpr bool agree(std::span<std::uint64_t const> a, std::span<std::uint64_t const> b) {
    auto const both = a.size() < b.size() ? a.size() : b.size();
    return both == 0 || a[both - 1] == b[both - 1];
}

template <class T>
inline constexpr auto type_prints = codecs::fingerprints_upto<T>();
template <>
inline constexpr std::array<std::uint64_t, 1> type_prints<void>{};

template <class M, class... Query>
constexpr auto query_prints_of(codecs::type_list<Query...>) {
    if constexpr (!has_queries<M>) return std::array<std::uint64_t, 0>{};
    else if constexpr (is_variant<typename M::query>)
        return codecs::fingerprints_of(
            codecs::type_list<std::pair<Query, answer_of<M, Query>>...>{});
    else return std::array{fingerprint<std::pair<Query, answer_of<M, Query>>>()...};
}
template <class M>
inline constexpr auto query_prints = service::query_prints_of<M>(typename query_list<M>::type{});

template <class M, class Command = typename M::command>
constexpr interface_types make_interface() {
    interface_types types{{}, type_prints<machines::shared_result_of<M>>, query_prints<M>};
    if constexpr (machines::tags_results<M>)
        types.commands = machines::signature_fingerprints<M, is_variant<Command>>;
    else types.commands = type_prints<Command>;
    if constexpr (machines::has_markers<Command>)
        types.release_of = [](std::size_t commands) {
            auto const level = commands < levels::alternatives ? commands : levels::alternatives;
            return machines::fields_of_release<Command>(
                machines::release_at<Command>(static_cast<std::uint32_t>(level)));
        };
    return types;
}
template <class M>
inline constexpr interface_types interface_of = make_interface<M>();

}  // namespace quorate::inline v1::service

#endif
