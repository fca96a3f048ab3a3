// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_PORT_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_PORT_HPP

#include <algorithm>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <quorate/failure.hpp>
#include <quorate/service/detail/http/connection.hpp>
#include <quorate/service/detail/http/eviction.hpp>
#include <quorate/service/detail/port/listener.hpp>
#include <quorate/service/detail/port/turns.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// Accepts the connections of an HTTP service, and bounds their number and their time. After
/// `listen`, all functions are called on the strand. Pending operations keep the port alive until
/// it is closed.
class http_port : public std::enable_shared_from_this<http_port> {
    using clock = std::chrono::steady_clock;

public:
    http_port(port_executor const& strand, http_service service)
        : service_{std::move(service)},
          listener_{strand},
          handshakes_{strand},
          timer_{strand},
          poll_timer_{strand} {}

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
        for (auto const& [number, c] : connections_) c->check_rights();
    }
    /// From now on each response ends its connection, so that clients and proxies do not reuse a
    /// connection just as it is closed.
    void begin_stop() { service_.is_stopping = true; }
    bool owes_answers() const {
        return std::ranges::any_of(connections_,
                                   [](auto const& c) { return c.second->owes_answer(); });
    }
    /// Lets no new connection begin, and calls `done` when the requests that are on their way have
    /// arrived, or at `until`. Call `finish` then.
    void await_requests(clock::time_point until, std::function<void()> done) {
        listener_.stop_handshakes();
        wait_while([](http_connection& c) { return c.awaits_request(); }, until, std::move(done));
    }
    /// Closes the port, lets the connections send the answers that they owe, and calls `done` when
    /// they are gone, or after two seconds. Call `close` then. Call this only once.
    void finish(std::function<void()> done) {
        listener_.close();
        for (auto const& [number, c] : connections_) c->finish_soon();
        forget_closed();
        if (connections_.empty()) return done();
        wait_while([](http_connection& c) { return !c.is_gone(); },
                   clock::now() + std::chrono::seconds{2}, std::move(done));
    }
    /// Closes the port and all connections. The service is not called afterwards.
    void close() {
        listener_.close();
        timer_.cancel();
        timed_.clear();
        for (auto const& [number, c] : std::exchange(connections_, {})) c->close_now();
    }

private:
    static constexpr std::size_t checks_per_accept = 64;

    void take(port_socket socket) {
        boost::system::error_code ignored;
        socket.set_option(boost::asio::ip::tcp::no_delay{true}, ignored);
        auto const c =
            std::make_shared<http_connection>(std::move(socket), service_, handshakes_, usage_);
        if (!make_room(*c)) {
            if (service_.meter) service_.meter->refused_connections.add();
            return;
        }
        connections_.emplace_hint(connections_.end(), c->number(), c);
        c->start();
        if (!std::exchange(is_timing_, true)) check_times_later();
    }
    /// Connections take descriptors, which the node needs for its log (rule: ports-are-bounded).
    /// If there is no room, it closes `fresh` and returns false.
    bool make_room(http_connection& fresh) {
        forget_closed();
        auto const& limits = service_.limits;
        bool const has_many_strangers = strangers_.size() >= limits.strangers_max;
        if (connections_.size() < limits.connections_max && !has_many_strangers) return true;
        if (!has_many_strangers) find_departed_clients();
        auto const chosen = (has_many_strangers ? strangers_ : all_).first();
        auto const limit = has_many_strangers ? limits.strangers_max : limits.connections_max;
        (chosen ? *connections_.at(*chosen) : fresh)
            .evict("the server is at its limit of " + std::to_string(limit) + " connections" +
                   (has_many_strangers ? " that have not sent an authorized request yet" : "") +
                   ": try again, or use another server");
        forget_closed();
        return chosen.has_value();
    }
    /// A connection that waits for an answer may not be reading, and then does not notice a close.
    void find_departed_clients() {
        auto next = connections_.upper_bound(last_checked_);
        for (auto left = std::min(checks_per_accept, connections_.size()); left != 0; --left) {
            if (next == connections_.end()) next = connections_.begin();
            auto const& [number, c] = *next++;
            last_checked_ = number;
            all_.set(number, c->occupancy());
        }
    }
    /// Also records what the other connections that have reported a change are doing now.
    void forget_closed() {
        for (auto const number : std::exchange(usage_->changed, {})) {
            auto const found = connections_.find(number);
            if (found == connections_.end()) continue;
            auto const& c = found->second;
            auto const state = c->occupancy();
            if (c->is_stranger()) strangers_.set(number, state);
            else strangers_.erase(number);
            all_.set(number, state);
            if (c->needs_timer()) timed_.try_emplace(number, c);
            else timed_.erase(number);
            if (!c->is_gone()) continue;
            all_.erase(number);
            connections_.erase(found);
        }
    }
    /// Checks every 10 ms, and calls `done` once no connection is pending, or at `until`.
    void wait_while(bool (*is_pending)(http_connection&), clock::time_point until,
                    std::function<void()> done) {
        poll_timer_.expires_after(std::chrono::milliseconds{10});
        poll_timer_.async_wait([self = shared_from_this(), is_pending, until,
                                done = std::move(done)](boost::system::error_code) mutable {
            auto const pending = [&](auto const& c) { return is_pending(*c.second); };
            if (until <= clock::now() || std::ranges::none_of(self->connections_, pending))
                return done();
            self->wait_while(is_pending, until, std::move(done));
        });
    }
    /// One timer serves all connections, and runs only while there are any.
    void check_times_later() {
        timer_.expires_after(std::min(service_.limits.head_time, service_.limits.idle_time) / 10);
        timer_.async_wait([self = shared_from_this()](boost::system::error_code ec) {
            if (ec) return;
            self->forget_closed();
            auto const now = clock::now();
            for (auto const& [number, c] : self->timed_) c->check_time(now);
            self->forget_closed();
            self->is_timing_ = !self->connections_.empty();
            if (self->is_timing_) self->check_times_later();
        });
    }

    http_service service_;
    basic_listener<port_executor> listener_;
    turns handshakes_;
    boost::asio::steady_timer timer_;
    boost::asio::steady_timer poll_timer_;
    std::map<std::uint64_t, std::shared_ptr<http_connection>> connections_;  ///< by number
    std::map<std::uint64_t, std::shared_ptr<http_connection>> timed_;  ///< those with `needs_timer`
    std::shared_ptr<port_usage> usage_ = std::make_shared<port_usage>();
    eviction_order all_;
    eviction_order strangers_;
    std::uint64_t last_checked_ = 0;
    bool is_timing_ = false;
};

/// For rare jobs. Asio compiles its whole path through a strand again for each type of handler.
[[gnu::cold]] inline void post_job(port_executor const& strand, std::function<void()> job) {
    boost::asio::post(strand, std::move(job));
}

}  // namespace quorate::inline v1::service

#endif
