// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_RECOVERY_INDEX_SKIP_HPP
#define QUORATE_DRIVER_DETAIL_RECOVERY_INDEX_SKIP_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/log_store.hpp>
#include <quorate/types.hpp>

/// Where the log of a restored or recovered cluster continues. Its indexes and terms follow the
/// wall clock, faster than a cluster uses them up. So they exceed those of each earlier cluster,
/// also of one from the same backup (rule: successors-skip-ahead). Pure.
namespace quorate::inline v1::driver {

/// Times here are milliseconds since 2024-01-01, whose Unix time this is.
inline constexpr std::int64_t skip_epoch = 1'704'067'200'000;
inline constexpr std::uint64_t entries_per_millisecond = 4096;
/// Until this time, in 2091, skipped indexes leave ample room below 2^53.
inline constexpr std::uint64_t skip_time_max =
    ((std::uint64_t{1} << 53U) - (std::uint64_t{1} << 48U)) / entries_per_millisecond;

/// The time to skip to, if the old numbers are those of the time `used`. The result is later than
/// that even if the clock is wrong.
constexpr std::uint64_t time_after(std::uint64_t used, std::uint64_t now) {
    constexpr std::uint64_t second = 1000;
    constexpr std::uint64_t hour = 3600 * second;
    now = std::max(now, 24 * hour);
    if (used < now) return now;
    return used + (used < now + hour ? second : hour);
}

constexpr log_index index_after(log_index used, std::uint64_t now) {
    return {time_after(used.value / entries_per_millisecond + 1, now) * entries_per_millisecond};
}

/// The terms of a policy in which one election adds `step`.
struct term_scale {
    std::uint64_t step = 1;

    template <class Terms>
    static constexpr term_scale of() {
        auto const first = Terms::next({}, {1});
        return {Terms::next(first, {1}).value - first.value};
    }
    /// Distinct terms have fewer rounds to spare.
    constexpr std::uint64_t milliseconds_per_round() const { return step == 1 ? 1 : 1000; }
    constexpr std::uint64_t time_of(term t) const {
        return t.value / step * milliseconds_per_round();
    }
    /// A term above all of the round to which `used` belongs.
    constexpr term after(term used, std::uint64_t now) const {
        return {(time_after(time_of(used), now) / milliseconds_per_round() + 1) * step};
    }
};

/// Whether the log ends with the entry of a recovery. No other configuration after entry 1 is the
/// first entry of its term.
[[gnu::cold]] inline bool is_freshly_recovered(recovered_log const& log) {
    if (log.configurations.empty() || log.terms.empty() || log.joined != log.last) return false;
    auto const& run = log.terms.back();
    return log.configurations.back().at.index == log.last && run.first == log.last &&
           log_index{1} < log.last && (1 < log.terms.size() || log.base.term < run.term);
}

/// Where a recovered node continues after that entry, whose term has the time of the recovery.
template <class Terms>
constexpr log_id skipped_after_recovery(log_id entry) {
    auto const time = term_scale::of<Terms>().time_of(entry.term);
    return {entry.term, index_after(entry.index, time < skip_time_max ? time : 0)};
}

}  // namespace quorate::inline v1::driver

#endif
