// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_DISK_SYNC_SIGNAL_HPP
#define QUORATE_DRIVER_DETAIL_DISK_SYNC_SIGNAL_HPP

#include <boost/system/error_code.hpp>
#include <cassert>
#include <cstddef>
#include <optional>
#include <quorate/log_store.hpp>
#include <type_traits>
#include <utility>

#ifdef __linux__
#include <sys/eventfd.h>
#include <unistd.h>
#include <boost/asio/buffer.hpp>
#include <boost/asio/posix/basic_stream_descriptor.hpp>
#include <cstdint>
#endif

namespace quorate::inline v1::driver {

/// Stands in for sync_signal where no sync is submitted.
template <class Strand>
struct no_sync_signal {
    static bool is_awaited() { return false; }
    static void close() {}
};

#ifdef __linux__
/// An eventfd whose handlers run on the strand.
template <class Strand>
class linux_event {
public:
    explicit linux_event(Strand const& strand) : stream_{strand} {}

    /// Returns false if the system refuses.
    bool open() {
        int const made = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
        if (made < 0) return false;
        boost::system::error_code refused;
        stream_.assign(made, refused);
        if (refused) ::close(made);
        return !refused;
    }
    int descriptor() { return stream_.native_handle(); }
    /// Waits until the counter is not zero, resets it, and calls `handler(error_code, size_t)`.
    template <class Handler>
    void async_read(Handler handler) {
        stream_.async_read_some(boost::asio::buffer(&count_, sizeof count_), std::move(handler));
    }

private:
    boost::asio::posix::basic_stream_descriptor<Strand> stream_;
    std::uint64_t count_ = 0;
};
template <class Strand>
using system_event = linux_event<Strand>;
#else
template <class Strand>
using system_event = void;
#endif

/// The event that a node on this strand can wait for; void if there is none. An executor without
/// real descriptors, such as the simulator's, names its own as `sync_event`.
template <class Strand>
struct event_of {
    using type = system_event<Strand>;
};
template <class Strand>
    requires requires { typename Strand::inner_executor_type::sync_event; }
struct event_of<Strand> {
    using type = typename Strand::inner_executor_type::sync_event;
};

/// The event by which the system tells a node that a submitted sync has ended (log_submitter).
/// Used on the node's strand.
template <class Strand>
class sync_signal {
public:
    /// Gives the descriptor, and makes it first if there is none. Negative if the system refuses.
    int open(Strand const& strand) {
        if (!event_ && !has_failed_ && !event_.emplace(strand).open()) close();
        return event_ ? event_->descriptor() : -1;
    }
    /// Calls `handler(bool has_come)` once, on the strand. The handler must keep this object alive.
    /// Precondition: the signal is open, and not awaited.
    template <class Handler>
    void async_wait(Handler handler) {
        assert(event_ && !is_awaited_);
        is_awaited_ = true;
        event_->async_read([this, handler = std::move(handler)](boost::system::error_code const& ec,
                                                                std::size_t) mutable {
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

    std::optional<typename event_of<Strand>::type> event_;
    bool is_awaited_ = false;
    bool has_failed_ = false;
};

/// The signal of a node with this store.
template <class Store, class Strand>
using sync_signal_for = std::conditional_t<log_stores::log_submitter<Store> &&
                                               !std::is_void_v<typename event_of<Strand>::type>,
                                           sync_signal<Strand>, no_sync_signal<Strand>>;

}  // namespace quorate::inline v1::driver

#endif
