// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_READERS_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_READERS_HPP

#include <cassert>
#include <chrono>
#include <cstdint>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/own_store/storage_check.hpp>
#include <quorate/driver/detail/snapshots/snapshot_lender.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// Reads the newest snapshot in the background, because a save does not read the files that it
/// shares with the previous one (rule: checksums-follow-the-file). A pass goes on in the next
/// snapshot, so that frequent saves cannot keep it from its end. After a pass, it pauses for an
/// hour, or until there is a new snapshot. Only `run` is called outside the node's strand.
template <class Policies>
class snapshot_check {
    using store_type = typename Policies::snapshot_store;

public:
    /// One job reads about so many bytes, so that a log on the same thread does not wait for long.
    static constexpr std::uint64_t piece_bytes = 8U << 20U;

    /// `rate` is in bytes per second, and must be positive.
    snapshot_check(snapshot_shelf<Policies>& shelf, std::uint64_t rate)
        : shelf_{shelf}, rate_{rate} {
        assert(rate != 0);
    }

    bool is_busy() const { return is_busy_; }
    /// When the next job is due.
    instant due_at(snapshot_id const& newest) const {
        if (is_busy_ || newest.digest.chunks == 0) return instant::max();
        return left_ == 0 && newest == what_ ? due_at_ + pause : due_at_;
    }
    /// Prepares the next job; false if none is due.
    bool begin(snapshot_id const& newest, instant now) {
        if (now < due_at(newest)) return false;
        // Each run of the node begins elsewhere, because it may end before the pass does.
        if (!what_.at.index) next_ = newest.digest.checksum % newest.digest.chunks;
        if (left_ == 0) left_ = newest.digest.chunks;
        what_ = newest;
        is_busy_ = true;
        return true;
    }
    /// Blocks.
    void run() {
        bad_ = guarded("the snapshot store", [&] { return read_piece(); });
    }
    /// A failure says which snapshot cannot be read.
    std::pair<snapshot_id, failure> end(instant now) {
        is_busy_ = false;
        due_at_ = now + time_to_check(bad_ ? piece_bytes : bytes_, rate_);
        return {what_, std::exchange(bad_, {})};
    }

private:
    static constexpr duration pause = std::chrono::hours{1};

    /// The snapshot is pinned only meanwhile, so that it can be removed between two jobs.
    failure read_piece() {
        typename store_type::source from;
        if (auto f = shelf_.use([&](store_type& s) { return s.pin(what_, from); })) return f;
        for (bytes_ = 0; left_ != 0 && bytes_ < piece_bytes; --left_, ++next_) {
            if (what_.digest.chunks <= next_) next_ = 0;
            snapshot_chunk c;
            if (auto f = from.read(next_, c)) return f;
            bytes_ += c.bytes.size();
        }
        return {};
    }

    snapshot_shelf<Policies>& shelf_;
    std::uint64_t rate_;
    bool is_busy_ = false;
    instant due_at_ = instant::min();
    // What a job uses:
    snapshot_id what_;
    std::uint32_t next_ = 0;  ///< the number of a chunk
    std::uint32_t left_ = 0;  ///< the chunks until the pass ends
    std::uint64_t bytes_ = 0;
    failure bad_;
};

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
