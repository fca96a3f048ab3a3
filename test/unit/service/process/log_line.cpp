// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <fcntl.h>
#include <unistd.h>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/service/detail/process/log_line.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_process_log_line)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(a_full_pipe_drops_no_error_and_cuts_no_line) {
    std::array<int, 2> ends{};
    BOOST_REQUIRE(::pipe(ends.data()) == 0 && ::fcntl(ends[0], F_SETFL, O_NONBLOCK) == 0);
    log_stream log{ends[1], "kv"};
    std::string const more_than_fits(std::size_t{1} << 21U, 'x');
    log.write(more_than_fits);
    log.write("dropped", quorate::events::severity::warning);
    log.write("a replica has stopped", quorate::events::severity::error);
    log.write("dropped");

    std::string all;
    std::array<char, 1U << 16U> part{};
    for (::ssize_t size = 0; (size = ::read(ends[0], part.data(), part.size())) > 0; log.flush())
        all.append(part.data(), static_cast<std::size_t>(size));
    for (int const end : ends) ::close(end);
    auto const first_end = all.find('\n');
    BOOST_TEST(all.substr(0, first_end).ends_with("Z info kv: " + more_than_fits));
    BOOST_TEST(all.find("Z error kv: a replica has stopped\n") != std::string::npos);
    BOOST_TEST(all.find("Z warning kv: 2 log lines were dropped") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
