// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_WATCHERS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_WATCHERS_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/waiters/waiting_calls.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/membership/detail/era.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::driver {

struct watcher {
    changes_operation op;
    std::uint64_t id = 0;
    log_position after;
    std::uint64_t number = 0;
    log_index asked_after{};  ///< the caller's index; `after` may have moved on since
    /// Only with `confirm_after`: from this time on, the leader's answer may complete the call.
    std::optional<instant> confirm_at{};
    instant ask_at{};                        ///< when the leader is asked for its read index next
    std::uint64_t token = 0;                 ///< of the question in flight; 0 if there is none
    bool asked_to_confirm = false;           ///< that question was asked at `confirm_at` or later
    std::optional<log_index> confirmed{};    ///< the answer to such a question
    std::optional<instant> failing_since{};  ///< no question has been answered since then
    bool wants_configurations = false;
};

/// The node's options that say when watchers ask the leader.
struct watch_times {
    duration doubt_after{};  ///< a position that has not arrived by then may not exist
    duration leader_wait{};  ///< how long a call that needs a leader waits for one
};

/// The callers that wait for what is applied behind a position. None of them holds the log back,
/// and each gets a bounded part of it at a time (rule: watchers-hold-nothing).
///
/// A watcher asks the leader for a read index for two reasons: to learn whether its position exists
/// at all, and to confirm that nothing follows it (rule: nothing-new-is-confirmed).
class watchers : public waiting_calls<watcher, applied_entries, 256> {
public:
    void begin_batch(instant now) { now_ = now; }
    /// Whether any watcher has called since the node started. It may call again at any time.
    bool were_used() const { return last_number_ != 0; }

    template <class Raft>
    void add(requests::changes&& r, Raft const& raft, watch_times times) {
        times_ = times;
        watcher w{std::move(r.op), r.id, r.after, ++last_number_, r.after.at};
        w.ask_at = raft.commit() < w.after.at ? in(times_.doubt_after) : instant::max();
        w.wants_configurations = r.wants_configurations;
        if (r.confirm_after) {
            w.confirm_at = in(*r.confirm_after);
            w.ask_at = raft.leader() ? std::min(w.ask_at, *w.confirm_at) : now_;
        }
        waiting_calls::add(std::move(w));
    }

    /// When `question` is due; instant::max() if never.
    instant deadline() const {
        auto first = instant::max();
        for (watcher const& w : all())
            if (w.token == 0) first = std::min(first, w.ask_at);
        return first;
    }
    /// All watchers that are due share the read index that the core is asked for with this token.
    void question(std::uint64_t token) {
        for (watcher& w : all()) {
            if (w.token != 0 || now_ < w.ask_at) continue;
            w.token = token;
            w.asked_to_confirm = w.confirm_at && *w.confirm_at <= now_;
        }
    }
    /// The core's answer to a question, which may be that of other callers. `why` may explain
    /// its error.
    void released(core::read_released const& r, error_code const& why = {}) {
        remove_if([&](watcher& w) {
            if (w.token == 0 || w.token != r.token) return false;
            w.token = 0;
            return r.error == errc::ok ? on_index(w, r.index) : on_refusal(w, why ? why : r.error);
        });
    }
    /// No leader is known any more. Calls that need one find that out by asking now.
    void lose_leader() {
        for (watcher& w : all())
            if (w.confirm_at) w.ask_at = now_;
    }

    /// Completes those for whom there is something, or who lack too much of the log. What is not in
    /// memory is asked for from the disk. `last_fired` is that of `applied_entries`.
    template <class Raft, class Store>
    void settle(Raft const& raft, cluster_id const& own, log_index applied, store_lane<Store>& disk,
                log_index last_fired = {}) {
        remove_if([&](watcher& w) {
            bool const begins = w.after == log_position{};
            if ((!begins && w.after.cluster != own) || w.after.at < raft.base().index)
                return end(w, errc::log_cut);
            while (w.number != reading_ && w.after.at < applied) {
                auto const first = next(w.after.at);
                entry_runs runs;
                if (disk.load(first, entries_max, bytes_max, runs) != 0) {
                    if (give(w, raft, own, applied, runs, last_fired)) return true;
                    if (w.after.at < first) break;  // it has not skipped anything
                    continue;
                }
                // One after the other: those who have left must not fill the queue of the disk.
                if (reading_ != 0) break;
                reading_ = w.number;
                disk.want({std::nullopt, first, entries_max, bytes_max, w.number});
            }
            return false;
        });
    }
    /// What the disk gave for this one.
    template <class Raft>
    void on_read(std::uint64_t number, Raft const& raft, cluster_id const& own, log_index applied,
                 entry_runs runs, log_index last_fired = {}) {
        reading_ = 0;
        remove_if([&](watcher& w) {
            return w.number == number && give(w, raft, own, applied, std::move(runs), last_fired);
        });
    }

private:
    static constexpr std::uint32_t entries_max = 8192;
    static constexpr std::uint64_t bytes_max = 1U << 20U;
    static constexpr duration retry_pause = std::chrono::milliseconds{10};

    instant in(duration d) const { return clocks::saturating_add(now_, std::max(d, duration{})); }

    /// Every entry that any node had applied before the question is at or below `index`. True if
    /// the call is complete.
    bool on_index(watcher& w, log_index index) const {
        if (index < w.asked_after) return end(w, errc::log_cut);
        w.failing_since.reset();
        w.ask_at = w.confirm_at.value_or(instant::max());
        if (!w.asked_to_confirm) return false;
        w.confirmed = index;
        // The leader may be lost before it commits that index, so the question is repeated.
        w.ask_at = in(times_.doubt_after);
        return give_nothing(w);
    }
    /// No leader has answered. True if the call is complete.
    bool on_refusal(watcher& w, error_code const& why) const {
        w.ask_at = in(w.confirm_at ? retry_pause : times_.doubt_after);
        if (!w.confirm_at) return false;
        if (!w.failing_since) w.failing_since = now_;
        return times_.leader_wait <= now_ - *w.failing_since && end(w, why);
    }
    /// Completes the call without a command if the leader has confirmed that there is none.
    static bool give_nothing(watcher& w) {
        if (!w.confirmed || w.after.at < *w.confirmed) return false;
        complete(w.op, error_code{}, applied_entries{w.after, {}, {}});
        return true;
    }

    /// Gives the watcher what is applied of these entries. False if nothing is, or if the watcher
    /// only skips entries that are no commands, and goes on waiting.
    template <class Raft>
    static bool give(watcher& w, Raft const& raft, cluster_id const& own, log_index applied,
                     entry_runs const& runs, log_index last_fired) {
        applied_entries given;
        for (auto& run : still_in_log(runs, raft, applied)) given.runs.push_back(std::move(run));
        if (given.runs.empty() || given.runs.front().first != next(w.after.at)) return false;
        // The log may have been cut since, and then the next look says so.
        if (w.after.at < raft.base().index) return false;
        auto const at = given.runs.back().last();
        bool has_command = false;
        for (auto const& run : given.runs)
            for_each_entry(run, [&](entry_view const& e) {
                has_command =
                    has_command || e.header.kind == entry_kind::command ||
                    (w.wants_configurations && e.header.kind == entry_kind::configuration);
            });
        if (w.confirm_at && !has_command) {
            w.after = {own, at};
            return give_nothing(w);
        }
        for (auto const& c : raft.base_at(w.after.at).configurations)
            given.era = membership::era_of(c.payload.view());
        given.upto = {own, at};
        given.last_fired = last_fired;
        complete(w.op, error_code{}, std::move(given));
        return true;
    }

    instant now_{};
    watch_times times_;
    std::uint64_t last_number_ = 0;
    std::uint64_t reading_ = 0;  ///< for this one the disk was asked
};

}  // namespace quorate::inline v1::driver

#endif
