// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/core/detail/log_view.hpp>
#include <quorate/driver/detail/disk/store_checks.hpp>
#include <quorate/testing/detail/log_facts.hpp>

// (rule: store-answers-are-checked)
BOOST_AUTO_TEST_SUITE(driver_store_checks)

using namespace quorate;
using testing::make_run;

namespace {

/// The log has the entries 11 to 30 of term 2, and is durable up to 20.
bool is_accepted(std::uint64_t first, entry_runs const& runs = {}) {
    core::term_view const log{{{1}, {10}}, {30}, {{{2}, {11}}}};
    return !driver::check_against_log(runs, {first}, log, {20});
}

}  // namespace

BOOST_AUTO_TEST_CASE(only_a_durable_entry_after_the_base_must_be_returned) {
    BOOST_TEST(is_accepted(10));
    BOOST_TEST(!is_accepted(11));
    BOOST_TEST(!is_accepted(20));
    BOOST_TEST(is_accepted(21));
}

BOOST_AUTO_TEST_CASE(a_read_may_have_entries_that_are_being_compacted_or_replaced) {
    BOOST_TEST(is_accepted(9, {make_run(1, 9, 2, 5), make_run(2, 11, 2, 5)}));
    BOOST_TEST(is_accepted(20, {make_run(2, 20, 1, 5), make_run(1, 21, 20, 5)}));
    BOOST_TEST(!is_accepted(19, {make_run(2, 19, 1, 5), make_run(1, 20, 1, 5)}));
}

BOOST_AUTO_TEST_CASE(a_read_has_consecutive_entries_within_its_bound) {
    auto const is_valid = [](entry_runs runs) { return !driver::check_read(runs, {5}, 3); };
    BOOST_TEST(is_valid({make_run(1, 5, 2, 5), make_run(1, 7, 1, 5)}));
    BOOST_TEST(!is_valid({make_run(1, 5, 1, 5), make_run(1, 7, 1, 5)}));
    BOOST_TEST(!is_valid({make_run(1, 5, 4, 5)}));
    BOOST_TEST(!is_valid({{{5}, 1, make_run(1, 6, 1, 5).bytes}}));
    BOOST_TEST(!is_valid({{{5}, 2, make_run(1, 5, 1, 5).bytes}}));
    entry_runs only_empty{entry_run{{5}, 0, {}}};
    BOOST_TEST((!driver::check_read(only_empty, {5}, 3) && only_empty.empty()));
}

BOOST_AUTO_TEST_SUITE_END()
