// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <deque>
#include <quorate/hosting/detail/shared_identity.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(hosting_shared_identity)

using namespace quorate;
using hosting::shared_identity;

namespace {

local_identity of_replica(std::uint64_t n, std::uint32_t level) {
    return {.self = {{1}, {n, n}},
            .start = {n},
            .cluster = {n, 7},
            .terms = "sequential_terms",
            .configuration = {{n}, {n}},
            .address = "host:1",
            .first_members = std::to_string(n),
            .level = level};
}

}  // namespace

BOOST_AUTO_TEST_CASE(replicas_share_only_what_is_equal) {
    shared_identity::pool pool;
    std::deque<shared_identity> all;
    for (std::uint32_t n = 0; n < 10; ++n) all.emplace_back(of_replica(n, n % 2)).share(pool);
    BOOST_TEST(pool.size() == 2U);
    for (std::uint32_t n = 0; n < 10; ++n) BOOST_TEST((all[n].get() == of_replica(n, n % 2)));
}

BOOST_AUTO_TEST_CASE(the_pool_is_bounded_and_forgets_unused_parts) {
    shared_identity::pool pool;
    std::deque<shared_identity> all;
    for (std::uint32_t n = 0; n < 100; ++n) all.emplace_back(of_replica(n, n)).share(pool);
    BOOST_TEST(pool.size() == 32U);
    BOOST_TEST((all.front().get() == of_replica(0, 0)));
    all.clear();
    all.emplace_back(of_replica(1, 1)).share(pool);
    BOOST_TEST(pool.size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
