// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_READ_WAITERS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_READ_WAITERS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/effects.hpp>
#include <quorate/detail/ring.hpp>
#include <quorate/driver/detail/inbox.hpp>
#include <quorate/driver/detail/waiters/leader_queue.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// What a node must remember of reads even while none is pending.
struct read_history {
    /// Every write that was acknowledged before `asked` stands up to this index
    /// (rule: age-counts-from-the-question).
    struct known {
        log_index index;
        instant asked;
    };

    std::optional<known> newest;  ///< none since the start: the state may have gone back
    std::uint64_t last_token = 0;
};

/// The reads that callers wait for. All reads that gathered together ask the core for one read
/// index, and run when that index is applied.
class read_waiters {
public:
    using batch_type = std::vector<pending_read>;

    /// `history` must outlive this object.
    explicit read_waiters(read_history& history)
        : newest_{history.newest}, last_token_{history.last_token} {}

    void begin_batch(instant now) { queue_.begin_batch(now); }
    /// Also counts those that wait for a leader.
    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }

    /// Takes the reads out of `from`, and gives the token to ask the core with. `from` gets an
    /// empty vector that has memory from an earlier batch.
    std::uint64_t add(batch_type& from) {
        batch fresh;
        fresh.token = next_token();
        fresh.asked = asks_;
        fresh.ops = std::exchange(spare_, {});
        fresh.ops.swap(from);
        size_ += fresh.ops.size();
        batches_.push_back(std::move(fresh));
        return last_token_;
    }

    /// For another question to the core.
    std::uint64_t next_token() { return ++last_token_; }

    // ---- reads with a condition, which need not ask the leader

    /// What is asked from now on is asked at this time, by a clock that counts sleep.
    void ask_at(instant now) { asks_ = now; }
    /// Takes those that must ask nobody now out of `from`. `doubt_after`: so long a read waits for
    /// a position before somebody is asked whether there is such an entry.
    void take_conditional(batch_type& from, cluster_id own, duration doubt_after) {
        doubt_after_ = doubt_after;
        std::erase_if(from, [&](pending_read& read) {
            if (!read.op || !read.condition) return false;
            auto const& c = *read.condition;
            if (!c.seen.cluster) return take_aged(read, c.age);
            if (c.seen.cluster != own) {
                // A node that has not joined yet cannot tell whether the position is foreign.
                complete(read.op, own ? errc::wrong_cluster : errc::no_leader, nullptr);
                return true;
            }
            ++size_;
            is_sorted_ = positions_.empty() || (is_sorted_ && positions_.back().read.id <= read.id);
            positions_.push_back({std::move(read), queue_.now() + doubt_after_, 0});
            return true;
        });
    }
    /// The token to ask the core with whether there are such entries at all; 0 if nobody doubts it.
    /// Otherwise made-up positions would wait for ever, and fill the room for reads.
    std::uint64_t doubt() {
        std::uint64_t token = 0;
        for (position& p : positions_)
            if (p.read.op && p.token == 0 && p.doubtful_at <= queue_.now()) {
                if (token == 0) token = next_token();
                p.token = token;
            }
        return token;
    }

    /// The core's answer: the reads of this token may run at an index, or have failed. Gives how
    /// many these are. `why` may explain the error.
    std::size_t released(core::read_released const& r, error_code const& why = {}) {
        std::size_t count = settle_doubts(r);
        for (std::size_t i = 0; i < batches_.size(); ++i) {
            auto& b = batches_[i];
            if (b.token != r.token) continue;
            count = b.ops.size();
            b.ready = r.error == errc::ok;
            b.index = r.index;
            if (b.ready && (!newest_ || newest_->asked < b.asked))
                newest_ = known{b.index, b.asked};
            if (!b.ready) fail(b, why ? why : r.error);
            break;
        }
        drop_ended();
        return count;
    }

    /// Moves the reads that may run once the log is applied up to `upto` to the end of `to`. They
    /// count as waiting until `ended`. The core may release batches out of order, so this looks at
    /// all of them; there are few.
    void take_ready(log_index upto, batch_type& to) {
        for (std::size_t i = 0; i < batches_.size(); ++i) {
            auto& b = batches_[i];
            if (!b.ready || upto < b.index) continue;
            if (to.empty()) to.swap(b.ops);
            else
                to.insert(to.end(), std::move_iterator{b.ops.begin()},
                          std::move_iterator{b.ops.end()});
            b.ops.clear();
        }
        drop_ended();
        std::erase_if(positions_, [&](position& p) {
            if (upto < p.read.condition->seen.at) return false;
            if (p.read.op) to.push_back(std::move(p.read));
            else --cancelled_;
            return true;
        });
    }
    /// So many of the reads that were taken have run.
    void ended(std::size_t count) { size_ -= count; }
    /// These were taken and have not run. They may when the log is applied up to `index`.
    void give_back(log_index index, batch_type& reads) {
        if (reads.empty()) return;
        batches_.push_back({0, index, true, {}, {}});
        batches_.back().ops.swap(reads);
    }

    /// The leader that released these reads is gone. A read that waits for an entry beyond `commit`
    /// may wait for that leader's blank entry, which perhaps no other node has. On an idle cluster
    /// it would wait for ever; so it ends with leadership_lost.
    void lose_leader(log_index commit) {
        if (newest_ && commit < newest_->index) newest_.reset();
        fail_batches_after(commit, errc::leadership_lost);
    }
    /// Fails the reads that wait for an entry after `last`.
    void fail_after(log_index last, error_code const& why) {
        fail_batches_after(last, why);
        std::erase_if(positions_, [&](position& p) {
            if (!p.read.op || p.read.condition->seen.at <= last) return false;
            fail(p.read, why);
            return true;
        });
    }

    // ---- while no leader can be asked

    bool awaits_leader() const { return !queue_.empty(); }
    void end_pause() { queue_.end_pause(); }
    /// Keeps the reads that may wait.
    void await_leader(batch_type& from) {
        std::erase_if(from, [&](pending_read& read) {
            if (!read.op || !queue_.may_wait(read, errc::no_leader)) return false;
            queue_.add(std::move(read));
            ++size_;
            return true;
        });
    }
    /// A leader can be asked: those that have waited go first.
    void resume(batch_type& into) {
        auto waited = queue_.resume();
        size_ -= waited.size();
        into.insert(into.begin(), std::move_iterator{waited.begin()},
                    std::move_iterator{waited.end()});
    }
    void expire() {
        for (auto& read : queue_.expired()) fail(read, errc::no_leader);
    }
    instant deadline() const {
        auto first = queue_.deadline();
        for (position const& p : positions_)
            if (p.read.op && p.token == 0) first = std::min(first, p.doubtful_at);
        return first;
    }

    bool cancel(std::uint64_t id) {
        if (auto read = queue_.take(id); read.op) {
            fail(read, errc::cancelled);
            return true;
        }
        if (auto* const p = find_position(id)) {
            fail(p->read, errc::cancelled);
            drop_cancelled();
            return true;
        }
        for (std::size_t i = 0; i < batches_.size(); ++i)
            for (auto& read : batches_[i].ops)
                if (read.op && read.id == id) {
                    complete(read.op, errc::cancelled, nullptr);
                    return true;
                }
        return false;
    }

    void fail_all(error_code const& why) {
        for (std::size_t i = 0; i < batches_.size(); ++i) fail(batches_[i], why);
        drop_ended();
        fail_queued(why);
        fail_positions(why);
    }
    /// Fails all reads but those of backups.
    [[gnu::cold]] void fail_clients(error_code const& why) {
        for (std::size_t i = 0; i < batches_.size(); ++i)
            for (auto& read : batches_[i].ops)
                if (read.op && !read.is_for_backup) complete(read.op, why, nullptr);
        for (auto& read : queue_.take_all())
            if (read.is_for_backup) queue_.add(std::move(read));
            else fail(read, why);
        fail_positions(why);
    }
    /// Fails the reads that wait for a leader.
    void fail_queued(error_code const& why) {
        for (auto& read : queue_.take_all()) fail(read, why);
    }
    bool awaits_positions() const { return !positions_.empty(); }
    /// Fails the reads that wait for a position.
    void fail_positions(error_code const& why) {
        cancelled_ = 0;
        for (position& p : std::exchange(positions_, {}))
            if (p.read.op) fail(p.read, why);
    }

private:
    using known = read_history::known;

    /// A read that waits for a position.
    struct position {
        pending_read read;
        instant doubtful_at;
        std::uint64_t token = 0;  ///< of the question whether there is such an entry
    };
    /// What is known is young enough, or a question that will be. One that was asked at the same
    /// time may have been asked before, as clocks move in steps.
    bool take_aged(pending_read& read, duration age) {
        auto const* const last =
            batches_.empty() || batches_.back().ops.empty() ? nullptr : &batches_.back();
        if (newest_ && asks_ - newest_->asked < age) {
            bool const joins = last && last->ready && last->index == newest_->index;
            if (!joins) batches_.push_back({0, newest_->index, true, {}, {}});
        } else if (!last || last->ready || age <= asks_ - last->asked) {
            return false;
        }
        batches_.back().ops.push_back(std::move(read));
        ++size_;
        return true;
    }
    /// Clients that disconnect cancel thousands of reads at once. A linear search for each of them
    /// would stall the node for longer than an election timeout.
    position* find_position(std::uint64_t id) {
        auto at = positions_.begin();
        if (is_sorted_)
            at = std::partition_point(at, positions_.end(),
                                      [id](position const& p) { return p.read.id < id; });
        for (; at != positions_.end() && (!is_sorted_ || at->read.id == id); ++at)
            if (at->read.op && at->read.id == id) return &*at;
        return nullptr;
    }
    /// Many may end together, by their time limits: to erase each of them would take long.
    void drop_cancelled() {
        if (++cancelled_ <= positions_.size() / 2) return;
        std::erase_if(positions_, [](position const& p) { return !p.read.op; });
        cancelled_ = 0;
    }
    std::size_t settle_doubts(core::read_released const& r) {
        return std::erase_if(positions_, [&](position& p) {
            if (r.token == 0 || p.token != r.token || !p.read.op) return false;
            bool const is_there = r.error == errc::ok && p.read.condition->seen.at <= r.index;
            p.token = 0;
            // Nobody could be asked: that is tried again.
            p.doubtful_at = is_there ? instant::max() : queue_.now() + doubt_after_;
            if (is_there || r.error != errc::ok) return false;
            fail(p.read, errc::position_unknown);
            return true;
        });
    }

    struct batch {
        std::uint64_t token = 0;
        log_index index;
        bool ready = false;
        batch_type ops;  ///< empty once it has ended
        instant asked{};
    };

    void fail(pending_read& read, error_code const& why) {
        complete(read.op, why, nullptr);
        --size_;
    }
    void fail(batch& b, error_code const& why) {
        size_ -= b.ops.size();
        for (auto& read : b.ops) {
            if (!read.op) continue;
            // It was not run, so it may be asked again.
            if (queue_.may_wait(read, why)) queue_.add_refused(std::move(read)), ++size_;
            else complete(read.op, why, nullptr);
        }
        b.ops.clear();
    }
    void fail_batches_after(log_index last, error_code const& why) {
        for (std::size_t i = 0; i < batches_.size(); ++i)
            if (batches_[i].ready && last < batches_[i].index) fail(batches_[i], why);
        drop_ended();
    }
    void drop_ended() {
        while (!batches_.empty() && batches_.front().ops.empty()) {
            if (spare_.capacity() == 0) spare_ = std::move(batches_.front().ops);
            batches_.pop_front();
        }
    }

    core::ring<batch> batches_;
    std::vector<position> positions_;  ///< some of them cancelled
    std::size_t cancelled_ = 0;
    bool is_sorted_ = true;  ///< `positions_` by id, as the reads of one server are
    std::optional<known>& newest_;
    instant asks_{};
    duration doubt_after_{};
    leader_queue<pending_read> queue_;
    batch_type spare_;
    std::uint64_t& last_token_;
    std::size_t size_ = 0;
};

}  // namespace quorate::inline v1::driver

#endif
