// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <quorate/driver/detail/start/waiting_news.hpp>

BOOST_AUTO_TEST_SUITE(driver_waiting_news)

using namespace quorate;
using namespace std::chrono_literals;

BOOST_AUTO_TEST_CASE(a_node_says_that_it_waits_once_for_each_reason) {
    driver::waiting_news news;
    instant const start{1s};
    news.look(true, start);
    news.look(true, start + 3s);
    BOOST_TEST((news.deadline() == start + 5s));
    BOOST_TEST(!news.is_due(start + 4s));
    BOOST_TEST(news.take("for 2 and 3", start + 5s) == "for 2 and 3");
    BOOST_TEST((news.deadline() == start + 10s));
    BOOST_TEST(news.take("for 2 and 3", start + 10s).empty());
    BOOST_TEST(news.take("for 3", start + 15s) == "for 3");
    news.look(false, start + 16s);
    BOOST_TEST((news.deadline() == instant::max()));
    news.look(true, start + 17s);
    BOOST_TEST(news.take("for 3", start + 22s) == "for 3");  // it waits anew
}

BOOST_AUTO_TEST_SUITE_END()
