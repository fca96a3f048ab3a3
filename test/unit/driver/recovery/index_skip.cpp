// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/driver/detail/recovery/index_skip.hpp>
#include <quorate/term_policy.hpp>

BOOST_AUTO_TEST_SUITE(driver_index_skip)

namespace {

using namespace quorate;
using driver::index_after;
using driver::term_scale;

constexpr std::uint64_t second = 1000;
constexpr std::uint64_t now = 100'000'000'000;  // in 2027

}  // namespace

// (rule: successors-skip-ahead)
BOOST_AUTO_TEST_CASE(a_later_restore_exceeds_what_an_earlier_one_of_any_backup_can_have_written) {
    auto const first = index_after({900'000'000}, now);
    BOOST_TEST(first.value + 4'000'000 < index_after({40}, now + second).value);
    BOOST_TEST(index_after({40}, driver::skip_time_max - 1).value < std::uint64_t{1} << 53U);
}

BOOST_AUTO_TEST_CASE(indexes_rise_even_if_the_clock_is_wrong) {
    auto const restored = index_after({40}, now);
    BOOST_TEST(restored.value + 1'000'000'000 < index_after(restored, 0).value);
    BOOST_TEST(restored.value + 1'000'000 < index_after(restored, now - second).value);
    BOOST_TEST(1'000'000'000U < index_after({40}, 0).value);
}

BOOST_AUTO_TEST_CASE(terms_of_either_policy_skip_less_than_indexes_and_keep_their_time) {
    auto const check = []<class Terms>(Terms) {
        auto const scale = term_scale::of<Terms>();
        auto const first = Terms::next(scale.after({7}, now), {member_number_max});
        auto elected = first;
        for (int i = 0; i < 30; ++i) elected = Terms::next(elected, {1});
        BOOST_TEST(elected.value < scale.after({7}, now + 60 * second).value);
        BOOST_TEST(elected.value < scale.after(elected, 0).value);
        BOOST_TEST(first.value / scale.step < index_after({1}, now).value / 1000);
        BOOST_TEST(first.value < std::uint64_t{1} << 53U);
        auto const at = driver::skipped_after_recovery<Terms>({first, {40}}).index;
        BOOST_TEST(index_after({40}, now).value <= at.value);
        BOOST_TEST(at.value < index_after({40}, now + 2 * second).value);
    };
    check(sequential_terms{});
    check(distinct_terms{});
}

BOOST_AUTO_TEST_CASE(a_term_that_is_no_time_gives_an_index_below_the_limit) {
    auto const at = driver::skipped_after_recovery<sequential_terms>({{1ULL << 60U}, {40}}).index;
    BOOST_TEST(1'000'000'000U < at.value);
    BOOST_TEST(at.value < std::uint64_t{1} << 53U);
}

BOOST_AUTO_TEST_CASE(only_a_configuration_that_begins_its_term_and_ends_the_log_is_a_recovery) {
    recovered_log log;
    log.last = log.joined = {9};
    log.terms = {{{1}, {1}}, {{5}, {9}}};
    log.configurations = {{{{1}, {1}}, {}}, {{{5}, {9}}, {}}};
    BOOST_TEST(driver::is_freshly_recovered(log));
    auto joiner = log;
    joiner.terms.back().first = {8};
    BOOST_TEST(!driver::is_freshly_recovered(joiner));
    joiner.terms = {{{5}, {9}}};
    joiner.base = {{5}, {8}};
    BOOST_TEST(!driver::is_freshly_recovered(joiner));
    log.last = {10};
    BOOST_TEST(!driver::is_freshly_recovered(log));
}

BOOST_AUTO_TEST_SUITE_END()
