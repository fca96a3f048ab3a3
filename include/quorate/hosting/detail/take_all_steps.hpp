// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_TAKE_ALL_STEPS_HPP
#define QUORATE_HOSTING_DETAIL_TAKE_ALL_STEPS_HPP

#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/compose.hpp>
#include <boost/asio/post.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstddef>
#include <deque>
#include <optional>
#include <quorate/backups/host_backup.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/backups/take_all_options.hpp>
#include <quorate/driver/detail/calls/backup_steps.hpp>
#include <quorate/driver/detail/context_link.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/hosting/detail/host_calls.hpp>
#include <quorate/node/retry.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::backups {

/// One call of `async_take_all`. It runs on a strand of its own, and sees the host as any thread
/// does. Each *slot* takes one group at a time. Only one file is written at a time, so that the
/// syncs of the host's log never wait behind several of them.
template <class Policies>
class take_all_steps : public boost::intrusive_ref_counter<take_all_steps<Policies>> {
    using engine_type = hosting::host_engine<Policies>;
    using source =
        typename source_of<typename hosting::hosted_policies<Policies>::snapshot_store>::type;
    using link_type = driver::context_link<typename Policies::executor>;

public:
    using pointer = boost::intrusive_ptr<take_all_steps>;
    using operation = driver::operation_ptr<error_code, host_backup_report>;

    // ---- from any thread

    take_all_steps(typename engine_type::pointer host, take_all_options o)
        : host_{std::move(host)},
          options_{std::move(o)},
          clock_{host_->options().clock},
          link_{host_->executor()} {}

    void start(std::string directory, operation op) {
        op_ = std::move(op);
        link_.park(driver::context_watch<pointer>{pointer{this}});
        link_.post(
            [self = pointer{this}, directory = std::move(directory)] { self->open(directory); });
    }
    void cancel() {
        link_.post([self = pointer{this}] {
            self->fail({errc::cancelled, "the backup was cancelled"});
            self->go_on();
        });
    }

private:
    friend driver::context_watch<pointer>;

    struct slot {
        group_id group;  ///< none while the slot is free
        bool is_retired = false;
        unsigned attempts = 0;
        instant deadline{};
        boost::asio::cancellation_signal signal;
        /// Exists while the slot pauses.
        std::optional<typename Policies::clock::template timer<typename link_type::strand_type>>
            timer;
        source state;  ///< waits to be written
    };

    void open(std::string const& directory) {
        if (options_.groups_at_once == 0)
            fail({errc::option_invalid, "groups_at_once: must be positive"});
        if (host_->options().witness)  // (rule: witness-serves-nothing)
            fail({errc::not_leader,
                  "cannot take a backup: this host is a witness, which has no data; use a server"});
        // The host is checked first: while it opens, its list of groups is incomplete.
        if (!check_host()) return go_on();
        todo_ = host_->board().groups();
        std::ranges::sort(options_.except);
        std::erase_if(todo_,
                      [&](group_id g) { return std::ranges::binary_search(options_.except, g); });
        auto const open_directory = [this, directory] { return writer_.open(directory); };
        on_disk(open_directory, [this](failure bad) {
            if (bad) return fail(std::move(bad));
            slots_.resize(std::min<std::size_t>(options_.groups_at_once, todo_.size()));
        });
    }
    /// False if the backup has failed.
    bool check_host() {
        if (host_->board().state() != run_state::running)
            fail({errc::not_running, "cannot take a backup: the host is not open, or has stopped"});
        return !failed_;
    }

    /// Starts whatever can start, or completes the call. Each handler ends with it.
    void go_on() {
        if (!op_) return;
        for (auto& s : slots_)
            while (!failed_ && !s.group && !s.is_retired && next_ < todo_.size()) {
                s.group = todo_[next_++];
                s.attempts = 0;
                s.deadline = clock_.now() + options_.patience.value;
                take(s);
            }
        if (is_on_disk_) return;
        if (!taken_.empty()) return write(*taken_.front());
        if (std::ranges::any_of(slots_, [](slot const& s) { return bool{s.group}; })) return;
        if (failed_) return complete();
        on_disk([this] { return writer_.finish(); },
                [this](failure bad) {
                    failed_ = std::move(bad);  // it is too late for a cancellation
                    complete();
                });
    }

    void take(slot& s) {
        // The host is checked second: a replica that is missing then was really dropped.
        auto const replica = host_->board().entry_of(s.group);
        if (!check_host()) return release(s);
        if (!replica) {
            report_.dropped.push_back(s.group);
            return release(s);
        }
        if (!replica->node)
            return retry(
                s, errc::not_running,
                replica->why_not.empty() ? "its replica has not started" : replica->why_not);
        auto done = [self = pointer{this}, &s](error_code ec, source state) {
            self->on_taken(s, ec, std::move(state));
            self->go_on();
        };
        auto handler = boost::asio::bind_cancellation_slot(
            s.signal.slot(), boost::asio::bind_executor(link_.strand(), std::move(done)));
        // These are the steps of `async_take`. Their read ignores the state machine, so
        // `std::byte` replaces its type.
        using steps = driver::backup_steps<typename engine_type::node_engine, std::byte, source>;
        boost::asio::async_compose<decltype(handler), void(error_code, source)>(
            steps{replica->node->engine()}, handler, host_->executor());
    }
    void on_taken(slot& s, error_code ec, source state) {
        s.signal.slot().clear();
        if (!check_host()) return release(s);
        if (ec && is_empty(s.group))
            return retry(s, errc::no_leader,
                         "the group is still being created or moved; if that was abandoned, drop "
                         "this replica");
        // The disk may have room for fewer groups at a time (rule: copies-reserve-their-bytes).
        if (ec == errc::store_full && 1 < std::ranges::count(slots_, false, &slot::is_retired)) {
            s.is_retired = true;
            todo_[--next_] = s.group;
            return release(s);
        }
        if (ec) return retry(s, static_cast<errc>(ec.value()), message_of(ec));
        s.state = std::move(state);
        taken_.push_back(&s);
    }
    bool is_empty(group_id group) const {
        auto const node = host_->board().find(group);
        return node && node->status().state == run_state::waiting;
    }
    void retry(slot& s, errc code, std::string const& why) {
        // A replica that does not run may be starting, or about to be dropped. The previous
        // group's copy may still be on the disk.
        bool const may_pass = code == errc::not_running || code == errc::store_shortage ||
                              (code == errc::store_full && s.attempts == 0);
        auto const pause = pause_before_retry(may_pass ? errc::no_leader : code,
                                              repeatable::counts_once, s.attempts++);
        if (!pause || s.deadline < clock_.now() + *pause) {
            fail({code, pause ? why + "; repeat the backup, or list the group in `except`" : why},
                 s.group);
            return release(s);
        }
        s.timer.emplace(clock_, link_.strand())
            .async_wait(clock_.now() + *pause, [self = pointer{this}, &s] {
                s.timer.reset();
                self->take(s);
                self->go_on();
            });
    }
    void write(slot& s) {
        taken_.pop_front();
        auto const add = [this, &s] {
            auto state = std::move(s.state);
            return writer_.add(s.group, state, progress_);
        };
        on_disk(add, [this, &s](failure bad) {
            if (bad) fail(std::move(bad), s.group);
            release(s);
        });
    }
    static void release(slot& s) {
        s.group = {};
        s.timer.reset();
        s.state = {};
    }

    /// Calls `work()` where it may block, and then `then(failure)` on the strand.
    template <class Work, class Then>
    void on_disk(Work work, Then then) {
        is_on_disk_ = true;
        auto job = [self = pointer{this}, work = std::move(work), then = std::move(then)] {
            self->link_.post([self, then, bad = driver::guarded("the backup", work)] {
                self->link_.unhold();
                self->is_on_disk_ = false;
                then(bad);
                self->go_on();
            });
        };
        link_.hold();
        if (auto const& disk = host_->options().disk) boost::asio::post(*disk, std::move(job));
        else boost::asio::post(link_.executor(), std::move(job));
    }

    /// Keeps the first failure, and ends the work of all slots as soon as possible.
    void fail(failure why, group_id group = {}) {
        if (failed_ || !op_) return;
        failed_ = std::move(why);
        if (group) failed_.text = codecs::concat({"group ", group.value, ": ", failed_.text});
        report_.failed = group;
        progress_.must_end = true;
        for (auto* const s : std::exchange(taken_, {})) release(*s);
        for (auto& s : slots_) {
            if (s.timer) release(s);
            s.signal.emit(boost::asio::cancellation_type::terminal);
        }
    }
    void complete() {
        writer_.close();
        report_.groups = writer_.groups().size();
        for (auto const& g : writer_.groups()) report_.bytes += g.state.digest.bytes;
        std::ranges::sort(report_.dropped);
        report_.text = failed_.text;
        driver::complete(op_, driver::as_error_code(failed_.code, failed_.text),
                         std::move(report_));
        link_.cut();
        link_.release();
    }
    /// Also called by `complete`. A job may still run on the disk, so its slot stays.
    void on_context_gone() {
        progress_.must_end = true;
        link_.cut();
        link_.release();
        for (auto& s : slots_) s.timer.reset();
        if (!is_on_disk_) writer_.close();
        auto const dropped = std::move(op_);
    }

    typename engine_type::pointer host_;
    take_all_options options_;
    typename Policies::clock clock_;
    link_type link_;
    operation op_;  ///< null once the call is over

    std::vector<group_id> todo_;
    std::size_t next_ = 0;  ///< in todo_
    std::deque<slot> slots_;
    std::deque<slot*> taken_;  ///< they wait for the disk
    bool is_on_disk_ = false;  ///< a job has writer_, and the state of one slot
    host_backup_writer writer_;
    work_progress progress_;
    failure failed_;
    host_backup_report report_;
};

}  // namespace quorate::inline v1::backups

#endif
