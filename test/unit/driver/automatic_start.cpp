// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// When an automatic start bootstraps (rule: one-command-one-cluster).
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/quorums/majority.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(driver_automatic_start)

using namespace std::chrono_literals;
using quorate::driver::encounter;
using automatic_plan = quorate::driver::bootstrap_plan<quorate::majority>;

/// Node 1 of three, which waits for 10 s.
struct founder {
    quorate::driver::bootstrap_attempt<quorate::majority> attempt;
    quorate::incarnation own{5, 1};
    quorate::instant now{};

    founder() {
        automatic_plan plan{{{{1}, "n1:1"}, {{2}, "n2:1"}, {{3}, "n3:1"}},
                            quorate::majority::of(1, 2, 3)};
        plan.is_automatic = true;
        attempt.begin(plan, 1);
        attempt.listen(now, 10s, false);
    }
    /// An empty server with the same list, at its address.
    quorate::peer_identity empty(std::uint64_t id, std::uint64_t disk = 1) const {
        auto const address = "n" + std::to_string(id) + ":1";
        return {{{id}, {disk, id}}, {1}, {}, address, {}, address, attempt.text(), 1};
    }
    encounter meet(quorate::peer_identity const& peer) {
        return attempt.meet(own, peer, now).first;
    }
    void hear_both(quorate::duration after, std::uint64_t third_disk = 1) {
        now += after;
        BOOST_TEST((meet(empty(2)) == encounter::goes_on));
        BOOST_TEST((meet(empty(3, third_disk)) == encounter::goes_on));
    }
    bool bootstraps() const {
        return attempt.first_configuration({{1}, own}, "n1:1", now).has_value();
    }
};

BOOST_FIXTURE_TEST_CASE(the_founder_waits_after_it_has_met_all_listed_servers, founder) {
    for (int second = 0; second < 10; ++second) {
        hear_both(1s);
        BOOST_TEST(!bootstraps());
    }
    hear_both(1s);
    BOOST_TEST(bootstraps());
}

// The first further answer may have been on its way since before the last server was met.
BOOST_FIXTURE_TEST_CASE(the_founder_needs_two_further_answers_from_each_server, founder) {
    hear_both(0s);
    hear_both(1min);
    BOOST_TEST(!bootstraps());
    hear_both(1s);
    BOOST_TEST(bootstraps());
}

BOOST_FIXTURE_TEST_CASE(another_disk_makes_the_founder_ask_all_servers_again, founder) {
    for (int i = 0; i < 3; ++i) hear_both(10s);
    hear_both(1s, 2);
    now += 10s;
    meet(empty(3, 2));
    meet(empty(3, 2));
    BOOST_TEST(!bootstraps());
    hear_both(1s, 2);
    BOOST_TEST(!bootstraps());
    hear_both(1s, 2);
    BOOST_TEST(bootstraps());
}

BOOST_FIXTURE_TEST_CASE(the_founder_yields_to_any_server_with_a_cluster, founder) {
    auto member = empty(2);
    member.cluster = {7, 7};
    BOOST_TEST((meet(member) == encounter::gives_way));
    member.who.id = {9};  // not listed, and it only called
    member.answered_at.clear();
    BOOST_TEST((meet(member) == encounter::gives_way));
}

BOOST_AUTO_TEST_CASE(only_the_first_voter_that_stores_data_bootstraps) {
    automatic_plan const plan{
        {{{4}, "n4:1"}, {{3}, "n3:1"}, {{2}, "n2:1", 0, true}, {{1}, "n1:1", 0, false, true}},
        quorate::majority::of(2, 3, 4)};
    BOOST_TEST(plan.founder().value == 3U);
    auto const start = [](bool is_founder) {
        return quorate::driver::decide_start(quorate::driver::start_call::automatic, {}, is_founder)
            .on;
    };
    BOOST_TEST((start(true) == quorate::driver::event::opened_to_bootstrap));
    BOOST_TEST((start(false) == quorate::driver::event::opened_to_join));
}

BOOST_AUTO_TEST_SUITE_END()
