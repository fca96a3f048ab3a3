// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_PIPELINE_HPP
#define QUORATE_EXAMPLE_KV_PIPELINE_HPP

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <span>
#include <utility>
#include <variant>
#include <vector>
#include "../machine/key_view.hpp"
#include "../machine/operations.hpp"
#include "../server/reply_queue.hpp"
#include "../values/hashed_key.hpp"
#include "../values/value_map.hpp"
#include "commands.hpp"
#include "reply_text.hpp"

/// The requests of one connection that wait, and their replies, which leave in the order of the
/// requests, however the operations end. operation_order.hpp says which of them may run.
namespace kv {

using reply_queue = quorate::service::basic_reply_queue<reply_text>;

/// What a reply needs to know of its request.
struct reply_slot {
    reply_queue::ticket ticket;
    std::size_t bytes;  ///< of the request, counted against the connection's bound
    protocol version = protocol::resp2;
    /// While no node leads, the request is tried again until this time.
    std::chrono::steady_clock::time_point patience_ends{};
};
struct waiting_write {
    reply_slot slot;
    log_command command;
    watch_list watched{};   ///< see key_write
    bool has_time = false;  ///< it was proposed before, and keeps its time
};
struct waiting_read {
    reply_slot slot;
    command_spec const* what;  ///< its handler is a read_handler
    request words;
    /// When it came, in milliseconds of the time of the keys; 0: the server did not know that yet.
    /// It counts also if the read runs later: while it waits for the state to get this time, other
    /// keys may end.
    std::int64_t now = 0;
    watch_list watched{};  ///< null, unless it is WATCH and did not run yet

    /// If there is no memory for its reply, it runs again. Its keys count from the first time on.
    void watch(std::vector<watched_key> keys) {
        if (auto const all = std::exchange(watched, {}))
            std::ranges::move(keys, std::back_inserter(*all));
    }
    read_handler handler() const { return std::get<read_handler>(what->handler); }
};

/// Reads that run together, as one linearizable read, and their replies.
struct read_batch {
    std::vector<waiting_read> reads;
    std::vector<reply_text> replies;
    std::size_t reply_bytes = 0;  ///< counted against the connection's bound
    static constexpr std::size_t kept_max = 64;

    /// The next read cannot be answered before the state has this time (key_view.hpp). 0: it can.
    std::int64_t missing_time = 0;

    /// Runs the reads until the replies reach `bytes_max`, or much was looked at; at least one, if
    /// it did not come too early. So there may be fewer replies than reads. They share their values
    /// with the store, so until they leave they take little memory. `shift`: see key_view.
    void run(keyspace const& keys, std::size_t bytes_max, std::int64_t shift = 0) {
        std::size_t bytes = 0;
        std::int64_t steps = 0;
        replies.reserve(reads.size());
        for (auto& read : reads) {
            if (bytes >= bytes_max || steps > key_view::steps_max / 2) break;
            if (replies.size() % value_map::prefetched_max == 0) prefetch_next(keys);
            key_view view{keys, read.now, shift};
            read.handler()(view, read.words, read.slot.version, replies.emplace_back());
            if (view.came_too_early()) {
                missing_time = read.now;
                replies.pop_back();
                break;
            }
            read.watch(std::move(view.watched));
            bytes += replies.back().size();
            reply_bytes += replies.back().memory();
            steps += key_view::steps_max - view.steps_left;
        }
    }
    /// Has the first key of each of the next reads loaded.
    void prefetch_next(keyspace const& keys) const {
        std::array<std::uint32_t, value_map::prefetched_max> hashes{};
        std::size_t count = 0;
        auto const end = std::min(reads.size(), replies.size() + hashes.size());
        for (auto i = replies.size(); i != end; ++i)
            if (reads[i].what->keys != key_words::none)
                hashes[count++] = hashed_key{reads[i].words[1]}.hash;
        keys.prefetch(std::span{hashes}.first(count));
    }
    void drop_replies() {
        replies.clear();
        reply_bytes = 0;
    }
    /// Keeps the memory of a small batch for the next one.
    void clear() {
        if (kept_max < reads.capacity()) *this = {};
        reads.clear();
        drop_replies();
        missing_time = 0;
    }
};

}  // namespace kv

#endif
