// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_RESULT_TYPES_HPP
#define QUORATE_MACHINES_RESULT_TYPES_HPP

#include <concepts>
#include <quorate/codec.hpp>
#include <quorate/context.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/turn_done.hpp>
#include <quorate/types.hpp>
#include <span>
#include <type_traits>
#include <utility>
#include <variant>

/// Which `apply` a command has, and what it returns. `M` may also be a client's struct, which only
/// declares its members.
namespace quorate::inline v1::machines {

template <class M>
concept has_result = requires { typename M::result; };

template <class M, class Command, class... More>
concept applies_with =
    requires(M& m, Command c, More const&... more) { m.apply(std::move(c), more...); };
template <class M, class Command>
concept applies = applies_with<M, Command, entry_place> || applies_with<M, Command> ||
                  applies_with<M, Command, context>;
/// A template that takes any second argument gets the place, as it did before there was a context.
template <class M, class Command>
concept takes_context = !applies_with<M, Command, entry_place> && applies_with<M, Command, context>;

/// See `deferring_machine`. The braces exclude templates.
template <class M>
concept takes_completion =
    has_result<M> && requires(M& m, std::span<typename M::command> commands, turn_done done) {
        requires(std::is_void_v<typename M::result> && requires { m.apply({commands}, {done}); }) ||
                    (!std::is_void_v<typename M::result> &&
                     requires(std::span<typename M::result> results) {
                         m.apply({commands}, {results}, {done});
                     });
    };

/// Other functions named `apply` are then the machine's own (rule: whole-apply-comes-first).
template <class M>
concept applies_whole = has_result<M> && (applies<M, typename M::command> || takes_completion<M>);

template <class M, class... Command>
constexpr bool applies_all(codecs::type_list<Command...> /*commands*/) {
    return ((reserved<Command> || applies<M, Command>)&&...);
}
template <class M>
concept applies_each =
    !applies_whole<M> && machines::applies_all<M>(alternatives_of<typename M::command>{});

template <class M, class Command>
decltype(auto) call_apply(M& m, Command&& command, [[maybe_unused]] context const& at) {
    if constexpr (applies_with<M, Command, entry_place>)
        return m.apply(std::forward<Command>(command), at.place);
    else if constexpr (takes_context<M, Command>)
        return m.apply(std::forward<Command>(command), at);
    else return m.apply(std::forward<Command>(command));
}

/// The member type `result`, which all commands may share; void if there is none.
template <class M>
struct shared_result {
    using type = void;
};
template <has_result M>
struct shared_result<M> {
    using type = typename M::result;
};
template <class M>
using shared_result_of = typename shared_result<M>::type;

template <class M, class Command, class... More>
using apply_result = std::type_identity<std::remove_cvref_t<decltype(std::declval<M&>().apply(
    std::declval<Command>(), std::declval<More const&>()...))>>;

template <class M, class Command>
consteval auto find_return_type() {
    if constexpr (reserved<Command> || applies_whole<M>) return shared_result<M>{};
    else if constexpr (applies_with<M, Command, entry_place>)
        return apply_result<M, Command, entry_place>{};
    else if constexpr (takes_context<M, Command>) return apply_result<M, Command, context>{};
    else if constexpr (applies_with<M, Command>) return apply_result<M, Command>{};
    else return shared_result<M>{};
}
/// What the `apply` of one command returns. A client need not declare one that returns `result`.
template <class M, class Command>
using return_type = typename decltype(machines::find_return_type<M, Command>())::type;

/// Whether `T` is exactly one of the alternatives of `Variant`.
template <class T, class Variant>
inline constexpr bool is_alternative = false;
template <class T, class... Each>
inline constexpr bool is_alternative<T, std::variant<Each...>> =
    (0 + ... + (std::same_as<T, Each> ? 1 : 0)) == 1;

template <class Part, class Whole>
inline constexpr bool are_alternatives = false;
template <class... T, class Whole>
inline constexpr bool are_alternatives<std::variant<T...>, Whole> =
    (is_alternative<T, Whole> && ...);

/// Whether the command's results are stored and sent as `M::result`, because it returns that type
/// or some of its alternatives (rule: shared-results-keep-their-bytes).
template <class M, class Command, class Returned = return_type<M, Command>>
concept shares_result = has_result<M> && (std::same_as<Returned, typename M::result> ||
                                          is_alternative<Returned, typename M::result> ||
                                          are_alternatives<Returned, typename M::result>);
template <class M, class Command>
concept has_own_result = !reserved<Command> && !shares_result<M, Command>;

template <class T>
using value_of = std::conditional_t<std::is_void_v<T>, std::monostate, T>;

/// Appends to a list the types that it lacks, except void.
template <class List, class... T>
struct distinct {
    using type = List;
};
template <class... Kept, class T, class... Rest>
struct distinct<codecs::type_list<Kept...>, T, Rest...>
    : distinct<std::conditional_t<(std::is_void_v<T> || ... || std::same_as<T, Kept>),
                                  codecs::type_list<Kept...>, codecs::type_list<Kept..., T>>,
               Rest...> {};

template <class List>
struct variant_of;
template <class... T>
struct variant_of<codecs::type_list<T...>> {
    using type = std::variant<T...>;
};

template <class M, class Commands = alternatives_of<typename M::command>>
struct result_list;
template <class M, class... C>
struct result_list<M, codecs::type_list<C...>> {
    static constexpr bool has_own = (has_own_result<M, C> || ...);
    using type = typename distinct<
        codecs::type_list<>, std::conditional_t<has_result<M>, value_of<shared_result_of<M>>, void>,
        std::conditional_t<has_own_result<M, C>, value_of<return_type<M, C>>, void>...>::type;
};
/// A variant of `M::result` and the other return types, each once; std::monostate stands for void.
template <class M>
using result_variant = typename variant_of<typename result_list<M>::type>::type;

/// Whether the encoding of a result says which command it belongs to (tagged_result.hpp).
template <class M>
concept tags_results = !has_result<M> || has_markers<typename M::command>;

template <class M, class Command>
consteval auto find_result_type() {
    if constexpr (!std::same_as<Command, typename M::command> || !is_variant<Command>)
        return machines::find_return_type<M, Command>();
    else if constexpr (!tags_results<M>) return shared_result<M>{};
    else if constexpr (std::same_as<result_variant<M>, std::variant<std::monostate>>)
        return std::type_identity<void>{};
    else if constexpr (std::variant_size_v<result_variant<M>> == 1)
        return std::variant_alternative<0, result_variant<M>>{};
    else return std::type_identity<result_variant<M>>{};
}

/// What callers get from a machine. The library's wrappers specialize it.
template <class M>
struct caller_results {
    template <class Command>
    using type = typename decltype(machines::find_result_type<M, Command>())::type;
    /// Whether a call with this alternative completes with the alternative's own result type.
    template <class Command>
    static constexpr bool is_typed =
        !applies_whole<M> && is_alternative<Command, typename M::command>;
};
template <class Command, class M>
concept typed_command = caller_results<M>::template is_typed<Command>;

template <class From, class To>
bool convert_result(From& from, To& to);

/// The library's own result types specialize it.
template <class From>
struct result_converter {
    template <class To>
    static bool convert([[maybe_unused]] From& from, [[maybe_unused]] To& to) {
        if constexpr (is_alternative<From, To>) {
            to.template emplace<From>(std::move(from));
            return true;
        } else if constexpr (is_variant<From>) {
            return std::visit([&](auto& held) { return machines::convert_result(held, to); }, from);
        } else {
            return false;
        }
    }
};

/// Moves a result into a type with more or fewer alternatives. False if `To` cannot hold it.
template <class From, class To>
bool convert_result(From& from, To& to) {
    if constexpr (std::same_as<From, To>) {
        to = std::move(from);
        return true;
    } else {
        return result_converter<From>::convert(from, to);
    }
}

}  // namespace quorate::inline v1::machines

namespace quorate::inline v1 {

/// The result with which a proposal of `Command` completes, which may be void. For one alternative
/// of `M::command`, it is the return type of that command's `apply`.
///
/// For the whole variant, it is `M::result` if all commands return that type or some of its
/// alternatives, and else their common return type. If they have none, it is a std::variant of the
/// different return types, in which std::monostate stands for void.
template <class M, class Command = typename M::command>
using proposal_result = typename machines::caller_results<M>::template type<Command>;

}  // namespace quorate::inline v1

#endif
