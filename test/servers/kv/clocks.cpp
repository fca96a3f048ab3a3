// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>
#include <utility>
#include <vector>
#include "servers.hpp"

/// Keys end on time, whatever the wall clocks of the servers' machines show.
BOOST_AUTO_TEST_SUITE(process_clocks)

using namespace process;

namespace {

constexpr std::int64_t ten_years = 315'360'000;

/// Servers whose wall clocks a test sets, by so many seconds ahead of the right time.
struct servers : cluster {
    explicit servers(std::size_t size, std::size_t first = 0) : cluster{size, first} {
        std::filesystem::create_symlink(QUORATE_PRELOADED_BINARY, path("preloaded.so"));
        for (std::size_t id = 1; id <= size; ++id) set_clock(id, 0);
    }
    void set_clock(std::size_t id, std::int64_t ahead) const {
        // In one write, and without cutting the file that a server has mapped.
        auto const name = path("clock" + std::to_string(id));
        if (!std::filesystem::exists(name)) std::ofstream{name} << "";
        std::fstream file{name, std::ios::binary | std::ios::in | std::ios::out};
        file.write(reinterpret_cast<char const*>(&ahead), sizeof(ahead));
    }
    void start(std::size_t id) {
        ::setenv("LD_PRELOAD", path("preloaded.so").c_str(), 1);
        ::setenv("QUORATE_CLOCK_AHEAD", path("clock" + std::to_string(id)).c_str(), 1);
        cluster::start(id);
        ::unsetenv("LD_PRELOAD");
    }
    void start_all() {
        for (std::size_t id = 1; id <= size(); ++id) start(id);
        for (std::size_t id = 1; id <= size(); ++id) {
            auto client = connect(id);
            BOOST_REQUIRE_MESSAGE(eventually([&] {
                                      return say(client, {"SET", "probe", "x"}) == "OK";
                                  }),
                                  logs());
        }
    }
    static std::string say(redis_connection& c, std::vector<std::string> const& words) {
        auto const r = c.call(words);
        return !r ? "nothing" : r->nil ? "nil" : r->text;
    }
};

std::int64_t unix_milliseconds() {
    using namespace std::chrono;
    return duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
}

/// Each way to say how long a key stays: now it stays that long.
void check_lifetimes(redis_connection& c) {
    std::vector<std::vector<std::string>> const ways{
        {"SET", "k", "v", "PX", "60000"},
        {"SET", "k", "v", "EX", "60"},
        {"SETEX", "k", "60", "v"},
        {"PSETEX", "k", "60000", "v"},
        {"EXPIRE", "k", "60"},
        {"PEXPIRE", "k", "60000"},
        {"GETEX", "k", "PX", "60000"},
        {"SET", "k", "v", "KEEPTTL"},
        {"EXPIREAT", "k", std::to_string(unix_milliseconds() / 1000 + 60)},
        {"SET", "k", "v", "PXAT", std::to_string(unix_milliseconds() + 60'000)},
    };
    auto const is_right = [&] {
        auto const left = std::atol(servers::say(c, {"PTTL", "k"}).c_str());
        return 50'000 < left && left <= 61'000;
    };
    for (auto const& words : ways) {
        if (words[0] != "GETEX" && words[0].find("EXPIRE") == std::string::npos &&
            words.back() != "KEEPTTL")
            servers::say(c, {"DEL", "k"});
        servers::say(c, words);
        BOOST_TEST(is_right(),
                   words[0] << " " << words[2] << ": " << servers::say(c, {"PTTL", "k"}));
        servers::say(c, {"MULTI"});
        servers::say(c, words);
        servers::say(c, {"EXEC"});
        BOOST_TEST(is_right(), "in a transaction: " << words[0] << " " << words[2]);
    }
    // A time that a client has named comes back as it was.
    auto const at = std::to_string(unix_milliseconds() + 30'000);
    BOOST_TEST(servers::say(c, {"SET", "k", "v", "PXAT", at}) == "OK");
    BOOST_TEST(servers::say(c, {"PEXPIRETIME", "k"}) == at);
}

/// A lock is held as long as it should, and no longer.
void check_lock(redis_connection& c) {
    auto const begin = steady::now();
    BOOST_TEST(servers::say(c, {"SET", "lock", "me", "NX", "PX", "400"}) == "OK");
    BOOST_TEST(eventually(
        [&] {
            return servers::say(c, {"GET", "lock"}) == "nil";
        },
        std::chrono::seconds{5}));
    BOOST_TEST((steady::now() - begin >= std::chrono::milliseconds{350}));
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_clock_that_leaps_for_a_moment_changes_no_lifetime) {
    servers nodes{1};
    nodes.start_all();
    auto c = nodes.connect(1);
    for (auto const ahead : {ten_years, -ten_years}) {
        BOOST_TEST(servers::say(c, {"SET", "stays", "x", "EX", "60"}) == "OK");
        nodes.set_clock(1, ahead);
        BOOST_TEST(servers::say(c, {"SET", "any", "thing"}) == "OK");
        BOOST_TEST(servers::say(c, {"GET", "stays"}) == "x");
        nodes.set_clock(1, 0);
        check_lock(c);
        check_lifetimes(c);
    }
    // It may leap while the server restarts, too.
    nodes[1].kill();
    nodes.set_clock(1, ten_years);
    nodes.start(1);
    c = nodes.connect(1);
    BOOST_TEST(eventually([&] { return servers::say(c, {"GET", "stays"}) == "x"; }));
    check_lock(c);
}

// A restarted server then reads its state, and not what the log said of the time before.
BOOST_AUTO_TEST_CASE(a_clock_that_leaps_after_the_state_was_saved_ends_no_key) {
    for (auto const& program : kv_programs()) {
        servers nodes{1};
        nodes.server = program;
        nodes.start_all();
        auto c = nodes.connect(1);
        BOOST_TEST(servers::say(c, {"SET", "stays", "x", "EX", "60"}) == "OK");
        auto const written = std::stoll(nodes.field(1, "commit"));
        BOOST_TEST(servers::say(c, {"SAVE"}) == "OK");
        // The server writes the time again after the snapshot. An entry before it does not count.
        BOOST_REQUIRE(eventually([&] {
            auto const saved = std::stoll(nodes.field(1, "snapshot_index"));
            return written <= saved && saved < std::stoll(nodes.field(1, "commit"));
        }));
        nodes[1].kill();
        nodes.set_clock(1, ten_years);
        nodes.start(1);
        c = nodes.connect(1);
        BOOST_TEST(eventually([&] { return servers::say(c, {"GET", "stays"}) == "x"; }), program);
    }
}

BOOST_AUTO_TEST_CASE(a_server_with_a_wrong_clock_gives_locks_as_the_others_do) {
    servers nodes{3};
    nodes.set_clock(2, 10);
    nodes.set_clock(3, -10);
    nodes.start_all();
    for (std::size_t id = 1; id <= 3; ++id) {
        auto c = nodes.connect(id);
        BOOST_TEST(servers::say(c, {"SET", "lock", "me", "NX", "PX", "5000"}) == "OK");
        for (std::size_t other = 1; other <= 3; ++other) {
            auto rival = nodes.connect(other);
            BOOST_TEST(servers::say(rival, {"SET", "lock", "rival", "NX", "PX", "5000"}) == "nil");
            auto const left = std::atol(servers::say(rival, {"PTTL", "lock"}).c_str());
            BOOST_TEST((3'000 < left && left <= 5'000));
        }
        servers::say(c, {"DEL", "lock"});
        check_lifetimes(c);
    }
    auto const said = [&](char const* what) {
        return nodes.logs().find(what) != std::string::npos;
    };
    BOOST_TEST(
        eventually([&] { return said("clock is 10 s ahead of") || said("clock is 9 s ahead of"); }),
        nodes.logs());
    BOOST_TEST(
        eventually([&] { return said("clock is 10 s behind") || said("clock is 9 s behind"); }),
        nodes.logs());
}

// Servers that wrote their own clock have left such states behind, and backups of them.
BOOST_AUTO_TEST_CASE(time_goes_on_in_a_state_that_is_years_ahead) {
    servers nodes{2, 1};
    nodes.set_clock(1, ten_years);
    nodes.start(1);
    auto c = nodes.connect(1);
    BOOST_REQUIRE(eventually([&] { return servers::say(c, {"SET", "any", "thing"}) == "OK"; }));
    auto const made = run(
        nodes, {QUORATE_KV_CTL_BINARY, "--at", nodes.client_address(1), "backup", nodes.path("b")});
    BOOST_REQUIRE_MESSAGE(made.code == 0, made.text);
    auto const restored =
        run(nodes, {QUORATE_KV_BINARY, "--id", "2", "--dir", nodes.directory(2), "--peer",
                    nodes.peer_address(2), "--restore", nodes.path("b")});
    BOOST_REQUIRE_MESSAGE(restored.code == 0, restored.text);
    nodes[1].kill();
    nodes.set_clock(1, 0);
    for (std::size_t const id : {1U, 2U}) {
        nodes.start(id);
        c = nodes.connect(id);
        BOOST_REQUIRE(eventually([&] { return servers::say(c, {"GET", "any"}) == "thing"; }));
        check_lock(c);
        check_lifetimes(c);
    }
}

BOOST_AUTO_TEST_SUITE_END()
