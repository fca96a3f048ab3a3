// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_READ_GATE_HPP
#define QUORATE_EXAMPLE_KV_SERVER_READ_GATE_HPP

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <functional>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Lets the reads of many connections go to the node together. The leader asks its followers once
/// for all reads that come at a time, and that costs the cluster more than ten reads do. So while
/// many connections have reads at the node, further connections wait for the answer, and then share
/// the next round. A read only begins later, and is as linearizable as without the gate.
///
/// Not thread-safe.
class read_gate {
public:
    /// With fewer queries at the node than this, no read waits.
    static constexpr std::size_t queries_max = 16;
    /// No read waits longer: between distant nodes, a second round trip would cost far more.
    static constexpr std::chrono::milliseconds wait_max{1};

    explicit read_gate(boost::asio::any_io_executor const& executor) : timer_{executor} {}

    bool is_open() const { return queries_ < queries_max || is_releasing_; }
    /// Calls `go_on` later, with the gate open. Precondition: the gate is closed.
    void wait(std::function<void()> go_on) {
        waiting_.push_back(std::move(go_on));
        // The timer is never cancelled, which would take a system call in each round.
        if (std::exchange(is_timing_, true)) return;
        timer_.expires_after(wait_max);
        timer_.async_wait([this](boost::system::error_code const& ec) {
            if (ec) return;
            is_timing_ = false;
            release();
        });
    }
    /// A query goes to the node.
    void begin_query() { ++queries_; }
    /// A query has ended. If that opens the gate, all that wait go on inside this call.
    void end_query() {
        --queries_;
        if (is_open()) release();
    }

private:
    void release() {
        is_releasing_ = true;
        for (auto const& go_on : waiting_) go_on();
        waiting_.clear();
        is_releasing_ = false;
    }

    boost::asio::steady_timer timer_;
    std::vector<std::function<void()>> waiting_;
    std::size_t queries_ = 0;
    bool is_releasing_ = false;
    bool is_timing_ = false;
};

}  // namespace quorate::inline v1::service

#endif
