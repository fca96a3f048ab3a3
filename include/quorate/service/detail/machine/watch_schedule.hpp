// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_WATCH_SCHEDULE_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_WATCH_SCHEDULE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/types.hpp>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Pays with pauses for the work around the queries of watches, which is spread over threads and
/// cannot be timed. Each price is about ten times the CPU time. All nodes of a port share one
/// budget. Beyond it, each has only one round per `pause_max` (rule: watches-are-paced). Pure.
class watch_budget {
public:
    using time_point = std::chrono::steady_clock::time_point;
    using duration = std::chrono::steady_clock::duration;
    static constexpr std::chrono::microseconds report_price{250};  ///< of a wait for changes
    static constexpr std::chrono::microseconds round_price{500};   ///< including that wait
    static constexpr std::chrono::microseconds query_price{30};
    /// Idle time pays in advance, up to this much, so that a short burst needs no pause.
    static constexpr std::chrono::milliseconds credit_max{20};
    static constexpr std::chrono::milliseconds pause_max{50};

    /// Returns when all work so far is paid for, which may be in the past.
    time_point charge(duration price, time_point now) {
        paid_at_ = std::min(std::max(paid_at_, now - credit_max) + price, now + pause_max);
        return paid_at_;
    }

private:
    time_point paid_at_ = time_point::min();
};

/// Decides when the queries of one node's watches are asked again. After the state has changed, a
/// round asks every watch whose answer is older, or only those that share a key with the change.
/// The next round waits until the budget has paid for this one. Pure.
class watch_schedule {
public:
    using time_point = watch_budget::time_point;
    using duration = watch_budget::duration;
    static constexpr std::size_t slice_max = 32;  ///< watches that are asked at once
    static constexpr std::size_t keys_max = 16;   ///< a watch with more depends on all keys
    /// The longest pause after changes that concern no watch.
    static constexpr std::chrono::milliseconds quiet_pause_max{5};
    /// If the reports of changed keys lag by more, asking all watches catches up.
    static constexpr std::chrono::milliseconds lag_max{250};

    /// What to do now. Call `next` again after any other function, and at `wake_at`.
    struct step {
        std::vector<std::uint64_t> ask{};  ///< read these at `changed_at` or later
        std::optional<time_point> wake_at{};
        std::optional<log_index> await_change_after{};  ///< and report it to `changed`
    };

    /// The budget must outlive this object.
    explicit watch_schedule(watch_budget& budget) : budget_{budget} {}

    /// Call it once for each watch of a machine that names keys. Without keys, the watch depends
    /// on all of them.
    void set_keys(std::uint64_t id, std::span<std::uint64_t const> keys) {
        if (keys.empty() || keys_max < keys.size()) keys = {&any_key, 1};
        for (auto const key : keys)
            if (by_key_.emplace(key, id).second) keys_.emplace(id, key);
    }
    /// The query of this watch gave the answer that its client knows, on the state at this index.
    /// That is how a watch begins, too.
    void unchanged(std::uint64_t id, log_index at) {
        may_skip_ = may_skip_ || read_at_.empty();
        read_at_[id] = at;
        // The change may have been reported while this read was in flight.
        if (at < changed_at_) stale_.insert(id);
        else stale_.erase(id);
    }
    /// The next round asks this watch even if nothing has changed.
    void ask_again(std::uint64_t id) { stale_.insert(id); }
    /// Rounds leave this watch out until `resume`. It is then asked if it has missed one.
    void pause(std::uint64_t id) { paused_.emplace(id, false); }
    void resume(std::uint64_t id) {
        if (auto const found = paused_.extract(id); found && found.mapped()) stale_.insert(id);
    }
    void remove(std::uint64_t id) {
        paused_.erase(id);
        read_at_.erase(id);
        stale_.erase(id);
        for (auto [at, end] = keys_.equal_range(id); at != end; at = keys_.erase(at))
            by_key_.erase({at->second, id});
    }
    /// A read of `step::ask` has ended, or was cancelled.
    void answered(std::uint64_t id, time_point now) {
        if (asked_.erase(id) == 0) return;
        budget_.charge(watch_budget::query_price, now);
        if (asked_.empty() && round_.empty())
            pause_until_ = budget_.charge(watch_budget::round_price, now);
    }
    /// The wait for a change has ended, with the state at this index.
    void changed(log_index upto) {
        is_awaiting_ = false;
        are_all_stale_ = are_all_stale_ || changed_at_ < upto;
        changed_at_ = std::max(changed_at_, upto);
    }
    /// The same if the entries since `step::await_change_after` have changed only these keys. The
    /// node has entries up to `newest`.
    void changed(log_index upto, std::vector<std::uint64_t> keys, log_index newest,
                 time_point now) {
        if (goal_ <= upto) {
            goal_ = newest;
            goal_due_ = now + lag_max;
        }
        if (goal_due_ < now) return changed(upto);
        is_awaiting_ = false;
        changed_at_ = std::max(changed_at_, upto);
        keys.push_back(any_key);
        std::ranges::sort(keys);
        keys.erase(std::unique(keys.begin(), keys.end()), keys.end());
        for (auto const key : keys) mark_stale(key);
        if (!stale_.empty()) return;
        auto const paid_at = budget_.charge(watch_budget::report_price, now);
        pause_until_ = std::max(pause_until_, std::min(paid_at, now + quiet_pause_max));
    }
    /// The same if those entries have changed no answer.
    void skipped(log_index upto) {
        is_awaiting_ = false;
        changed_at_ = std::max(changed_at_, upto);
    }
    log_index changed_at() const { return changed_at_; }

    step next(time_point now) {
        if (!asked_.empty() || read_at_.empty()) return {};
        if (now < pause_until_) return {.wake_at = pause_until_};
        step s;
        while (!round_.empty() && !read_at_.contains(round_.back())) round_.pop_back();
        if (round_.empty()) begin_round(now);
        for (; !round_.empty() && s.ask.size() < slice_max; round_.pop_back())
            if (read_at_.contains(round_.back())) s.ask.push_back(round_.back());
        asked_.insert(s.ask.begin(), s.ask.end());
        if (!s.ask.empty() || std::exchange(is_awaiting_, true)) return s;
        // Changes up to the oldest answer will not be reported, so a watch that arrives with an
        // older answer must count as stale (rule: watches-miss-no-change).
        if (std::exchange(may_skip_, false))
            changed_at_ = std::max(changed_at_,
                                   std::ranges::min_element(read_at_, {}, &entry::second)->second);
        return {.await_change_after = changed_at_};
    }

private:
    using entry = std::map<std::uint64_t, log_index>::value_type;
    /// Every change has this key. A real key with the same value only causes needless reads.
    static constexpr std::uint64_t any_key = 0x9E37'79B9'7F4A'7C15;

    void mark_stale(std::uint64_t key) {
        for (auto at = by_key_.lower_bound({key, 0}); at != by_key_.end() && at->first == key; ++at)
            if (auto const read = read_at_.find(at->second);
                read != read_at_.end() && read->second < changed_at_)
                stale_.insert(at->second);
    }
    void begin_round(time_point now) {
        if (std::exchange(are_all_stale_, false)) {
            may_skip_ = true;
            for (auto const& [id, at] : read_at_)
                if (at < changed_at_ || stale_.contains(id)) round_.push_back(id);
        } else round_.assign(stale_.begin(), stale_.end());
        stale_.clear();
        auto const left_out = std::erase_if(round_, [this](std::uint64_t id) {
            auto const found = paused_.find(id);
            if (found != paused_.end()) found->second = true;
            return found != paused_.end();
        });
        // No answer will pay for this round.
        if (left_out != 0 && round_.empty())
            pause_until_ = budget_.charge(watch_budget::report_price, now);
    }

    watch_budget& budget_;
    std::map<std::uint64_t, log_index> read_at_;
    std::vector<std::uint64_t> round_;  ///< not asked yet
    std::set<std::uint64_t> asked_;
    std::map<std::uint64_t, bool> paused_;              ///< and whether each has missed a round
    std::set<std::uint64_t> stale_;                     ///< for the next round
    std::multimap<std::uint64_t, std::uint64_t> keys_;  ///< of each watch
    std::set<std::pair<std::uint64_t, std::uint64_t>> by_key_;  ///< key and watch
    log_index changed_at_;  ///< the changes up to here have marked their watches as stale
    log_index goal_;        ///< the reports of changed keys must reach it by `goal_due_`
    time_point goal_due_;
    time_point pause_until_ = time_point::min();
    bool are_all_stale_ = false;
    bool may_skip_ = false;  ///< all answers may be newer than `changed_at_`; checking is linear
    bool is_awaiting_ = false;
};

}  // namespace quorate::inline v1::service

#endif
