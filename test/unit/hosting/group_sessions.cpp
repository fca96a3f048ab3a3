// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/hosting/detail/group_sessions.hpp>
#include <support/other_hosts.hpp>
#include <utility>
#include <variant>

BOOST_AUTO_TEST_SUITE(hosting_group_sessions)

using namespace quorate;
using namespace hosting_test;
using namespace std::chrono_literals;
using hosting::group_sessions;
using hosting::introduction;

/// A replica of group 7, whose host has a link with the other of the hosts 1 and 2.
struct side {
    local_identity self;
    node_id other;
    hosting::link_table links{24h};
    hosting::session_context c{links, 100ms, 1s};
    group_sessions sessions{{7}, self};

    explicit side(std::uint64_t id = 1) : self{replica_identity(id)}, other{3 - id} {
        bring_up(links, other.value);
    }
    void dial() { sessions.connect(other, address_of(other.value), c); }
    /// What it says and what its node hears, after an introduction if there is one.
    std::string step(std::optional<introduction> const& i = {}) {
        static constexpr std::array names{"peer", "lost", "down", "refused", "answer"};
        if (i) sessions.on(other, *i, c);
        sessions.refresh(c);
        auto const out = std::exchange(c.out, {});
        std::string text;
        for (auto const& [to, said] : out.introductions) text += to_line(to, said) + ";";
        for (auto const& e : out.events)
            text += names.at(static_cast<std::size_t>(e.what)) + std::string{";"};
        return text;
    }
};

namespace {

/// Two sides that dial each other and send a message at each step, as `links` would carry them.
struct two_sides {
    static constexpr duration step_time = 50ms;
    using letter = std::variant<introduction, member_id>;  // or a message of this sender

    std::uint64_t seed;
    std::array<side, 2> sides{side{1}, side{2}};
    std::array<std::multimap<duration, letter>, 2> coming{};
    duration latency = static_cast<int>(below(12)) * step_time;
    duration now{};
    duration last_event{};
    bool has_faults = true;

    std::uint64_t below(std::uint64_t bound) { return codecs::splitmix64(seed) % bound; }
    void post(std::size_t to, letter const& l) {
        for (auto copies = has_faults && below(3) == 0 ? below(3) : 1; copies != 0; --copies) {
            auto const extra = has_faults && below(4) == 0 ? static_cast<int>(below(40)) : 0;
            coming.at(to).emplace(now + latency + extra * step_time, l);
        }
    }
    void disturb(side& s) {
        auto const draw = below(60);
        if (draw < 2) {
            if (below(2) == 0) s.sessions.close(s.c);
            ++s.self.start.value;
            if (draw == 0) ++s.self.self.store.low;
            s.self.cluster = draw == 0 ? cluster_id{} : s.self.cluster;
            s.sessions = {{7}, s.self};
        }
        if (draw == 2) s.sessions.disconnect(s.other, s.c);
        if (draw == 3) s.links.on_lost(s.other, true);
        if (3 < draw && draw < 20) restore_link_and_bind(s);
    }
    static void restore_link_and_bind(side& s) {
        bring_up(s.links, s.other.value);
        s.sessions.refresh(s.c);
        if (s.self.cluster) return;
        s.self.cluster = replica_identity(1).cluster;
        s.sessions.bind_cluster(s.self.cluster, s.c);
    }
    static void deliver(side& s, letter const& l) {
        if (!s.links.find(s.other)->is_up()) return;
        if (auto const* i = std::get_if<introduction>(&l)) return s.sessions.on(s.other, *i, s.c);
        if (s.sessions.cluster_of(std::get<member_id>(l))) return;
        if (s.sessions.is_greeting(s.other)) s.sessions.hurry_hello(s.other, s.c);
        else s.c.out.introductions.emplace_back(s.other, introduction{{7}, introduction::ended{}});
    }
    void step(std::size_t index) {
        auto& s = sides.at(index);
        s.links.advance(step_time);
        if (has_faults) disturb(s);
        s.dial();
        s.sessions.refresh(s.c);
        for (auto& q = coming.at(index); !q.empty() && q.begin()->first <= now; q.erase(q.begin()))
            deliver(s, q.begin()->second);
        auto const out = std::exchange(s.c.out, {});
        for (auto const& said : out.introductions) post(1 - index, said.second);
        if (!out.introductions.empty() || !out.events.empty() || !s.sessions.reaches(s.other))
            last_event = now;
        if (s.sessions.reaches(s.other) && s.self.cluster) post(1 - index, s.self.self);
    }
    void step() {
        now += step_time;
        step(0);
        step(1);
    }
};

auto const ended = introduction{{7}, introduction::ended{}};

}  // namespace

BOOST_FIXTURE_TEST_CASE(one_hello_begins_the_session_in_both_directions, side) {
    auto const peer = replica_identity(2);
    dial();
    BOOST_TEST(step(hello_of(peer, 7)) == "reply 7 to 2;peer;");
    BOOST_TEST(sessions.reaches(other));
    BOOST_TEST((sessions.cluster_of(peer.self) == peer.cluster));
    BOOST_TEST(!sessions.cluster_of({other, {9, 9}}));
    BOOST_TEST((sessions.next_retry() == duration::max()));
    sessions.disconnect(other, c);
    BOOST_TEST(step() == "ended 7 to 2;");
    BOOST_TEST(!sessions.knows(other));
}

BOOST_FIXTURE_TEST_CASE(an_unbound_caller_is_reported_only_once_it_is_bound, side) {
    auto unbound = replica_identity(2);
    unbound.cluster = {};
    BOOST_TEST(step(hello_of(unbound, 7)) == "reply 7 to 2;");
    BOOST_TEST(step(hello_of(replica_identity(2), 7)) == "reply 7 to 2;peer;");
    BOOST_TEST(step(hello_of(unbound, 7)) == "reply 7 to 2;");
    BOOST_TEST(!!sessions.cluster_of(unbound.self));
}

BOOST_FIXTURE_TEST_CASE(a_new_run_replaces_the_session_and_an_old_one_does_not, side) {
    auto later = replica_identity(2);
    later.start = {2};
    step(hello_of(replica_identity(2), 7));
    BOOST_TEST(step(hello_of(later, 7)) == "reply 7 to 2;lost;peer;");
    BOOST_TEST(step(hello_of(replica_identity(2), 7)) == "reply 7 to 2;");
}

BOOST_FIXTURE_TEST_CASE(a_hello_without_a_reply_is_repeated_after_a_timeout, side) {
    dial();
    BOOST_TEST(step() == "hello 7 to 2;");
    BOOST_TEST((sessions.next_retry() == 1s));
    links.advance(999ms);
    BOOST_TEST(step() == "");
    links.advance(1ms);
    BOOST_TEST(step() == "hello 7 to 2;");
}

BOOST_FIXTURE_TEST_CASE(a_reply_counts_after_an_ended_that_crossed_the_hello, side) {
    BOOST_TEST(step(reply_of(replica_identity(2), 7)) == "");
    dial();
    step();
    step(ended);
    BOOST_TEST(step(reply_of(replica_identity(2), 7)) == "peer;");
}

BOOST_FIXTURE_TEST_CASE(a_question_that_its_link_has_lost_is_repeated, side) {
    sessions.ask(other, "h2:1", c);
    BOOST_TEST(step() == "question 7 to 2;");
    links.on_lost(other, true);
    BOOST_TEST(step() == "");
    bring_up(links, 2);
    BOOST_TEST(step() == "question 7 to 2;");
    BOOST_TEST(step(answer_of(replica_identity(2), 7)) == "answer;");
    BOOST_TEST(!sessions.knows(other));
}

BOOST_FIXTURE_TEST_CASE(a_replica_that_answers_after_a_long_absence_is_greeted_at_once, side) {
    dial();
    for (int i = 0; i < 10; ++i) {
        links.advance(1min);
        BOOST_TEST(step() == "hello 7 to 2;");
        step(introduction{{7}, introduction::absent{}});
    }
    sessions.ask(other, "h2:1", c);
    BOOST_TEST(step() == "question 7 to 2;");
    BOOST_TEST(step(answer_of(replica_identity(2), 7)) == "hello 7 to 2;answer;");
    BOOST_TEST(step(reply_of(replica_identity(2), 7)) == "peer;");
}

BOOST_FIXTURE_TEST_CASE(a_caller_that_the_node_does_not_know_leaves_nothing_behind, side) {
    auto caller = replica_identity(2);
    caller.cluster = {0xD, 0};
    for (auto const& i : {hello_of(caller, 7), hello_of(caller, 7, true), ended}) {
        step(i);
        BOOST_TEST(!sessions.knows(other));
    }
    caller.cluster = {};
    step(hello_of(caller, 7));
    links.on_lost(other, true);
    step();
    BOOST_TEST(!sessions.knows(other));
}

BOOST_AUTO_TEST_CASE(two_sides_agree_and_fall_silent_after_any_faults) {
    for (std::uint64_t seed = 1; seed <= 300; ++seed) {
        two_sides t{seed};
        while (t.now < 5s) t.step();
        t.has_faults = false;
        for (side& s : t.sides) two_sides::restore_link_and_bind(s);
        while (t.now < 130s && t.now < std::max<duration>(t.last_event, 7s) + 3s) t.step();
        BOOST_REQUIRE_MESSAGE(t.now < 130s, "seed " << seed << " does not fall silent");
        for (std::size_t i = 0; i < 2; ++i)
            BOOST_REQUIRE_MESSAGE(t.sides.at(i).sessions.cluster_of(t.sides.at(1 - i).self.self),
                                  "seed " << seed << " ends without a session");
    }
}

BOOST_AUTO_TEST_CASE(a_message_ends_the_backoff_after_lost_replies) {
    side s;
    s.dial();
    for (auto const wait : {0s, 1s, 2s}) {
        s.links.advance(wait);
        BOOST_TEST(s.step() != "");
    }
    BOOST_TEST((s.sessions.next_retry() == s.links.now() + 4s));
    BOOST_TEST(s.sessions.hurry_hello(s.other, s.c));
    s.links.advance(900ms);
    BOOST_TEST(!s.sessions.hurry_hello(s.other, s.c));
    BOOST_TEST(s.step() == "");
    s.links.advance(100ms);
    BOOST_TEST(s.step() != "");
}

// (rule: one-first-configuration)
BOOST_AUTO_TEST_CASE(a_creator_shows_its_cluster_before_the_binding_is_durable) {
    auto const creator = replica_identity(1);
    auto unbound = creator;
    unbound.cluster = {};
    group_sessions sessions{{7}, unbound};
    sessions.introduce(creator);
    BOOST_TEST((creator.cluster && sessions.self().cluster == creator.cluster));
}

BOOST_AUTO_TEST_SUITE_END()
