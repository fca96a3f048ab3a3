// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Each invariant of the core, and some of its preconditions, are violated once. This also shows
// that assertions are enabled in the build of the tests.

#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/core/detail/invariants.hpp>
#include <quorate/core/detail/raft.hpp>
#include <quorate/quorums/majority.hpp>
#include <support/aborts.hpp>
#include <utility>
#include <variant>
#include "electorate.hpp"

BOOST_AUTO_TEST_SUITE(core_invariants)

using namespace quorate;

namespace {

using node_core = core::raft<majority>;
using node_state = core::state<node_core::rules_type>;

member_id member(std::uint64_t id) { return {{id}, {id, 1}}; }

/// Node 1 of two, in term 1. Its log has five entries, of which it has compacted two and applied
/// three.
node_core follower_core() {
    membership::configuration<majority> both{test::electorate_of({member(1), member(2)}),
                                             std::nullopt};
    membership::number_members(both);
    core::start_state<majority> from{.self = member(1),
                                     .start = {1},
                                     .ballot = {{1}, member(1)},
                                     .base = {{1}, {2}},
                                     .last = {5},
                                     .terms = {{{1}, {3}}},
                                     .configurations = {{{{1}, {1}}, std::move(both)}},
                                     .snapshot = {{{1}, {3}}, {}}};
    return {{}, std::move(from), 1, {}};
}

node_state leader_state() {
    auto s = follower_core().state();
    core::effects out;
    core::become_leader(s, out);
    return s;
}

}  // namespace

// (rule: installation-is-resumed)
BOOST_AUTO_TEST_CASE(a_resumed_installation_enters_the_term_of_its_snapshot) {
    auto node = follower_core();
    core::effects out;
    node.resume_installation({{{3}, {8}}, {}}, {{{{1}, {1}}, *node.configuration()}}, out);
    BOOST_TEST(node.current_term().value == 3U);
    BOOST_TEST(node.base().index.value == 8U);
    BOOST_TEST(!node.is_repairing());
}

BOOST_AUTO_TEST_CASE(a_step_that_an_exception_ends_is_not_checked) {
    auto s = leader_state();
    auto const throws = [&] {
        core::checked_step const step{s};
        s.commit = {};
        throw 1;
    };
    BOOST_CHECK_THROW(throws(), int);
}

#ifdef QUORATE_TEST_ASSERTIONS

using quorate_test::fails_assertion;

namespace {

core::leader& leader_of(node_state& s) { return std::get<core::leader>(s.office); }
core::peer& other_peer(node_state& s) { return leader_of(s).peers[1]; }

/// Checks that this assertion fails at the end of a step that makes this change.
void refused(char const* condition, void (*change)(node_state&)) {
    BOOST_TEST_INFO_SCOPE(condition);
    BOOST_TEST(fails_assertion(condition, [&] {
        auto s = leader_state();
        core::checked_step const step{s};
        change(s);
    }));
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_lawful_step_fails_no_assertion) {
    BOOST_TEST(!fails_assertion("", [] {
        auto s = leader_state();
        core::checked_step const step{s};
        s.commit = s.applied = other_peer(s).match = {5};
    }));
}

BOOST_AUTO_TEST_CASE(the_term_and_the_commit_index_never_fall) {
    refused("term_before_ <=", [](node_state& s) { s.ballot.term = {}; });
    refused("commit_before_ <=", [](node_state& s) { s.commit = {2}; });
}

BOOST_AUTO_TEST_CASE(the_indexes_of_the_log_keep_their_order) {
    refused("base <= s.commit", [](node_state& s) { s.log.compact_to({4}); });
    refused("s.commit <= last", [](node_state& s) { s.commit = {7}; });
    refused("s.applied <=", [](node_state& s) { s.applied = {4}; });
    refused("s.stored.last <=", [](node_state& s) { s.stored.last = {7}; });
    refused("s.stored.next.last <=", [](node_state& s) { s.stored.next.last = {7}; });
    refused("base <= snapshot", [](node_state& s) { s.snapshot.at.index = {1}; });
    refused("snapshot <= s.commit", [](node_state& s) { s.snapshot.at.index = {4}; });
}

BOOST_AUTO_TEST_CASE(what_is_derived_agrees_with_its_source) {
    refused("s.voters_from ==", [](node_state& s) { s.voters_from = {2}; });
    refused("s.disk.has_value()", [](node_state& s) { s.disk.reset(); });
    refused("answers.size()", [](node_state& s) { s.office = core::candidate{}; });
    refused("peers.size()", [](node_state& s) { leader_of(s).peers.pop_back(); });
}

BOOST_AUTO_TEST_CASE(a_leader_has_its_own_vote_and_an_entry_of_its_term) {
    refused("voted_for == s.self", [](node_state& s) { s.ballot.voted_for = member(2); });
    refused("l.blank <= last", [](node_state& s) { leader_of(s).blank = {7}; });
    refused(".term == s.ballot.term", [](node_state& s) { s.ballot.term = {2}; });
}

BOOST_AUTO_TEST_CASE(what_a_leader_knows_of_a_peer_is_consistent) {
    refused("p.match <= last", [](node_state& s) { other_peer(s).match = {7}; });
    refused("p.match < p.next", [](node_state& s) { other_peer(s).match = {6}; });
    refused("p.next <=", [](node_state& s) { other_peer(s).next = {8}; });
    refused("p.round <=", [](node_state& s) { other_peer(s).round = 1; });
    refused("p.probe_from <=", [](node_state& s) { other_peer(s).probe_from = 2; });
    refused("p.inflight.bytes()", [](node_state& s) { other_peer(s).inflight.add({6}, 1); });
}

BOOST_AUTO_TEST_CASE(the_core_checks_its_first_state_and_its_inputs) {
    BOOST_TEST(fails_assertion("s.commit <= last", [] {
        core::start_state<majority> from{member(1), {1}, {}, {}, {}, {}, {}};
        from.held = {1};
        node_core const started{{}, std::move(from), 1, {}};
    }));
    // A snapshot cannot have a configuration that is newer than its last entry.
    BOOST_TEST(fails_assertion("s.voters_from <= last", [] {
        auto node = follower_core();
        core::effects out;
        node.installed({{{1}, {8}}, {}}, {{{{1}, {9}}, *node.configuration()}}, {}, out);
    }));
}

BOOST_AUTO_TEST_CASE(a_driver_that_violates_a_precondition_is_stopped) {
    auto node = follower_core();
    core::effects out;
    BOOST_TEST(fails_assertion("term_at(at)", [&] { node.base_at({1}); }));
    BOOST_TEST(fails_assertion("upto <= s_.commit", [&] { node.applied({4}); }));
    BOOST_TEST(fails_assertion("s <= last_issued_", [&] { node.durable({1}, {}, out); }));
    BOOST_TEST(fails_assertion("c.find(s_.self)", [&] {
        node.bootstrap({test::electorate_of({member(2)}), std::nullopt}, {}, out);
    }));
    auto unsorted = node.configuration()->current;
    std::swap(unsorted.members[0], unsorted.members[1]);
    BOOST_TEST(fails_assertion("is_sorted", [&] { node.change(unsorted, {}, out); }));
}

#endif

BOOST_AUTO_TEST_SUITE_END()
