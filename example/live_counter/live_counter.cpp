// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A counter that runs until it is stopped, and that quoratectl operates (doc/applications.md). One
// line makes that possible: the one with admin_server. Each process counts, and prints every total
// that is acknowledged to it.
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <quorate.hpp>
#include <quorate/admin_server.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/version.hpp>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>

namespace live_counter {

struct add {
    std::uint64_t amount = 0;
};
struct clear {};
struct increment {};  // the second release appends this command

template <class... Commands>
struct counter {
    using command = std::variant<Commands...>;
    using result = std::uint64_t;  // only to open directories written by quorate 0.2
    std::uint64_t apply(add a) { return total += a.amount; }
    std::uint64_t apply(clear) { return total = 0; }
    std::uint64_t apply(increment) { return ++total; }
    std::uint64_t total = 0;
};
using first_release = counter<add, clear>;
using second_release = counter<add, clear, increment>;

constexpr char const* usage = R"(live_counter: a replicated counter that quoratectl operates

  live_counter [OPTION...] ID DIRECTORY PEER_ADDRESS ADMIN_ADDRESS START

START is one of:
  bootstrap     starts a new cluster with this node as its only member
  join          waits until quoratectl add or replace makes this node a member
  open          restarts the node from the data in DIRECTORY
  restore FILE  restores a backup into DIRECTORY; the new cluster serves once it has its voters

--first-release runs the previous version of this program, to try an upgrade.
--witness runs a member that votes, but stores no data.
--trust-network allows a peer port that other hosts can reach, or one beside an access file.
The environment variable COUNTER_ACCESS may name an access file. SIGINT or SIGTERM stops the node.
)";

struct arguments {
    quorate::node_id id;
    std::string directory, peer, admin, start, backup, access;
    bool witness = false;
    bool trusts_network = false;
};

namespace asio = boost::asio;
constexpr auto tuple = asio::as_tuple(asio::use_awaitable);

template <class Node>
asio::awaitable<void> start(Node& node, arguments const& a) {
    std::vector<quorate::first_member> const alone{{a.id, a.peer}};
    if (a.start == "bootstrap") co_await node.async_bootstrap(alone, asio::use_awaitable);
    else if (a.start == "join") co_await node.async_join(asio::use_awaitable);
    else co_await node.async_open(asio::use_awaitable);
}

template <class Node>
asio::awaitable<void> count(Node& node, arguments const& a) {
    co_await start(node, a);
    asio::steady_timer pause{node.get_executor()};
    while (node.status().state != quorate::run_state::stopped) {
        typename Node::command command = add{1};
        if constexpr (std::is_same_v<typename Node::machine_type, second_release>)
            command = increment{};
        auto written = co_await node.async_propose(command, tuple);
        if (std::get<0>(written) == quorate::errc::level_too_low) {  // until quoratectl upgrade
            command = add{1};
            written = co_await node.async_propose(command, tuple);
        }
        if (auto const [ec, total] = written; !ec)
            std::cout << (command.index() == 0 ? "add " : "increment ") << total << std::endl;
        pause.expires_after(std::chrono::milliseconds{20});
        co_await pause.async_wait(asio::use_awaitable);
    }
    if (auto const why = node.status().failure) throw std::runtime_error{why.text};
}

template <class Machine>
void run(arguments const& a) {
    asio::io_context context{1};
    asio::thread_pool disk{2};
    quorate::node_options options;
    options.id = a.id;
    options.store.directory = a.directory;
    options.transport.listen = a.peer;
    options.transport.trust_network = a.trusts_network;
    options.disk = disk.get_executor();
    options.witness = a.witness;
    if (a.start == "restore") {
        quorate::work_progress progress;
        auto const [report, bad] =
            quorate::backups::restore<Machine>(a.backup, options, a.peer, progress);
        if (bad) throw std::runtime_error{bad.text};
    }
    quorate::node<Machine> node{context.get_executor(), options};
    quorate::admin_server admin{node, {.listen = a.admin, .access = a.access}};

    asio::signal_set stop{context, SIGINT, SIGTERM};
    stop.async_wait([&](quorate::error_code, int) { node.async_stop([](quorate::error_code) {}); });
    asio::co_spawn(context, count(node, a), [&](std::exception_ptr const& e) {
        stop.cancel();
        if (e) std::rethrow_exception(e);
    });
    context.run();
}

}  // namespace live_counter

int main(int argc, char** argv) try {
    if (argc == 2 && std::string_view{argv[1]} == "--version") {
        std::cout << "live_counter " QUORATE_VERSION_STRING "\n";
        return 0;
    }
    using namespace live_counter;
    std::vector<std::string> words{argv + 1, argv + argc};
    bool const is_first_release = std::erase(words, "--first-release") != 0;
    bool const witness = std::erase(words, "--witness") != 0;
    bool const trusts_network = std::erase(words, "--trust-network") != 0;
    auto const id = words.empty() ? std::nullopt : quorate::service::parse_id(words[0]);
    auto const how = words.size() < 5 ? "" : words[4];
    bool const is_known = how == "restore" || how == "bootstrap" || how == "join" || how == "open";
    if (!id || !is_known || words.size() != (how == "restore" ? 6U : 5U)) {
        bool const asks = words.size() == 1 && words[0] == "--help";
        (asks ? std::cout : std::cerr) << usage;
        return asks ? 0 : 2;
    }
    auto const* const access = std::getenv("COUNTER_ACCESS");
    arguments const a{
        *id,     words[1],      words[2], words[3], how, words.back(), access ? access : "",
        witness, trusts_network};
    if (is_first_release) run<first_release>(a);
    else run<second_release>(a);
} catch (std::exception const& e) {
    std::cerr << "live_counter: " << e.what() << '\n';
    return 1;
}
