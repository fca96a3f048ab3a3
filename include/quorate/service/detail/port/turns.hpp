// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_TURNS_HPP
#define QUORATE_SERVICE_DETAIL_PORT_TURNS_HPP

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/post.hpp>
#include <functional>
#include <memory>
#include <quorate/service/detail/port/fair_queue.hpp>
#include <utility>

namespace quorate::inline v1::service {

/// Runs the work that unauthenticated clients cause, on an executor that also serves the node.
/// Answering the first bytes of a TLS client takes up to 5 ms, and costs that client nothing. So
/// one piece of such work runs at a time, and all other ready handlers run before the next piece.
/// Otherwise a few hundred connections would keep a leader from hearing its followers.
///
/// Not thread-safe: the executor must be a strand, or have one thread.
class turns {
public:
    explicit turns(boost::asio::any_io_executor executor) : executor_{std::move(executor)} {}

    /// Runs `work` later, when the host `from` has its turn. `owner` identifies it for `cancel`.
    void wait(boost::asio::ip::address const& from, std::function<void()> work,
              void const* owner = nullptr) {
        auto waiting = waiting_.lock();
        if (!waiting) {
            waiting_ = waiting = std::make_shared<queue>();
            run_next(executor_, waiting);
        }
        waiting->push(from, {std::move(work), owner});
    }
    /// Destroys the waiting work of this owner.
    void cancel(void const* owner) {
        if (auto const waiting = waiting_.lock())
            waiting->drop_if([owner](piece const& p) { return p.owner == owner; });
    }

private:
    struct piece {
        std::function<void()> work;
        void const* owner;
    };
    using queue = fair_queue<piece>;

    static void run_next(boost::asio::any_io_executor const& executor,
                         std::shared_ptr<queue> waiting) {
        boost::asio::post(executor, [executor, waiting = std::move(waiting)]() mutable {
            auto const owned = std::move(waiting);
            if (!owned->empty()) owned->pop().work();
            if (!owned->empty()) run_next(executor, owned);
        });
    }

    boost::asio::any_io_executor executor_;
    /// The posted handler owns the queue, so waiting work is destroyed with the execution context.
    std::weak_ptr<queue> waiting_;
};

}  // namespace quorate::inline v1::service

#endif
