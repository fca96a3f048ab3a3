// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// How kv_ctl is called, and what it says of servers that it does not reach. (membership.cpp has
// what it does.)
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <quorate/version.hpp>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_kv_ctl)

using namespace process;

BOOST_AUTO_TEST_CASE(options_stand_anywhere_and_programs_read_the_answer) {
    cluster c{1};
    c.start_all();
    auto const at = "--at=" + c.client_address(1);
    auto const said = run(c, {QUORATE_KV_CTL_BINARY, "members", "--json", at, "--wait", "9"});
    BOOST_TEST(said.code == 0);
    BOOST_TEST(said.text.starts_with("{\"system\":\"majority of (1)\""), said.text);
    BOOST_TEST(said.says("\"address\":\"" + c.peer_address(1) + "\""), said.text);
    auto const refused = run(c, {QUORATE_KV_CTL_BINARY, at, "remove", "7", "--json"});
    BOOST_TEST(refused.code == 1);
    BOOST_TEST(refused.text.starts_with("{\"error\":\"node 7 is not a member"), refused.text);
    BOOST_TEST(run(c, {QUORATE_KV_CTL_BINARY, at, "autopilot"}).says("runs no autopilot"));
    BOOST_TEST(run(c, {QUORATE_KV_CTL_BINARY, "--version"}).says("kv_ctl " QUORATE_VERSION_STRING));
}

#ifdef __linux__  // other systems do not tell the round trip of a connection
BOOST_AUTO_TEST_CASE(advice_rests_on_measured_round_trips_and_can_be_followed) {
    cluster c{3};
    c.start_all();
    auto const ctl = [&](std::vector<std::string> words) {
        words.insert(words.begin(), {QUORATE_KV_CTL_BINARY, "--at", c.client_addresses()});
        return run(c, std::move(words));
    };
    // The followers may not have connected to each other yet.
    BOOST_REQUIRE(eventually([&] { return ctl({"advise"}).code == 0; }));
    auto const kept = ctl({"advise", "zone", "left", "1,2", "clients", "3"});
    BOOST_TEST(kept.says("round trip from 3"), kept.text);
    BOOST_TEST(kept.says("Keep the quorum system"), kept.text);
    BOOST_TEST(kept.says("without left"), kept.text);

    BOOST_REQUIRE(ctl({"system", "all of (1,2,3)"}).code == 0);
    auto const changed = ctl({"advise", "survive", "1", "nodes"});
    BOOST_TEST(changed.says("it does not meet the requirements"), changed.text);
    BOOST_TEST(changed.says("  system 'majority of (1,2,3)'\n"), changed.text);
    BOOST_TEST(ctl({"members"}).says("quorum system: 3 of (1, 2, 3)"));  // advice changes nothing
    BOOST_TEST(ctl({"system", "2 of (1, 2, 3)"}).code == 0);
    BOOST_TEST(ctl({"advise", "survive", "1", "nodes"}).says("Keep the quorum system"));

    BOOST_TEST(ctl({"advise", "survive", "2", "nodes"}).code == 1);
    BOOST_TEST(ctl({"advise", "survive"}).code == 2);
    auto const alone =
        run(c, {QUORATE_KV_CTL_BINARY, "advise", "--at", c.client_address(c.leader())});
    BOOST_TEST(alone.code == 1);
    BOOST_TEST(alone.says("no round trip is known between the nodes"), alone.text);
}
#endif

// One of them may have lost its disk and begun a cluster of its own (Z79).
BOOST_AUTO_TEST_CASE(servers_of_different_clusters_are_not_taken_for_one) {
    cluster one{1};
    cluster other{1};
    one.start_all();
    other.start_all();
    auto const both = one.client_address(1) + "," + other.client_address(1);
    auto const e = run(one, {QUORATE_KV_CTL_BINARY, "members", "--at", both});
    BOOST_TEST(e.code == 1);
    BOOST_TEST(e.says("belong to different clusters"), e.text);
}

BOOST_AUTO_TEST_CASE(a_server_that_is_silent_is_told_from_none_and_from_another_one) {
    namespace asio = boost::asio;
    cluster const c{1};  // its server does not run
    asio::io_context network;
    asio::ip::tcp::endpoint const any{asio::ip::address_v4::loopback(), 0};
    asio::ip::tcp::acceptor const silent{network, any};  // the system connects, and nobody reads
    asio::ip::tcp::acceptor other{network, any};
    std::function<void()> const greet = [&] {
        other.async_accept([&](boost::system::error_code ec, asio::ip::tcp::socket client) {
            if (ec) return;
            asio::write(client, asio::buffer(std::string_view{"SSH-2.0-x\r\n"}), ec);
            greet();
        });
    };
    greet();
    std::thread greeter{[&] { network.run(); }};
    auto const address = [](auto const& at) {
        return "127.0.0.1:" + std::to_string(at.local_endpoint().port());
    };
    auto const all = c.client_address(1) + "," + address(silent) + "," + address(other);
    auto const e = run(c, {QUORATE_KV_CTL_BINARY, "remove", "1", "--at", all, "--wait", "1"});
    network.stop();
    greeter.join();
    BOOST_TEST(e.code == 1);
    BOOST_TEST(e.says(c.client_address(1) + " refuses the connection"), e.text);
    BOOST_TEST(e.says(address(silent) + " did not answer"), e.text);
    BOOST_TEST(e.says(address(other) + " is not a kv server"), e.text);
}

// "localhost" is two addresses, and a server listens at one of them. Another address of a name may
// be that of a machine which is down.
BOOST_AUTO_TEST_CASE(each_address_of_a_name_gets_its_turn) {
    namespace asio = boost::asio;
    cluster c{1};
    c.start_all();
    auto const port = c.client_address(1).substr(std::string_view{"127.0.0.1:"}.size());
    // A port whose queue is full answers nobody, as a machine that is down.
    asio::io_context network;
    asio::ip::tcp::acceptor full{network};
    asio::ip::tcp::endpoint const dead{asio::ip::make_address("127.0.0.4"),
                                       static_cast<std::uint16_t>(std::stoi(port))};
    full.open(dead.protocol());
    full.bind(dead);
    full.listen(0);
    asio::ip::tcp::socket first{network};
    first.connect(dead);
    // The loader takes a blank for the end of a name.
    std::filesystem::create_symlink(QUORATE_PRELOADED_BINARY, c.path("preloaded.so"));
    auto const preload = "LD_PRELOAD=" + c.path("preloaded.so");
    for (std::string const names : {"v6.1.test", "3.1.test", "4.1.test", "1.4.test"}) {
        auto const e = run(c, {"/usr/bin/env", preload, QUORATE_KV_CTL_BINARY, "members", "--at",
                               names + ":" + port});
        BOOST_TEST(e.code == 0, names + ": " + e.text);
    }
    auto const e = run(c, {"/usr/bin/env", preload, QUORATE_KV_CTL_BINARY, "members", "--at",
                           "v6.3.test:" + port});
    BOOST_TEST(e.says("v6.3.test:" + port + " refuses the connection"), e.text);
}

// Whoever reads "in time" would wait longer the next time.
BOOST_AUTO_TEST_CASE(a_server_that_dies_over_a_command_is_told_from_a_slow_one) {
    namespace asio = boost::asio;
    cluster const c{1};  // its server does not run
    asio::io_context network;
    asio::ip::tcp::acceptor dying{network, {asio::ip::address_v4::loopback(), 0}};
    constexpr std::string_view info =
        "\r\nserver_name:quorate-kv\r\nid:1\r\nrole:leader\r\nstate:running\r\nterm:1\r\n";
    std::thread server{[&] {
        for (std::string asked; asked.find("REMOVE") == std::string::npos;) {
            auto client = dying.accept();
            asked.resize(1000);
            asked.resize(client.read_some(asio::buffer(asked)));
            if (asked.find("INFO") == std::string::npos) break;
            asio::write(client, asio::buffer("$" + std::to_string(info.size()) + "\r\n" +
                                             std::string{info} + "\r\n"));
        }
    }};
    auto const at = "127.0.0.1:" + std::to_string(dying.local_endpoint().port());
    auto const e = run(c, {QUORATE_KV_CTL_BINARY, "remove", "2", "--at", at});
    server.join();
    BOOST_TEST(e.code == 3);
    BOOST_TEST(e.says(at + " was killed, or closed the connection, before it answered"), e.text);
}

// Documents and chats make one dash of two.
BOOST_AUTO_TEST_CASE(an_error_names_the_character_that_nobody_sees) {
    cluster const c{1};
    auto const ctl = [&](std::vector<std::string> words) {
        words.insert(words.begin(), QUORATE_KV_CTL_BINARY);
        return run(c, std::move(words));
    };
    for (auto const& [words, name] : std::vector<std::pair<std::vector<std::string>, std::string>>{
             {{"\u2013at", "h:1", "members"}, "an en dash, not -"},
             {{"--at", "\u201Ch:1\u201D", "members"}, "a typographic quote"},
             {{"--at", "h:1", "members\u00A0"}, "a no-break space"}}) {
        auto const e = ctl(words);
        BOOST_TEST(e.code == 2);
        BOOST_TEST(e.says(name), e.text);
    }
    auto const e = ctl({"--at", "h:1", "--cacert", c.path("none"), "members"});
    BOOST_TEST(e.code == 2);
    BOOST_TEST(e.says("--cacert " + c.path("none") + ": "), e.text);
}

BOOST_AUTO_TEST_SUITE_END()
