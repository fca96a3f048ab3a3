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

/// Asks a state machine for what `initial_state` decides by. Both calls block.
namespace quorate::inline v1::driver {

/// The UUID for the store of a node that may found a cluster.
[[gnu::cold]] inline incarnation tagged_store(incarnation random, hosted_machine& machine,
                                              bool imports) {
    if (imports) return state_tag::imported().in_store(random, machine.traits().own_version);
    if (machine.open(random) || machine.position().at.index) return random;
    auto const summary = machine.summary();
    return summary ? state_tag::of(*summary).in_store(random, summary->version) : random;
}

/// Examines a machine that has no state of this log. `imports`: its cluster begins with a snapshot.
[[gnu::cold]] inline failure examine_initial_state(hosted_machine& machine,
                                                   recovered_log const& log, bool imports,
                                                   bool replace_data, initial_state& out) {
    bool const was_member = log.joined == in_repair;
    auto const& found = machine.position();
    out.may_be_replaced = replace_data || was_member;
    // Even without rows, the database of another log has its sessions and its time.
    out.has_data = found.at.index && found.store != log.identity.store;
    if (out.has_data) return {};
    auto const& traits = machine.traits();
    if (traits.loads_in_place || (imports && !log.last && !was_member)) {
        if (auto bad = machine.find_data(out.has_data); bad || out.has_data) return bad;
        out.is_empty = true;
    } else if (bool has_data = true; traits.state && !machine.find_data(has_data)) {
        out.is_empty = !has_data;
    }
    out.summary = machine.summary();
    return {};
}

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
