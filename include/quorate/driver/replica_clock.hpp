// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_REPLICA_CLOCK_HPP
#define QUORATE_DRIVER_REPLICA_CLOCK_HPP

#include <cstdint>
#include <quorate/cluster_time.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/options.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/timing/functions.hpp>
#include <quorate/types.hpp>
#include <string_view>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::driver {

/// A replica's timing::timekeeper, which has the functions' descriptions. It is empty unless the
/// machine is timed and the log is open. Used on the node's strand, except for `is_urgent`.
class replica_clock {
public:
    explicit replica_clock(timing::functions const* table) : call_{table} {}
    replica_clock(replica_clock const&) = delete;
    replica_clock& operator=(replica_clock const&) = delete;
    ~replica_clock() {
        if (keeper_) call_->destroy(keeper_);
    }

    void start(core_options const& o, log_index last, instant now) {
        if (!call_) return;
        keeper_ = call_->make(o, last);
        begin_batch({.now = now});
    }
    explicit operator bool() const { return keeper_ != nullptr; }
    bool is_urgent(bytes_view command) const { return call_ && call_->is_urgent(command); }
    /// When a leader should call `take_due`.
    instant stamp_at() const { return stamp_at_; }

    // These do nothing if it is empty.

    void on_peer() {
        if (keeper_) call_->on_peer(keeper_);
    }
    void on_append(entry_run const& run) {
        if (keeper_) call_->on_append(keeper_, run);
    }
    void on_cut(log_index last, bool is_reset) {
        if (keeper_) call_->on_cut(keeper_, last, is_reset);
    }

    // These need a timekeeper.

    void begin_batch(timing::replica_view const& r) { call_->begin_batch(keeper_, r); }
    void on_message(node_id from, term current, bool is_from_leader) {
        call_->on_message(keeper_, from, current, is_from_leader);
    }
    void on_applied(log_index upto, timing::machine_time const& machine) {
        call_->on_applied(keeper_, upto, machine);
    }
    cluster_time estimate() const { return call_->estimate(keeper_); }
    bytes_view stamp(std::uint32_t level) { return call_->stamp(keeper_, level); }
    bool take_due(bool is_limited) { return call_->take_due(keeper_, is_limited); }
    bool take_reserve() { return call_->take_reserve(keeper_); }
    /// Returns a warning for the observer, which is mostly empty.
    std::string_view end_batch(timing::replica_view const& r) {
        auto const plan = call_->end_batch(keeper_, r);
        stamp_at_ = plan.stamp_at;
        return plan.warning;
    }

private:
    timing::functions const* call_;
    void* keeper_ = nullptr;
    instant stamp_at_ = instant::max();
};

}  // namespace quorate::inline v1::driver

#include <quorate/macros/pop.hpp>

#endif
