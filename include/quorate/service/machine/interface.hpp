// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_MACHINE_INTERFACE_HPP
#define QUORATE_SERVICE_MACHINE_INTERFACE_HPP

#include <array>
#include <concepts>
#include <cstdint>
#include <quorate/codec.hpp>
#include <span>
#include <type_traits>
#include <utility>
#include <variant>

/// The types that a service shows to its clients. They come from these members of a type `M`, which
/// may be the state machine or a struct that declares nothing else:
///
///     using command = ...;
///     using result = ...;
///     using query = ...;                  // optional; one type, or a std::variant of them
///     Answer answer(Query const&) const;  // for each of those types; a declaration is enough
namespace quorate::inline v1::service {

template <class T>
inline constexpr bool is_variant = false;
template <class... T>
inline constexpr bool is_variant<std::variant<T...>> = true;

/// The alternatives of a variant, or else the type itself.
template <class T>
struct alternatives {
    using type = codecs::type_list<T>;
};
template <class... T>
struct alternatives<std::variant<T...>> {
    using type = codecs::type_list<T...>;
};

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

template <class M, class... Query>
constexpr bool has_codable_answers(codecs::type_list<Query...>) {
    return (codable<answer_of<M, Query>> && ...);
}

/// Fails to compile, with the reason, unless `M` has the members that are listed above.
template <class M>
consteval bool check_interface() {
    constexpr bool has_types = requires {
        typename M::command;
        typename M::result;
    };
    static_assert(
        has_types,
        "service: the state machine must declare `using command = ...;` and `using result = ...;`");
    constexpr bool has_answers = []<class... Q>(codecs::type_list<Q...>) {
        return (answers<M, Q> && ...);
    }(typename query_list<M>::type{});
    static_assert(has_answers,
                  "service: each type of `query` needs a member `Answer answer(Query const&) "
                  "const` in the state machine, which is public and does not return void");
    if constexpr (has_answers)
        static_assert(has_codable_answers<M>(typename query_list<M>::type{}),
                      "service: the return type of an `answer` cannot be encoded; return a type of "
                      "doc/commands.md, such as std::string instead of std::string_view");
    return has_types && has_answers;
}

/// For commands, results and queries: the fingerprints of the first alternative, of the first two,
/// and so on. A query's fingerprint includes its answer.
struct interface_types {
    std::span<std::uint64_t const> commands{};
    std::span<std::uint64_t const> results{};
    std::span<std::uint64_t const> queries{};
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
inline constexpr auto query_prints = query_prints_of<M>(typename query_list<M>::type{});

template <class M>
inline constexpr interface_types interface_of{type_prints<typename M::command>,
                                              type_prints<typename M::result>, query_prints<M>};

}  // namespace quorate::inline v1::service

#endif
