// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What a write to a hosted group costs in messages and batches, and when its followers apply it.

#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <tools/simulate/fleet.hpp>
#include <tools/simulate/fleet_checks.hpp>
#include <tools/simulate/fleet_operator.hpp>

BOOST_AUTO_TEST_SUITE(sim_write_counts)

using namespace quorate;
using namespace std::chrono_literals;

/// Resting groups on three hosts, with the default timers.
struct counted_fleet : sim::fleet {
    struct cost {
        double messages = 0;
        double batches = 0;
        double upkeeps = 0;
    };

    counted_fleet(std::size_t count, duration round_trip)
        : sim::fleet{1,
                     {.cluster = {.segment_bytes = 4U << 20U, .snapshot_log_bytes = 32U << 10U},
                      .log_slack_bytes = 64U << 20U}} {
        BOOST_REQUIRE(start_all());
        for (std::size_t i = 0; i < count; ++i)
            program.create(sim::majority_among({{1}, {2}, {3}}), {{1 + i % 3}});
        checks.settles();
        for (auto& g : groups()) write(refresh(g));
        net().faults.delay_least = net().faults.delay_most = round_trip / 2;
        run_for(3s);
    }
    ~counted_fleet() { BOOST_TEST(oracle().violation().empty(), oracle().violation()); }

    cost total() {
        cost sum;
        for (auto& g : groups()) sum.messages += static_cast<double>(net().sent_in(g.id()));
        for (std::size_t n = 1; n <= size(); ++n) {
            sum.batches += static_cast<double>(at(n).process->replica_batches);
            sum.upkeeps += static_cast<double>(at(n).process->upkeep_batches);
        }
        return sum;
    }
    /// Runs for that long, and divides the cost by the writes that complete.
    cost cost_per_write(duration span) {
        auto const before = total();
        written = 0;
        run_for(span);
        BOOST_REQUIRE(written != 0);
        cost const each{(total().messages - before.messages) / written,
                        (total().batches - before.batches) / written,
                        (total().upkeeps - before.upkeeps) / written};
        BOOST_TEST_MESSAGE(written << " writes, each with " << each.messages << " messages and "
                                   << each.batches << " batches, " << each.upkeeps
                                   << " with upkeep");
        return each;
    }
    /// While `is_loaded`, each write is followed by one to a random group.
    void write(sim::fleet_group& g, std::size_t host = 0) {
        if (host == 0) host = g.leader();
        g.write(host == 0 ? 1 : host, 0, [this](error_code ec) {
            if (!ec) ++written;
            if (is_loaded) write(groups()[world().dice().below(groups().size())]);
        });
    }
    /// Keeps a write in flight for every fourth group, as test/bench/groups.py does.
    void begin_load() {
        is_loaded = true;
        for (std::size_t i = 0; i < groups().size(); i += 4) write(groups()[i]);
    }

    sim::fleet_operator program{*this};
    sim::fleet_checks checks{*this, program};
    int written = 0;
    bool is_loaded = false;
};

struct read_follower : counted_fleet {
    static constexpr duration one_way = 10ms;
    static constexpr duration slack = 5ms;

    read_follower() : counted_fleet{1, 2 * one_way} {}

    void await_write(std::size_t host = 0) {
        written = 0;
        write(group, host);
        BOOST_REQUIRE(run_while(1s, [this] { return written != 0; }));
    }
    bool has_applied() const {
        return group.status(follower).applied == group.status(leader).last_index;
    }
    /// Whether the follower applies a write as soon as a message from the leader can arrive.
    bool is_prompt() {
        await_write();
        run_for(one_way + slack);
        return has_applied();
    }
    bool answers_within(duration limit, std::uint64_t read) {
        run_for(limit);
        return group.clients().end_of(read) == sim::ending::applied;
    }

    sim::fleet_group& group = groups().front();
    std::size_t leader = group.leader();
    std::size_t follower = leader % 3 + 1;
};

BOOST_AUTO_TEST_CASE(a_write_to_one_of_a_thousand_busy_groups_is_cheap) {
    counted_fleet f{1000, 1ms};
    // As in the benchmark, the CPU limits the rate, so some inputs share a batch.
    for (std::size_t n = 1; n <= f.size(); ++n) f.at(n).process->cost_per_look = 10us;
    f.begin_load();
    f.run_for(500ms);
    auto const each = f.cost_per_write(1s);  // which has one quorum check of each group
    BOOST_TEST(each.messages <= 4.5);
    BOOST_TEST(each.batches <= 8.0);
    BOOST_TEST(each.upkeeps <= 1.0);  // (rule: routine-batches-skip-upkeep)
}

BOOST_AUTO_TEST_CASE(a_write_to_a_resting_group_takes_eight_messages_at_any_distance) {
    for (duration const round_trip : {1ms, 30ms, 150ms}) {
        counted_fleet f{12, round_trip};
        for (auto& g : f.groups()) f.write(g);
        auto const each = f.cost_per_write(5s);
        BOOST_TEST(each.messages <= 8.0);
        BOOST_TEST(each.batches <= 13.0);
    }
}

BOOST_AUTO_TEST_CASE(busy_groups_that_lost_messages_catch_up_and_rest) {
    counted_fleet f{24, 10ms};
    f.net().faults = {.delay_most = 20ms, .loss = 50, .duplicate = 20, .straggle = 20};
    f.begin_load();
    f.run_for(10s);
    f.is_loaded = false;
    f.run_for(500ms);
    f.calm();
    f.run_for(1s);
    for (auto& g : f.groups())
        for (auto const n : g.replicas()) {
            BOOST_TEST(g.status(n).resting);
            BOOST_TEST(g.status(n).applied.value == g.status(g.leader()).last_index.value);
        }
    f.checks.ends();
}

// (rule: readers-get-commits-at-once)
BOOST_FIXTURE_TEST_CASE(a_follower_without_readers_lags_a_third_of_a_timeout, read_follower) {
    group.node(follower).async_lead([](error_code, office) {});
    await_write();
    BOOST_TEST(!is_prompt());
    BOOST_TEST(!is_prompt());
    run_for(timeouts(1) / 3 - one_way);
    BOOST_TEST(has_applied());
}

BOOST_FIXTURE_TEST_CASE(a_follower_that_applies_at_rest_takes_its_due_snapshot, read_follower) {
    for (int i = 0; i < 1000; ++i) write(group);
    run_for(5s);
    BOOST_TEST(group.status(follower).snapshots.bytes != 0U);
}

BOOST_FIXTURE_TEST_CASE(a_linearizable_read_takes_one_round_trip, read_follower) {
    await_write();
    await_write();
    BOOST_TEST(answers_within(2 * one_way + slack, group.read(follower)));
}

BOOST_FIXTURE_TEST_CASE(only_the_first_read_of_a_position_takes_a_round_trip, read_follower) {
    await_write();
    for (duration const limit : {2 * one_way, one_way, one_way}) {
        await_write();
        at_least const position{group.node(leader).seen()};
        BOOST_TEST(answers_within(limit + slack, group.read(follower, position, 0)));
        run_for(50s);
    }
}

BOOST_FIXTURE_TEST_CASE(an_aged_read_keeps_its_follower_prompt_for_a_minute, read_follower) {
    group.read(follower, within{1h}, 0);
    run_for(58s);
    BOOST_TEST(is_prompt());
    BOOST_TEST(is_prompt());
    run_for(2s);
    await_write();
    BOOST_TEST(!is_prompt());
}

BOOST_FIXTURE_TEST_CASE(a_watcher_is_prompt_however_long_it_has_waited, read_follower) {
    await_write();
    run_for(one_way);
    group.node(follower).async_changes(group.node(leader).seen(), [](error_code, auto const&) {});
    run_for(2 * one_way + slack);
    BOOST_TEST(has_applied());
    run_for(200s);
    BOOST_TEST(is_prompt());
    BOOST_TEST(is_prompt());
}

BOOST_FIXTURE_TEST_CASE(a_wait_for_the_status_keeps_its_follower_prompt, read_follower) {
    group.node(follower).async_wait(until::applied({1000}), [](error_code, auto const&) {});
    run_for(200s);
    BOOST_TEST(is_prompt());
    BOOST_TEST(is_prompt());
}

BOOST_FIXTURE_TEST_CASE(a_follower_applies_the_write_that_it_has_forwarded, read_follower) {
    await_write();
    await_write(follower);
    run_for(slack);
    BOOST_TEST(has_applied());
}

BOOST_AUTO_TEST_SUITE_END()
