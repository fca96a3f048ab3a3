// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A candidate in an election (README.md). The holder of a lock leads, and publishes a value.
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/experimental/parallel_group.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <optional>
#include <quorate/client.hpp>
#include <quorate/service/process/flag.hpp>
#include <quorate/version.hpp>
#include <string>
#include <string_view>
#include <utility>
#include "lease_guard.hpp"
#include "locks.hpp"

namespace locks_client {

constexpr char const* usage = R"(usage: locks_elect HOST:PORT[,HOST:PORT...] LOCK VALUE [LEASE]
Runs for leader with this value, and prints who leads, until SIGINT or SIGTERM. The lease is
10s by default, and at least 100ms; a bare number is milliseconds. Printed times are seconds since
the computer started. --version prints the version.
The environment variable QUORATE_TOKEN may hold an access token.
)";

std::string text_of(quorate::instant at) {
    return std::to_string(std::chrono::duration<double>{at.time_since_epoch()}.count());
}
void print(std::string const& text) { std::cout << text_of(now()) + ' ' + text << std::endl; }

/// A real leader would pass the token along with each of its writes to another system.
asio::awaitable<void> lead(lease_guard const& lock, std::uint64_t token) {
    for (auto shown = quorate::instant::min();;) {
        if (shown < lock.held_until()) {
            shown = lock.held_until();
            print("holding token " + std::to_string(token) + " until " + text_of(shown));
        }
        co_await sleep_for(100ms);
    }
}

asio::awaitable<void> campaign(lease_guard& lock) {
    for (;;) {
        std::uint64_t const token = co_await lock.acquire();
        bool const is_done = co_await lock.while_held(lead(lock, token));
        if (is_done) break;
        print("lost the lock");
    }
}

asio::awaitable<void> observe(quorate::client<locks>& client, locks::holder query) {
    for (std::optional<locks::claim> leader;;) {
        leader = co_await client.async_watch(query, leader, asio::use_awaitable);
        print(leader ? "the leader is " + leader->value : "there is no leader");
    }
}

asio::awaitable<void> run(quorate::client_options options, locks::acquire candidate) {
    auto const executor = co_await asio::this_coro::executor;
    asio::signal_set signals{executor, SIGINT, SIGTERM};
    quorate::client<locks> client{executor, options};
    lease_guard::milliseconds const lease{candidate.lease_ms};
    lease_guard lock{client, candidate.lock, lease, candidate.value};
    auto all = asio::experimental::make_parallel_group(
        asio::co_spawn(executor, campaign(lock), asio::deferred),
        asio::co_spawn(executor, observe(client, {candidate.lock}), asio::deferred),
        signals.async_wait(asio::deferred));
    auto const [order, of_campaign, of_observer, ec, number] =
        co_await std::move(all).async_wait(asio::experimental::wait_for_one(), asio::use_awaitable);
    print("releasing");
    co_await lock.release();
    if (order[0] == 0 && of_campaign) std::rethrow_exception(of_campaign);
    if (order[0] == 1) std::rethrow_exception(of_observer);
}

}  // namespace locks_client

int main(int argc, char** argv) try {
    if (argc == 2 && std::string_view{argv[1]} == "--version") {
        std::cout << "locks_elect " QUORATE_VERSION_STRING "\n";
        return 0;
    }
    std::uint32_t lease_ms = 10'000;
    auto const read_lease = quorate::service::duration_into(lease_ms, 100, UINT32_MAX);
    if (argc < 4 || argc > 5 || (argc == 5 && !read_lease("LEASE", argv[4]).empty())) {
        bool const is_help = argc == 2 && std::string_view{argv[1]} == "--help";
        (is_help ? std::cout : std::cerr) << locks_client::usage;
        return is_help ? 0 : 2;
    }
    quorate::client_options options;
    for (auto const address : quorate::service::split_list(argv[1]))
        options.servers.emplace_back(address);
    if (auto const* const token = std::getenv("QUORATE_TOKEN"))
        options.token = quorate::service::trimmed(token);

    boost::asio::io_context io;
    std::exception_ptr error;
    boost::asio::co_spawn(io, locks_client::run(options, {argv[2], {}, lease_ms, argv[3]}),
                          [&error](std::exception_ptr const& thrown) { error = thrown; });
    io.run();  // until the client is destroyed, and has closed its session
    if (error) std::rethrow_exception(error);
    return 0;
} catch (boost::system::system_error const& e) {
    std::cerr << "locks_elect: " << quorate::message_of(e.code()) << '\n';
    return 1;
}
