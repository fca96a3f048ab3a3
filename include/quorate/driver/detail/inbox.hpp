// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_INBOX_HPP
#define QUORATE_DRIVER_DETAIL_INBOX_HPP

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/block_cache.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/waiters/proposals.hpp>
#include <quorate/error_category.hpp>
#include <quorate/shared_bytes.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// A write as it was submitted. Its encoded command begins at `offset` in `gathered::commands`.
struct submitted_write {
    pending_write write;
    std::size_t offset = 0;
};

/// The requests that have gathered since the strand took the last ones.
struct gathered {
    std::vector<submitted_write> writes;
    writer commands;
    std::vector<pending_read> reads;
    std::vector<cancellation> cancelled;
    bool has_conditions = false;  ///< some of the reads

    bool empty() const { return writes.empty() && reads.empty() && cancelled.empty(); }
    void clear() {
        writes.clear();
        commands.clear();
        reads.clear();
        cancelled.clear();
        has_conditions = false;
    }
};

/// Where requests from any thread wait for the strand. Many requests share one hand-off: only the
/// first since the last `take` wakes the strand.
///
/// It calls `notice_first()`, under the lock, and the caller then wakes the strand. `notice_first`
/// must keep alive what is woken. Once the lock is free the request may end in another thread, and
/// its handler may own the node.
class inbox {
public:
    /// Takes an encoded command. After an error (command_too_large, queue_full, not_running) the
    /// caller still owns `write`. Otherwise a large command may be moved, which leaves it empty.
    template <class First>
    errc push(writer& command, pending_write& write, write_budget& budget, std::uint64_t bytes_max,
              First notice_first, bool is_urgent = false) {
        if (command.size() > bytes_max) return errc::command_too_large;
        std::lock_guard const lock{guard_};
        if (is_closed_) return errc::not_running;
        auto& waiting = waiting_.get_or_make();
        if (!budget.take_for_caller(command.size(), is_urgent)) return errc::queue_full;
        if (!std::exchange(has_requests_, true)) notice_first();
        write.bytes = command.size();
        waiting.writes.push_back({std::move(write), waiting.commands.size()});
        if (waiting.commands.size() == 0 && codecs::block_cache::block_bytes_min <= command.size())
            waiting.commands = std::exchange(command, {});
        else waiting.commands.bytes(command.view());
        return errc::ok;
    }

    template <class First>
    errc push(pending_read& read, std::size_t reads_max, First notice_first) {
        std::lock_guard const lock{guard_};
        if (is_closed_) return errc::not_running;
        auto& waiting = waiting_.get_or_make();
        if (waiting.reads.size() >= reads_max) return errc::queue_full;
        if (!std::exchange(has_requests_, true)) notice_first();
        waiting.has_conditions = waiting.has_conditions || read.condition;
        waiting.reads.push_back(std::move(read));
        return errc::ok;
    }

    template <class First>
    void cancel(cancellation c, First notice_first) {
        std::lock_guard const lock{guard_};
        if (is_closed_) return;
        auto& waiting = waiting_.get_or_make();
        if (!std::exchange(has_requests_, true)) notice_first();
        waiting.cancelled.push_back(c);
    }

    /// Gives all requests that wait; null if there are none. They are valid until the next `take`.
    /// Called on the strand only. (Two buffers take turns, so that both keep their memory.)
    gathered* take() {
        if (std::exchange(is_taken_, false)) taken_->clear();
        std::lock_guard const lock{guard_};
        if (!std::exchange(has_requests_, false)) return nullptr;
        is_taken_ = true;
        waiting_.swap(taken_);
        return &*taken_;
    }
    /// Refuses all later writes and reads. Returns false and stays open if requests wait: the first
    /// of them wakes the strand, which must answer them.
    bool try_close() {
        std::lock_guard const lock{guard_};
        if (!has_requests_) is_closed_ = true;
        return is_closed_;
    }
    /// Refuses all later writes and reads. The caller must `take` those that wait.
    void close() {
        std::lock_guard const lock{guard_};
        is_closed_ = true;
    }
    /// Called on the strand. It ends the life of what `take` gave.
    void release_memory() {
        is_taken_ = false;
        taken_.reset();
        std::lock_guard const lock{guard_};
        if (!has_requests_) waiting_.reset();
    }

private:
    std::mutex guard_;  ///< protects the next three
    core::on_demand<gathered> waiting_;
    bool has_requests_ = false;
    bool is_closed_ = false;
    // Used on the strand only.
    bool is_taken_ = false;  ///< the last `take` gave `taken_`
    core::on_demand<gathered> taken_;
};

}  // namespace quorate::inline v1::driver

#endif
