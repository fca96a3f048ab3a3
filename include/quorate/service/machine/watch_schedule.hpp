// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_MACHINE_WATCH_SCHEDULE_HPP
#define QUORATE_SERVICE_MACHINE_WATCH_SCHEDULE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/types.hpp>
#include <set>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::service {

/// Decides when the queries of one node's watches are asked again. After the state has changed, a
/// round asks every watch whose answer is older. Rounds are at least 50 ms apart
/// (rule: watches-are-paced). Pure.
class watch_schedule {
public:
    using time_point = std::chrono::steady_clock::time_point;
    using duration = std::chrono::steady_clock::duration;
    static constexpr std::chrono::milliseconds round_interval{50};
    static constexpr std::size_t slice_max = 32;  ///< watches that are asked at once

    /// What to do now. Call `next` again after any other function, and at `wake_at`.
    struct step {
        std::vector<std::uint64_t> ask{};  ///< read these at `changed_at` or later
        std::optional<time_point> wake_at{};
        std::optional<log_index> await_change_after{};  ///< and report it to `changed`
    };

    /// The query of this watch gave the answer that its client knows, on the state at this index.
    /// That is how a watch begins, too.
    void unchanged(std::uint64_t id, log_index at) {
        read_at_[id] = at;
        // The change may have been reported while this read was in flight.
        has_stale_ = has_stale_ || at < changed_at_;
    }
    void remove(std::uint64_t id) { read_at_.erase(id); }
    /// A read of `step::ask` has ended, or was cancelled.
    void answered(std::uint64_t id, time_point now) {
        if (asked_.erase(id) != 0 && asked_.empty() && round_.empty())
            pause_until_ = now + round_interval;
    }
    /// The wait for a change has ended, with the state at this index.
    void changed(log_index upto) {
        is_awaiting_ = false;
        has_stale_ = has_stale_ || changed_at_ < upto;
        changed_at_ = std::max(changed_at_, upto);
    }
    log_index changed_at() const { return changed_at_; }

    step next(time_point now) {
        if (!asked_.empty() || read_at_.empty()) return {};
        if (now < pause_until_) return {.wake_at = pause_until_};
        step s;
        while (!round_.empty() && !read_at_.contains(round_.back())) round_.pop_back();
        if (round_.empty() && std::exchange(has_stale_, false))
            for (auto const& [id, at] : read_at_)
                if (at < changed_at_) round_.push_back(id);
        for (; !round_.empty() && s.ask.size() < slice_max; round_.pop_back())
            if (read_at_.contains(round_.back())) s.ask.push_back(round_.back());
        asked_.insert(s.ask.begin(), s.ask.end());
        if (!s.ask.empty() || std::exchange(is_awaiting_, true)) return s;
        // Changes up to the oldest answer will not be reported, so a watch that arrives with an
        // older answer must count as stale (rule: watches-miss-no-change).
        changed_at_ = std::ranges::min_element(read_at_, {}, &entry::second)->second;
        return {.await_change_after = changed_at_};
    }

private:
    using entry = std::map<std::uint64_t, log_index>::value_type;

    std::map<std::uint64_t, log_index> read_at_;
    std::vector<std::uint64_t> round_;  ///< not asked yet
    std::set<std::uint64_t> asked_;
    log_index changed_at_;
    time_point pause_until_ = time_point::min();
    bool has_stale_ = false;
    bool is_awaiting_ = false;
};

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
