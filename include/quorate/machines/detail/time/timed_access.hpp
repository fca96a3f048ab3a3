// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_TIME_TIMED_ACCESS_HPP
#define QUORATE_MACHINES_DETAIL_TIME_TIMED_ACCESS_HPP

#include <boost/core/no_exceptions_support.hpp>
#include <concepts>
#include <cstdint>
#include <optional>
#include <quorate/cluster_time.hpp>
#include <quorate/codec.hpp>
#include <quorate/detail/optional_members.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/command_guards.hpp>
#include <quorate/machines/detail/markers.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/machines/detail/time/functions.hpp>
#include <quorate/machines/detail/time/timekeeper.hpp>
#include <quorate/state_machine.hpp>

/// Connects timed machines to the driver. For such a machine, `access<Machine>` has:
///
///     static constexpr std::uint32_t level;  // the least that admits stamps
///     static constexpr functions const* table();
///     static constexpr bool marks_commands();  // as urgent
///     static void write_stamp(writer&, cluster_time);
///     static std::optional<cluster_time> read_stamp(bytes_view command);
///     static machine_time status(Machine const&);
///     static bool is_urgent(typename Machine::command const&);
namespace quorate::inline v1::timing {

/// The expressions in which machines::guard needs the name `urgent`.
struct urgent_name {
    using answer = bool;
    template <class M, class T>
    static auto call(T const& c) -> decltype(M::urgent(c)) {
        return M::urgent(c);
    }
    template <class M, class T>
    static auto call_non_template(T const& c) -> decltype(M::urgent({c}));
    template <class M, class T>
    static auto call_on_object(M& m, T& c) -> decltype(m.urgent(c));
    template <class M>
    static auto address() -> decltype(&M::urgent);
    template <class M, class Finder>
    static auto find() -> decltype(Finder::find(&M::urgent));

    template <class M, machines::guard_fault Fault>
    static constexpr void report() {
        if constexpr (Fault == machines::guard_fault::not_callable)
            QUORATE_WARN_IF_DECLARED(M, urgent,
                                     "state_machine: urgent is ignored; it must be public static "
                                     "bool urgent(command const&)");
        else if constexpr (Fault != machines::guard_fault::none)
            QUORATE_WARN(M,
                         "state_machine: urgent is ignored for some or all commands; it must be "
                         "static bool urgent(command const&), or have such overloads for "
                         "alternatives, and must not be a template");
    }
};

/// Implements `functions` for one machine.
template <class Machine>
class bound_timekeeper {
    using of_machine = access<Machine>;

    bound_timekeeper(core_options const& o, log_index last) : keeper_{o, last} {}
    static bound_timekeeper& self(void* k) { return *static_cast<bound_timekeeper*>(k); }
    static timekeeper& keeper(void* k) { return self(k).keeper_; }

    static void on_append(void* k, entry_run const& run) {
        for_each_entry(run, [k](entry_view const& e) {
            if (e.header.kind != entry_kind::command) return;
            if (auto const time = of_machine::read_stamp(e.payload))
                keeper(k).on_stamp(e.header.id(), *time);
            else keeper(k).on_command(e.header.term);
        });
    }
    static bytes_view stamp(void* k, std::uint32_t level) {
        auto const now = keeper(k).now();
        if (!now || !levels::covers(level, of_machine::level)) return {};
        auto& entry = self(k).entry_;
        entry.clear();
        of_machine::write_stamp(entry, *now);
        return entry.view();
    }
    /// A check that throws has said no.
    static bool is_urgent(bytes_view bytes) {
        if constexpr (!of_machine::marks_commands()) return false;
        BOOST_TRY {
            typename Machine::command decoded{};
            return quorate::decode_value(bytes, decoded) && of_machine::is_urgent(decoded);
        }
        BOOST_CATCH(...) { return false; }
        BOOST_CATCH_END
    }

    timekeeper keeper_;
    writer entry_;

public:
    static constexpr functions table{
        .make = [](core_options const& o, log_index last) -> void* {
            return new bound_timekeeper{o, last};
        },
        .destroy = [](void* k) { delete &self(k); },
        .begin_batch = [](void* k, replica_view const& r) { keeper(k).begin_batch(r); },
        .on_message = [](void* k, node_id from, term current,
                         bool leads) { keeper(k).on_message(from, current, leads); },
        .on_peer = [](void* k) { keeper(k).on_peer(); },
        .on_append = &on_append,
        .on_cut = [](void* k, log_index last, bool is_reset) { keeper(k).on_cut(last, is_reset); },
        .on_applied = [](void* k, log_index upto,
                         machine_time const& m) { keeper(k).on_applied(upto, m); },
        .take_due = [](void* k, bool is_limited) { return keeper(k).take_due(is_limited); },
        .take_reserve = [](void* k) { return keeper(k).take_reserve(); },
        .end_batch =
            [](void* k, replica_view const& r) {
                return keeper(k).end_batch(r, levels::covers(r.level, of_machine::level));
            },
        .estimate = [](void* k) { return keeper(k).estimate(); },
        .stamp = &stamp,
        .is_urgent = &is_urgent};
};

template <class M>
    requires machines::has_time<typename M::command>
struct access<adapted<M>> {
    using urgent = machines::guard_of<urgent_name, M>;

    static constexpr bool is_timed = true;
    static constexpr std::uint32_t level = machines::stamp_level<typename M::command>;
    static constexpr functions const* table() { return &bound_timekeeper<adapted<M>>::table; }

    static constexpr bool marks_commands() {
        urgent_name::report<M, urgent::fault_of_partial()>();
        return urgent::covers_any();
    }
    static void write_stamp(writer& out, cluster_time now) {
        out(codecs::codec_version, static_cast<std::uint8_t>(level - 1), now);
    }
    static std::optional<cluster_time> read_stamp(bytes_view command) {
        if (command.size() != 10 || std::to_integer<std::uint32_t>(command[1]) != level - 1)
            return std::nullopt;
        cluster_time now;
        reader in{command.subspan(2)};
        in(now);
        return now;
    }
    static machine_time status(adapted<M> const& m) { return m.clock().status(m.machine()); }
    static bool is_urgent(typename M::command const& c) {
        return urgent::ask_for_command(c, false) || urgent::ask_for_alternative(c, false);
    }
};

/// The commands of a wrapped machine keep their numbers, so its stamps keep their bytes.
template <wrapping_machine W>
    requires access<typename W::wrapped>::is_timed
struct access<W> : access<typename W::wrapped> {
    using inner = access<typename W::wrapped>;
    static_assert(
        requires(W const& w, typename W::command const& c) {
            { w.wrapped_machine() } -> std::same_as<typename W::wrapped const&>;
            { c.own_command() } -> std::same_as<typename W::wrapped::command const*>;
        },
        "state_machine: a wrapper around a machine with quorate::with_time needs wrapped const& "
        "wrapped_machine() const, and its command needs wrapped::command const* own_command() "
        "const");

    static constexpr functions const* table() { return &bound_timekeeper<W>::table; }
    static machine_time status(W const& w) { return inner::status(w.wrapped_machine()); }
    /// A client can renew only if it can also open a session, and fill the gaps that its rejected
    /// writes have left.
    static bool is_urgent(typename W::command const& c) {
        auto const* const own = c.own_command();
        return !own || inner::is_urgent(*own);
    }
};

}  // namespace quorate::inline v1::timing

#endif
