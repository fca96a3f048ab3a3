// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <filesystem>
#include <string>
#include <support/redis_table.hpp>
#include <thread>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_redis_table)

namespace {

using namespace process;

/// As the table writes it.
std::string text_of(kv_client::reply const& r) {
    if (r.nil) return "nil";
    if (r.type == '+') return r.text;
    if (r.type == '$') return "\"" + r.text + "\"";
    if (r.type != '*') return r.type + r.text;
    std::string all;
    for (auto const& part : r.parts) all += (all.empty() ? "" : " ") + text_of(part);
    return "[" + all + "]";
}

void check_table(std::string const& address) {
    for (auto const& section : support::redis_table()) {
        redis_connection c;
        BOOST_REQUIRE(c.connect(address));
        BOOST_REQUIRE(c.call({"FLUSHALL"}));
        for (auto const& line : section.lines) {
            std::this_thread::sleep_for(std::chrono::milliseconds{line.wait});
            if (line.words.empty()) continue;
            auto const r = c.call(line.words);
            BOOST_REQUIRE(r);
            BOOST_TEST(text_of(*r) == line.reply, section.name << ": " << line.words[0]);
        }
    }
}

}  // namespace

BOOST_AUTO_TEST_CASE(kv_answers_as_the_table_says) {
    cluster nodes{1};
    nodes.start_all();
    check_table(nodes.client_address(1));
}

// So that the table is right. Debian's redis-tools have the server under another name.
BOOST_AUTO_TEST_CASE(redis_answers_as_the_table_says) {
    std::string const program = "/usr/bin/redis-check-rdb";
    if (!std::filesystem::exists(program)) return;
    temporary_directory const place;
    std::filesystem::create_symlink(program, place / "redis-server");
    kv_client::free_ports const free{1};
    auto const port = std::to_string(free[0]);
    child const redis{{place / "redis-server", "--port", port, "--bind", "127.0.0.1", "--save", "",
                       "--dir", place / ""},
                      place / "log"};
    auto const address = "127.0.0.1:" + port;
    BOOST_REQUIRE_MESSAGE(eventually([&] { return redis_connection{}.connect(address); }),
                          redis.output());
    check_table(address);
}

BOOST_AUTO_TEST_SUITE_END()
