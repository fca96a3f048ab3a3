// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Clusters that begin with existing data, and whose stores outlive their processes. Each run ends
// with `settle`, which compares every replica with the imported rows plus the committed commands.

#include <algorithm>
#include <boost/core/demangle.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <quorate/autopilot.hpp>
#include <quorate/sim/detail/simulation.hpp>
#include <string>
#include <support/seeds.hpp>
#include <type_traits>
#include <typeinfo>
#include <vector>
#include "drawn_kinds.hpp"
#include "stored_table.hpp"

BOOST_AUTO_TEST_SUITE(sim_existing_stores)

using namespace quorate;
using namespace std::chrono_literals;
namespace stored = quorate_test::stored;

namespace {

struct table_workload {
    static stored::table::command command(sim::random&, std::uint64_t number, std::size_t size) {
        return {number, std::string(size, 'x')};
    }
    using question = bool;
    static question ask(sim::random&) { return {}; }
    static std::uint64_t answer(stored::table const& t, question) { return t.sum(); }
};
template <class Machine>
struct table_subject : quorate_test::any_subject<sequential_terms> {
    using machine = Machine;
    using workload = table_workload;
};
using any_quorum = quorate_test::any_kind<sequential_terms>;

constexpr std::size_t importer = 2;
constexpr std::size_t joiner = 1;

/// The circumstances of a crash. Node 3 may be a witness or a learner.
struct setting {
    enum class layout : std::uint8_t { majority, witness, learner, flexible };
    static constexpr std::uint64_t count = 32;

    explicit setting(std::uint64_t n)
        : seed{n},
          members{static_cast<layout>(n % 4)},
          has_autopilot{n / 4 % 2 != 0},
          replaces_data{n / 8 % 2 != 0},
          has_machine_executor{n / 16 % 2 != 0} {}

    any_quorum quorum() const {
        if (members == layout::flexible) return flexible::of({.commit = 1, .elect = 3}, 1, 2, 3);
        return majority{sim::first_ids(members == layout::learner ? 2 : 3)};
    }
    sim::cluster_options options() const {
        sim::cluster_options o{.nodes = 3, .members = quorum().members().size()};
        o.core.election_timeout = 300ms;
        o.core.heartbeat_interval = 100ms;
        o.segment_bytes = 8U << 10U;
        o.snapshot_log_bytes = 600;
        if (members == layout::witness) o.witnesses.insert(2);
        if (has_machine_executor) o.machine = sim::latency{0ms, 3ms};
        o.import_from = {importer};
        o.replace_data = replaces_data;
        o.snapshots_on_demand = is_on_demand;
        return o;
    }

    std::uint64_t seed;
    layout members;
    bool has_autopilot;
    bool replaces_data;
    bool has_machine_executor;
    bool is_on_demand = false;
};

enum class phase : std::uint8_t {
    import,      ///< the importer, from its first start until all members have the data
    first_load,  ///< a joiner, in the same time
    later_load,  ///< a member that starts with an old state, until it has caught up
};

template <class Machine>
class crash_run {
public:
    using cluster = sim::basic_cluster<table_subject<Machine>>;
    cluster c;

    explicit crash_run(setting const& s) : c{s.seed, s.options(), s.quorum()}, setting_{s} {
        stored::fill_store(c.disk(importer), stored::imported_rows);
        if (s.replaces_data) stored::fill_store(c.disk(joiner), {7, 8, 9});
    }

    /// Returns false if the phase has fewer steps.
    bool run(phase when, std::uint64_t step, sim::crash kind) {
        auto victim = when == phase::import ? importer : joiner;
        if (when == phase::later_load) victim = leave_behind();
        auto const installed = c.oracle().snapshots.installed;
        c.crash_in_disk_job(victim, step, kind);
        catch_up();
        bool const has_crashed = c.disk_deaths(kind) != 0;
        if (!has_crashed && c.oracle().snapshots.installed == installed)
            c.oracle().fail("no snapshot was installed, so this run proves nothing");
        if (!c.failed()) c.settle(30s);
        return has_crashed;
    }
    void start(std::size_t n) {
        std::vector<first_member> list;
        for (std::size_t i = 1; i <= c.size(); ++i)
            list.push_back(
                {{i}, sim::network::address_of(i), 0, c.options().witnesses.contains(i - 1)});
        c.start_with(n, [&](auto& node, auto const& on_start) {
            using pilot_type = autopilot<typename cluster::node_type>;
            auto pilot = setting_.has_autopilot ? std::make_unique<pilot_type>(
                                                      node, autopilot_options{.stable_after = 1s})
                                                : nullptr;
            if (pilot) pilot->async_start(list, c.quorum(), on_start);
            else if (n == 3) node.async_join(on_start);
            else node.async_bootstrap(list, c.quorum(), on_start);
            return pilot;
        });
    }

private:
    /// Sometimes the power fails during the recovery from a killed process.
    void restart(std::size_t n) {
        auto& dice = c.world().dice();
        if (c.disk_deaths(sim::crash::power) < c.disk_deaths(sim::crash::process) &&
            dice.chance(1, 2))
            c.crash_in_disk_job(n, dice.below(40), sim::crash::power);
        start(n);
    }
    /// Restarts crashed nodes, and writes, until all have applied a new command.
    void catch_up() {
        auto const goal = std::max(c.oracle().committed(), log_index{2});
        for (auto const end = c.world().now() + 30s; !c.failed(); c.run_for(100ms)) {
            std::string lagging;
            for (std::size_t n = 1; n <= c.size(); ++n) {
                if (!c.alive(n)) restart(n);
                if (auto const s = c.status(n); c.gave_up(n) || s.applied <= goal)
                    lagging +=
                        codecs::concat({"\n  node ", n, ": ", sim::describe(s), "; ", s.text});
            }
            if (lagging.empty()) return;
            if (end < c.world().now()) c.oracle().fail("no progress:" + lagging);
            if (auto const leader = c.leader()) c.write(leader);
        }
    }
    /// Stops a server, and writes until the leader no longer has the entries that it needs.
    std::size_t leave_behind() {
        catch_up();
        auto const leader = c.leader();
        auto const server = leader == joiner ? importer : joiner;
        auto const victim = setting_.members == setting::layout::learner ? 3 : server;
        auto const last = c.status(victim).last_index;
        c.crash_now(victim, sim::crash::process);
        for (int i = 0; i < 100 && leader != 0 && c.status(leader).base <= last; ++i) {
            c.write(leader, 700);
            c.run_for(50ms);
        }
        return victim;
    }

    setting setting_;
};

/// Crashes a node in each file operation of the phase. With `is_fixed`, all runs are equal until
/// their crash. Otherwise the setting changes with each step. Returns the number of runs.
template <class Machine>
std::uint64_t crash_at_each_step(phase when, sim::crash kind, setting const& first, bool is_fixed) {
    std::uint64_t runs = 0;
    // Some settings need more steps than others.
    for (int misses = 0; misses < (is_fixed ? 1 : 4); ++runs) {
        auto const step = runs * test::stride;
        setting s{first.seed + (is_fixed ? 0 : 5 * step)};
        s.is_on_demand = first.is_on_demand;
        crash_run<Machine> r{s};
        misses = r.run(when, step, kind) ? 0 : misses + 1;
        BOOST_REQUIRE_MESSAGE(!r.c.failed(),
                              "QUORATE_FIRST_SEED=" << first.seed << ", step " << step
                                                    << (kind == sim::crash::power ? ", power" : "")
                                                    << (s.is_on_demand ? ", on demand: " : ": ")
                                                    << r.c.oracle().violation());
    }
    return runs;
}
/// QUORATE_LONG asks for all steps in each setting, or in QUORATE_SEEDS of them.
template <class Machine>
void sweep(phase when, bool is_on_demand) {
    bool const is_long = test::from_environment("QUORATE_LONG", 0) != 0;
    auto const seeds = is_long ? test::from_environment("QUORATE_SEEDS", setting::count) : 1;
    auto const first = test::from_environment("QUORATE_FIRST_SEED", 1);
    std::uint64_t runs = 0;
    for (auto seed = first; seed < first + std::min(seeds, setting::count); ++seed) {
        setting s{seed};
        s.is_on_demand = is_on_demand;
        for (auto const kind : {sim::crash::process, sim::crash::power})
            runs += crash_at_each_step<Machine>(when, kind, s, is_long);
    }
    BOOST_TEST_MESSAGE(runs << " runs");
}
template <class... Machine>
void sweep_each(phase when) {
    auto const both = [when]<class M>(std::type_identity<M>) {
        BOOST_TEST_INFO_SCOPE(boost::core::demangle(typeid(M).name()));
        sweep<M>(when, false);
        if (syncing_machine<M>) sweep<M>(when, true);
    };
    (both(std::type_identity<Machine>{}), ...);
}

template <class Machine>
sim::plan importing_plan(std::uint64_t seed, std::size_t nodes) {
    auto p = sim::plan::draw(seed, nodes);
    p.cluster.import_from = {1};
    p.cluster.snapshots_on_demand = syncing_machine<Machine> && seed % 3 != 0;
    p.cluster.snapshot_log_bytes = std::min<std::uint64_t>(p.cluster.snapshot_log_bytes, 4096);
    return p;
}
template <class Machine>
void run_seeds_of() {
    auto const first = test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const seeds = 1 + test::from_environment("QUORATE_SEEDS", test::seeds_by_default) / 8;
    for (auto seed = first; seed < first + seeds; ++seed) {
        sim::basic_simulation<table_subject<Machine>> run{
            {.seed = seed, .draws = importing_plan<Machine>, .with_witnesses = seed % 7 == 0},
            majority{sim::first_ids(seed % 2 == 0 ? 3 : 1 + seed % 5)}};
        stored::fill_store(run.world().disk(1), stored::imported_rows);
        auto const violation = run.run().violation;
        BOOST_TEST(violation.empty(),
                   "QUORATE_FIRST_SEED=" << seed << " QUORATE_SEEDS=1: " << violation);
    }
}

}  // namespace

// (rule: imports-precede-the-log)
BOOST_AUTO_TEST_CASE(an_importer_crashes_at_every_step) {
    sweep_each<stored::in_memory, stored::database, stored::in_place, stored::durable_in_place,
               stored::in_files>(phase::import);
}

BOOST_AUTO_TEST_CASE(every_member_gets_the_imported_data) {
    crash_run<stored::in_memory> r{setting{1}};
    r.run(phase::import, sim::disk_faults::never, sim::crash::process);
    BOOST_TEST(!r.c.failed(), r.c.oracle().violation());
}

BOOST_AUTO_TEST_CASE(a_joiner_crashes_at_every_step) {
    sweep_each<stored::in_memory, stored::database, stored::durable_in_place, stored::in_files>(
        phase::first_load);
}

// A case of its own, because a mutant's killer must be quick without optimization.
BOOST_AUTO_TEST_CASE(a_joiner_without_a_position_crashes_at_every_step) {
    sweep_each<stored::in_place>(phase::first_load);
}

// (rule: loads-in-place-restart)
BOOST_AUTO_TEST_CASE(a_lagging_member_crashes_at_every_step) {
    sweep_each<stored::durable_in_place, stored::in_place, stored::in_files, stored::database>(
        phase::later_load);
}

// (rule: initial-states-agree)
BOOST_AUTO_TEST_CASE(a_joiner_keeps_its_store_without_consent) {
    crash_run<stored::in_place> r{setting{0}};
    stored::fill_store(r.c.disk(joiner), {7, 8, 9});
    auto const page = r.c.disk(joiner).find("store/0");
    for (std::size_t n = 1; n <= r.c.size(); ++n) r.start(n);
    r.c.run_for(3s);
    BOOST_TEST((r.c.stop_reason(joiner) == errc::store_foreign));
    BOOST_TEST((r.c.disk(joiner).find("store/0") == page));
}

BOOST_AUTO_TEST_CASE(random_runs_with_a_database) { run_seeds_of<stored::database>(); }
BOOST_AUTO_TEST_CASE(random_runs_in_place) { run_seeds_of<stored::in_place>(); }
BOOST_AUTO_TEST_CASE(random_runs_in_place_with_a_position) {
    run_seeds_of<stored::durable_in_place>();
}

BOOST_AUTO_TEST_SUITE_END()
