// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Replicas whose states differ from their group's, or would after a replay.
#include <atomic>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <map>
#include <quorate/catalog.hpp>
#include <string>
#include <utility>
#include <vector>
#include "fleet.hpp"

BOOST_AUTO_TEST_SUITE(host_differences)

using namespace host_test;

/// A command books so many seats, if they are free.
struct seats {
    using command = std::uint64_t;
    void apply(command n) { free -= n <= free ? n : 0; }
    std::uint64_t free = 0;
};
struct seats_with_save : seats {
    void save(writer& out) const { out(free); }
    void load(reader& in) { in(free); }
};
/// A command with the number of its host books one seat too many.
struct faulty_seats : seats_with_save {
    void apply(command n) { seats::apply(n == host ? n + 1 : n); }
    std::uint64_t state_digest() const { return free; }
    std::uint64_t host = 0;
};
/// Its seats outlive the hosts.
struct outside_seats {
    using command = std::uint64_t;
    static void apply(command n) { booked += n; }
    static void save(writer& out) { out.u64(booked); }
    static void load(reader& in) { booked = in.u64(); }
    static inline std::atomic<std::uint64_t> booked = 0;
};

template <class Machine>
struct theater : fleet<default_policies, Machine> {
    /// Group 1 of the hosts that start from now on has these seats. Group n has 100 * n.
    void use_program(std::uint64_t first) {
        this->machine_of = [first]([[maybe_unused]] std::uint64_t id, group_id group) {
            Machine m;
            m.free = group.value == 1 ? first : 100 * group.value;
            if constexpr (requires { m.host; }) m.host = id;
            return m;
        };
    }
    error_code restart(std::uint64_t id) {
        BOOST_REQUIRE(!this->stop(id));
        return this->open(id);
    }
    node_status status(std::uint64_t id, group_id group) {
        auto const node = this->at(id).find(group);
        return node ? node->status() : node_status{};
    }
    std::uint64_t free_at(std::uint64_t id, group_id group) {
        std::uint64_t free = 0;
        BOOST_REQUIRE(this->until_done(id, group, [&](auto& n, auto h) {
            n.async_read([&](Machine const& m) { free = m.free; }, std::move(h));
        }));
        return free;
    }
    /// A repeated command must have no effect, so `n` must be more than half of the free seats.
    void book(std::uint64_t id, group_id group, std::uint64_t n) {
        BOOST_REQUIRE(this->write(id, group, n));
    }
    void take_snapshot(std::uint64_t id, group_id group) {
        BOOST_REQUIRE(this->until_done(
            id, group, [](auto& n, auto h) { n.async_take_snapshot(std::move(h)); }));
    }
    bool refuses(std::uint64_t id, std::string const& words) {
        return eventually([&] {
            auto const s = this->at(id).status();
            return s.stopped == 1 && s.troubles.front().text.find(words) != std::string::npos;
        });
    }
};

struct cataloged_theater : theater<seats> {
    cataloged_theater() {
        use_program(100);
        for (std::uint64_t const id : {1U, 2U, 3U}) start(id);
        auto& first = catalogs.at(1);
        BOOST_REQUIRE(!completed([&](auto h) { first.async_adopt(members(), {}, std::move(h)); }));
        BOOST_REQUIRE(!completed([&](auto h) {
            first.async_create(group_set::of({1, 1}), 0, std::move(h));
        }));
        book(1, {1}, 90);
        for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_REQUIRE(free_at(id, {1}) == 10U);
    }
    void start(std::uint64_t id) {
        if (hosts.contains(id)) BOOST_REQUIRE(!stop(id));
        catalogs.insert_or_assign(id, catalog{make(id), {.stable_after = 300ms, .dead_after = 2s}});
        BOOST_REQUIRE(!completed([&](auto h) { at(id).async_open(std::move(h)); }));
    }
    std::map<std::uint64_t, catalog<>> catalogs;
};

template <class Machine>
void edit_the_initial_state() {
    theater<Machine> t;
    t.use_program(100);
    t.open_all(3);
    for (group_id const group : {group_id{1}, group_id{2}})
        BOOST_REQUIRE(!t.create(1, group, t.members({1, 2})));
    t.book(1, {1}, 90);
    BOOST_REQUIRE(t.free_at(2, {1}) == 10U);

    t.use_program(50);
    BOOST_REQUIRE(!t.restart(2));
    BOOST_REQUIRE(t.refuses(2, "take a snapshot of this group"));
    BOOST_TEST(t.free_at(2, {2}) == 200U);

    t.use_program(100);
    BOOST_REQUIRE(!t.restart(2));
    BOOST_TEST(t.free_at(2, {1}) == 10U);
    t.take_snapshot(2, {1});
    t.use_program(50);
    BOOST_REQUIRE(!t.restart(2));
    BOOST_TEST(t.free_at(2, {1}) == 10U);
}

template <class Machine>
void add_a_replica_with_another_initial_state() {
    theater<Machine> t;
    t.use_program(100);
    t.open_all(2);
    t.use_program(50);
    BOOST_REQUIRE(!t.open(3));
    BOOST_REQUIRE(!t.create(1, {1}, t.members({1, 2})));
    t.book(1, {1}, 90);
    BOOST_REQUIRE(t.change({1}, {1, 2, 3}));
    BOOST_TEST(t.free_at(3, {1}) == 10U);
}

// (rule: initial-states-agree)
BOOST_AUTO_TEST_CASE(an_edited_initial_state_needs_a_snapshot_of_the_earlier_program) {
    edit_the_initial_state<seats>();
    edit_the_initial_state<seats_with_save>();
}

// (rule: initial-states-agree)
BOOST_AUTO_TEST_CASE(a_new_replica_with_another_initial_state_gets_a_snapshot) {
    add_a_replica_with_another_initial_state<seats>();
    add_a_replica_with_another_initial_state<seats_with_save>();
}

// (rule: stopped-replicas-are-rebuilt)
BOOST_FIXTURE_TEST_CASE(the_catalog_keeps_a_replica_that_refuses_its_program, cataloged_theater) {
    use_program(50);
    start(3);
    BOOST_REQUIRE(refuses(3, "initial state has changed"));
    BOOST_TEST(eventually([&] {
        auto const s = catalogs.at(1).status();
        BOOST_REQUIRE(s.groups.replicas_deleted == 0U);
        return !s.troubles.empty() &&
               s.troubles.front().text.find("so it stays") != std::string::npos;
    }));

    // The first members' stores show the new replica how its group began.
    BOOST_REQUIRE(!completed([&](auto h) { at(3).async_drop({1}, std::move(h)); }));
    BOOST_TEST(free_at(3, {1}) == 10U);
}

BOOST_AUTO_TEST_CASE(a_machine_without_fields_gets_no_command_twice) {
    theater<outside_seats> t;
    t.open_all(1);
    BOOST_REQUIRE(!t.create(1, {1}, t.members({1})));
    t.book(1, {1}, 100);
    BOOST_REQUIRE(!t.restart(1));
    BOOST_TEST(t.refuses(1, "applied twice"));
    BOOST_TEST(outside_seats::booked == 100U);
}

// (rule: odd-replicas-serve-nothing)
BOOST_AUTO_TEST_CASE(only_the_replica_that_differs_is_shut_out_even_at_rest) {
    for (std::uint64_t const odd : {1U, 3U}) {  // the leader, and a follower
        theater<faulty_seats> t;
        // So a heartbeat at rest comes later than any wait here ends.
        t.configure = [](auto& o) { o.node.core.election_timeout = 2500ms; };
        t.use_program(1000);
        t.open_all(3);
        auto led_by_1 = t.members();
        led_by_1[0].priority = 1;
        for (group_id const group : {group_id{1}, group_id{2}})
            BOOST_REQUIRE(!t.create(1, group, led_by_1));
        t.book(1, {1}, odd);
        auto const right = t.free_at(2, {1});
        BOOST_REQUIRE(t.free_at(odd, {1}) != right);
        auto const seen = t.at(odd).find({1})->seen();
        BOOST_REQUIRE(eventually([&] { return t.all_rest(); }));

        for (std::uint64_t const id : {1U, 2U, 3U}) t.take_snapshot(id, {1});
        BOOST_REQUIRE(eventually([&] { return t.status(odd, {1}).quarantined.has_value(); }));
        auto const node = t.at(odd).find({1});
        auto const query = [](faulty_seats const& /*m*/) {};
        BOOST_TEST((completed([&](auto h) { node->async_read(query, std::move(h)); }) ==
                    errc::not_leader));
        BOOST_TEST((completed([&](auto h) {
                        node->async_read(query, at_least{seen}, std::move(h));
                    }) == errc::not_leader));
        BOOST_TEST(t.free_at(odd, {2}) == 200U);
        BOOST_TEST(t.free_at(2, {1}) == right);
        BOOST_TEST(eventually([&] {
            auto const s = t.at(odd).status();
            return s.state == run_state::running && !s.is_catching_up && s.degraded == 1;
        }));

        auto const store = node->status().store;
        BOOST_REQUIRE(!t.restart(odd));
        BOOST_REQUIRE(eventually([&] { return t.status(odd, {1}).quarantined.has_value(); }));
        BOOST_TEST((t.status(odd, {1}).store == store));

        BOOST_REQUIRE(t.change({1}, {2, 4 - odd}));
        BOOST_REQUIRE(eventually([&] { return !t.at(odd).find({1}); }));
        BOOST_REQUIRE(t.change({1}, {1, 2, 3}));
        BOOST_TEST(t.free_at(odd, {1}) == right);
    }
}

BOOST_AUTO_TEST_SUITE_END()
