// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

#include <boost/test/unit_test.hpp>
#include <quorate/driver/detail/start/completed_options.hpp>
#include <quorate/node/policies.hpp>

BOOST_AUTO_TEST_SUITE(driver_completed_options)

BOOST_AUTO_TEST_CASE(snapshots_are_separate_only_outside_the_directory_of_the_log) {
    auto const is_separate = [](char const* directory) {
        quorate::node_options<quorate::default_policies> o;
        o.store.directory = "data";
        o.snapshots.directory = directory;
        return quorate::driver::has_separate_snapshots(quorate::driver::completed(o));
    };
    BOOST_TEST(!is_separate(""));
    BOOST_TEST(!is_separate("data/states"));
    BOOST_TEST(is_separate("data2/states"));
}

BOOST_AUTO_TEST_SUITE_END()
