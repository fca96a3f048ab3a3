// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/service/detail/groups/routes/log_digest.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_log_digest)

using quorate::service::log_digest;

BOOST_AUTO_TEST_CASE(a_busy_caller_is_summed_up_and_hides_no_other) {
    log_digest digest;
    std::uint64_t logged = 0;
    for (int i = 0; i < 6000; ++i) logged += digest.admit("ada: ") ? 1U : 0U;
    BOOST_TEST(logged == log_digest::lines_max);
    BOOST_TEST(digest.admit("bob: "));
    BOOST_TEST(digest.take() ==
               std::vector<std::string>{
                   "ada: 5992 more backups and downloads of groups were not logged one by one"});
    BOOST_TEST(digest.empty());
    BOOST_TEST(digest.admit("ada: "));
}

BOOST_AUTO_TEST_SUITE_END()
