// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_OBSERVER_SUITE_HPP
#define QUORATE_TESTING_OBSERVER_SUITE_HPP

#include <exception>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

/// Checks an observer: that it hears something at all, and bears each event. An `on` whose
/// parameter is mistyped is not called, and nothing else would say so.
///
///     for (auto const& finding : quorate::testing::observer_suite(my_observer{})) ...
///
/// The result is a list of findings; an empty list is good.
///
/// The suite does not check that `on` never blocks, and keeps no reference to its event.
namespace quorate::inline v1::testing {

template <class O>
std::vector<std::string> observer_suite(O o) {
    std::vector<std::string> findings;
    int heard = 0;
    auto const attempt = [&](std::string const& what, auto call) {
        try {
            call();
        } catch (std::exception const& e) {
            findings.push_back(what + " must not throw, but threw: " + e.what());
        } catch (...) {
            findings.push_back(what + " must not throw");
        }
    };
    auto const tell = [&]<class Event>(std::string const& name, Event const& event) {
        if constexpr (events::heard_by<O, Event>) {
            ++heard;
            attempt(name + ": the observer's on()", [&] { o.on(event); });
        } else if constexpr (requires(O& other, Event& own) { other.on(own); }) {
            findings.push_back(name + ": the observer's on() must take its event as const&");
        }
    };
    if constexpr (observer<O> && requires { o.attach_to_host(); })
        attempt("attach_to_host:", [&] { O(o).attach_to_host(); });
    failure const none;
    failure const full{errc::store_full, "the log: no space left on device"};
    peer_identity const stranger;  // of which nothing is known
    tell("state_changed", events::state_changed{run_state::starting, none});
    tell("state_changed", events::state_changed{run_state::stopped, full});
    tell("opening", events::opening{1, 2});
    tell("waiting", events::waiting{{1}, "waits for node 2"});
    tell("office_changed",
         events::office_changed{role::candidate, term{7}, {}, events::leader_loss::silent});
    tell("office_changed", events::office_changed{role::follower, term{7}, {2}, {}});
    tell("configuration_changed", events::configuration_changed{{{7}, {9}}, "majority of (1)"});
    tell("change_ended", events::change_ended{errc::outcome_unknown});
    tell("peer_met", events::peer_met{stranger});
    tell("peer_lost", events::peer_lost{{2}});
    tell("peer_refused", events::peer_refused{{}, full});
    tell("disk_used", events::disk_used{"sync", duration{}});
    tell("direct_write_ended", events::direct_write_ended{true});
    snapshot_report const report{{{7}, {9}}, 100, duration{}};
    tell("snapshot_made", events::snapshot_made{report});
    tell("snapshot_installed", events::snapshot_installed{{{7}, {9}}, {2}});
    tell("states_differ", events::states_differ{{9}, "the state of node 3 differs"});
    tell("applied", events::applied{{9}, duration{}});
    tell("notice", events::notice{"opened"});
    tell("machine_warning", events::machine_warning{{"the state machine has no fresh()"}, {1}});
    tell("needs_attention", events::needs_attention{{1}, "no snapshot was made"});
    tell("failed", events::failed{{1}, full.text});
    tell("work_stalled", events::work_stalled{{true, false}});
    tell("exposure_changed", events::exposure_changed{true});
    tell("overloaded", events::overloaded{1});
    if constexpr (requires { o.for_group(group_id{1}); })
        attempt("for_group:", [&] { static_cast<void>(o.for_group(group_id{1})); });
    if (heard == 0)
        findings.push_back(
            "the observer handles no event: it needs a public on(event const&) for at least one "
            "event of quorate/observer.hpp");
    return findings;
}

}  // namespace quorate::inline v1::testing

#endif
