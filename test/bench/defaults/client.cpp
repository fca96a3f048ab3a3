// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The clients of server.cpp, for defaults.py. This file also compiles with release 0.4.
#include <array>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <quorate/client.hpp>
#include <string>
#include <string_view>
#include <thread>
#include "figures.hpp"
#include "store.hpp"

namespace quorate_bench::defaults::clients {

/// Sends an HTTP request, and waits for its success.
void exchange(asio::ip::tcp::socket& socket, std::string const& request) {
    asio::write(socket, asio::buffer(request));
    std::string answer;
    std::array<char, 2048> buffer{};
    do answer.append(buffer.data(), socket.read_some(asio::buffer(buffer)));
    while (!is_answered(answer));
}

void take_snapshot(std::string const& address) {
    asio::io_context context;
    auto socket = quorate_bench::connect(context, address);
    clients::exchange(socket, post("/v1/snapshots", "{}"));
}

void use_http(std::string_view scenario, std::string const& address) {
    auto const request =
        post("/v1/commands/text", R"({"data":")" + std::string(small_write_bytes, 'x') + R"("})");
    if (scenario == "writes") {
        for (std::uint32_t const width : {1U, 64U}) {
            stopwatch watch{rate_seconds};
            connections(address, request, width, watch);
            print("rate_" + std::to_string(width), watch.result(width).per_second);
        }
        return;
    }
    asio::io_context context;
    auto socket = quorate_bench::connect(context, address);
    auto const write = [&] { clients::exchange(socket, request); };
    if (scenario == "snapshot") print_longest_writes(write, [&] { take_snapshot(address); });
    else write();
}

[[noreturn]] void use_client(std::string_view scenario, std::string const& address,
                             std::uint32_t size) {
    asio::io_context context{1};
    quorate::client<store> client{context.get_executor(), {.servers = {address}}};
    std::thread{[&context, work = make_work_guard(context)] { context.run(); }}.detach();
    auto const write = [&] {
        client.async_propose(store::command{store::text{}}, asio::use_future).get();
    };
    write();
    if (scenario == "writes") print_write_rates(client);
    else if (scenario == "fill_log") fill_log(client, size);
    else if (scenario == "snapshot") print_longest_writes(write, [&] { take_snapshot(address); });
    std::_Exit(0);
}

}  // namespace quorate_bench::defaults::clients

int main(int argc, char** argv) try {
    using namespace quorate_bench::defaults::clients;
    quorate_bench::check(
        argc == 5, "the arguments are: write|writes|snapshot|fill_log client|http SIZE ADDRESS");
    if (std::string_view{argv[2]} == "http") use_http(argv[1], argv[4]);
    else use_client(argv[1], argv[4], static_cast<std::uint32_t>(std::stoul(argv[3])));
} catch (std::exception const& error) {
    static_cast<void>(std::fprintf(stderr, "bench: %s\n", error.what()));
    return 1;
}
