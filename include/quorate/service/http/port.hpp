// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_HTTP_PORT_HPP
#define QUORATE_SERVICE_HTTP_PORT_HPP

#include <algorithm>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <quorate/failure.hpp>
#include <quorate/service/http/connection.hpp>
#include <quorate/service/http/eviction.hpp>
#include <quorate/service/port/listener.hpp>
#include <quorate/service/port/turns.hpp>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::service {

/// Accepts the connections of an HTTP service, and bounds their number and their time. After
/// `listen`, all functions are called on the strand. Pending operations keep the port alive until
/// it is closed.
class http_port : public std::enable_shared_from_this<http_port> {
public:
    http_port(port_executor const& strand, http_service service)
        : service_{std::move(service)},
          listener_{strand},
          handshakes_{strand},
          timer_{strand},
          last_answers_{strand} {}

    /// See `basic_listener::listen`.
    failure listen(endpoints const& found, std::string const& address, std::string const& guests) {
        return listener_.listen(found, address, guests);
    }
    std::string address() const { return listener_.address(); }

    void start() {
        listener_.accept([self = shared_from_this()](port_socket s) { self->take(std::move(s)); });
    }
    /// Ends the connections whose rights are gone, after the credentials were read again.
    void check_rights() {
        for (auto const& c : connections_) c->check_rights();
    }
    /// From now on each response ends its connection, so that clients and proxies do not reuse a
    /// connection just as it is closed.
    void begin_stop() { service_.is_stopping = true; }
    bool owes_answers() const {
        return std::ranges::any_of(connections_, [](auto const& c) { return c->owes_answer(); });
    }
    /// Lets no new connection begin, and calls `done` when the requests that are on their way have
    /// arrived, or at `until`. Call `finish` then.
    void await_requests(std::chrono::steady_clock::time_point until, std::function<void()> done) {
        listener_.stop_handshakes();
        last_answers_.expires_after(std::chrono::milliseconds{10});
        last_answers_.async_wait([self = shared_from_this(), until,
                                  done = std::move(done)](boost::system::error_code) mutable {
            auto const awaits = [](auto const& c) { return c->awaits_request(); };
            if (until <= std::chrono::steady_clock::now() ||
                std::ranges::none_of(self->connections_, awaits))
                return done();
            self->await_requests(until, std::move(done));
        });
    }
    /// Closes the port, lets the connections send the answers that they owe, and calls `done` when
    /// they are gone, or after two seconds. Call `close` then. Call this only once.
    void finish(std::function<void()> done) {
        listener_.close();
        for (auto const& c : connections_) c->finish_soon();
        await_last_answers(std::chrono::steady_clock::now() + std::chrono::seconds{2},
                           std::move(done));
    }
    /// Closes the port and all connections. The service is not called afterwards.
    void close() {
        listener_.close();
        timer_.cancel();
        for (auto const& c : std::exchange(connections_, {})) c->close_now();
    }

private:
    void take(port_socket socket) {
        boost::system::error_code ignored;
        socket.set_option(boost::asio::ip::tcp::no_delay{true}, ignored);
        auto const c = std::make_shared<http_connection>(std::move(socket), service_, handshakes_);
        if (!make_room()) return c->evict();
        connections_.push_back(c);
        c->start();
        if (!std::exchange(is_timing_, true)) check_times_later();
    }
    /// Connections take descriptors, which the node needs for its log (rule: ports-are-bounded).
    bool make_room() {
        forget_closed();
        auto const& limits = service_.limits;
        bool const has_many_strangers =
            connections_.size() >= limits.strangers_max &&
            std::cmp_greater_equal(
                std::ranges::count_if(connections_, &http_connection::is_stranger),
                limits.strangers_max);
        if (connections_.size() < limits.connections_max && !has_many_strangers) return true;
        std::vector<occupant> all;
        all.reserve(connections_.size());
        for (auto const& c : connections_)
            all.push_back(has_many_strangers && !c->is_stranger()
                              ? occupant{occupant::kind::busy, {}}
                              : c->occupancy());
        auto const chosen = choose_eviction(all);
        if (chosen) connections_[*chosen]->evict();
        forget_closed();
        return chosen.has_value();
    }
    void forget_closed() {
        std::erase_if(connections_, [](auto const& c) { return c->is_gone(); });
    }
    void await_last_answers(std::chrono::steady_clock::time_point until,
                            std::function<void()> done) {
        forget_closed();
        if (connections_.empty() || until <= std::chrono::steady_clock::now()) return done();
        last_answers_.expires_after(std::chrono::milliseconds{10});
        last_answers_.async_wait([self = shared_from_this(), until,
                                  done = std::move(done)](boost::system::error_code) mutable {
            self->await_last_answers(until, std::move(done));
        });
    }
    /// One timer serves all connections, and runs only while there are any.
    void check_times_later() {
        timer_.expires_after(std::min(service_.limits.head_time, service_.limits.idle_time) / 10);
        timer_.async_wait([self = shared_from_this()](boost::system::error_code ec) {
            if (ec) return;
            auto const now = std::chrono::steady_clock::now();
            for (auto const& c : self->connections_) c->check_time(now);
            self->forget_closed();
            self->is_timing_ = !self->connections_.empty();
            if (self->is_timing_) self->check_times_later();
        });
    }

    http_service service_;
    basic_listener<port_executor> listener_;
    turns handshakes_;
    boost::asio::steady_timer timer_;
    boost::asio::steady_timer last_answers_;
    std::vector<std::shared_ptr<http_connection>> connections_;  ///< oldest first
    bool is_timing_ = false;
};

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
