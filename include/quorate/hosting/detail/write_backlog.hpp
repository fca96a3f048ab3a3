// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_WRITE_BACKLOG_HPP
#define QUORATE_HOSTING_DETAIL_WRITE_BACKLOG_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/hosting/detail/recent_sum.hpp>
#include <quorate/time.hpp>

namespace quorate::inline v1::hosting {

/// Bounds the pending writes of all groups of a host together (rule: host-bounds-pending-writes).
/// Without it, callers of groups that are awake could fill the links faster than they are read.
///
/// The automatic bound leaves out as many writes as have begun within the time that the network
/// alone needs. The remaining ones wait in some queue, be it for a CPU, a disk or a quorum.
class write_backlog {
public:
    /// A group counts with at most this many writes. More of them share batches and cost little,
    /// and a few hot groups must not use up the bound.
    static constexpr std::uint32_t counted_max = 64;
    /// The two parts of the automatic bound.
    static constexpr std::uint64_t queued_max = 1024;
    static constexpr std::uint64_t in_transit_max = 15 * queued_max;
    /// So many more writes may be in transit than have lately ended. None while the host keeps
    /// reaching its bound, or else each short relief would let in another burst.
    static constexpr std::uint64_t burst_max = 7 * queued_max;

    /// With 0, the bound is automatic.
    explicit write_backlog(std::uint32_t pending_max) : pending_max_{pending_max} {}

    /// A forwarded write takes two round trips. Other writes may spend that time in queues, so it
    /// must stay well below an election timeout.
    void set_distance(duration round_trip, duration election_timeout) {
        transit_time_ = std::min(5 * round_trip / 2, election_timeout / 2);
    }
    /// Call it after each batch. If the host's timer `is_late`, all writes count as queued.
    void advance(instant now, bool is_late) {
        begun_.advance(now, transit_time_);
        ended_.advance(now, transit_time_);
        allows_for_transit_ = !is_late && transit_time_ != duration{};
        if (is_full()) full_at_ = now;
        allows_bursts_ = full_at_ + 4 * transit_time_ < now;
    }
    /// A group that had `pending` writes has appended or forwarded `count` more. They weigh as much
    /// here as in the total.
    void on_begun(std::uint32_t pending, std::uint64_t count) {
        auto const all = std::max<std::uint64_t>(counted_max, pending + count);
        auto const weight = unit * count * counted_max / all;
        begun_.add(weight);
        unended_ += weight;
    }
    /// A group's number of pending writes has changed.
    void on_change(std::uint32_t before, std::uint32_t now) {
        total_ = total_ - counted(before) + counted(now);
        if (unended_ <= unit * total_) return;
        ended_.add(unended_ - unit * total_);
        unended_ = unit * total_;
    }
    /// Whether so many writes are pending that they may delay the pulses.
    bool is_large() const { return queued_max <= total_; }
    bool is_full() const {
        if (pending_max_ != 0) return pending_max_ <= total_;
        if (!allows_for_transit_) return is_large();
        auto const expected = ended_.value() / unit + (allows_bursts_ ? burst_max : 0);
        return queued_max + std::min({begun_.value() / unit, expected, in_transit_max}) <= total_;
    }
    /// Whether a group with so many pending writes may take more. One without any always may.
    bool admits(std::uint32_t pending) const { return pending == 0 || !is_full(); }

private:
    static constexpr std::uint64_t unit = 1U << 16U;  ///< the weight of one whole write

    static std::uint32_t counted(std::uint32_t n) { return n < counted_max ? n : counted_max; }

    std::uint32_t pending_max_;
    std::uint64_t total_ = 0;
    recent_sum begun_;
    recent_sum ended_;
    std::uint64_t unended_ = 0;  ///< the weight that has begun and not ended
    instant full_at_ = instant::min();
    duration transit_time_{};
    bool allows_for_transit_ = false;
    bool allows_bursts_ = true;
};

}  // namespace quorate::inline v1::hosting

#endif
