// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <pty.h>
#include <sys/wait.h>
#include <termios.h>
#include <unistd.h>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <filesystem>
#include <fstream>
#include <programs/kv/password_hash.hpp>
#include <string>
#include <support/authority.hpp>
#include <utility>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_users)

namespace {

using namespace process;

constexpr char const* no_auth = "NOAUTH Authentication required.";
constexpr char const* wrong_pass = "WRONGPASS invalid username-password pair or user is disabled.";

/// Connections of tests log in like this, as long as it lives.
struct logged_in {
    logged_in(std::string user, std::string password) {
        redis_connection::how.user = std::move(user);
        redis_connection::how.password = std::move(password);
    }
    logged_in(logged_in const&) = delete;
    logged_in& operator=(logged_in const&) = delete;
    ~logged_in() { redis_connection::how = {}; }
};

/// Servers with users: each has the password "of NAME".
struct guarded {
    explicit guarded(std::size_t size = 1, std::vector<std::string> options = {}) : nodes{size} {
        write_users({"default write", "boss admin", "eye read"});
        nodes.options = std::move(options);
        nodes.options.insert(nodes.options.end(), {"--users", file, "--trust-network"});
        nodes.start_all();
    }

    std::string line_of(std::string const& user) const {
        auto const name = user.substr(0, user.find(' '));
        auto const made = run(
            nodes,
            {"/bin/sh", "-c", "echo 'of " + name + "' | '" QUORATE_KV_CTL_BINARY "' user " + user});
        BOOST_REQUIRE_MESSAGE(made.code == 0 && made.lines() == 1, made.text);
        return made.text;
    }
    void write_users(std::vector<std::string> const& users) {
        using std::filesystem::perms;
        std::string text{"# name right hash\n"};
        for (auto const& u : users) text += line_of(u);
        std::ofstream{file} << text;
        std::filesystem::permissions(file, perms::owner_read | perms::owner_write);
    }
    redis_connection stranger() const {
        auto const as = std::exchange(redis_connection::how, {});
        auto c = nodes.connect(1);
        redis_connection::how = as;
        return c;
    }
    std::string port() const {
        auto const address = nodes.client_address(1);
        return address.substr(address.rfind(':') + 1);
    }

    logged_in const as_boss{"boss", "of boss"};
    cluster nodes;
    std::string file = nodes.path("users");
};

std::string say(redis_connection& c, std::vector<std::string> const& words) {
    auto const r = c.call(words);
    return r ? r->text : "nothing";
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_user_may_do_what_its_right_says) {
    guarded g;
    auto c = g.stranger();
    BOOST_TEST(say(c, {"AUTH", "wrong"}) == wrong_pass);
    BOOST_TEST(say(c, {"AUTH", "nobody", "of nobody"}) == wrong_pass);
    BOOST_TEST(say(c, {"PING"}) == no_auth);
    BOOST_TEST(say(c, {"AUTH", "of default"}) == "OK");
    BOOST_TEST(say(c, {"SET", "k", "v"}) == "OK");
    BOOST_TEST(say(c, {"CLUSTER.MEMBERS"}) ==
               "NOPERM User default has no permissions to run the 'cluster.members' command");
    BOOST_TEST(say(c, {"SHUTDOWN"}) ==
               "NOPERM User default has no permissions to run the 'shutdown' command");
    BOOST_TEST(say(c, {"AUTH", "eye", "of eye"}) == "OK");
    BOOST_TEST(say(c, {"GET", "k"}) == "v");
    BOOST_TEST(say(c, {"SET", "k", "w"}) ==
               "NOPERM User eye has no permissions to run the 'set' command");
    // Who fails stays who it is.
    BOOST_TEST(say(c, {"AUTH", "boss", "of eye"}) == wrong_pass);
    BOOST_TEST(say(c, {"GET", "k"}) == "v");

    // Clients begin with this, and send the next request behind it.
    auto other = g.stranger();
    BOOST_TEST(say(other, {"HELLO", "3"}).starts_with("NOAUTH HELLO must be called with"));
    BOOST_TEST(other.send({"HELLO", "3", "SETNAME", "me", "AUTH", "boss", "of boss"}));
    BOOST_TEST(other.send({"CLIENT", "GETNAME"}));
    BOOST_TEST(other.receive()->type == '%');
    BOOST_TEST(other.receive()->text == "me");
    BOOST_TEST(say(other, {"CLUSTER.MEMBERS"}).find("majority of (1)") != std::string::npos);

    auto const members =
        run(g.nodes, {"/usr/bin/env", "REDISCLI_AUTH=of boss", QUORATE_KV_CTL_BINARY, "--user",
                      "boss", "members", "--at", g.nodes.client_address(1)});
    BOOST_TEST(members.code == 0, members.text);
    auto const refused =
        run(g.nodes, {QUORATE_KV_CTL_BINARY, "members", "--at", g.nodes.client_address(1)});
    BOOST_TEST(refused.says("needs a password"), refused.text);
    if (!run(g.nodes, {"/usr/bin/env", "redis-cli", "--version"}).says("redis-cli")) return;
    auto const cli = run(g.nodes, {"/usr/bin/env", "REDISCLI_AUTH=of eye", "redis-cli", "-p",
                                   g.port(), "--user", "eye", "GET", "k"});
    BOOST_TEST(cli.text == "v\n");
}

// What hurt a server without users once, now by somebody who has no password.
BOOST_AUTO_TEST_CASE(a_stranger_changes_nothing_learns_nothing_and_stops_nothing) {
    guarded g{1, {"--maxclients", "20"}};
    auto boss = g.nodes.connect(1);
    BOOST_TEST(say(boss, {"SET", "secret", "hidden"}) == "OK");
    auto const before = resident_kilobytes(g.nodes[1].pid());
    {
        auto c = g.stranger();
        for (std::string const word :
             {"PING", "INFO", "DBSIZE", "ROLE", "COMMAND", "SAVE", "BGSAVE", "LASTSAVE", "SHUTDOWN",
              "CLUSTER.MEMBERS", "CLUSTER.BACKUP", "CLUSTER.TRANSFER"})
            BOOST_TEST(say(c, {word}) == no_auth, word);
        BOOST_TEST(say(c, {"GET", "secret"}) == no_auth);
        BOOST_TEST(say(c, {"SET", "secret", "x"}) == no_auth);
        BOOST_TEST(say(c, {"CLUSTER.REMOVE", "1", "FORCE"}) == no_auth);
    }
    {
        auto c = g.stranger();
        BOOST_TEST(say(c, {"SET", "secret", std::string(5000, 'x')}) ==
                   "ERR Protocol error: unauthenticated bulk length");
        BOOST_TEST(c.wait_closed());
    }
    {
        // Z82: each small request wants a large reply.
        auto c = g.stranger();
        std::string requests;
        for (int i = 0; i < 9000; ++i) requests += "GET secret\r\n";
        BOOST_TEST(c.send_raw(requests));
        for (int i = 0; i < 9000; ++i) BOOST_REQUIRE(c.receive()->text == no_auth);
    }
    // Z71, Z78: they take all places, and say that they want to log in.
    std::vector<redis_connection> strangers;
    for (int i = 0; i < 30; ++i) {
        strangers.push_back(g.stranger());
        strangers.back().send({"AUTH", "eye", "guess " + std::to_string(i)});
    }
    BOOST_TEST(say(boss, {"GET", "secret"}) == "hidden");
    redis_connection another;
    BOOST_TEST(eventually([&] { return another.connect(g.nodes.client_address(1)); }));
    BOOST_TEST(say(another, {"GET", "secret"}) == "hidden");
    BOOST_TEST(resident_kilobytes(g.nodes[1].pid()) < before + 40'000);
}

BOOST_AUTO_TEST_CASE(who_is_taken_from_the_file_is_out_at_once) {
    tls_test::authority const ca;
    auto const f = ca.of_node(1, 30);
    guarded g{1, {"--peer-tls", f.certificate + "," + f.key + "," + f.authorities}};
    auto const expires = [&] { return g.nodes.field(1, "certificate_expires"); };
    auto const soon = expires();
    redis_connection eye = g.stranger();
    auto boss = g.nodes.connect(1);
    BOOST_TEST(say(eye, {"AUTH", "eye", "of eye"}) == "OK");
    std::ofstream{g.file, std::ios::app} << "broken\n";
    ca.of_node(1, 60);
    g.nodes[1].signal(SIGHUP);
    BOOST_TEST(eventually(
        [&] { return g.nodes.logs().find("nothing new is in use") != std::string::npos; }));
    BOOST_TEST(say(eye, {"PING"}) == "PONG");
    BOOST_TEST(
        eventually([&] { return expires() > soon; }));  // the certificate is read all the same

    // The line of the other stays as it is.
    std::string kept;
    std::ifstream in{g.file};
    for (std::string line; std::getline(in, line);)
        if (line.starts_with("boss")) kept = line + "\n";
    std::ofstream{g.file} << kept << "broken\n";  // a mistake does not keep a password alive
    g.nodes[1].signal(SIGHUP);
    BOOST_TEST(eye.wait_closed());
    BOOST_TEST(say(boss, {"PING"}) == "PONG");
    BOOST_TEST(say(boss, {"AUTH", "eye", "of eye"}) == wrong_pass);
    std::ofstream{g.file} << g.line_of("eye read");
    g.nodes[1].signal(SIGHUP);
    BOOST_TEST(boss.wait_closed());
    eye = g.stranger();
    BOOST_TEST(say(eye, {"AUTH", "eye", "of eye"}) == "OK");

    std::filesystem::permissions(g.file, std::filesystem::perms::others_read,
                                 std::filesystem::perm_options::add);
    g.nodes[1].signal(SIGTERM);
    BOOST_TEST(g.nodes[1].wait().value_or(-1) == 0);
    g.nodes.start(1);
    BOOST_TEST(g.nodes[1].wait().value_or(-1) == 1);
    BOOST_TEST(g.nodes.logs().find("chmod 600") != std::string::npos);
}

// Passwords are replaced while clients go on. The file comes as Windows saves it and Kubernetes
// mounts it.
BOOST_AUTO_TEST_CASE(a_new_password_counts_beside_the_old_one_until_that_is_taken_out) {
    guarded g;
    auto const old_line = g.line_of("default write");
    auto const made = run(
        g.nodes, {"/bin/sh", "-c", "echo new | '" QUORATE_KV_CTL_BINARY "' user default write"});
    auto const write = [&](std::string text) {
        for (auto at = text.find('\n'); at != text.npos; at = text.find('\n', at + 2))
            text.replace(at, 1, "\r\n");
        std::ofstream{g.file} << "\uFEFF" << text << "\r\n";
        g.nodes[1].signal(SIGHUP);
    };
    using std::filesystem::perms;
    std::filesystem::permissions(g.file,
                                 perms::owner_read | perms::owner_write | perms::group_read);
    write(old_line + made.text);
    auto late = g.stranger();
    auto early = g.stranger();
    BOOST_TEST(eventually([&] { return say(early, {"AUTH", "new"}) == "OK"; }), g.nodes.logs());
    BOOST_TEST(say(late, {"AUTH", "of default"}) == "OK");
    write(made.text);
    BOOST_TEST(late.wait_closed());
    BOOST_TEST(say(early, {"PING"}) == "PONG");
}

BOOST_AUTO_TEST_CASE(a_password_is_its_line_however_that_was_saved) {
    cluster const c{1};
    // Those of printf(1).
    std::vector<std::pair<std::string, std::string>> const inputs{
        {"se cret", "se cret"},
        {"se cret\\n", "se cret"},
        {"se cret\\r\\n", "se cret"},
        {"se cret\\r", "se cret"},
        {" secret \\n\\n", " secret "},
        {"\\357\\273\\277secret\\r\\n", "secret"},
        {"\\377\\376a\\0b\\0\\r\\0\\n\\0", "ab"},
        {"\\376\\377\\0a\\0b\\0\\n", "ab"}};
    for (auto const& [input, password] : inputs) {
        auto const made = run(
            c,
            {"/bin/sh", "-c", "printf '" + input + "' | '" QUORATE_KV_CTL_BINARY "' user me read"});
        BOOST_TEST(made.code == 0, made.text);
        auto const hash = made.text.substr(made.text.rfind(' ') + 1);
        BOOST_TEST(kv::is_password(password, hash.substr(0, hash.find('\n'))), input);
    }
    for (std::string const input : {"", "\\r\\n", "a\\0b\\n"}) {
        auto const refused = run(
            c,
            {"/bin/sh", "-c", "printf '" + input + "' | '" QUORATE_KV_CTL_BINARY "' user me read"});
        BOOST_TEST(refused.code == 2, input);
        BOOST_TEST(refused.says("a password must have 1 to 511 bytes"), refused.text);
    }
    auto const odd = run(
        c, {"/bin/sh", "-c", "printf 'a\\302\\240b' | '" QUORATE_KV_CTL_BINARY "' user me read"});
    BOOST_TEST(odd.code == 0);
    BOOST_TEST(odd.says("this password has a no-break space in it"), odd.text);
}

// Nobody campaigns by itself here as long as this test lasts.
BOOST_AUTO_TEST_CASE(shutdown_hands_over_first_and_answers_by_closing) {
    guarded g{3, {"--election-timeout", "60000", "--heartbeat", "100", "--no-fast-failover"}};
    auto c = g.nodes.connect(1);
    BOOST_REQUIRE(g.nodes.leader() == 1);
    BOOST_TEST(say(c, {"SHUTDOWN", "LATER"}) == "ERR syntax error");
    BOOST_TEST(c.send({"SHUTDOWN", "NOSAVE"}));
    BOOST_TEST(c.wait_closed());
    BOOST_TEST(g.nodes[1].wait().value_or(-1) == 0);
    BOOST_TEST(eventually([&] { return g.nodes.leader() > 1; }));
}

// Otherwise the shell would not show what is typed next.
BOOST_AUTO_TEST_CASE(ctrl_c_instead_of_a_password_leaves_the_terminal_as_it_was) {
    int terminal = -1;
    auto const pid = ::forkpty(&terminal, nullptr, nullptr, nullptr);
    if (pid == 0) {
        ::execl(QUORATE_KV_CTL_BINARY, "kv_ctl", "user", "me", "read", nullptr);
        ::_exit(1);
    }
    auto const shows_keys = [&] {
        ::termios now{};
        return ::tcgetattr(terminal, &now) == 0 && (now.c_lflag & ECHO) != 0;
    };
    BOOST_TEST(eventually([&] { return !shows_keys(); }));
    BOOST_TEST(::write(terminal, "\x03", 1) == 1);
    int status = 0;
    ::waitpid(pid, &status, 0);
    BOOST_TEST(shows_keys());
    ::close(terminal);
}

BOOST_AUTO_TEST_SUITE_END()
