// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A client of the stock service. It compiles no node, and may link quorate::client.
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <exception>
#include <iostream>
#include <quorate/client.hpp>
#include <quorate/service/process/flag.hpp>
#include <quorate/version.hpp>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>
#include "load.hpp"
#include "stock.hpp"

namespace stock_client {

namespace asio = boost::asio;
using asio::use_awaitable;

constexpr char const* usage = R"(usage: stock_client HOST:PORT[,HOST:PORT...] COMMAND
  add ARTICLE COUNT         adds to the stock of an article
  take ARTICLE COUNT        takes from the stock; exits with 1 if too few are left
  left ARTICLE              prints the count
  watch ARTICLE             prints the count, and again whenever it changes
  load [TIME [WRITES]]      writes for TIME (default 0: until SIGINT or SIGTERM) with WRITES
                            in flight (default 64), then checks that each was applied exactly once
TIME is like 90s or 5m, or a number of seconds. --version prints the version.
The environment variable QUORATE_TOKEN may hold a token.
)";

std::uint32_t number(std::string const& text) {
    if (auto const value = quorate::service::parse_digits<std::uint32_t>(text)) return *value;
    throw std::invalid_argument{"'" + text + "': expected a number from 0 to 4294967295"};
}

std::chrono::seconds duration_of(std::string const& text) {
    std::chrono::seconds time{};
    auto const read = quorate::service::duration_into<std::chrono::seconds>(time, 0, UINT32_MAX);
    if (auto const bad = read("TIME", text); !bad.empty()) throw std::invalid_argument{bad};
    return time;
}

/// Waits until the count is not `last`. Throws if the cluster stays unreachable.
asio::awaitable<std::uint64_t> next_count(quorate::client<stock>& shop, stock::left left,
                                          std::uint64_t last) {
    for (;;) {
        quorate::error_code ec;
        auto count = co_await shop.async_watch(left, last, std::chrono::seconds{20},
                                               asio::redirect_error(use_awaitable, ec));
        if (ec && ec != quorate::errc::timed_out) throw boost::system::system_error{ec};
        // After a timeout, a read shows whether the cluster still answers.
        if (ec) count = co_await shop.async_read(left, use_awaitable);
        if (count != last) co_return count;
    }
}

asio::awaitable<int> run(quorate::client_options options, std::vector<std::string> args) {
    quorate::client<stock> shop{co_await asio::this_coro::executor, options};
    auto const& verb = args[0];
    if (verb == "add" && args.size() == 3) {
        stock::add const add{args[1], number(args[2])};
        co_await shop.async_propose(add, use_awaitable);
    } else if (verb == "take" && args.size() == 3) {
        stock::take const take{args[1], number(args[2])};
        bool const is_taken = co_await shop.async_propose(take, use_awaitable);
        std::cout << (is_taken ? "taken\n" : "too few are left\n");
        co_return is_taken ? 0 : 1;
    } else if ((verb == "left" || verb == "watch") && args.size() == 2) {
        stock::left const left{args[1]};
        std::uint64_t count = co_await shop.async_read(left, use_awaitable);
        while (std::cout << count << std::endl && verb == "watch")
            count = co_await next_count(shop, left, count);
    } else if (verb == "load" && args.size() <= 3) {
        auto const time = duration_of(args.size() > 1 ? args[1] : "0");
        load writes{shop, args.size() > 2 ? number(args[2]) : 64};
        co_return co_await writes.run(time);
    } else {
        std::cerr << usage;
        co_return 2;
    }
    co_return 0;
}

}  // namespace stock_client

int main(int argc, char** argv) try {
    if (argc == 2 && std::string_view{argv[1]} == "--version") {
        std::cout << "stock_client " QUORATE_VERSION_STRING "\n";
        return 0;
    }
    if (argc == 2 && std::string_view{argv[1]} == "--help")
        return std::cout << stock_client::usage, 0;
    if (argc < 3) return std::cerr << stock_client::usage, 2;
    quorate::client_options options;
    for (auto const address : quorate::service::split_list(argv[1]))
        options.servers.emplace_back(address);
    if (auto const* const token = std::getenv("QUORATE_TOKEN"))
        options.token = quorate::service::trimmed(token);

    int code = 1;
    boost::asio::io_context io;
    boost::asio::co_spawn(io, stock_client::run(options, {argv + 2, argv + argc}),
                          [&code](std::exception_ptr const& error, int result) {
                              if (error) std::rethrow_exception(error);
                              code = result;
                          });
    io.run();  // until the client is destroyed, and has closed its session
    return code;
} catch (boost::system::system_error const& e) {
    std::cerr << "stock_client: " << quorate::message_of(e.code()) << '\n';
    return 1;
} catch (std::exception const& e) {
    std::cerr << "stock_client: " << e.what() << '\n';
    return 2;
}
