// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_REDIS_TABLE_HPP
#define QUORATE_TEST_SUPPORT_REDIS_TABLE_HPP

#include <boost/test/unit_test.hpp>
#include <cstdlib>
#include <fstream>
#include <programs/kv/protocol/inline_words.hpp>
#include <string>
#include <vector>

/// test/data/redis_commands.txt: what Redis answers to which commands.
namespace support {

struct redis_line {
    std::vector<std::string> words;
    std::string reply;
    int wait = 0;  ///< so many milliseconds pass, and there is no command
};
struct redis_section {
    std::string name;
    std::vector<redis_line> lines;
};

inline std::vector<redis_section> redis_table() {
    std::vector<redis_section> all;
    std::ifstream in{QUORATE_TEST_DIR "/data/redis_commands.txt"};
    for (std::string line; std::getline(in, line);) {
        if (line.starts_with("## ")) all.push_back({line.substr(3), {}});
        if (line.empty() || line[0] == '#') continue;
        auto& lines = all.at(all.size() - 1).lines;
        auto const arrow = line.find(" -> ");
        if (line.starts_with("wait ")) {
            lines.push_back({{}, "", std::atoi(line.c_str() + 5)});
        } else {
            auto words = kv::split_inline(line.substr(0, arrow));
            BOOST_REQUIRE_MESSAGE((arrow != line.npos && words), "no command and reply: " << line);
            lines.push_back({*words, line.substr(arrow + 4)});
        }
    }
    BOOST_REQUIRE(!all.empty());
    return all;
}

}  // namespace support

#endif
