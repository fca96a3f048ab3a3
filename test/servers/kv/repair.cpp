// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>
#include "servers.hpp"

/// A server whose disk has lost a part of the log.
BOOST_AUTO_TEST_SUITE(process_repair)

using namespace process;

namespace {

std::vector<std::filesystem::path> files(std::string const& directory, std::string const& suffix) {
    std::vector<std::filesystem::path> all;
    for (auto const& each : std::filesystem::directory_iterator{directory})
        if (each.path().string().ends_with(suffix)) all.push_back(each.path());
    std::ranges::sort(all);
    return all;
}

void flip_a_bit(std::filesystem::path const& path) {
    std::fstream file{path, std::ios::in | std::ios::out | std::ios::binary};
    file.seekg(100'000);
    auto const byte = static_cast<char>(file.get() ^ 1);
    file.seekp(100'000);
    file.put(byte);
}

}  // namespace

// doc/repair.md
BOOST_AUTO_TEST_CASE(a_server_gets_back_from_the_others_what_its_disk_has_lost) {
    cluster nodes{3};
    nodes.start_all();
    auto const write = [&](int from) {
        auto client = nodes.connect(1);
        for (int i = from; i < from + 50; ++i)
            BOOST_REQUIRE(
                client.call({"SET", "k" + std::to_string(i), std::string(10'000, 'x')})->type ==
                '+');
    };
    write(0);
    auto const restart = [&] {
        nodes[2].kill();
        nodes.start(2);
        static_cast<void>(nodes.connect(2));
    };
    restart();  // another segment begins
    write(50);
    nodes[2].kill();
    auto const directory = nodes.directory(2);
    BOOST_REQUIRE(files(directory, ".wal").size() >= 2U);
    flip_a_bit(files(directory, ".wal").front());
    nodes.start(2);
    auto const said = [&](std::string const& what) {
        return [&nodes, what] { return nodes[2].output().find(what) != std::string::npos; };
    };
    BOOST_REQUIRE_MESSAGE(eventually(said("has recovered the log entries")), nodes.logs());
    BOOST_TEST(
        said("damaged on disk after it was synced, as a later segment shows (see doc/repair.md); "
             "this node will fetch "
             "the lost entries from the other members")());
    auto client = nodes.connect(2);
    for (auto const* key : {"k0", "k49", "k99"})
        BOOST_TEST(client.call({"GET", key})->text.size() == 10'000U);
    // The next start is an ordinary one, and nothing is left of the repair.
    BOOST_TEST(eventually([&] { return files(directory, ".damaged").empty(); }));
    restart();
    BOOST_TEST(eventually([&] { return nodes.field(2, "role") == "follower"; }), nodes.logs());
}

BOOST_AUTO_TEST_SUITE_END()
