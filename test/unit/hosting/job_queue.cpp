// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <memory>
#include <quorate/hosting/detail/job_queue.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(hosting_job_queue)

using quorate::hosting::job_queue;

// (rule: snapshots-yield-to-the-log)
BOOST_AUTO_TEST_CASE(other_work_waits_only_for_the_posted_jobs) {
    boost::asio::io_context io;
    job_queue queue{2};
    for (int round = 0; round < 2; ++round) {
        std::string order;
        for (char const name : {'a', 'b', 'c', 'd', 'e'})
            queue.post(io.get_executor(), {[&order, name] { order += name; }});
        boost::asio::post(io, [&order] { order += '!'; });
        io.restart();
        io.run();
        BOOST_TEST(order == "ab!cde");
    }
}

BOOST_AUTO_TEST_CASE(waiting_jobs_are_destroyed_with_the_executors_context) {
    job_queue queue{1};
    auto const share = std::make_shared<int>(0);
    {
        boost::asio::io_context io;
        for (int i = 0; i < 3; ++i) queue.post(io.get_executor(), {[share] { ++*share; }});
    }
    BOOST_TEST((share.use_count() == 1 && *share == 0));
}

// (rule: stuck-snapshots-lose-their-turn)
BOOST_AUTO_TEST_CASE(only_a_job_without_progress_loses_its_turn) {
    using namespace std::chrono_literals;
    boost::asio::io_context io;
    job_queue queue{1};
    quorate::work_progress progress;
    std::string order;
    auto const check_at = [&](quorate::duration time) {
        return queue.check(io.get_executor(), quorate::instant{time}, 10s).has_value();
    };
    auto const hang = [&] {
        BOOST_TEST(!check_at(0s));
        ++progress.bytes;
        BOOST_TEST(!check_at(10s));
        BOOST_TEST(!check_at(19s));
        BOOST_TEST(io.poll() == 0U);
        BOOST_TEST(check_at(20s));
        BOOST_TEST(!check_at(99s));
        BOOST_TEST(io.poll() == 1U);
    };
    queue.post(io.get_executor(), {hang, [&] { order += 'a'; }, &progress, {7}});
    queue.post(io.get_executor(), {[&] { order += 'b'; }});
    io.run();
    BOOST_TEST(order == "ba");
}

BOOST_AUTO_TEST_SUITE_END()
