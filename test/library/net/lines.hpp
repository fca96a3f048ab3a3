// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_NET_LINES_HPP
#define QUORATE_TEST_NET_LINES_HPP

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/socket_base.hpp>
#include <boost/asio/write.hpp>
#include <cstddef>
#include <deque>
#include <limits>
#include <string>
#include "station.hpp"

namespace net_test {

/// Stands between a node and its peer. Each connection is a line of its own, which a test can cut.
class exchange_of_lines {
public:
    struct line {
        raw_socket near;  ///< of who dialled
        raw_socket far;
        std::size_t carried = 0;  ///< in bytes, to the far end
        /// More bytes at once do not pass, and neither does what is behind them. So it is where
        /// large packets are lost: the system sends them again for ever, and the rest must wait.
        std::size_t packet_max = std::numeric_limits<std::size_t>::max();
        std::array<char, 1U << 16U> there{};
        std::array<char, 4096> back{};

        explicit line(io_context& ctx) : near{ctx}, far{ctx} {}
        bool is_cut() const { return !near.is_open(); }
        void cut() {
            near.close();
            far.close();
        }
    };

    exchange_of_lines(io_context& ctx, std::string const& to) : ctx_{ctx}, to_{to}, acceptor_{ctx} {
        acceptor_.open(boost::asio::ip::tcp::v4());
        // What a line does not carry soon fills the system's buffer, and is then not acknowledged.
        acceptor_.set_option(boost::asio::socket_base::receive_buffer_size{64 << 10});
        acceptor_.bind({boost::asio::ip::address_v4::loopback(), 0});
        acceptor_.listen();
        accept();
    }
    std::string at() const { return to_text(acceptor_.local_endpoint()); }
    std::size_t size() const { return lines_.size() - 1; }  // the last one waits for who dials
    line& operator[](std::size_t number) { return lines_[number]; }

private:
    void accept() {
        auto& l = lines_.emplace_back(ctx_);
        acceptor_.async_accept(l.near, [this, &l](boost::system::error_code ec) {
            if (ec) return;
            accept();
            l.far.connect(*numeric_endpoint(*parse_address(to_)), ec);
            if (ec) return l.cut();  // the peer is not up yet
            carry(l, l.near, l.far, l.there, true);
            carry(l, l.far, l.near, l.back, false);
        });
    }
    template <std::size_t N>
    static void carry(line& l, raw_socket& from, raw_socket& to, std::array<char, N>& bytes,
                      bool there) {
        from.async_read_some(
            boost::asio::buffer(bytes), [&, there](boost::system::error_code ec, std::size_t size) {
                if (ec) return l.cut();
                if (there && l.packet_max < size) return;
                if (there) l.carried += size;
                boost::asio::async_write(to, boost::asio::buffer(bytes, size),
                                         [&, there](boost::system::error_code bad, std::size_t) {
                                             if (bad) return l.cut();
                                             carry(l, from, to, bytes, there);
                                         });
            });
    }

    io_context& ctx_;
    std::string to_;
    boost::asio::ip::tcp::acceptor acceptor_;
    std::deque<line> lines_;
};

}  // namespace net_test

#endif
