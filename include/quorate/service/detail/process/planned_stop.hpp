// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_PLANNED_STOP_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_PLANNED_STOP_HPP

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <functional>
#include <memory>
#include <quorate/service/detail/port/drain.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Handles SIGINT and SIGTERM: takes the ports through the stages of a stop, and then stops their
/// node or host (rule: stop-drains-first). A second signal skips the waits. All calls and callbacks
/// run on the executor, which must be a strand or have one thread. Its waits count as work.
class planned_stop : public std::enable_shared_from_this<planned_stop> {
public:
    struct parts {
        std::function<void()> begun;  ///< called first; it may call `cancel`
        std::function<void()> stop;   ///< called last, at most once
        std::function<void(std::string const&)> warn;
    };

    planned_stop(boost::asio::any_io_executor const& executor, stop_options options, parts all)
        : options_{options},
          parts_{std::move(all)},
          signals_{executor, SIGINT, SIGTERM},
          timer_{executor} {}

    void add_port(port_drainer port) { ports_.push_back(std::move(port)); }
    void await_signal() {
        signals_.async_wait([self = shared_from_this()](error_code ec, int) {
            if (ec || self->has_ended_) return;
            if (self->has_begun_) return self->end("received a second signal");
            self->await_signal();
            self->begin();
        });
    }
    /// Does what the first signal does.
    void begin() {
        if (has_ended_ || std::exchange(has_begun_, true)) return;
        parts_.begun();
        if (has_ended_) return;
        enter(stop_stage::unready);
        after(options_.delay, &planned_stop::drain);
    }
    /// Ends all waits. Nothing is called afterwards, and further signals are ignored.
    void cancel() {
        has_ended_ = true;
        error_code ignored;
        signals_.cancel(ignored);
        timer_.cancel();
    }

private:
    using error_code = boost::system::error_code;
    using clock = std::chrono::steady_clock;
    static constexpr std::chrono::milliseconds poll_interval{10};

    void after(std::chrono::milliseconds time, void (planned_stop::*step)()) {
        timer_.expires_after(time);
        timer_.async_wait([self = shared_from_this(), step](error_code) {
            if (!self->has_ended_) (*self.*step)();
        });
    }
    void enter(stop_stage stage) const {
        for (auto const& port : ports_) port(stage, [](bool) {});
    }
    void drain() {
        draining_since_ = clock::now();
        enter(stop_stage::draining);
        after(poll_interval, &planned_stop::poll);
    }
    /// Waits for one port after the other. A port that is drained accepts no new work.
    void poll() {
        if (drained_ == ports_.size()) return end({});
        ports_[drained_](stop_stage::draining, [self = shared_from_this()](bool is_drained) {
            boost::asio::post(self->timer_.get_executor(), [=] { self->polled(is_drained); });
        });
    }
    void polled(bool is_drained) {
        if (has_ended_) return;
        if (is_drained) {
            ++drained_;
            poll();
        } else if (clock::now() - draining_since_ < options_.timeout) {
            after(poll_interval, &planned_stop::poll);
        } else {
            end("clients are still active after the stop timeout of " +
                std::to_string(options_.timeout.count()) + " ms (--stop-timeout)");
        }
    }
    /// `why_early` is empty if all ports are drained.
    void end(std::string const& why_early) {
        cancel();
        enter(stop_stage::draining);
        if (!why_early.empty())
            parts_.warn(why_early + "; stopping now, so writes in flight may end as unknown");
        parts_.stop();
    }

    stop_options options_;
    parts parts_;
    std::vector<port_drainer> ports_;
    boost::asio::signal_set signals_;
    boost::asio::steady_timer timer_;
    clock::time_point draining_since_;
    std::size_t drained_ = 0;  ///< the number of ports that are drained
    bool has_begun_ = false;
    bool has_ended_ = false;
};

}  // namespace quorate::inline v1::service

#endif
