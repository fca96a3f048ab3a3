// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/strand.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <memory>
#include <quorate/driver/detail/calls/due_handlers.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <stdexcept>
#include <tuple>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_calls_due_handlers)

using namespace quorate;

namespace {

struct same_value {
    std::tuple<int> operator()(std::tuple<int> given) const { return given; }
};

struct fixture {
    boost::asio::io_context context;
    driver::due_handlers due;
    std::vector<int> called;

    template <class Handler>
    void end(int value, Handler handler) {
        using type = driver::handler_operation<Handler, boost::asio::io_context::executor_type,
                                               same_value, int>;
        auto op = type::make(std::move(handler), context.get_executor(), {});
        driver::complete_with(due, op, value);
    }
    void end(int value) {
        end(value, [this](int v) { called.push_back(v); });
    }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(what_is_due_together_is_posted_as_one, fixture) {
    for (int i = 0; i < 3; ++i) end(i);
    BOOST_TEST(context.poll() == 0u);  // nothing before `post`
    context.restart();
    due.post();
    BOOST_TEST(called.empty());  // never in place
    BOOST_TEST(context.poll() == 1u);
    BOOST_TEST(called == (std::vector{0, 1, 2}), boost::test_tools::per_element());
}

// Otherwise one thread of an executor would have all the work.
BOOST_FIXTURE_TEST_CASE(few_go_together, fixture) {
    for (int i = 0; i < 40; ++i) end(i);
    due.post();
    BOOST_TEST(context.poll() == 3u);
    BOOST_REQUIRE_EQUAL(called.size(), 40u);
    for (int i = 0; i < 40; ++i) BOOST_TEST(called[static_cast<std::size_t>(i)] == i);
}

BOOST_FIXTURE_TEST_CASE(a_handler_with_an_executor_of_its_own_goes_there, fixture) {
    auto const strand = boost::asio::make_strand(context);
    end(1);
    end(2, boost::asio::bind_executor(strand, [&](int v) {
            BOOST_TEST(strand.running_in_this_thread());
            called.push_back(v);
        }));
    boost::asio::io_context other;
    end(3, boost::asio::bind_executor(other.get_executor(), [&](int v) { called.push_back(v); }));
    due.post();
    context.poll();
    BOOST_TEST(called == (std::vector{1, 2}), boost::test_tools::per_element());
    other.poll();
    BOOST_TEST(called.back() == 3);
}

BOOST_FIXTURE_TEST_CASE(consecutive_handlers_of_another_executor_are_posted_as_one, fixture) {
    boost::asio::io_context first;
    boost::asio::io_context second;
    auto const note = [this](int v) { called.push_back(v); };
    for (int i = 0; i < 6; ++i)
        end(i, boost::asio::bind_executor((i < 3 ? first : second).get_executor(), note));
    end(6);
    due.post();
    BOOST_TEST(second.poll() == 1u);
    BOOST_TEST(context.poll() == 1u);
    BOOST_TEST(first.poll() == 1u);
    BOOST_TEST(called == (std::vector{3, 4, 5, 6, 0, 1, 2}), boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(those_behind_one_that_throws_are_called, fixture) {
    end(1);
    end(2, [](int) { throw std::runtime_error{"no"}; });
    end(3);
    due.post();
    BOOST_CHECK_THROW(context.run(), std::runtime_error);
    BOOST_TEST(called == std::vector{1}, boost::test_tools::per_element());
    context.run();
    BOOST_TEST(called == (std::vector{1, 3}), boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(those_that_are_never_called_are_destroyed) {
    auto const held = std::make_shared<int>(0);
    {
        fixture f;
        for (int i = 0; i < 20; ++i) f.end(i, [held](int) { BOOST_ERROR("called"); });
        BOOST_TEST(held.use_count() == 21);
    }
    BOOST_TEST(held.use_count() == 1);
}

BOOST_AUTO_TEST_SUITE_END()
