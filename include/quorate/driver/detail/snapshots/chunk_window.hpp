// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_CHUNK_WINDOW_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_CHUNK_WINDOW_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/time.hpp>
#include <vector>

namespace quorate::inline v1::driver {

/// Which chunks of a snapshot to ask for next. Some are asked for ahead, so that the network does
/// not wait for the disk, nor the disk for the network.
///
/// The window grows until chunks take twice as long as the fastest one. So it fills a long link,
/// and stays small where chunks would only queue (rule: snapshot-window-follows-the-link).
class chunk_window {
public:
    /// Bounds on the chunks that are asked for and have not arrived in order yet.
    static constexpr std::uint32_t ahead_min = 4;
    static constexpr std::uint32_t ahead_max = 128;
    /// Twice the largest send buffer of Linux, so that a sync of the receiver leaves no gap.
    static constexpr std::uint32_t bytes_max = 8U << 20U;

    chunk_window() = default;
    /// The first `held` of `count` chunks are here already. At most `unwritten_max` are asked for
    /// and not written yet, and as many more as the window has grown.
    chunk_window(std::uint32_t held, std::uint32_t count, std::uint32_t unwritten_max = ahead_min,
                 std::uint32_t chunk_bytes = bytes_max)
        : ceiling_{std::clamp(bytes_max / chunk_bytes, ahead_min, ahead_max)},
          requests_(std::min(ceiling_, count)),
          unwritten_max_{unwritten_max},
          count_{count},
          written_{held},
          arrived_{held},
          asked_{held} {}

    /// The next chunk to ask for, if any may be asked for now.
    std::optional<std::uint32_t> next(instant now = {}) {
        auto const unwritten = unwritten_max_ + (ahead_ - ahead_min);
        while (asked_ < std::min({arrived_ + ahead_, written_ + unwritten, count_})) {
            auto const number = asked_++;
            if (request_of(number).is_early) continue;
            request_of(number) = {now, ahead_};
            return number;
        }
        return std::nullopt;
    }
    /// A chunk has come. False if it is here already, or nobody has asked for it. Answers may
    /// overtake one another. If only the next one were taken, each that is late would cost the
    /// others behind it, and seconds until they are asked for again.
    ///
    /// The window grows only if the chunk has taken less than `latency_max`.
    bool take(std::uint32_t number, instant now = {}, duration latency_max = {}) {
        if (number < arrived_ || asked_ <= number || request_of(number).is_early) return false;
        if (repeated_before_ <= number) adapt(request_of(number), now, latency_max);
        request_of(number).is_early = true;
        for (; request_of(arrived_).is_early; ++arrived_) request_of(arrived_).is_early = false;
        asked_ = std::max(asked_, arrived_);  // `again` may have set it before the early chunks
        return true;
    }
    /// Whether the next job writes this chunk. Chunks are written in their order, and a few at a
    /// time, because only the end of a job counts as progress.
    bool is_ready(std::uint32_t number) const {
        return number < std::min(arrived_, written_ + unwritten_max_);
    }
    bool has_ready() const { return written_ < arrived_; }
    /// So many of the chunks are written.
    void written(std::uint32_t chunks) { written_ = chunks; }
    /// What is on its way may be lost: all that has not come is asked for again. A transport's
    /// queue may have overflowed, so the window will not grow as far again.
    void again() {
        if (ahead_min < ahead_) ceiling_ = std::max(ahead_min, ceiling_ / 2);
        restart_at(arrived_);
    }
    /// So many are written, and the next one was damaged on its way. It must come again, and those
    /// behind it, too.
    void refuse(std::uint32_t chunks) {
        written_ = arrived_ = chunks;
        for (auto& r : requests_) r = {};
        restart_at(chunks);
    }
    bool is_whole() const { return written_ == count_; }

private:
    struct request {
        instant sent_at{};
        std::uint32_t ahead = 0;  ///< the window at that time
        bool is_early = false;    ///< the chunk came before one that it follows
    };

    request& request_of(std::uint32_t number) { return requests_[number % requests_.size()]; }
    void restart_at(std::uint32_t number) {
        repeated_before_ = std::max(repeated_before_, asked_);
        asked_ = number;
        ahead_ = ahead_min;
        fastest_ = duration::max();
    }
    /// A late chunk shrinks the window only to the size at which it would have been on time.
    /// Otherwise a whole window of slightly late chunks would leave the link idle.
    void adapt(request const& r, instant now, duration latency_max) {
        auto const latency = now - r.sent_at;
        fastest_ = std::min(fastest_, latency);
        auto const target = std::min(2 * fastest_, latency_max);
        if (latency < target) ahead_ = std::min(ahead_ + 1, ceiling_);
        else if (ahead_min < ahead_ && r.ahead * target < ahead_ * latency) --ahead_;
    }

    std::uint32_t ahead_ = ahead_min;
    std::uint32_t ceiling_ = ahead_min;
    std::vector<request> requests_;  ///< a ring, by number
    duration fastest_ = duration::max();
    /// Earlier chunks are not timed, because they may answer either of two requests.
    std::uint32_t repeated_before_ = 0;
    std::uint32_t unwritten_max_ = ahead_min;
    std::uint32_t count_ = 0;
    std::uint32_t written_ = 0;
    std::uint32_t arrived_ = 0;
    std::uint32_t asked_ = 0;
};

}  // namespace quorate::inline v1::driver

#endif
