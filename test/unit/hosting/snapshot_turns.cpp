// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/hosting/snapshot_turns.hpp>
#include <support/other_hosts.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_snapshot_turns)

using namespace quorate;
using namespace std::chrono_literals;
using hosting::snapshot_turns;

namespace {

using numbers = std::vector<std::uint64_t>;

bool admit(snapshot_turns& t, std::uint64_t group, duration now = {}, std::uint32_t chunk = 0) {
    auto request = hosting_test::message_of(2, group, messages::chunk_request{{}, chunk});
    return t.admit(request, now);
}
numbers released(snapshot_turns& t, duration now = {}) {
    numbers groups;
    for (auto const& request : t.release(now)) groups.push_back(request.group);
    return groups;
}
messages::chunk_reply one_of_three(std::uint32_t number, errc error = errc::ok) {
    return {{{}, {.bytes = 9, .chunks = 3}}, number, 0, error};
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_last_chunk_or_an_error_gives_the_turn_to_the_first_that_waits) {
    snapshot_turns t{2, 1s};
    BOOST_TEST((admit(t, 1) && admit(t, 2) && !admit(t, 9) && !admit(t, 3) && admit(t, 1)));
    for (std::uint32_t const head_or_chunk : {3U, 0U, 1U})
        t.on_reply(1, {2}, one_of_three(head_or_chunk), {});
    BOOST_TEST(released(t).empty());
    t.on_reply(1, {2}, one_of_three(2), {});
    BOOST_TEST(!admit(t, 4));
    BOOST_TEST(released(t) == numbers{9});
    BOOST_TEST(admit(t, 9));
    t.on_reply(2, {2}, one_of_three(0, errc::not_running), {});
    BOOST_TEST(released(t) == numbers{3});
}

BOOST_AUTO_TEST_CASE(a_transfer_that_stands_still_loses_its_turn) {
    snapshot_turns t{1, 1s};
    BOOST_TEST((admit(t, 1) && !admit(t, 2)));
    t.on_reply(1, {2}, one_of_three(0), 500ms);
    BOOST_TEST(released(t, 1500ms).empty());
    BOOST_TEST(released(t, 1501ms) == numbers{2});
}

BOOST_AUTO_TEST_CASE(only_the_newest_requests_of_a_transfer_are_kept) {
    snapshot_turns t{1, 1s};
    admit(t, 1);
    for (std::uint32_t chunk = 0; chunk < 100; ++chunk) admit(t, 2, {}, chunk);
    auto const due = t.release(2s);
    BOOST_REQUIRE(due.size() == 5U);
    BOOST_TEST(std::get<messages::chunk_request>(due[0].message.body).number == 95U);
}

BOOST_AUTO_TEST_SUITE_END()
