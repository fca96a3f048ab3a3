// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_GUESS_BUDGET_HPP
#define QUORATE_EXAMPLE_KV_SERVER_GUESS_BUDGET_HPP

#include <boost/asio/ip/address.hpp>
#include <chrono>
#include <map>
#include <quorate/transports/detail/tcp_socket.hpp>

namespace quorate::inline v1::service {

/// Limits how fast a host can guess secrets that are cheap to check. Delaying the answer to a wrong
/// guess is not enough, because a right one is answered at once. So each wrong guess costs its host
/// 50 ms, with five seconds of credit. Not thread-safe.
class guess_budget {
public:
    using time_point = std::chrono::steady_clock::time_point;

    /// Records a wrong guess.
    void charge(boost::asio::ip::address const& from, time_point now) {
        std::erase_if(paid_at_, [&](auto const& other) { return other.second <= now; });
        auto& at = paid_at_.try_emplace(transports::machine_of(from), now).first->second;
        at += std::chrono::milliseconds{50};
    }
    /// Whether the credit is used up, so that this host's attempts must take a slow path.
    bool is_spent(boost::asio::ip::address const& from, time_point now) const {
        auto const found = paid_at_.find(transports::machine_of(from));
        return found != paid_at_.end() && found->second > now + std::chrono::seconds{5};
    }

private:
    /// When the guesses of each host are paid for.
    std::map<boost::asio::ip::address, time_point> paid_at_;
};

}  // namespace quorate::inline v1::service

#endif
