// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/testing/observer_suite.hpp>
#include <stdexcept>
#include <string>
#include "findings.hpp"

BOOST_AUTO_TEST_SUITE(testing_observer_suite)

using namespace quorate;
using quorate::testing::observer_suite;
using quorate_test::expect_finding;

namespace {

struct throws_in {
    std::string function;

    void enter(char const* name) const {
        if (function == name) throw std::runtime_error{name};
    }
    void on(events::notice const&) const { enter("on"); }
    void attach_to_host() const { enter("attach_to_host"); }
    throws_in for_group(group_id) const {
        enter("for_group");
        return *this;
    }
};

struct changes_an_event {
    void on(events::notice const&) {}
    void on(events::peer_lost&) {}
};

}  // namespace

BOOST_AUTO_TEST_CASE(each_defect_is_found_and_named) {
    BOOST_TEST(observer_suite(throws_in{}).empty());
    for (std::string const function : {"on", "attach_to_host", "for_group"})
        expect_finding(observer_suite(throws_in{function}), "but threw: " + function);
    expect_finding(observer_suite(changes_an_event{}), "must take its event as const&");
}

BOOST_AUTO_TEST_SUITE_END()
