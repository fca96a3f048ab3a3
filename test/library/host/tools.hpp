// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_HOST_TOOLS_HPP
#define QUORATE_TEST_HOST_TOOLS_HPP

#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <future>
#include <string>
#include <vector>
#include "fleet.hpp"

namespace host_test {

inline boost::test_tools::predicate_result fails(failure const& f, errc code,
                                                 std::string const& text) {
    boost::test_tools::predicate_result result{f.code == code &&
                                               f.text.find(text) != std::string::npos};
    result.message() << "error " << static_cast<int>(f.code) << ": " << f.text;
    return result;
}

/// A fleet with what the tests of an operator's tools share.
struct operated_fleet : fleet<> {
    host_options<> options_of(std::uint64_t id) const {
        return {.id = {id}, .name = "tests", .directory = directory_of(id)};
    }
    /// Creates the groups 1 to `count` on these hosts.
    void create_all(std::uint64_t count, std::vector<std::uint64_t> const& ids) {
        std::vector<std::future<error_code>> creations;
        for (std::uint64_t g = 1; g <= count; ++g)
            creations.push_back(started(
                [&](auto h) { at(ids.front()).async_create({g}, members(ids), std::move(h)); }));
        for (auto& c : creations) {
            auto const ec = result_of(c);
            BOOST_REQUIRE(!ec);
        }
    }
};

}  // namespace host_test

#endif
