// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_CLOSED_LOOP_HPP
#define QUORATE_TEST_BENCH_CLOSED_LOOP_HPP

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <quorate/transports/detail/address.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <string>
#include <vector>
#include "measure.hpp"

/// Clients that send their next request when the previous one has been answered.
namespace quorate_bench {

namespace asio = boost::asio;

/// Times the requests of a closed loop. The first fifth of the time does not count.
class stopwatch {
public:
    explicit stopwatch(double seconds)
        : seconds_{seconds}, warm_{after(seconds / 5)}, end_{after(seconds)} {}

    /// A request has ended. Returns whether another one follows. If the request was timed, `sent`
    /// is not the epoch, and becomes now.
    bool next(steady::time_point& sent) {
        bool const is_timed = sent != steady::time_point{};
        if (is_timed) now_ = steady::now();
        bool const counts = warm_ <= now_ && now_ < end_;
        if (counts) ++done_;
        if (counts && is_timed) latencies_.push_back(microseconds(now_ - sent));
        if (is_timed) sent = now_;
        return now_ < end_;
    }
    point result(std::uint32_t width) {
        auto p = summary(width, latencies_, 1);
        p.per_second = static_cast<double>(done_) / (seconds_ * 4 / 5);
        return p;
    }

private:
    static steady::time_point after(double seconds) {
        return steady::now() +
               std::chrono::duration_cast<steady::duration>(std::chrono::duration<double>{seconds});
    }

    double seconds_;
    steady::time_point warm_;
    steady::time_point end_;
    steady::time_point now_;
    std::uint64_t done_ = 0;
    std::vector<double> latencies_;
};

inline asio::ip::tcp::socket connect(asio::io_context& context, std::string const& address) {
    using namespace quorate::transports;
    asio::ip::tcp::socket s{context};
    s.connect(numeric_endpoint(parse_address(address).value()).value());
    s.set_option(asio::ip::tcp::no_delay{true});
    return s;
}

/// Whether the whole answer has arrived. Any answer but a success ends the program.
inline bool is_answered(std::string const& in) {
    if (in.starts_with("+OK") || in.starts_with("$256"))
        return in.ends_with("K\r\n") || in.ends_with("x\r\n");
    auto const body = in.find("\r\n\r\n");
    if (body == std::string::npos && in.starts_with('H')) return false;
    if (!in.starts_with("HTTP/1.1 200")) check(false, in);
    auto const length = std::strtoul(in.c_str() + in.find("Content-Length: ") + 16, nullptr, 10);
    return in.size() == body + 4 + length;
}

/// One request at a time, of HTTP or RESP.
struct connection {
    void send() {
        in.clear();
        asio::write(socket, asio::buffer(request));
        receive();
    }
    void receive() {
        socket.async_read_some(asio::buffer(buffer),
                               [this](boost::system::error_code ec, std::size_t size) {
                                   if (ec) check(false, ec.message());
                                   if (!is_answered(in.append(buffer.data(), size))) receive();
                                   else if (watch.next(sent)) send();
                               });
    }

    asio::ip::tcp::socket socket;
    std::string const& request;
    stopwatch& watch;
    steady::time_point sent = steady::now();
    std::string in{};
    std::array<char, 2048> buffer{};
};

inline void connections(std::string const& address, std::string const& request, std::uint32_t width,
                        stopwatch& watch) {
    asio::io_context context{1};
    std::deque<connection> all;
    while (all.size() < width) all.push_back({connect(context, address), request, watch});
    for (auto& c : all) c.send();
    context.run();
}

inline std::string post(std::string const& path, std::string const& body) {
    return "POST " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n" +
           "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
}

}  // namespace quorate_bench

#endif
