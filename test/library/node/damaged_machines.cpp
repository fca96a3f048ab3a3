// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <functional>
#include <list>
#include <quorate/autopilot.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include "embedded_cluster.hpp"

// (rule: damaged-copies-are-replaced)
BOOST_AUTO_TEST_SUITE(node_damaged_machines)

using namespace quorate_test;

namespace {

/// A database of 100 MiB.
struct storage {
    bool has_bad_block = false;
    bool fails_saves = false;
    bool fails_checks = false;
    std::string damage{};
    int checks = 0;
    std::function<void()> during_next_check{};

    void read() {
        if (!has_bad_block) return;
        damage = "a bad block";
        throw std::runtime_error{damage};
    }
};

struct checked_counter : counter {
    storage* disk = nullptr;

    checked_counter fresh() const { return {{}, disk}; }
    void save(quorate::writer& out) const {
        if (disk->fails_saves) throw std::runtime_error{"no save"};
        disk->read();
        counter::save(out);
    }
    std::string storage_damage() const { return disk->damage; }
    std::uint64_t check_storage() const {
        if (auto const act = std::exchange(disk->during_next_check, {})) act();
        if (++disk->checks % 101 == 0) return 0;
        if (disk->fails_checks) throw std::runtime_error{"too many open files"};
        disk->read();
        return 1U << 20U;
    }
};

struct storages {
    std::array<storage, 5> stored{};
};

template <class Machine = checked_counter>
struct checked_cluster : storages, embedded_cluster<Machine> {
    explicit checked_cluster(std::uint64_t nodes, std::uint64_t rate = 0)
        : embedded_cluster<Machine>{[all = &stored](std::uint64_t id) {
                                        return Machine{checked_counter{{}, &all->at(id)}};
                                    },
                                    nodes} {
        this->configure = [rate](auto& o) { o.check_bytes_per_second = rate; };
    }
    std::uint64_t elect() {
        this->launch_all();
        BOOST_REQUIRE(this->until([&] { return this->all_know_leader(); }));
        return this->leader();
    }
    bool is_damaged(std::uint64_t id) { return (*this)[id].status().damage.has_value(); }
    bool loses_leadership(std::uint64_t id) {
        return this->until([&] { return this->leader() != 0 && this->leader() != id; });
    }
    bool saves(std::uint64_t id) {
        outcome_of_call<quorate::snapshot_report> taken;
        (*this)[id].async_take_snapshot(taken.handler());
        BOOST_REQUIRE(this->until([&] { return taken.calls != 0; }));
        return !taken.ec;
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_leader_hands_over_when_a_query_finds_damage) {
    checked_cluster<> c{3};
    auto const first = c.elect();
    c.stored[first].has_bad_block = true;
    c.pass(20s);
    BOOST_TEST(!c.is_damaged(first));
    c[first].async_read([](checked_counter const& m) { m.disk->read(); },
                        [](error_code ec) { BOOST_TEST(!!ec); });
    BOOST_REQUIRE(c.loses_leadership(first));
    BOOST_REQUIRE(c.has_caught_up(first));
    BOOST_TEST(c.was_told("storage is damaged: a bad block"));
    BOOST_TEST(!quorate::service::why_not_ready(c[first].status()).empty());
}

BOOST_AUTO_TEST_CASE(a_leader_hands_over_when_its_saves_keep_failing) {
    checked_cluster<> c{3};
    auto const first = c.elect();
    c.write(1);
    c.stored[first].fails_saves = true;
    BOOST_TEST(!c.saves(first));
    c.pass(900ms);
    BOOST_TEST(c.leader() == first);
    BOOST_TEST(!(c.saves(first) || c.saves(first)));
    BOOST_TEST(c.loses_leadership(first));
    BOOST_TEST(!c.is_damaged(first));
}

BOOST_AUTO_TEST_CASE(the_last_copies_keep_serving_but_save_nothing) {
    for (std::uint64_t const nodes : {1U, 3U}) {
        checked_cluster<> c{nodes};
        c.elect();
        c.write(1);
        for (std::uint64_t id = 1; id <= nodes; ++id) {
            c.stored[id].has_bad_block = true;
            BOOST_TEST(!c.saves(id));
            BOOST_TEST(c.is_damaged(id));
            c.stored[id].has_bad_block = false;
            BOOST_TEST(!c.saves(id));
        }
        c.pass(5s);
        auto const term = c[1].status().term;
        c.pass(60s);
        BOOST_TEST(c.write(1) == 2);
        BOOST_TEST(c[1].status().term.value == term.value);
        BOOST_TEST(quorate::service::why_not_ready(c[c.leader()].status()) == "");
    }
}

BOOST_AUTO_TEST_CASE(checks_keep_their_rate_and_pause_between_passes) {
    checked_cluster<quorate::sessions<checked_counter>> c{1, 4U << 20U};
    auto& disk = c.stored[c.elect()];
    BOOST_REQUIRE(c.until([&] { return disk.checks == 1; }));
    c.pass(10s);
    BOOST_TEST((35 <= disk.checks && disk.checks <= 41), disk.checks);
    c.pass(50s);
    BOOST_TEST(disk.checks == 101);
    disk.fails_checks = true;
    c.clock.advance(1h);
    c.pass(1s);
    BOOST_TEST(c.was_told("too many open files"));
    BOOST_TEST(!c.is_damaged(1));
    disk = {.has_bad_block = true};
    c.clock.advance(1h);
    c.pass(1s);
    BOOST_TEST(c.is_damaged(1));
}

BOOST_AUTO_TEST_CASE(a_machine_is_neither_replaced_nor_stopped_during_its_check) {
    boost::asio::io_context disk;
    auto const keeps_running = boost::asio::make_work_guard(disk);
    checked_cluster<> c{3};
    c.configure = [&](auto& o) {
        if (o.id.value == 3) o.disk = disk.get_executor();
    };
    auto const eventually = [&](auto holds) {
        return c.until([&] {
            disk.poll();
            return holds();
        });
    };
    c.launch_all();
    BOOST_REQUIRE(eventually([&] { return c.all_know_leader(); }) && c.leader() != 3U);
    auto& during_check = c.stored[3].during_next_check;
    auto const is_current = [&] { return c[3].status().applied == c[1].status().applied; };
    during_check = [&] {
        c.isolate(3);
        for (int i = 0; i != 2; ++i) {
            c.write(1);
            BOOST_TEST(c.saves(c.leader()));
        }
        c.reconnect(3);
        BOOST_TEST(!eventually(is_current));
    };
    BOOST_TEST(eventually([&] { return !during_check && is_current(); }));
    bool has_stopped = false;
    during_check = [&] {
        c[3].async_stop([&](error_code) { has_stopped = true; });
        BOOST_TEST(!eventually([&] { return has_stopped; }));
    };
    BOOST_TEST(eventually([&] { return has_stopped; }));
}

BOOST_AUTO_TEST_CASE(the_autopilot_gives_the_vote_of_a_damaged_leader_to_a_spare) {
    for (std::uint64_t const spare : {4U, 2U}) {
        checked_cluster<> c{spare};
        auto listed = c.list();
        listed.back().spare = true;
        quorate::autopilot_options settings;
        settings.stable_after = 2s;
        settings.dead_after = 4s;
        std::list<quorate::autopilot<quorate::node<checked_counter, test_policies>>> pilots;
        for (std::uint64_t id = 1; id <= spare; ++id) {
            auto o = c.options(id, c);
            o.observer.lines = &c.lines;
            c.make(id, std::move(o), c.machine_of(id));
            pilots.emplace_back(c[id], settings)
                .async_start(listed, [](error_code, quorate::start_report const&) {});
        }
        c.write(1);
        auto const first = c.leader();
        c.stored[first].has_bad_block = true;
        c.pass(60s);
        auto const name = std::to_string(first);
        BOOST_TEST(c.was_told("because node " + name + " has a damaged state"));
        auto const members = c[spare].status().configuration;
        BOOST_TEST(members.ends_with("s {" + name + "}"), members);
        BOOST_TEST(c.write(1) == 2);
    }
}

BOOST_AUTO_TEST_SUITE_END()
