// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_CAMPAIGN_HPP
#define QUORATE_SIM_CAMPAIGN_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <optional>
#include <quorate/quorum_system.hpp>
#include <quorate/sim/detail/plan.hpp>
#include <quorate/sim/detail/replay.hpp>
#include <quorate/sim/detail/report.hpp>
#include <quorate/sim/detail/shrink.hpp>
#include <quorate/sim/detail/simulation.hpp>
#include <quorate/sim/detail/violation.hpp>
#include <ranges>
#include <stdexcept>
#include <string>
#include <type_traits>

namespace quorate::inline v1::sim {

/// Describes a run for people: its settings, and its strikes one by one.
inline std::string story(replay const& r, std::size_t nodes = 0) {
    auto const p = r.draw(nodes);
    auto out = "run " + to_string(r) + ": " + describe(p);
    for (auto const& s : p.strikes) out += "\n  " + to_string(s);
    return out;
}

/// A failing run, and the same cut down to as few faults as still make it fail.
struct finding {
    replay found;           ///< the run as it first failed
    replay least;           ///< what `to_string` of this names, replays it
    std::string violation;  ///< of `least`
    bool repeats = true;    ///< when run again, it went the same way
    std::size_t nodes = 0;  ///< as in `campaign`
};

/// Describes a finding for people: what the oracle says, and the run in which it says so.
inline std::string describe(finding const& f, std::size_t nodes = 0) {
    auto const out = f.violation + "\n" + story(f.least, nodes != 0 ? nodes : f.nodes);
    if (f.repeats) return out;
    return out +
           "\nThis run behaved differently when repeated, so only running all seeds again "
           "reproduces it.\nCheck your state machine and workload for a dependence on a static "
           "variable, the time or a memory address.";
}

/// Runs seeds, one after the other, until an oracle objects. The failing run is then cut down, and
/// `failed` holds the result.
struct campaign {
    /// At most this many runs to cut a failing run down; 0: it stays as it is.
    std::size_t shrink_runs = 400;
    report sum = report::none();
    std::optional<finding> failed{};
    planner draws = plan::draw;
    bool with_witnesses = false;  ///< `go` runs each seed's plan with witnesses
    std::size_t nodes = 0;        ///< the number of members, if each run is given its quorum system

    /// Whether no oracle objected, and at least half of the runs did enough to prove something.
    bool passed() const { return !failed && sum.runs != 0 && sum.runs <= 2 * sum.counted; }

    /// `run(replay)` gives a report; `progress(campaign const&)` is called after each run.
    template <class Run, class Progress>
    void go(std::uint64_t first, std::uint64_t seeds, Run&& run, Progress&& progress) {
        for (auto seed = first; seed < first + seeds && !failed; ++seed) {
            one(replay{.seed = seed, .draws = draws, .with_witnesses = with_witnesses}, run);
            progress(*this);
        }
    }
    /// One run.
    template <class Run>
    void one(replay const& r, Run&& run) {
        auto const seen = caught(run, r);
        sum += seen;
        if (!seen.violation.empty()) failed = least_of(r, seen, run);
    }

private:
    /// An exception of the machine is a finding, too.
    template <class Run>
    static report caught(Run&& run, replay const& r) {
        try {
            return run(r);
        } catch (std::exception const& e) {
            report thrown;
            thrown.violation = explained(std::string{"exception: "} + e.what());
            return thrown;
        }
    }
    template <class Run>
    finding least_of(replay const& r, report const& seen, Run&& run) const {
        auto const oracle = oracle_of(seen.violation);
        finding f{r, r, seen.violation, true, nodes};
        if (shrink_runs == 0) return f;
        auto const second = caught(run, r);
        f.repeats = second.violation == seen.violation && second.trace == seen.trace;
        if (!f.repeats) return f;
        auto const fails = [&](replay const& smaller) {
            auto const again = caught(run, smaller);
            bool const same = oracle_of(again.violation) == oracle;
            if (same) f.violation = again.violation;
            return same;
        };
        f.least = shrink(r, fails, shrink_runs, nodes);
        return f;
    }
};

/// Runs the seeds `first`, `first + 1`, ... of a subject; `progress` as in campaign::go. Each
/// run begins with a majority, or with the quorum type's `of`, for a drawn number of voters.
template <class Subject, class Progress>
    requires(!quorums::has_members<std::remove_cvref_t<Progress>>)
campaign run_seeds(std::uint64_t first, std::uint64_t seeds, Progress&& progress) {
    campaign c;
    c.go(
        first, seeds, [](replay const& r) { return basic_simulation<Subject>{r}.run(); }, progress);
    return c;
}
template <class Subject>
campaign run_seeds(std::uint64_t first, std::uint64_t seeds) {
    return run_seeds<Subject>(first, seeds, [](campaign const&) {});
}

/// Runs the seeds `first`, `first + 1`, ... of a subject, each beginning with `system`. To replay a
/// run, use `basic_simulation<Subject>{replay, system}`. Throws `std::invalid_argument` unless the
/// members of the system are the nodes 1, 2, 3, ...
template <class Subject, class Progress>
campaign run_seeds(std::uint64_t first, std::uint64_t seeds,
                   typename basic_simulation<Subject>::quorum_type const& system,
                   Progress&& progress) {
    auto const& members = system.members();
    auto const nodes = std::ranges::size(members);
    if (nodes == 0 || !std::ranges::is_permutation(members, first_ids(nodes)))
        throw std::invalid_argument{
            "quorate: run_seeds needs a quorum system whose members are the nodes 1, 2, 3, ..."};
    campaign c{.nodes = nodes};
    c.go(
        first, seeds,
        [&](replay const& r) {
            return basic_simulation<Subject>{r, system}.run();
        },
        progress);
    return c;
}
template <class Subject>
campaign run_seeds(std::uint64_t first, std::uint64_t seeds,
                   typename basic_simulation<Subject>::quorum_type const& system) {
    return run_seeds<Subject>(first, seeds, system, [](campaign const&) {});
}

}  // namespace quorate::inline v1::sim

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
