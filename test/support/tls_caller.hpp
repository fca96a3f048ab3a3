// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_TLS_CALLER_HPP
#define QUORATE_TEST_SUPPORT_TLS_CALLER_HPP

#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <cstddef>
#include <quorate/transports/detail/handshake.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <quorate/transports/detail/tls_session.hpp>
#include <quorate/transports/tls_credentials.hpp>
#include <span>
#include <string>
#include <string_view>

namespace tls_test {

struct last_words {
    std::string text;         ///< what came back, until the other side closed the connection
    bool are_ended = false;   ///< with a close_notify
    std::string certificate;  ///< of the other side, if it is good
};

/// Says this, and in the same segment that nothing more comes. Waits for the answer. `own` must
/// trust the other side.
inline last_words say_and_end(std::string const& address,
                              quorate::transports::tls_identity const& own, std::string_view text) {
    using namespace quorate::transports;
    boost::asio::io_context ctx;
    boost::asio::ip::tcp::socket socket{ctx};
    socket.connect(*numeric_endpoint(*parse_address(address)));
    static thread_local std::string shown;
    shown.clear();
    auto const look = [](X509 const& theirs, peer_claim const&) {
        shown = describe(theirs);
        return true;
    };
    tls_session session{own, look, {{1}, {}}};
    std::array<std::byte, 16384> bytes{};
    std::array<char, 16384> room{};
    last_words all;
    boost::system::error_code ec;
    bool has_spoken = false;
    while (!ec && !session.is_over()) {
        if (session.shake_hands() && !has_spoken) {
            session.seal(std::as_bytes(std::span{text}));
            session.end();
            has_spoken = true;
        }
        boost::asio::write(socket, boost::asio::buffer(session.output()), ec);
        session.output().clear();
        auto const size = socket.read_some(boost::asio::buffer(bytes), ec);
        session.receive(std::span{bytes}.first(size));
        while (auto const got = session.read(std::as_writable_bytes(std::span{room})))
            all.text.append(room.data(), got);
    }
    all.certificate = shown;
    all.are_ended = session.is_over() && !session.why();
    return all;
}

}  // namespace tls_test

#endif
