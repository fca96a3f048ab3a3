// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_LENDER_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_LENDER_HPP

#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/driver/detail/waiters/waiting_calls.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::driver {

struct borrower {
    lend_operation op;
    std::uint64_t id = 0;
    log_index from;          ///< a snapshot of an earlier entry will not do
    bool is_served = false;  ///< the snapshot that is being read is for this call
};

/// Opens the newest snapshot for callers. They read it themselves, at their own pace, and it stays
/// as long as they hold it. First this reads all of it. Otherwise a caller could meet a damaged
/// chunk after an hour, and the node would not learn that it needs another snapshot
/// (rule: damaged-snapshot-is-replaced).
///
/// What blocks is a job, as in snapshot_receiver. Each reads a piece of one snapshot, so that a log
/// on the same thread does not wait for the whole state.
template <class Policies>
class snapshot_lender : public waiting_calls<borrower, void*, 1024> {
    using store_type = typename Policies::snapshot_store;

public:
    /// One job reads about so many bytes.
    static constexpr std::uint64_t piece_bytes = 8U << 20U;

    explicit snapshot_lender(snapshot_shelf<Policies>& shelf) : shelf_{shelf} {}

    bool is_busy() const { return is_busy_; }
    /// Whether a new lender could replace this one.
    bool is_idle() const { return !is_busy_ && empty() && !is_under_way(); }
    /// Prepares the next job; false if nobody waits (rule: backup-behind-a-read).
    bool begin(snapshot_id const& newest) {
        if (is_busy_) return false;
        if (is_under_way()) return is_busy_ = true;
        while (!empty() && newest.at.index < all().front().from)
            end_first(errc::store_not_found, nullptr);
        if (empty()) return false;
        all().front().is_served = true;
        what_ = newest;
        return is_busy_ = true;
    }
    /// Blocks.
    void run() {
        bad_ = guarded("the snapshot store", [&] { return read_piece(); });
    }
    /// Gives the caller what was opened, if all of it was read. A failure says which snapshot
    /// cannot be read.
    std::pair<snapshot_id, failure> end() {
        is_busy_ = false;
        bool const is_wanted = !empty() && all().front().is_served;
        if (!bad_ && is_wanted && read_.digest().chunks < what_.digest.chunks) return {};
        read_ = {};
        if (is_wanted) end_first(bad_.code, bad_ ? nullptr : &opened_);
        opened_ = {};
        return {what_, std::exchange(bad_, {})};
    }

private:
    void end_first(errc why, void* source) {
        auto op = std::move(all().front().op);
        all().erase(all().begin());
        complete(op, as_error_code(why), source);
    }
    /// Has a snapshot been opened, and not been read to its end?
    bool is_under_way() const { return read_.digest().chunks != 0; }
    failure read_piece() {
        if (!is_under_way())
            if (auto f = shelf_.use([&](store_type& s) { return s.pin(what_, opened_); })) return f;
        auto const& have = read_.digest();
        auto const end = have.bytes + piece_bytes;
        while (have.chunks < what_.digest.chunks && have.bytes < end) {
            snapshot_chunk c;
            if (auto f = opened_.read(have.chunks, c)) return f;
            read_.add(c);
        }
        if (have.chunks < what_.digest.chunks || have == what_.digest) return {};
        return {errc::store_corrupt, codecs::concat({"the snapshot of entry ", what_.at.index.value,
                                                     ": its content does not match its checksum"})};
    }

    snapshot_shelf<Policies>& shelf_;
    bool is_busy_ = false;
    // What a job uses:
    snapshot_id what_;
    typename store_type::source opened_;
    snapshot_stores::digest_builder read_;  ///< of the chunks that were read
    failure bad_;
};

}  // namespace quorate::inline v1::driver

#endif
