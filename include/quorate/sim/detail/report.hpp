// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_REPORT_HPP
#define QUORATE_SIM_DETAIL_REPORT_HPP

#include <array>
#include <cstddef>
#include <cstdint>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/history.hpp>
#include <quorate/sim/detail/network.hpp>
#include <quorate/sim/detail/oracles.hpp>
#include <quorate/sim/detail/services.hpp>
#include <quorate/sim/detail/session_clients.hpp>
#include <quorate/sim/detail/shadow.hpp>
#include <quorate/sim/detail/strike.hpp>
#include <quorate/time.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::sim {

/// How changes of the membership ended.
struct change_counts {
    std::uint64_t done = 0;
    std::uint64_t refused = 0;
    std::uint64_t given_up = 0;  ///< a new voter did not catch up
    std::uint64_t unknown = 0;   ///< the leader was lost
    std::uint64_t skipped = 0;   ///< the simulator could not make a system for other voters
};

/// What runs of fleets have reached.
struct fleet_counts {
    std::uint64_t created = 0;
    std::uint64_t moved = 0;
    std::uint64_t destroyed = 0;
    std::uint64_t dropped = 0;       ///< replicas
    std::uint64_t orphans = 0;       ///< replicas that the operator had to drop
    std::uint64_t rests = 0;         ///< of a replica, before the faults ended
    std::uint64_t long_rests = 0;    ///< idle periods beyond the long timers
    std::uint64_t cleanings = 0;     ///< runs of a host that cleaned its log
    std::uint64_t small_states = 0;  ///< inspected logs of replicas that had their snapshot
    std::uint64_t state_files = 0;   ///< ... or needed a file
    std::uint64_t refusals = 0;      ///< writes that got queue_full
    std::uint64_t stops = 0;         ///< graceful ones, of a host
    std::uint64_t hung_disks = 0;    ///< that the other hosts had to do without
    std::uint64_t slow_disks = 0;    ///< likewise

    using counter = std::pair<std::string_view, std::uint64_t fleet_counts::*>;
    static constexpr std::array<counter, 14> counters() {
        return {{{"groups created", &fleet_counts::created},
                 {"groups moved", &fleet_counts::moved},
                 {"groups destroyed", &fleet_counts::destroyed},
                 {"replicas deleted", &fleet_counts::dropped},
                 {"leftover replicas deleted by the operator", &fleet_counts::orphans},
                 {"idle replicas that paused heartbeats", &fleet_counts::rests},
                 {"long idle periods", &fleet_counts::long_rests},
                 {"host processes that reclaimed log space", &fleet_counts::cleanings},
                 {"replicas with their snapshot inside the log", &fleet_counts::small_states},
                 {"replicas with their snapshot in a file", &fleet_counts::state_files},
                 {"writes rejected under overload", &fleet_counts::refusals},
                 {"graceful host shutdowns", &fleet_counts::stops},
                 {"hung disks", &fleet_counts::hung_disks},
                 {"slow disks", &fleet_counts::slow_disks}}};
    }
};

/// What runs have seen. A run that met no faults proves nothing, so the totals matter as much as
/// the verdict.
struct report {
    std::string violation;    ///< empty: no oracle objects
    std::uint64_t trace = 0;  ///< of one run: equal only if everything went the same way
    std::uint64_t events = 0;
    std::uint64_t elections = 0;
    std::uint64_t kills = 0;
    std::uint64_t power_losses = 0;
    std::array<std::uint64_t, fault_kinds> struck{};  ///< faults that hit something
    network_counts network;
    client_totals clients;
    session_totals sessions;
    change_counts changes;
    snapshot_counts snapshots;
    repair_counts repairs;
    duration virtual_time{};
    std::uint64_t runs = 1;
    std::uint64_t counted = 0;  ///< runs that did enough to count
    direct_writes direct{};
    aged_read_counts aged_reads{};
    fleet_counts fleet{};
    witness_counts witnesses{};

    /// Why this run proves little; empty if it counts.
    std::string too_little() const {
        std::uint64_t faults = 0;
        for (auto n : struck) faults += n;
        if (clients.acknowledged < 20) return "few writes were acknowledged";
        if (clients.reads < 5) return "few reads were answered";
        if (elections < 2) return "the leader never changed";
        if (faults == 0) return "no fault was injected";
        return {};
    }

    /// Adds the numbers of other runs.
    report& operator+=(report const& r) {
        if (violation.empty()) violation = r.violation;
        events += r.events;
        elections += r.elections;
        kills += r.kills;
        power_losses += r.power_losses;
        for (std::size_t i = 0; i < fault_kinds; ++i) struck[i] += r.struck[i];
        network.sent += r.network.sent;
        network.lost += r.network.lost;
        network.duplicated += r.network.duplicated;
        network.straggled += r.network.straggled;
        network.refused += r.network.refused;
        network.connections += r.network.connections;
        clients.acknowledged += r.clients.acknowledged;
        clients.rejected += r.clients.rejected;
        clients.unknown += r.clients.unknown;
        clients.reads += r.clients.reads;
        clients.reads_failed += r.clients.reads_failed;
        sessions.writes += r.sessions.writes;
        sessions.tries += r.sessions.tries;
        changes.done += r.changes.done;
        changes.refused += r.changes.refused;
        changes.given_up += r.changes.given_up;
        changes.unknown += r.changes.unknown;
        changes.skipped += r.changes.skipped;
        snapshots.made += r.snapshots.made;
        snapshots.installed += r.snapshots.installed;
        repairs.begun += r.repairs.begun;
        repairs.ended += r.repairs.ended;
        repairs.refused += r.repairs.refused;
        direct += r.direct;
        aged_reads.all += r.aged_reads.all;
        aged_reads.unchecked += r.aged_reads.unchecked;
        for (auto const& c : fleet_counts::counters()) fleet.*c.second += r.fleet.*c.second;
        for (auto const& c : witness_counts::counters())
            witnesses.*c.second += r.witnesses.*c.second;
        virtual_time += r.virtual_time;
        runs += r.runs;
        counted += r.counted;
        return *this;
    }
    /// The sum of no runs.
    static report none() {
        report r;
        r.runs = 0;
        return r;
    }
};

/// A few lines for people.
inline std::string describe(report const& r) {
    auto const n = [](std::uint64_t v) { return std::to_string(v); };
    auto out =
        "What the simulation exercised (these counts are not errors):\n  simulated runs " +
        n(r.runs) + ", with enough writes, reads and faults to count " + n(r.counted) +
        "; events " + n(r.events) + ", seconds of virtual time " +
        n(static_cast<std::uint64_t>(r.virtual_time / std::chrono::seconds{1})) + "\n  elections " +
        n(r.elections) + ", process kills " + n(r.kills) + ", power losses " + n(r.power_losses) +
        ", connections " + n(r.network.connections) + ", refused " + n(r.network.refused) +
        "\n  messages sent " + n(r.network.sent) + ", lost " + n(r.network.lost) + ", duplicated " +
        n(r.network.duplicated) + ", late " + n(r.network.straggled) + "\n  writes acknowledged " +
        n(r.clients.acknowledged) + ", rejected " + n(r.clients.rejected) + ", unknown " +
        n(r.clients.unknown) + "; reads " + n(r.clients.reads) + ", failed " +
        n(r.clients.reads_failed) +
        (r.sessions.tries == 0 ? ""
                               : "; in sessions " + n(r.sessions.writes) + " writes in " +
                                     n(r.sessions.tries) + " attempts") +
        "\n  membership changes done " + n(r.changes.done) + ", abandoned " +
        n(r.changes.given_up) + ", unknown " + n(r.changes.unknown) + ", refused " +
        n(r.changes.refused) + "; snapshots made " + n(r.snapshots.made) + ", received " +
        n(r.snapshots.installed) + "\n  damaged logs repaired " + n(r.repairs.ended) + " of " +
        n(r.repairs.begun) + ", refused " + n(r.repairs.refused) +
        "\n  reads that accept stale data up to an age " + n(r.aged_reads.all) +
        ", unchecked as no write preceded them " + n(r.aged_reads.unchecked) +
        "\n  asynchronous (O_DIRECT) disk writes exercised, with faults injected on purpose:";
    for (auto const& [name, count] : direct_writes::counters())
        out += "\n    " + std::string{name} + " " + n(r.direct.*count);
    if (r.changes.skipped != 0)
        out += "\n  membership changes skipped " + n(r.changes.skipped) +
               ": the simulator cannot make this quorum type for other voters; give the subject a "
               "draw_system, or the type a renamed or from_tree";
    if (r.fleet.created != 0) {
        out += "\n  exercised on hosts with many Raft groups (not errors):";
        for (auto const& [name, count] : fleet_counts::counters())
            out += "\n    " + std::string{name} + " " + n(r.fleet.*count);
    }
    if (r.witnesses.blanks != 0) {
        out += "\n  exercised with witnesses (not errors):";
        for (auto const& [name, count] : witness_counts::counters())
            out += "\n    " + std::string{name} + " " + n(r.witnesses.*count);
    }
    out += "\n  faults injected on purpose (A and B stand for any nodes):";
    for (std::size_t i = 0; i < fault_kinds; ++i)
        out += "\n    " + std::string{fault_names[i].name} + " " + n(r.struck[i]) + " (" +
               std::string{fault_names[i].story} + ")";
    return out;
}

}  // namespace quorate::inline v1::sim

#endif
