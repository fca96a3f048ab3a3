// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_COMMAND_GUARDS_HPP
#define QUORATE_COMMAND_GUARDS_HPP

#include <concepts>
#include <cstddef>
#include <quorate/optional_members.hpp>
#include <type_traits>
#include <variant>

/// A *guard* is a static function of a state machine that checks a command before it is proposed:
/// `admissible` or `needs`. It takes the whole command, or is overloaded for each alternative of a
/// variant. If a machine has both forms, both are asked, so that neither is ignored.
namespace quorate::inline v1::machines {

/// The ways in which `guard` uses the name `admissible`.
struct admissible_name {
    using answer = bool;
    struct rival {
        int admissible;
    };
    template <class M, class T>
    static auto call(T const& c) -> decltype(M::admissible(c)) {
        return M::admissible(c);
    }
    /// No template argument is deduced from braces.
    template <class M, class T>
    static auto call_non_template(T const& c) -> decltype(M::admissible({c}));
    template <class M, class T>
    static auto call_on_object(M& m, T& c) -> decltype(m.admissible(c));
    template <class M>
    static auto address() -> decltype(&M::admissible);
    template <class M, class Pointer>
    static auto address_as() -> decltype(static_cast<Pointer>(&M::admissible));
    template <class M>
    static auto nested_type() -> typename M::admissible*;

    struct ignored_member {
        [[deprecated(
            "state_machine: admissible is ignored for some or all commands; it must be public "
            "static bool admissible(command const&), or have such an overload for each "
            "alternative")]] static constexpr void
        warning() {}
    };
    struct unclear_template {
        [[deprecated(
            "state_machine: the template admissible gets the whole command, not its alternative; "
            "declare it with command const&, or constrain it to the "
            "alternatives")]] static constexpr void
        warning() {}
    };
};

template <class... T>
struct alternative_list {
    static constexpr std::size_t count = sizeof...(T);
};
/// The alternatives of a variant; none for any other type.
template <class Command>
struct alternatives_of {
    using type = alternative_list<>;
};
template <class... T>
struct alternatives_of<std::variant<T...>> {
    using type = alternative_list<T...>;
};

/// Finds and calls the guard of `M` that `Name` describes.
template <class Name, class M>
class guard {
    using command = typename M::command;
    using answer = typename Name::answer;
    using alternatives = typename alternatives_of<command>::type;

    template <class T>
    static constexpr bool takes = requires(T const& c) {
        { Name::template call<M>(c) } -> std::convertible_to<answer>;
    };
    template <class T>
    static constexpr bool non_template_takes =
        requires(T const& c) { Name::template call_non_template<M>(c); };
    template <class... Pointer>
    static constexpr bool has_one_of =
        (requires { Name::template address_as<M, Pointer>(); } || ...);

public:
    /// The name belongs to one public member, which is no template.
    static constexpr bool is_single = requires { Name::template address<M>(); };
    /// Whether a call on an object with a mutable `T` compiles, whatever it returns.
    template <class T>
    static constexpr bool loosely_takes = requires(M& m, T& c) { Name::call_on_object(m, c); };

    /// Whether every command reaches the guard.
    static constexpr bool covers_all() {
        if constexpr (takes<command>) return true;
        else return has_all_overloads(alternatives{});
    }

    /// Warns if `M` has a member with this name that some command does not reach.
    static constexpr void warn_of_wrong_form() {
        if constexpr (alternatives::count != 0 && template_takes_command())
            optional_members::warn<typename Name::unclear_template, M>();
        else if constexpr (covers_all() ? has_wrong_overload(alternatives{})
                                        : is_declared(alternatives{}))
            optional_members::warn<typename Name::ignored_member, M>();
    }

    /// The answer of the function for the whole command, or `otherwise` if there is none.
    static answer ask_for_command([[maybe_unused]] command const& c,
                                  [[maybe_unused]] answer otherwise) {
        if constexpr (takes<command>) return Name::template call<M>(c);
        else return otherwise;
    }
    /// The answer of the overload for the alternative in `c`, or `otherwise` if there is none.
    static answer ask_for_alternative([[maybe_unused]] command const& c, answer otherwise) {
        if constexpr (has_any_overload(alternatives{}))
            if (!c.valueless_by_exception())
                return std::visit(
                    [&]<class T>([[maybe_unused]] T const& alternative) -> answer {
                        if constexpr (has_overload<T>()) return Name::template call<M>(alternative);
                        else return otherwise;
                    },
                    c);
        return otherwise;
    }

private:
    struct probe : optional_members::derivable<M>, Name::rival {};
    struct unrelated {};

    /// See QUORATE_WARN_IF_DECLARED. In a final class, only a call finds overloads.
    template <class... T>
    static constexpr bool is_declared(alternative_list<T...> /*all*/) {
        if constexpr (std::is_final_v<M>)
            return (loosely_takes<command> || ... || loosely_takes<T>);
        else
            return !requires { Name::template address<probe>(); } &&
                   !requires { Name::template nested_type<M>(); };
    }
    static constexpr bool template_takes_command() {
        if constexpr (takes<command> && !is_single) return !non_template_takes<command>;
        else return false;
    }

    /// Whether the function for the command has overloads that may be tried with an alternative. An
    /// unconstrained template beside it may be written for other types, and might not compile.
    static constexpr bool has_more_overloads() {
        if constexpr (alternatives::count == 0 || !takes<command> || is_single ||
                      template_takes_command())
            return false;
        else return !takes<unrelated>;
    }

    /// An alternative also converts to the command, so a valid call alone proves no overload.
    template <class T>
    static constexpr bool has_overload() {
        if constexpr (!takes<command>) return takes<T>;
        else if constexpr (template_takes_command()) return non_template_takes<T>;
        else if constexpr (has_more_overloads())
            return has_one_of<answer (*)(T const&), answer (*)(T)>;
        else return false;
    }
    template <class... T>
    static constexpr bool has_any_overload(alternative_list<T...> /*all*/) {
        return (has_overload<T>() || ...);
    }
    template <class... T>
    static constexpr bool has_all_overloads(alternative_list<T...> /*all*/) {
        return sizeof...(T) != 0 && (has_overload<T>() && ...);
    }
    /// An overload that is not static, or returns another type. clang does not even consider the
    /// former in a static call.
    template <class... T>
    static constexpr bool has_wrong_overload(alternative_list<T...> /*all*/) {
        if constexpr (!has_more_overloads()) return false;
        else
            return (((loosely_takes<T> && !takes<T>) ||
                     has_one_of<answer (M::*)(T const&), answer (M::*)(T const&) const,
                                answer (M::*)(T), answer (M::*)(T) const>) ||
                    ...);
    }
};

/// Whether the machine lets this command into the log (state_machine.hpp). Throws what the
/// machine's `admissible` throws.
template <class M>
bool is_admissible(typename M::command const& c) {
    using admissible = guard<admissible_name, M>;
    constexpr bool is_wrong = admissible::is_single || requires { M::admissible(c); };
    static_assert(admissible::covers_all() || !is_wrong,
                  "state_machine: admissible must be static bool admissible(command const&), or "
                  "have such an overload for each alternative");
    if constexpr (!is_wrong || admissible::covers_all()) admissible::warn_of_wrong_form();
    return admissible::ask_for_command(c, true) && admissible::ask_for_alternative(c, true);
}

}  // namespace quorate::inline v1::machines

#endif
