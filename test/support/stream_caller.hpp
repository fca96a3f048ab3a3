// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_STREAM_CALLER_HPP
#define QUORATE_TEST_SUPPORT_STREAM_CALLER_HPP

#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <string>
#include <support/http_caller.hpp>
#include <support/served_machine.hpp>

namespace served_test {

/// A blocking client of the stream of a server of `tally`.
struct stream_caller {
    using errc = quorate::errc;
    struct answer {
        std::uint64_t request = 0;
        std::uint64_t group = 0;
        errc error = errc::frame_corrupt;  ///< if the connection has ended
        quorate::session_outcome outcome{};
        quorate::session_id session{};
        quorate::log_position position{};
        std::string value{};
    };

    explicit stream_caller(std::string const& address, std::string const& fields = "",
                           std::string const& frames = "", std::string const& hello = hello_frame())
        : socket{address} {
        socket.send(http_test::request("GET", "/v1/stream", "", fields + "Upgrade: quorate/1\r\n") +
                    hello + frames);
        std::string head;
        while (head.find("\r\n\r\n") == std::string::npos) head += more();
        BOOST_REQUIRE(head.starts_with("HTTP/1.1 101 "));
        input.receive(head.substr(head.find("\r\n\r\n") + 4));
        BOOST_REQUIRE(next().error == errc::ok);
    }
    std::string more() {
        auto bytes = socket.read_some();
        BOOST_REQUIRE((!bytes.empty() && bytes != "timeout"));
        return bytes;
    }
    answer next() {
        using namespace quorate::service;
        for (;;) {
            auto const head = input.head();
            if (auto const body = head ? input.body(*head) : std::nullopt) {
                input.pop(*head);
                if (head->kind == frame_kind::view) {
                    view = parse_message<view_message>(*body).value();
                    return {head->request, head->group, errc::ok};
                }
                auto const r = parse_message<reply_message>(*body).value();
                return {head->request,
                        head->group,
                        r.error,
                        r.outcome,
                        r.session,
                        r.position,
                        std::string{chars_of(r.value)}};
            }
            auto const bytes = socket.read_some();
            BOOST_REQUIRE(bytes != "timeout");
            if (bytes.empty()) return {};
            input.receive(bytes);
        }
    }
    answer call(std::string const& frames) {
        socket.send(frames);
        return next();
    }
    /// When this returns, the server has taken these frames.
    void submit(std::string const& frames) {
        BOOST_REQUIRE(call(frames + frame(999, quorate::service::ping_message{})).request == 999);
    }
    bool is_closed() { return next().error == errc::frame_corrupt; }

    http_test::caller socket;
    quorate::service::frame_reader input;
    quorate::service::view_message view;
};

}  // namespace served_test

#endif
