// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The load of service.py: bench_service KIND PLACE WIDTH SECONDS keeps WIDTH requests with values
// of 256 bytes in flight, and prints their rate, p50 and p99 in microseconds.
//
//   nodes                    three nodes on disk in the directory PLACE; the leader writes
//   stream                   quorate::client writes to stock at the address PLACE, in a session
//   stream-large, http-large stock, with values of 1 MiB and 1 MB
//   fill                     as stream, with different keys; their number replaces SECONDS
//   http-write, http-read    stock; these and the next three have a connection for each request
//   set, get                 kv
//   etcd-http                etcd's JSON gateway
//   etcd-grpc                etcd's own protocol, on one connection as the stream is
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <cstdint>
#include <cstdio>
#include <map>
#include <quorate/client.hpp>
#include <quorate/service/detail/text/base64.hpp>
#include <stock/stock.hpp>
#include <string>
#include <string_view>
#include <vector>
#include "closed_loop.hpp"
#include "measure.hpp"
#include "nodes.hpp"

namespace bench_service {

using namespace quorate_bench;
using namespace std::string_literals;

std::string const value(256, 'x');

void stream(std::string const& address, std::string const& article, std::uint32_t width,
            stopwatch& watch) {
    asio::io_context context{1};
    quorate::client<stock> shop{context.get_executor(), {.servers = {address}}};
    stock::command const command = stock::add{article, 1};
    auto running = width;
    auto const write = [&](auto const& again, steady::time_point sent) -> void {
        shop.async_propose(command, [&, sent](error_code ec, bool) mutable {
            if (ec) check(false, quorate::message_of(ec));
            if (watch.next(sent)) again(again, sent);
            else if (--running == 0) shop.async_close([](error_code) {});
        });
    };
    for (std::uint32_t i = 0; i < width; ++i)  // of many, one in sixteen is timed, as in nodes.hpp
        write(write, width <= 64 || i % 16 == 0 ? steady::now() : steady::time_point{});
    context.run();
}

/// The keys have up to 15 characters, and come in a scattered order.
point fill(std::string const& address, std::uint32_t width, std::uint64_t keys) {
    asio::io_context context{1};
    quorate::client<stock> shop{context.get_executor(), {.servers = {address}}};
    std::vector<double> latencies;
    std::uint64_t begun = 0;
    auto const write = [&](auto const& again) -> void {
        if (begun == keys) return;
        stock::command const command =
            stock::add{std::to_string((++begun * 0x9E3779B97F4A7C15U) >> 16U), 1};
        shop.async_propose(command, [&, sent = steady::now()](error_code ec, bool) {
            if (ec) check(false, quorate::message_of(ec));
            latencies.push_back(microseconds(steady::now() - sent));
            again(again);
        });
    };
    auto const start = steady::now();
    for (std::uint32_t i = 0; i < width; ++i) write(write);
    while (latencies.size() < keys) context.run_one();
    auto const seconds = microseconds(steady::now() - start) / 1e6;
    return summary(width, latencies, seconds);
}

/// As much of HTTP/2 as KV.Put of etcd needs. The requests in flight fit the server's window.
class grpc_puts {
public:
    grpc_puts(asio::ip::tcp::socket socket, stopwatch& watch)
        : socket_{std::move(socket)}, watch_{watch} {}

    void run(std::uint32_t width) {
        add_frame(settings, 0, 0, "");
        add_frame(window_update, 0, 0, big_endian(1U << 30U, 4));
        for (std::uint32_t i = 0; i < width; ++i) put(steady::now());
        std::string in;
        std::array<char, 65536> buffer{};
        while (!sent_.empty()) {
            asio::write(socket_, asio::buffer(std::exchange(out_, {})));
            in.append(buffer.data(), socket_.read_some(asio::buffer(buffer)));
            std::string_view rest = in;
            while (rest.size() >= 9 && rest.size() >= 9 + number(rest.substr(0, 3))) {
                auto const body = rest.substr(9, number(rest.substr(0, 3)));
                take(rest[3], rest[4], number(rest.substr(5, 4)), body);
                rest.remove_prefix(9 + body.size());
            }
            in.erase(0, in.size() - rest.size());
        }
    }

private:
    static constexpr char data = 0, headers = 1, settings = 4, ping = 6, window_update = 8;
    static constexpr char end_stream = 1, acknowledges = 1, end_headers = 4;

    static std::string big_endian(std::size_t n, std::size_t size) {
        std::string out(size, '\0');
        for (; size != 0; n >>= 8U) out[--size] = static_cast<char>(n);
        return out;
    }
    static std::uint32_t number(std::string_view bytes) {
        std::uint32_t n = 0;
        for (char const c : bytes) n = (n << 8U) | static_cast<unsigned char>(c);
        return n;
    }
    void add_frame(char type, char flags, std::uint32_t id, std::string_view body) {
        out_.append(big_endian(body.size(), 3) + type + flags + big_endian(id, 4)).append(body);
    }
    void put(steady::time_point now) {
        // The first request enters its fields into HPACK's table, and the others refer to them.
        auto const literal = [](char name, std::string const& text) {
            return static_cast<char>(0x40 | name) + big_endian(text.size(), 1) + text;
        };
        static auto const first = "\x83\x86" + literal(4, "/etcdserverpb.KV/Put") +
                                  literal(1, "localhost") + literal(31, "application/grpc");
        static auto const message = "\x0A\x04nail\x12\x80\x02" + value;
        static auto const body = "\0"s + big_endian(message.size(), 4) + message;
        add_frame(headers, end_headers, next_id_, next_id_ == 1 ? first : "\x83\x86\xC0\xBF\xBE");
        add_frame(data, end_stream, next_id_, body);
        sent_[next_id_] = now;
        next_id_ += 2;
    }
    void take(char type, char flags, std::uint32_t id, std::string_view body) {
        if ((type == settings || type == ping) && (flags & acknowledges) == 0)
            add_frame(type, acknowledges, 0, type == ping ? body : "");
        // A call that fails ends without a message.
        if (type == headers && (flags & end_stream) != 0)
            check(!sent_.contains(id), "a put failed");
        if (type != data) return;
        if (auto call = sent_.extract(id); call && watch_.next(call.mapped())) put(call.mapped());
    }

    asio::ip::tcp::socket socket_;
    stopwatch& watch_;
    std::string out_ = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    std::uint32_t next_id_ = 1;
    std::map<std::uint32_t, steady::time_point> sent_;
};

point measure(std::string const& kind, std::string const& place, std::uint32_t width,
              double seconds) {
    if (kind == "nodes")
        return processes<quorate::default_policies>(
                   {.widths = {width},
                    .per_point = std::chrono::milliseconds{static_cast<int>(1000 * seconds)},
                    .directory = place})
            .front();
    if (kind == "fill") return fill(place, width, static_cast<std::uint64_t>(seconds));
    std::map<std::string, std::string> const requests{
        {"http-large", post("/v1/commands/add",
                            R"({"article":")" + std::string(1'000'000, 'x') + R"(","count":1})")},
        {"http-write", post("/v1/commands/add", R"({"article":")" + value + R"(","count":1})")},
        {"http-read", post("/v1/queries/left", R"({"article":")" + value + R"("})")},
        {"set", "*3\r\n$3\r\nSET\r\n$4\r\nnail\r\n$256\r\n" + value + "\r\n"},
        {"get", "*2\r\n$3\r\nGET\r\n$4\r\nnail\r\n"},
        {"etcd-http", post("/v3/kv/put", R"({"key":"bmFpbA==","value":")" +
                                             quorate::service::to_base64(value) + R"("})")}};
    stopwatch watch{seconds};
    asio::io_context context;
    if (kind == "stream") stream(place, value, width, watch);
    else if (kind == "stream-large") stream(place, std::string(1U << 20U, 'x'), width, watch);
    else if (kind == "etcd-grpc") grpc_puts{connect(context, place), watch}.run(width);
    else connections(place, requests.at(kind), width, watch);
    return watch.result(width);
}

}  // namespace bench_service

int main(int argc, char** argv) try {
    quorate_bench::check(argc == 5, "usage: bench_service KIND PLACE WIDTH SECONDS");
    auto const p = bench_service::measure(
        argv[1], argv[2], static_cast<std::uint32_t>(std::stoul(argv[3])), std::stod(argv[4]));
    quorate_bench::check(p.failed == 0 && p.per_second > 0, "requests have failed");
    std::printf("%.0f %.1f %.1f\n", p.per_second, p.p50, p.p99);
} catch (std::exception const& e) {
    std::fprintf(stderr, "bench: %s\n", e.what());
    return 1;
}
