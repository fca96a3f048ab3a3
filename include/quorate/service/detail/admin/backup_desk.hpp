// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_BACKUP_DESK_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_BACKUP_DESK_HPP

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/admin/held_backups.hpp>
#include <quorate/service/detail/admin/port_owner.hpp>
#include <quorate/space.hpp>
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
/// client asks for each chunk, so it sets the pace, and it can resume after a broken connection. On
/// a host, each function also gets the group, and the limits are those of all groups together.
///
/// All functions are called on the executor that the constructor gets, which must be a strand or
/// have one thread. Callbacks run there, and may run inside the call. Pending callbacks are
/// destroyed with this object, which must be destroyed before the execution context.
class backup_desk {
public:
    backup_desk(owner_pointer source, boost::asio::any_io_executor const& executor)
        : source_{std::move(source)}, timer_{executor} {
        inbox_->desk = this;
    }
    backup_desk(node_handle const& node, boost::asio::any_io_executor const& executor)
        : backup_desk{owner_of(node), executor} {}
    backup_desk(backup_desk const&) = delete;
    backup_desk& operator=(backup_desk const&) = delete;
    ~backup_desk() { detach(); }

    /// Returns the backup with this `resume_key` if it is still held, and otherwise takes a new
    /// one, which has every write that was acknowledged before this call. Errors: queue_full (other
    /// clients are fetching too many), and those of `backups::async_take`.
    void open(std::string_view resume_key, std::function<void(failure, backup_pointer)> done,
              group_id group = {}) {
        if (auto const held = held_.resume(resume_key, now(), group)) return done({}, held);
        takers_[group].waiting.push_back(std::move(done));
        take_next(group);
    }
    /// Null if no backup of this name is held.
    backup_pointer find(std::string_view name, group_id group = {}) const {
        return held_.find(name, group);
    }
    /// A download begins. A backup without chunks counts as fetched from then on.
    void note_download(held_backup const& b) {
        held_.note_request(b);
        if (b.from.id.digest.chunks == 0) held_.note_read(b, 0, now());
    }
    /// See held_backups.
    bool was_requested(backup_pointer const& b) const { return held_.was_requested(b); }
    /// Errors: store_*. Precondition: the backup has a chunk with this number.
    void read(backup_pointer const& b, std::uint32_t number,
              std::function<void(failure, backup_chunk)> done) {
        held_.note_read(*b, number, now());
        reads_.push_back({b, number, std::move(done)});
        if (reads_.size() == 1) read_next();
    }
    /// Closes all backups and drops the pending callbacks. No function may be called afterwards.
    void close() {
        detach();
        timer_.cancel();
        held_ = {};
        takers_.clear();
        reads_.clear();
    }

private:
    struct pending_read {
        backup_pointer backup;
        std::uint32_t number;
        std::function<void(failure, backup_chunk)> done;
    };
    struct takers {
        std::vector<std::function<void(failure, backup_pointer)>> waiting;  ///< for the next backup
        std::vector<std::function<void(failure, backup_pointer)>> taking;   ///< for the current one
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
    void take_next(group_id group) {
        auto const at = takers_.find(group);
        if (at == takers_.end() || !at->second.taking.empty()) return;
        if (at->second.waiting.empty()) return void(takers_.erase(at));
        at->second.taking.swap(at->second.waiting);
        held_.close_fetched(group);
        if ((!held_.empty() && !held_.close_large(group, spare_bytes(), now())) ||
            !held_.make_room(now(), group, takers_.size() - 1))
            return answer(
                group,
                {errc::queue_full, "this server is busy with other backups; try again later"},
                nullptr);
        take(group);
    }
    /// Until the disk is full.
    std::uint64_t spare_bytes() const {
        auto const disk = source_->status().disk;
        if (disk == disk_status{}) return ~std::uint64_t{0};
        return disk_level::full <= disk.level ? 0 : disk.available_bytes - disk.needed_bytes;
    }
    void take(group_id group) {
        node_handle node;
        if (auto const bad = source_->find(group, node)) return taken(group, bad.code, {});
        node.take_backup([to = inbox_, group](error_code ec, open_backup from) {
            deliver(to, [group, ec, from = std::move(from)](backup_desk& desk) {
                desk.taken(group, ec, from);
            });
        });
    }
    void taken(group_id group, error_code const& ec, open_backup const& from) {
        if (ec == errc::store_full && held_.close_unused(now())) return take(group);
        if (ec)
            return answer(group, {code_of(ec), "cannot take a backup now: " + message_of(ec)},
                          nullptr);
        auto const b =
            held_.add(from, static_cast<std::uint64_t>(std::time(nullptr)), now(), group);
        close_idle_later();
        answer(group, {}, b);
    }
    void answer(group_id group, failure const& why, backup_pointer const& b) {
        for (auto const& done : std::exchange(takers_.at(group).taking, {})) done(why, b);
        take_next(group);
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
        source_->run_blocking([to = inbox_, b = reads_.front().backup, n = reads_.front().number] {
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
            if (node_handle node; !source_->find(read.backup->group, node))
                node.take_backup([](error_code, open_backup const&) {});
        // The backups of other groups may be waiting for this one's space.
        auto const group = read.backup->group;
        held_.close_fetched(takers_.size() == takers_.count(group) ? group : group_id{});
        read.done(why, std::move(chunk));
    }

    owner_pointer source_;
    boost::asio::steady_timer timer_;
    inbox_pointer inbox_ = std::make_shared<inbox>();
    held_backups held_;
    std::map<group_id, takers> takers_;  ///< each has a backup in flight
    std::deque<pending_read> reads_;     ///< the first is in flight
};

}  // namespace quorate::inline v1::service

#endif
