// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_DIRECT_QUEUE_HPP
#define QUORATE_LOG_STORES_DETAIL_DIRECT_QUEUE_HPP

#include <array>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/direct_batch.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/shared_bytes.hpp>
#include <span>

namespace quorate::inline v1::log_stores {

/// Replaces direct_queue where the file policy has no direct writes.
template <class Files>
struct no_direct_queue {
    explicit no_direct_queue(Files const&) {}
    static void keep_locked(typename Files::file const&) {}
    static void use_inline_writes() {}
    static bool is_refused() { return false; }
    static bool has_ended() { return true; }
    static failure finish(segment_writer<Files>&) { return {}; }
    static void pop() {}
    static void prepare(segment_writer<Files>&) {}
    static void close() {}
};

/// The direct writes of a log: the current one, and at most one more that follows it in the file
/// and is in flight at the same time (rule: overlapping-writes-share-no-block). Each has a buffer
/// and a `direct_writer` of its own. The second one is opened only after it was asked for.
///
/// One thread at a time may call it. Only `finish`, `prepare` and `close` block.
template <class Files>
class direct_queue {
public:
    explicit direct_queue(Files const& files) {
        batches_[0].emplace(files);
        if (overlapping_files<Files>) batches_[1].emplace(files);
    }

    /// The write of the sync in progress.
    direct_batch<Files>& current() { return *batches_[current_]; }
    direct_batch<Files> const& current() const { return *batches_[current_]; }

    void keep_locked(typename Files::file const& lock) {
        for (auto& batch : batches_)
            if (batch) batch->keep_locked(lock);
    }
    void use_inline_writes() {
        for (auto& batch : batches_)
            if (batch) batch->use_inline_writes();
    }
    bool is_refused() const { return current().is_refused(); }
    bool has_ended() const { return current().has_ended(); }

    /// Whether a batch of so many bytes should be padded to the end of its last block, so that
    /// another one can overlap it. Padding takes at most about a quarter of such a batch.
    bool should_pad(std::uint64_t bytes) const {
        return wanted_for_ != 0 && 4 * Files::direct_writer::block_bytes() <= bytes;
    }
    /// Whether a second write could start now. It also makes the next syncs ready for that.
    bool ask_for_next()
        requires overlapping_files<Files>
    {
        wanted_for_ = wanted_syncs;
        return !has_next_ && current().ends_on_boundary() && next().ask();
    }
    /// Whether a second batch of so many bytes fits, with its padding.
    bool has_room_for_next(segment_writer<Files> const& segment, std::uint64_t bytes) const {
        return current().fits(segment,
                              current().size() + bytes + 2 * Files::direct_writer::block_bytes());
    }
    /// Starts the second write. If the device refuses it, it is left to its own `finish`.
    /// Precondition: the two functions above returned true.
    void submit_next(segment_writer<Files>& segment, std::span<bytes_view const> parts,
                     int signal) {
        assert(!has_next_);
        next().hold_after(current(), parts);
        has_next_ = true;
        next().submit(segment, signal);
    }
    /// The current write is durable. If there is a second one, that becomes the current one.
    void pop() {
        if (has_next_) current_ = 1 - current_;
        has_next_ = false;
        if (wanted_for_ != 0) --wanted_for_;
    }

    /// See direct_batch::finish. It first waits for a second write and ignores its success, because
    /// the cache could hold stale copies of those blocks afterwards.
    failure finish(segment_writer<Files>& segment) {
        if constexpr (overlapping_files<Files>)
            if (auto bad = has_next_ ? next().withdraw(segment) : next().finish(segment))
                return bad;
        return current().finish(segment);
    }
    /// See direct_batch::prepare. Precondition: no batch is held.
    void prepare(segment_writer<Files>& segment) {
        current().prepare(segment);
        if (wanted_for_ == 0 || !current().is_ready()) return;
        next().ask();
        next().prepare(segment);
    }
    void close() {
        for (auto& batch : batches_)
            if (batch) batch->close();
        has_next_ = false;
    }

private:
    static constexpr unsigned wanted_syncs = 4096;

    direct_batch<Files>& next() { return *batches_[1 - current_]; }

    std::array<std::optional<direct_batch<Files>>, 2> batches_;
    std::size_t current_ = 0;
    bool has_next_ = false;    ///< the other batch is held or in flight
    unsigned wanted_for_ = 0;  ///< for so many more syncs
};

}  // namespace quorate::inline v1::log_stores

#endif
