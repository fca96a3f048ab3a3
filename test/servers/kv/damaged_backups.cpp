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
#include <system_error>
#include <vector>
#include "servers.hpp"

/// Backups when something is in their way: a damaged snapshot, a server that dies, a pipe, a
/// directory that must stay where it is.
BOOST_AUTO_TEST_SUITE(process_damaged_backups)

namespace {

using namespace process;
namespace fs = std::filesystem;

struct with_state : cluster {
    explicit with_state(std::size_t size = 1) : cluster{size} {
        start_all();
        client = connect(leader());
        std::string const value(1U << 20U, 'x');
        for (int i = 0; i < 4; ++i)
            BOOST_REQUIRE(client.call({"SET", "big" + std::to_string(i), value})->text == "OK");
    }
    ending ctl(std::vector<std::string> words) const {
        words.insert(words.begin(), {QUORATE_KV_CTL_BINARY, "--at", client_addresses()});
        return run(*this, std::move(words));
    }
    /// What a shell makes of this; `ctl` is kv_ctl with the addresses, and `kv` the server.
    ending shell(std::string const& line) const {
        return run(*this, {"/bin/bash", "-c",
                           "set -o pipefail; cd '" + path("") +
                               "'; ctl() { '" QUORATE_KV_CTL_BINARY "' --at " + client_addresses() +
                               " \"$@\"; }; kv() { '" QUORATE_KV_BINARY "' \"$@\"; }; " + line});
    }
    /// Changes a byte in the middle of each snapshot of this node.
    void damage_snapshots(std::size_t id) const {
        for (auto const& f : fs::directory_iterator{directory(id) + "/snapshots"})
            std::fstream{f.path(), std::ios::in | std::ios::out | std::ios::binary}
                .seekp(static_cast<std::streamoff>(f.file_size() / 2))
                .put('\x5A');
    }
    redis_connection client;
};
struct three_with_state : with_state {
    three_with_state() : with_state{3} {}
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_damaged_snapshot_is_no_end_of_a_backup, three_with_state) {
    for (std::size_t id = 1; id <= 3; ++id) {
        BOOST_REQUIRE(connect(id).call({"SAVE"})->text == "OK");
        damage_snapshots(id);
    }
    auto const said = ctl({"BACKUP", path("backup")});
    BOOST_TEST(said.code == 0, said.text);
    BOOST_TEST(ctl({"VERIFY", path("backup")}).code == 0);
    BOOST_TEST(logs().find("a new snapshot will replace it") != std::string::npos, logs());
}

// It is asked for chunk after chunk, and the disk changes some of them meanwhile.
BOOST_FIXTURE_TEST_CASE(damage_during_a_backup_begins_it_anew, with_state) {
    child slow{{QUORATE_KV_CTL_BINARY, "--at", client_addresses(), "--rate", "4", "BACKUP",
                path("backup")},
               path("slow")};
    std::error_code none;
    BOOST_REQUIRE(eventually([&] { return fs::exists(path("backup.part"), none); }));
    damage_snapshots(1);
    BOOST_TEST(slow.wait(std::chrono::seconds{60}).value_or(-1) == 0, slow.output());
    BOOST_TEST(ctl({"VERIFY", path("backup")}).code == 0);
}

BOOST_FIXTURE_TEST_CASE(another_server_goes_on_when_one_dies, three_with_state) {
    child slow{{QUORATE_KV_CTL_BINARY, "--at", client_addresses(), "--rate", "4", "BACKUP",
                path("backup")},
               path("slow")};
    std::error_code none;
    BOOST_REQUIRE(eventually([&] { return fs::exists(path("backup.part"), none); }));
    (*this)[leader() == 1 ? 2 : 1].kill();  // the follower that is asked first
    BOOST_TEST(slow.wait(std::chrono::seconds{60}).value_or(-1) == 0, slow.output());
    BOOST_TEST(ctl({"VERIFY", path("backup")}).code == 0);
}

BOOST_FIXTURE_TEST_CASE(a_backup_goes_through_pipes, with_state) {
    auto const packed = shell("ctl backup - | gzip -1 > packed && gunzip < packed | ctl verify -");
    BOOST_TEST(packed.code == 0, packed.text);
    BOOST_TEST(packed.says("intact: "), packed.text);
    // What a program prints besides must not stand in the backup.
    BOOST_TEST(shell("ctl --json backup - > piped 2>/dev/null && ctl verify piped").code == 0);
    auto const restored =
        shell("gunzip < packed | kv --id 9 --dir nine --peer " + peer_address(1) + " --restore -");
    BOOST_TEST(restored.code == 0, restored.text);
    auto const early = shell("ctl backup - | head -c 9 > /dev/null");
    BOOST_TEST(early.code == 1, early.text);
    BOOST_TEST(early.lines() == 1, early.text);
    BOOST_TEST(!fs::exists(path("-")));
}

BOOST_FIXTURE_TEST_CASE(a_place_that_cannot_have_a_backup_is_refused_in_a_line, with_state) {
    for (auto const* place : {"taken", "directory", "pipe", "missing/file", "''"}) {
        auto const said = shell(
            "rm -rf taken directory pipe; echo 1 > taken; mkdir directory; "
            "mkfifo pipe; ctl backup " +
            std::string{place});
        BOOST_TEST(said.code == 1, place);
        BOOST_TEST(said.lines() == 1, said.text);
        BOOST_TEST(file_text(path("taken")) == "1\n");
    }
}

// A file system begins there, as in a container, so no other directory can take its name.
BOOST_FIXTURE_TEST_CASE(a_directory_that_must_stay_is_filled, with_state) {
    BOOST_REQUIRE(ctl({"BACKUP", path("backup")}).code == 0);
    (*this)[1].kill();
    fs::remove_all(directory(1));
    fs::create_directories(directory(1) + "/lost+found");
    fs::create_directories(directory(1) + "/restoring/left by a crash");
    std::vector<std::string> const words{QUORATE_KV_BINARY, "--id",       "1",
                                         "--dir",           directory(1), "--peer",
                                         peer_address(1),   "--restore",  path("backup")};
    auto const restored = run(*this, words);
    BOOST_REQUIRE_MESSAGE(restored.code == 0, restored.text);
    BOOST_TEST(!fs::exists(directory(1) + "/restoring"));
    BOOST_TEST(run(*this, words).says("is not empty"));
    start(1);
    BOOST_REQUIRE_MESSAGE(eventually([&] { return leader() == 1; }), logs());
    BOOST_TEST(connect(1).call({"GET", "big3"})->text.size() == 1U << 20U);
}

BOOST_AUTO_TEST_SUITE_END()
