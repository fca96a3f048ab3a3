// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// kv's admin port, and the addresses that kv announces.
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_kv_admin)

namespace {

using namespace process;

bool contains(std::string const& text, std::string const& part) {
    return text.find(part) != std::string::npos;
}

/// The whole response to a GET; empty if the port does not answer.
std::string get(std::string const& port, std::string const& path,
                std::string const& fields = "Host: 127.0.0.1\r\n") {
    redis_connection c;
    std::string answer;
    if (c.connect("127.0.0.1:" + port, std::chrono::seconds{20}) &&
        c.send_raw("GET " + path + " HTTP/1.1\r\nConnection: close\r\n" + fields + "\r\n"))
        c.wait_closed(&answer);
    return answer;
}
std::string status_of(std::string const& response) {
    return response.size() < 12 ? response : response.substr(9, 3);
}

void write_secret(std::string const& path, std::string const& text) {
    std::ofstream{path} << text;
    std::filesystem::permissions(path, std::filesystem::perms::owner_all);
}

/// Starts node 1 with more flags, which must make it exit.
ending run_with(cluster const& c, std::vector<std::string> const& flags) {
    auto words = c.command(1);
    words.insert(words.end(), flags.begin(), flags.end());
    return run(c, words);
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_admin_port_answers_and_the_metrics_port_gains_no_route) {
    for (auto const& program : kv_programs()) {
        cluster c{1};
        kv_client::free_ports const free{2};
        auto const admin = std::to_string(free[0]);
        auto const metrics = std::to_string(free[1]);
        c.server = program;
        c.options = {"--admin", admin, "--metrics", metrics, "--host", "one", "--host", "two"};
        c.start_all();

        auto const members = get(admin, "/v1/members");
        BOOST_TEST(status_of(members) == "200", members);
        BOOST_TEST(contains(members, '"' + c.client_address(1) + '"'), members);
        BOOST_TEST(contains(members, "\"127.0.0.1:" + admin + '"'), members);
        for (auto const& port : {admin, metrics}) {
            auto const scrape = get(port, "/metrics");
            BOOST_TEST(contains(scrape, "\nquorate_kv_clients "), scrape);
            BOOST_TEST(contains(scrape, "\nquorate_elections_won_total"), scrape);
        }
        BOOST_TEST(status_of(get(admin, "/v1/status", "Host: one\r\n")) == "200");
        BOOST_TEST(status_of(get(admin, "/v1/status", "Host: two\r\n")) == "200");
        BOOST_TEST(status_of(get(admin, "/v1/status", "Host: three\r\n")) == "403");
        for (auto const* path : {"/v1/members", "/v1/status", "/"})
            BOOST_TEST(status_of(get(metrics, path)) == "404", path);

        c[1].signal(SIGTERM);
        BOOST_TEST(c[1].wait().value_or(-1) == 0, c.logs());
        BOOST_TEST(contains(c[1].output(), "kv: admin at http://127.0.0.1:" + admin + "/\n"));
    }
}

BOOST_AUTO_TEST_CASE(a_peer_learns_the_announced_addresses) {
    cluster c{2};
    kv_client::free_ports const free{1};
    auto const admin = std::to_string(free[0]);
    c.options = {"--admin", admin};
    c.start(1);
    c.options = {"--advertise-client", "kv2.example:6379",  "--admin",
                 "127.0.0.1:0",        "--advertise-admin", "kv2.example:80"};
    c.start(2);
    auto const has_both = [&] {
        auto const members = get(admin, "/v1/members");
        return contains(members, "\"kv2.example:6379\"") && contains(members, "\"kv2.example:80\"");
    };
    BOOST_TEST(eventually(has_both), c.logs());
}

BOOST_AUTO_TEST_CASE(an_unprotected_admin_port_is_refused) {
    cluster const c{1};
    auto const open = run_with(c, {"--admin", "0.0.0.0:0"});
    BOOST_TEST(open.code == 1);
    BOOST_TEST(open.lines() == 1, open.text);
    BOOST_TEST(open.says("give --admin-tls and --access, or --trust-network"), open.text);

    auto const users = run_with(c, {"--admin", "0", "--users", c.path("users")});
    BOOST_TEST(users.code == 2);
    BOOST_TEST(users.lines() == 1, users.text);
    BOOST_TEST(users.says("give --access FILE"), users.text);

    auto const missing =
        run_with(c, {"--admin", "0", "--access", c.path("missing"), "--trust-network"});
    BOOST_TEST(missing.code == 1);
    BOOST_TEST(missing.says(c.path("missing")), missing.text);
    BOOST_TEST(!std::filesystem::exists(c.directory(1)));
}

// (rule: open-ports-need-consent)
BOOST_AUTO_TEST_CASE(unprotected_client_and_peer_ports_are_refused) {
    cluster const c{1};
    write_secret(c.path("users"),
                 "ann read " + std::string{"$6$salt$"} + std::string(86, 'a') + "\n");
    using words = std::vector<std::string>;
    auto const peer = c.peer_address(1);
    for (auto const& [flags, remedy] :
         {std::pair{words{"--client", "0.0.0.0:0"}, "pass --client-tls and --users"},
          {words{"--peer", "0.0.0.0" + peer.substr(peer.rfind(':'))}, "pass --peer-tls"},
          {words{"--users", c.path("users")}, "bypass --users"}}) {
        auto const refused = run_with(c, flags);
        BOOST_TEST((refused.code == 1 && refused.says(remedy)), refused.text);
    }
    BOOST_TEST(!std::filesystem::exists(c.directory(1)));
}

BOOST_AUTO_TEST_CASE(sighup_revokes_a_token) {
    cluster c{1};
    kv_client::free_ports const free{1};
    auto const admin = std::to_string(free[0]);
    std::string const first(64, 'a');
    std::string const second(64, 'b');
    auto const status_for = [&](std::string const& token) {
        auto const fields = "Host: 127.0.0.1\r\nAuthorization: Bearer " + token + "\r\n";
        return status_of(get(admin, "/v1/members", fields));
    };
    write_secret(c.path("access"), "ann read token " + first + "\n");
    c.options = {"--admin", admin, "--access", c.path("access"), "--trust-network"};
    c.start_all();
    BOOST_TEST(status_of(get(admin, "/v1/members")) == "401");
    BOOST_TEST(status_for(first) == "200");

    write_secret(c.path("access"), "ann read token " + first + "\ndamaged\n");
    c[1].signal(SIGHUP);
    BOOST_TEST(eventually([&] { return contains(c[1].output(), "nothing new is in use"); }));
    BOOST_TEST(status_for(first) == "200");

    write_secret(c.path("access"), "ann read token " + second + "\n");
    c[1].signal(SIGHUP);
    BOOST_TEST(eventually([&] { return status_for(first) == "401"; }), c.logs());
    BOOST_TEST(status_for(second) == "200");
}

BOOST_AUTO_TEST_SUITE_END()
