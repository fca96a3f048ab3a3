// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/driver/detail/hosted/upkeep_schedule.hpp>
#include <quorate/types.hpp>

BOOST_AUTO_TEST_SUITE(driver_upkeep_schedule)

using namespace quorate;

namespace {

struct fake_core {
    bool has_leader = true;
    bool removed = false;
    bool awaits_lease = false;
    log_index first_of_leader{5};
    log_index configured_at{3};

    bool leader() const { return has_leader; }
    bool is_removed() const { return removed; }
    bool waits_for_lease() const { return awaits_lease; }
    log_index office_began() const { return first_of_leader; }
    log_id configuration_id() const { return {{1}, configured_at}; }
};

struct fake_log {
    term current{2};
    term of_last{2};

    term current_term() const { return current; }
    static log_index last_index() { return {7}; }
    term term_at(log_index) const { return of_last; }
};

bool is_steady(fake_core const& core, log_index applied = {5}) {
    return driver::upkeep_schedule::is_steady(core, applied);
}

}  // namespace

BOOST_AUTO_TEST_CASE(postponed_upkeep_is_due_after_that_many_bytes) {
    driver::upkeep_schedule upkeep;
    upkeep.postpone(100, 0);
    upkeep.begin_batch();
    BOOST_TEST(!upkeep.is_routine());
    upkeep.postpone(100, 50);
    BOOST_TEST(!upkeep.is_routine());  // this batch finishes its upkeep
    upkeep.begin_batch();
    BOOST_TEST(upkeep.is_routine());
    BOOST_TEST((!upkeep.is_due(149) && upkeep.is_due(150)));
}

BOOST_AUTO_TEST_CASE(a_request_affects_this_batch_and_the_next) {
    driver::upkeep_schedule upkeep;
    upkeep.postpone(0, 50);
    upkeep.begin_batch();
    upkeep.request();
    BOOST_TEST(!upkeep.is_routine());
    upkeep.begin_batch();
    BOOST_TEST((!upkeep.is_routine() && upkeep.is_due(0)));
}

BOOST_AUTO_TEST_CASE(a_member_is_steady_once_it_has_applied_all_changes) {
    BOOST_TEST(is_steady({}));
    BOOST_TEST(!is_steady({}, {4}));
    BOOST_TEST(!is_steady({.configured_at = {6}}));
    BOOST_TEST(!is_steady({.has_leader = false}));
    BOOST_TEST(!is_steady({.removed = true}));
    BOOST_TEST(!is_steady({.awaits_lease = true}));
}

BOOST_AUTO_TEST_CASE(a_term_settles_once_when_its_entries_are_applied) {
    driver::upkeep_schedule upkeep;
    BOOST_TEST(!upkeep.take_settled(fake_log{}, {6}));
    BOOST_TEST(upkeep.take_settled(fake_log{}, {7}));
    BOOST_TEST(!upkeep.take_settled(fake_log{}, {7}));
    BOOST_TEST(!upkeep.take_settled(fake_log{.current = {3}}, {7}));
    BOOST_TEST(upkeep.take_settled(fake_log{.current = {3}, .of_last = {3}}, {7}));
}

BOOST_AUTO_TEST_SUITE_END()
