// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <memory>
#include <quorate/service/detail/port/client_memory.hpp>

BOOST_AUTO_TEST_SUITE(service_port_client_memory)

namespace service = quorate::service;

namespace {

constexpr std::size_t mebibyte = 1U << 20U;

struct budget_of_ten_mebibytes {
    boost::asio::io_context context;
    std::shared_ptr<service::client_memory> all =
        std::make_shared<service::client_memory>(context.get_executor(), 10 * mebibyte);
    int woken = 0;

    void wait() {
        all->async_wait([this](auto const&) { ++woken; });
    }
    int count_woken() {
        context.restart();
        context.poll();
        return woken;
    }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(one_connection_at_a_time_may_exceed_the_budget, budget_of_ten_mebibytes) {
    service::memory_share a{all};
    service::memory_share b{all};
    service::memory_share small{all};
    BOOST_TEST(a.may_add(9 * mebibyte));
    a.hold(9 * mebibyte);
    BOOST_TEST(a.in_the_way() == 0U);
    BOOST_TEST(b.may_add(2 * mebibyte));
    b.hold(2 * mebibyte);
    BOOST_TEST(a.in_the_way() == 9 * mebibyte);
    BOOST_TEST(b.in_the_way() == 2 * mebibyte);
    BOOST_TEST(small.in_the_way() == 0U);
    BOOST_TEST(!a.may_add(1));
    BOOST_TEST(b.may_add(mebibyte));
    BOOST_TEST(small.may_add(1000));
    BOOST_TEST(!small.may_add(mebibyte));
    wait();
    small.hold(1000);
    small.hold(0);
    BOOST_TEST(count_woken() == 0);
    b.hold(0);
    BOOST_TEST(count_woken() == 1);
    BOOST_TEST(a.may_add(2 * mebibyte));
}

BOOST_FIXTURE_TEST_CASE(a_connection_that_ends_gives_back_what_it_held, budget_of_ten_mebibytes) {
    service::memory_share waits{all};
    {
        service::memory_share ends{all};
        BOOST_TEST(ends.may_add(20 * mebibyte));
        ends.hold(20 * mebibyte);
        BOOST_TEST(!waits.may_add(mebibyte));
        wait();
    }
    BOOST_TEST(count_woken() == 1);
    BOOST_TEST(waits.may_add(10 * mebibyte));
}

BOOST_FIXTURE_TEST_CASE(unfinished_bodies_stay_within_the_budget, budget_of_ten_mebibytes) {
    service::memory_share next{all};
    {
        service::memory_share others{all};
        others.expect_body(8 * mebibyte);
        BOOST_TEST(next.may_expect_body(3 * mebibyte / 4));
        BOOST_TEST(!next.may_expect_body(3 * mebibyte / 4 + 1));
        others.expect_body(10 * mebibyte - 60'000);
        BOOST_TEST(next.may_expect_body(60'000));
        BOOST_TEST(!next.may_expect_body(60'001));
        next.expect_body(4096);
        BOOST_TEST(others.may_expect_body(20 * mebibyte));
        others.expect_body(20 * mebibyte);
        BOOST_TEST(next.may_expect_body(4096));
        BOOST_TEST(!next.may_expect_body(4097));
    }
    BOOST_TEST(next.may_expect_body(20 * mebibyte));
}

BOOST_AUTO_TEST_SUITE_END()
