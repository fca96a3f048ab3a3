// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/service/detail/http/body_buffer.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_http_body_buffer)

BOOST_AUTO_TEST_CASE(an_expected_body_takes_only_its_size) {
    quorate::service::body_buffer buffer;
    for (std::size_t const size : {600'000U, 30'000U, 300'000U}) {
        std::string body;
        while (body.size() < size) body += std::to_string(body.size());
        buffer.expect(body.size());
        while (buffer.size() + 7000 < size) buffer.append(body.substr(buffer.size(), 7000));
        auto const taken = buffer.take(body.substr(buffer.size()));
        BOOST_TEST((taken == body && taken.capacity() < size + 100));
    }
}

BOOST_AUTO_TEST_SUITE_END()
