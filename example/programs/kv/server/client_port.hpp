// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_CLIENT_PORT_HPP
#define QUORATE_EXAMPLE_KV_SERVER_CLIENT_PORT_HPP

#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <memory>
#include <quorate/service/detail/port/listener.hpp>
#include <quorate/service/detail/process/client_limit.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "strangers.hpp"

namespace quorate::inline v1::service {

/// The port of `--client` for a program's own protocol: it accepts connections, keeps their number
/// within the limit, and closes those that do not log in. Not thread-safe. It must live as long as
/// its executor runs.
///
/// A `Session` is owned by its pending operations. It has `start()`, `is_stranger()` and
/// `end_if_stranger(seconds)`; see `strangers`.
template <class Session, class Executor>
class client_port {
public:
    using socket = typename basic_listener<Executor>::socket;

    explicit client_port(Executor executor) : listener_{std::move(executor)} {}

    /// Sets the limit of clients. The program itself needs `own_descriptors`. Returns one line that
    /// says what is wrong, or an empty string.
    std::string limit(process_options const& o, std::size_t own_descriptors) {
        return limit_clients(o.clients_max, open_files_limit(),
                             reserved_descriptors(o, own_descriptors), sessions_max_);
    }
    std::size_t sessions_max() const { return sessions_max_; }

    basic_listener<Executor>& listener() { return listener_; }

    /// Starts a `make(socket)` for each connection, which returns a shared pointer. If there is no
    /// room, sends the text that `refuse()` returns and closes at once, to free the descriptor.
    template <class Make, class Refuse>
    void accept(Make make, Refuse refuse) {
        listener_.accept([this, make, refuse](socket s) {
            auto const now = std::chrono::steady_clock::now();
            if (now - swept_at_ >= std::chrono::milliseconds{10}) {
                sweep();
                swept_at_ = now;
            }
            boost::system::error_code ignored;
            auto const from = s.remote_endpoint(ignored).address();
            if (!strangers_.make_room(from, is_full(), now)) return turn_away(s, refuse());
            s.set_option(boost::asio::ip::tcp::no_delay{true}, ignored);
            std::shared_ptr<Session> const session = make(std::move(s));
            sessions_.push_back(session);
            if (session->is_stranger()) strangers_.add(from, session);
            session->start();
        });
    }

    /// Calls `f(session)` for each open connection.
    template <class Function>
    void for_each(Function f) {
        for (auto const& weak : sessions_)
            if (auto const s = weak.lock()) f(*s);
    }
    /// Closes the connections that have not logged in within ten seconds, or within one if they
    /// take the place of others. Call it periodically.
    void end_slow_strangers() {
        std::chrono::seconds const limit{is_full() || strangers_.are_many() ? 1 : 10};
        for_each([&](Session& s) { s.end_if_stranger(limit); });
    }
    /// Whether all sessions have ended.
    bool is_empty() {
        sweep();
        return sessions_.empty();
    }

private:
    bool is_full() const { return sessions_.size() >= sessions_max_; }
    void sweep() {
        std::erase_if(sessions_, [](auto const& known) { return known.expired(); });
    }
    static void turn_away(socket& s, std::string_view why) {
        boost::system::error_code ignored;
        s.non_blocking(true, ignored);
        s.write_some(boost::asio::buffer(why), ignored);
        s.close(ignored);
    }

    basic_listener<Executor> listener_;
    std::vector<std::weak_ptr<Session>> sessions_;
    std::chrono::steady_clock::time_point swept_at_{};
    strangers<Session> strangers_;
    std::size_t sessions_max_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
