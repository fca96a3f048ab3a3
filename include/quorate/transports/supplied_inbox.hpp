// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_SUPPLIED_INBOX_HPP
#define QUORATE_TRANSPORTS_SUPPLIED_INBOX_HPP

#ifndef _WIN32

#include <sys/socket.h>
#include <unistd.h>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstddef>
#include <memory>
#include <mutex>
#include <quorate/failure.hpp>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

namespace quorate::inline v1::transports {

/// A socket descriptor, or -1. It is closed unless it is released.
class owned_descriptor {
public:
    explicit owned_descriptor(int value) : value_{value} {}
    owned_descriptor(owned_descriptor&& other) noexcept : value_{other.release()} {}
    owned_descriptor& operator=(owned_descriptor&&) = delete;
    ~owned_descriptor() {
        if (value_ >= 0) ::close(value_);
    }

    int get() const { return value_; }
    int release() { return std::exchange(value_, -1); }
    bool is_stream_socket() const {
        int type = 0;
        ::socklen_t size = sizeof type;
        return ::getsockopt(value_, SOL_SOCKET, SO_TYPE, &type, &size) == 0 && type == SOCK_STREAM;
    }

private:
    int value_;
};

/// A connection that the program has accepted, or the outcome of its attempt to dial.
struct supplied_connection {
    owned_descriptor descriptor;
    std::string already_read{};
    std::error_code error{};
};

/// Passes connections from any thread to a receiver that posts them to a node's executor. The
/// program may keep it for longer than that executor exists.
class connection_handoff : public boost::intrusive_ref_counter<connection_handoff> {
public:
    using pointer = boost::intrusive_ptr<connection_handoff>;

    /// Keeps the receiver until `detach`, and calls its `post(supplied_connection)`. Returns false
    /// if another receiver is attached.
    template <class Receiver>
    bool attach(boost::intrusive_ptr<Receiver> receiver) {
        std::scoped_lock const lock{guard_};
        if (receiver_) return false;
        receiver_ = {receiver.detach(),
                     [](void* r) { intrusive_ptr_release(static_cast<Receiver*>(r)); }};
        post_ = [](void* r, supplied_connection c) {
            static_cast<Receiver*>(r)->post(std::move(c));
        };
        return true;
    }
    /// Afterwards, no thread is in the receiver. Returns false if no receiver was attached.
    bool detach() {
        std::unique_lock lock{guard_};
        auto const dropped = std::move(receiver_);
        lock.unlock();
        return dropped != nullptr;
    }
    /// Closes the connection and returns false if no receiver is attached.
    bool pass(supplied_connection c) {
        std::scoped_lock const lock{guard_};
        if (receiver_) post_(receiver_.get(), std::move(c));
        return receiver_ != nullptr;
    }

private:
    std::mutex guard_;
    std::unique_ptr<void, void (*)(void*)> receiver_{nullptr, nullptr};
    void (*post_)(void*, supplied_connection) = nullptr;
};

/// Completes an attempt to dial, as `done({}, descriptor)` or `done(error, -1)`. The descriptor is
/// a connected stream socket, and belongs to the node from then on, even with an error.
///
/// Any thread may call it, also inside `dial` or after the node was destroyed. A second call, or a
/// call after `handshake_timeout`, only closes its descriptor. Report `connection_refused` or
/// `connection_reset` only if no process is at the address: they cause a fast failover.
class dial_done {
public:
    /// An empty one, like one that was moved from, only closes descriptors.
    dial_done() = default;
    /// For the library.
    explicit dial_done(connection_handoff::pointer to) : to_{std::move(to)} {}

    void operator()(std::error_code error, int descriptor) const {
        owned_descriptor owned{descriptor};
        // The next `dial` may replace this object during the call.
        if (auto const to = to_) to->pass({std::move(owned), {}, error});
    }

private:
    connection_handoff::pointer to_;
};

/// Takes the connections that a program has accepted for its node or host. Copies refer to the same
/// inbox, which serves one node at a time and may outlive it. Thread-safe.
class connection_inbox {
public:
    static constexpr std::size_t already_read_bytes_max = std::size_t{64} << 10U;

    connection_inbox() = default;
    // Moving copies, so that no inbox is ever empty.
    connection_inbox(connection_inbox const&) = default;
    connection_inbox& operator=(connection_inbox const&) = default;
    ~connection_inbox() = default;

    /// Gives a connected stream socket to the node, and returns without waiting for the handshake.
    /// `already_read` is copied: the bytes that you have read after your own preamble.
    ///
    /// Always takes ownership of the descriptor, and closes it on an error. Errors: not_running
    /// (the peer will dial again), option_invalid (no stream socket, or too many bytes).
    failure adopt_connection(int descriptor, std::string_view already_read = {}) const {
        owned_descriptor owned{descriptor};
        if (!owned.is_stream_socket())
            return {errc::option_invalid,
                    "adopt_connection: the descriptor is not a stream socket; use "
                    "transports::tunnel for other streams"};
        if (already_read.size() > already_read_bytes_max)
            return {errc::option_invalid,
                    "adopt_connection: already_read exceeds 64 KiB; pass only the bytes that "
                    "follow your preamble"};
        if (handoff_->pass({std::move(owned), std::string{already_read}})) return {};
        return {errc::not_running,
                "adopt_connection: no running node has this inbox; set options.transport.inbox, "
                "and start the node"};
    }

private:
    template <class Owner>
    friend class supplied_listener;

    connection_handoff::pointer handoff_{new connection_handoff};
};

}  // namespace quorate::inline v1::transports

#endif
#endif
