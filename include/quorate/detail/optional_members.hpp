// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DETAIL_OPTIONAL_MEMBERS_HPP
#define QUORATE_DETAIL_OPTIONAL_MEMBERS_HPP

#include <type_traits>

/// Reports a member of a state machine or policy that has the name of an optional member, but a
/// form that the library cannot use. That is an error if results or rights would change without the
/// member, and otherwise a warning.
///
/// A public field is never refused for having the name of a function. A field or private member is
/// not reported if its name is a common word: `fresh`, `freeze`, `commit`, `position`,
/// `payload_bytes`, `symmetric`, `gates`, `lease`, `kind`, `text`, `renamed`, `free_space` or
/// `quota`. In a final class, a polymorphic class or a class template, private and most overloaded
/// members are not found. An observer's `on` is reported only if it matches no event. A
/// `direct_writer`'s `release_lock`, `overlapper` and `use_huge_page` are never reported. g++ 16
/// prints only the first warning of a source file.
///
/// These members are optional:
///
/// - state machine: see doc/state_machines.md.
/// - quorum system: `commits` and `elects` beside `is_quorum`, `symmetric`, `gates`,
///   `commit_index`, `lease`, `kind`, `text`, `encode_named`, `decode_named`, `from_tree`,
///   `renamed`.
/// - log store: `maintain`, `is_maintenance_due`, `submit_sync`, `submit_next_sync` with
///   `overlapper`, `has_sync_ended`, `last_sync_path`, `when_durable`, `save_commit`, `mark_bytes`,
///   `free_space`, `quota`.
/// - file policy: `remove_directory`, `next_data`, `page_bytes`, `free_space`, `resolve` with
///   `has_moved`, `file::renamed`, `direct_writer` with `keep_locked`, `release_lock`, `has_ended`,
///   `overlapper`, `use_huge_page` with `huge_page_bytes`, and `can_write_back` with `write_back`,
///   `start_write_back` and `sync_range`.
/// - snapshot store: `chunk_bytes`.
/// - transport: `watches_peers`, `endpoint::round_trip`.
/// - clock: `counts_sleep`, `now_with_sleep`.
/// - observer: `on`, `for_group`.
/// - writer of a trace: `unix_ms`.
/// - type mapped to JSON: `json_name`.
namespace quorate::inline v1::optional_members {

// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are names.
/// Warns with `message`, and names `Type`. Write these macros in a function template, in the branch
/// of an `if constexpr` that found no usable member.
#define QUORATE_WARN(Type, message)                                    \
    do {                                                               \
        struct ignored_member {                                        \
            [[deprecated(message)]] static constexpr void warning() {} \
        };                                                             \
        ::quorate::optional_members::warn<ignored_member, Type>();     \
    } while (false)

/// Fails to compile with `message`.
#define QUORATE_REFUSE(Type, message) \
    static_assert(::quorate::optional_members::is_usable<Type>, message)

/// Whether `member` is a single public function of `Type`.
#define QUORATE_HAS_FUNCTION(Type, member) \
    (requires { requires ::quorate::optional_members::function_address<decltype(&Type::member)>; })

/// Warns if `member` is a single public function or static variable of `Type`. Use it for common
/// words, such as `text`, which a correct type may use for a field or a private function.
#define QUORATE_WARN_IF_PUBLIC(Type, member, message)                                         \
    do {                                                                                      \
        if constexpr (requires {                                                              \
                          requires !std::is_member_object_pointer_v<decltype(&Type::member)>; \
                      })                                                                      \
            QUORATE_WARN(Type, message);                                                      \
    } while (false)

/// Runs `report` if `Type` has any function or variable named `member`, except a public variable
/// if `only_functions`. Overloaded and private members are found because they make the name
/// ambiguous in a class that inherits it twice. Nested types and enumerators do not count, since a
/// command may be called `needs`.
#define QUORATE_IF_DECLARED(Type, member, only_functions, report)                           \
    do {                                                                                    \
        struct rival {                                                                      \
            int member;                                                                     \
        };                                                                                  \
        struct probe : ::quorate::optional_members::searched<Type>, rival {};               \
        constexpr bool is_single_member = requires { &Type::member; };                      \
        constexpr bool is_wanted = !only_functions || QUORATE_HAS_FUNCTION(Type, member);   \
        constexpr bool is_ambiguous = !requires { &probe::member; };                        \
        constexpr bool is_nested_type = requires { typename Type::member; };                \
        constexpr bool is_enumerator =                                                      \
            requires { requires std::is_enum_v<decltype(Type::member)>; };                  \
        if constexpr (is_single_member ? is_wanted                                          \
                                       : is_ambiguous && !is_nested_type && !is_enumerator) \
            report;                                                                         \
    } while (false)

#define QUORATE_WARN_IF_DECLARED(Type, member, message) \
    QUORATE_IF_DECLARED(Type, member, false, QUORATE_WARN(Type, message))
/// For a member that must be a constant.
#define QUORATE_REFUSE_IF_DECLARED(Type, member, message) \
    QUORATE_IF_DECLARED(Type, member, false, QUORATE_REFUSE(Type, message))
/// For a member that must be a function.
#define QUORATE_REFUSE_IF_FUNCTION(Type, member, message) \
    QUORATE_IF_DECLARED(Type, member, true, QUORATE_REFUSE(Type, message))
// NOLINTEND(bugprone-macro-parentheses)

template <class T>
inline constexpr bool is_usable = false;

template <class Address>
concept function_address = std::is_member_function_pointer_v<Address> ||
                           std::is_function_v<std::remove_pointer_t<Address>>;

struct no_members {};

template <class T>
inline constexpr bool is_template_instance = false;
template <template <class...> class Template, class... Types>
inline constexpr bool is_template_instance<Template<Types...>> = true;
template <template <auto, auto...> class Template, auto First, auto... Values>
inline constexpr bool is_template_instance<Template<First, Values...>> = true;
template <template <class, auto, auto...> class Template, class T, auto First, auto... Values>
inline constexpr bool is_template_instance<Template<T, First, Values...>> = true;

/// The class in which overloaded and private members are searched. Deriving from a polymorphic
/// class may fail or cause warnings. A class template may disable a member with a constraint, which
/// would look like a wrong form.
template <class T>
using searched = std::conditional_t<std::is_class_v<T> && !std::is_final_v<T> &&
                                        !std::is_polymorphic_v<T> && !is_template_instance<T>,
                                    T, no_members>;

// Compilers hide the warnings of system headers, which an installed library's headers are. The line
// marker makes the rest of this file an ordinary header, and the pragma keeps -Wpedantic from
// reporting the marker. The amalgamated header lacks this include guard, and so keeps its lines.
#if defined(__GNUC__) && defined(QUORATE_DETAIL_OPTIONAL_MEMBERS_HPP) && __INCLUDE_LEVEL__ > 0
#pragma GCC system_header
# 133 __FILE__
#endif

/// Makes the compiler print the message of the deprecated function `Message::warning`, once for
/// each `Culprit`, and name that type.
template <class Message, class Culprit>
constexpr void warn() {
    Message::warning();  // fix the member that the message names, or rename it
}

}  // namespace quorate::inline v1::optional_members

#endif
