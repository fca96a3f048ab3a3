// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_SNAPSHOTS_CHUNK_WINDOW_HPP
#define QUORATE_DRIVER_SNAPSHOTS_CHUNK_WINDOW_HPP

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// Which chunks of a snapshot to ask for next. A few are asked for ahead, so that the network does
/// not wait for the disk, nor the disk for the network.
class chunk_window {
public:
    /// So many chunks are asked for and have not arrived in order yet, at most.
    static constexpr std::uint32_t ahead = 4;

    chunk_window() = default;
    /// The first `held` of `count` chunks are here already. At most `unwritten_max` are asked for
    /// and not written yet.
    chunk_window(std::uint32_t held, std::uint32_t count, std::uint32_t unwritten_max = ahead)
        : unwritten_max_{unwritten_max},
          count_{count},
          written_{held},
          arrived_{held},
          asked_{held} {}

    /// The next chunk to ask for, if any may be asked for now.
    std::optional<std::uint32_t> next() {
        while (asked_ < std::min({arrived_ + ahead, written_ + unwritten_max_, count_}))
            if (auto const n = asked_++; !is_early(n)) return n;
        return std::nullopt;
    }
    /// A chunk has come. False if it is here already, or nobody has asked for it. Answers may
    /// overtake one another. If only the next one were taken, each that is late would cost the
    /// others behind it, and seconds until they are asked for again.
    bool take(std::uint32_t number) {
        if (number < arrived_ || asked_ <= number || is_early(number)) return false;
        early_[number % ahead] = true;
        for (; is_early(arrived_); ++arrived_) early_[arrived_ % ahead] = false;
        return true;
    }
    /// Chunks are written in their order: are all before this one here?
    bool is_ready(std::uint32_t number) const { return number < arrived_; }
    bool has_ready() const { return written_ < arrived_; }
    /// So many of the chunks are written.
    void written(std::uint32_t chunks) { written_ = chunks; }
    /// What is on its way may be lost: all that has not come is asked for again.
    void again() { asked_ = arrived_; }
    /// So many are written, and the next one was damaged on its way. It must come again, and those
    /// behind it, too.
    void refuse(std::uint32_t chunks) {
        written_ = arrived_ = asked_ = chunks;
        early_ = {};
    }
    bool is_whole() const { return written_ == count_; }

private:
    bool is_early(std::uint32_t number) const { return early_[number % ahead]; }

    std::array<bool, ahead> early_{};  ///< by number: it came before one that it follows
    std::uint32_t unwritten_max_ = ahead;
    std::uint32_t count_ = 0;
    std::uint32_t written_ = 0;
    std::uint32_t arrived_ = 0;
    std::uint32_t asked_ = 0;
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
