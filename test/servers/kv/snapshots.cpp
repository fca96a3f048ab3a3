// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Real servers save their state, cut their logs, and begin with what they saved.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <system_error>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_snapshots)

namespace {

using namespace process;

std::uintmax_t bytes_in(std::string const& directory) {
    std::uintmax_t bytes = 0;
    std::error_code gone;  // a file may go while this looks
    for (auto const& file : std::filesystem::recursive_directory_iterator{directory, gone})
        if (file.is_regular_file(gone)) bytes += file.file_size(gone);
    return bytes;
}
void start(cluster& c, std::size_t id, std::vector<std::string> const& options) {
    auto words = c.command(id);
    words.insert(words.end(), options.begin(), options.end());
    c[id] = child{std::move(words), c.path("log" + std::to_string(id))};
}
std::uint64_t number(cluster const& c, std::size_t id, char const* name) {
    return std::strtoull(c.field(id, name).c_str(), nullptr, 10);
}
void write(redis_connection& client, std::string const& key, std::string const& value) {
    BOOST_REQUIRE(client.call({"SET", key, value})->text == "OK");
}

}  // namespace

// A log grows by 20 MiB, and the directory does not: it has the log behind the older of two
// snapshots, at most two files more, and three snapshots. What this node may use is that.
BOOST_AUTO_TEST_CASE(the_directory_of_a_node_stays_small_while_it_writes_the_same_keys) {
    cluster c{1};
    start(c, 1, {"--snapshot-log", "1"});
    BOOST_REQUIRE_MESSAGE(eventually([&] { return c.leader() == 1; }), c.logs());
    auto client = c.connect(1);
    std::string const value(64U << 10U, 'x');
    std::uintmax_t most = 0;
    for (int i = 0; i < 320; ++i) {
        write(client, "key" + std::to_string(i % 4), value);
        most = std::max(most, bytes_in(c.directory(1)));
    }
    BOOST_TEST(number(c, 1, "log_begins_behind") > 200U, c.logs());
    BOOST_TEST(most < (40U << 20U));  // two files of 16 MiB, and little else
    c[1].kill();
    start(c, 1, {});
    BOOST_REQUIRE_MESSAGE(eventually([&] { return c.leader() == 1; }), c.logs());
    BOOST_TEST(c.connect(1).call({"GET", "key3"})->text == value);
}

BOOST_AUTO_TEST_CASE(a_node_that_was_away_longer_than_the_logs_reach_comes_back_by_itself) {
    cluster c{3};
    c.start_all();
    auto const leader = c.leader();
    auto const away = leader % 3 + 1;
    auto client = c.connect(leader);
    write(client, "before", "1");
    c[away].kill();
    for (auto const* key : {"a", "b", "c"}) {
        write(client, key, "2");
        for (std::size_t id = 1; id <= 3; ++id)
            if (id != away) BOOST_TEST(c.connect(id).call({"SAVE"})->text == "OK");
    }
    BOOST_TEST(number(c, leader, "log_begins_behind") > 0U);
    c.start(away);
    BOOST_REQUIRE_MESSAGE(
        eventually([&] { return c.field(away, "applied") == c.field(leader, "applied"); }),
        c.logs());
    BOOST_TEST(c[away].output().find("with a snapshot of node") != std::string::npos, c.logs());
    for (auto const* key : {"a", "b", "c"})
        BOOST_TEST(c.connect(away).call({"GET", key})->text == "2");
    BOOST_TEST(c.connect(away).call({"GET", "before"})->text == "1");
}

BOOST_AUTO_TEST_CASE(info_says_why_the_state_was_not_saved_until_it_is) {
    cluster c{1};
    c.start_all();
    auto client = c.connect(1);
    write(client, "a", "1");
    auto const directory = c.directory(1) + "/snapshots";
    std::filesystem::remove_all(directory);
    std::ofstream{directory} << "in the way";
    BOOST_TEST(client.call({"SAVE"})->type == '-');
    BOOST_TEST(c.field(1, "rdb_last_bgsave_status") == "err");
    BOOST_TEST(c.field(1, "snapshot_error").starts_with("no snapshot was made: "), c.logs());
    BOOST_TEST(number(c, 1, "snapshot_next_try_seconds") <= 1U);
    std::filesystem::remove(directory);  // the server makes it again
    BOOST_TEST(client.call({"SAVE"})->text == "OK");
    BOOST_TEST(c.field(1, "rdb_last_bgsave_status") == "ok");
    BOOST_TEST(c.field(1, "snapshot_error") == "");
}

// Killed at any moment, also while it saves, a node has what it acknowledged.
BOOST_AUTO_TEST_CASE(a_node_that_is_killed_while_it_saves_begins_with_an_older_snapshot) {
    cluster c{1};
    c.start_all();
    for (int round = 0; round < 5; ++round) {
        auto client = c.connect(1);
        write(client, "round" + std::to_string(round), std::string(1U << 20U, 'a'));
        BOOST_TEST(client.call({"BGSAVE"})->text == "Background saving started");
        write(client, "last", std::to_string(round));
        c[1].kill();
        c.start(1);
        BOOST_REQUIRE_MESSAGE(eventually([&] { return c.leader() == 1; }), c.logs());
        BOOST_TEST(c.connect(1).call({"GET", "last"})->text == std::to_string(round));
    }
    BOOST_TEST(c.connect(1).call({"DBSIZE"})->text == "6");
    BOOST_TEST(std::stoll(c.connect(1).call({"LASTSAVE"})->text) > 1'700'000'000);
}

BOOST_AUTO_TEST_SUITE_END()
