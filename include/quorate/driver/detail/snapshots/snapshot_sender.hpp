// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_SENDER_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_SENDER_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/core/detail/stall.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/snapshots/snapshot_queue.hpp>
#include <quorate/driver/detail/snapshots/snapshot_shelf.hpp>
#include <quorate/driver/detail/snapshots/state_digest.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/message.hpp>
#include <quorate/node/options.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// Answers the members that fetch a snapshot from this node, one chunk at a time and not faster
/// than it is told to. It does so whoever leads: a transfer outlives the office of its sender.
///
/// A snapshot is pinned as long as somebody asks for it. What blocks is a job, as in
/// snapshot_receiver.
template <class Policies>
class snapshot_sender {
    using store_type = typename Policies::snapshot_store;
    using source = typename store_type::source;

public:
    snapshot_sender(snapshot_shelf<Policies>& shelf, node_options<Policies> const& options)
        : shelf_{shelf},
          queue_{options.snapshot_receivers_max},
          bytes_per_second_{options.snapshot_bytes_per_second},
          patience_{core::transfer_timeouts * options.core.election_timeout} {}

    /// A member asks. Gives until when this node waits for its next question; instant::min() if it
    /// does not, since it is not the turn of that member, or a witness has no further question.
    instant take(message const& m, instant now) {
        auto const& asked = std::get<messages::chunk_request>(m.body);
        if (asked.snapshot.digest.chunks < asked.number) return instant::min();  // no such chunk
        auto const until = next_question(now);
        return queue_.take(m, until) && !is_witness(m.from.store) ? until : instant::min();
    }
    /// Who has asked for nothing for too long is not waited for any more.
    void expire(instant now) { queue_.expire(now); }
    /// When the next answer may be sent, or a place is given up; instant::max() if never.
    instant deadline() const {
        if (is_busy_) return instant::max();
        return std::min(queue_.deadline(), queue_.has_question() ? free_at_ : instant::max());
    }
    snapshot_queue const& queue() const { return queue_; }

    /// Prepares the next job; false if there is nothing to do now.
    bool begin(instant now) {
        if (is_busy_) return false;
        job_.question.reset();
        if (free_at_ <= now && queue_.has_question()) job_.question = queue_.take_question();
        auto const unused = std::ranges::partition(
            open_, [&](source const& s) { return queue_.is_fetched(s.id()); });
        std::ranges::move(unused, std::back_inserter(job_.unused));
        open_.erase(unused.begin(), unused.end());
        return is_busy_ = job_.question || !job_.unused.empty();
    }
    bool is_busy() const { return is_busy_; }
    /// Whether a new sender could replace this one.
    bool is_idle(instant now) const {
        return !is_busy_ && queue_.places().empty() && open_.empty() && free_at_ <= now;
    }
    /// Blocks.
    void run() {
        job_.unused.clear();
        if (!job_.question) return;
        auto const& [what, number] = std::get<messages::chunk_request>(job_.question->body);
        job_.answer = {what, number, 0, errc::ok};
        auto bad = guarded("the snapshot store", [&] { return read(what, number); });
        if (!bad) return;
        job_.answer.error = bad.code;
        job_.bad = std::move(bad);
        body_ = {};
        std::erase_if(open_, [&](source const& s) { return s.id() == what; });
    }
    /// Sends what the job read. Gives whom the last chunk went to, and of which snapshot.
    template <class Raft, class Network>
    std::optional<std::pair<member_id, log_id>> end(Raft const& raft, Network& network,
                                                    instant now) {
        is_busy_ = false;
        // After a passing shortage the member asks again (rule: shortage-is-no-damage).
        if (!job_.question || job_.answer.error == errc::store_shortage) return std::nullopt;
        auto const& q = *job_.question;
        parcel answer{{raft.self(), q.from, q.term, q.start, job_.answer}, {}, body_};
        // The member would ask again only after seconds (rule: snapshot-window-follows-the-link).
        if (!network.send(std::move(answer)) && job_.answer.error == errc::ok &&
            network.reaches(q.from)) {
            queue_.postpone(q, now);
            return std::nullopt;
        }
        if (bytes_per_second_ != 0)
            free_at_ = std::max(now - credit_max, free_at_) +
                       std::chrono::nanoseconds{body_.size() * 1'000'000'000 / bytes_per_second_};
        queue_.answered(q.from, job_.answer, body_.size(), next_question(now));
        bool const is_last = job_.answer.number + 1 == job_.answer.snapshot.digest.chunks;
        if (!is_last || job_.answer.error != errc::ok) return std::nullopt;
        return std::pair{q.from, job_.answer.snapshot.at};
    }

    /// Which snapshot the last job could not read, and why; no failure if it could.
    std::pair<snapshot_id, failure> take_failure() {
        return {job_.answer.snapshot, std::exchange(job_.bad, {})};
    }

private:
    /// Reads and late timers count as part of the pause between two chunks, up to this time.
    /// Otherwise a transfer would stay far below its rate limit.
    static constexpr duration credit_max = std::chrono::milliseconds{20};

    /// Until when a member may be silent. It has nothing to ask before the next answer.
    instant next_question(instant now) const { return std::max(now, free_at_) + patience_; }

    /// Fills in the answer and its body. If several members are at the same chunk, it is read once.
    failure read(snapshot_id const& what, std::uint32_t number) {
        bool const is_head = number == what.digest.chunks;
        if (!is_head && last_.snapshot == what && last_.number == number && !body_.empty()) {
            job_.answer = last_;
            return {};
        }
        auto at = std::ranges::find_if(open_, [&](source const& s) { return s.id() == what; });
        if (at == open_.end()) {
            source opened;
            if (auto f = shelf_.use([&](store_type& s) { return s.pin(what, opened); })) return f;
            at = open_.insert(open_.end(), std::move(opened));
        }
        if (is_head) {
            auto sent = at->head();
            // A witness stores no state.
            if (is_witness(job_.question->from.store)) sent.state_types = {};
            writer head;
            sent.encode(head);
            body_ = shared_bytes::copy_of(head.view());
            job_.answer.checksum = codecs::crc32c(0, head.view());
        } else {
            snapshot_chunk c;
            if (auto f = at->read(number, c)) return f;
            body_ = shared_bytes::copy_of(c.bytes);
            job_.answer.checksum = c.checksum;
        }
        last_ = job_.answer;
        return {};
    }

    snapshot_shelf<Policies>& shelf_;
    snapshot_queue queue_;
    std::uint64_t bytes_per_second_;  ///< of all answers together; 0: no limit
    duration patience_;
    instant free_at_ = instant::min();  ///< then the next answer may be sent
    bool is_busy_ = false;
    // What a job uses:
    struct {
        std::vector<source> unused;  ///< to close
        std::optional<message> question;
        messages::chunk_reply answer;
        failure bad;
    } job_;
    std::vector<source> open_;
    messages::chunk_reply last_;
    shared_bytes body_;  ///< of the last answer
};

}  // namespace quorate::inline v1::driver

#endif
