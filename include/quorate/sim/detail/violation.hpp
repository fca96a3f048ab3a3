// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_VIOLATION_HPP
#define QUORATE_SIM_DETAIL_VIOLATION_HPP

#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>

/// Explains a violation to a user: which property is broken, and where to look for the cause.
namespace quorate::inline v1::sim {

/// The oracle that a violation is of: "O5" of "group 4: node 2: O5: entry 7 ...".
inline std::string oracle_of(std::string_view violation) {
    for (std::string_view const place : {"group ", "node "})
        if (auto const end = violation.find(": ");
            violation.starts_with(place) && end != violation.npos)
            violation.remove_prefix(end + 2);
    return std::string{violation.substr(0, violation.find(':'))};
}

/// The parts of a user that can break a property, and how to test each. The text continues
/// "If you supplied ".
namespace suspects {
inline constexpr std::string_view none;
inline constexpr std::string_view machine =
    "the state machine, check it with testing::state_machine_suite";
inline constexpr std::string_view store =
    "the log store, check it with testing::log_store_crash_suite";
inline constexpr std::string_view policies =
    "the quorum system or log store, check it with testing::quorum_suite or "
    "testing::log_store_crash_suite";
inline constexpr std::string_view any =
    "the state machine, its model or a policy, check that first (see the suites in "
    "quorate/testing/)";
}  // namespace suspects

struct checked_property {
    std::string_view oracle;
    std::string_view property;
    std::string_view suspect;
};

inline constexpr checked_property checked_properties[] = {
    {"O1", "each term has at most one leader", suspects::policies},
    {"O2", "logs that agree on an entry agree on all earlier entries", suspects::policies},
    {"O3", "a new leader has every committed entry", suspects::policies},
    {"O4", "all nodes commit and apply the same entries, once and in order", suspects::any},
    {"O5", "a committed entry is durable on a quorum, and no node without it can be elected",
     suspects::policies},
    {"O6", "a node's term, vote and start counter survive restarts and never go back",
     suspects::store},
    {"O7", "a vote or acknowledgement is durable before it is sent", suspects::store},
    {"O8", "the entries that a follower acknowledges match the leader's log", suspects::store},
    {"O9", "elections and membership changes follow the newest configuration", suspects::policies},
    {"O10", "clients get the results that a single copy of the state machine would give",
     suspects::any},
    {"O11", "after faults end, the cluster commits writes and all replicas become equal",
     suspects::any},
    {"O12", "every call completes, and an idle node holds no requests", suspects::none},
    {"O13", "a snapshot on the same disk can replace all compacted entries", suspects::machine},
    {"O14", "disks hold no unneeded snapshots or log files", suspects::store},
    {"O15", "a new leader starts with all commits applied, and a higher fencing token",
     suspects::policies},
    {"O16", "a write in a session executes at most once, as its client was told",
     suspects::machine},
    {"O17", "all members have the same state at the same log index", suspects::machine},
    {"O18", "a watcher receives each committed command once and in order", suspects::none},
    {"O19", "no other node leads before the time that async_office_until returned",
     suspects::policies},
    {"O20", "steady writes do not starve restarts, watchers or snapshots", suspects::store},
    {"O21", "a direct write blocks no node, and completes before its sync succeeds",
     suspects::store},
    {"O22", "hosts create, move and drop the replicas of groups as asked", suspects::none},
    {"O23", "after faults end, each group commits writes, and then rests (stops its heartbeats)",
     suspects::none},
    {"O24", "a host's log stays bounded, and dropped replicas leave no files", suspects::none},
    {"O25", "one host's slow or hung disk delays no group that has a quorum without it",
     suspects::none},
    {"O26", "the replicated clock never goes back, and never runs faster than real time",
     suspects::none},
    {"O27", "after faults end, the earliest deadline fires, and on_deadline removes or moves it",
     suspects::machine},
    {"O28", "a committed command is on the disk of a voter that is not a witness",
     suspects::policies},
    {"O29", "while a leader reports protection, every set that decides can elect a data voter",
     suspects::policies},
    {"O30", "no command and no state is sent to a witness, or stored there", suspects::none},
    {"O31", "a witness never campaigns, applies a command or answers a client", suspects::none},
    {"O32", "no change by the autopilot lowers what the cluster survives, or breaks its rules",
     suspects::policies},
    {"O33", "after faults end, the autopilot reaches the best membership, and then keeps it",
     suspects::policies},
    {"O34", "servers with one list of members never make a second cluster", suspects::none},
    {"O35", "a node is ready only after its admission is committed", suspects::none},
    {"O36", "a number has one group, and hosts with one list have one catalog", suspects::none},
    {"O37", "no move by a catalog lowers what a group survives, or breaks its limits",
     suspects::none},
    {"O38", "after faults end, a catalog finishes its work, and then changes nothing",
     suspects::none},
    {"O39", "a host with a new disk is joining until its replicas are replaced", suspects::none},
    {"O40", "a loss that a report allows does no harm", suspects::none},
    {"O41", "a restore ends with one whole cluster that has the data", suspects::none},
    {"O42", "no move or backup fills a disk", suspects::none},
    {"O43", "a catalog makes the repairs that fit, and then changes nothing", suspects::none},
    {"recovery", "a restarted node finds all data that it synced, or detects the damage",
     suspects::store},
    {"codec", "whatever a node encodes can be decoded", suspects::policies},
    {"stopped by itself", "a node stops only if it is asked to, or if its disk fails",
     suspects::any},
    {"exception", "a simulated run throws no exception", suspects::any},
};

/// The violation, followed by the broken property and what to do. A text that names no oracle of
/// the simulator is returned as it is.
inline std::string explained(std::string violation) {
    auto const oracle = oracle_of(violation);
    auto const* const row =
        std::ranges::find(checked_properties, oracle, &checked_property::oracle);
    if (row == std::end(checked_properties)) return violation;
    violation.append("\nThe simulator's check \"" + oracle + "\" requires that ")
        .append(row->property);
    if (row->suspect.empty()) violation += ".\nThis";
    else violation.append(".\nIf you supplied ").append(row->suspect).append(". Otherwise this");
    return violation +
           " is a bug in quorate: report it with the seed and this output.\nThe same seed repeats "
           "the run; see \"When a check fails\" in doc/simulator.md.";
}

}  // namespace quorate::inline v1::sim

#endif
