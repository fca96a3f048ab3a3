// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <tools/quoratectl/planning/outcome.hpp>

BOOST_AUTO_TEST_SUITE(service_client_outcome)

using quorate::service::outcome_of;
using quorate::service::request_outcome;

// (rule: no-outcome-means-unknown)
BOOST_AUTO_TEST_CASE(an_answer_without_an_outcome_is_unknown) {
    for (unsigned status = 0; status < 600; ++status)
        for (auto const* const outcome : {"", "unknown", "Rejected"})
            BOOST_TEST((outcome_of(status, outcome) == request_outcome::unknown), status);
}

BOOST_AUTO_TEST_CASE(status_and_outcome_must_agree) {
    BOOST_TEST((outcome_of(200, "applied") == request_outcome::applied));
    BOOST_TEST((outcome_of(200, "planned") == request_outcome::planned));
    BOOST_TEST((outcome_of(503, "rejected") == request_outcome::try_again));
    for (unsigned const status : {400U, 401U, 409U, 422U, 500U, 507U})
        BOOST_TEST((outcome_of(status, "rejected") == request_outcome::rejected));
    for (unsigned const status : {0U, 200U, 502U, 520U})
        BOOST_TEST((outcome_of(status, "rejected") == request_outcome::unknown));
    BOOST_TEST((outcome_of(503, "applied") == request_outcome::unknown));
}

BOOST_AUTO_TEST_SUITE_END()
