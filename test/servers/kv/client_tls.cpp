// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <filesystem>
#include <quorate/transports/tls_credentials.hpp>
#include <string>
#include <support/authority.hpp>
#include <support/tls_caller.hpp>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_client_tls)

namespace {

using namespace process;

/// A server whose clients must speak TLS. Connections of tests do, as long as it lives.
struct encrypted {
    explicit encrypted(bool wants_certificates = false) {
        make("server", "authority");
        make("client", "authority");
        auto files = path("authority/server.crt") + "," + path("authority/server.key");
        if (wants_certificates) files += "," + path("authority/authority.crt");
        nodes.options = {"--client-tls", files};
        redis_connection::how.authorities = path("authority/authority.crt");
        if (!wants_certificates) return;
        nodes.options.emplace_back("--trust-network");
        redis_connection::how.certificate = path("authority/client.crt");
        redis_connection::how.key = path("authority/client.key");
    }
    encrypted(encrypted const&) = delete;
    encrypted& operator=(encrypted const&) = delete;
    ~encrypted() { redis_connection::how = {}; }

    std::string path(std::string const& name) const { return nodes.path(name); }
    void make(std::string const& name, std::string const& authority,
              std::string const& days = "90") const {
        auto const made = run(nodes, {QUORATE_TEST_DIR "/../example/certificates", path(authority),
                                      name, "DNS:localhost,IP:127.0.0.1", days});
        BOOST_REQUIRE_MESSAGE(made.code == 0, made.text);
    }
    /// Another authority has made this file, too: it takes the place of ours.
    void replace(std::string const& name) const {
        BOOST_REQUIRE(
            std::filesystem::copy_file(path("other/" + name), path("authority/" + name),
                                       std::filesystem::copy_options::overwrite_existing));
    }
    ending redis_cli(std::vector<std::string> words) const {
        auto const address = nodes.client_address(1);
        std::vector<std::string> all{"/usr/bin/env",
                                     "redis-cli",
                                     "-p",
                                     address.substr(address.rfind(':') + 1),
                                     "--tls",
                                     "--cacert",
                                     path("authority/authority.crt")};
        all.insert(all.end(), words.begin(), words.end());
        return run(nodes, std::move(all));
    }
    bool connects() const {
        redis_connection c;
        return c.connect(nodes.client_address(1), std::chrono::seconds{20}) && c.call({"PING"});
    }

    cluster nodes{1};
};

}  // namespace

BOOST_AUTO_TEST_CASE(clients_come_through_tls_and_only_so) {
    encrypted e;
    e.nodes.start_all();
    auto c = e.nodes.connect(1);
    std::string const large(8U << 20U, 'x');
    BOOST_TEST(c.call({"SET", "k", large})->text == "OK");
    BOOST_TEST((c.call({"MGET", "k", "k"})->parts.back().text == large));
    for (int i = 0; i < 1000; ++i) BOOST_REQUIRE(c.send({"INCR", "n"}));
    for (int i = 1; i <= 1000; ++i) BOOST_REQUIRE(c.receive()->text == std::to_string(i));
    auto const members =
        run(e.nodes, {QUORATE_KV_CTL_BINARY, "--cacert", redis_connection::how.authorities,
                      "members", "--at", e.nodes.client_address(1)});
    BOOST_TEST(members.code == 0, members.text);
    if (e.redis_cli({"--version"}).says("redis-cli"))
        BOOST_TEST(e.redis_cli({"GET", "n"}).text == "1000\n");
    BOOST_TEST(c.call({"QUIT"})->text == "OK");
    BOOST_TEST(c.wait_closed());

    redis_connection::how = {};
    auto const forgotten =
        run(e.nodes, {QUORATE_KV_CTL_BINARY, "members", "--at", e.nodes.client_address(1)});
    BOOST_TEST(forgotten.says("needs TLS (--cacert)"), forgotten.text);
    redis_connection plain;
    BOOST_REQUIRE(plain.connect(e.nodes.client_address(1)));
    BOOST_TEST(plain.send({"GET", "n"}));
    BOOST_TEST(plain.wait_closed());
}

BOOST_AUTO_TEST_CASE(certificates_are_replaced_while_clients_are_connected) {
    encrypted e;
    e.nodes.start_all();
    auto before = e.nodes.connect(1);
    e.make("server", "other");
    e.replace("server.crt");
    e.nodes[1].signal(SIGHUP);  // the key is still the old one
    BOOST_TEST(eventually(
        [&] { return e.nodes.logs().find("nothing new is in use") != std::string::npos; }));
    BOOST_TEST(e.connects());
    e.replace("server.key");
    e.nodes[1].signal(SIGHUP);
    BOOST_TEST(eventually([&] { return !e.connects(); }));
    redis_connection::how.authorities = e.path("other/authority.crt");
    BOOST_TEST(e.connects());
    BOOST_TEST(before.call({"PING"})->text == "PONG");
}

// Somebody restarts a node at night. The cluster needs it, whatever clients say.
BOOST_AUTO_TEST_CASE(a_node_whose_certificate_for_clients_has_expired_starts_and_says_so) {
    encrypted e;
    e.make("server", "authority", "-1");
    e.nodes.start(1);
    auto const says = [&](char const* what) {
        return eventually([&] { return e.nodes.logs().find(what) != std::string::npos; });
    };
    BOOST_TEST(says("leader in term"));
    BOOST_TEST(says("--client-tls: this node's certificate 'CN = server'"));
    BOOST_TEST(!e.connects());
    e.make("server", "authority");
    e.nodes[1].signal(SIGHUP);
    BOOST_TEST(eventually([&] { return e.connects(); }), e.nodes.logs());
}

// The clock of the authority may be ahead.
BOOST_AUTO_TEST_CASE(a_certificate_is_used_once_it_is_valid) {
    tls_test::authority const ca;
    auto f = ca.make("server", "DNS:localhost,IP:127.0.0.1", 30);
    f.mutual = false;
    cluster nodes{1};
    nodes.options = {"--client-tls", f.certificate + "," + f.key};
    quorate::transports::tls_credentials anybody{f};
    BOOST_REQUIRE(!anybody.load());
    auto const shown = [&] {
        return tls_test::say_and_end(nodes.client_address(1), anybody.now(), "PING\r\n")
            .certificate;
    };
    ca.let_begin("server", 3);
    nodes.start(1);  // although nobody takes it yet
    BOOST_TEST(
        eventually([&] { return nodes.logs().find("is not valid before") != std::string::npos; }));
    BOOST_REQUIRE(
        eventually([&] { return nodes.logs().find("leader in term") != std::string::npos; }));
    std::string first;
    BOOST_REQUIRE(eventually([&] { return !(first = shown()).empty(); }));
    ca.make("server", "DNS:localhost,IP:127.0.0.1", 60);
    ca.let_begin("server", 4);
    nodes[1].signal(SIGHUP);
    BOOST_TEST(
        eventually([&] { return nodes.logs().find("once it becomes valid") != std::string::npos; }),
        nodes.logs());
    BOOST_TEST(shown() == first);
    BOOST_TEST(eventually([&] { return shown() != first; }));
}

// RFC 8446, 6.1, and as a client of a plain connection that closes its own direction.
BOOST_AUTO_TEST_CASE(who_says_at_once_that_nothing_more_comes_gets_all_replies) {
    encrypted e;
    e.nodes.start_all();
    quorate::transports::tls_credentials own{{e.path("authority/server.crt"),
                                              e.path("authority/server.key"),
                                              e.path("authority/authority.crt"), false}};
    BOOST_REQUIRE(!own.load());
    std::string requests;
    std::string replies;
    for (int i = 1; i <= 1500; ++i) {  // more than are taken at a time
        requests += "INCR n\r\n";
        replies += ":" + std::to_string(i) + "\r\n";
    }
    auto const got = tls_test::say_and_end(e.nodes.client_address(1), own.now(), requests);
    BOOST_TEST((got.text == replies));
    BOOST_TEST(got.are_ended);
}

// Without authorities it would let everybody in.
BOOST_AUTO_TEST_CASE(a_list_of_files_with_an_empty_name_is_refused) {
    encrypted e;
    auto const files = e.nodes.options.back();
    for (auto const& list : {files + ",", "," + files, files + ",,", std::string{","}}) {
        e.nodes.options.back() = list;
        auto const ended = run(e.nodes, e.nodes.command(1));
        BOOST_TEST(ended.code == 2, list);
        BOOST_TEST(ended.says("--client-tls: give CERTIFICATE,KEY or"), ended.text);
    }
}

// So a key that was stolen is of no more use, as between nodes.
BOOST_AUTO_TEST_CASE(a_client_is_out_when_its_authority_is_removed) {
    encrypted e{true};
    e.nodes.start_all();
    auto c = e.nodes.connect(1);
    BOOST_TEST(c.call({"PING"})->text == "PONG");
    e.make("client", "other");
    e.replace("authority.crt");
    e.nodes[1].signal(SIGHUP);
    BOOST_TEST(c.wait_closed());
}

BOOST_AUTO_TEST_CASE(a_stranger_has_no_certificate_and_costs_little) {
    encrypted e{true};
    e.nodes.options.insert(e.nodes.options.end(), {"--maxclients", "100"});
    e.nodes.start_all();
    BOOST_TEST(e.connects());
    auto const trusted = redis_connection::how;
    auto const forgotten = run(e.nodes, {QUORATE_KV_CTL_BINARY, "--cacert", trusted.authorities,
                                         "members", "--at", e.nodes.client_address(1)});
    BOOST_TEST(forgotten.says("needs a client certificate"), forgotten.text);
    // Only now: kv_ctl has tried for seconds, and a sanitizer keeps what the server freed then.
    auto const before = resident_kilobytes(e.nodes[1].pid());
    redis_connection::how = {};
    redis_connection::how.authorities = trusted.authorities;
    BOOST_TEST(!e.connects());
    redis_connection::how = {};
    std::vector<redis_connection> silent(150);
    for (auto& s : silent) {
        BOOST_REQUIRE(s.connect(e.nodes.client_address(1)));
        s.send_raw(std::string("\x16\x03\x01\x3f\xff", 5));  // the head of a long record
    }
    redis_connection::how = trusted;
    BOOST_TEST(eventually([&] { return e.connects(); }));
    BOOST_TEST(resident_kilobytes(e.nodes[1].pid()) < before + 20'000);
}

BOOST_AUTO_TEST_SUITE_END()
