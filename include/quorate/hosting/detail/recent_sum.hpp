// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_RECENT_SUM_HPP
#define QUORATE_HOSTING_DETAIL_RECENT_SUM_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1::hosting {

/// The sum of the amounts that were added within a span of time, which moves in eighths. Pure.
class recent_sum {
public:
    /// The amount gets the time of the next `advance`, so that adding needs no clock.
    void add(std::uint64_t amount) { undated_ += amount; }
    std::uint64_t value() const { return dated_ + undated_; }

    /// Forgets what is older than `span`.
    void advance(instant now, duration span) {
        auto const step = std::max(span / 8, duration{1});
        for (std::size_t i = 0; i < parts_.size() && newest_since_ + step <= now; ++i) {
            newest_since_ += step;
            newest_ = (newest_ + 1) % parts_.size();
            dated_ -= std::exchange(parts_[newest_], 0);
        }
        if (newest_since_ + step <= now) newest_since_ = now;
        parts_[newest_] += undated_;
        dated_ += std::exchange(undated_, 0);
    }

private:
    std::array<std::uint64_t, 8> parts_{};
    std::size_t newest_ = 0;
    instant newest_since_ = instant::min();
    std::uint64_t dated_ = 0;  ///< the sum of `parts_`
    std::uint64_t undated_ = 0;
};

}  // namespace quorate::inline v1::hosting

#endif
