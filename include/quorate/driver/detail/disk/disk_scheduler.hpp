// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_DISK_DISK_SCHEDULER_HPP
#define QUORATE_DRIVER_DETAIL_DISK_DISK_SCHEDULER_HPP

#include <cassert>
#include <cstdint>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/start/stored_rules.hpp>
#include <quorate/failure.hpp>
#include <quorate/time.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::driver {

/// What a job of the disk lane does.
enum class disk_task : std::uint8_t {
    none,
    log,      ///< a call of the log store
    load,     ///< loads the state machine, before the call that opened the log ends
    types,    ///< writes the record of the command types
    origin,   ///< saves the origin of a restored server
    history,  ///< writes the run record
    space,    ///< measures the free space
};

/// Gives the disk lane to one task at a time, and retries the record of the types after a failure.
/// Only `write_types` runs outside the node's strand.
class disk_scheduler {
public:
    disk_task current() const { return current_; }
    bool is_idle() const { return current_ == disk_task::none; }
    /// Whether calls of the log store must wait for another task.
    bool blocks_log() const { return !is_idle() && current_ != disk_task::log; }

    /// Begins `task` if it is due, and returns `is_due`. Precondition: `is_idle()`.
    bool begin_if(disk_task task, bool is_due) {
        assert(is_idle() && task != disk_task::none);
        if (is_due) current_ = task;
        return is_due;
    }
    /// Returns the task that has ended. Precondition: `!is_idle()`.
    disk_task end() {
        assert(!is_idle());
        return std::exchange(current_, disk_task::none);
    }

    void request_load() { is_load_due_ = true; }
    /// Begins the load if it was requested. Precondition: `is_idle()`.
    bool begin_load() {
        assert(is_idle());
        return begin_if(disk_task::load, std::exchange(is_load_due_, false));
    }

    /// Updates `types` from the newest configuration, and returns whether it must be written now.
    /// Without `has_new_command`, only the quorum rules are recorded.
    /// Precondition: the record is not being written.
    template <class Rules, class Types, class Raft, class Traits>
    bool must_write_types(Types& types, Raft const& raft, Traits const& machine,
                          bool has_new_command, instant now) {
        assert(current_ != disk_task::types);
        if (retry_ && retry_->pause.until != instant::max() && !retry_->pause.has_passed(now))
            return false;
        auto const* const c = raft.configuration();
        bool const lacks_types =
            c && has_new_command && types.extend_to(machine.usable(c->era.level));
        return must_record_rules<Rules>(types, raft) || lacks_types;
    }
    /// Blocks. Precondition: the current task is `types`.
    template <class Types>
    void write_types(Types& types) {
        assert(current_ == disk_task::types);
        if (auto bad = guarded("the file policy", [&] { return types.write(); }))
            retry_.get_or_make().error = std::move(bad);
    }
    /// Takes the result of `write_types`, and returns a notice for the first failure of a series.
    /// The node continues, because its log does not depend on the record. If the disk has failed,
    /// the next sync reports that.
    std::string end_types(instant now) {
        if (!retry_ || !retry_->error) {
            retry_.reset();
            return {};
        }
        auto const error = std::exchange(retry_->error, {});
        bool const is_first = retry_->pause.length == duration{};
        retry_->pause.begin(now);
        if (!is_first) return {};
        return "cannot record the command types yet, will retry: " + error.text;
    }

private:
    struct retry {
        failure error{};  ///< from `write_types`, until `end_types`
        shortage_pause pause{};
    };

    core::on_demand<retry> retry_;  ///< empty unless the last write of the record failed
    disk_task current_ = disk_task::none;
    bool is_load_due_ = false;
};

}  // namespace quorate::inline v1::driver

#endif
