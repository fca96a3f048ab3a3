// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_OUTBOX_HPP
#define QUORATE_TRANSPORTS_DETAIL_OUTBOX_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/message.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/frame.hpp>
#include <span>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::transports {

/// Appends, and forwarded writes with their results, may be large. They go in the order in which
/// they were sent, and all other parcels go before them. Otherwise a heartbeat would wait for an
/// entry of 8 MB, and on a slow link a leader that works would lose its office
/// (rule: control-passes-bulk; Z73).
inline bool is_bulk(message const& m) {
    return std::holds_alternative<messages::append>(m.body) ||
           std::holds_alternative<messages::forward>(m.body) ||
           std::holds_alternative<messages::forward_reply>(m.body);
}

/// The same for a parcel of an endpoint of `group`. What hosts tell each other in group 0 is never
/// bulk: a vote must not overtake the introduction of its sender.
inline bool is_bulk(std::uint64_t group, parcel const& p) {
    return is_bulk(p.message) && (group != any_group || p.group != 0);
}

/// Bytes that will leave, in order: small ones are copied, large ones are shared.
class byte_queue {
public:
    void copy(bytes_view data) {
        if (parts_.empty() || parts_.back().is_share) parts_.push_back({small_.size(), 0, false});
        small_.insert(small_.end(), data.begin(), data.end());
        parts_.back().size += data.size();
        size_ += data.size();
    }
    void share(shared_bytes const& data) {
        if (data.empty()) return;
        if (data.size() <= copied_max) return copy(data.view());
        parts_.push_back({shares_.size(), data.size(), true});
        shares_.push_back(data);
        size_ += data.size();
    }
    /// All that was ever added, and what of it is still here.
    std::size_t size() const { return size_; }
    std::size_t held() const { return size_ - given_back_; }

    /// Adds views of the next `size` bytes to `out`; they are valid until the queue is changed.
    void take(std::size_t size, std::vector<bytes_view>& out) {
        while (size != 0) {
            auto const& p = parts_[part_];
            auto const all = p.is_share ? shares_[p.offset].view()
                                        : bytes_view{small_}.subspan(p.offset, p.size);
            auto const some = all.subspan(taken_, std::min(size, all.size() - taken_));
            out.push_back(some);
            size -= some.size();
            taken_ += some.size();
            if (taken_ == all.size()) ++part_, taken_ = 0;
        }
    }
    /// What was taken is written: gives the shares back.
    void give_back() {
        for (; released_ < part_; ++released_) {
            auto const& p = parts_[released_];
            given_back_ += p.size;
            if (p.is_share) shares_[p.offset] = {};
        }
    }
    void clear() {
        small_.clear();
        shares_.clear();
        parts_.clear();
        part_ = taken_ = size_ = released_ = given_back_ = 0;
    }

private:
    /// In bytes. To copy so few costs less than one more element of the gather list, in the kernel
    /// and here, and one system call takes 64 elements.
    static constexpr std::size_t copied_max = 512;

    /// Either `size` bytes of `small_`, from `offset` on, or the whole of share number `offset`.
    struct part {
        std::size_t offset = 0;
        std::size_t size = 0;
        bool is_share = false;
    };

    std::vector<std::byte> small_;
    std::vector<shared_bytes> shares_;
    std::vector<part> parts_;
    std::size_t part_ = 0;   ///< the first one that was not taken whole
    std::size_t taken_ = 0;  ///< bytes of it
    std::size_t size_ = 0;
    std::size_t released_ = 0;  ///< the first part that was not given back
    std::size_t given_back_ = 0;
};

/// The bounded queue towards one peer, as the bytes that will leave. Parcels gather while a batch
/// is being written. The next batch is all control parcels that gathered and a part of the bulk
/// ones (is_bulk), of which large frames are cut into pieces. The outbox is pure: its connection
/// does the writing. In steady state nothing is allocated, since all queues keep their memory.
///
/// A full outbox refuses the new parcel and keeps the old ones, since the protocol waits first for
/// what it sent first. Without a bound, a peer that does not read would use up the memory of this
/// process (rule: what-waits-is-bounded). One parcel that is larger than the bound still travels,
/// alone; otherwise it could never be sent. Bulk parcels do not keep control ones out.
class outbox {
public:
    struct bounds {
        std::size_t parcels_max = 16384;                 ///< of control, and of bulk
        std::size_t bytes_max = std::size_t{64} << 20U;  ///< likewise
        std::size_t frame_bytes_max = frame_bytes_least;
    };
    /// The largest frame that is sent whole, and the largest piece, in bytes.
    static constexpr std::size_t piece_max = std::size_t{128} << 10U;

    explicit outbox(bounds const& b) : bounds_{b} {}

    /// Adds a parcel; false if it does not fit. The outbox shares the parcel's bytes, unless they
    /// are few.
    bool add(std::uint64_t group, parcel const& p) {
        auto const beside = beside_size(p);
        if (beside > bounds_.frame_bytes_max - frame_head_max) return false;
        bool const bulk = is_bulk(group, p);
        auto const& leaving = bulk ? sending_ : said_;
        auto& lane = bulk ? bulk_ : control_;
        auto const parcels = lane.frames.size() + leaving.frames.size() - leaving.next;
        auto const bytes = lane.bytes.held() + leaving.bytes.held() + frame_head_max + beside;
        if (parcels != 0 && (parcels >= bounds_.parcels_max || bytes > bounds_.bytes_max))
            return false;
        group_ = group;
        encode_head(head_, group == any_group ? p.group : group, p);
        auto const before = lane.bytes.size();
        lane.bytes.copy(head_.view());
        for (auto const& run : p.entries) lane.bytes.share(run.bytes);
        lane.bytes.share(p.body);
        lane.frames.push_back(lane.bytes.size() - before);
        return true;
    }
    /// Adds a cluster_bound frame, even to a full outbox: a connection carries it only once, and
    /// without it the other side would not learn the cluster.
    void add_cluster_bound(std::uint64_t group, cluster_id c) {
        encode_cluster_bound(head_, group, c);
        control_.bytes.copy(head_.view());
        control_.frames.push_back(head_.size);
    }

    bool has_waiting() const {
        return !control_.frames.empty() || !bulk_.frames.empty() || !sending_.is_taken();
    }
    bool is_writing() const { return next_ != views_.size(); }

    /// Makes the next batch. Precondition: nothing is being written.
    void start_batch() {
        std::swap(control_, said_);
        said_.bytes.take(said_.bytes.size(), views_);
        if (sending_.is_taken()) std::swap(bulk_, sending_);
        take_bulk();
    }
    /// What is left of the batch, in order.
    std::span<bytes_view const> rest() const { return std::span{views_}.subspan(next_); }

    /// The first `size` bytes of `rest()` were written.
    void consume(std::size_t size) {
        while (next_ != views_.size() && size >= views_[next_].size())
            size -= views_[next_++].size();
        if (size != 0) views_[next_] = views_[next_].subspan(size);
        if (is_writing()) return;
        views_.clear();
        next_ = 0;
        said_.clear();
        sending_.bytes.give_back();
        if (sending_.is_taken()) sending_.clear();
    }

private:
    struct frame_queue {
        byte_queue bytes;
        std::vector<std::size_t> frames;  ///< their sizes; of the one at `next`, what is left
        std::size_t next = 0;             ///< the first frame that is in no batch yet, or in part

        bool is_taken() const { return next == frames.size(); }
        void clear() {
            bytes.clear();
            frames.clear();
            next = 0;
        }
    };

    /// Puts as many bulk frames into the batch as make up a piece, or a piece of a large one. So
    /// little stands before the next control parcel.
    void take_bulk() {
        std::size_t whole = 0;
        for (; !sending_.is_taken() && whole < piece_max; ++sending_.next) {
            auto const size = sending_.frames[sending_.next];
            if (size > piece_max || is_cut_) break;
            whole += size;
        }
        sending_.bytes.take(whole, views_);
        if (whole != 0 || sending_.is_taken()) return;
        auto& left = sending_.frames[sending_.next];
        auto const size = std::min(left, piece_max);
        encode_piece(piece_head_, group_, size);
        views_.push_back(piece_head_.view());
        sending_.bytes.take(size, views_);
        left -= size;
        is_cut_ = left != 0;
        if (!is_cut_) ++sending_.next;
    }

    bounds bounds_;
    std::uint64_t group_ = 0;
    frame_head head_;
    frame_queue control_;            ///< gathers
    frame_queue said_;               ///< in the batch
    frame_queue bulk_;               ///< gathers
    frame_queue sending_;            ///< leaves, part by part
    bool is_cut_ = false;            ///< the frame at sending_.next has left in part
    frame_head piece_head_;          ///< in the batch
    std::vector<bytes_view> views_;  ///< of the batch; the one at `next_` may have lost its front
    std::size_t next_ = 0;
};

}  // namespace quorate::inline v1::transports

#endif
