// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/observers/hints.hpp>
#include <type_traits>

BOOST_AUTO_TEST_SUITE(observers_hints)

using namespace quorate;

// What is normal must not cost the default node anything, nor be written.
BOOST_AUTO_TEST_CASE(a_node_without_an_observer_of_yours_says_only_that_it_waits) {
    using observer = default_policies::observer;
    BOOST_TEST((std::is_same_v<observer, observers::hints>));
    BOOST_TEST((events::heard_by<observer, events::waiting>));
    BOOST_TEST((events::heard_by<observer, events::machine_warning>));
    BOOST_TEST((events::heard_by<observer, events::needs_attention>));
    BOOST_TEST((!events::heard_by<observer, events::notice>));
    BOOST_TEST((!events::heard_by<observer, events::office_changed>));
    BOOST_TEST((!events::heard_by<observer, events::disk_used>));
}

BOOST_AUTO_TEST_SUITE_END()
