// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/hosting/detail/snapshot_turns.hpp>
#include <support/other_hosts.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_snapshot_turns)

using namespace quorate;
using namespace std::chrono_literals;
using hosting::snapshot_turns;

namespace {

using numbers = std::vector<std::uint64_t>;

snapshot_id const three_chunks{{}, {.bytes = 9, .chunks = 3}};

bool admit(snapshot_turns& t, std::uint64_t group, duration now = {}, std::uint32_t chunk = 0,
           std::uint64_t from = 2) {
    auto request =
        hosting_test::message_of(from, group, messages::chunk_request{three_chunks, chunk});
    return t.admit(request, now);
}
numbers released(snapshot_turns& t, duration now = {}) {
    numbers groups;
    for (auto const& request : t.release(now)) groups.push_back(request.group);
    return groups;
}
messages::chunk_reply one_of_three(std::uint32_t number, errc error = errc::ok) {
    return {three_chunks, number, 0, error};
}
/// The receiver reports so many of the snapshot's nine bytes.
void report(snapshot_turns& t, std::uint64_t group, std::uint64_t done, duration now = {}) {
    messages::snapshot_reply const reply{{}, {}, {}, done, 18};
    t.on_message(group, hosting_test::message_of(2, group, reply).message, now);
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_last_chunks_arrival_or_an_error_gives_the_turn_to_the_first_that_waits) {
    snapshot_turns t{2, 1s};
    BOOST_TEST((admit(t, 1) && admit(t, 2) && !admit(t, 9) && !admit(t, 3) && admit(t, 1)));
    for (std::uint32_t const head_or_chunk : {3U, 0U, 1U})
        t.on_reply(1, {2}, one_of_three(head_or_chunk), {});
    BOOST_TEST(released(t).empty());
    t.on_reply(1, {2}, one_of_three(2), {});
    report(t, 1, 6);
    BOOST_TEST(released(t).empty());
    BOOST_TEST(t.is_queued(9, {2}, {}));
    report(t, 1, 9);
    BOOST_TEST(!admit(t, 4));
    BOOST_TEST(released(t) == numbers{9});
    BOOST_TEST(admit(t, 9));
    t.on_reply(2, {2}, one_of_three(0, errc::not_running), {});
    BOOST_TEST(released(t) == numbers{3});
}

BOOST_AUTO_TEST_CASE(the_head_ends_the_turn_of_a_witness) {
    snapshot_turns t{1, 1s};
    BOOST_TEST((admit(t, 1, {}, 3) && !admit(t, 2)));
    t.on_reply(1, {2}, one_of_three(3), {}, true);
    BOOST_TEST(released(t) == numbers{2});
}

BOOST_AUTO_TEST_CASE(a_transfer_that_stands_still_loses_its_turn) {
    snapshot_turns t{1, 1s};
    BOOST_TEST((admit(t, 1) && !admit(t, 2)));
    t.on_reply(1, {2}, one_of_three(0), 500ms);
    BOOST_TEST(released(t, 1500ms).empty());
    BOOST_TEST(released(t, 1501ms) == numbers{2});
}

// (rule: waiting-is-not-a-timeout)
BOOST_AUTO_TEST_CASE(a_reply_in_a_busy_link_keeps_its_turn_and_is_not_sent_twice) {
    snapshot_turns t{2, 1s};
    BOOST_TEST((admit(t, 1) && admit(t, 2) && !admit(t, 3)));
    t.on_reply(2, {2}, one_of_three(0), {});
    report(t, 1, 0);
    report(t, 1, 3, 10s);
    BOOST_TEST(released(t, 10s).empty());
    BOOST_TEST((t.is_queued(2, {2}, 10s) && !t.is_queued(1, {2}, 10s)));
    BOOST_TEST(!admit(t, 2, 10s));
    BOOST_TEST(admit(t, 2, 14s));  // the link is quiet, so the reply was lost
    report(t, 1, 6, 75s);
    BOOST_TEST(!t.is_queued(2, {2}, 75s));
}

BOOST_AUTO_TEST_CASE(one_receiver_cannot_keep_the_turns_from_another) {
    snapshot_turns t{2, 1s};
    for (std::uint64_t group = 1; group <= 5; ++group) admit(t, group);
    admit(t, 6, {}, 0, 3);
    t.on_reply(1, {2}, one_of_three(0, errc::not_running), {});
    BOOST_TEST(released(t) == numbers{6});
}

BOOST_AUTO_TEST_CASE(a_lost_receiver_gives_up_its_turns_and_its_places_in_the_queue) {
    snapshot_turns t{1, 1s};
    BOOST_TEST((admit(t, 1) && !admit(t, 2) && !admit(t, 3, {}, 0, 3)));
    t.on_link_changed({2});
    BOOST_TEST(!t.is_queued(2, {2}, {}));
    BOOST_TEST(released(t) == numbers{3});
}

BOOST_AUTO_TEST_CASE(only_the_newest_requests_of_a_transfer_are_kept) {
    snapshot_turns t{1, 1s};
    admit(t, 1);
    for (std::uint32_t chunk = 0; chunk < 200; ++chunk) admit(t, 2, {}, chunk);
    auto const due = t.release(2s);
    BOOST_REQUIRE(due.size() == 129U);
    BOOST_TEST(std::get<messages::chunk_request>(due[0].message.body).number == 71U);
}

BOOST_AUTO_TEST_SUITE_END()
