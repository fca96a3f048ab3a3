// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: restored-is-another-cluster)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <string>
#include <support/seeds.hpp>
#include <vector>
#include "servers.hpp"

/// Backups over the port of the clients, and the cluster that comes of one.
BOOST_AUTO_TEST_SUITE(process_backups)

namespace {

using namespace process;

struct with_state : cluster {
    with_state() : cluster{3} {
        start_all();
        client = connect(leader());
        std::string const value(1U << 20U, 'x');
        for (int i = 0; i < 8; ++i)
            BOOST_REQUIRE(client.call({"SET", "big" + std::to_string(i), value})->text == "OK");
        BOOST_REQUIRE(client.call({"SET", "n", "1"})->text == "OK");
    }
    /// Runs a program to its end, and gives what it printed.
    std::string run(std::vector<std::string> const& words, int expected = 0) const {
        auto const output = path("output");
        child program{words, output};
        auto const code = program.wait(std::chrono::seconds{60});
        auto const said = file_text(output);
        BOOST_REQUIRE_MESSAGE(code == expected, words[1] << ": " << said);
        return said;
    }
    std::string ctl(std::vector<std::string> words, int expected = 0) const {
        words.insert(words.begin(), {QUORATE_KV_CTL_BINARY, "--at", client_addresses()});
        return run(words, expected);
    }
    redis_connection client;
};

}  // namespace

// The restored server has the number and the addresses of an old one, so the old ones dial it.
BOOST_FIXTURE_TEST_CASE(old_members_that_come_back_stay_apart_from_the_new_cluster, with_state) {
    ctl({"BACKUP", path("backup")});
    BOOST_REQUIRE(client.call({"SET", "n", "2"})->text == "OK");
    for (std::size_t id = 1; id <= 3; ++id) (*this)[id].kill();
    std::filesystem::rename(directory(1), path("old1"));
    run({QUORATE_KV_BINARY, "--id", "1", "--dir", directory(1), "--peer", peer_address(1),
         "--restore", path("backup")});
    for (std::size_t id = 1; id <= 3; ++id) start(id);
    BOOST_REQUIRE(eventually([&] { return field(1, "role") == "leader"; }));
    BOOST_REQUIRE(
        eventually([&] { return field(2, "role") == "leader" || field(3, "role") == "leader"; }));
    BOOST_TEST(field(1, "cluster") != field(2, "cluster"));
    BOOST_TEST(field(2, "cluster") == field(3, "cluster"));
    auto fresh = connect(1);
    auto old = connect(2);
    BOOST_TEST(fresh.call({"SET", "n", "3"})->text.starts_with("TRYAGAIN this cluster serves no"));
    run({QUORATE_KV_CTL_BINARY, "--at", client_address(1), "system", "majority of (1)"});
    BOOST_TEST(fresh.call({"GET", "n"})->text == "1");
    BOOST_TEST(old.call({"GET", "n"})->text == "2");
    BOOST_TEST(fresh.call({"GET", "big7"})->text.size() == 1U << 20U);
    BOOST_TEST(fresh.call({"SET", "n", "3"})->text == "OK");
    BOOST_TEST(old.call({"SET", "n", "4"})->text == "OK");
    BOOST_TEST(fresh.call({"GET", "n"})->text == "3");
}

BOOST_FIXTURE_TEST_CASE(a_backup_that_was_cut_off_goes_on, with_state) {
    auto const file = path("backup");
    child slow{{QUORATE_KV_CTL_BINARY, "--at", client_addresses(), "--rate", "2", "BACKUP", file},
               path("slow")};
    auto const part = file + ".part";
    std::error_code none;
    BOOST_REQUIRE(eventually([&] {
        return std::filesystem::exists(part, none) &&
               std::filesystem::file_size(part, none) > 2U << 20U;
    }));
    slow.kill();
    BOOST_TEST(!std::filesystem::exists(file));
    // What is written now is behind the backup that was begun.
    BOOST_REQUIRE(client.call({"SET", "late", "1"})->text == "OK");
    auto const began = file_text(part).substr(0, 4096);
    auto const again = path("again");
    std::filesystem::copy_file(part, again + ".part");
    BOOST_TEST(ctl({"BACKUP", file, "RESUME"}).find("lacks all later") != std::string::npos);
    BOOST_TEST((file_text(file).substr(0, 4096) == began));
    ctl({"BACKUP", again});
    BOOST_TEST((file_text(again).substr(0, 4096) != began));
    ctl({"VERIFY", file});
    BOOST_TEST(ctl({"BACKUP", file}, 1).find("exists already") != std::string::npos);
    std::fstream{file, std::ios::in | std::ios::out | std::ios::binary}.seekp(5000).put('\x5A');
    BOOST_TEST(ctl({"VERIFY", file}, 1).find("chunk 0 is damaged") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_backup_that_was_fetched_keeps_nobody_waiting) {
    cluster node{1};
    node.start_all();
    auto client = node.connect(node.leader());
    for (int i = 0; i < 6; ++i) {
        BOOST_REQUIRE(client.call({"SET", "n", std::to_string(i)})->text == "OK");
        auto const name = client.call({"CLUSTER.BACKUP"});
        BOOST_REQUIRE_MESSAGE((name && name->type != '-'), i << ": " << name->text);
        BOOST_TEST(client.call({"CLUSTER.BACKUP", name->text, "0"})->parts.size() == 2U);
    }
}

BOOST_FIXTURE_TEST_CASE(a_stranger_gets_a_line_and_takes_no_memory, with_state) {
    for (auto const& words : std::vector<std::vector<std::string>>{
             {"1", "2", "3"}, {"no such one", "0"}, {"", "99999999999999999999"}, {"a", "-1"}}) {
        auto request = words;
        request.insert(request.begin(), "CLUSTER.BACKUP");
        auto const said = client.call(request);
        BOOST_REQUIRE(said);
        BOOST_TEST(said->is_error("ERR"), said->text);
    }
    auto const name = client.call({"CLUSTER.BACKUP"})->text;
    // It asks for gigabytes, and reads none.
    std::string requests;
    for (int i = 0; i < 10'000; ++i)
        requests += redis_connection::encode({"CLUSTER.BACKUP", name, "0"});
    BOOST_TEST(client.send_raw(requests));
    auto other = connect(leader());
    for (int i = 0; i < 20; ++i) BOOST_TEST(other.call({"SET", "n", "1"})->text == "OK");
    BOOST_TEST(resident_kilobytes((*this)[leader()].pid()) <
               (test::sanitized ? 250'000U : 100'000U));
}

BOOST_AUTO_TEST_SUITE_END()
