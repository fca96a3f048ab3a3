// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: odd-replicas-serve-nothing)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/backups/take.hpp>
#include <quorate/node.hpp>
#include <set>
#include "embedded_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_quarantine)

using namespace quorate_test;

namespace {

/// A command adds its amount only on the node that it names.
struct unequal {
    struct command {
        std::uint64_t node;
        std::int64_t amount;
    };
    std::int64_t apply(command const& c) { return sum += c.node == node ? c.amount : 0; }
    void save(quorate::writer& out) const { out(sum); }
    void load(quorate::reader& in) { in(sum); }

    std::uint64_t node = 0;
    std::int64_t sum = 0;
};
struct with_digest : unequal {
    std::uint64_t state_digest() const { return static_cast<std::uint64_t>(sum); }
};

using ids = std::set<std::uint64_t>;

template <class Machine = with_digest>
struct world : embedded_cluster<Machine> {
    explicit world(std::uint64_t nodes = 3)
        : embedded_cluster<Machine>{[](std::uint64_t id) { return Machine{unequal{id}}; }, nodes} {
        this->launch_all();
    }
    void compare() {
        this->take_snapshots();
        this->pass(5s);
    }
    void skew(std::uint64_t id, std::int64_t amount) { this->write(unequal::command{id, amount}); }
    ids quarantined() {
        ids all;
        for (std::uint64_t id = 1; id <= this->size(); ++id)
            if (this->has(id) && (*this)[id].status().quarantined) all.insert(id);
        return all;
    }
    error_code try_read(std::uint64_t id) {
        outcome_of_call<std::int64_t> read;
        (*this)[id].async_read([](Machine const& m) { return m.sum; }, read.handler());
        BOOST_REQUIRE(this->until([&] { return read.calls != 0; }));
        return read.ec;
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(an_outvoted_replica_serves_nothing_until_it_agrees) {
    for (std::uint64_t const odd : {1U, 3U}) {  // the leader, and a follower
        world c;
        c.skew(odd, 10);
        c.compare();
        BOOST_REQUIRE(c.quarantined() == ids{odd});
        BOOST_REQUIRE(c.leader() != odd);

        BOOST_TEST(c.try_read(odd) == errc::not_leader);
        outcome_of_call<std::int64_t> written;
        outcome_of_call<void> transferred;
        error_code backed_up;
        c[odd].async_propose(unequal::command{}, written.handler());
        c[c.leader()].async_transfer_leadership({odd}, transferred.handler());
        quorate::backups::async_take(c[odd], [&](error_code ec, auto const&) { backed_up = ec; });
        c.pass(3s);
        BOOST_TEST(written.ec == errc::not_leader);
        BOOST_TEST(transferred.ec == errc::transfer_failed);
        BOOST_TEST(backed_up == errc::not_leader);

        c.skew(odd, -10);
        c.compare();
        BOOST_TEST(c.quarantined().empty());
        BOOST_TEST(!c.try_read(odd));
    }
}

BOOST_AUTO_TEST_CASE(it_keeps_its_vote) {
    world c;
    c.skew(3, 10);
    c.compare();
    c.halt(1);
    BOOST_REQUIRE(c.until([&] { return c.leader() == 2; }));
    c.skew(0, 0);
    BOOST_TEST((c.quarantined() == ids{3}));
}

BOOST_AUTO_TEST_CASE(it_hands_over_at_once_whenever_it_is_elected) {
    world c;
    c.skew(1, 10);
    c.compare();
    for (int round = 0; round != 6; ++round) {
        // Only node 1 has the last entry, so it wins the next election.
        auto const leader = c.leader();
        auto const other = 5 - leader;
        c.halt(other);
        c.skew(0, 0);
        c.halt(leader);
        c.launch(other);
        auto const began = c.clock.now();
        BOOST_REQUIRE(c.until([&] { return c.leader() == other; }));
        BOOST_CHECK(c.clock.now() - began < 6s);
        c.launch(leader);
        BOOST_REQUIRE(c.has_caught_up(leader));
    }
}

BOOST_AUTO_TEST_CASE(restarts_do_not_end_it) {
    world c;
    c.skew(3, 10);
    c.compare();
    c.launch(3);
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    BOOST_TEST(c.try_read(3) == errc::not_leader);
    c.launch_all();
    c.pass(8s);
    BOOST_TEST((c.quarantined() == ids{3}));
}

BOOST_AUTO_TEST_CASE(other_splits_raise_only_the_alert) {
    auto const stays_open = [](auto& c) {
        c.compare();
        BOOST_TEST(c.was_told("differ"));
        BOOST_TEST(c.quarantined().empty());
    };
    world two{2};
    two.skew(2, 10);
    stays_open(two);

    world three_ways;
    three_ways.skew(2, 10);
    three_ways.skew(3, 20);
    stays_open(three_ways);

    world too_few_left{4};  // 1 and 2 agree, but are no majority
    too_few_left.skew(3, 10);
    too_few_left.skew(4, 20);
    stays_open(too_few_left);

    world<unequal> own_save;  // its bytes might differ only in the order of a hash table
    own_save.skew(3, 10);
    stays_open(own_save);
}

BOOST_AUTO_TEST_SUITE_END()
