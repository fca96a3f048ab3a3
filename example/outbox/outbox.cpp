// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A shop that reports each order to a warehouse after it is committed: at least once, and with a
// key by which the warehouse recognizes a repetition (doc/applications.md).
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read_until.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/write.hpp>
#include <boost/numeric/conversion/cast.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <quorate/serve.hpp>
#include <quorate/while_leading.hpp>
#include <stdexcept>
#include <string>
#include <string_view>
#include <variant>

namespace asio = boost::asio;
using asio::use_awaitable;

// clang-format off
struct message { std::string key, text; };

struct shop {
    struct order { std::string article; };
    struct sent { std::string key; };
    struct unsent {};
    using command = std::variant<order, sent>;
    using query = std::variant<unsent>;

    static quorate::right needs(order const&) { return quorate::right::write; }
    static quorate::right needs(sent const&) { return quorate::right::program; }

    void apply(order const& o, quorate::context const& at) {
        quorate::log_position const place{at.place.cluster, at.place.at.index};
        outbox.push_back({quorate::to_text(place), o.article});
    }
    void apply(sent const& s) {
        if (!outbox.empty() && outbox.front().key == s.key) outbox.pop_front();
    }
    std::uint64_t answer(unsent) const { return outbox.size(); }

    std::deque<message> outbox;
};
// clang-format on

std::uint32_t warehouse_port = 0;

/// Posts the message to the warehouse. Throws unless that confirms it within ten seconds.
asio::awaitable<void> deliver(message const& m) {
    auto const executor = co_await asio::this_coro::executor;
    auto const socket = std::make_shared<asio::ip::tcp::socket>(executor);
    asio::steady_timer timeout{executor, std::chrono::seconds{10}};
    timeout.async_wait([socket](quorate::error_code canceled) {
        if (!canceled) socket->close();
    });
    asio::ip::tcp::endpoint const warehouse{asio::ip::address_v4::loopback(),
                                            boost::numeric_cast<std::uint16_t>(warehouse_port)};
    auto const request = "POST /orders HTTP/1.0\r\nIdempotency-Key: " + m.key +
                         "\r\nContent-Length: " + std::to_string(m.text.size()) + "\r\n\r\n" +
                         m.text;
    std::string response;
    co_await socket->async_connect(warehouse, use_awaitable);
    co_await asio::async_write(*socket, asio::buffer(request), use_awaitable);
    co_await asio::async_read_until(*socket, asio::dynamic_buffer(response, 4096), '\r',
                                    use_awaitable);
    response.resize(response.find('\r'));
    if (response.find(" 2") != std::string_view{"HTTP/1.0"}.size())
        throw std::runtime_error{"the warehouse answered " + response};
}

std::optional<message> oldest(quorate::sessions<shop> const& state) {
    auto const& outbox = state.machine().outbox;
    return outbox.empty() ? std::nullopt : std::optional{outbox.front()};
}

asio::awaitable<void> send_all(quorate::serve_options<shop>::node_type& node, quorate::office) {
    for (;;) {
        auto const applied = node.status().applied;
        auto const m = co_await node.async_read(oldest, use_awaitable);
        if (m) {
            co_await deliver(*m);
            shop::sent const confirmation{m->key};
            co_await node.async_propose(confirmation, use_awaitable);
        } else {
            co_await node.async_wait(quorate::until::applied(next(applied)), use_awaitable);
        }
    }
}

int main(int argc, char** argv) {
    quorate::service::flag const port{"--warehouse", "PORT", "its HTTP port on this host",
                                      quorate::service::number_into(warehouse_port)};
    return quorate::serve<shop>(argc, argv,
                                {.flags = {port}, .use_node = quorate::while_leading(send_all)});
}
