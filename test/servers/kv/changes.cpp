// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <programs/kv_client/tcp_socket.hpp>
#include <string>
#include <utility>
#include <vector>
#include "servers.hpp"

// CHANGES, and what clients hold that disconnect while they wait.
BOOST_AUTO_TEST_SUITE(process_changes)

using namespace process;

namespace {

/// A plain connection that has sent some requests, and can end in each way that TCP has.
class raw_client {
public:
    raw_client(std::string const& address, std::string const& requests) {
        ::sockaddr_in to{};
        to.sin_family = AF_INET;
        to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        auto const port = std::stoi(address.substr(address.rfind(':') + 1));
        to.sin_port = htons(static_cast<std::uint16_t>(port));
        ::timeval const bound{30, 0};
        ::setsockopt(fd_, SOL_SOCKET, SO_RCVTIMEO, &bound, sizeof(bound));
        BOOST_REQUIRE(::connect(fd_, reinterpret_cast<::sockaddr const*>(&to), sizeof(to)) == 0);
        BOOST_REQUIRE(
            std::cmp_equal(::write(fd_, requests.data(), requests.size()), requests.size()));
    }
    raw_client(raw_client const&) = delete;
    raw_client& operator=(raw_client const&) = delete;
    ~raw_client() { ::close(fd_); }

    void half_close() const { ::shutdown(fd_, SHUT_WR); }
#ifdef TCP_LINGER2
    /// After the close, the system forgets the connection in a second instead of a minute.
    void forget_soon() const {
        int const seconds = 1;
        ::setsockopt(fd_, IPPROTO_TCP, TCP_LINGER2, &seconds, sizeof(seconds));
    }
#endif
    /// All replies, until the server closes.
    std::string replies() const {
        std::string all;
        char bytes[4096];
        for (::ssize_t got = 0; 0 < (got = ::read(fd_, bytes, sizeof(bytes)));)
            all.append(bytes, static_cast<std::size_t>(got));
        return all;
    }

private:
    int fd_ = kv_client::tcp_socket(AF_INET);
};

std::string position(redis_connection& c) { return c.call({"CHANGES"}).value().parts.at(0).text; }
/// The keys in a reply to CHANGES, each followed by a semicolon; or the first word of its error.
std::string keys_in(kv_client::reply const& r) {
    if (r.type == '-') return r.text.substr(0, r.text.find(' '));
    std::string all;
    for (auto const& key : r.parts.at(1).parts) all += key.text + ";";
    return all;
}
std::string changes(redis_connection& c, std::string const& at, char const* block = "0") {
    return keys_in(c.call({"CHANGES", at, "BLOCK", block}).value());
}

template <std::size_t Size>
struct servers {
    servers() {
        nodes.start_all();
        leader = nodes.leader();
        follower = leader % Size + 1;
        writer = nodes.connect(leader);
        watcher = nodes.connect(follower);
        BOOST_REQUIRE(eventually([&] { return writer.call({"SET", "k", "v"})->text == "OK"; }));
        at = position(watcher);
    }
    cluster nodes{Size};
    std::size_t leader = 0;
    std::size_t follower = 0;
    redis_connection writer;
    redis_connection watcher;
    std::string at;
};

}  // namespace

// (rule: nothing-new-is-confirmed)
BOOST_FIXTURE_TEST_CASE(changes_sees_acknowledged_writes_and_those_of_its_pipeline, servers<3>) {
    for (int i = 0; i < 30; ++i) {
        BOOST_REQUIRE(watcher.send_raw("SET before 1\r\nCHANGES " + position(watcher) +
                                       "\r\nSET after 1\r\n"));
        BOOST_TEST(watcher.receive()->text == "OK");
        BOOST_TEST(keys_in(watcher.receive().value()) == "before;");
        BOOST_TEST(watcher.receive()->text == "OK");
        at = position(writer);
        BOOST_TEST(writer.call({"SET", "elsewhere", "1"})->text == "OK");
        BOOST_TEST(changes(watcher, at) == "elsewhere;");
    }
}

BOOST_FIXTURE_TEST_CASE(a_server_that_is_cut_off_fails_changes, servers<3>) {
    BOOST_TEST(changes(watcher, at, "50").empty());
    BOOST_REQUIRE(watcher.send({"CHANGES", at, "BLOCK", "60000"}));
    nodes[leader].kill();
    nodes[6 - leader - follower].kill();
    BOOST_TEST(keys_in(watcher.receive().value()) == "TRYAGAIN");
    BOOST_TEST(changes(watcher, at) == "TRYAGAIN");
}

BOOST_FIXTURE_TEST_CASE(a_server_that_was_removed_fails_changes, servers<3>) {
    BOOST_REQUIRE(watcher.send({"CHANGES", at, "BLOCK", "60000"}));
    auto const id = std::to_string(follower);
    BOOST_REQUIRE(eventually([&] { return writer.call({"CLUSTER.REMOVE", id})->type == '+'; }));
    BOOST_TEST(watcher.receive().value().type == '-');
    BOOST_TEST(eventually([&] { return changes(watcher, at) == "REMOVED"; }));
}

BOOST_FIXTURE_TEST_CASE(a_position_that_no_leader_has_is_cut, servers<1>) {
    BOOST_TEST(changes(watcher, at + "000000") == "CUT");
    BOOST_TEST(changes(watcher, at + "000000", "60000") == "CUT");
}

BOOST_FIXTURE_TEST_CASE(commands_that_change_no_key_name_none_and_end_no_wait, servers<1>) {
    BOOST_REQUIRE(watcher.send({"CHANGES", at, "BLOCK", "60000"}));
    BOOST_TEST(writer.call({"ONCE", writer.call({"SESSION"})->text, "1"})->is_error("GIVENUP"));
    BOOST_TEST(writer.call({"GETEX", "k"})->text == "v");
    BOOST_TEST(changes(writer, at).empty());
    BOOST_TEST(writer.call({"SET", "new", "1"})->text == "OK");
    BOOST_TEST(keys_in(watcher.receive().value()) == "new;");
}

BOOST_FIXTURE_TEST_CASE(the_null_of_changes_is_that_of_the_protocol, servers<1>) {
    writer.call({"FLUSHALL"});
    BOOST_TEST(watcher.call({"CHANGES", at})->parts.at(1).parts.at(0).type == '$');
    watcher.call({"HELLO", "3"});
    BOOST_TEST(watcher.call({"CHANGES", at})->parts.at(1).parts.at(0).type == '_');
}

BOOST_FIXTURE_TEST_CASE(watchers_that_disconnect_free_their_places, servers<1>) {
    auto const block = "CHANGES " + at + " BLOCK 60000\r\n";
    std::deque<raw_client> fleet;
    auto const join = [&] {
        fleet.emplace_back(nodes.client_address(1),
                           block + (fleet.size() % 2 ? block : "QUIT\r\n"));
    };
    while (fleet.size() < 256) join();
    BOOST_REQUIRE(eventually([&] {
        join();  // the last question may have taken the place of a watcher
        return changes(watcher, at, "100") == "TRYAGAIN";
    }));
    fleet.clear();
    // These are the writer, the watcher, and the connection that asks.
    BOOST_TEST(eventually([&] { return nodes.field(1, "connected_clients") == "3"; }));
    BOOST_TEST(changes(watcher, at, "100").empty());
}

BOOST_FIXTURE_TEST_CASE(a_client_that_half_closes_gets_all_replies, servers<1>) {
    raw_client const client{
        nodes.client_address(1),
        "CHANGES " + at + " BLOCK 60000\r\nSET a 1\r\nCHANGES " + at + "\r\nSAVE\r\nGET a\r\n"};
    client.half_close();
    auto const all = client.replies();
    BOOST_TEST(all.find("\r\n*0\r\n+OK\r\n*2\r\n") != std::string::npos, all);
    BOOST_TEST(all.ends_with("\r\n*1\r\n$1\r\na\r\n+OK\r\n$1\r\n1\r\n"), all);
}

// A server that has restarted needs a leader before it can save.
BOOST_FIXTURE_TEST_CASE(clients_that_disconnect_while_they_wait_for_a_save_are_freed, servers<3>) {
    for (std::size_t id = 1; id <= 3; ++id) nodes[id].kill();
    nodes.start(1);
    BOOST_REQUIRE(eventually([&] { return nodes.field(1, "state") == "running"; }));
    auto const clients_become = [&](char const* count) {
        return eventually([&] { return nodes.field(1, "connected_clients") == count; });
    };
    auto reset = nodes.connect(1);
    BOOST_REQUIRE(reset.send_raw("PING\r\nSAVE\r\n"));
    BOOST_REQUIRE(reset.receive().has_value());
    reset.reset();
    BOOST_TEST(clients_become("1"));
#ifdef TCP_LINGER2
    {
        raw_client const closed{nodes.client_address(1), "SAVE\r\n"};
        closed.forget_soon();
        BOOST_REQUIRE(clients_become("2"));
    }
    BOOST_TEST(clients_become("1"));
#endif
}

BOOST_AUTO_TEST_SUITE_END()
