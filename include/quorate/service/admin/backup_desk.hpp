// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_BACKUP_DESK_HPP
#define QUORATE_SERVICE_ADMIN_BACKUP_DESK_HPP

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/admin/held_backups.hpp>
#include <quorate/service/admin/node_handle.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// A copy of a chunk of a backup.
struct backup_chunk {
    std::uint32_t checksum = 0;
    std::string bytes;
};

/// Takes the backups that clients fetch, and reads their chunks where blocking is allowed. The
/// client asks for each chunk, so it sets the pace, and it can resume after a broken connection.
///
/// All functions are called on the executor that the constructor gets, which must be a strand or
/// have one thread. Callbacks run there, and may run inside the call. Pending callbacks are
/// destroyed with this object, which must be destroyed before the execution context.
class backup_desk {
public:
    backup_desk(node_handle node, boost::asio::any_io_executor const& executor)
        : node_{std::move(node)}, timer_{executor} {
        inbox_->desk = this;
    }
    backup_desk(backup_desk const&) = delete;
    backup_desk& operator=(backup_desk const&) = delete;
    ~backup_desk() { detach(); }

    /// Returns the backup with this `resume_key` if it is still held, and otherwise takes a new
    /// one, which has every write that was acknowledged before this call. Errors: queue_full (other
    /// clients are fetching too many), and those of `backups::async_take`.
    void open(std::string_view resume_key, callback<failure, backup_pointer> done) {
        if (auto const held = held_.resume(resume_key, now())) return done({}, held);
        waiting_.push_back(std::move(done));
        take_next();
    }
    /// Null if no backup of this name is held.
    backup_pointer find(std::string_view name) const { return held_.find(name); }
    /// Errors: store_*. Precondition: the backup has a chunk with this number.
    void read(backup_pointer const& b, std::uint32_t number, callback<failure, backup_chunk> done) {
        held_.note_read(*b, number, now());
        reads_.push_back({b, number, std::move(done)});
        if (reads_.size() == 1) read_next();
    }
    /// Closes all backups and drops the pending callbacks. No function may be called afterwards.
    void close() {
        detach();
        timer_.cancel();
        held_ = {};
        waiting_.clear();
        taking_.clear();
        reads_.clear();
    }

private:
    struct pending_read {
        backup_pointer backup;
        std::uint32_t number;
        callback<failure, backup_chunk> done;
    };
    /// The way back from other threads. It is cut before the desk or its executor is gone.
    struct inbox {
        std::mutex guard;
        backup_desk* desk = nullptr;
    };
    using inbox_pointer = std::shared_ptr<inbox>;

    static held_backups::time_point now() { return std::chrono::steady_clock::now(); }

    void detach() {
        std::lock_guard const lock{inbox_->guard};
        if (inbox_->desk) inbox_->desk = nullptr;  // after `close`, handlers read it unguarded
    }
    /// Calls `f(desk)` on the desk's executor, unless the desk is closed by then. From any thread.
    template <class F>
    static void deliver(inbox_pointer const& to, F f) {
        std::lock_guard const lock{to->guard};
        if (!to->desk) return;
        boost::asio::post(to->desk->timer_.get_executor(), [to, f = std::move(f)]() mutable {
            if (to->desk) f(*to->desk);
        });
    }

    /// Takes one backup for all callers that wait. A caller that arrives meanwhile waits for the
    /// next one, because this one may lack writes that were acknowledged to that caller.
    void take_next() {
        if (!taking_.empty() || waiting_.empty()) return;
        taking_.swap(waiting_);
        if (!held_.make_room(now()))
            return answer({errc::queue_full, "others fetch backups from this server"}, nullptr);
        node_.take_backup([to = inbox_](error_code ec, open_backup from) {
            deliver(to, [ec, from = std::move(from)](backup_desk& desk) { desk.taken(ec, from); });
        });
    }
    void taken(error_code const& ec, open_backup const& from) {
        if (ec) return answer({code_of(ec), "no backup now: " + message_of(ec)}, nullptr);
        auto const b = held_.add(from, static_cast<std::uint64_t>(std::time(nullptr)), now());
        close_idle_later();
        answer({}, b);
    }
    void answer(failure const& why, backup_pointer const& b) {
        for (auto const& done : std::exchange(taking_, {})) done(why, b);
        take_next();
    }
    void close_idle_later() {
        timer_.expires_after(held_backups::idle_max / 10);
        timer_.async_wait([to = inbox_](error_code ec) {
            if (ec || !to->desk) return;
            to->desk->held_.close_idle(now());
            if (!to->desk->held_.empty()) to->desk->close_idle_later();
        });
    }

    /// One chunk is read at a time, so backups occupy at most one thread of the disk.
    void read_next() {
        node_.run_blocking([to = inbox_, b = reads_.front().backup, n = reads_.front().number] {
            snapshot_chunk c;
            auto why = b->from.read(n, c);
            backup_chunk copy{c.checksum, {}};
            if (!why)
                copy.bytes.assign(reinterpret_cast<char const*>(c.bytes.data()), c.bytes.size());
            deliver(to, [why = std::move(why), copy = std::move(copy)](backup_desk& desk) mutable {
                desk.was_read(why, std::move(copy));
            });
        });
    }
    void was_read(failure const& why, backup_chunk chunk) {
        auto const read = std::move(reads_.front());
        reads_.pop_front();
        if (!reads_.empty()) read_next();
        // The file was intact when it was opened. Taking a backup reads the node's snapshot again,
        // so the node finds the damage and makes a new snapshot before the next client asks.
        if (why && why.code != errc::store_shortage && held_.remove(read.backup))
            node_.take_backup([](error_code, open_backup const&) {});
        read.done(why, std::move(chunk));
    }

    node_handle node_;
    boost::asio::steady_timer timer_;
    inbox_pointer inbox_ = std::make_shared<inbox>();
    held_backups held_;
    std::vector<callback<failure, backup_pointer>> waiting_;  ///< for the next backup
    std::vector<callback<failure, backup_pointer>> taking_;   ///< for the one in flight
    std::deque<pending_read> reads_;                          ///< the first is in flight
};

}  // namespace quorate::inline v1::service

#endif
