// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <quorate/driver/detail/own_store/storage_check.hpp>
#include <quorate/time.hpp>

BOOST_AUTO_TEST_SUITE(driver_storage_check)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct check_options {
    std::uint64_t check_bytes_per_second = 1000;
    std::uint64_t replicas = 4;
};
struct of_node {};
struct of_host {
    static constexpr bool queues_snapshot_jobs = true;
    static std::uint64_t replica_count(check_options const& o) { return o.replicas; }
};

}  // namespace

BOOST_AUTO_TEST_CASE(the_replicas_of_a_host_share_its_rate) {
    BOOST_TEST(driver::storage_check_rate<of_node>(check_options{}) == 1000U);
    BOOST_TEST(driver::storage_check_rate<of_host>(check_options{}) == 250U);
    BOOST_TEST(driver::storage_check_rate<of_host>(check_options{.replicas = 0}) == 1000U);
    BOOST_TEST(driver::storage_check_rate<of_host>(check_options{.replicas = 5000}) == 1U);
}

BOOST_AUTO_TEST_CASE(the_first_call_is_spread_and_a_finished_pass_pauses) {
    driver::storage_check check{instant{1s}, 1000, 3000};
    BOOST_TEST((check.due_at() == instant{4s}));
    BOOST_TEST(check.end(instant{4s}, 1000).empty());
    BOOST_TEST((check.due_at() == instant{1h + 4s}));
}

BOOST_AUTO_TEST_SUITE_END()
