// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_CLIENT_MEMORY_HPP
#define QUORATE_SERVICE_DETAIL_PORT_CLIENT_MEMORY_HPP

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/steady_timer.hpp>
#include <cstddef>
#include <memory>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/port/client_bytes.hpp>
#include <utility>

namespace quorate::inline v1::service {

/// The refusal of a request for which that memory does not suffice now.
inline failure lack_of_memory() {
    return {errc::queue_full,
            "the server's memory for requests and responses is full: try again later"};
}

/// One budget for the requests and replies of all clients, counted by the memory that they take and
/// not by their length (Z82). One connection at a time may exceed `bytes_max`, and every other
/// connection may always hold `memory_share::free_bytes`. Not thread-safe.
class client_memory {
public:
    client_memory(boost::asio::any_io_executor const& e, std::size_t bytes_max)
        : bytes_max_{bytes_max}, freed_{e, boost::asio::steady_timer::time_point::max()} {}

    /// Calls the handler when a connection has given memory back.
    template <class Handler>
    void async_wait(Handler handler) {
        freed_.async_wait(std::move(handler));
    }
    /// Calls all handlers that wait.
    void wake() { freed_.cancel(); }

private:
    friend class memory_share;

    std::size_t bytes_max_;
    std::size_t used_ = 0;
    std::size_t arriving_ = 0;         // the part of that for unfinished bodies
    void const* beyond_ = nullptr;     // the share that may exceed the budget now
    boost::asio::steady_timer freed_;  // never expires; cancelled to wake the waiters
};

/// One connection's part of the budget.
class memory_share {
public:
    /// A connection may hold this much even if the budget is exhausted, so that small requests are
    /// answered while large ones wait.
    static constexpr std::size_t free_bytes = 64U << 10U;

    explicit memory_share(std::shared_ptr<client_memory> all) : all_{std::move(all)} {}
    memory_share(memory_share const&) = delete;
    memory_share& operator=(memory_share const&) = delete;
    ~memory_share() {
        expect_body(0);
        hold(0);
    }

    /// Records how many bytes the connection holds now.
    void hold(std::size_t bytes) {
        bool const gives_way = all_->beyond_ == this && bytes <= free_bytes;
        bool const frees = free_bytes < bytes_ && bytes < bytes_;
        all_->used_ = all_->used_ - bytes_ + bytes;
        bytes_ = bytes;
        if (gives_way) all_->beyond_ = nullptr;
        if (gives_way || frees) all_->wake();
    }
    /// Whether the connection may hold this many more bytes. One connection at a time may exceed
    /// the budget; otherwise requests that are half read could wait for each other for ever.
    bool may_add(std::size_t bytes) {
        if (bytes_ + bytes <= free_bytes || all_->used_ + bytes <= all_->bytes_max_) return true;
        if (!all_->beyond_) all_->beyond_ = this;
        return all_->beyond_ == this;
    }
    /// Whether the connection may collect a body of this size, if `may_add` agrees too. Clients
    /// decide how long a body stays unfinished, so the exceptions of `may_add` do not apply: a body
    /// must fit, be tiny, or be the only one. Large bodies leave an eighth to the small ones.
    bool may_expect_body(std::size_t bytes) const {
        auto const others = all_->arriving_ - arriving_;
        auto const limit = all_->bytes_max_ - (bytes <= free_bytes ? 0 : all_->bytes_max_ / 8);
        return bytes <= tiny_body_bytes || others == 0 ||
               (others < limit && bytes <= limit - others);
    }
    /// Records the size of the body that is arriving; 0 if there is none.
    void expect_body(std::size_t bytes) {
        all_->arriving_ -= std::exchange(arriving_, bytes <= tiny_body_bytes ? 0 : bytes);
        all_->arriving_ += arriving_;
    }
    /// The bytes of this connection for which others may be waiting; 0 if the budget suffices.
    std::size_t in_the_way() const {
        bool const is_large = bytes_ > free_bytes || all_->beyond_ == this;
        return all_->beyond_ && is_large ? bytes_ : 0;
    }

private:
    static constexpr std::size_t tiny_body_bytes = 4096;

    std::shared_ptr<client_memory> all_;
    std::size_t bytes_ = 0;
    std::size_t arriving_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
