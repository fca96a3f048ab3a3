// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_READERS_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_READERS_HPP

#include <cassert>
#include <cstdint>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/snapshots/snapshot_check.hpp>
#include <quorate/driver/detail/snapshots/snapshot_lender.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// Shares one lane between the two readers of the newest snapshot: the lender, which opens it for
/// callers, and the background check. Callers come first. Only `run` is called outside the strand.
template <class Policies>
class snapshot_readers {
public:
    void add(snapshot_shelf<Policies>& shelf, borrower&& caller) {
        lender_.get_or_make(shelf).add(std::move(caller));
    }
    void cancel(std::uint64_t id) {
        if (lender_) lender_->cancel(id);
    }
    void end_all(error_code const& why) {
        if (lender_) lender_->end_all(why);
    }
    void drop() {
        if (lender_) lender_->drop();
    }
    void release_memory() {
        if (!is_lending()) lender_.reset();
    }

    /// Prepares the next job; false if none is due. `check_rate` is in bytes per second, and 0
    /// disables the check.
    bool begin(snapshot_shelf<Policies>& shelf, snapshot_id const& newest, std::uint64_t check_rate,
               instant now) {
        if (is_busy()) return false;
        if (lender_ && lender_->begin(newest)) return true;
        return has_check && check_rate != 0 &&
               check_.get_or_make(shelf, check_rate).begin(newest, now);
    }
    /// Blocks. Precondition: a job has begun.
    void run() {
        assert(is_busy());
        if (is_checking()) check_->run();
        else lender_->run();
    }
    /// Returns the snapshot that was read, and why it is unreadable, if it is.
    /// Precondition: a job has begun.
    std::pair<snapshot_id, failure> end(instant now) {
        assert(is_busy());
        return is_checking() ? check_->end(now) : lender_->end();
    }

    bool is_busy() const { return is_checking() || (lender_ && lender_->is_busy()); }
    /// Whether a caller waits for a snapshot, or one is being read for a caller.
    bool is_lending() const { return lender_ && !lender_->is_idle(); }
    /// When the check continues, if that is in the future.
    instant deadline(snapshot_id const& newest, instant now) const {
        return check_ && now < check_->due_at(newest) ? check_->due_at(newest) : instant::max();
    }

private:
    static constexpr bool has_check = !is_hosted<Policies>;

    bool is_checking() const { return has_check && check_ && check_->is_busy(); }

    core::on_demand<snapshot_lender<Policies>> lender_;
    core::on_demand<snapshot_check<Policies>> check_;
};

}  // namespace quorate::inline v1::driver

#endif
