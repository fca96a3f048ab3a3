// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_INITIAL_SURVEY_HPP
#define QUORATE_DRIVER_DETAIL_START_INITIAL_SURVEY_HPP

#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/start/initial_state.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/types.hpp>

/// Asks a state machine for what `initial_state` decides by. All calls block, and together they
/// save a node's machine at most once.
namespace quorate::inline v1::driver {

struct survey_options {
    bool imports = false;  ///< the cluster begins with a snapshot
    bool replace_data = false;
    bool is_hosted = false;
};

/// The UUID for the store of a node that may found or join a cluster. A log store needs it before
/// it reports whether it exists.
[[gnu::cold]] inline incarnation tagged_store(incarnation random, hosted_machine& machine,
                                              bool imports, initial_state& out) {
    if (imports) return state_tag::imported().in_store(random, machine.traits().own_version);
    if (machine.open(random) || machine.position().at.index) return random;
    auto& summary = out.summary;
    if (!summary) summary = machine.summary();
    return summary ? state_tag::of(*summary).in_store(random, summary->version) : random;
}

/// Fails if a machine without fields has data, which may be left from an earlier run. Call it only
/// when the log is about to be applied again: until then the program may be using that data.
[[gnu::cold]] inline failure check_outside_state(hosted_machine& machine, bool is_hosted) {
    std::optional<state_summary> summary;
    auto found = data_presence::none;
    static_cast<void>(machine.find_data(summary, false, found));  // `save` may refuse all calls
    if (found == data_presence::none) return {};
    return {errc::store_foreign,
            codecs::concat(
                {"the state machine has no fields, but has data before its log is applied, so "
                 "commands could be applied twice; if each start resets that data, declare static "
                 "constexpr bool loads_in_place = false; otherwise move the data aside, let the "
                 "next start rebuild it from the log, take a snapshot, and ",
                 is_hosted ? "make it a durable machine" : "declare loads_in_place = true"})};
}

/// Examines a machine that has no state of this log.
[[gnu::cold]] inline failure examine_initial_state(hosted_machine& machine,
                                                   recovered_log const& log, survey_options options,
                                                   initial_state& out) {
    bool const was_member = log.joined == in_repair;
    auto const& position = machine.position();
    out.is_saved_by_fields = machine.traits().state != nullptr;
    out.is_canonical = machine.traits().is_canonical;
    out.is_hosted = options.is_hosted;
    out.may_be_replaced = options.replace_data || was_member;
    out.awaits_import = options.imports && !log.last && !was_member;
    // Even without rows, the database of another log has its sessions and its time.
    out.has_data = position.at.index && position.store != log.identity.store;
    if (out.has_data) return {};
    auto found = data_presence::unknown;
    bool const must_know = machine.traits().loads_in_place || out.awaits_import;
    if (must_know) {
        auto bad = machine.find_data(out.summary, true, found);
        out.has_data = found == data_presence::certain;
        if (bad || out.has_data) return bad;
    }
    if (!must_know && machine.traits().should_load_in_place) {
        out.unexamined = machine.traits().own_version;
        if (log.last && !machine.traits().is_durable)
            if (auto bad = check_outside_state(machine, options.is_hosted)) return bad;
    }
    if (!out.summary) out.summary = machine.summary();
    if (!must_know && out.summary) static_cast<void>(machine.find_data(out.summary, false, found));
    out.is_empty = found == data_presence::none;
    return {};
}

}  // namespace quorate::inline v1::driver

#endif
