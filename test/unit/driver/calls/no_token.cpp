// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/test/unit_test.hpp>
#include <quorate/driver/detail/calls/no_token.hpp>
#include <type_traits>

BOOST_AUTO_TEST_SUITE(driver_calls_no_token)

using namespace quorate;
namespace asio = boost::asio;

// What a call without any token says stands in test/compile/must_not_compile.
BOOST_AUTO_TEST_CASE(the_token_of_the_executor_counts_if_it_has_one) {
    using plain = asio::io_context::executor_type;
    using awaited = asio::use_awaitable_t<>::executor_with_default<plain>;
    // A newer Asio gives every executor the token `deferred`.
    using expected = std::conditional_t<std::is_void_v<asio::default_completion_token_t<plain>>,
                                        driver::no_token, asio::deferred_t>;
    BOOST_TEST((std::is_same_v<driver::token_or_none<plain>, expected>));
    BOOST_TEST((std::is_same_v<driver::token_or_none<awaited>, asio::use_awaitable_t<>>));
}

BOOST_AUTO_TEST_SUITE_END()
