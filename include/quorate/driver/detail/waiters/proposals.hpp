// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_WAITERS_PROPOSALS_HPP
#define QUORATE_DRIVER_DETAIL_WAITERS_PROPOSALS_HPP

#include <atomic>
#include <cassert>
#include <cstdint>
#include <quorate/detail/ring.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/waiters/forwarding.hpp>
#include <quorate/errc.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// How many writes, and how many bytes of commands, may be under way at this node. Callers take
/// from the budget; the strand gives back, to the byte. If it gave back less, the budget would be
/// used up one day for good (rule: what-waits-is-bounded; Z26).
///
/// Each number has one writer at a time, so nothing is locked for it. If a caller and the strand
/// take at the same moment, the bounds may be exceeded by one write.
class write_budget {
public:
    write_budget(std::uint32_t count_max, std::uint64_t bytes_max)
        : count_max_{count_max}, bytes_max_{bytes_max} {}

    /// Takes one write of so many bytes; false, and takes nothing, if that is beyond either bound.
    /// For an urgent write the bounds are twice as high. Two callers must not do that at once.
    bool take_for_caller(std::uint64_t bytes, bool is_urgent = false) {
        return take(callers_, bytes, is_urgent);
    }
    /// The same for a write that a follower has forwarded, on the strand.
    bool take_for_follower(std::uint64_t bytes, bool is_urgent = false) {
        return take(followers_, bytes, is_urgent);
    }
    /// On the strand.
    void give_back(std::uint64_t bytes) { ended_.add(bytes); }

    /// So many writes or reads ended with `why`. Those that hit a bound, this one or another, are
    /// counted for `events::overloaded`.
    void note_end(error_code const& why, std::uint64_t ended = 1) {
        if (why == errc::queue_full) rejected_.fetch_add(ended, std::memory_order_relaxed);
    }
    /// How many since the last such call.
    std::uint64_t take_rejected() { return rejected_.exchange(0, std::memory_order_relaxed); }

    std::uint32_t count_max() const { return count_max_; }
    std::uint32_t count() const { return static_cast<std::uint32_t>(under_way(&tally::count)); }
    std::uint64_t bytes() const { return under_way(&tally::bytes); }

private:
    using number = std::atomic<std::uint64_t>;
    /// All writes of one kind, from the beginning on.
    struct tally {
        number count{0};
        number bytes{0};
        void add(std::uint64_t more) {
            bytes.store(bytes.load(std::memory_order_relaxed) + more, std::memory_order_release);
            count.store(count.load(std::memory_order_relaxed) + 1, std::memory_order_release);
        }
    };

    bool take(tally& from, std::uint64_t size, bool is_urgent) {
        unsigned const halve = is_urgent ? 1 : 0;
        if (count_max_ <= count() >> halve || bytes_max_ < (bytes() + size) >> halve) return false;
        from.add(size);
        return true;
    }
    std::uint64_t under_way(number tally::*what) const {
        // Looked at first, since a write is taken before it ends.
        auto const ended = (ended_.*what).load(std::memory_order_acquire);
        return (callers_.*what).load(std::memory_order_relaxed) +
               (followers_.*what).load(std::memory_order_relaxed) - ended;
    }

    std::uint32_t count_max_;
    std::uint64_t bytes_max_;
    tally callers_;
    tally followers_;
    tally ended_;
    std::atomic<std::uint64_t> rejected_{0};
};

/// A write whose outcome a caller waits for.
struct pending_write {
    write_operation op{};
    std::uint64_t id = 0;     ///< what a cancellation names
    std::uint64_t bytes = 0;  ///< taken from the budget
    instant give_up{};        ///< until then it may wait for a leader

    explicit operator bool() const { return static_cast<bool>(op); }

    /// Gives back what the write took, and completes it. Precondition: it has not ended yet.
    void end(write_budget& budget, error_code const& why, write_result result = {}) {
        assert(op);
        budget.give_back(bytes);
        budget.note_end(why);
        answer(why, result);
    }
    /// The same for a write that was applied, with others that were; its caller may have cancelled
    /// it.
    void end(write_budget& budget, write_result result, due_handlers& others) {
        budget.give_back(bytes);
        if (op) complete_with(others, op, error_code{}, result);
    }
    /// Completes the write, but gives nothing back to the budget.
    void answer(error_code const& why, write_result result = {}) { complete(op, why, result); }
};

/// A write and its encoded command, which is kept as long as the write may have to be sent again.
struct kept_write : pending_write {
    shared_bytes command;
};

/// A write that a follower has forwarded to this leader.
struct write_for_follower {
    forward_origin origin;
    std::uint64_t bytes = 0;  ///< taken from the budget
};

/// The writes of one kind that this node has appended in its present office and whose outcome is
/// not known yet, by index. When the node loses the office they all end as unknown: the next leader
/// may commit them or cut them off.
template <class Write>
class proposals {
public:
    bool empty() const { return waiting_.empty(); }

    void add(log_index index, Write w) {
        assert(waiting_.empty() || waiting_.back().index < index);
        waiting_.push_back({index, std::move(w)});
    }

    /// The first one, if it was made at this index. Indices are asked for in ascending order, and
    /// none is passed over.
    Write* first_at(log_index index) {
        if (waiting_.empty() || index < waiting_.front().index) return nullptr;
        assert(waiting_.front().index == index);
        return &waiting_.front().write;
    }
    void drop_first() { waiting_.pop_front(); }
    Write take_first() { return waiting_.take_front().write; }

    /// The caller has cancelled: it is told that the outcome is unknown. The entry stays in the
    /// log, and so its bytes stay in the budget. Otherwise callers with a time limit could fill,
    /// without bound, a log that does not commit.
    bool cancel(std::uint64_t id) {
        for (std::size_t i = 0; i < waiting_.size(); ++i) {
            auto& w = waiting_[i].write;
            if (!w || w.id != id) continue;
            w.answer(errc::outcome_unknown);
            return true;
        }
        return false;
    }

private:
    struct proposal {
        log_index index;
        Write write;
    };
    core::ring<proposal> waiting_;
};

/// The writes that were sent to a leader elsewhere, by number. Each ends with the leader's answer,
/// or as unknown: when the connection breaks, the leader changes, or no answer comes in time. No
/// write is sent twice: it could be executed twice (rule: three-outcomes).
class forwarded_writes {
public:
    /// `last_number` counts the forwarded writes of this run of the node, and outlives this object.
    explicit forwarded_writes(std::uint64_t& last_number) : last_number_{&last_number} {}

    bool empty() const { return waiting_.empty(); }
    std::size_t size() const { return waiting_.size(); }
    /// The number of the next write. Only `add` uses it up, so that numbers stay consecutive;
    /// `take` finds a write by counting from the first one.
    std::uint64_t next_number() const { return *last_number_ + 1; }

    void add(kept_write write, instant give_up) {
        waiting_.push_back({++*last_number_, std::move(write), give_up});
    }

    /// When the oldest write has waited long enough; instant::max() if none waits.
    instant deadline() const {
        return waiting_.empty() ? instant::max() : waiting_.front().give_up;
    }

    /// The write that was sent under this number; an empty one if it does not wait any more.
    kept_write take(std::uint64_t number) {
        if (waiting_.empty() || number < waiting_.front().number) return {};
        auto const at = number - waiting_.front().number;  // numbers are consecutive
        if (at >= waiting_.size()) return {};
        auto write = std::move(waiting_[at].write);
        drop_ended();
        return write;
    }

    void end_all(write_budget& budget, error_code const& unknown) {
        while (!waiting_.empty()) end_first(budget, unknown);
    }
    void expire(instant now, write_budget& budget) {
        while (!waiting_.empty() && waiting_.front().give_up <= now) end_first(budget);
    }
    bool cancel(std::uint64_t id, write_budget& budget) {
        for (std::size_t i = 0; i < waiting_.size(); ++i)
            if (auto& write = waiting_[i].write; write && write.id == id) {
                write.end(budget, errc::outcome_unknown);
                drop_ended();
                return true;
            }
        return false;
    }

private:
    struct sent {
        std::uint64_t number = 0;
        kept_write write;  ///< empty once it has ended
        instant give_up;
    };

    void end_first(write_budget& budget, error_code const& unknown = errc::outcome_unknown) {
        auto write = std::move(waiting_.front().write);
        waiting_.pop_front();
        if (write) write.end(budget, unknown);
    }
    void drop_ended() {
        while (!waiting_.empty() && !waiting_.front().write) waiting_.pop_front();
    }

    core::ring<sent> waiting_;
    std::uint64_t* last_number_;
};

}  // namespace quorate::inline v1::driver

#endif
