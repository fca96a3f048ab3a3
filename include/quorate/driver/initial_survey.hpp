// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_INITIAL_SURVEY_HPP
#define QUORATE_DRIVER_INITIAL_SURVEY_HPP

#include <quorate/driver/initial_state.hpp>
#include <quorate/driver/machine/machine.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/types.hpp>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

/// Asks a state machine for what `initial_state` decides by. Both calls block, and together they
/// save the machine at most once.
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

/// Examines a machine that has no state of this log.
[[gnu::cold]] inline failure examine_initial_state(hosted_machine& machine,
                                                   recovered_log const& log, survey_options options,
                                                   initial_state& out) {
    bool const was_member = log.joined == in_repair;
    auto const& position = machine.position();
    out.is_saved_by_fields = machine.traits().state != nullptr;
    out.is_canonical = machine.traits().is_canonical;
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
    if (!must_know && machine.traits().should_load_in_place)
        out.unexamined = machine.traits().own_version;
    if (!out.summary) out.summary = machine.summary();
    if (!must_know && out.summary)
        static_cast<void>(machine.find_data(out.summary, options.is_hosted, found));
    // A host can only warn, and would do so about the same defaults for each of its groups.
    out.is_empty =
        options.is_hosted ? found != data_presence::certain : found == data_presence::none;
    return {};
}

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
