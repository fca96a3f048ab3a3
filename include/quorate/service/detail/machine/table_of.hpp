// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_TABLE_OF_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_TABLE_OF_HPP

#include <algorithm>
#include <array>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/decodable.hpp>
#include <quorate/detail/optional_members.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/json.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/command_guards.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/detail/tagged_result.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/machines/detail/user_fields.hpp>
#include <quorate/machines/result_types.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/service/detail/machine/interface.hpp>
#include <quorate/service/detail/machine/keys_of.hpp>
#include <quorate/service/detail/machine/table.hpp>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

/// Fills a `machine_table`. This is all that a server compiles for a program's own types.
namespace quorate::inline v1::service {

/// The user's machine in a node's machine. The driver passes a `plain` as `void const*`.
template <class Machine>
struct served {
    using type = machines::declared_machine<Machine>;
    using plain = machines::plain_form<Machine>;
    static constexpr bool has_sessions = false;
    static type const& in(plain const& m) { return machines::machine_in<type>(m); }
    static std::uint8_t release(plain const& m) { return machines::release_of(m); }
};
template <class M>
struct served<sessions<M>> {
    using type = machines::declared_machine<M>;
    using plain = sessions<M>;
    static constexpr bool has_sessions = true;
    static type const& in(plain const& m) {
        if constexpr (machines::is_adapted<M>) return m.machine().machine();
        else return m.machine();
    }
    static std::uint8_t release(plain const& m) { return m.release(); }
};

/// The expressions in which machines::guard needs the name `needs`.
struct needs_name {
    using answer = right;
    template <class M, class T>
    static auto call(T const& c) -> decltype(M::needs(c)) {
        return M::needs(c);
    }
    template <class M, class T>
    static auto call_non_template(T const& c) -> decltype(M::needs({c}));
    template <class M, class T>
    static auto call_on_object(M& m, T& c) -> decltype(m.needs(c));
    template <class M>
    static auto address() -> decltype(&M::needs);
    template <class M, class Finder>
    static auto find() -> decltype(Finder::find(&M::needs));

    template <class M, machines::guard_fault Fault>
    static constexpr void report() {
        if constexpr (Fault == machines::guard_fault::skips_commands)
            QUORATE_REFUSE(M,
                           "service: needs is ignored for some or all commands, so any writer can "
                           "send reserved commands; it must be static quorate::right needs(command "
                           "const&), or have such an overload for each alternative");
        else if constexpr (Fault == machines::guard_fault::takes_any_type)
            QUORATE_REFUSE(
                M,
                "service: the function template needs gets the whole command, not its alternative; "
                "declare it with command const&, or constrain it to the alternatives");
        else if constexpr (Fault == machines::guard_fault::not_callable)
            QUORATE_REFUSE_IF_FUNCTION(
                M, needs,
                "service: needs is ignored, so any writer can send reserved commands; it must be "
                "public static quorate::right needs(command const&)");
    }
};

template <class M>
right right_for(typename M::command const& c) {
    using needs = machines::guard_of<needs_name, M>;
    // A mistake in its form must not open a reserved command to every writer.
    constexpr bool is_wrong =
        needs::is_single || needs::template loosely_takes<typename M::command>;
    static_assert(needs::covers_all() || !is_wrong,
                  "service: needs must be `static quorate::right needs(command const&)`, or have "
                  "such an overload for each alternative");
    if constexpr (!is_wrong || needs::covers_all()) needs_name::report<M, needs::fault()>();
    return std::max({right::write, needs::ask_for_command(c, right::write),
                     needs::ask_for_alternative(c, right::write)});
}

template <class Command>
machines::session_command<Command> wrap_in_session(client_write const& w,
                                                   std::optional<Command>&& own) {
    if (w.is == client_write::kind::open_session) return open_owned_session{w.owner};
    if (w.is == client_write::kind::close_session) return close_session{w.session, w.owner};
    if (w.is == client_write::kind::limit_sessions)
        return limit_sessions{static_cast<std::uint32_t>(w.number)};
    if (w.session)
        return once_in_window<Command>{w.session, w.number, w.lowest, std::move(own), w.owner};
    return std::move(*own);
}

/// These are other bytes than the client's (rule: only-decodable-commands).
template <class Command>
write_check encode_entry(Command const& c, writer& entry) {
    quorate::encode_value(entry, c);
    if (codecs::decodes_again(c, entry.view())) return {};
    entry.clear();
    return {.error = errc::command_not_decodable};
}

template <class Machine>
write_check prepare_write(client_write const& w, writer& entry) {
    using M = typename served<Machine>::type;
    using command = typename M::command;
    std::optional<command> own;
    if (w.is == client_write::kind::command && (!w.session || !w.command.empty())) {
        if (auto const bad = machines::decode_from_client(w.command, own.emplace());
            bad != errc::ok)
            return {bad};
        if constexpr (machines::names_user<command>)
            machines::set_user(*own, w.caller, machines::release_at<command>(w.level));
        // (rule: commands-need-their-right)
        if (auto const needs = service::right_for<M>(*own); w.may < needs)
            return {errc::access_denied, needs};
        if (auto const admitted = machines::is_admissible<M>(*own); !admitted) {
            if constexpr (std::same_as<decltype(admitted), admission const>)
                return {.error = errc::command_refused, .reason = admitted.reason()};
            else return {errc::command_refused};
        }
    }
    if constexpr (served<Machine>::has_sessions) {
        return service::encode_entry(service::wrap_in_session(w, std::move(own)), entry);
    } else if constexpr (machines::names_user<command>) {
        return own ? service::encode_entry(*own, entry) : write_check{errc::command_not_decodable};
    } else {
        entry.bytes(w.command);
        return {};
    }
}

template <class Machine>
bool read_result(driver::write_result const& given, machine_result& out) {
    using result = typename served<Machine>::plain::result;
    using own = machines::stored_result<typename served<Machine>::type>;
    if constexpr (!std::is_void_v<result>) {
        // A leader whose program has no sessions yet sends nothing for a result that is void.
        if (machines::may_be_absent<own> && !given.value && given.encoded.empty()) return true;
        std::optional<result> decoded;
        if (!given.value && !quorate::decode_value(given.encoded, decoded.emplace())) return false;
        auto const& r = given.value ? *static_cast<result const*>(given.value) : *decoded;
        if constexpr (served<Machine>::has_sessions) {
            out.outcome = r.outcome;
            out.session = r.session;
            if (!std::is_void_v<own> && r.outcome == session_outcome::executed)
                codecs::write_whole(out.value, r.what, out.release);
        } else codecs::write_whole(out.value, r, out.release);
    }
    return true;
}

template <class Machine>
errc answer_query([[maybe_unused]] void const* machine, [[maybe_unused]] bytes_view bytes,
                  [[maybe_unused]] machine_result& out) {
    using M = typename served<Machine>::type;
    if constexpr (has_queries<M>) {
        typename M::query query{};
        if (!quorate::decode_value(bytes, query)) return errc::request_invalid;
        auto const& plain = *static_cast<typename served<Machine>::plain const*>(machine);
        auto release = out.release;
        if constexpr (machines::has_markers<typename M::command>) {
            auto const of_cluster = served<Machine>::release(plain);
            // (rule: new-fields-need-their-level)
            if (of_cluster < reader{bytes}.u8()) return errc::level_too_low;
            // (rule: results-have-the-release)
            release =
                std::min(release, machines::fields_of_release<typename M::command>(of_cluster));
        }
        // These bytes only become JSON, which can show all that quorate 0.3 has stored.
        codecs::filter_scope const filter{
            out.value, {.has_fields_of_0_3 = out.release == codecs::all_releases}};
        auto const ask = [&](auto const& q) {
            codecs::write_whole(out.value, served<Machine>::in(plain).answer(q), release);
        };
        if constexpr (is_variant<typename M::query>) std::visit(ask, std::as_const(query));
        else ask(query);
    }
    return has_queries<M> ? errc::ok : errc::request_invalid;
}

/// `Whole` is a command or a query, and `Part` its alternative with this index, or else `Whole`.
template <class Whole, class Part, std::size_t Index>
failure encode_from_json(std::string_view json, json_limits const& limits, writer& out) {
    auto const value = std::make_unique<Whole>();
    void* part = value.get();
    if constexpr (is_variant<Whole>) part = std::addressof(value->template emplace<Index>());
    auto bad = service::read_json(json, json_type_of<Part>, part, limits);
    if (!bad) quorate::encode_value(out, *value);
    return bad;
}
/// The bytes are a `Stored`, which holds a `T`.
template <class T, class Stored = T>
std::string json_of_encoded(bytes_view bytes, json_integers integers) {
    Stored stored{};
    if (!quorate::decode_value(bytes, stored)) return {};
    if constexpr (std::same_as<Stored, T>) {
        return quorate::to_json(stored, integers);
    } else {
        T value{};
        return machines::convert_result(stored, value) ? quorate::to_json(value, integers) : "";
    }
}

/// A marker or stamp gives an empty operation.
template <class Whole, class Part, std::size_t Index, class Output, class Stored = Output>
constexpr machine_operation operation_of() {
    machine_operation o;
    if constexpr (!machines::reserved<Part>) {
        static_assert(check_json<Part>());
        o.input = &json_type_of<Part>;
        o.encode = &encode_from_json<Whole, Part, Index>;
        if constexpr (is_variant<Whole>) o.name = json_alternative_name<Part>.view();
        if constexpr (!std::is_void_v<Output>) {
            o.output = &json_type_of<Output>;
            o.to_json = &json_of_encoded<Output, Stored>;
        }
    }
    return o;
}

/// The type whose JSON a command's result has. One alternative of `M::result` keeps its name
/// (rule: shared-results-keep-their-bytes).
template <class M, class Command, class Returned = machines::return_type<M, Command>>
using output_of =
    std::conditional_t<machines::is_alternative<Returned, machines::shared_result_of<M>>,
                       std::variant<Returned>, Returned>;

template <class... Part>
consteval bool check_route_names() {
    if constexpr (sizeof...(Part) > 1)
        static_assert(are_distinct(json_alternative_names<Part...>),
                      "service: two commands or two queries have the same name; give one a static "
                      "json_name, or wrap it in a struct (doc/commands.md)");
    return true;
}
template <class M, class... Command, std::size_t... Index>
constexpr auto command_operations(codecs::type_list<Command...>, std::index_sequence<Index...>) {
    static_assert(check_route_names<Command...>());
    std::array<machine_operation, sizeof...(Command)> const all{
        operation_of<typename M::command, Command, Index, output_of<M, Command>,
                     machines::stored_result<M>>()...};
    constexpr std::array is_marker{machines::reserved<Command>...};
    constexpr std::size_t markers = (0U + ... + (machines::reserved<Command> ? 1U : 0U));
    std::array<machine_operation, sizeof...(Command) - markers> commands;
    for (std::size_t i = 0, skipped = 0; i != all.size(); ++i) {
        if (is_marker[i]) ++skipped;
        else (commands[i - skipped] = all[i]).markers_before = skipped;
    }
    return commands;
}
template <class M, class... Query, std::size_t... Index>
constexpr auto query_operations(codecs::type_list<Query...>, std::index_sequence<Index...>) {
    static_assert(check_route_names<Query...>());
    return std::array<machine_operation, sizeof...(Query)>{
        operation_of<typename M::query, Query, Index, answer_of<M, Query>>()...};
}

template <class M, class List = typename alternatives<typename M::command>::type>
inline constexpr auto commands_of =
    service::command_operations<M>(List{}, std::make_index_sequence<List::size>{});
template <class M, class List = typename query_list<M>::type>
inline constexpr auto queries_of = [] {
    if constexpr (has_queries<M>)
        return service::query_operations<M>(List{}, std::make_index_sequence<List::size>{});
    else return std::array<machine_operation, 0>{};
}();

template <class Machine>
constexpr machine_table with_optional_functions(machine_table table) {
    using M = typename served<Machine>::type;
    if constexpr (served<Machine>::has_sessions)
        table.count_sessions = [](void const* machine, writer& out) {
            auto const& m = *static_cast<Machine const*>(machine);
            out(std::uint64_t{m.session_count()}, std::uint64_t{m.session_limit()});
        };
    if constexpr (service::names_keys<M>()) {
        table.query_keys = &add_query_keys<M>;
        table.changed_keys = &add_changed_keys<Machine, M>;
    }
    if constexpr (machines::has_time<typename M::command>) {
        table.operations.has_time = true;
        table.is_stamp = [](bytes_view command) {
            return timing::access<typename served<Machine>::plain>::read_stamp(command).has_value();
        };
    }
    table.needs_level =
        machines::names_user<typename M::command> && machines::has_markers<typename M::command>;
    return table;
}

/// The table of a node's machine, which is a `sessions<M>` or an `M`. It has static lifetime.
template <class Machine>
machine_table const& table_of() {
    using M = typename served<Machine>::type;
    static_assert(check_interface<M>());
    static constexpr machine_table table = service::with_optional_functions<Machine>(
        {{json_name_of<M>("service"), commands_of<M>, queries_of<M>, served<Machine>::has_sessions},
         interface_of<M>,
         &prepare_write<Machine>,
         &read_result<Machine>,
         &answer_query<Machine>});
    return table;
}

}  // namespace quorate::inline v1::service

#endif
