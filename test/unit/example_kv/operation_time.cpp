// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <limits>
#include <programs/kv/machine/operation_time.hpp>
#include <variant>

BOOST_AUTO_TEST_SUITE(example_kv_operation_time)

namespace {

constexpr std::int64_t now = 1'800'000'000'000;

/// What a client's command becomes in the log, if the time of the keys is ahead by `shift`.
template <class Command = kv::timed>
Command stamped(kv::log_command c, std::int64_t shift) {
    kv::set_time(c, now + shift, shift);
    return std::get<Command>(c);
}
kv::operation set_until(std::int64_t end) {
    return kv::set_for{{"k", "v"}, {kv::lifetime_kind::ends, end}};
}
std::int64_t end_of(kv::operation const& o) { return std::get<kv::set_for>(o).life.milliseconds; }

}  // namespace

BOOST_AUTO_TEST_CASE(wall_clock_times_are_converted_and_durations_are_not) {
    for (auto const shift : {-5'000L, 0L, 5'000L}) {
        auto const set = stamped(kv::timed{0, set_until(now + 100)}, shift);
        BOOST_TEST(set.time == now + shift);
        BOOST_TEST(end_of(set.what) == now + 100 + shift);

        kv::limit_life const lasts{"k", {kv::lifetime_kind::lasts, 100}};
        auto const limited = stamped(kv::timed{0, lasts}, shift);
        BOOST_TEST(std::get<kv::limit_life>(limited.what).life.milliseconds == 100);

        kv::transaction const both{0, 2, {}, {kv::look{{"GET", "k"}}, set_until(now + 100)}};
        auto const many = stamped<kv::transaction>(both, shift);
        BOOST_TEST(many.time == now + shift);
        BOOST_TEST(end_of(std::get<kv::operation>(many.steps[1])) == now + 100 + shift);
    }
}

BOOST_AUTO_TEST_CASE(a_time_that_is_never_reached_does_not_overflow) {
    using limits = std::numeric_limits<std::int64_t>;
    BOOST_TEST(end_of(stamped(kv::timed{0, set_until(limits::max())}, 1).what) == limits::max());
    BOOST_TEST(end_of(stamped(kv::timed{0, set_until(limits::min())}, -1).what) == limits::min());
}

BOOST_AUTO_TEST_SUITE_END()
