// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_STRANGERS_HPP
#define QUORATE_EXAMPLE_KV_SERVER_STRANGERS_HPP

#include <algorithm>
#include <boost/asio/ip/address.hpp>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <map>
#include <memory>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// The connections that have not logged in, or have not completed the TLS handshake. Anybody can
/// open one, and each takes up to 150 KiB, so their number is bounded. At the bound, the newest
/// connection of the host that has most of them is closed. A login can wait for seconds, and none
/// would complete if each new connection closed an older one.
template <class Session>
class strangers {
public:
    static constexpr std::size_t places = 1000;

    using time_point = std::chrono::steady_clock::time_point;

    /// Makes room for a new connection from that address, by closing a connection if necessary.
    /// False if the new one must be refused. `is_full`: the server is at its limit of clients.
    bool make_room(boost::asio::ip::address const& from, bool is_full, time_point now) {
        if (all_.size() < places && !is_full) return true;
        // A flood could keep the server busy if it counted for each new connection.
        if (now - counted_at_ >= std::chrono::milliseconds{10}) count(now);
        if (all_.size() < places && !is_full) return true;
        auto const own = counts_[transports::machine_of(from)];
        auto const most = std::ranges::max_element(
            counts_, {}, [](auto const& machine) { return machine.second; });
        if (most->second <= own) return false;
        auto const last = std::find_if(all_.rbegin(), all_.rend(),
                                       [&](auto const& each) { return each.first == most->first; });
        if (auto const s = last->second.lock()) s->end_if_stranger(std::chrono::seconds{0});
        all_.erase(std::next(last).base());
        --most->second;
        return true;
    }
    void add(boost::asio::ip::address const& from, std::weak_ptr<Session> s) {
        all_.emplace_back(transports::machine_of(from), std::move(s));
        ++counts_[all_.back().first];
    }
    bool are_many() const { return all_.size() >= places; }

private:
    /// Forgets the connections that have logged in or closed.
    void count(time_point now) {
        counted_at_ = now;
        counts_.clear();
        std::erase_if(all_, [&](auto const& each) {
            auto const s = each.second.lock();
            bool const is_one = s && s->is_stranger();
            if (is_one) ++counts_[each.first];
            return !is_one;
        });
    }

    /// The connections with their hosts, oldest first.
    std::vector<std::pair<boost::asio::ip::address, std::weak_ptr<Session>>> all_;
    std::map<boost::asio::ip::address, std::size_t> counts_;
    time_point counted_at_{};
};

}  // namespace quorate::inline v1::service

#endif
