// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/algorithm/hex.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <fstream>
#include <string>
#include <vector>
#include "rig.hpp"

BOOST_AUTO_TEST_SUITE(raw_formats)

using namespace quorate;
using namespace raw_rig;

// The file has a follower's records of "abc", the header of its snapshot of "ab", a probe, and the
// messages that commit "d". It must never be written again.
BOOST_AUTO_TEST_CASE(the_bytes_of_format_1_are_understood) {
    cluster c;
    std::vector<std::string> messages;
    std::ifstream file{QUORATE_TEST_DIR "/data/raw_format_1"};
    std::uint64_t key = 0;
    for (std::string kind, digits; file >> kind >> key >> digits;) {
        auto const bytes = boost::algorithm::unhex(digits);
        if (kind == "record") c[2].disk[c[2].synced = key] = bytes;
        else if (kind == "snapshot") c[2].snapshot = {bytes, "ab"};
        else messages.push_back(bytes);
    }
    c[2].start();
    for (auto const& m : messages) BOOST_TEST(c[2].raft->receive(view(m), c.now).text == "");
    c.run(2);
    BOOST_TEST(c[2].state == "abcd");
    BOOST_CHECK(c[2].raft->membership() == three);
}

BOOST_AUTO_TEST_SUITE_END()
