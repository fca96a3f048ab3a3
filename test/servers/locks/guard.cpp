// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// guard HOST:PORT: checks the parts of lease_guard that the election example does not use.
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <exception>
#include <iostream>
#include <optional>
#include <programs/locks/lease_guard.hpp>
#include <stdexcept>
#include <string>
#include <utility>

namespace locks_client::guard_test {

void expect(bool is_true, char const* what) {
    if (!is_true) throw std::logic_error{std::string{"expected that "} + what};
}

asio::awaitable<void> fail() {
    co_await sleep_for(1ms);
    throw std::range_error{"the work has failed"};
}
asio::awaitable<void> wait_for(lease_guard& lock) { co_await lock.acquire(); }

asio::awaitable<void> work_ends(quorate::client<locks>& client) {
    lease_guard lock{client, "work", 1h};
    bool is_done = co_await lock.while_held(fail());
    expect(!is_done, "no work starts without the lock");
    co_await lock.acquire();
    is_done = co_await lock.while_held(sleep_for(1ms));
    expect(is_done, "finished work is reported");
    bool has_thrown = false;
    try {
        co_await lock.while_held(fail());
    } catch (std::range_error const&) {
        has_thrown = true;
    }
    expect(has_thrown && lock.is_held(), "the work's exception is passed on");
    co_await lock.release();
    expect(!lock.is_held(), "a released lock is not held");
}

/// A lease of an hour would make the second guard wait, and a renewal would keep `run` busy.
asio::awaitable<void> the_destructor_releases(quorate::client<locks>& client) {
    std::optional<lease_guard> first{std::in_place, client, "scope", 1h};
    lease_guard second{client, "scope", 1h};
    auto const earlier = co_await first->acquire();
    first.reset();
    auto const later = co_await second.acquire();
    expect(earlier < later, "tokens rise");
}

/// The loss of one lock cancels the wait for another, which can then be resumed.
asio::awaitable<void> a_wait_is_canceled(quorate::client<locks>& client) {
    lease_guard holder{client, "taken", 1h};
    lease_guard waiter{client, "taken", 1h};
    lease_guard outer{client, "outer", 1s};
    co_await holder.acquire();
    co_await outer.acquire();
    locks::holder const query{"outer"};
    auto const claim = co_await client.async_read(query, asio::use_awaitable);
    locks::release const release{"outer", claim ? claim->id : ""};
    co_await client.async_propose(release, asio::use_awaitable);
    bool const is_done = co_await outer.while_held(wait_for(waiter));
    expect(!is_done && !waiter.is_held(), "the loss cancels the work");
    co_await holder.release();
    co_await waiter.acquire();
}

asio::awaitable<void> a_refusal_throws(quorate::client<locks>& client) {
    lease_guard lock{client, "short", 99ms};
    quorate::error_code ec;
    try {
        co_await lock.acquire();
    } catch (boost::system::system_error const& e) {
        ec = e.code();
    }
    expect(ec == quorate::errc::command_refused, "a short lease is refused");
}

asio::awaitable<void> run(quorate::client_options options) {
    quorate::client<locks> client{co_await asio::this_coro::executor, options};
    co_await work_ends(client);
    co_await the_destructor_releases(client);
    co_await a_wait_is_canceled(client);
    co_await a_refusal_throws(client);
}

}  // namespace locks_client::guard_test

int main(int argc, char** argv) try {
    quorate::client_options const options{.servers = {argv + 1, argv + argc}};
    boost::asio::io_context io;
    boost::asio::co_spawn(io, locks_client::guard_test::run(options),
                          [](std::exception_ptr const& error) {
                              if (error) std::rethrow_exception(error);
                          });
    io.run();
    return 0;
} catch (std::exception const& e) {
    std::cerr << e.what() << '\n';
    return 1;
}
