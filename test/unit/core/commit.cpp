// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Clusters so large that the leader skips counts (core::quorum_gate).

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/core/detail/commit.hpp>
#include <quorate/core/detail/invariants.hpp>
#include <quorate/core/detail/raft.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <support/lone_leader.hpp>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(core_commit)

using namespace quorate;
using quorate_test::own_majority;

namespace {

using test_leader = quorate_test::lone_leader<own_majority>;

own_majority majority_of(std::uint64_t members) {
    return {majority{quorate_test::ids_up_to(members)}};
}

/// The largest of the members' values that a commit quorum has reached, by trying each.
template <class Value>
std::uint64_t reached(core::electors<own_majority> const& voters, Value value_of) {
    std::uint64_t best = 0;
    for (std::size_t i = 0; i < voters.members().size(); ++i) {
        auto const n = value_of(i);
        if (best < n && voters.commits([&](std::size_t at) { return n <= value_of(at); })) best = n;
    }
    return best;
}

/// Gives the leader an input, and compares its commit index and reads with the definition.
void give_and_check(test_leader& node, test_leader::input const& input) {
    auto const before = node.raft.commit();
    node.give(input);
    auto const& s = node.raft.state();
    auto const& l = std::get<core::leader>(s.office);
    auto const* m = std::get_if<message>(&input);
    auto const is_current = [&](auto const* reply) {
        auto const at = s.voters.position(m->from);
        return reply && at && l.peers[*at].session == reply->session;
    };
    if (!m || is_current(std::get_if<messages::append_reply>(&m->body))) {
        auto const held =
            reached(s.voters, [&](std::size_t at) { return l.peers[at].match.value; });
        BOOST_TEST_REQUIRE(s.commit.value == std::max(before.value, held));
    }
    if (l.reads.empty()) return;
    if (!m || is_current(std::get_if<messages::heartbeat_reply>(&m->body)))
        BOOST_TEST_REQUIRE(reached(s.voters, [&](std::size_t at) {
                               return s.is_self(at) ? l.round : l.peers[at].round;
                           }) < l.reads.front().round);
}

}  // namespace

BOOST_AUTO_TEST_CASE(replies_in_any_order_commit_and_confirm_as_the_definition_does) {
    for (std::uint64_t random : {1U, 2U, 3U, 4U}) {
        auto const draw = [&](std::uint64_t below) { return codecs::splitmix64(random) % below; };
        test_leader node{majority_of(6 + draw(10))};
        std::vector<test_leader::input> pending;
        std::uint64_t changes = 0;
        for (std::uint64_t step = 1; step <= 200; ++step) {
            if (draw(2) == 0) node.raft.propose(1, node.now, node.out);
            if (draw(2) == 0) node.raft.read(step, node.now, node.out);
            auto const next = test_leader::electorate_of(majority_of(4 + draw(12)));
            if (draw(10) == 0 && !node.raft.change(next, node.now, node.out)) ++changes;
            for (auto const& each : node.take_inputs()) pending.push_back(each);
            for (auto count = draw(pending.size() + 1); count != 0; --count) {
                auto at = pending.begin() + static_cast<std::ptrdiff_t>(draw(pending.size()));
                if (std::holds_alternative<core::sequence>(*at))
                    at = std::ranges::find(pending, at->index(), &test_leader::input::index);
                give_and_check(node, *at);
                pending.erase(at);
            }
        }
        BOOST_TEST(changes >= 3U);
        BOOST_TEST(node.raft.commit().value >= 50U);
        BOOST_TEST(node.out.reads.size() >= 50U);
    }
}

BOOST_AUTO_TEST_CASE(a_round_asks_the_quorum_system_less_than_once_per_member) {
    constexpr std::uint64_t members = 30;
    test_leader node{majority_of(members)};
    auto const questions_of_round = [&] {
        auto const inputs = node.take_inputs();
        std::uint64_t total = 0;
        for (auto const& each : inputs) {
            own_majority::questions = 0;
            node.give(each);
            total += std::exchange(own_majority::questions, 0);
            // The check of the invariants after each input does not count.
            core::assert_invariants(node.raft.state());
            total -= own_majority::questions;
        }
        return total;
    };
    node.raft.propose(1, node.now, node.out);
    BOOST_TEST(questions_of_round() < members);
    BOOST_TEST((node.raft.commit() == node.raft.last_index()));
    node.raft.read(1, node.now, node.out);
    BOOST_TEST(questions_of_round() < members);
    BOOST_TEST(node.out.reads.size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
