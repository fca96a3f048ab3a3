// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_FAIR_QUEUE_HPP
#define QUORATE_SERVICE_DETAIL_PORT_FAIR_QUEUE_HPP

#include <algorithm>
#include <boost/asio/ip/address.hpp>
#include <cstdint>
#include <map>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <utility>

namespace quorate::inline v1::service {

/// A queue in which the clients' hosts take turns: each host gets one item in a round. A host that
/// floods the server therefore delays another host by a single item.
template <class T>
class fair_queue {
public:
    void push(boost::asio::ip::address const& from, T what) {
        auto& last = rounds_[transports::machine_of(from)];
        last = 1 + std::max(last, round_);
        waiting_.emplace(last, std::move(what));
    }
    /// Precondition: it is not empty.
    T pop() {
        auto next = waiting_.extract(waiting_.begin());
        if (std::exchange(round_, next.key()) != round_)
            std::erase_if(rounds_, [&](auto const& machine) { return machine.second <= round_; });
        return std::move(next.mapped());
    }
    bool empty() const { return waiting_.empty(); }
    template <class Predicate>
    void drop_if(Predicate matches) {
        std::erase_if(waiting_, [&](auto const& each) { return matches(each.second); });
    }

private:
    std::multimap<std::uint64_t, T> waiting_;                   // by round
    std::uint64_t round_ = 0;                                   // of the item that was taken last
    std::map<boost::asio::ip::address, std::uint64_t> rounds_;  // the last round of each host
};

}  // namespace quorate::inline v1::service

#endif
