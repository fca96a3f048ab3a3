// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_SAMPLE_MEMBERS_HPP
#define QUORATE_TEST_SUPPORT_SAMPLE_MEMBERS_HPP

#include <chrono>
#include <cstdint>
#include <quorate/membership/report.hpp>
#include <quorate/node/status.hpp>
#include <quorate/quorums/majority.hpp>
#include <string>

/// What node 1 reports as the leader of the voters 1 and 2. Node 3 is a learner, and is down.
namespace sample_members {

using quorate::reachability;
using report_type = quorate::membership_report<quorate::majority>;

inline report_type report() {
    report_type r;
    r.configuration.current.quorum = quorate::majority::of(1, 2);
    r.configuration.next_number = {4};
    r.at = {{1}, {7}};
    r.leads = true;
    r.commit = {90};
    r.last_index = {100};
    for (std::uint64_t id = 1; id <= 3; ++id) {
        quorate::membership::member const m{{{id}, {9, id}}, "h:" + std::to_string(id), {id}, 0};
        r.configuration.current.members.push_back(m);
        auto const answers = id == 3 ? reachability::no : reachability::yes;
        r.members.push_back(
            {m, r.configuration.is_voter(m.who), answers, {id == 2 ? 97U : 0U}, {}});
    }
    return r;
}
inline quorate::node_status status() {
    quorate::node_status s;
    s.id = {1};
    s.state = quorate::run_state::running;
    s.leader = {1};
    return s;
}
/// Every field is set.
inline quorate::autopilot_status autopilot() {
    return {.state = quorate::autopilot_state::waiting,
            .text = "soon",
            .needs_operator = true,
            .next = quorate::autopilot_action::replace,
            .next_in = std::chrono::seconds{2},
            .servers = {{{2},
                         "h:2",
                         "b",
                         quorate::server_role::voter,
                         true,
                         quorate::server_health::new_disk,
                         std::chrono::seconds{3},
                         "no, zone=c"}},
            .failures_survived = 1,
            .zones_survived = {"b", "c"},
            .zones_needed = {"a"},
            .last_change = "it was done",
            .changes_made = {1, 2},
            .changes_failed = {4},
            .disk_losses_survived = 1U};
}

}  // namespace sample_members

#endif
