// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_SCENARIO_HPP
#define QUORATE_TESTING_DETAIL_SCENARIO_HPP

#include <boost/config.hpp>
#include <boost/throw_exception.hpp>
#include <exception>
#include <string>

namespace quorate::inline v1::testing {

/// Ends a scenario after a finding, because its next calls would break their preconditions. Without
/// exceptions, that ends the process.
struct scenario_ended : std::exception {};
[[noreturn]] inline void end_scenario() { boost::throw_exception(scenario_ended{}); }

/// Runs a scenario to its end, or to `end_scenario`. Returns a finding if it threw anything else.
template <class Scenario>
std::string run_scenario(Scenario scenario) {
#ifdef BOOST_NO_EXCEPTIONS
    scenario();
#else
    try {
        scenario();
    } catch (scenario_ended const&) {
        return {};
    } catch (std::exception const& e) {
        return std::string{"must not throw, but threw: "} + e.what();
    } catch (...) {
        return "must not throw";
    }
#endif
    return {};
}

}  // namespace quorate::inline v1::testing

#endif
