// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_NET_STATION_HPP
#define QUORATE_TEST_NET_STATION_HPP

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/socket_base.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/transport.hpp>
#include <quorate/transports/tcp.hpp>
#include <span>
#include <string>
#include <support/recorder.hpp>
#include <utility>
#include <vector>

/// Nodes' transports on loopback, and the strangers who call them.
namespace net_test {

using namespace quorate;
using namespace quorate::transports;
using namespace std::chrono_literals;
using boost::asio::io_context;
using transports_test::identity;
using transports_test::recorder;
using io_executor = io_context::executor_type;
using raw_socket = boost::asio::ip::tcp::socket;

inline tcp::options quick(std::string listen = "127.0.0.1:0") {
    tcp::options o;
    o.listen = std::move(listen);
    o.backoff_min = 2ms;
    o.backoff_max = 20ms;
    return o;
}

/// A node's transport, and what it told its receiver.
template <class Transport>
struct station_of {
    local_identity self;
    recorder seen;
    typename Transport::template endpoint<io_executor, recorder> end;

    station_of(io_context& ctx, local_identity const& who,
               typename Transport::options const& o = quick())
        : self{who}, end{ctx.get_executor(), o, seen} {
        auto const why = end.listen(self);
        BOOST_REQUIRE_MESSAGE(!why, why.text);
    }
    std::string at() const { return end.local_address(); }
};
using station = station_of<tcp>;

template <class Condition>
bool run_until(io_context& ctx, Condition done) {
    auto const deadline = std::chrono::steady_clock::now() + 20s;
    while (!done()) {
        if (std::chrono::steady_clock::now() > deadline) return false;
        if (ctx.stopped()) ctx.restart();
        ctx.run_one_for(10ms);
    }
    return true;
}

inline parcel heartbeat(std::uint64_t from, std::uint64_t to, std::uint64_t round) {
    return {{identity(from).self, identity(to).self, {1}, {1}, messages::heartbeat{{1}, round, {}}},
            {},
            {}};
}

inline parcel append(std::uint64_t from, std::uint64_t to, entry_run const& run) {
    parcel p{{identity(from).self,
              identity(to).self,
              {7},
              {1},
              messages::append{{1}, 1, {{7}, {run.first.value - 1}}, run.count, {}}},
             {},
             {}};
    p.entries.push_back(run);
    return p;
}

template <class From, class To>
bool exchange(io_context& ctx, From& from, To& to, std::uint64_t from_id, std::uint64_t to_id) {
    auto const before = to.seen.parcels.size();
    return run_until(ctx, [&] { return from.end.send(heartbeat(from_id, to_id, 1)); }) &&
           (from.end.flush(), run_until(ctx, [&] { return to.seen.parcels.size() > before; }));
}

template <class Transport>
struct two_of {
    io_context ctx;
    station_of<Transport> a;
    station_of<Transport> b;

    explicit two_of(typename Transport::options const& o = quick())
        : a{ctx, identity(1), o}, b{ctx, identity(2), o} {
        a.end.connect({2}, b.at());
        b.end.connect({1}, a.at());
        BOOST_REQUIRE(
            run_until(ctx, [&] { return a.seen.peers.size() >= 2 && b.seen.peers.size() >= 2; }));
    }
};
using two = two_of<tcp>;

#ifndef _WIN32
/// The open descriptors that a child process would get.
inline std::vector<int> inheritable_descriptors() {
    std::vector<int> all;
    for (int descriptor = 0; descriptor < 1024; ++descriptor)
        if ((::fcntl(descriptor, F_GETFD) & FD_CLOEXEC) == 0) all.push_back(descriptor);
    return all;
}
#endif

/// A stranger, or a peer whose bytes we choose.
struct stranger {
    raw_socket socket;

    stranger(io_context& ctx, std::string const& to) : socket{ctx} {
        socket.connect(*numeric_endpoint(*parse_address(to)));
    }
    void say(bytes_view bytes) {
        boost::asio::write(socket, boost::asio::buffer(bytes.data(), bytes.size()));
    }
    void say(std::string const& text) { say(std::as_bytes(std::span{text})); }
    bool is_closed() {
        std::array<char, 4096> drop;
        boost::system::error_code ec;
        while (!ec) (void)socket.read_some(boost::asio::buffer(drop), ec);
        return ec == boost::asio::error::eof || ec == boost::asio::error::connection_reset;
    }
};

/// A slow link: what is sent to `at()` comes to `to` at so many bytes a millisecond.
class paced_link {
public:
    paced_link(io_context& ctx, std::string const& to, std::size_t rate)
        : in_{ctx}, out_{ctx}, timer_{ctx}, chunk_(rate * 5), acceptor_{ctx} {
        acceptor_.open(boost::asio::ip::tcp::v4());
        // Few bytes wait in the system: a link does not take more than it can carry either.
        acceptor_.set_option(boost::asio::socket_base::receive_buffer_size{128 << 10});
        acceptor_.bind({boost::asio::ip::address_v4::loopback(), 0});
        acceptor_.listen();
        acceptor_.async_accept(in_, [this, to](boost::system::error_code ec) {
            if (ec) return;
            out_.connect(*numeric_endpoint(*parse_address(to)));
            carry();
            carry_back();
        });
    }
    std::string at() const { return to_text(acceptor_.local_endpoint()); }

private:
    void carry() {
        in_.async_read_some(boost::asio::buffer(chunk_),
                            [this](boost::system::error_code ec, std::size_t size) {
                                if (ec) return;
                                boost::asio::write(out_, boost::asio::buffer(chunk_, size), ec);
                                timer_.expires_after(5ms * size / chunk_.size());
                                timer_.async_wait([this](boost::system::error_code late) {
                                    if (!late) carry();
                                });
                            });
    }
    void carry_back() {
        out_.async_read_some(boost::asio::buffer(back_),
                             [this](boost::system::error_code ec, std::size_t size) {
                                 if (ec) return;
                                 boost::asio::write(in_, boost::asio::buffer(back_, size), ec);
                                 carry_back();
                             });
    }

    raw_socket in_;
    raw_socket out_;
    boost::asio::steady_timer timer_;
    std::vector<char> chunk_;
    std::array<char, 4096> back_;
    boost::asio::ip::tcp::acceptor acceptor_;
};

inline std::vector<std::byte> frame_of(parcel const& p) {
    frame_head head;
    encode_head(head, 1, p);
    std::vector<std::byte> out{head.view().begin(), head.view().end()};
    for (auto const& run : p.entries)
        out.insert(out.end(), run.bytes.view().begin(), run.bytes.view().end());
    return out;
}

}  // namespace net_test

#endif
