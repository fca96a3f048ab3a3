// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_STOCK_LOAD_HPP
#define QUORATE_EXAMPLE_STOCK_LOAD_HPP

#include <algorithm>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/signal_set.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <iostream>
#include <quorate/client.hpp>
#include <string>
#include "stock.hpp"

namespace stock_client {

/// Adds 1 to an article of its own, again and again, with many writes in flight. In the end the
/// count must lie between the acknowledged writes and these plus the unknown ones. For one thread.
class load {
public:
    load(quorate::client<stock>& shop, std::uint32_t in_flight)
        : shop_{shop}, writes_max_{std::clamp(in_flight, 1U, 65'000U)} {}

    /// Writes for this time, or with 0 until a signal. A rejected write ends it, too. Returns the
    /// exit code.
    boost::asio::awaitable<int> run(std::chrono::seconds time) {
        auto const began = clock::now();
        if (time.count() != 0) end_ = began + time;
        signals_.async_wait([this](quorate::error_code const& ec, int) {
            if (!ec) end_ = {};
        });
        while (in_flight_ < writes_max_) write();
        quorate::error_code is_done;
        co_await done_.async_wait(boost::asio::redirect_error(boost::asio::use_awaitable, is_done));
        std::chrono::duration<double> const took = clock::now() - began;
        if (acknowledged_ == 0 && rejection_) throw boost::system::system_error{rejection_};

        stock::left const left{article_};
        auto const count = co_await shop_.async_read(left, boost::asio::use_awaitable);
        auto const lost = acknowledged_ - std::min(count, acknowledged_);
        auto const doubled = count - std::min(count, acknowledged_ + unknown_);
        if (rejection_) std::cout << "rejected: " << quorate::message_of(rejection_) << '\n';
        auto const rate = static_cast<double>(acknowledged_) / took.count();
        std::cout << "acknowledged " << acknowledged_ << " (" << static_cast<std::uint64_t>(rate)
                  << " a second), unknown " << unknown_ << ", doubled " << doubled << ", lost "
                  << lost << '\n';
        co_return lost == 0 && doubled == 0 && !rejection_ ? 0 : 1;
    }

private:
    using clock = std::chrono::steady_clock;

    void write() {
        ++in_flight_;
        shop_.async_propose(add_, [this](quorate::error_code const& ec, bool) {
            switch (quorate::outcome_of(ec)) {
                case quorate::outcome::applied: ++acknowledged_; break;
                case quorate::outcome::unknown: ++unknown_; break;
                case quorate::outcome::rejected: rejection_ = ec; break;
            }
            if (!ec && acknowledged_ == 1) std::cout << "writing to " << article_ << std::endl;
            if (!rejection_ && clock::now() < end_) write();
            if (--in_flight_ != 0) return;
            signals_.cancel();
            done_.cancel();
        });
    }

    quorate::client<stock>& shop_;
    std::uint32_t writes_max_;
    std::string article_ =
        "load-" + std::to_string(std::chrono::system_clock::now().time_since_epoch().count());
    stock::command add_ = stock::add{article_, 1};
    clock::time_point end_ = clock::time_point::max();
    boost::asio::signal_set signals_{shop_.get_executor(), SIGINT, SIGTERM};
    boost::asio::steady_timer done_{shop_.get_executor(), clock::time_point::max()};
    std::uint32_t in_flight_ = 0;
    std::uint64_t acknowledged_ = 0;
    std::uint64_t unknown_ = 0;
    quorate::error_code rejection_;
};

}  // namespace stock_client

#endif
