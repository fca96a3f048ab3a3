// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/encoding_buffer.hpp>
#include <quorate/driver/inbox.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(driver_inbox)

using namespace quorate;

namespace {

/// A command whose codec does something else meanwhile.
struct busy_command {
    std::string text;
    std::function<void()> meanwhile;
    void encode(writer& out) const {
        out.text(text);
        if (meanwhile) meanwhile();
        out.text(text);
    }
    static std::optional<busy_command> decode(reader&) { return std::nullopt; }
};

}  // namespace

// Z86: it called the node, which waited for a lock that its own thread held.
BOOST_AUTO_TEST_CASE(a_codec_may_submit_another_command) {
    driver::inbox inbox;
    driver::write_budget budget{10, 1000};
    auto const push = [&](busy_command const& c) {
        driver::pending_write write;
        codecs::encoding_buffer buffer;
        encode_value(buffer.out, c);
        BOOST_TEST((inbox.push(buffer.out.view(), write, budget, 100, [] {}) == errc::ok));
    };
    push({"outer", [&] { push({"inner", {}}); }});
    auto& taken = *inbox.take();
    BOOST_REQUIRE(taken.writes.size() == 2U);
    writer expected;
    for (auto const* text : {"inner", "outer"}) encode_value(expected, busy_command{text, {}});
    BOOST_TEST((std::ranges::equal(taken.commands.view(), expected.view())));
    BOOST_TEST(budget.bytes() == expected.size());
}

// Z26: a budget that is not given back to the byte is used up one day.
BOOST_AUTO_TEST_CASE(callers_and_followers_share_the_bounds) {
    driver::write_budget budget{3, 100};
    BOOST_TEST(budget.take_for_caller(40));
    BOOST_TEST(budget.take_for_follower(40));
    BOOST_TEST(!budget.take_for_caller(21));
    BOOST_TEST(!budget.take_for_follower(21));
    BOOST_TEST(budget.take_for_caller(20));
    BOOST_TEST(!budget.take_for_follower(0));
    budget.give_back(40);
    BOOST_TEST(budget.take_for_follower(40));
    for (std::uint64_t const bytes : {40U, 20U, 40U}) budget.give_back(bytes);
    BOOST_TEST(budget.count() == 0U);
    BOOST_TEST(budget.bytes() == 0U);
}

// The strand is woken once for all that waits.
BOOST_AUTO_TEST_CASE(only_the_first_of_many_is_noticed) {
    driver::inbox inbox;
    driver::write_budget budget{10, 1000};
    int noticed = 0;
    auto const push = [&] {
        driver::pending_write write;
        return inbox.push({}, write, budget, 100, [&] { ++noticed; });
    };
    for (int i = 0; i < 3; ++i) BOOST_TEST((push() == errc::ok));
    BOOST_TEST(noticed == 1);
    inbox.take();
    BOOST_TEST((push() == errc::ok));
    BOOST_TEST(noticed == 2);
}

BOOST_AUTO_TEST_CASE(it_closes_only_when_empty_and_then_refuses_requests) {
    driver::inbox inbox;
    driver::write_budget budget{10, 1000};
    driver::pending_write write;
    driver::pending_read read;
    BOOST_TEST((inbox.push(read, 10, [] {}) == errc::ok));
    BOOST_TEST(!inbox.try_close());
    BOOST_TEST((inbox.push({}, write, budget, 100, [] {}) == errc::ok));
    inbox.take();
    BOOST_TEST(inbox.try_close());
    BOOST_TEST((inbox.push(read, 10, [] {}) == errc::not_running));
    BOOST_TEST((inbox.push({}, write, budget, 100, [] {}) == errc::not_running));
    BOOST_TEST(budget.count() == 1U);
    inbox.cancel({1, false}, [] {});
    BOOST_TEST(!inbox.take());
}

BOOST_AUTO_TEST_SUITE_END()
