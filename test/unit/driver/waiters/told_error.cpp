// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/system/errc.hpp>
#include <boost/system/system_error.hpp>
#include <boost/test/unit_test.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <string>
#include <system_error>

BOOST_AUTO_TEST_SUITE(driver_waiters_told_error)

using namespace quorate;

BOOST_AUTO_TEST_CASE(it_is_the_same_error_with_a_sentence) {
    auto const told = driver::as_error_code(errc::address_in_use, "port 7001 is taken");
    BOOST_TEST((told == errc::address_in_use));
    BOOST_TEST((told != errc::address_invalid));
    BOOST_TEST((told == boost::system::errc::address_in_use));
    BOOST_TEST(hash_value(told) == hash_value(make_error_code(errc::address_in_use)));
    BOOST_TEST(message_of(told) == "port 7001 is taken");
    std::string const thrown = boost::system::system_error{told}.what();
    BOOST_TEST(thrown.find("port 7001 is taken") != std::string::npos, thrown);
    BOOST_TEST(!driver::as_error_code(errc::ok, "all is well"));
    auto const unsaid = driver::as_error_code(errc::not_leader, "");
    BOOST_TEST(message_of(unsaid) == to_string(errc::not_leader));
}

BOOST_AUTO_TEST_CASE(equal_errors_are_equal_as_std_error_code) {
    std::error_code const plain = make_error_code(errc::store_locked);
    std::error_code const one = driver::as_error_code(errc::store_locked, "process 1 holds it");
    std::error_code const two = driver::as_error_code(errc::store_locked, "process 2 holds it");
    BOOST_TEST(one == plain);
    BOOST_TEST(one == two);
    BOOST_TEST(std::hash<std::error_code>{}(one) == std::hash<std::error_code>{}(plain));
    BOOST_TEST(one != std::error_code{make_error_code(errc::store_full)});
}

// A program that tries for ever must not fill the memory. This fills the table for the whole
// process, so ctest runs it in a process of its own.
BOOST_AUTO_TEST_CASE(the_sentences_are_bounded_and_those_that_are_kept_stay,
                     *boost::unit_test::disabled()) {
    for (int i = 0; i < 2000; ++i) driver::as_error_code(errc::command_refused, std::to_string(i));
    BOOST_TEST(message_of(driver::as_error_code(errc::command_refused, "1999")) != "1999");
    auto const first = driver::as_error_code(errc::store_io, "sentence 0");
    for (int i = 1; i < 2000; ++i)
        driver::as_error_code(errc::store_io, "sentence " + std::to_string(i));
    BOOST_TEST(message_of(first) == "sentence 0");
    BOOST_TEST(message_of(driver::as_error_code(errc::store_io, "sentence 0")) == "sentence 0");
    auto const late = driver::as_error_code(errc::store_io, "sentence 1999");
    BOOST_TEST((late == errc::store_io));
    BOOST_TEST(message_of(late) == to_string(errc::store_io));
}

BOOST_AUTO_TEST_SUITE_END()
