// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_SYNC_SIGNAL_HPP
#define QUORATE_DRIVER_SYNC_SIGNAL_HPP

#include <cassert>
#include <quorate/log_store.hpp>
#include <type_traits>

#ifdef __linux__
#include <sys/eventfd.h>
#include <unistd.h>
#include <boost/asio/buffer.hpp>
#include <boost/asio/posix/basic_stream_descriptor.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#endif

namespace quorate::inline v1::driver {

/// Stands in for sync_signal where no sync is submitted.
template <class Strand>
struct no_sync_signal {
    static bool is_awaited() { return false; }
    static void close() {}
};

#ifdef __linux__
/// The eventfd by which the system tells a node that a submitted sync has ended (log_submitter).
/// Used on the node's strand.
template <class Strand>
class sync_signal {
public:
    /// Gives the descriptor, and makes it first if there is none. Negative if the system refuses.
    int open(Strand const& strand) {
        if (event_) return event_->native_handle();
        if (has_failed_) return -1;
        int const made = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
        if (made < 0) return made;
        boost::system::error_code refused;
        event_.emplace(strand).assign(made, refused);
        if (!refused) return made;
        event_.reset();
        ::close(made);
        return -1;
    }
    /// Calls `handler(bool has_come)` once, on the strand. The handler must keep this object alive.
    /// Precondition: the signal is open, and not awaited.
    template <class Handler>
    void async_wait(Handler handler) {
        assert(event_ && !is_awaited_);
        is_awaited_ = true;
        event_->async_read_some(boost::asio::buffer(&count_, sizeof count_),
                                [this, handler = std::move(handler)](
                                    boost::system::error_code const& ec, std::size_t) mutable {
                                    is_awaited_ = false;
                                    if (ec) give_up();
                                    handler(!ec);
                                });
    }
    bool is_awaited() const { return is_awaited_; }
    void close() { event_.reset(); }

private:
    /// The next wait would take the signal of this sync, and the store keeps the first eventfd that
    /// it was given. So no more syncs are submitted.
    void give_up() {
        close();
        has_failed_ = true;
    }

    std::optional<boost::asio::posix::basic_stream_descriptor<Strand>> event_;
    std::uint64_t count_ = 0;
    bool is_awaited_ = false;
    bool has_failed_ = false;
};

/// The signal of a node with this store.
template <class Store, class Strand>
using sync_signal_for = std::conditional_t<log_stores::log_submitter<Store>, sync_signal<Strand>,
                                           no_sync_signal<Strand>>;
#else
template <class Store, class Strand>
using sync_signal_for = no_sync_signal<Strand>;
#endif

}  // namespace quorate::inline v1::driver

#endif
