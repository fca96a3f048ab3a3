// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Whole nodes with autopilots, on a manual clock. test/unit/piloting checks the decisions.
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/autopilot.hpp>
#include <quorate/node/lost_quorum.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <string>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_autopilot)

using namespace quorate_test;
using quorate::autopilot_action;
using quorate::autopilot_state;
using quorate::majority;
using quorate::levels::with_zones;

namespace {

constexpr auto stable_after = 500ms;
constexpr auto dead_after = 2s;
constexpr std::uint64_t server_count = 5;

bool contains(std::string const& text, std::string const& part) {
    return text.find(part) != std::string::npos;
}

struct leveled_counter : counter {
    void use_level(std::uint32_t to) { level = to; }
    std::uint32_t level = 0;
};

/// What must outlive the nodes.
struct belongings {
    std::array<std::vector<std::string>, server_count + 1> lines;
    test_disk second_disk;
};

/// The list has the voters 1 to 3. Nothing runs at first.
struct servers : belongings, basic_cluster<test_policies, leveled_counter> {
    using report = quorate::membership_report<majority>;

    servers() : basic_cluster{server_count} { listed.resize(3); }

    void list_spare() { listed.push_back({.id = {4}, .address = address(4), .spare = true}); }
    quorate::node_options<test_policies> options_of(std::uint64_t id) {
        auto o = options(id, *this);
        o.core.election_timeout = 300ms;
        o.observer.lines = &lines[id];
        return o;
    }
    void attach(std::uint64_t id) {
        auto own = settings;
        own.zone = zones[id];
        pilots[id].emplace((*this)[id], own);
    }
    /// Starts a server as at every start, on its usual disk unless another one is given.
    void launch(std::uint64_t id, test_disk* other = nullptr) {
        auto o = options_of(id);
        if (other) o.store.disk = other;
        if (other) o.snapshots.kept = &other->snapshots;
        make(id, std::move(o));
        attach(id);
        pilots[id]->async_start(listed, expect_success);
        settle();
    }
    void launch_listed() {
        for (auto const& m : listed) launch(m.id.value);
        BOOST_REQUIRE(until([&] { return all_are_admitted(); }));
    }
    /// Bootstraps the listed servers as a program without an autopilot does.
    void bootstrap_plainly() {
        for (auto const& m : listed) {
            make(m.id.value, options_of(m.id.value));
            auto& node = (*this)[m.id.value];
            if (!zones[m.id.value].empty()) BOOST_TEST(!node.announce_zone(zones[m.id.value]));
            if (m.id.value == 1) node.async_bootstrap(listed, expect_success);
            else node.async_join(expect_success);
        }
        BOOST_REQUIRE(until([&] { return all_are_admitted(); }));
    }
    void kill(std::uint64_t id) {
        pilots[id].reset();
        destroy(id);
        settle();
    }

    quorate::node_status status(std::uint64_t id) { return (*this)[id].status(); }
    bool is_ready(std::uint64_t id) { return quorate::service::why_not_ready(status(id)).empty(); }
    bool all_are_admitted() {
        for (std::uint64_t id = 1; id <= server_count; ++id)
            if (has(id) && !is_ready(id)) return false;
        return all_know_leader();
    }
    /// The status of the leader's autopilot; an empty one without a leader.
    quorate::autopilot_status plan() {
        return leader() == 0 ? quorate::autopilot_status{} : pilots[leader()]->status();
    }
    bool reaches(autopilot_state state) {
        return until([&] { return plan().state == state; });
    }
    std::uint64_t made(autopilot_action a) {
        return plan().changes_made[static_cast<std::size_t>(a)];
    }
    std::string note_on(std::uint64_t id) {
        for (auto const& s : plan().servers)
            if (s.id.value == id && !s.note.empty()) return s.note;
        return "";
    }
    bool has_logged(std::uint64_t id, std::string const& part) {
        return std::ranges::any_of(lines[id], [&](auto const& l) { return contains(l, part); });
    }
    /// Runs until the leader's configuration has exactly this text.
    bool becomes(std::string const& text) {
        return until([&] { return leader() != 0 && status(leader()).configuration == text; });
    }

    report look() {
        BOOST_REQUIRE(until([&] { return leader() != 0; }));
        outcome_of_call<report> r;
        (*this)[leader()].async_membership(r.handler());
        settle();
        BOOST_REQUIRE((r.calls == 1 && !r.ec));
        return r.value;
    }
    quorate::member_report member(std::uint64_t id) {
        for (auto const& m : look().members)
            if (m.what.who.id.value == id) return m;
        return {};
    }
    /// An operator's change.
    error_code change(quorate::wanted_membership<majority> const& wanted) {
        outcome_of_call<quorate::change_report> done;
        (*this)[leader()].async_change_membership(wanted, done.handler());
        BOOST_REQUIRE(until([&] { return done.calls != 0; }));
        return done.ec;
    }
    error_code set_level(std::uint32_t level) {
        auto wanted = look().wanted();
        wanted.level = level;
        return change(wanted);
    }
    /// All others become spares.
    error_code leave_sole_voter(std::uint64_t id) {
        auto wanted = look().wanted();
        wanted.quorum = majority::of(id);
        for (auto& m : wanted.members) m.spare = m.id.value != id;
        return change(wanted);
    }
    error_code set_paused(bool is_paused) {
        auto wanted = look().wanted();
        wanted.autopilot_paused = is_paused;
        return change(wanted);
    }
    void lead_at(std::uint64_t id) {
        if (leader() != id) (*this)[leader()].async_transfer_leadership({id}, [](error_code) {});
        BOOST_REQUIRE(until([&] { return leader() == id && all_know_leader(); }));
    }
    void add(std::uint64_t at, std::int64_t delta) {
        outcome_of_call<std::int64_t> done;
        (*this)[at].async_propose(delta, done.handler());
        BOOST_REQUIRE(until([&] { return done.calls != 0; }));
        BOOST_TEST(!done.ec, done.ec.message());
    }
    leveled_counter read(std::uint64_t at) {
        outcome_of_call<leveled_counter> done;
        (*this)[at].async_read([](leveled_counter const& c) { return c; }, done.handler());
        BOOST_REQUIRE(until([&] { return done.calls != 0; }));
        BOOST_TEST(!done.ec, done.ec.message());
        return done.value;
    }
    static void expect_success(error_code ec, quorate::start_report const& r) {
        BOOST_TEST(!ec, r.text);
    }

    std::vector<quorate::first_member> listed = list();
    quorate::autopilot_options settings{.stable_after = stable_after, .dead_after = dead_after};
    std::array<std::string, server_count + 1> zones;
    std::array<std::optional<quorate::autopilot<node_type>>, server_count + 1> pilots;
};

}  // namespace

// (rule: one-command-one-cluster)
BOOST_FIXTURE_TEST_CASE(the_first_start_needs_all_listed_servers, servers) {
    list_spare();
    zones = {"", "a", "b", "c", "a"};
    for (std::uint64_t id = 1; id <= 3; ++id) launch(id);
    BOOST_TEST(until([&] { return has_logged(1, "these do not answer: node 4 at node-4"); }));
    launch(4);
    pass(stable_after - 10ms);
    BOOST_TEST(!status(1).cluster);
    BOOST_REQUIRE(until([&] { return all_are_admitted(); }));
    BOOST_TEST(status(4).configuration == "majority of (1,2,3), spares {4}");
    BOOST_TEST(status(4).level == (1U | with_zones));
    for (std::uint64_t id = 1; id <= 4; ++id) BOOST_TEST(member(id).zone == zones[id]);

    auto const first = look().at;
    pass(dead_after);
    BOOST_TEST((look().at == first));
    BOOST_TEST((plan().state == autopilot_state::idle), plan().text);
    BOOST_TEST(plan().failures_survived == 1U);
    BOOST_TEST((status(leader()).autopilot->state == autopilot_state::idle));
    BOOST_TEST((status(follower()).autopilot->state == autopilot_state::standby));
}

// (rule: one-command-one-cluster) (rule: ready-after-the-admission)
BOOST_FIXTURE_TEST_CASE(each_disk_is_wiped_in_turn_as_soon_as_the_last_server_is_ready, servers) {
    launch_listed();
    auto const uuid = status(1).cluster;
    for (std::uint64_t id = 1; id <= 3; ++id) {
        add(leader(), 1);
        auto const old_store = member(id).what.who.store;
        kill(id);
        wipe(id);
        launch(id);
        BOOST_REQUIRE(until([&] { return is_ready(id); }));
        auto const now = look();
        BOOST_TEST((now.committed && !now.configuration.target));
        BOOST_TEST((member(id).votes && member(id).what.who.store != old_store));
        BOOST_TEST((status(id).cluster == uuid));
        BOOST_TEST(
            has_logged(leader(), "autopilot: decided to readmit node " + std::to_string(id)));
    }
    BOOST_TEST(read(1).value == 3);
}

// (rule: one-command-one-cluster)
BOOST_FIXTURE_TEST_CASE(a_founder_that_has_met_a_cluster_makes_no_second_one, servers) {
    launch_listed();
    for (std::uint64_t id = 1; id <= 3; ++id) {
        kill(id);
        wipe(id);
        launch(id);
        pass(stable_after / 2);
    }
    BOOST_TEST(until([&] { return has_logged(1, "restart this server to create an empty"); }));
    for (std::uint64_t id = 1; id <= 3; ++id) BOOST_TEST(!status(id).cluster);
}

BOOST_FIXTURE_TEST_CASE(a_former_store_returns_after_a_failed_mount, servers) {
    launch_listed();
    auto const first_store = member(3).what.who.store;
    kill(3);
    launch(3, &second_disk);
    BOOST_REQUIRE(until([&] { return all_are_admitted(); }));
    BOOST_TEST((member(3).what.who.store != first_store));
    add(leader(), 7);
    kill(3);
    launch(3);
    BOOST_REQUIRE(until([&] { return all_are_admitted(); }));
    BOOST_TEST((member(3).votes && member(3).what.who.store == first_store));
    BOOST_TEST(read(3).value == 7);
}

BOOST_FIXTURE_TEST_CASE(the_data_of_another_cluster_is_never_touched, servers) {
    auto const own_list = std::exchange(listed, {{{3}, address(3)}});
    launch(3, &second_disk);
    BOOST_REQUIRE(until([&] { return all_are_admitted(); }));
    add(3, 42);
    auto const foreign = status(3).cluster;
    kill(3);

    listed = own_list;
    launch_listed();
    lead_at(1);
    auto const before = status(1).configured_at;
    kill(3);
    launch(3, &second_disk);
    pass(2 * dead_after);
    BOOST_TEST((status(1).configured_at == before));
    BOOST_TEST(pilots[1]->status().needs_operator);
    BOOST_TEST((status(3).cluster == foreign));
    BOOST_TEST(read(3).value == 42);
}

// (rule: autopilot-never-worsens) (rule: autopilot-is-patient)
BOOST_FIXTURE_TEST_CASE(a_spare_takes_the_place_of_a_dead_voter_and_keeps_it, servers) {
    list_spare();
    launch_listed();
    lead_at(1);
    kill(3);
    pass(dead_after - 100ms);
    BOOST_TEST(member(3).votes);
    BOOST_TEST((plan().next == autopilot_action::replace), plan().text);
    BOOST_REQUIRE(becomes("majority of (1,2,4), spares {3}"));
    launch(3);
    pass(dead_after);
    BOOST_TEST(status(3).configuration == "majority of (1,2,4), spares {3}");
    BOOST_TEST(made(autopilot_action::replace) == 1U);
    BOOST_TEST(plan().failures_survived == 1U);
}

BOOST_FIXTURE_TEST_CASE(an_unlisted_server_joins_also_if_the_leader_is_unlisted, servers) {
    zones[4] = "west";
    launch_listed();
    launch(4);
    BOOST_REQUIRE(becomes("majority of (1,2,3), spares {4}"));
    BOOST_TEST(member(4).zone == "west");
    kill(3);
    BOOST_REQUIRE(becomes("majority of (1,2,4), spares {3}"));
    pass(100ms);
    lead_at(4);
    launch(5);
    BOOST_TEST(becomes("majority of (1,2,4), spares {3, 5}"));
    BOOST_TEST(until([&] { return is_ready(5); }));
    BOOST_TEST(has_logged(4, "decided to admit node 5 at node-5"));
}

BOOST_FIXTURE_TEST_CASE(no_server_is_admitted_above_the_limit, servers) {
    settings.members_max = 3;
    launch_listed();
    launch(4);
    BOOST_TEST(until([&] { return has_logged(4, "run `quoratectl autopilot` at a member"); }));
    BOOST_TEST(contains(note_on(4), "limit of 3 members"), note_on(4));
    BOOST_TEST(look().members.size() == 3U);
    kill(4);
    BOOST_TEST(until([&] { return plan().servers.size() == 3U; }));
}

// (rule: removed-servers-stay-out)
BOOST_FIXTURE_TEST_CASE(a_removed_server_stays_out_until_it_is_empty, servers) {
    settings.remove_after = dead_after;
    list_spare();
    launch_listed();
    kill(4);
    BOOST_REQUIRE(becomes("majority of (1,2,3)"));
    launch(4);
    BOOST_TEST(until([&] { return has_logged(4, "restart it with an empty data directory"); }));
    pass(3 * stable_after);
    BOOST_TEST(contains(note_on(4), "was removed"), note_on(4));
    BOOST_TEST(look().members.size() == 3U);
    BOOST_TEST(!is_ready(4));
    kill(4);
    wipe(4);
    launch(4);
    BOOST_TEST(becomes("majority of (1,2,3), spares {4}"));
}

// (rule: spares-join-after-the-commit)
BOOST_FIXTURE_TEST_CASE(a_spare_hears_nothing_of_an_admission_that_is_not_committed, servers) {
    bootstrap_plainly();
    BOOST_REQUIRE(!set_level(1 | with_zones));
    lead_at(1);
    make(4, options_of(4));
    (*this)[4].async_join(expect_success);
    auto wanted = look().wanted();
    wanted.members.push_back({.id = {4}, .address = address(4), .spare = true});
    disk(2).sync_fails = disk(3).sync_fails = {errc::store_io, "broken"};
    BOOST_TEST(change(wanted) == errc::outcome_unknown);
    BOOST_TEST(contains(status(1).configuration, "spares {4}"));
    pass(1s);  // node 1 has stepped down, and asks for votes
    BOOST_TEST(!status(4).cluster);
}

// After its restart, node 3 does not know that the admission was committed.
BOOST_FIXTURE_TEST_CASE(a_follower_answers_a_leader_that_it_knows_only_as_a_new_spare, servers) {
    launch_listed();
    lead_at(1);
    launch(4);
    BOOST_REQUIRE(until([&] { return all_are_admitted(); }));
    kill(3);
    auto wanted = look().wanted();
    wanted.quorum = majority::of(1, 2, 3, 4);
    BOOST_REQUIRE(!change(wanted));
    lead_at(4);
    launch(3);
    BOOST_TEST(until([&] { return status(3).applied == status(4).applied; }));
}

BOOST_FIXTURE_TEST_CASE(a_pause_survives_a_new_leader_a_snapshot_and_a_restart, servers) {
    list_spare();
    launch_listed();
    lead_at(3);
    BOOST_REQUIRE(!set_paused(true));
    kill(3);
    BOOST_TEST(until([&] { return plan().needs_operator; }));
    BOOST_TEST((plan().state == autopilot_state::paused));
    for (std::uint64_t const id : {1U, 2U, 4U}) {
        outcome_of_call<quorate::snapshot_report> saved;
        (*this)[id].async_take_snapshot(saved.handler());
        BOOST_REQUIRE(until([&] { return saved.calls != 0; }));
        BOOST_TEST(!saved.ec);
        kill(id);
    }
    for (std::uint64_t const id : {1U, 2U, 4U}) launch(id);
    BOOST_TEST(until([&] { return plan().needs_operator; }));
    pass(stable_after);
    BOOST_TEST((plan().state == autopilot_state::paused));
    BOOST_TEST(member(3).votes);
    BOOST_TEST(read(leader()).level == 1U);
    BOOST_REQUIRE(!set_paused(false));
    BOOST_TEST(becomes("majority of (1,2,4), spares {3}"));
}

// (rule: autopilot-is-patient)
BOOST_FIXTURE_TEST_CASE(an_operator_has_time_for_the_next_step, servers) {
    list_spare();
    launch_listed();
    lead_at(1);
    kill(3);
    BOOST_REQUIRE(until([&] { return plan().next && plan().next_in <= 100ms; }));
    auto wanted = look().wanted();
    wanted.members[3].zone = "east";
    BOOST_REQUIRE(!change(wanted));
    pass(stable_after - 100ms);
    wanted = look().wanted();
    wanted.members[3].spare = false;
    BOOST_REQUIRE(!change(wanted));
    BOOST_TEST(reaches(autopilot_state::blocked));
    BOOST_TEST(status(1).configuration == "majority of (1,2,3), learners {4}");
    BOOST_TEST(member(4).zone == "east");
}

// (rule: zones-need-their-level)
BOOST_FIXTURE_TEST_CASE(a_running_cluster_gets_autopilots_which_wait_for_the_level, servers) {
    bootstrap_plainly();
    BOOST_TEST(look().level_known == 1U);
    BOOST_TEST(set_paused(true) == errc::level_too_low);
    for (std::uint64_t id = 1; id <= 3; ++id) attach(id);
    launch(4);
    pass(3 * stable_after);
    BOOST_TEST((plan().state == autopilot_state::blocked));
    BOOST_TEST(has_logged(leader(), "run `quoratectl upgrade`"));
    BOOST_TEST(look().level == 1U);
    BOOST_TEST(look().level_possible == (1U | with_zones));
    BOOST_REQUIRE(!set_level(look().level_known));
    BOOST_TEST(becomes("majority of (1,2,3), spares {4}"));
}

BOOST_FIXTURE_TEST_CASE(zones_need_no_autopilot_and_machines_do_not_see_their_level, servers) {
    zones = {"", "a", "b"};
    bootstrap_plainly();
    BOOST_TEST(member(2).zone == "b");
    BOOST_TEST(member(3).zone == "");
    BOOST_TEST(!status(1).autopilot);
    BOOST_TEST(((*this)[3].announce_zone("no spaces").code == errc::option_invalid));
    auto wanted = look().wanted();
    BOOST_TEST((wanted.members[1].zone == "b" && wanted.members[2].zone == ""));
    wanted.members[2].zone = "no spaces";
    BOOST_TEST(change(wanted) == errc::configuration_invalid);

    // A program that knows nothing of zones keeps them, and may set a literal level.
    BOOST_TEST(!set_level(1));
    BOOST_TEST(look().level == (1U | with_zones));
    BOOST_TEST(member(2).zone == "b");
    add(leader(), 1);
    BOOST_TEST(read(3).level == 1U);
    outcome_of_call<quorate::changes<leveled_counter>> seen;
    (*this)[3].async_changes({status(3).cluster, {}}, seen.handler());
    BOOST_REQUIRE(until([&] { return seen.calls != 0; }));
    BOOST_REQUIRE(seen.value.commands.size() == 1U);
    BOOST_TEST(seen.value.commands[0].level == 1U);
}

// (rule: levels-never-fall)
BOOST_FIXTURE_TEST_CASE(a_survivor_keeps_the_level_and_admits_the_others_as_spares, servers) {
    zones[2] = "b";
    launch_listed();
    add(2, 5);
    BOOST_TEST(read(2).value == 5);
    for (std::uint64_t id = 1; id <= 3; ++id) kill(id);
    auto const [unused, bad] = quorate::recover_from_lost_quorum<test_policies>(
        options_of(2).store, {2}, majority::of(2), {7, 7});
    BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    wipe(1);
    launch(1);
    launch(2);
    BOOST_REQUIRE(becomes("majority of (2), spares {1}"));
    BOOST_TEST(member(2).zone == "b");
    BOOST_TEST(read(2).value == 5);
    wipe(3);
    launch(3);
    BOOST_REQUIRE(becomes("majority of (1,2,3)"));
    BOOST_REQUIRE(!leave_sole_voter(2));
    BOOST_TEST(until([&] { return *plan().could_survive_more; }));
    BOOST_TEST(contains(plan().text, "the autopilot adds no voters"));
}

// (rule: one-command-one-cluster)
BOOST_FIXTURE_TEST_CASE(the_listed_servers_find_a_cluster_that_an_unlisted_one_recovered, servers) {
    launch_listed();
    launch(5);
    BOOST_REQUIRE(until([&] { return all_are_admitted(); }));
    add(5, 5);
    BOOST_TEST(read(5).value == 5);
    for (std::uint64_t const id : {1U, 2U, 3U, 5U}) kill(id);
    auto const [unused, bad] = quorate::recover_from_lost_quorum<test_policies>(
        options_of(5).store, {5}, majority::of(5), {7, 7});
    BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    launch(5);
    for (std::uint64_t id = 1; id <= 3; ++id) {
        wipe(id);
        launch(id);
    }
    BOOST_REQUIRE(becomes("majority of (1,2,3), spares {5}"));
    BOOST_TEST(leave_sole_voter(5) == errc::configuration_invalid);

    // A leader that was started without the list accepts that order.
    kill(1);
    make(1, options_of(1));
    (*this)[1].async_open(expect_success);
    BOOST_REQUIRE(until([&] { return all_know_leader(); }));
    lead_at(1);
    BOOST_REQUIRE(!leave_sole_voter(5));
    BOOST_REQUIRE(becomes("majority of (5), spares {1, 2, 3}"));
    kill(1);
    launch(1);
    BOOST_REQUIRE(reaches(autopilot_state::blocked));
    BOOST_TEST(contains(plan().text, "could bootstrap a second cluster"));
    BOOST_REQUIRE(until([&] { return all_are_admitted(); }));
    BOOST_TEST(read(1).value == 5);
}

BOOST_FIXTURE_TEST_CASE(the_leader_names_a_voter_without_an_autopilot, servers) {
    launch_listed();
    BOOST_REQUIRE(reaches(autopilot_state::idle));
    BOOST_TEST(plan().text == "there is nothing to do");
    lead_at(1);
    kill(2);
    make(2, options_of(2));
    (*this)[2].async_open(expect_success);
    BOOST_TEST(until([&] { return contains(plan().text, "node 2 runs no autopilot"); }));
}

BOOST_FIXTURE_TEST_CASE(invalid_options_end_the_start, servers) {
    settings.dead_after = stable_after / 2;
    make(1, options_of(1));
    attach(1);
    BOOST_TEST((pilots[1]->status().state == autopilot_state::blocked));
    outcome_of_call<quorate::start_report> started;
    pilots[1]->async_start(listed, started.handler());
    settle();
    BOOST_TEST(started.ec == errc::option_invalid);
    BOOST_TEST(contains(started.value.text, "dead_after"), started.value.text);
    BOOST_TEST(context.stopped());
}

BOOST_FIXTURE_TEST_CASE(an_invalid_list_leaves_an_idle_node_and_no_work, servers) {
    make(1, options_of(1));
    attach(1);
    auto const refuses = [&](std::vector<quorate::first_member> const& members, char const* why) {
        outcome_of_call<quorate::start_report> started;
        pilots[1]->async_start(members, majority::of(1), started.handler());
        settle();
        BOOST_TEST(started.ec == errc::configuration_invalid);
        BOOST_TEST(contains(started.value.text, why), started.value.text);
        BOOST_TEST(context.stopped());  // so `run` would have returned
    };
    refuses({}, "bootstrap");
    refuses({{.id = {1}, .address = address(1), .spare = true}}, "cannot be a spare");
    refuses({{.id = {1}, .address = address(1), .zone = "a/b"}}, "the zone of node 1");
    pilots[1]->async_start({listed[0]}, expect_success);
    BOOST_TEST(until([&] { return leader() == 1; }));
}

BOOST_FIXTURE_TEST_CASE(a_node_goes_on_without_its_autopilot, servers) {
    list_spare();
    launch_listed();
    lead_at(1);
    pilots[1].reset();
    kill(3);
    pass(dead_after + 2 * stable_after);
    BOOST_TEST(!status(1).autopilot);
    BOOST_TEST(member(3).votes);
    attach(1);
    BOOST_TEST(becomes("majority of (1,2,4), spares {3}"));
}

BOOST_FIXTURE_TEST_CASE(the_next_autopilot_of_a_node_has_the_list_of_its_start, servers) {
    launch(1);
    pilots[1].reset();
    settle();
    attach(1);
    launch(2);
    launch(3);
    BOOST_TEST(until([&] { return all_are_admitted(); }));
}

BOOST_FIXTURE_TEST_CASE(an_autopilot_ends_with_its_node_and_may_outlive_it, servers) {
    list_spare();
    launch_listed();
    lead_at(1);
    kill(3);
    pass(dead_after / 2);
    // Node 2 stops at its next write, so the change cannot commit.
    disk(2).sync_fails = {errc::store_io, "broken"};
    BOOST_REQUIRE(reaches(autopilot_state::changing));
    (*this)[4].async_stop([](error_code ec) { BOOST_TEST(!ec); });
    destroy(1);
    settle();
    BOOST_TEST(context.stopped());
    BOOST_TEST(contains(pilots[1]->status().last_change, "interrupted"));
    for (auto& pilot : pilots) pilot.reset();
}

// (rule: half-dead-is-dead)
BOOST_FIXTURE_TEST_CASE(a_preferred_voter_that_keeps_crashing_never_leads_and_is_replaced,
                        servers) {
    settings = {.stable_after = 2s, .dead_after = 4s};
    list_spare();
    listed[0].priority = 1;
    launch_listed();
    lead_at(1);
    for (int crashes = 0; member(1).votes; ++crashes) {
        BOOST_REQUIRE(crashes < 10);
        kill(1);
        BOOST_REQUIRE(
            until([&] { return !plan().servers.empty() && plan().servers[0].is_failing(); }));
        launch(1);
        BOOST_REQUIRE(until([&] {
            auto const all = plan().servers;
            return all.empty() || (!all[0].is_failing() && 600ms <= all[0].since);
        }));
        BOOST_REQUIRE(leader() > 1U);
    }
}

BOOST_FIXTURE_TEST_CASE(a_preferred_voter_leads_again_once_it_is_steady, servers) {
    listed[0].priority = 1;
    launch_listed();
    kill(1);
    BOOST_REQUIRE(until([&] { return leader() > 1; }));
    launch(1);
    BOOST_TEST(until([&] { return leader() == 1; }));
}

BOOST_AUTO_TEST_SUITE_END()
