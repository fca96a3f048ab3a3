// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/waiters/leader_queue.hpp>

BOOST_AUTO_TEST_SUITE(driver_waiters_leader_queue)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct request {
    std::uint64_t id = 0;
    instant give_up{};
};
constexpr instant start{1s};

}  // namespace

BOOST_AUTO_TEST_CASE(only_what_another_leader_may_execute_waits) {
    driver::leader_queue<request> q;
    q.begin_batch(start);
    for (auto const why : {errc::no_leader, errc::not_leader, errc::transfer_in_progress})
        BOOST_TEST(q.may_wait(request{1, start + 1s}, why));
    for (auto const why : {errc::outcome_unknown, errc::queue_full, errc::not_running})
        BOOST_TEST(!q.may_wait(request{1, start + 1s}, why));
    BOOST_TEST(!q.may_wait(request{1, start}, errc::no_leader));
}

BOOST_AUTO_TEST_CASE(requests_keep_their_order_and_end_in_it) {
    driver::leader_queue<request> q;
    q.begin_batch(start);
    q.add({1, start + 2s});
    q.add({2, start + 1s});  // waits as long as the one before it
    q.add({3, start + 3s});
    BOOST_TEST((q.deadline() == start + 2s));
    BOOST_TEST(q.take(7).id == 0U);
    BOOST_TEST(q.take(3).id == 3U);
    q.begin_batch(start + 2s);
    auto const ended = q.expired();
    BOOST_REQUIRE(ended.size() == 2U);
    BOOST_TEST(ended[0].id == 1U);
    BOOST_TEST((q.empty() && q.deadline() == instant::max()));
}

// Each caller may have a time limit of its own. To look at all that wait for each of them would
// stop a node for a minute.
BOOST_AUTO_TEST_CASE(many_callers_may_give_up_one_by_one) {
    constexpr std::uint64_t count = 65536;
    driver::leader_queue<request> q;
    q.begin_batch(start);
    for (std::uint64_t id = 1; id <= count; ++id) q.add({id, start + 1s});
    q.add({count + 1, start + 2s});
    for (std::uint64_t id = 2; id <= count; ++id) BOOST_REQUIRE(q.take(id).id == id);
    BOOST_TEST(q.size() == 2U);
    BOOST_TEST(q.take(2).id == 0U);  // it is not here any more
    q.begin_batch(start + 1s);
    BOOST_TEST(q.expired().size() == 1U);
    BOOST_TEST((q.deadline() == start + 2s));
    BOOST_TEST(q.take(count + 1).id == count + 1);
    BOOST_TEST(q.empty());
    q.add({1, start + 1s});  // it has not to wait as long as one that gave up
    BOOST_TEST((q.deadline() == start + 1s));
}

// Otherwise a leader that refuses is asked as fast as the network carries the question.
BOOST_AUTO_TEST_CASE(after_a_refusal_there_is_a_pause) {
    driver::leader_queue<request> q;
    q.begin_batch(start);
    q.add_refused({1, start + 1s});
    BOOST_TEST(q.resume().empty());
    BOOST_TEST((q.deadline() == start + 10ms));
    q.begin_batch(start + 10ms);
    BOOST_TEST(q.resume().size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
