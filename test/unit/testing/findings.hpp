// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_UNIT_TESTING_FINDINGS_HPP
#define QUORATE_TEST_UNIT_TESTING_FINDINGS_HPP

#include <boost/test/unit_test.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate_test {

/// Fails the test unless one of a suite's findings contains `rule`.
inline void expect_finding(std::vector<std::string> const& findings, std::string_view rule) {
    std::string all;
    for (auto const& finding : findings) all += "\n  " + finding;
    BOOST_TEST(all.find(rule) != all.npos,
               "expected '" << rule << "', but found " << (all.empty() ? "nothing" : all));
}

}  // namespace quorate_test

#endif
