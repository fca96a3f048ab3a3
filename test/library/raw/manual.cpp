// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <map>
#include <quorate/quorums/flexible.hpp>
#include <utility>
#include <vector>
#include "rig.hpp"

BOOST_AUTO_TEST_SUITE(raw_manual)

using namespace quorate;
using namespace raw_rig;

// doc/raw_node.md shows parts of this file.

static quorate::instant now() {
    return quorate::instant{std::chrono::steady_clock::now().time_since_epoch()};
}

template <class Storage, class Io, class Wait>
static quorate::failure run(Storage const& storage, Io& io, Wait wait_until) {
    quorate::raw_recovery recovered;
    for (auto const& [key, record] : storage) recovered.add(key, record);
    quorate::raw_options const options{.id = {1}, .cluster = "orders"};
    quorate::raw_node<quorate::majority> raft{options, std::move(recovered), /*seed=*/0, now()};

    for (;;) {
        if (auto const& error = raft.flush(io)) return error;  // also reports a bad start
        for (auto const& message : wait_until(raft.deadline())) raft.receive(message, now());
        raft.tick(now());
    }
}

BOOST_AUTO_TEST_CASE(the_loop_reports_a_bad_start) {
    cluster c;
    std::map<std::uint64_t, bytes_view> const storage{{1, view("damaged")}};
    auto const error = run(storage, c[1], [](instant) { return std::vector<bytes_view>{}; });
    BOOST_CHECK(error.code == errc::store_corrupt);
}

BOOST_AUTO_TEST_CASE(a_voter_becomes_a_learner) {
    cluster c;
    auto& raft = *c[1].raft;
    std::uint64_t tag = 0;
    auto const now = [&] { return c.now; };
    auto error = raft.bootstrap({quorate::majority::of(1, 2, 3)}, ++tag, now());
    c.run(130);
    // Later, at the leader. Node 4 runs with empty storage.
    error = raft.change_membership({.quorum = quorate::majority::of(1, 2, 4), .learners = {{3}}},
                                   ++tag, now());
    c.run(60);
    BOOST_CHECK(!error && c[1].has_ended(1) && c[1].has_ended(2));
}

BOOST_AUTO_TEST_CASE(quorum_systems_are_made_from_a_list_of_ids) {
    std::vector<node_id> const ids{{1}, {2}, {3}};
    BOOST_CHECK(majority::of(ids) == majority::make(ids));
    thresholds const sizes{.commit = 2, .elect = 2};
    BOOST_CHECK(flexible::of(sizes, ids) == flexible::make(ids, sizes));
}

BOOST_AUTO_TEST_SUITE_END()
