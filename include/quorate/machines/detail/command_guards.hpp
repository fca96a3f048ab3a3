// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_COMMAND_GUARDS_HPP
#define QUORATE_MACHINES_DETAIL_COMMAND_GUARDS_HPP

#include <concepts>
#include <quorate/detail/optional_members.hpp>
#include <quorate/fwd.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <type_traits>
#include <variant>

/// A *guard* is a static function of a state machine that checks a command before it is proposed:
/// `admissible`, `needs` or `frees_space`. It takes the whole command, or is overloaded for the
/// alternatives of a variant. If a machine has both forms, both are asked, so that neither is
/// ignored.
namespace quorate::inline v1::machines {

enum class guard_fault {
    none,
    skips_commands,  ///< an overload is missing, or has a wrong form
    takes_any_type,  ///< a template gets the variant, although it may be written for alternatives
    not_callable,    ///< no call compiles, which is correct only if there is no such member
};

/// The expressions in which `guard` needs the name `admissible`.
struct admissible_name {
    using answer = bool;
    template <class M, class T>
    static auto call(T const& c) -> decltype(M::admissible(c)) {
        return M::admissible(c);
    }
    template <class M, class T>
    static auto call_non_template(T const& c) -> decltype(M::admissible({c}));
    template <class M, class T>
    static auto call_on_object(M& m, T& c) -> decltype(m.admissible(c));
    template <class M>
    static auto address() -> decltype(&M::admissible);
    template <class M, class Finder>
    static auto find() -> decltype(Finder::find(&M::admissible));

    template <class M, guard_fault Fault>
    static constexpr void report() {
        if constexpr (Fault == guard_fault::skips_commands)
            QUORATE_REFUSE(
                M,
                "state_machine: admissible is ignored for some or all commands; it must be static "
                "bool admissible(command const&), or have such an overload for each alternative");
        else if constexpr (Fault == guard_fault::takes_any_type)
            QUORATE_REFUSE(
                M,
                "state_machine: the template admissible gets the whole command, not its "
                "alternative; declare it with command const&, or constrain it to the alternatives");
        else if constexpr (Fault == guard_fault::not_callable)
            QUORATE_REFUSE_IF_FUNCTION(M, admissible,
                                       "state_machine: admissible is ignored; it must be public "
                                       "static bool admissible(command const&)");
    }
};

/// The expressions in which `guard` needs the name `frees_space`.
struct frees_space_name {
    using answer = bool;
    template <class M, class T>
    static auto call(T const& c) -> decltype(M::frees_space(c)) {
        return M::frees_space(c);
    }
    template <class M, class T>
    static auto call_non_template(T const& c) -> decltype(M::frees_space({c}));
    template <class M, class T>
    static auto call_on_object(M& m, T& c) -> decltype(m.frees_space(c));
    template <class M>
    static auto address() -> decltype(&M::frees_space);
    template <class M, class Finder>
    static auto find() -> decltype(Finder::find(&M::frees_space));

    template <class M, guard_fault Fault>
    static constexpr void report() {
        if constexpr (Fault == guard_fault::skips_commands)
            QUORATE_WARN(
                M,
                "state_machine: frees_space is ignored for some or all commands; it must be static "
                "bool frees_space(command const&), or have such overloads for alternatives");
        else if constexpr (Fault == guard_fault::takes_any_type)
            QUORATE_WARN(
                M,
                "state_machine: the template frees_space gets the whole command, not its "
                "alternative; declare it with command const&, or constrain it to the alternatives");
        else if constexpr (Fault == guard_fault::not_callable)
            QUORATE_WARN_IF_DECLARED(M, frees_space,
                                     "state_machine: frees_space is ignored; it must be public "
                                     "static bool frees_space(command const&)");
    }
};

/// Deduces whether a set of overloads has one for exactly `T`; the result is true if it is static.
/// Nothing is deduced from a set with a template, so the template is not instantiated. It may be
/// written for other types, and with a return type of `auto` it would not compile.
template <class T>
struct overload_finder {
    template <class R>
    static std::true_type find(R (*)(T const&));
    template <class R>
    static std::true_type find(R (*)(T));
    template <class R, class C>
    static std::false_type find(R (C::*)(T const&) const);
    template <class R, class C>
    static std::false_type find(R (C::*)(T const&));
    template <class R, class C>
    static std::false_type find(R (C::*)(T) const);
    template <class R, class C>
    static std::false_type find(R (C::*)(T));
};

/// Finds and calls the guard of `M` that `Name` describes.
template <class Name, class M, class... Alternative>
class guard {
    using command = typename M::command;
    using answer = typename Name::answer;

    template <class T>
    static constexpr bool returns_admission = requires(T const& c) {
        { Name::template call<M>(c) } -> std::same_as<admission>;
    };
    template <class T>
    static constexpr bool takes = requires(T const& c) {
        { Name::template call<M>(c) } -> std::convertible_to<answer>;
    } || returns_admission<T>;
    /// No template argument is deduced from braces.
    template <class T>
    static constexpr bool non_template_takes =
        requires(T const& c) { Name::template call_non_template<M>(c); };
    template <class T>
    using found = decltype(Name::template find<M, overload_finder<T>>());

public:
    /// The name belongs to one public function, which is no template.
    static constexpr bool is_single = requires {
        { Name::template address<M>() } -> optional_members::function_address;
    };
    /// Whether a call on an object with a mutable `T` compiles, whatever it returns.
    template <class T>
    static constexpr bool loosely_takes = requires(M& m, T& c) { Name::call_on_object(m, c); };

    /// Whether every command reaches the guard.
    static constexpr bool covers_all() {
        if constexpr (takes<command>) return true;
        else
            return sizeof...(Alternative) != 0 &&
                   ((reserved<Alternative> || takes<Alternative>)&&...);
    }

    static constexpr guard_fault fault() {
        if constexpr (template_takes_variant()) return guard_fault::takes_any_type;
        else if constexpr (takes<command>)
            return (has_wrong_overload<Alternative>() || ...) ? guard_fault::skips_commands
                                                              : guard_fault::none;
        else if constexpr (covers_all()) return guard_fault::none;
        else if constexpr ((loosely_takes<command> || ... || loosely_takes<Alternative>))
            return guard_fault::skips_commands;
        else return guard_fault::not_callable;
    }

    /// Whether any command reaches the guard.
    static constexpr bool covers_any() { return (takes<command> || ... || takes<Alternative>); }
    /// Like `fault`, for a guard that needs no overload for some alternatives.
    static constexpr guard_fault fault_of_partial() {
        if constexpr (covers_any() && !loosely_takes<command>)
            return ((takes<Alternative> == loosely_takes<Alternative>)&&...)
                       ? guard_fault::none
                       : guard_fault::skips_commands;
        else return fault();
    }

    /// The answer of the function for the whole command, or `otherwise` if there is none.
    template <class Answer = answer>
    static Answer ask_for_command([[maybe_unused]] command const& c,
                                  [[maybe_unused]] answer otherwise) {
        if constexpr (takes<command>) return Name::template call<M>(c);
        else return otherwise;
    }
    /// The answer of the overload for the alternative in `c`, or `otherwise` if there is none.
    template <class Answer = answer>
    static Answer ask_for_alternative([[maybe_unused]] command const& c, answer otherwise) {
        if constexpr ((has_overload<Alternative>() || ...))
            if (!c.valueless_by_exception())
                return std::visit(
                    [&]<class T>([[maybe_unused]] T const& alternative) -> Answer {
                        if constexpr (has_overload<T>()) return Name::template call<M>(alternative);
                        else return otherwise;
                    },
                    c);
        return otherwise;
    }
    /// Whether any function that is asked returns an `admission`.
    static constexpr bool has_reasons() {
        return (returns_admission<command> || ... || overload_has_reasons<Alternative>());
    }

private:
    static constexpr bool template_takes_variant() {
        if constexpr (sizeof...(Alternative) != 0 && takes<command> && !is_single)
            return !non_template_takes<command>;
        else return false;
    }
    /// An alternative also converts to the command, so a valid call alone proves no overload.
    template <class T>
    static constexpr bool has_overload() {
        if constexpr (template_takes_variant()) return non_template_takes<T>;
        else if constexpr (!takes<command> || requires { requires !is_single && found<T>::value; })
            return takes<T>;
        else return false;
    }
    template <class T>
    static constexpr bool overload_has_reasons() {
        if constexpr (has_overload<T>()) return returns_admission<T>;
        else return false;
    }
    /// An overload beside the function for the command is not static, or returns another type.
    template <class T>
    static constexpr bool has_wrong_overload() {
        return requires {
            requires !is_single;
            typename found<T>;
        } && !has_overload<T>();
    }
};

template <class Name, class M, class Command = typename M::command>
struct guard_of : guard<Name, M> {};
template <class Name, class M, class... Alternative>
struct guard_of<Name, M, std::variant<Alternative...>> : guard<Name, M, Alternative...> {};

/// Whether the machine lets this command into the log (state_machine.hpp): an `admission` if the
/// machine gives reasons, and otherwise a `bool`. Throws what the machine's `admissible` throws.
template <class M>
auto is_admissible(typename M::command const& c) {
    using admissible = guard_of<admissible_name, M>;
    constexpr bool is_wrong = admissible::is_single || requires { M::admissible(c); };
    static_assert(admissible::covers_all() || !is_wrong,
                  "state_machine: admissible must be static bool admissible(command const&), or "
                  "have such an overload for each alternative");
    if constexpr (!is_wrong || admissible::covers_all())
        admissible_name::report<M, admissible::fault()>();
    using answer = std::conditional_t<admissible::has_reasons(), admission, bool>;
    // Only the leader's own node writes stamps (rule: deadlines-fire-through-the-log).
    if constexpr (has_time<typename M::command>)
        if (c.index() + 1 == stamp_level<typename M::command>) return answer{false};
    if (auto whole = admissible::template ask_for_command<answer>(c, true); !whole) return whole;
    return admissible::template ask_for_alternative<answer>(c, true);
}

/// Whether the machine has a usable `frees_space`. Warns of one that has a wrong form.
template <class M>
constexpr bool marks_freeing_commands() {
    using marks = guard_of<frees_space_name, M>;
    frees_space_name::report<M, marks::fault_of_partial()>();
    return marks::covers_any();
}

/// Whether this command is accepted while a disk or host is full (state_machine.hpp). Throws what
/// the machine's `frees_space` throws.
template <class M>
bool is_freeing(typename M::command const& c) {
    using marks = guard_of<frees_space_name, M>;
    return marks::ask_for_command(c, false) || marks::ask_for_alternative(c, false);
}

}  // namespace quorate::inline v1::machines

#endif
