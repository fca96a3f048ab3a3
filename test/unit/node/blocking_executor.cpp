// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/strand.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/test/unit_test.hpp>
#include <quorate/node/blocking_executor.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(node_blocking_executor)

namespace asio = boost::asio;

// `node_options::disk` takes the executors of both, and so does a strand on it.
BOOST_AUTO_TEST_CASE(what_may_block_runs_in_a_pool_or_in_a_context) {
    asio::thread_pool pool{1};
    asio::io_context context{1};
    std::vector<int> ran;
    quorate::blocking_executor where = pool.get_executor();
    asio::post(where, [&] { ran.push_back(1); });
    asio::post(asio::strand<quorate::blocking_executor>{where}, [&] { ran.push_back(2); });
    pool.join();
    where = context.get_executor();
    asio::post(where, [&] { ran.push_back(3); });
    asio::post(asio::strand<quorate::blocking_executor>{where}, [&] { ran.push_back(4); });
    BOOST_TEST(ran.size() == 2U);
    context.run();
    BOOST_TEST((ran == std::vector{1, 2, 3, 4}));
}

BOOST_AUTO_TEST_SUITE_END()
