// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <sys/resource.h>
#include <sys/wait.h>
#include <algorithm>
#include <atomic>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <future>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>
#include "servers.hpp"

namespace {

using namespace process;

/// One server with more options than the others have.
struct server_with {
    explicit server_with(std::vector<std::string> const& options) {
        auto words = nodes.command(1);
        words.insert(words.end(), options.begin(), options.end());
        nodes[1] = child{words, nodes.path("log1")};
    }
    void wait_for_leader() {
        BOOST_REQUIRE_MESSAGE(eventually([&] { return nodes.leader() == 1; }), nodes.logs());
    }
    /// A connection that has a place.
    redis_connection admitted() {
        redis_connection c;
        BOOST_REQUIRE(eventually([&] {
            if (!c.connect(nodes.client_address(1), std::chrono::seconds{20})) return false;
            auto const r = c.call({"PING"});
            return r && r->text == "PONG";
        }));
        return c;
    }
    cluster nodes{1};
};

/// New processes may open so many files, as long as it lives.
class file_limit {
public:
    explicit file_limit(::rlim_t files) {
        ::getrlimit(RLIMIT_NOFILE, &before_);
        ::rlimit const now{files, before_.rlim_max};
        BOOST_REQUIRE(::setrlimit(RLIMIT_NOFILE, &now) == 0);
    }
    file_limit(file_limit const&) = delete;
    file_limit& operator=(file_limit const&) = delete;
    ~file_limit() { ::setrlimit(RLIMIT_NOFILE, &before_); }

private:
    ::rlimit before_{};
};

}  // namespace

BOOST_AUTO_TEST_SUITE(process_client_limits)

BOOST_AUTO_TEST_CASE(one_client_too_many_is_told_so_and_gets_the_next_free_place) {
    server_with server{{"--maxclients", "2"}};
    server.wait_for_leader();
    auto const first = server.admitted();
    {
        auto const second = server.admitted();
        redis_connection third;
        BOOST_REQUIRE(third.connect(server.nodes.client_address(1), std::chrono::seconds{20}));
        auto const r = third.receive();
        BOOST_REQUIRE(r);
        BOOST_TEST(r->text == "ERR max number of clients reached");
        BOOST_TEST(third.wait_closed());
        auto const at = server.nodes.client_address(1);
        auto const top = run(server.nodes, {QUORATE_KV_CTL_BINARY, "--at", at, "top", "--once"});
        BOOST_TEST(top.says(at + " reports: ERR max number of clients reached"), top.text);
    }
    server.admitted();
}

BOOST_AUTO_TEST_CASE(idle_clients_are_closed_if_told_to_and_busy_ones_are_not) {
    server_with server{{"--timeout", "1"}};
    server.wait_for_leader();
    auto busy = server.admitted();
    auto idle = server.admitted();
    // The busy client came first, so it would be closed first if its requests did not count.
    auto closed = std::async(std::launch::async, [&] { return idle.wait_closed(); });
    while (closed.wait_for(std::chrono::milliseconds{50}) != std::future_status::ready)
        BOOST_REQUIRE(busy.call({"PING"}));
    BOOST_TEST(closed.get());
    BOOST_TEST(busy.call({"PING"}).has_value());
}

// Z71. Each value of 8 MiB makes the log open a new file.
BOOST_AUTO_TEST_CASE(clients_that_only_hold_connections_leave_the_log_its_files) {
    std::optional<server_with> server;
    {
        file_limit const few{128};
        server.emplace(std::vector<std::string>{});
    }
    server->wait_for_leader();
    auto writer = server->admitted();
    std::vector<redis_connection> idle(150);
    for (auto& c : idle) c.connect(server->nodes.client_address(1), std::chrono::seconds{20});
    for (int i = 0; i < 5; ++i) {
        auto const r = writer.call({"SET", "k", std::string(8U << 20U, 'x')});
        BOOST_REQUIRE_MESSAGE(r && r->text == "OK", server->nodes.logs());
    }
    auto const refusal = idle.back().receive();
    BOOST_REQUIRE(refusal);
    BOOST_TEST(refusal->text == "ERR max number of clients reached");
}

BOOST_AUTO_TEST_CASE(more_clients_than_the_system_allows_are_refused_at_the_start) {
    server_with server{{"--maxclients", "100000000"}};
    BOOST_TEST(server.nodes[1].wait().value_or(-1) == 1);
    BOOST_TEST(server.nodes.logs().find("kv: --maxclients 100000000: at most ") !=
               std::string::npos);
}

// Its reads wait until a quorum has said who leads, and it leaves meanwhile. All in one thread of
// the server, in this order.
BOOST_AUTO_TEST_CASE(what_a_client_that_left_has_asked_for_is_not_computed) {
    cluster c{3};
    for (std::size_t id : {1U, 2U, 3U}) {
        auto words = c.command(id);
        words.insert(words.end(), {"--election-timeout", "60000", "--heartbeat", "100"});
        c[id] = child{words, c.path("log" + std::to_string(id))};
    }
    BOOST_REQUIRE_MESSAGE(eventually([&] { return c.leader() == 1; }), c.logs());
    auto stays = c.connect(1);
    BOOST_TEST(stays.call({"SET", "k", "v"})->text == "OK");
    auto const before = std::stoll(c.field(1, "total_commands_processed"));
    for (std::size_t id : {2U, 3U}) c[id].signal(SIGSTOP);

    auto leaves = c.connect(1);
    for (int i = 0; i < 100; ++i) BOOST_TEST(leaves.send({"GET", "k"}));
    BOOST_TEST(stays.call({"PING"})->text == "PONG");
    leaves.reset();
    BOOST_TEST(stays.call({"PING"})->text == "PONG");
    for (std::size_t id : {2U, 3U}) c[id].signal(SIGCONT);
    BOOST_TEST(stays.call({"GET", "k"})->text == "v");
    BOOST_TEST(std::stoll(c.field(1, "total_commands_processed")) == before + 1);
}

// Z82. Forty clients send all but the end of a request of 16 MB: 640 MB together. Once the budget
// of 128 MiB is used, the server reads on from one of them only (kv/client_memory.hpp).
BOOST_AUTO_TEST_CASE(requests_that_are_half_sent_share_one_budget) {
    server_with server{{}};
    server.wait_for_leader();
    auto const before = resident_kilobytes(server.nodes[1].pid());
    auto request =
        redis_connection::encode({"DEL", std::string(8'000'000, 'x'), std::string(8'000'000, 'y')});
    request.pop_back();
    std::vector<redis_connection> clients(40);
    std::vector<std::thread> senders;
    for (auto& c : clients) {
        BOOST_REQUIRE(c.connect(server.nodes.client_address(1), std::chrono::seconds{1}));
        senders.emplace_back([&] { c.send_raw(request); });  // ends when the server reads no more
    }
    for (auto& s : senders) s.join();
    auto const more = resident_kilobytes(server.nodes[1].pid()) - before;
    BOOST_TEST_MESSAGE(more / 1024 << " MiB more");
    BOOST_TEST(more < (128 + 64) * 1024);  // one request may exceed the budget
    clients.clear();
    auto other = server.admitted();
    BOOST_TEST(other.call({"SET", "k", std::string(8'000'000, 'z')})->text == "OK");
}

// Together they send more than the budget, and stay connected afterwards. Neither a request that
// waits for the node nor the memory of one that is done may cost another client its turn.
BOOST_AUTO_TEST_CASE(many_clients_with_large_values_are_slowed_down_and_all_served) {
    server_with server{{}};
    server.wait_for_leader();
    auto const request = redis_connection::encode({"SET", "k", std::string(1U << 20U, 'x')});
    std::vector<redis_connection> clients(160);
    for (auto& c : clients) c = server.admitted();
    std::atomic<std::size_t> written{0};
    std::vector<std::thread> senders;
    for (auto& c : clients)
        senders.emplace_back([&] {
            if (!c.send_raw(request)) return;
            // The last client waits for all others, so a timeout is a failure only if no client
            // was served during it.
            for (;;) {
                std::size_t const before = written;
                auto const r = c.receive();
                if (r && r->text == "OK") ++written;
                if (r || c.why() != kv_client::trouble::silence || written == before) return;
            }
        });
    for (auto& s : senders) s.join();
    BOOST_TEST(written == clients.size());
    BOOST_TEST(std::ranges::all_of(clients, [](auto& c) {
        auto const r = c.call({"PING"});
        return r && r->text == "PONG";
    }));
}

// Z82. Forty clients send 17 KB each, which ask for 740 MB together, and read nothing.
BOOST_AUTO_TEST_CASE(short_requests_for_long_answers_share_the_budget) {
    server_with server{{}};
    server.wait_for_leader();
    auto const before = resident_kilobytes(server.nodes[1].pid());
    std::string requests;
    for (int i = 0; i < 1000; ++i) requests += "CLUSTER.METRICS\r\n";
    std::vector<redis_connection> clients(40);
    for (auto& c : clients) {
        BOOST_REQUIRE(c.connect(server.nodes.client_address(1)));
        BOOST_TEST(c.send_raw(requests));
    }
    auto other = server.admitted();
    for (int i = 0; i < 100; ++i) BOOST_REQUIRE(other.call({"INCR", "n"}));
    auto const more = resident_kilobytes(server.nodes[1].pid()) - before;
    BOOST_TEST_MESSAGE(more / 1024 << " MiB more");
    BOOST_TEST(more < (128 + 64) * 1024);
    for (int i = 0; i < 1000; ++i) BOOST_REQUIRE(clients[0].receive());
}

// The server finds all requests of one client, and after them the connection of another client.
BOOST_AUTO_TEST_CASE(a_pipeline_of_reports_lets_other_clients_in) {
    server_with server{{}};
    server.wait_for_leader();
    for (auto const* report : {"INFO clients\r\n", "CLUSTER.METRICS\r\n"}) {
        auto first = server.admitted();
        auto const clients = [&] {
            return kv_client::info_field(first.receive().value().text, "connected_clients");
        };
        BOOST_REQUIRE(eventually([&] { return first.send({"INFO"}) && clients() == "1"; }));
        server.nodes[1].signal(SIGSTOP);
        BOOST_REQUIRE(::waitpid(server.nodes[1].pid(), nullptr, WUNTRACED) > 0);
        std::string requests;
        for (int i = 0; i < 30; ++i) requests += report;
        BOOST_TEST(first.send_raw(requests + "INFO clients\r\n"));
        redis_connection second;
        BOOST_TEST(second.connect(server.nodes.client_address(1)));
        server.nodes[1].signal(SIGCONT);
        for (int i = 0; i < 30; ++i) BOOST_REQUIRE(first.receive());
        BOOST_TEST(clients() == "2", report);
    }
}

// They would hold the budget for ever, if a byte now and then were a sign of life.
BOOST_AUTO_TEST_CASE(clients_that_never_end_a_large_request_make_room_for_others) {
    server_with server{{}};
    server.wait_for_leader();
    auto const most = "*2\r\n$3\r\nDEL\r\n$8000000\r\n" + std::string(7'000'000, 'x');
    std::vector<redis_connection> clients(20);
    std::vector<std::thread> senders;
    std::atomic<bool> over = false;
    for (auto& c : clients) {
        BOOST_REQUIRE(c.connect(server.nodes.client_address(1), std::chrono::seconds{20}));
        senders.emplace_back([&] {
            c.send_raw(most);
            while (!over && c.send_raw("x")) std::this_thread::sleep_for(std::chrono::seconds{1});
        });
    }
    auto const answers = [&](std::chrono::seconds patience) {
        redis_connection c;
        BOOST_REQUIRE(c.connect(server.nodes.client_address(1), patience));
        auto const r = c.call({"SET", "k", std::string(1'000'000, 'z')});
        return r && r->text == "OK";
    };
    BOOST_TEST(eventually([&] { return !answers(std::chrono::seconds{1}); }));  // no room is left
    BOOST_TEST(eventually([&] { return answers(std::chrono::seconds{20}); }));
    over = true;
    for (auto& s : senders) s.join();
}

// The ten seconds start with the request, and not at the end of the previous one.
BOOST_AUTO_TEST_CASE(a_client_that_was_idle_has_the_full_time_for_a_large_request) {
    server_with server{{}};
    server.wait_for_leader();
    auto client = server.admitted();
    std::this_thread::sleep_for(std::chrono::seconds{11});  // the idle time
    auto const request = redis_connection::encode({"SET", "k", std::string(1'000'000, 'z')});
    BOOST_REQUIRE(client.send_raw(request.substr(0, 500'000)));

    auto const most = "*2\r\n$3\r\nDEL\r\n$8000000\r\n" + std::string(7'000'000, 'x');
    std::promise<void> end_of_shortage;
    std::vector<std::future<void>> others(20);
    for (auto const end = end_of_shortage.get_future().share(); auto& other : others)
        other = std::async(std::launch::async, [&, end] {
            redis_connection c;
            if (c.connect(server.nodes.client_address(1), std::chrono::seconds{20}))
                c.send_raw(most);
            end.wait();
        });
    BOOST_TEST(eventually([&] {  // no room is left for two seconds
        redis_connection c;
        return c.connect(server.nodes.client_address(1), std::chrono::seconds{2}) &&
               !c.call({"SET", "k", std::string(1'000'000, 'z')});
    }));
    end_of_shortage.set_value();

    auto const r = client.send_raw(request.substr(500'000)) ? client.receive() : std::nullopt;
    BOOST_TEST((r ? r->text : "disconnected") == "OK");
}

// A PING now and then must not save them either.
BOOST_AUTO_TEST_CASE(clients_that_watch_large_keys_make_room_too) {
    server_with server{{}};
    server.wait_for_leader();
    std::atomic<bool> over = false;
    std::atomic<bool> one_had_to_leave = false;
    std::vector<std::thread> clients;
    for (int i = 0; i < 12; ++i)
        clients.emplace_back([&] {
            redis_connection c;
            c.connect(server.nodes.client_address(1), std::chrono::seconds{60});
            for (int n = 0; n < 150; ++n)
                if (!c.call({"WATCH", std::string(100'000, 'x')})) return;
            while (!over && c.call({"PING"})) std::this_thread::sleep_for(std::chrono::seconds{1});
            if (!over) one_had_to_leave = true;
        });
    BOOST_TEST(eventually([&] { return one_had_to_leave.load(); }, std::chrono::seconds{45}));
    over = true;
    server.nodes[1].signal(SIGKILL);
    for (auto& c : clients) c.join();
}

namespace {

/// Eight values of nearly 8 MiB. Their names in one MGET make a reply of 64 MB.
struct server_with_large_values : server_with {
    server_with_large_values() : server_with{{}} {
        wait_for_leader();
        auto c = admitted();
        request.emplace_back("MGET");
        for (int i = 0; i < 8; ++i) {
            request.push_back("k" + std::to_string(i));
            auto const r = c.call({"SET", request.back(), std::string(8'000'000, 'x')});
            BOOST_REQUIRE((r && r->text == "OK"));
        }
        kilobytes_before = resident_kilobytes(nodes[1].pid());
    }
    /// Asks so many times at once, and does not read.
    redis_connection ask(int times) {
        redis_connection c;
        BOOST_REQUIRE(c.connect(nodes.client_address(1), std::chrono::seconds{100}));
        std::string bytes;
        for (int i = 0; i < times; ++i) bytes += redis_connection::encode(request);
        BOOST_TEST(c.send_raw(bytes));
        return c;
    }
    std::size_t kilobytes_more() {
        auto const now = resident_kilobytes(nodes[1].pid());
        return now - std::min(now, kilobytes_before);
    }
    std::vector<std::string> request;
    std::size_t kilobytes_before = 0;
};

constexpr std::size_t kilobytes_of_one_answer = 64'000'000 / 1024;

}  // namespace

// Z82. At first nobody reads; then all do, and each gets its turn. The answers share the values
// with the store. If the server copied them, each of these clients would hold up all others.
BOOST_AUTO_TEST_CASE(large_answers_take_no_memory_and_delay_no_other_client) {
    server_with_large_values server;
    auto other = server.admitted();
    std::vector<redis_connection> greedy;
    for (int i = 0; i < 10; ++i) greedy.push_back(server.ask(100));
    std::size_t most = 0;
    std::vector<std::int64_t> delays;
    auto const ping = [&] {
        auto const start = steady::now();
        BOOST_TEST(other.call({"PING"}).has_value());
        auto const took = steady::now() - start;
        delays.push_back(std::chrono::duration_cast<std::chrono::milliseconds>(took).count());
        most = std::max(most, server.kilobytes_more());
        std::this_thread::sleep_for(std::chrono::milliseconds{5});
    };
    for (int i = 0; i < 100; ++i) ping();
    std::atomic<std::size_t> answered{0};
    std::atomic<std::size_t> ended{0};
    std::vector<std::thread> readers;
    for (auto& c : greedy)
        readers.emplace_back([&] {
            auto const r = c.receive();
            if (r && r->parts.size() == 8) ++answered;
            c.close();
            ++ended;
        });
    while (ended < greedy.size()) ping();
    for (auto& r : readers) r.join();
    std::ranges::sort(delays);
    BOOST_TEST_MESSAGE("at most " << most / 1024 << " MiB more; of " << delays.size()
                                  << " PINGs the slowest took " << delays.back() << " ms");
    BOOST_TEST(answered == greedy.size());
    BOOST_TEST(most < kilobytes_of_one_answer);
    // Not the slowest: a machine with other work may stop any process for that long.
    BOOST_TEST(delays[delays.size() * 95 / 100] < 100);
}

BOOST_AUTO_TEST_SUITE_END()
