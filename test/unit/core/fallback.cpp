// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: only-an-order-falls-back)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/fallback.hpp>
#include <quorate/core/detail/raft.hpp>
#include <variant>
#include "resting_group.hpp"

BOOST_AUTO_TEST_SUITE(core_fallback)

using namespace quorate;
using test::resting_group;

namespace {

using id = resting_group::id;
using core::effects;

constexpr duration timeout = resting_group::timeout;

/// Four of five nodes commit, and three elect. The group has rested, and then lost nodes 4 and 5.
struct stopped_group : test::idle_group {
    explicit stopped_group(shape s = {}) : idle_group{with_five_voters(s)} {
        BOOST_REQUIRE(head == s.preferred || s.preferred == 0);
    }
    static shape with_five_voters(shape s) {
        s.voters = 5;
        s.commit = 4;
        return s;
    }
    void lose_site(bool is_silent = false) {
        for (id const n : {4U, 5U}) {
            if (is_silent) at(n).hangs = true;
            else kill(n);
        }
    }
    void order(id n) {
        feed(n, [this](core_type& c, effects& out) {
            BOOST_REQUIRE(!c.fall_back(electorate({1, 2, 3}).quorum, now, out));
        });
    }
    errc result(id n) {
        std::optional<failure> ended;
        BOOST_REQUIRE(until(40 * timeout, [&] {
            ended = (*this)[n].take_fallback_result();
            return ended.has_value();
        }));
        return ended->code;
    }
    /// Node 1 is elected for its order, but no entry reaches node 3.
    void stall_fallback() {
        lose_site();
        run(5 * timeout);
        drops = [](message const& m) {
            return m.to.id.value == 3 && std::holds_alternative<messages::append>(m.body);
        };
        order(1);
        BOOST_REQUIRE(until(5 * timeout, [this] {
            return leader() == 1 && (*this)[1].term_at((*this)[1].last_index()) !=
                                        (*this)[1].term_at((*this)[1].commit());
        }));
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_resting_group_falls_back_whoever_has_led) {
    for (id const old_leader : {1U, 2U, 4U})
        for (bool const is_silent : {false, true})
            for (id const witness : {0U, 3U})
                for (auto const pause : {0 * timeout, 20 * timeout})
                    BOOST_TEST_CONTEXT("leader " << old_leader << ", silent " << is_silent
                                                 << ", witness " << witness << ", pause "
                                                 << pause / timeout) {
                        stopped_group g{{.preferred = old_leader, .witness = witness}};
                        g.lose_site(is_silent);
                        g.run(pause);
                        g.order(1);
                        BOOST_CHECK(g.result(1) == errc::ok);
                        BOOST_TEST(g.writes_within(2, 2 * timeout));
                        BOOST_TEST(g.comes_to_rest(20 * timeout));
                    }
}

BOOST_AUTO_TEST_CASE(a_leader_that_falls_back_takes_no_write_and_hands_over_to_nobody) {
    stopped_group g{{.preferred = 2}};
    g.stall_fallback();
    auto const last = g[1].last_index();
    g.feed(1, [&](resting_group::core_type& c, effects& out) {
        BOOST_CHECK(c.propose(1, g.now, out).second == errc::no_leader);
        BOOST_CHECK(c.transfer({2}, g.now, out) == errc::transfer_failed);
        BOOST_CHECK(c.change(g.electorate({1, 2}), g.now, out).code == errc::change_in_progress);
    });
    g.read(1);
    BOOST_TEST(!g.until(10 * timeout, [&] { return g.leader() != 1; }));
    BOOST_TEST((g[1].last_index() == last));
    BOOST_TEST(g.reads_answered == 0U);
    g.drops = {};
    BOOST_CHECK(g.result(1) == errc::ok);
}

BOOST_AUTO_TEST_CASE(the_permission_ends_at_the_time_limit) {
    stopped_group g;
    g.stall_fallback();
    auto const committed = g.committed();
    BOOST_CHECK(g.result(1) == errc::outcome_unknown);
    g.drops = {};
    g.run(10 * timeout);
    BOOST_TEST(g.committed() == committed);
    BOOST_TEST(g.leader() == 0U);
    g.order(1);
    BOOST_CHECK(g.result(1) == errc::ok);
}

// The process stands still past the limit, and then gets an acknowledgement before its timer.
BOOST_AUTO_TEST_CASE(a_late_acknowledgement_commits_nothing) {
    stopped_group g;
    g.stall_fallback();
    std::optional<message> late;
    g.drops = [&](message const& m) {
        auto const* const ack = std::get_if<messages::append_reply>(&m.body);
        if (!ack || m.from.id.value != 3 || ack->matched != g[1].last_index()) return false;
        late = m;
        return true;
    };
    BOOST_REQUIRE(g.until(10 * timeout, [&] { return late.has_value(); }));
    auto const commit = g[1].commit();
    BOOST_REQUIRE(commit < g[1].office_began());
    g.now += 40 * timeout;
    g.feed(1, [&](resting_group::core_type& c, effects& out) { c.receive(*late, {}, g.now, out); });
    BOOST_TEST((g[1].commit() == commit));
    BOOST_CHECK(g.result(1) == errc::outcome_unknown);
}

BOOST_AUTO_TEST_CASE(an_order_waits_for_answers_before_it_refuses) {
    using enum core::fallback_step;
    core_options options;
    options.election_timeout = timeout;
    core::fallback_order<int> const order{0, instant{}, options, timeout};
    auto const after = [&](duration d, core::fallback_facts const& facts) {
        return order.decide(facts, instant{} + d);
    };
    core::fallback_facts const outvoted{.could_elect = true, .suffice = true};
    core::fallback_facts const ready{.could_elect = true, .suffice = true, .would_vote = true};
    core::fallback_facts const stored{.could_elect = true, .could_commit = true, .is_stored = true};

    BOOST_CHECK(after({}, {.is_in_effect = true}) == succeed);
    BOOST_CHECK(after({}, {.could_elect = true, .could_commit = true}) == refuse_not_needed);
    BOOST_CHECK(after(timeout / 4, {}) == wait);
    BOOST_CHECK(after(timeout / 4, ready) == wait);
    BOOST_CHECK(after(timeout / 2, ready) == campaign);
    BOOST_CHECK(after(timeout / 2, {.could_commit = true}) == refuse_no_election_quorum);
    BOOST_CHECK(after(timeout / 2, {.could_elect = true}) == refuse_needs_silent_member);
    BOOST_CHECK(after(3 * timeout, outvoted) == wait);
    BOOST_CHECK(after(4 * timeout, outvoted) == refuse_log_behind);
    BOOST_CHECK(after(30 * timeout, stored) == wait);
    BOOST_CHECK(after(31 * timeout, stored) == time_out);
    BOOST_CHECK(after(31 * timeout, ready) == time_out);
}

BOOST_AUTO_TEST_SUITE_END()
