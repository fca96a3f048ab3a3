// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_KEYS_OF_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_KEYS_OF_HPP

#include <quorate/codec.hpp>
#include <quorate/detail/optional_members.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/service/detail/machine/interface.hpp>
#include <quorate/service/machine/watch_keys.hpp>
#include <type_traits>
#include <variant>

/// Finds and calls a state machine's optional `query_keys` and `changed_keys` (watch_keys.hpp).
namespace quorate::inline v1::service {

/// The expressions in which `key_function` needs the name `query_keys`.
struct query_keys_name {
    template <class M, class T>
    static auto call(T const& q, watch_keys& keys) -> decltype(void(M::query_keys(q, keys))) {
        M::query_keys(q, keys);
    }
    template <class M, class T>
    static auto call_on_object(M& m, T& q, watch_keys& keys) -> decltype(m.query_keys(q, keys));
    template <class M>
    static auto address() -> decltype(&M::query_keys);
    template <class M>
    static constexpr void warn() {
        QUORATE_WARN_IF_DECLARED(M, query_keys,
                                 "service: query_keys is ignored; it must be public static void "
                                 "query_keys(Query const&, quorate::watch_keys&)");
    }
};

/// The same for `changed_keys`.
struct changed_keys_name {
    template <class M, class T>
    static auto call(T const& c, watch_keys& keys) -> decltype(void(M::changed_keys(c, keys))) {
        M::changed_keys(c, keys);
    }
    template <class M, class T>
    static auto call_on_object(M& m, T& c, watch_keys& keys) -> decltype(m.changed_keys(c, keys));
    template <class M>
    static auto address() -> decltype(&M::changed_keys);
    template <class M>
    static constexpr void warn() {
        QUORATE_WARN_IF_DECLARED(M, changed_keys,
                                 "service: changed_keys is ignored; it must be public static void "
                                 "changed_keys(Command const&, quorate::watch_keys&)");
    }
};

/// The function of `M` that `Name` describes. `Whole` is the command or the query.
template <class Name, class M, class Whole, class = typename alternatives<Whole>::type>
class key_function;
template <class Name, class M, class Whole, class... Part>
class key_function<Name, M, Whole, codecs::type_list<Part...>> {
    template <class T>
    static constexpr bool takes = requires(T const& value, watch_keys& keys) {
        requires !machines::reserved<T>;  // a function template need not compile for these
        Name::template call<M>(value, keys);
    };
    template <class T>
    static constexpr bool is_wrong_for = !takes<T> && requires(M& m, T& value, watch_keys& keys) {
        requires !machines::reserved<T>;
        Name::call_on_object(m, value, keys);
    };
    /// Otherwise each alternative would be copied into a variant.
    static constexpr bool takes_only_whole = requires {
        Name::template address<M>();
        requires takes<Whole>;
    };

public:
    /// Warns of a member that has the name but a wrong form.
    static constexpr bool exists() {
        constexpr bool is_usable = (takes<Part> || ...);
        if constexpr (!is_usable || (is_wrong_for<Part> || ...)) Name::template warn<M>();
        return is_usable;
    }
    /// A stamp has no keys. The caller finds out whether it has fired a deadline.
    static void call(Whole const& whole, watch_keys& keys) {
        if constexpr (machines::has_time<Whole>)
            if (whole.index() + 1 == machines::stamp_level<Whole>) return;
        [[maybe_unused]] auto const ask = [&]<class T>([[maybe_unused]] T const& value) {
            if constexpr (takes<T>) Name::template call<M>(value, keys);
            else keys.add_all();
        };
        if constexpr (is_variant<Whole> && !takes_only_whole) std::visit(ask, whole);
        else ask(whole);
    }
};

/// Whether `M` has both functions. Warns if it has only one.
template <class M>
constexpr bool names_keys() {
    if constexpr (has_queries<M>) {
        constexpr bool of_queries = key_function<query_keys_name, M, typename M::query>::exists();
        constexpr bool of_commands =
            key_function<changed_keys_name, M, typename M::command>::exists();
        if constexpr (of_queries != of_commands)
            QUORATE_WARN(M,
                         "service: watch keys are ignored unless the state machine has both "
                         "query_keys and changed_keys");
        return of_queries && of_commands;
    } else return false;
}

template <class M>
void add_query_keys(bytes_view bytes, watch_keys& keys) {
    typename M::query query{};
    if (quorate::decode_value(bytes, query))
        key_function<query_keys_name, M, typename M::query>::call(query, keys);
    else keys.add_all();
}

/// `Machine` is the node's machine: `M`, or `sessions<M>`.
template <class Machine, class M>
void add_changed_keys(entry_run const& run, watch_keys& keys) {
    using function = key_function<changed_keys_name, M, typename M::command>;
    typename Machine::command command{};
    for_each_entry(run, [&](entry_view const& e) {
        // A configuration can raise the level, and `use_level` can change any answer.
        if (keys.has_all() || e.header.kind != entry_kind::command ||
            !quorate::decode_value(e.payload, command))
            return keys.add_all();
        if constexpr (std::is_same_v<typename Machine::command, typename M::command>)
            function::call(command, keys);
        else if (auto const* const own = command.own_command()) function::call(*own, keys);
    });
}

}  // namespace quorate::inline v1::service

#endif
