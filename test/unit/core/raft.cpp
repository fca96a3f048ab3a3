// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What the scripts of test/protocol/scripts cannot say, because their world answers every load at
// once and never restarts a cluster of one in a hurry.

#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/core/detail/raft.hpp>
#include <quorate/quorums/majority.hpp>
#include <span>
#include <string_view>
#include <utility>

BOOST_AUTO_TEST_SUITE(core_raft)

using namespace quorate;
using core::contradiction;
using core::effects;
using core::load_request;

/// Four nodes of which three elect and all commit.
struct all_commit {
    static constexpr std::string_view name = "all_commit";
    std::array<node_id, 4> ids{{{1}, {2}, {3}, {4}}};

    std::span<node_id const> members() const { return ids; }
    bool commits(slot_set s) const { return s.size() == 4; }
    bool elects(slot_set s) const { return s.size() >= 3; }
    void encode(writer&) const {}
    static std::optional<all_commit> decode(reader&) { return all_commit{}; }
    friend bool operator==(all_commit const&, all_commit const&) = default;
};

namespace {

using node_core = core::raft<majority>;

constexpr instant start_of_time{};

member_id pair(std::uint64_t id) { return {{id}, {id, 1}}; }

core::start_state<majority> log_of_one_entry(std::uint64_t nodes) {
    std::vector<node_id> ids;
    membership::electorate<majority> e;
    for (std::uint64_t id = 1; id <= nodes; ++id) {
        ids.push_back({id});
        e.members.push_back({pair(id), "n" + std::to_string(id), {id}});
    }
    e.quorum = *majority::make(ids);
    return {pair(1),
            {1},
            {{1}, {}},
            {},
            {1},
            {{{1}, {1}}},
            {{{{1}, {1}}, {std::move(e), std::nullopt}}}};
}

/// Answers what node 1 asks of node 2, with everything durable, until it leads.
void elect(node_core& node, effects& out) {
    out.clear();
    node.tick(node.deadline(), out);
    for (int i = 0; i < 4 && node.current_role() != role::leader; ++i) {
        auto const asked = std::exchange(out.messages, {});
        for (auto const& w : std::exchange(out.writes, {}))
            node.durable(w.number, node.deadline(), out);
        for (auto const& m : asked) {
            if (m.to != pair(2)) continue;
            bool const pre = std::holds_alternative<messages::pre_vote>(m.body);
            auto const round = pre ? std::get<messages::pre_vote>(m.body).round
                                   : std::get<messages::vote>(m.body).round;
            message const yes{pair(2), pair(1), m.term, m.start,
                              messages::vote_reply{m.term, round, pre, true}};
            node.receive(yes, {}, start_of_time, out);
        }
    }
    BOOST_REQUIRE((node.current_role() == role::leader));
}

/// Node 2 holds entry 1 and nothing else; the leader finds that out and then asks for a load from
/// 2.
load_request load_for_2(node_core& node, effects& out) {
    for (int i = 0; i < 4; ++i) {
        out.clear();
        node.replicate(out);
        for (auto const& l : out.loads)
            if (l.to == pair(2)) return l;
        for (auto const& m : std::exchange(out.messages, {})) {
            auto const* a = std::get_if<messages::append>(&m.body);
            if (!a || m.to != pair(2)) continue;
            bool const agrees = a->prev.index.value == 1;
            log_id const held{{1}, {1}};
            messages::append_reply const answer{a->session,
                                                a->number,
                                                m.term,
                                                agrees,
                                                agrees ? held.index : log_index{},
                                                agrees ? log_id{} : held};
            node.receive({pair(2), pair(1), m.term, m.start, answer}, {}, start_of_time, out);
        }
    }
    BOOST_FAIL("nothing to load");
    return {};
}

/// The disk and the other members keep whatever the leader has.
void commit_all(node_core& node, effects& out) {
    for (int i = 0; i < 8; ++i) {
        node.replicate(out);
        for (auto const& w : std::exchange(out.writes, {}))
            node.durable(w.number, start_of_time, out);
        for (auto const& l : std::exchange(out.loads, {})) {
            auto const count = static_cast<std::uint32_t>(node.last_index() - l.first) + 1;
            if (auto m = node.loaded(l, count, 32)) out.messages.push_back(*m);
        }
        for (auto const& m : std::exchange(out.messages, {}))
            if (auto const* a = std::get_if<messages::append>(&m.body))
                node.receive(
                    {m.to, m.from, m.term, m.start,
                     messages::append_reply{
                         a->session, a->number, m.term, true, a->prev.index + a->count, {}}},
                    {}, start_of_time, out);
    }
    BOOST_REQUIRE((node.commit() == node.last_index()));
}

}  // namespace

BOOST_AUTO_TEST_CASE(entries_loaded_in_an_earlier_office_are_not_sent_in_a_later_one) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    elect(node, out);
    auto const old_load = load_for_2(node, out);
    // Another leader replaces the blank entry while the disk is still reading it; then this node
    // leads again.
    term const other{node.current_term().value + 1};
    message const m{pair(3), pair(1), other, {1}, messages::append{{1}, 1, {{1}, {1}}, 1, {1}}};
    node.receive(m, {{{other, {2}}}, {}}, start_of_time, out);
    BOOST_REQUIRE((node.current_role() == role::follower));
    for (auto const& w : std::exchange(out.writes, {})) node.durable(w.number, start_of_time, out);
    elect(node, out);
    auto const load = load_for_2(node, out);
    BOOST_REQUIRE((load.first == old_load.first));
    BOOST_TEST(!node.loaded(old_load, 1, 32).has_value());
    BOOST_TEST(node.loaded(load, 1, 32).has_value());
}

BOOST_AUTO_TEST_CASE(a_candidate_asks_again_who_has_not_answered) {
    core_options const options;
    node_core node{options, log_of_one_entry(3), 1, start_of_time};
    effects out;
    auto now = node.deadline();
    node.tick(now, out);
    for (auto const wanted : {role::pre_candidate, role::candidate}) {
        BOOST_REQUIRE((node.current_role() == wanted));
        auto const first = std::exchange(out.messages, {});
        BOOST_REQUIRE(first.size() == 2U);
        auto const campaign_ends = node.state().election_at;
        for (int i = 0; i < 2; ++i) {
            BOOST_TEST((node.deadline() == now + options.heartbeat_interval));
            now = node.deadline();
            node.tick(now, out);
            BOOST_TEST((std::exchange(out.messages, {}) == first));
        }
        bool const pre = wanted == role::pre_candidate;
        auto const answer = [&](std::size_t i, bool granted) {
            message const& m = first[i];
            node.receive({m.to, m.from, m.term, m.start,
                          messages::vote_reply{{1}, node.state().campaigns, pre, granted}},
                         {}, now, out);
        };
        answer(1, false);
        now = node.deadline();
        node.tick(now, out);
        BOOST_REQUIRE(out.messages.size() == 1U);
        BOOST_TEST((out.messages[0] == first[0]));
        out.clear();
        BOOST_TEST((node.state().election_at == campaign_ends));
        if (pre) answer(0, true);
    }
}

BOOST_AUTO_TEST_CASE(a_voter_that_is_asked_again_repeats_its_vote_and_nothing_else) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    message const ask{pair(2), pair(1), {2}, {1}, messages::vote{{{1}, {1}}, 1, false}};
    node.receive(ask, {}, start_of_time, out);
    node.durable(out.writes.back().number, start_of_time, out);
    auto const vote = std::exchange(out.messages, {});
    BOOST_REQUIRE(vote.size() == 1U);
    BOOST_TEST(std::get<messages::vote_reply>(vote[0].body).granted);
    auto const before = node.deadline();
    out.clear();
    node.receive(ask, {}, before - duration{1}, out);
    BOOST_TEST((out.messages == vote));
    BOOST_TEST(out.writes.empty());
    BOOST_TEST((node.deadline() == before));
    // It campaigns itself, and still repeats what it has promised.
    node.tick(before, out);
    out.clear();
    node.receive(ask, {}, before, out);
    BOOST_TEST((out.messages == vote));
    BOOST_TEST((node.current_role() == role::pre_candidate));
}

// With a commit quorum larger than an election quorum, one who reaches enough to be elected but too
// few to commit must not unseat anybody (rule: commit-quorum-in-reach).
BOOST_AUTO_TEST_CASE(a_pre_candidate_wants_a_commit_quorum_in_reach) {
    for (bool const fourth_answers : {false, true}) {
        core::start_state<all_commit> from{pair(1), {1}, {{1}, {}}, {}, {1}, {{{1}, {1}}}, {}};
        membership::electorate<all_commit> e;
        for (std::uint64_t id = 1; id <= 4; ++id) e.members.push_back({pair(id), "", {id}});
        from.configurations.push_back({{{1}, {1}}, {std::move(e), std::nullopt}});
        core::raft<all_commit> node{{}, from, 1, start_of_time};
        effects out;
        node.tick(node.deadline(), out);
        auto const asked = std::exchange(out.messages, {});
        for (auto const& m : asked) {
            if (m.to == pair(4) && !fourth_answers) continue;
            auto const round = std::get<messages::pre_vote>(m.body).round;
            bool const granted = m.to != pair(4);  // it refuses, but it is there
            message const answer{m.to, pair(1), m.term, m.start,
                                 messages::vote_reply{{1}, round, true, granted}};
            node.receive(answer, {}, start_of_time, out);
        }
        auto const expected = fourth_answers ? role::candidate : role::pre_candidate;
        BOOST_TEST((node.current_role() == expected));
    }
}

BOOST_AUTO_TEST_CASE(a_sole_voter_campaigns_at_once_after_a_restart) {
    BOOST_TEST((node_core{{}, log_of_one_entry(1), 1, start_of_time}.deadline() == start_of_time));
    BOOST_TEST((node_core{{}, log_of_one_entry(3), 1, start_of_time}.deadline() > start_of_time));
}

// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(a_node_that_kept_only_its_ballot_bootstraps_again) {
    core::start_state<majority> from{pair(1), {2}, {{1}, pair(1)}, {}, {}, {}, {}};
    node_core node{{}, from, 1, start_of_time};
    effects out;
    node.bootstrap(log_of_one_entry(1).configurations.front().value, start_of_time, out);
    BOOST_TEST(node.last_index().value == 1U);
    BOOST_TEST(out.writes.size() == 2U);
}

BOOST_AUTO_TEST_CASE(entries_are_held_by_all_when_the_last_member_has_acknowledged_them) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    BOOST_TEST(node.held_by_all().value == 1U);  // a follower sends none
    effects out;
    elect(node, out);
    BOOST_TEST(node.held_by_all().value == 0U);
    commit_all(node, out);
    BOOST_TEST(node.held_by_all().value == node.last_index().value);
}

// Z81: a guard that counts who answers would otherwise count a member that nobody can reach.
BOOST_AUTO_TEST_CASE(what_a_member_answered_at_its_old_address_is_forgotten) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    elect(node, out);
    commit_all(node, out);
    BOOST_REQUIRE((node.progress_of(pair(2))->reachable == reachability::yes));
    auto next = node.configuration()->current;
    next.members[1].address = "elsewhere";
    BOOST_REQUIRE(!node.change(next, start_of_time, out));
    BOOST_TEST((node.progress_of(pair(2))->reachable == reachability::unknown));
    BOOST_TEST((node.progress_of(pair(3))->reachable == reachability::yes));
}

// Z10: a completion says "up to", so an older one that comes late takes nothing back.
// (rule: one-write-stream)
BOOST_AUTO_TEST_CASE(a_late_completion_of_an_older_write_stops_nothing) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    message const m{pair(3), pair(1), {2}, {1}, messages::append{{1}, 1, {{1}, {1}}, 1, {1}}};
    core::received_entries<majority> const entries{{{{2}, {2}}}, {}};
    node.receive(m, entries, start_of_time, out);
    BOOST_REQUIRE(out.writes.size() == 2U);
    BOOST_TEST(out.messages.empty());
    node.durable(out.writes[1].number, start_of_time, out);
    BOOST_TEST(out.messages.size() == 1U);
    node.durable(out.writes[0].number, start_of_time, out);
    out.clear();
    node.receive(m, entries, start_of_time, out);  // nothing new, so nothing to wait for
    BOOST_TEST(out.messages.size() == 1U);
}

// Z10: what an earlier office appended and lost again says nothing about what this one holds under
// the same index.
// (rule: one-write-stream)
BOOST_AUTO_TEST_CASE(a_completion_of_an_earlier_office_is_no_copy_of_a_later_ones_entries) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    elect(node, out);
    out.clear();
    node.propose(3, start_of_time, out);  // 3, 4, 5: handed to the disk
    term const other{node.current_term().value + 1};
    message const m{pair(3), pair(1), other, {1}, messages::append{{1}, 1, {{1}, {1}}, 1, {1}}};
    node.receive(m, {{{other, {2}}}, {}}, start_of_time, out);
    for (auto const& w : std::exchange(out.writes, {})) node.durable(w.number, start_of_time, out);
    elect(node, out);
    // Its blank entry, which the disk has not taken yet.
    BOOST_REQUIRE(node.last_index().value == 3U);
    auto const blank = out.writes.back().number;
    node.durable({blank.value - 1}, start_of_time, out);
    for (int answers = 0; answers < 3; ++answers) {
        out.clear();
        node.replicate(out);
        for (auto const& l : std::exchange(out.loads, {}))
            if (auto const sent = node.loaded(l, 1, 32)) out.messages.push_back(*sent);
        for (auto const& sent : std::exchange(out.messages, {})) {
            auto const* a = std::get_if<messages::append>(&sent.body);
            if (!a || sent.to != pair(2)) continue;
            messages::append_reply const yes{
                a->session, a->number, sent.term, true, a->prev.index + a->count, {}};
            node.receive({pair(2), pair(1), sent.term, sent.start, yes}, {}, start_of_time, out);
        }
    }
    BOOST_TEST(node.commit().value < 3U);  // node 2 alone has it
    node.durable(blank, start_of_time, out);
    BOOST_TEST(node.commit().value == 3U);
}

// A write that follows at once spares a message to each follower; if none follows, they must hear
// of the commit index all the same.
BOOST_AUTO_TEST_CASE(a_commit_index_waits_for_the_next_entry_if_it_may) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    elect(node, out);
    commit_all(node, out);
    auto const before = node.commit();
    out.clear();
    node.propose(1, start_of_time, out);
    node.durable(out.writes.back().number, start_of_time, out);
    auto const sent = node.loaded(load_for_2(node, out), 1, 32);
    BOOST_REQUIRE(sent.has_value());
    auto const& a = std::get<messages::append>(sent->body);
    messages::append_reply const yes{a.session, a.number, sent->term, true, node.last_index(), {}};
    node.receive({pair(2), pair(1), sent->term, sent->start, yes}, {}, start_of_time, out);
    BOOST_REQUIRE((before < node.commit()));
    auto const told = [&] {
        return std::ranges::count_if(out.messages, [&](message const& m) {
            auto const* beat = std::get_if<messages::heartbeat>(&m.body);
            return beat && beat->commit == node.commit();
        });
    };
    out.clear();
    node.replicate(out, true);
    BOOST_TEST(told() == 0);
    BOOST_TEST(out.commit_waits);
    out.clear();
    node.replicate(out);
    BOOST_TEST(told() == 1);
    BOOST_TEST(!out.commit_waits);
}

// Z26: what was on its way when the follower refused is not on its way any more, or the window is
// shut for ever.
// (rule: what-waits-is-bounded)
BOOST_AUTO_TEST_CASE(a_refusal_gives_the_whole_window_back) {
    core_options options;
    node_core node{options, log_of_one_entry(3), 1, start_of_time};
    effects out;
    elect(node, out);
    auto const load = load_for_2(node, out);
    auto const sent = node.loaded(load, 1, options.inflight_bytes_max);
    BOOST_REQUIRE(sent.has_value());
    auto const& a = std::get<messages::append>(sent->body);
    messages::append_reply const no{a.session, a.number, sent->term, false, {}, {{1}, {1}}};
    node.receive({pair(2), pair(1), sent->term, sent->start, no}, {}, start_of_time, out);
    BOOST_TEST((load_for_2(node, out).first == load.first));
}

// Z87: another campaign would throw the vote away, again and again where the disk is slower than
// the election timeout.
BOOST_AUTO_TEST_CASE(a_node_that_waits_for_its_own_vote_begins_no_other_campaign) {
    node_core node{{}, log_of_one_entry(1), 1, start_of_time};
    effects out;
    node.tick(node.deadline(), out);
    BOOST_REQUIRE((node.current_role() == role::candidate));
    auto const vote = out.writes.back().number;
    out.clear();
    for (int i = 0; i < 9; ++i) node.tick(node.deadline(), out);
    BOOST_TEST(out.writes.empty());
    node.durable(vote, node.deadline(), out);
    BOOST_TEST((node.current_role() == role::leader));
}

// A node that meets a contradiction stops. Its operator must learn which leader sent it, and at
// which entry to look.
// (rule: contradiction-stops-the-node)
BOOST_AUTO_TEST_CASE(a_contradiction_names_the_leader_and_the_entry) {
    using kind = contradiction::kind;
    auto const stopped_by = [](term t, auto const& body,
                               core::received_entries<majority> const& entries) {
        node_core node{{}, log_of_one_entry(3), 1, start_of_time};
        effects out;
        message const first{
            pair(3), pair(1), {2}, {1}, messages::append{{1}, 1, {{1}, {1}}, 1, {2}}};
        node.receive(first, {{{{2}, {2}}}, {}}, start_of_time, out);
        BOOST_REQUIRE(node.commit().value == 2U);
        out.clear();
        node.receive({pair(2), pair(1), t, {1}, body}, entries, start_of_time, out);
        BOOST_TEST((out.fatal == errc::log_conflict));
        return out.shown;
    };
    // Node 3 leads term 2, and nobody term 3 yet.
    BOOST_TEST((stopped_by({2}, messages::heartbeat{{1}, 0, {}}, {}) ==
                contradiction{kind::two_leaders, pair(2), {}}));
    BOOST_TEST((stopped_by({3}, messages::heartbeat{{1}, 0, {9}}, {}) ==
                contradiction{kind::lost_entries, pair(2), {9}}));
    BOOST_TEST((stopped_by({3}, messages::append{{1}, 1, {{1}, {1}}, 1, {}}, {{{{3}, {2}}}, {}}) ==
                contradiction{kind::committed_entry, pair(2), {2}}));
    BOOST_TEST((stopped_by({3}, messages::append{{1}, 1, {{3}, {2}}, 0, {}}, {}) ==
                contradiction{kind::committed_entry, pair(2), {2}}));
}

// The leader says what this store held before it lost entries. An older entry stands there now, of
// a leader that never committed it.
// (rule: lost-log-has-no-vote)
BOOST_AUTO_TEST_CASE(what_a_heartbeat_takes_for_held_is_not_committed_while_the_log_is_repaired) {
    auto from = log_of_one_entry(3);
    from.start = {7};
    from.ballot.term = {3};
    from.last = {2};
    from.terms.push_back({{2}, {2}});
    for (bool const repairs : {false, true}) {
        if (repairs) from.joined = in_repair;
        node_core node{{}, from, 1, start_of_time};
        effects out;
        for (std::uint64_t commit : {2U, 9U})
            node.receive({pair(2), pair(1), {3}, {1}, messages::heartbeat{{1}, 1, {commit}}}, {},
                         start_of_time, out);
        BOOST_TEST(node.commit().value == (repairs ? 0U : 2U));
        BOOST_TEST((out.fatal == (repairs ? errc::ok : errc::log_conflict)));
        auto const& said = std::get<messages::heartbeat_reply>(out.messages.back().body);
        BOOST_TEST((said.repairs == (repairs ? from.start : start_number{})));
    }
}

// Found by fuzzing: the term behind 2^64 - 1 is 0, and a node that campaigns in it has two votes in
// one term.
// (rule: impossible-messages-are-dropped)
BOOST_AUTO_TEST_CASE(a_term_without_a_next_one_is_entered_by_nobody) {
    term const last{~std::uint64_t{0}};
    for (term const t : {last, term{term_max.value + 1}}) {
        node_core node{{}, log_of_one_entry(3), 1, start_of_time};
        effects out;
        node.receive({pair(2), pair(1), t, {1}, messages::heartbeat{{1}, 1, {}}}, {}, start_of_time,
                     out);
        node.receive({pair(2), pair(1), t, {1}, messages::append{{1}, 1, {{1}, {1}}, 0, {}}}, {},
                     start_of_time, out);
        node.receive({pair(2), pair(1), t, {1}, messages::vote{{{9}, {9}}, 1, false}}, {},
                     start_of_time, out);
        elect(node, out);
        auto const now = node.current_term();
        BOOST_TEST(now.value == 2U);
        messages::append_reply const answer{{1}, 1, t, false, {}, {}};
        node.receive({pair(2), pair(1), now, {1}, answer}, {}, start_of_time, out);
        node.receive({pair(2), pair(1), now, {1}, messages::heartbeat_reply{{1}, 1, t, {}}}, {},
                     start_of_time, out);
        node.receive({pair(2), pair(1), now, {1}, messages::vote_reply{t, 1, false, false}}, {},
                     start_of_time, out);
        BOOST_TEST((node.current_term() == now));
        BOOST_TEST((node.current_role() == role::leader));
    }
}

BOOST_AUTO_TEST_CASE(a_node_in_the_last_term_does_not_campaign) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    node.receive({pair(2), pair(1), term_max, {1}, messages::heartbeat{{1}, 1, {}}}, {},
                 start_of_time, out);
    BOOST_TEST((node.current_term() == term_max));
    out.clear();
    auto const late = node.deadline();
    node.tick(late, out);
    BOOST_TEST((node.current_role() == role::follower));
    BOOST_TEST(out.messages.empty());
    BOOST_TEST((late < node.deadline()));
}

// (rule: snapshot-within-the-log)
BOOST_AUTO_TEST_CASE(a_log_is_cut_no_further_than_a_snapshot_of_its_own_reaches) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    elect(node, out);
    node.propose(3, start_of_time, out);
    commit_all(node, out);
    BOOST_REQUIRE(node.commit().value == 5U);
    node.propose(2, start_of_time, out);  // 6 and 7: handed to the disk
    BOOST_TEST(node.stable_index().value == 5U);
    auto const base_after = [&](std::uint64_t snapshot, std::uint64_t upto) {
        log_id const at{node.term_at({snapshot}).value_or(term{}), {snapshot}};
        node.snapshot_taken({at, {}}, {upto}, start_of_time, out);
        return node.base().index.value;
    };
    BOOST_TEST(base_after(7, 7) == 0U);  // not committed
    BOOST_TEST(base_after(9, 9) == 0U);  // not there
    BOOST_TEST(base_after(3, 5) == 3U);  // behind the snapshot
    BOOST_TEST(base_after(5, 4) == 4U);
    BOOST_TEST(base_after(5, 2) == 4U);  // gone already
    BOOST_TEST(base_after(2, 5) == 5U);  // the newest snapshot counts
    auto const base = node.base_at({5});
    BOOST_REQUIRE(base.configurations.size() == 1U);
    BOOST_TEST((base.configurations[0].at == log_id{{1}, {1}}));
}

// Nodes compare configurations by these ids, and a change may name the one from which it begins.
// (rule: base-keeps-its-configuration)
BOOST_AUTO_TEST_CASE(a_configuration_keeps_its_log_id_when_its_entry_is_gone) {
    log_id const first{{1}, {1}};
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    elect(node, out);
    node.propose(3, start_of_time, out);
    commit_all(node, out);
    BOOST_TEST((node.configuration_id() == first));
    node.snapshot_taken({{{2}, {5}}, {}}, {5}, start_of_time, out);
    BOOST_REQUIRE((node.base() == log_id{{2}, {5}}));
    BOOST_TEST((node.configuration_id() == first));

    auto const there = log_of_one_entry(3).configurations;
    node_core joiner{{}, {pair(4), {1}, {}, {}, {}, {}, {}}, 1, start_of_time};
    BOOST_TEST((joiner.configuration_id() == log_id{}));
    joiner.installed({{{2}, {5}}, {}}, there, start_of_time, out);
    BOOST_TEST((joiner.configuration_id() == first));
}

// An entry that others hold is committed here before this disk has it.
BOOST_AUTO_TEST_CASE(no_snapshot_is_taken_of_what_this_disk_does_not_hold) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    message const m{pair(3), pair(1), {2}, {1}, messages::append{{1}, 1, {{1}, {1}}, 1, {2}}};
    node.receive(m, {{{{2}, {2}}}, {}}, start_of_time, out);
    BOOST_TEST(node.commit().value == 2U);
    BOOST_TEST(node.stable_index().value == 1U);
    node.durable(out.writes.back().number, start_of_time, out);
    BOOST_TEST(node.stable_index().value == 2U);
}

// It goes on while entries come so fast that the disk never has all of them.
BOOST_AUTO_TEST_CASE(a_busy_disk_holds_more_and_more) {
    node_core node{{}, log_of_one_entry(3), 1, start_of_time};
    effects out;
    core::sequence last;
    for (std::uint64_t i = 2; i < 20; ++i) {
        message const m{
            pair(3), pair(1), {2}, {1}, messages::append{{1}, i, {{2}, {i - 1}}, 1, {i}}};
        auto first = m;
        if (i == 2) std::get<messages::append>(first.body).prev = {{1}, {1}};
        out.clear();
        node.receive(first, {{{{2}, {i}}}, {}}, start_of_time, out);
        auto const before = std::exchange(last, out.writes.back().number);
        node.durable(before, start_of_time, out);
        BOOST_TEST(node.stable_index().value + 3 >= i);
    }
}

BOOST_AUTO_TEST_SUITE_END()
