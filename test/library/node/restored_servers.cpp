// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Which cluster a server with a list joins or founds, on a manual clock.
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/autopilot.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/node/lost_quorum.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_restored_servers)

using namespace quorate_test;
using quorate::majority;
using quorate::run_state;

namespace {

using ids = std::vector<std::uint64_t>;
constexpr std::uint64_t server_count = 5;
constexpr auto all_vote = "majority of (1,2,3)";

/// What must outlive the nodes.
struct belongings {
    std::array<wal_test::temporary_directory, server_count + 1> directories;
    std::array<std::vector<std::string>, server_count + 1> lines;
};

/// The list has the voters 1 to 3. Nothing runs at first.
struct servers : belongings, cluster {
    servers() : basic_cluster{server_count} { listed.resize(3); }

    void launch(ids const& all) {
        for (auto const id : all) {
            auto o = options(id, *this);
            o.core.election_timeout = 300ms;
            o.store.directory = directories[id].path();
            o.observer.lines = &lines[id];
            o.cluster_name = name;
            o.witness = id == witness;
            make(id, std::move(o));
            pilots[id].emplace((*this)[id], quorate::autopilot_options{500ms, 2s});
            pilots[id]->async_start(listed, [](error_code ec, quorate::start_report const& r) {
                BOOST_TEST(!ec, r.text);
            });
            settle();
        }
    }
    void kill(ids const& all) {
        for (auto const id : all) {
            pilots[id].reset();
            destroy(id);
            settle();
        }
    }
    /// Stops and empties the servers.
    void erase(ids const& all) {
        kill(all);
        for (auto const id : all) wipe(id);
    }
    void take_snapshot(std::uint64_t id) {
        outcome_of_call<quorate::snapshot_report> done;
        (*this)[id].async_take_snapshot(done.handler());
        BOOST_REQUIRE(until([&] { return done.calls != 0; }));
        BOOST_REQUIRE(!done.ec);
    }
    /// Adds 42, and makes `backup` a copy of the leader's snapshot.
    void back_up() {
        add(42);
        take_snapshot(leader());
        auto& from = disk(leader()).snapshots;
        refusing_snapshots::source state;
        BOOST_REQUIRE(!from.pin(from.list().back(), state));
        quorate::work_progress progress;
        BOOST_REQUIRE(
            !quorate::backups::write_state({state.head(), {}, {}}, state, backup, progress));
    }
    /// Leaves a backup of the cluster of the servers 1 to 3, and empty disks.
    void lose_cluster() {
        launch({1, 2, 3});
        BOOST_REQUIRE(until([&] { return all_are_ready(); }));
        back_up();
        erase({1, 2, 3});
    }
    void restore(ids const& all, std::uint64_t skip_ahead = 0) {
        namespace backups = quorate::backups;
        erase(all);
        for (auto const id : all) {
            refusing_snapshots::source state;
            BOOST_REQUIRE(!backup.pin(backup.list().back(), state));
            auto const r = backups::plan<quorate::sequential_terms, majority>(
                               state.head(), {{id}, {draw(), draw()}}, {draw(), draw()},
                               majority::of(id), address(id), skip_ahead)
                               .first;
            quorate::work_progress progress;
            BOOST_REQUIRE(!backups::write_state(r, state, disk(id).snapshots, progress));
            auto& log = disk(id).kept;
            BOOST_REQUIRE(
                !log.open({quorate::open_mode::create_if_missing, {id}, r.self.store}).second);
            backups::stage_restored(r, log);
            BOOST_REQUIRE(!backups::write_record(quorate::log_stores::system_files{},
                                                 directories[id].path(), r, state.id(),
                                                 state.head()));
            restored[id] = r;
        }
    }
    /// Empties the other servers.
    void recover(std::uint64_t survivor) {
        for (std::uint64_t const id : {1U, 2U, 3U})
            if (id != survivor) erase({id});
        kill({survivor});
        BOOST_REQUIRE(!quorate::recover_from_lost_quorum<test_policies>(
                           {&disk(survivor)}, {survivor}, majority::of(survivor), {draw(), draw()})
                           .second);
    }

    quorate::node_status status(std::uint64_t id) { return (*this)[id].status(); }
    bool all_are_ready() {
        for (std::uint64_t id = 1; id <= server_count; ++id)
            if (has(id) && !quorate::service::why_not_ready(status(id)).empty()) return false;
        return all_know_leader();
    }
    /// Runs until all servers are ready, and their leader has this configuration.
    bool becomes(std::string const& text) {
        if (until([&] { return all_are_ready() && status(leader()).configuration == text; }))
            return true;
        for (std::uint64_t id = 1; id <= server_count; ++id)
            if (has(id)) BOOST_ERROR(status(id).configuration << "; " << status(id).text);
        return false;
    }
    /// Whether the server stays out of any cluster, and has logged this reason.
    bool keeps_waiting(std::uint64_t id, std::string const& reason) {
        pass(5s);
        auto const has_reason = [&](auto const& l) { return l.find(reason) != std::string::npos; };
        return status(id).state == run_state::waiting && !status(id).cluster &&
               std::ranges::any_of(std::exchange(lines[id], {}), has_reason);
    }
    void add(std::int64_t delta) {
        outcome_of_call<std::int64_t> done;
        (*this)[leader()].async_propose(delta, done.handler());
        BOOST_REQUIRE(until([&] { return done.calls != 0; }));
        BOOST_TEST(!done.ec, done.ec.message());
    }
    /// -1 if the read fails.
    std::int64_t read(std::uint64_t at) {
        outcome_of_call<std::int64_t> done;
        (*this)[at].async_read([](counter const& c) { return c.value; }, done.handler());
        BOOST_REQUIRE(until([&] { return done.calls != 0; }));
        return done.ec ? -1 : done.value;
    }
    /// An operator chooses the voters, and makes the other members spares.
    void choose(majority const& voters) {
        outcome_of_call<quorate::membership_report<majority>> report;
        pass(100ms);
        (*this)[leader()].async_membership(report.handler());
        settle();
        auto wanted = report.value.wanted();
        wanted.quorum = voters;
        for (auto& m : wanted.members) m.spare = std::ranges::count(voters.members(), m.id) == 0;
        outcome_of_call<quorate::change_report> done;
        (*this)[leader()].async_change_membership(wanted, done.handler());
        BOOST_REQUIRE(until([&] { return done.calls != 0; }));
        BOOST_REQUIRE_MESSAGE(!done.ec, done.value.text);
    }
    /// Makes the servers' logs forget all earlier configurations, and restarts the servers.
    void compact_and_restart(ids const& all) {
        for (int round = 0; round < 3; ++round) {
            add(0);
            pass(200ms);
            for (auto const id : all) take_snapshot(id);
        }
        kill(all);
        launch(all);
    }

    std::vector<quorate::first_member> listed = list();
    std::string name;
    std::uint64_t witness = 0;
    refusing_snapshots backup;
    test_entropy draw{77};
    std::array<quorate::backups::restored_node, server_count + 1> restored;
    std::array<std::optional<quorate::autopilot<node_type>>, server_count + 1> pilots;
};

}  // namespace

// (rule: restored-servers-ask-first)
BOOST_FIXTURE_TEST_CASE(the_first_of_any_restored_servers_founds_the_one_cluster, servers) {
    lose_cluster();
    for (ids const& some : std::vector<ids>{{1}, {2}, {3}, {1, 2}, {1, 3}, {2, 3}, {1, 2, 3}}) {
        restore(some);
        for (std::uint64_t const id : {3U, 2U, 1U}) {
            launch({id});
            pass(1s);
        }
        BOOST_REQUIRE(becomes(all_vote));
        for (auto const id : some) BOOST_TEST((status(id).store == restored[id].self.store));
        kill({1, 2, 3});
        launch({1, 2, 3});
        BOOST_REQUIRE(becomes(all_vote));
        for (std::uint64_t const id : {1U, 2U, 3U}) {
            BOOST_TEST((status(id).cluster == restored[some.front()].head.cluster));
            BOOST_TEST(read(id) == 42);
        }
        erase({1, 2, 3});
    }
}

BOOST_FIXTURE_TEST_CASE(the_first_server_serves_before_the_others_start, servers) {
    lose_cluster();
    restore({1, 2});
    launch({1});
    pass(1s);
    BOOST_REQUIRE(all_are_ready());
    add(1);
    compact_and_restart({1});
    BOOST_TEST(until([&] { return pilots[1]->status().text.starts_with("the restored or"); }));
    BOOST_TEST(until([&] { return pilots[1]->status().needs_operator; }));
    launch({2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    BOOST_TEST(read(2) == 43);
}

BOOST_FIXTURE_TEST_CASE(only_the_first_server_stops_waiting_for_silent_hosts, servers) {
    lose_cluster();
    restore({1, 2});
    launch({1});
    isolate(1);  // after the others have refused one connection
    isolate(2);
    launch({2});
    pass(50s);
    BOOST_TEST(keeps_waiting(1, "after a minute"));
    pass(10s);
    BOOST_TEST(read(1) == 42);
    BOOST_TEST(keeps_waiting(2, "start them"));
}

BOOST_FIXTURE_TEST_CASE(two_unlisted_restored_servers_found_one_cluster, servers) {
    lose_cluster();
    restore({4, 5});
    launch({4, 5, 1, 2, 3});
    BOOST_TEST(becomes("majority of (1,2,3), spares {4, 5}"));
}

BOOST_FIXTURE_TEST_CASE(each_server_is_restored_again_also_while_it_is_cut_off, servers) {
    lose_cluster();
    restore({1});
    launch({1, 2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    auto const founded = status(1).cluster;
    std::int64_t value = 42;
    for (bool const is_cut_off : {false, true})
        for (std::uint64_t const id : {1U, 2U, 3U}) {
            add(1);
            compact_and_restart({1, 2, 3});
            kill({1, 2, 3});  // so that only their disks know of the backup
            restore({id});
            if (is_cut_off) isolate(id);
            launch({1, 2, 3});
            if (is_cut_off) BOOST_TEST((keeps_waiting(id, "do not answer") && read(id) == -1));
            reconnect(id);
            BOOST_REQUIRE(becomes(all_vote));
            BOOST_TEST((status(id).cluster == founded));
            BOOST_TEST(read(id) == ++value);
        }
}

BOOST_FIXTURE_TEST_CASE(a_restored_server_keeps_its_data_beside_another_cluster, servers) {
    launch({1, 2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    back_up();
    add(1);
    restore({1});
    launch({1});
    BOOST_TEST(keeps_waiting(1, "belongs to another cluster"));
    BOOST_TEST(read(2) == 43);
    BOOST_TEST(pilots[leader()]->status().last_change == "");
    erase({2, 3});
    pass(5s);
    BOOST_TEST(read(1) == -1);  // they may only be restarting
    launch({2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    BOOST_TEST(read(2) == 42);
}

BOOST_FIXTURE_TEST_CASE(different_backups_found_nothing, servers) {
    launch({1, 2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    back_up();
    restore({3});
    BOOST_REQUIRE(becomes(all_vote));
    back_up();
    restore({2});
    erase({1});
    launch({1, 2, 3});
    BOOST_TEST(keeps_waiting(1, "has restored data"));
    BOOST_TEST(keeps_waiting(2, "has another backup"));
    BOOST_TEST(keeps_waiting(3, "has another backup"));
    restore({3}, 1000);
    launch({3});
    BOOST_TEST(keeps_waiting(3, "another --skip-ahead"));
    restore({3});
    launch({3});
    BOOST_REQUIRE(becomes(all_vote));
    BOOST_TEST(read(3) == 84);
}

BOOST_FIXTURE_TEST_CASE(a_server_that_crashed_while_it_joined_only_joins, servers) {
    lose_cluster();
    restore({2});
    launch({1, 2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    kill({2, 3});
    restore({1});
    disk(1).kept.reset_to({});
    launch({1});
    BOOST_TEST(keeps_waiting(1, "had begun to join"));
    launch({2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    BOOST_TEST(read(1) == 42);
}

BOOST_FIXTURE_TEST_CASE(two_recovered_servers_wait_until_one_is_emptied, servers) {
    launch({1, 2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    kill({1, 2, 3});
    isolate(3);
    for (std::uint64_t const id : {1U, 2U})
        BOOST_REQUIRE(!quorate::recover_from_lost_quorum<test_policies>({&disk(id)}, {id},
                                                                        majority::of(id), {7, id})
                           .second);
    launch({1, 2});
    BOOST_TEST(keeps_waiting(1, "recovered data"));
    BOOST_TEST(keeps_waiting(2, "recovered data"));
    erase({1});
    BOOST_TEST(becomes("majority of (2)"));
}

// (rule: voters-return-once)
BOOST_FIXTURE_TEST_CASE(the_voters_of_the_backup_return_with_their_witness, servers) {
    witness = 3;
    listed[2].witness = true;
    listed.push_back({.id = {4}, .address = address(4), .spare = true});
    launch({1, 2, 3, 4});
    BOOST_REQUIRE(until([&] { return all_are_ready(); }));
    choose(majority::of(2, 3, 4));
    pass(2s);
    auto const before = status(leader()).configuration;
    back_up();
    erase({3});
    restore({1, 2, 4});
    launch({1, 2, 3, 4});
    BOOST_TEST(becomes(before));
}

BOOST_FIXTURE_TEST_CASE(the_voters_return_after_a_recovery_or_an_operator_is_called, servers) {
    launch({1, 2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    add(42);
    for (bool const compacts : {false, true}) {
        recover(3);
        launch({3, 1});
        BOOST_REQUIRE(becomes("majority of (3), spares {1}"));
        BOOST_TEST(until([&] { return pilots[3]->status().needs_operator; }));
        if (compacts) compact_and_restart({3});
        kill({3});
        launch({3, 2});
        BOOST_REQUIRE(becomes(all_vote));
        BOOST_TEST(read(2) == 42);
    }
}

BOOST_FIXTURE_TEST_CASE(a_choice_after_a_recovery_stays, servers) {
    launch({1, 2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    recover(3);
    launch({3, 1});
    BOOST_REQUIRE(becomes("majority of (3), spares {1}"));
    choose(majority::of(1, 3));
    choose(majority::of(3));
    kill({3});
    launch({3, 2});
    pass(5s);
    BOOST_TEST(status(3).configuration == "majority of (3), spares {1, 2}");
}

BOOST_FIXTURE_TEST_CASE(the_voters_do_not_return_against_a_later_choice, servers) {
    lose_cluster();
    for (bool const have_returned : {false, true}) {
        erase({2, 3});
        restore({1});
        launch(have_returned ? ids{1, 2, 3} : ids{1, 2});
        BOOST_REQUIRE(becomes(have_returned ? all_vote : "majority of (1), spares {2}"));
        choose(majority::of(1, 2));
        choose(majority::of(1));
        pass(1s);
        compact_and_restart({1});
        if (!have_returned) launch({3});
        pass(5s);
        BOOST_TEST(status(1).configuration == "majority of (1), spares {2, 3}");
    }
}

// (rule: servers-join-their-own-list)
BOOST_FIXTURE_TEST_CASE(a_server_of_another_list_gets_the_address_of_a_dead_member, servers) {
    launch({1, 2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    add(42);
    erase({3});
    listed = {{{3}, address(3)}, {{4}, address(4)}, {{5}, address(5)}};
    launch({3});
    BOOST_TEST(keeps_waiting(3, "does not have this server's list"));
    BOOST_TEST(pilots[leader()]->status().last_change == "");
    launch({4, 5});
    pass(5s);
    BOOST_TEST(read(3) == 0);
    BOOST_TEST(read(1) == 42);
}

BOOST_FIXTURE_TEST_CASE(an_empty_server_does_not_let_another_list_add_it, servers) {
    launch({1, 2, 3});
    BOOST_REQUIRE(becomes(all_vote));
    listed = {{{4}, address(4)}, {{5}, address(5)}};
    launch({5});
    auto const at = leader();
    quorate::wanted_membership<majority> const wanted{
        {{{1}, ""}, {{2}, ""}, {{3}, ""}, {{5}, address(5)}}, majority::of(1, 2, 3)};
    (*this)[at].async_change_membership(wanted, [](error_code, quorate::change_report const&) {});
    BOOST_TEST(keeps_waiting(5, "does not have this server's list"));
    BOOST_TEST(status(at).members.size() == 4U);
}

BOOST_FIXTURE_TEST_CASE(a_running_cluster_adopts_a_name_and_refuses_another, servers) {
    launch({1, 2, 3});
    name = "production";
    for (std::uint64_t const id : {1U, 2U, 3U}) {
        BOOST_REQUIRE(becomes(all_vote));
        kill({id});
        launch({id});
    }
    erase({3});
    name = "staging";
    launch({3});
    BOOST_TEST(keeps_waiting(3, "different names"));
    BOOST_TEST(read(1) == 0);
    kill({3});
    name = "";
    launch({3});
    BOOST_TEST(becomes(all_vote));
}

BOOST_AUTO_TEST_SUITE_END()
