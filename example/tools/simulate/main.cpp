// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The kv machine in the simulated world: a thousand clusters under faults in seconds, each from a
// seed.

#include <unistd.h>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <iomanip>
#include <iostream>
#include <optional>
#include <quorate/service/process/flags.hpp>
#include <quorate/sim/campaign.hpp>
#include <string>
#include <string_view>
#include <tools/quoratectl/common/unused_flags.hpp>
#include <vector>
#include "fleet_simulation.hpp"
#include "kv_workload.hpp"
#include "session_workload.hpp"

#ifdef QUORATE_SEPARATE_COMPILATION
extern template quorate::sim::report quorate::sim::run_fleet<>(replay const&);
#endif

namespace {

using namespace quorate;

constexpr std::string_view usage =
    R"(simulate: runs the state machine of the server kv in simulated clusters with injected faults

Usage: simulate [--sessions | --fleet] [--witnesses] [--traces] [--seeds N] [--first SEED]
       simulate [--sessions | --fleet] [--traces] --run NAME

Each seed determines one run: a cluster of 1 to 7 nodes, and its faults.

)";

struct options {
    std::uint64_t first = 1;
    std::uint64_t seeds = 1000;
    bool traces = false;
    bool sessions = false;
    bool fleet = false;
    bool witnesses = false;
    bool version = false;
    std::optional<std::string> run_name;
    std::optional<sim::replay> only;

    sim::planner planner() const { return fleet ? sim::draw_fleet : sim::plan::draw; }
};

service::flag_table flags_of(options& o) {
    using service::assign_to, service::bounded_into;
    service::flag_table t;
    t.add({"--seeds", "N", "the number of simulations, each with its own random seed; default 1000",
           bounded_into(o.seeds, 1)});
    t.add({"--first", "SEED", "the seed of the first run; default 1", bounded_into(o.first, 0)});
    t.add({"--run", "NAME",
           "replays one run. NAME is a seed, such as 17, or the name that a failed run prints, "
           "such as 17:3,8:no_loss",
           [&o](auto const& flag, auto const& name) {
               return service::value_into(o.run_name.emplace())(flag, name);
           }});
    t.add({"--sessions", "", "simulates clients that use sessions for exactly-once writes",
           assign_to(o.sessions, true)});
    t.add({"--fleet", "",
           "simulates 3 to 5 hosts with many Raft groups instead of one kv cluster; the groups are "
           "also created, moved and destroyed",
           assign_to(o.fleet, true)});
    t.add(
        {"--witnesses", "",
         "makes some nodes of each cluster, or one host of a fleet, witnesses. The names of these "
         "runs begin with w, such as w17",
         assign_to(o.witnesses, true)});
    t.add({"--traces", "",
           "prints a hash of the events of each run. If two builds print different hashes, they "
           "behave differently",
           assign_to(o.traces, true)});
    t.add_version(o.version);
    return t;
}

int fail(std::string const& why) {
    std::cerr << "simulate: " << why << '\n';
    return 2;
}

sim::report run(sim::replay const& r, options const& o) {
    if (o.fleet) return sim::run_fleet(r);
    if (o.sessions) return sim::basic_simulation<simulate::session_subject>{r}.run();
    return sim::basic_simulation<simulate::kv_subject>{r}.run();
}

void print_trace(sim::replay const& r, sim::report const& seen) {
    std::cout << to_string(r) << " " << std::hex << std::setw(16) << std::setfill('0') << seen.trace
              << std::dec << " " << seen.events << "\n";
}

int replay_one(options const& o) {
    auto const seen = run(*o.only, o);
    if (o.fleet) std::cout << describe(sim::fleet_plan::draw(o.only->seed)) << "\n";
    std::cout << story(*o.only) << "\n" << describe(seen) << "\n";
    if (o.traces) print_trace(*o.only, seen);
    std::cout << (seen.violation.empty() ? "all checks passed" : seen.violation) << "\n";
    return seen.violation.empty() ? 0 : 1;
}

int run_all(options const& o) {
    auto const begin = std::chrono::steady_clock::now();
    auto const seconds = [&] {
        return std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count();
    };
    bool const shows = ::isatty(STDERR_FILENO) != 0;
    double shown = 0;
    auto const progress = [&](sim::campaign const& c) {
        if (!shows || seconds() < shown + 0.2) return;
        shown = seconds();
        std::cerr << "\r" << c.sum.runs << " of " << o.seeds << " seeds, "
                  << c.sum.clients.acknowledged << " writes acknowledged, " << c.sum.elections
                  << " elections " << std::flush;
    };
    sim::campaign c{.draws = o.planner(), .with_witnesses = o.witnesses};
    c.go(
        o.first, o.seeds,
        [&](sim::replay const& r) {
            auto const seen = run(r, o);
            if (o.traces) print_trace(r, seen);
            return seen;
        },
        progress);
    if (shows) std::cerr << "\r\033[K";
    if (o.traces && !c.failed) return 0;
    std::cout << describe(c.sum) << "\n";
    if (c.failed) {
        std::cout << "\n" << describe(*c.failed) << "\n";
        std::cout << "replay with: simulate " << (o.sessions ? "--sessions " : "")
                  << (o.fleet ? "--fleet " : "") << "--run '" << to_string(c.failed->least)
                  << "'\n";
        return 1;
    }
    if (!c.passed()) {
        std::cout << "no check failed, but too few simulations had enough writes, reads and faults "
                     "to prove anything; try more --seeds\n";
        return 1;
    }
    auto const virtual_seconds = std::chrono::duration<double>(c.sum.virtual_time).count();
    std::cout << "all checks passed; " << std::fixed << std::setprecision(1) << seconds() << " s, "
              << std::setprecision(0) << virtual_seconds / seconds() << " times real time\n";
    return 0;
}

}  // namespace

int main(int argc, char** argv) {
    options o;
    auto const flags = flags_of(o);
    bool wants_help = false;
    std::vector<std::string> const arguments(argv + 1, argv + argc);
    if (auto const bad = flags.parse(arguments, wants_help); !bad.empty()) return fail(bad);
    if (wants_help) std::cout << usage << flags.help();
    if (o.version) std::cout << service::version_line("simulate");
    if (wants_help || o.version) return 0;
    if (o.fleet && o.sessions) return fail("give --fleet or --sessions, not both");
    if (!o.run_name) return run_all(o);
    quoratectl::unused_flags{"simulate", arguments}.warn("--seeds,--first", "with --run");
    if (o.witnesses && !o.run_name->starts_with('w')) o.run_name = 'w' + *o.run_name;
    o.only = sim::parse_replay(*o.run_name, 0, o.planner());
    return o.only
               ? replay_one(o)
               : fail(
                     "--run: give a seed, such as 17, or the exact name that a failed run printed");
}
