// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Fleets in which every host has a catalog.

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <support/seeds.hpp>
#include <vector>
#include "catalog_checks.hpp"
#include "catalog_combined_run.hpp"
#include "catalog_run.hpp"

BOOST_AUTO_TEST_SUITE(sim_catalog)

namespace {

using namespace quorate_test::cataloged;

constexpr duration for_long = std::chrono::hours{1};

/// One run for each 25 seeds of the other simulations.
std::uint64_t runs() {
    return (test::from_environment("QUORATE_SEEDS", test::seeds_by_default) + 24) / 25;
}

/// A host with a replica of the group, but not the catalog's leader.
std::size_t other_member(checked_fleet& f, std::uint64_t number) {
    auto const all = f.group(number).replicas();
    return all.back() == f.catalog_leader() ? all.front() : all.back();
}

/// Work of a catalog. `begin` brings a new fleet to the moment at which it starts.
struct operation {
    char const* name;
    layout hosts;
    void (*begin)(checked_fleet&);
};
enum class blow : std::uint8_t { kill, power_loss, partition, loss_for_good };

/// A step is a change of any host's files, or of any replica's store.
class interrupted_run : public checked_fleet {
public:
    interrupted_run(operation const& o, std::uint64_t seed) : checked_fleet{seed, o.hosts} {
        o.begin(*this);
        has_clients = false;
        had_catalog_ = has_catalog() && backups.size() == 1;
        for (std::size_t n = 1; n <= size(); ++n) at(n).disk.faults.crash_after = UINT32_MAX;
    }
    /// False if the work ends before that step.
    bool run_to(std::uint64_t step) {
        for (; step != 0; --step)
            if (!run_while(2 * dead_after,
                           [this, before = progress()] { return progress() != before; }))
                return false;
        return true;
    }
    void strike(blow what) {
        has_clients = true;
        auto const n = catalog_leader();
        if (what == blow::partition) return split(only(n), dice.between({}, seconds{4}));
        if (what != blow::loss_for_good)
            return crash(n, what == blow::kill ? sim::crash::process : sim::crash::power,
                         dice.between({}, seconds{2}));
        lose(n);
        run_for(2 * dead_after);
        if (!has_catalog()) return replace_founder(n);
        for (std::size_t k = 1; k <= size(); ++k)
            if (fates[k].is_lost) set_host(k, host_state::gone);
    }

private:
    std::uint64_t progress() {
        auto sum = steps;
        for (std::size_t n = 1; n <= size(); ++n) sum -= at(n).disk.faults.crash_after;
        return sum;
    }
    /// A new catalog has only one voter at first, and its survey waits for all hosts.
    void replace_founder(std::size_t n) {
        if (had_catalog_) oracle().fail("O38: the catalog does not survive the loss of its leader");
        give_up_requests();
        await_requests();
        if (catalog_leader() != n) set_host(n, host_state::gone);
        else rebuild({}, backups.back(), true);
        await_requests();
        for (std::uint64_t number = 1; number <= plan.groups; ++number)
            if (!wishes[number].must_end) create(number);
    }

    bool had_catalog_ = false;
};

/// Crashes the catalog's leader at a sample of the steps, or with QUORATE_LONG at each one.
void sweep(operation const& o) {
    auto const seed = test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const only = test::from_environment("QUORATE_SEED", 0);
    std::uint64_t const stride =
        test::from_environment("QUORATE_LONG", 0) != 0 ? 1 : 41 * test::stride;
    std::uint64_t count = 0;
    for (auto i = only != 0 ? only : 1 + stride / 8; only == 0 || i == only; i += stride, ++count) {
        interrupted_run f{o, seed};
        if (!f.run_to(i / 4) && !f.failed()) break;
        f.strike(static_cast<blow>(i % 4));
        auto const failure = f.finish();
        BOOST_REQUIRE_MESSAGE(failure.empty(), "\n" << failure
                                                    << "\nreplay this test with QUORATE_FIRST_SEED="
                                                    << seed << " QUORATE_SEED=" << i);
    }
    BOOST_TEST_MESSAGE(o.name << ": " << count << " crashes");
    BOOST_TEST(count + only != 0U);
}

/// Repeats the run up to its last experiment, and returns the story of that.
std::string replay_last_experiment(std::uint64_t seed, combined_run const& original) {
    combined_run again{seed};
    again.replayed = original.experiments;
    auto const story = again.run();
    BOOST_TEST((again.last_damage == original.last_damage));
    return codecs::concat({"\n", again.oracle().violation(), "\n  ",
                           story.substr(story.find("the experiment begins"))});
}

/// A fleet that has settled, and must do so again at the end of the test.
struct settled_fleet : checked_fleet {
    explicit settled_fleet(layout const& l) : checked_fleet{1, l} {
        BOOST_REQUIRE_MESSAGE(settle(), failure());
    }
    void end() {
        calm();
        starts_at = {};
        BOOST_TEST(finish() == "");
    }
    void stop(std::size_t n) { crash(n, sim::crash::power, for_long); }
    /// The hosts that have, or that lack, a replica of the catalog.
    std::vector<node_id> hosts_with_catalog(bool has) {
        auto all = sim::first_ids(size());
        auto const& rule = newest_catalog().oracle->committed_configuration()->now;
        std::erase_if(all, [&](node_id id) { return has_host(rule, id.value) != has; });
        return all;
    }
};

}  // namespace

// (rule: new-catalogs-survey-first)
BOOST_AUTO_TEST_CASE(an_empty_host_that_is_cut_off_rebuilds_no_catalog_alone) {
    BOOST_TEST(catalog_run{2000411}.run() == "");
}

BOOST_AUTO_TEST_CASE(random_runs_lose_nothing_and_settle) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    auto const first = only != 0 ? only : test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const count = only != 0 ? 1 : runs();
    tally sum;
    for (auto seed = first; seed < first + count; ++seed) {
        BOOST_TEST_CHECKPOINT("seed " << seed);
        catalog_run r{seed};
        auto const failure = r.run();
        BOOST_TEST(failure.empty(), "\n" << failure << "\nreplay with: QUORATE_SEED=" << seed
                                         << " simulation --run_test='sim_catalog/random*'");
        for (auto const& [what, times] : r.reached) sum[what] += times;
    }
    for (auto const& [what, times] : sum) BOOST_TEST_MESSAGE(what << ": " << times);
    // A run that did nothing proves nothing.
    if (count < 40) return;
    for (auto const* const what :
         {"adoptions", "changes judged by the true state", "disks wiped", "forced rebuilds",
          "full hosts", "groups grown", "groups shrunk", "leaders moved", "long absences",
          "new disks joined", "rebuilds without some hosts", "replicas replaced"})
        BOOST_TEST(count / 40 <= sum[what],
                   what << ": " << sum[what] << " in " << count << " runs");
}

BOOST_AUTO_TEST_CASE(combined_faults_refute_no_claim_and_weaken_no_group) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    auto const first = only != 0 ? only : test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const count = only != 0 ? 1 : runs();
    tally sum;
    for (auto seed = first; seed < first + count; ++seed) {
        BOOST_TEST_CHECKPOINT("seed " << seed);
        combined_run r{seed};
        auto failure = r.run();
        if (r.is_refuted) failure += replay_last_experiment(seed, r);
        BOOST_TEST(failure.empty(), "\n" << failure << "\nreplay with: QUORATE_SEED=" << seed
                                         << " simulation --run_test='sim_catalog/combined*'");
        for (auto const& [what, times] : r.reached) sum[what] += times;
        sum["experiments"] += r.experiments;
    }
    for (auto const& [what, times] : sum) BOOST_TEST_MESSAGE(what << ": " << times);
    if (count < 40) return;
    for (auto const* const what :
         {"catalogs restored", "claims tested", "claims withdrawn in time", "hosts full",
          "hosts in a crash loop", "hosts slow to receive", "second catalogs",
          "starts with single copies", "writes found in two zones"})
        BOOST_TEST(count / 40 <= sum[what],
                   what << ": " << sum[what] << " in " << count << " runs");
}

// A repair splits four votes evenly, or moves a needed vote to a further zone.
BOOST_AUTO_TEST_CASE(combinations_that_have_left_a_group_weaker_pass) {
    for (std::uint64_t const seed : {70U, 82U, 973U}) BOOST_TEST(combined_run{seed}.run() == "");
}

// A full host and a dead one stop several groups, which are then repaired on a spare host.
BOOST_AUTO_TEST_CASE(the_loss_of_a_spare_host_is_not_blamed_for_groups_that_had_stopped) {
    BOOST_TEST(combined_run{20019}.run() == "");
}

// (rule: one-failure-margin)
BOOST_AUTO_TEST_CASE(hosts_that_refuse_each_other_refute_no_claim) {
    struct scene : margin_fleet {
        scene() : margin_fleet{1, {.hosts = 3}} {
            has_clients = false;
            BOOST_REQUIRE(settle());
            auto const leader = catalog_leader();
            auto const other = leader % 3 + 1;
            auto const needed_by = [&](std::size_t n) {
                return catalog(leader).status().hosts.at(n - 1).needed_by;
            };
            disturb(for_long);
            net().reject(other, other % 3 + 1, now() + for_long);
            run_for(timeouts(8));
            BOOST_TEST(needed_by(leader) == groups().size() + 1);
            check_claims(leader, {});
            net().calm();
            BOOST_TEST(poll(timeouts(20), [&] { return needed_by(leader) == 0; }));
        }
    };
    BOOST_TEST(scene{}.failure() == "");
}

BOOST_AUTO_TEST_CASE(an_experiment_in_a_child_process_equals_its_replay) {
    combined_run r{1};
    BOOST_TEST(r.run() == "");
    BOOST_REQUIRE(r.last_damage.has_value());
    replay_last_experiment(1, r);
}

// A snapshot's transfer is overtaken by the log, and a wiped host is asked for a replica early.
BOOST_AUTO_TEST_CASE(seeds_that_have_found_rare_bugs_pass) {
    for (std::uint64_t const seed : {839U, 1404U, 818U, 1355U})
        BOOST_TEST(catalog_run{seed}.run() == "");
}

// A wiped host is readmitted after a long pause, and another is replaced while messages are lost.
BOOST_AUTO_TEST_CASE(wiped_hosts_return_neither_too_late_nor_too_early) {
    for (std::uint64_t const seed : {2000437U, 2000721U}) BOOST_TEST(catalog_run{seed}.run() == "");
}

BOOST_AUTO_TEST_CASE(leader_crashes_while_founding) {
    sweep({"founding", {.listed = 4}, [](checked_fleet&) {}});
}
BOOST_AUTO_TEST_CASE(leader_crashes_while_adopting) {
    sweep({"adoption", {.listed = 0, .groups = 0}, [](checked_fleet& f) {
               f.create_on(sim::majority_among({{1}, {2}, {3}}));
               f.create_on(sim::majority_among({{2}, {3}, {4}}));
               f.await_requests();
               f.check_service();
               f.adopt(1);
           }});
}
BOOST_AUTO_TEST_CASE(leader_crashes_while_creating) {
    sweep({"creation", {.groups = 0}, [](checked_fleet& f) {
               f.settle();
               f.create(1);
               f.create(2);
           }});
}
BOOST_AUTO_TEST_CASE(leader_crashes_while_destroying) {
    sweep({"destruction", {}, [](checked_fleet& f) {
               f.settle();
               f.destroy(1);
               f.destroy(2);
           }});
}
BOOST_AUTO_TEST_CASE(leader_crashes_while_moving) {
    sweep({"move", {.hosts = 5}, [](checked_fleet& f) {
               f.settle();
               f.set_host(f.catalog_leader(), host_state::draining);
           }});
}
BOOST_AUTO_TEST_CASE(leader_crashes_while_repairing_a_dead_host) {
    sweep({"repair",
           {.hosts = 6, .listed = 6, .groups = 1, .replicas = 5, .catalog_replicas = 5},
           [](checked_fleet& f) {
               f.settle();
               f.lose(other_member(f, 1));
           }});
}
BOOST_AUTO_TEST_CASE(leader_crashes_while_repairing_a_wiped_host) {
    sweep({"readmission",
           {.hosts = 5, .listed = 5, .groups = 1, .replicas = 5, .catalog_replicas = 5},
           [](checked_fleet& f) {
               f.settle();
               f.wipe(other_member(f, 1));
           }});
}
// Only the backup says that group 2, of which host 4 still has a replica, was destroyed.
BOOST_AUTO_TEST_CASE(leader_crashes_while_rebuilding) {
    sweep({"rebuild", {.listed = 4, .replicas = 4}, [](checked_fleet& f) {
               f.settle();
               f.crash(4, sim::crash::power, for_long);
               f.destroy(2);
               f.await_requests();
               f.take_backup();
               f.await_requests();
               f.rebuild(slot_set{0b1000}, f.backups.back(), true, f.catalog_leader());
               f.fates[4].state = host_state::gone;
               f.starts_at[4] = f.now() + seconds{2};
           }});
}

BOOST_AUTO_TEST_CASE(groups_serve_and_restart_while_the_catalog_has_no_quorum) {
    settled_fleet f{{.hosts = 5, .listed = 5, .replicas = 5}};
    auto const hosts = f.hosts_with_catalog(true);
    for (auto const n : f.serving()) f.crash(n, sim::crash::power, {});
    f.stop(hosts[0].value);
    f.stop(hosts[1].value);
    f.check_service();
    f.create(3);
    f.run_for(2 * dead_after);
    BOOST_TEST((!f.is_idle() && f.group(3).replicas().empty()));
    f.end();
}

// (rule: live-before-the-first-entry)
BOOST_AUTO_TEST_CASE(a_silent_first_attempt_does_not_become_a_second_group) {
    settled_fleet f{{.groups = 0, .replicas = 1}};
    for (std::uint64_t number = 1; number <= 6; ++number) {
        f.create(number);
        BOOST_REQUIRE(f.run_while(seconds{5}, [&] { return !f.group(number).replicas().empty(); }));
        auto const first = f.group(number).replicas().front();
        f.run_for((static_cast<int>(number) - 1) * milliseconds{25});
        f.split(only(first), dead_after);
        f.run_for(dead_after + stable_after);
    }
    f.end();
}

BOOST_AUTO_TEST_CASE(a_host_that_was_declared_gone_deletes_what_was_destroyed_or_moved) {
    settled_fleet f{{.listed = 4, .groups = 4, .snapshot_log_bytes = 256}};
    auto const n = other_member(f, 1);
    f.stop(n);
    f.destroy(1);
    f.await_requests();
    f.set_host(n, host_state::gone);
    f.settle();
    for (auto const each : f.serving()) f.crash(each, sim::crash::power, {});
    f.run_for(5 * dead_after);
    f.fates[n].state = host_state::gone;
    f.create(1);
    f.end();
    BOOST_TEST(f.at(n).node->groups().empty());
}

BOOST_AUTO_TEST_CASE(a_silent_host_counts_as_gone_only_when_its_replicas_are_replaced) {
    for (std::size_t const hosts : {3U, 4U}) {
        settled_fleet f{{.hosts = hosts, .listed = hosts, .remove_after = 3 * dead_after}};
        auto const is_listed = [&, n = other_member(f, 1)] {
            auto const all = f.catalog(f.catalog_leader()).status().hosts;
            return std::ranges::any_of(all, [&](catalog_host const& h) {
                return h.id.value == n && h.state != host_state::gone;
            });
        };
        f.stop(other_member(f, 1));
        f.run_for(2 * dead_after);
        BOOST_TEST(is_listed());
        f.run_for(3 * dead_after);
        BOOST_TEST(is_listed() == (hosts == 3));
        BOOST_TEST(f.failure() == "");
    }
}

// Host 4 comes in place of host 2, and group 3 is created before host 2 counts as dead.
// (rule: autopilot-keeps-roles)
BOOST_AUTO_TEST_CASE(a_group_that_was_created_while_a_server_was_silent_gets_its_witness) {
    checked_fleet f{1, {.witnesses = only(3), .dead_after = seconds{7}}};
    f.starts_at[4] += for_long;
    BOOST_REQUIRE_MESSAGE(f.settle(), f.failure());
    f.lose(2);
    f.starts_at[4] = {};
    f.run_for(seconds{3});
    f.create(3);
    f.await_requests();
    auto const votes = [&](std::size_t n) {
        auto const* const c = f.group(3).oracle().committed_configuration();
        return c && !c->goal && has_host(c->now, n);
    };
    BOOST_REQUIRE(f.poll(seconds{2}, [&] { return votes(2); }));
    f.await("the witness", [&] { return votes(3); });
    BOOST_TEST((votes(1) && !votes(2) && votes(4)));
    BOOST_TEST(f.finish() == "");
}

// (rule: catalog-passes-limits)
BOOST_AUTO_TEST_CASE(full_hosts_record_a_destruction) {
    settled_fleet f{{.hosts = 3}};
    for (auto const n : f.serving()) {
        f.fates[n].is_full = true;
        f.crash(n, sim::crash::process, {});
    }
    f.destroy(1);
    f.destroy(2);
    BOOST_REQUIRE(f.poll(seconds{3}, [&] { return f.is_idle(); }));
    f.end();
}

// The backup says that group 1 is being created. Its only replica is on a host that is down.
// (rule: new-catalogs-survey-first)
BOOST_AUTO_TEST_CASE(a_restored_catalog_waits_for_the_host_of_a_group_that_has_gone_live) {
    settled_fleet f{{.groups = 0}};
    auto const n = f.hosts_with_catalog(false).front();
    f.create_on(sim::majority_among({n}));
    BOOST_REQUIRE(f.run_while(seconds{5}, [&] { return f.group(1).started(n.value); }));
    f.crash(n.value, sim::crash::process, seconds{1});
    f.take_backup();
    f.settle();
    f.check_service();
    f.rebuild({}, f.backups.back(), true, 1);
    BOOST_REQUIRE(f.run_while(seconds{5}, [&] { return f.catalogs.size() == 2; }));
    f.stop(n.value);
    f.run_for(stable_after);
    f.create(1, 1);
    f.run_for(3 * dead_after);
    BOOST_TEST((f.catalog(1).status().phase == catalog_phase::surveying));
    f.end();
}

BOOST_AUTO_TEST_CASE(a_founder_that_crashes_before_its_first_commit_keeps_the_backup) {
    settled_fleet f{{.hosts = 3}};
    f.destroy(2);
    f.await_requests();
    f.take_backup();
    f.await_requests();
    f.rebuild({}, f.backups.back(), true, 1);
    BOOST_REQUIRE(f.run_while(seconds{5}, [&] { return f.catalogs.size() == 2; }));
    f.crash(1, sim::crash::power, {});
    f.settle();
    f.create(2);
    f.end();
}

// The group is recorded as live, so no request would create it again.
BOOST_AUTO_TEST_CASE(a_restored_catalog_writes_a_first_entry_that_is_still_missing) {
    settled_fleet f{{.groups = 0}};
    auto const n = f.hosts_with_catalog(false).front();
    f.create_on(sim::majority_among({n}));
    BOOST_REQUIRE(f.run_while(seconds{5}, [&] { return f.group(1).started(n.value); }));
    auto const& log = f.newest_catalog().oracle->at(f.catalog_leader()).staged().log;
    BOOST_REQUIRE(
        f.run_while(seconds{5}, [&, before = log.size()] { return before < log.size(); }));
    f.stop(n.value);
    f.take_backup();
    f.await("the backup", [&] { return f.backups.size() == 2; });
    f.rebuild(only(n.value), f.backups.back(), true, 1);
    f.await("the catalog", [&] { return f.catalogs.size() == 2 && f.has_catalog(); });
    f.starts_at = {};
    f.run_for(dead_after);
    f.set_host(n.value, host_state::active);
    f.end();
}

// The old catalog has a leader again, which reaches only one host of the new one.
// (rule: hosts-obey-one-catalog)
BOOST_AUTO_TEST_CASE(a_former_catalog_does_not_win_its_hosts_back) {
    settled_fleet f{{.hosts = 5, .replicas = 5}};
    auto const old = f.hosts_with_catalog(true);
    auto const gone = only(old[0].value) | only(old[1].value);
    f.stop(old[0].value);
    f.stop(old[1].value);
    f.rebuild(gone, {});
    f.settle();
    f.split(gone | only(other_member(f, 1)), 2 * dead_after);
    auto const others = f.serving();
    f.starts_at = {};
    f.run_for(dead_after);
    BOOST_TEST(f.catalog(old[0].value).status().leader.value != 0U);
    for (auto const n : others) BOOST_TEST((f.catalog(n).status().uuid == f.newest_catalog().uuid));
    f.await("the switch", [&] { return f.has_catalog(); });
    f.run_for(stable_after);
    for (auto const id : old) f.set_host(id.value, host_state::active);
    f.end();
}

// (rule: one-command-one-cluster)
BOOST_AUTO_TEST_CASE(a_wiped_founder_that_reaches_only_an_empty_host_makes_no_second_catalog) {
    settled_fleet f{{.hosts = 5, .replicas = 5, .catalog_replicas = 5}};
    f.split(only(1) | only(2), 2 * dead_after);
    f.wipe(1);
    f.wipe(2);
    f.run_for(2 * dead_after);
    f.end();
}

// (rule: one-command-one-cluster)
BOOST_AUTO_TEST_CASE(listed_hosts_that_were_retired_and_return_empty_make_no_second_catalog) {
    settled_fleet f{{.listed = 1}};
    f.set_host(1, host_state::draining);
    f.settle();
    f.stop(1);
    f.set_host(1, host_state::gone);
    f.run_for(5 * dead_after);
    BOOST_TEST(f.at(2).node->status().links.size() == 2U);
    f.wipe(1);
    f.end();
}

// A silent host leaves the groups without a quorum, but the next wipe would still be too early.
// (rule: ready-after-the-admission)
BOOST_AUTO_TEST_CASE(a_rolling_wipe_that_waits_for_each_host_loses_nothing) {
    settled_fleet f{{.hosts = 5, .groups = 5, .catalog_replicas = 5}};
    for (std::size_t n = 1; n <= f.size(); ++n) {
        f.wipe(n);
        f.split(only(n % f.size() + 1), dead_after + seconds{1});
        BOOST_REQUIRE_MESSAGE(
            f.run_while(seconds{60}, [&] { return f.is_serving(n) && !f.is_joining(n); }),
            f.failure());
        f.check();
    }
    f.end();
}

// (rule: ready-after-the-admission)
BOOST_AUTO_TEST_CASE(a_restarted_host_is_ready_only_with_the_groups_that_it_has_missed) {
    settled_fleet f{{.hosts = 3}};
    auto const await_readiness = [&](std::size_t n) {
        f.starts_at[n] = {};
        BOOST_REQUIRE(f.run_while(seconds{10}, [&] {
            return f.is_serving(n) && !f.at(n).node->status().is_catching_up;
        }));
    };
    f.stop(3);
    f.create(3);
    f.pause(true);
    f.await_requests();
    f.starts_at = {};
    f.run_for(dead_after);
    BOOST_TEST(f.at(3).node->status().is_catching_up);
    f.pause(false);
    await_readiness(3);
    f.await_requests();
    f.stop(2);
    f.check_service();
    f.stop(1);
    f.stop(3);
    await_readiness(2);  // without a catalog
    f.end();
}

// The host leads the catalog at first, and is the preferred leader of a group.
// (rule: half-dead-is-dead)
BOOST_AUTO_TEST_CASE(a_host_that_keeps_crashing_loses_its_replicas_or_else_its_leaderships) {
    for (std::size_t const hosts : {3U, 4U})
        for (auto const down : {milliseconds{0}, milliseconds{1000}}) {
            settled_fleet f{{.hosts = hosts, .listed = hosts, .groups = 4}};
            auto const n = f.catalog_leader();
            for (auto const end = f.now() + 8 * dead_after; f.now() < end;) {
                f.crash(n, sim::crash::power, down);
                f.run_for(down + stable_after);
            }
            for (std::uint64_t number = 1; number <= 4; ++number) {
                auto& g = f.group(number);
                BOOST_REQUIRE(g.leader() != 0);
                for (auto const& m : g.status(g.leader()).members)
                    BOOST_TEST((m.who.id.value != n || (hosts == 3 && m.priority == 0)));
            }
            f.end();
        }
}

// (rule: silence-halts-placement)
BOOST_AUTO_TEST_CASE(a_partition_moves_no_replica) {
    settled_fleet f{{.hosts = 5, .groups = 5}};
    auto const side = f.hosts_with_catalog(false);
    auto const before = f.changes;
    f.split(only(side[0].value) | only(side[1].value), 3 * dead_after);
    f.run_for(3 * dead_after);
    BOOST_TEST(f.changes == before);
    f.end();
}

// Host 4 has made its own group 1 before it joins, as a restore does.
BOOST_AUTO_TEST_CASE(a_second_copy_stays_suspended_across_a_restart_until_it_is_chosen) {
    sim::witness ignored{0};
    checked_fleet f{1, {.groups = 1}};
    f.has_clients = false;
    f.starts_at[4] += for_long;
    BOOST_REQUIRE(f.settle());
    f.group(1).oracle().report_to(ignored, {1});  // it cannot tell the two groups apart
    f.plan.listed = 0;
    BOOST_REQUIRE(f.start_all());
    auto const alone = sim::majority_among({{4}});
    f.at(4).node->async_create({1}, sim::members_of<first_member>({1}, alone), alone,
                               [](error_code) {});
    f.run_for(seconds{1});
    auto const copy = f.group(1).status(4).cluster;
    f.plan.listed = 3;
    for (bool const is_cut_off : {false, true}) {
        if (is_cut_off) f.split(only(4), dead_after);
        f.crash(4, sim::crash::power, {});
        f.run_for(dead_after);
        BOOST_TEST((f.is_serving(4) && !f.group(1).started(4)));
    }
    f.run_for(dead_after);
    f.catalog(2).handle().submit(
        {.what = cataloging::verb::choose_copy, .groups = {{1, 1}}, .hosts = {{4}}, .force = true},
        [](auto const&) {});
    f.run_for(2 * dead_after);
    BOOST_TEST(f.group(1).replicas().size() == 3U);
    for (auto const n : f.group(1).replicas()) BOOST_TEST((f.group(1).status(n).cluster == copy));
    BOOST_TEST(f.failure() == "");
}

BOOST_AUTO_TEST_SUITE_END()
