// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/data/monomorphic.hpp>
#include <boost/test/data/test_case.hpp>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <sstream>
#include <string>
#include "servers.hpp"

/// What released programs have stored opens whole. test/data/released has it, by the commits of
/// those programs, and beside it each key with its value.
BOOST_AUTO_TEST_SUITE(process_released)

namespace {

using namespace process;

std::string const released = QUORATE_TEST_DIR "/data/released/";

/// One server that starts from what a release has stored.
struct heir : cluster {
    explicit heir(std::string const& commit) : cluster{1}, stored{released + commit + "/kv-1"} {}

    void copy_directory() const {
        std::filesystem::copy(stored, directory(1), std::filesystem::copy_options::recursive);
    }
    void restore_backup() const {
        auto const said = run(*this, {QUORATE_KV_BINARY, "--id", "1", "--dir", directory(1),
                                      "--peer", peer_address(1), "--restore", stored + ".backup"});
        BOOST_REQUIRE_MESSAGE(said.code == 0, said.text);
    }
    void restart() {
        (*this)[1].kill();
        start(1);
        BOOST_REQUIRE_MESSAGE(eventually([&] { return field(1, "role") == "leader"; }), logs());
    }
    /// Starts the server, which must hold exactly the listed keys.
    void check_keys() {
        restart();
        auto client = connect(1);
        std::istringstream lines{file_text(stored + ".expected")};
        std::size_t keys = 0;
        for (std::string line; std::getline(lines, line); ++keys) {
            auto const tab = line.find('\t');
            auto const value = client.call({"GET", line.substr(0, tab)});
            BOOST_TEST((value && value->text == line.substr(tab + 1)), line);
        }
        BOOST_TEST(keys >= 152U);  // the shortest list
        BOOST_TEST(client.call({"DBSIZE"})->text == std::to_string(keys));
    }
    /// The session of 7067f30f has used the numbers 1 to 4, each for an increment of `visits`.
    void check_session() {
        auto session = file_text(stored + ".session");
        session.erase(session.find('\n'));
        auto const once = [&](char const* number) {
            return connect(1).call({"ONCE", session, number, "INCR", "visits"}).value();
        };
        auto const visits = [&] { return connect(1).call({"GET", "visits"}).value().text; };
        BOOST_TEST(once("4").text == "4");
        BOOST_TEST(once("3").is_error("PASSED"));
        BOOST_TEST(visits() == "4");
        BOOST_TEST(once("5").text == "5");
        restart();
        BOOST_TEST(once("5").text == "5");
        BOOST_TEST(visits() == "5");
        // Below the level of sessions, the server would refuse to open another one.
        auto const another = connect(1).call({"SESSION"}).value();
        BOOST_TEST(another.type != '-', another.text);
        BOOST_TEST(another.text != session);
    }

    std::string stored;
};

}  // namespace

BOOST_DATA_TEST_CASE(a_data_directory_opens_whole_and_goes_on,
                     boost::unit_test::data::make({"2dab5b9", "9c4148f"}), commit) {
    heir node{commit};
    node.copy_directory();
    node.check_keys();
    BOOST_TEST(node.connect(1).call({"INCR", "counter"})->text == "2");
    node.restart();
    BOOST_TEST(node.connect(1).call({"DECR", "counter"})->text == "1");
    node.check_keys();
}

BOOST_AUTO_TEST_CASE(a_backup_of_9c4148f_restores_whole) {
    heir node{"9c4148f"};
    node.restore_backup();
    node.check_keys();
}

BOOST_DATA_TEST_CASE(a_directory_of_7067f30f_opens_from_each_snapshot_with_its_session,
                     boost::unit_test::data::make({"183", "130"}), snapshot) {
    heir node{"7067f30f"};
    node.copy_directory();
    if (snapshot == std::string{"130"}) {
        auto const newest = node.directory(1) + "/snapshots/2-183-5252-1-3395439513.snp";
        BOOST_REQUIRE(std::filesystem::remove(newest));
    }
    node.check_keys();
    BOOST_TEST(node.field(1, "snapshot_index") == snapshot);
    BOOST_TEST(node.field(1, "log_begins_behind") == "130");
    node.check_session();
}

BOOST_AUTO_TEST_CASE(a_backup_of_7067f30f_restores_whole_with_its_session) {
    heir node{"7067f30f"};
    node.restore_backup();
    node.check_keys();
    BOOST_TEST(183U < std::stoull(node.field(1, "snapshot_index")));  // a restore skips indexes
    node.check_session();
}

BOOST_AUTO_TEST_SUITE_END()
