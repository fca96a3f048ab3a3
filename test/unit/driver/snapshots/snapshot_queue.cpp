// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/snapshots/snapshot_queue.hpp>
#include <quorate/message.hpp>
#include <string>
#include <utility>

BOOST_AUTO_TEST_SUITE(driver_snapshots_snapshot_queue)

using namespace std::chrono_literals;
using namespace quorate;
using driver::snapshot_queue;

namespace {

constexpr member_id member(std::uint64_t id) { return {{id}, {id, id}}; }

/// Three chunks of ten bytes, the last one of five.
constexpr snapshot_id of(std::uint64_t index) { return {{{1}, {index}}, {25, 3, 7}}; }

message question(std::uint64_t who, std::uint32_t number, std::uint64_t index = 9) {
    messages::chunk_request const body{of(index), number};
    return {member(who), member(1), {4}, {1}, body};
}

struct scene : snapshot_queue {
    using snapshot_queue::snapshot_queue;

    bool ask(std::uint64_t who, std::uint32_t number, std::uint64_t index = 9) {
        return take(question(who, number, index), until);
    }
    /// Answers all that may be answered. Gives "member:chunk" of each.
    std::string answer_all() {
        std::string all;
        while (has_question()) {
            auto const m = take_question();
            auto const& [what, number] = std::get<messages::chunk_request>(m.body);
            all += (all.empty() ? "" : " ") + std::to_string(m.from.id.value) + ":" +
                   std::to_string(number);
            answered(m.from, {what, number, 0, errc::ok}, number == 2 ? 5 : 10, until);
        }
        return all;
    }
    instant until{10s};
};

}  // namespace

BOOST_AUTO_TEST_CASE(who_came_first_has_its_turn_and_the_next_one_after_the_last_chunk) {
    scene q{2};
    BOOST_TEST(!q.has_question());
    BOOST_TEST(q.ask(2, 3));
    BOOST_TEST(q.ask(3, 0));
    BOOST_TEST(!q.ask(4, 0));
    BOOST_TEST(!q.ask(5, 0));
    BOOST_TEST(q.ask(2, 0));
    BOOST_TEST(q.answer_all() == "2:3 3:0 2:0");
    BOOST_TEST(q.places()[0].sent == 10U);
    q.ask(2, 1);
    q.ask(2, 2);
    q.ask(3, 1);
    BOOST_TEST(q.answer_all() == "2:1 2:2 4:0 3:1");
    BOOST_TEST(q.places()[0].sent == 20U);  // of 3
    BOOST_TEST(!q.has_turn(member(5)));
    BOOST_TEST(!q.ask(2, 2));  // it was lost on the way
}

BOOST_AUTO_TEST_CASE(who_is_silent_gives_up_its_place_and_who_waits_keeps_it_by_asking) {
    scene q{1};
    q.ask(2, 0);
    q.ask(3, 0);
    q.ask(4, 0);
    BOOST_TEST((q.deadline() == instant{10s}));
    q.until = instant{14s};
    q.ask(4, 0);
    q.until = instant{12s};
    q.ask(3, 0);
    q.expire(instant{10s});
    BOOST_TEST((q.deadline() == instant{12s}));
    BOOST_TEST(!q.has_turn(member(4)));
    BOOST_TEST(q.answer_all() == "3:0");
    q.expire(instant{12s});
    BOOST_TEST(q.answer_all() == "4:0");
    q.expire(instant{14s});
    BOOST_TEST(q.places().empty());
    BOOST_TEST((q.deadline() == instant::max()));
}

BOOST_AUTO_TEST_CASE(who_asks_for_another_snapshot_keeps_its_place) {
    scene q{1};
    q.ask(2, 0);
    q.ask(3, 0);
    q.ask(3, 1);
    q.answer_all();
    BOOST_TEST(q.is_fetched(of(9)));
    q.ask(2, 2, 20);
    q.ask(3, 2, 20);
    BOOST_TEST(q.places()[0].sent == 0U);
    BOOST_TEST(!q.is_fetched(of(9)));
    // An answer that was read before says nothing about this one.
    q.answered(member(2), {of(9), 2, 0, errc::ok}, 5, q.until);
    BOOST_TEST(q.answer_all() == "2:2 3:2");
}

BOOST_AUTO_TEST_CASE(a_member_that_was_started_anew_gets_an_answer_to_its_new_question) {
    scene q{1};
    q.ask(2, 0);
    auto again = question(2, 0);
    again.start = {5};
    q.take(again, q.until);
    BOOST_TEST((q.take_question() == again));
    BOOST_TEST(!q.has_question());
}

BOOST_AUTO_TEST_CASE(what_waits_is_bounded) {
    scene q{1};
    for (std::uint64_t id = 2; id < 1000; ++id) q.ask(id, 0);
    BOOST_TEST(q.places().size() == 64U);
    for (std::uint32_t i = 0; i < 1000; ++i) q.take(question(2, i), q.until);
    int answers = 0;
    for (; q.has_question(); ++answers) q.take_question();
    BOOST_TEST(answers < 320);
}

// (rule: witness-keeps-positions)
BOOST_AUTO_TEST_CASE(a_witness_gets_only_the_head_and_needs_no_turn) {
    scene q{1};
    auto const ask_as_witness = [&](std::uint64_t who, std::uint32_t number) {
        auto m = question(who, number);
        m.from.store.high = witness_mark;
        return q.take(m, q.until);
    };
    BOOST_TEST(!ask_as_witness(2, 0));
    BOOST_TEST(q.places().empty());
    BOOST_TEST(ask_as_witness(2, 3));
    BOOST_TEST(q.ask(3, 0));
    BOOST_TEST(!q.ask(4, 0));
    BOOST_TEST(ask_as_witness(5, 3));
    BOOST_TEST(q.answer_all() == "2:3 3:0 5:3");
    BOOST_TEST(q.places().size() == 2U);
}

BOOST_AUTO_TEST_SUITE_END()
