// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_CHECK_TYPES_HPP
#define QUORATE_MACHINES_DETAIL_CHECK_TYPES_HPP

#include <concepts>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/detail/user_fields.hpp>
#include <quorate/machines/result_types.hpp>
#include <type_traits>

/// Refuses at compile time the uses of markers, `since`, `user` and return types that would make
/// replicas differ, or let a client forge its name. The compiler shows the type in question as a
/// template argument, beside the message.
namespace quorate::inline v1::machines {

/// True for a machine whose command contains that of another, checked machine.
template <class M>
inline constexpr bool embeds_machine = false;

template <class Type, unsigned Newest>
consteval bool check_fields_have_markers() {
    static_assert(codecs::contents_of<Type>.newest_field <= Newest,
                  "state_machine: the type shown here has a since<N> field, but command has no "
                  "marker for that release; append quorate::release<N> to the std::variant of "
                  "commands");
    return true;
}

/// For a result, query or answer. A type that cannot be encoded is reported elsewhere.
template <class Type, unsigned Newest>
consteval bool check_message_type() {
    if constexpr (codable<value_of<Type>>) {
        static_assert(codecs::contents_of<value_of<Type>>.users == 0,
                      "state_machine: the result, query or answer shown here has a quorate::user, "
                      "which only a command may have; use std::string for the name");
        return check_fields_have_markers<value_of<Type>, Newest>();
    } else return true;
}

template <class... Field>
constexpr bool has_nested_user(codecs::type_list<Field...> /*fields*/) {
    return ((user_release<Field> == 0 && names_user<Field>) || ...);
}

/// `Release` is that of the last marker before the command.
template <class M, class Command, unsigned Release>
consteval bool check_command_type() {
    constexpr auto has = codecs::contents_of<Command>;
    static_assert(!has.has_marker,
                  "state_machine: the command shown here contains quorate::release<N> or "
                  "quorate::with_time; a marker must be an alternative of command itself, which "
                  "must be a std::variant");
    static_assert(
        has.users == 0 ||
            (std::is_aggregate_v<Command> && codecs::shape<Command>::is == codecs::kind::product &&
             !std::same_as<Command, user> &&
             !machines::has_nested_user(typename codecs::shape<Command>::parts{})),
        "state_machine: the command shown here has a nested quorate::user, which clients "
        "could forge; make it a direct field of the command's struct");
    if constexpr (has_own_result<M, Command>) {
        static_assert(!has_result<M> || 1 < Release,
                      "state_machine: the apply of the command shown here must return the member "
                      "type result, or some of its alternatives; only a new command after a "
                      "quorate::release<N> marker may return another type");
        using returned = value_of<return_type<M, Command>>;
        return check_codec<returned>() &&
               check_message_type<returned, newest_release<typename M::command>>();
    } else return true;
}

/// `Release` is that of the last marker before `Next`.
template <class M, unsigned Release, class Next, class... Rest>
consteval bool check_alternatives(codecs::type_list<Next, Rest...> /*commands*/) {
    if constexpr (marker<Next>)
        static_assert(marker_number<Next> == Release + 1,
                      "state_machine: the markers of command are out of order; they must be "
                      "quorate::release<2>, release<3> and so on, without gaps");
    else if constexpr (!is_stamp<Next> || !has_time<typename M::command>)
        static_assert(check_command_type<M, Next, Release>());
    if constexpr (sizeof...(Rest) == 0) return true;
    else
        return check_alternatives < M,
               marker<Next> ? marker_number<Next> : Release > (codecs::type_list<Rest...>{});
}

/// Checks the commands and results of `M`, which may be a client's struct.
template <class M, class Command = typename M::command>
consteval bool check_types() {
    if constexpr (!embeds_machine<M> && codable<Command>) {
        constexpr auto has = codecs::contents_of<Command>;
        if constexpr (is_variant<Command>)
            static_assert(!marker<std::variant_alternative_t<0, Command>>,
                          "state_machine: command begins with a marker; put the commands of "
                          "release 1 before quorate::release<2>");
        if constexpr (has.has_marker || has.users != 0 || !applies_whole<M>)
            static_assert(check_alternatives<M, 1>(alternatives_of<Command>{}));
        return check_fields_have_markers<Command, newest_release<Command>>() &&
               check_message_type<shared_result_of<M>, newest_release<Command>>();
    } else return true;
}

}  // namespace quorate::inline v1::machines

#endif
