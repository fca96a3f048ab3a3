// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <quorate/hosting/detail/exposure_watch.hpp>

BOOST_AUTO_TEST_SUITE(hosting_exposure_watch)

using std::chrono::milliseconds;

struct fixture {
    /// 'w' for a warning, 'i' for the notice of the end, and '-' for none.
    char step(std::size_t groups, int at_ms) {
        auto const news = watch.step(groups, quorate::instant{} + milliseconds{at_ms});
        return !news ? '-' : news->level == quorate::events::severity::warning ? 'w' : 'i';
    }
    quorate::hosting::exposure_watch watch{milliseconds{1000}};
};

BOOST_FIXTURE_TEST_CASE(one_notice_covers_all_groups_and_short_changes_get_none, fixture) {
    BOOST_TEST(step(5, 4000) == '-');
    BOOST_TEST(step(0, 4100) == '-');
    BOOST_TEST(step(1, 5000) == '-');
    BOOST_TEST(step(900, 6000) == 'w');
    BOOST_TEST(step(0, 6100) == '-');
    BOOST_TEST(step(2, 7000) == '-');
    BOOST_TEST(step(0, 8000) == '-');
    BOOST_TEST(step(0, 9000) == 'i');
    BOOST_TEST(step(0, 11000) == '-');
    BOOST_TEST(watch.total().count() == 5 * 100 + 1000 + 900 * 100 + 2 * 1000);
}

BOOST_AUTO_TEST_SUITE_END()
