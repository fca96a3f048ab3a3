// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVER_REPLY_QUEUE_HPP
#define QUORATE_EXAMPLE_KV_SERVER_REPLY_QUEUE_HPP

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <utility>

namespace quorate::inline v1::service {

/// The replies of a connection with pipelined requests: they leave in the order of the requests, in
/// whatever order they are made. `Text` has `size()`, `memory()` and `append(Text&&)`. Not
/// thread-safe.
template <class Text>
class basic_reply_queue {
public:
    using ticket = std::uint64_t;

    /// Takes the next place, for a request that has just arrived.
    ticket reserve() {
        replies_.emplace_back();
        return first_ + replies_.size() - 1;
    }
    /// Precondition: `t` was reserved, and has no reply yet.
    void fulfil(ticket t, Text text) {
        bytes_ += text.memory();
        replies_[static_cast<std::size_t>(t - first_)] = std::move(text);
    }

    /// Moves the replies that may leave to `out`, until `out` holds `bytes_max`.
    void take_ready(Text& out, std::size_t bytes_max) {
        while (!replies_.empty() && replies_.front() && out.size() < bytes_max) {
            bytes_ -= replies_.front()->memory();
            out.append(std::move(*replies_.front()));
            replies_.pop_front();
            ++first_;
        }
    }
    std::size_t size() const { return replies_.size(); }
    bool empty() const { return replies_.empty(); }
    /// The memory of the replies in the queue.
    std::size_t bytes() const { return bytes_; }

private:
    std::deque<std::optional<Text>> replies_;
    ticket first_ = 0;
    std::size_t bytes_ = 0;
};

}  // namespace quorate::inline v1::service

#endif
