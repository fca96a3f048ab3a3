// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_REPLICA_CLOCK_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_REPLICA_CLOCK_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/detail/on_demand.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/machines/detail/time/functions.hpp>
#include <quorate/options.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string_view>

namespace quorate::inline v1::driver {

/// A replica's timing::timekeeper, which has the functions' descriptions. It is empty unless the
/// machine is timed and the log is open. Without time it is only a null pointer, because a host has
/// thousands of replicas. Used on the node's strand, except for `is_urgent`.
class replica_clock {
public:
    explicit replica_clock(timing::functions const* table) {
        if (table) timed_.get_or_make(table);
    }
    replica_clock(replica_clock const&) = delete;
    replica_clock& operator=(replica_clock const&) = delete;
    ~replica_clock() {
        if (*this) call().destroy(keeper());
    }

    void start(core_options const& o, log_index last, instant now) {
        if (!timed_) return;
        timed_->keeper = call().make(o, last);
        begin_batch({.now = now});
    }
    explicit operator bool() const { return timed_ && keeper() != nullptr; }
    bool is_urgent(bytes_view command) const { return timed_ && call().is_urgent(command); }
    /// When a leader should call `take_due`.
    instant stamp_at() const {
        return timed_ ? std::max(timed_->stamp_at, timed_->retry_at) : instant::max();
    }
    /// The stamp that a stopping leader has appended; none if there is none.
    log_index final_stamp() const { return timed_ ? timed_->final_stamp : log_index{}; }
    /// No applied stamp after this index has called `on_deadline`.
    log_index last_fired() const { return timed_ ? timed_->last_fired : log_index{}; }
    /// The machine was loaded with the state at this entry, which may be a stamp that has fired.
    void on_loaded(log_index at) {
        if (timed_) timed_->last_fired = at;
    }

    // These do nothing if it is empty.

    void on_peer() {
        if (*this) call().on_peer(keeper());
    }
    void on_append(entry_run const& run) {
        if (*this) call().on_append(keeper(), run);
    }
    void on_cut(log_index last, bool is_reset) {
        if (*this) call().on_cut(keeper(), last, is_reset);
    }
    /// The result belongs to the machine's turn until `end_turn`.
    timing::turn_time* begin_turn() {
        if (!*this) return nullptr;
        timed_->turn.estimate = call().estimate(keeper());
        return &timed_->turn;
    }
    void end_turn(log_index applied) {
        if (!*this) return;
        timed_->last_fired = std::max(timed_->last_fired, timed_->turn.machine.fired);
        call().on_applied(keeper(), applied, timed_->turn.machine);
    }

    // These need a timekeeper.

    void begin_batch(timing::replica_view const& r) { call().begin_batch(keeper(), r); }
    void on_message(node_id from, term current, bool is_from_leader) {
        call().on_message(keeper(), from, current, is_from_leader);
    }
    bytes_view stamp(std::uint32_t level) { return call().stamp(keeper(), level); }
    bool take_due(bool is_limited) { return call().take_due(keeper(), is_limited); }
    /// The host has no turn for a due stamp before this time.
    void retry_at(instant at) { timed_->retry_at = at; }
    void on_final_stamp(log_index at) { timed_->final_stamp = at; }
    bool take_reserve() { return call().take_reserve(keeper()); }
    /// Returns a warning for the observer, which is mostly empty.
    std::string_view end_batch(timing::replica_view const& r) {
        auto const plan = call().end_batch(keeper(), r);
        timed_->stamp_at = plan.stamp_at;
        return plan.warning;
    }

private:
    struct timed {
        timing::functions const* table = nullptr;
        void* keeper = nullptr;
        instant stamp_at = instant::max();
        instant retry_at = instant::min();
        log_index last_fired{};
        log_index final_stamp{};
        timing::turn_time turn{};
    };

    timing::functions const& call() const { return *timed_->table; }
    void* keeper() const { return timed_->keeper; }

    core::on_demand<timed> timed_;
};

}  // namespace quorate::inline v1::driver

#endif
