// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_CLIENT_CALL_QUEUE_HPP
#define QUORATE_SERVICE_CLIENT_CALL_QUEUE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/core/ring.hpp>
#include <quorate/driver/waiters/told_error.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/node/session_window.hpp>
#include <quorate/service/client/call_table.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/client/refusal.hpp>
#include <quorate/service/client/server_link.hpp>
#include <quorate/service/client/slot_table.hpp>
#include <quorate/service/client/wake_time.hpp>
#include <quorate/service/stream/messages.hpp>
#include <quorate/time.hpp>
#include <string>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::service {

/// Decides which requests a client sends for its calls, which of them it repeats, and how each call
/// ends. All requests in flight belong to one connection. Pure; not thread-safe.
class call_queue {
public:
    explicit call_queue(client_options const& o)
        : calls_{o}, window_{o.writes_in_flight}, writes_max_{o.writes_in_flight} {}

    call_table& table() { return calls_; }
    bool has_writes_in_flight() const { return writes_in_flight_ != 0; }
    session_id session() const { return window_.session(); }

    /// Precondition: `table().refusal` is none for it.
    call_id add(client_call const& c) {
        auto const id = calls_.add(c);
        enqueue(c.kind == call_kind::write ? writes_ : ready_, id);
        next_scan_ = std::min(next_scan_, c.deadline);
        return id;
    }
    /// Ends a call, unless it has ended. With `only_if_unsent`, a write that was sent continues.
    void cancel(call_id id, bool only_if_unsent) {
        auto const* const c = calls_.pending(id);
        if (!c || (only_if_unsent && c->kind == call_kind::write && c->was_sent)) return;
        give_up(id, {errc::cancelled, errc::outcome_unknown});
    }
    void fail_all(failure const& why) {
        auto const errors = errors_of(why);
        calls_.for_each([&](call_id id, call_state const&) { give_up(id, errors); });
    }
    /// Ends the calls whose deadline has passed, and resumes those that have paused. `trouble()`
    /// returns a line about the servers. One scan serves all calls, so none needs a timer.
    template <class Trouble>
    void expire(wake_time& time, Trouble trouble) {
        if (!time.has_come(next_scan_)) return;
        next_scan_ = instant::max();
        call_errors late;
        calls_.for_each([&](call_id id, call_state& c) {
            if (c.deadline <= time.now()) {
                if (!late.rejected) late = errors_of({errc::timed_out, timeout_line(trouble())});
                return give_up(id, late);
            }
            if (c.paused_until <= time.now()) {
                c.paused_until = instant::max();
                enqueue(ready_, id);
            }
            next_scan_ = std::min({next_scan_, c.deadline, c.paused_until});
        });
        next_scan_ = std::max(next_scan_, time.now() + scan_pause);
        time.has_come(next_scan_);
    }

    /// Sends what may be sent now.
    void send(server_link& link, wake_time& time, bool may_write, bool in_session) {
        for (auto const number : cancelled_) link.send(number, cancel_message{});
        cancelled_.clear();
        while (!ready_.empty() && has_room(link) && reads_in_flight_ < reads_max) {
            auto const* const c = calls_.pending(ready_.front());
            if (c && c->kind == call_kind::write && !may_write) break;
            auto const id = ready_.take_front();
            if (c) send_call(link, id);
        }
        if (may_write && in_session) send_session_writes(link, time);
        else if (may_write) send_plain_writes(link);
    }

    /// Takes the reply to a request. False if there is no such request.
    bool take_reply(std::uint64_t number, reply_message const& reply, instant now) {
        if (!requests_.find(number)) return false;
        auto const r = take_request(number);
        if (reply.error == errc::ok) last_rejection_ = errc::ok;
        else if (is_temporary(reply.error)) last_rejection_ = reply.error;
        if (r.attempt.serial != 0) take_session_reply(r, reply, now);
        else if (reply.error == errc::ok) end_call(r.call, {}, reply.value);
        else take_error(r.call, reply.error, error_of(reply), now);
        return true;
    }
    /// Takes a reply that was too large to read. Only a result or an answer can be large.
    void take_oversized(std::uint64_t number, instant now) {
        auto const* const r = requests_.find(number);
        if (!r) return;
        auto const e = r->kind == call_kind::write ? errc::outcome_unknown : errc::frame_too_large;
        end_call(r->call, driver::as_error_code(e, "the reply exceeds answer_bytes_max"));
        take_reply(number, {}, now);
    }
    /// No request in flight will be answered.
    void connection_ended(instant now) {
        cancelled_.clear();
        last_rejection_ = errc::ok;
        error_code lost;
        requests_.for_each([&](std::uint64_t number, request const&) {
            auto const r = take_request(number);
            if (r.attempt.serial != 0) return window_.failed(r.attempt, errc::outcome_unknown, now);
            if (r.kind != call_kind::write) return enqueue(ready_, r.call);
            // (rule: unknown-needs-a-session)
            if (!lost) lost = errors_of({errc::not_running, "its connection has ended"}).unknown;
            end_call(r.call, lost);
        });
        take_window_failures();
    }

private:
    using call_state = call_table::state;
    struct request {
        call_id call = 0;  ///< it may have ended
        call_kind kind = call_kind::write;
        session_window::attempt attempt{};  ///< its serial is 0 outside the session
    };
    /// Why a call is given up, for both outcomes that a write may have then.
    struct call_errors {
        error_code rejected;
        error_code unknown;
    };

    /// With one more, the server would not read the next ping.
    static constexpr std::size_t in_flight_max = stream_requests_max - 1;
    /// Reads are sent first and may wait long, so they leave room for writes.
    static constexpr std::size_t reads_max = stream_requests_max / 2;
    static constexpr std::size_t unsent_bytes_max = 1U << 20U;
    static constexpr duration scan_pause = std::chrono::milliseconds{5};

    static call_errors errors_of(failure const& why) {
        return {driver::as_error_code(why.code, why.text),
                driver::as_error_code(errc::outcome_unknown,
                                      "the write may or may not be executed: " + why.text)};
    }
    static error_code error_of(reply_message const& reply) {
        if (reply.error != errc::outcome_unknown && is_temporary(reply.error)) return reply.error;
        return driver::as_error_code(reply.error, server_line(reply.error, chars_of(reply.value)));
    }
    std::string timeout_line(std::string const& trouble) const {
        auto line = "the deadline has passed; " + trouble;
        if (last_rejection_ == errc::ok) return line;
        return line + "; its last error: " + to_string(last_rejection_);
    }

    /// Calls that have ended stay in a queue until their turn, or until they are the majority.
    void enqueue(core::ring<call_id>& queue, call_id id) {
        if (2 * calls_.size() + 64 < queue.size())
            for (auto left = queue.size(); left != 0; --left)
                if (auto const old = queue.take_front(); calls_.pending(old)) queue.push_back(old);
        queue.push_back(id);
    }
    /// Removes the oldest write that waits for its turn; 0 if there is none.
    call_id next_write() {
        while (!writes_.empty())
            if (auto const id = writes_.take_front(); calls_.pending(id)) return id;
        return 0;
    }
    bool has_room(server_link const& link) const {
        return reads_in_flight_ + writes_in_flight_ < in_flight_max &&
               link.unsent() < unsent_bytes_max;
    }
    std::uint64_t add_request(request const& r) {
        auto const number = requests_.add();
        requests_.at(number) = r;
        if (r.kind == call_kind::write) ++writes_in_flight_;
        if (r.kind == call_kind::read) ++reads_in_flight_;
        return number;
    }
    request take_request(std::uint64_t number) {
        auto const r = requests_.at(number);
        requests_.remove(number);
        if (r.kind == call_kind::write) --writes_in_flight_;
        if (r.kind == call_kind::read) --reads_in_flight_;
        if (auto* const c = calls_.pending(r.call)) c->request = 0;
        return r;
    }

    void send_call(server_link& link, call_id id) {
        auto& c = *calls_.pending(id);
        c.request = add_request({id, c.kind});
        c.was_sent = true;
        if (c.kind == call_kind::write) link.send(c.request, write_message{.command = c.payload});
        else if (c.kind == call_kind::read) link.send(c.request, read_message{c.mode, c.payload});
        else link.send(c.request, watch_message{c.unlike, c.payload});
    }
    void send_plain_writes(server_link& link) {
        while (plain_writes_ < writes_max_ && has_room(link)) {
            auto const id = next_write();
            if (id == 0) return;
            ++plain_writes_;
            send_call(link, id);
        }
    }
    void send_session_writes(server_link& link, wake_time& time) {
        // The window has no limit of its own, and keeps abandoned writes behind an unanswered one.
        window_calls_.resize(writes_max_);
        while (window_.size() < writes_max_) {
            auto const id = next_write();
            if (id == 0) break;
            window_call(calls_.pending(id)->write = window_.add()) = id;
        }
        if (window_.is_idle() || !time.has_come(window_.paused_until())) return;
        while (has_room(link)) {
            auto const attempt = window_.next(time.now());
            if (!attempt) return;
            send_attempt(link, *attempt);
        }
    }
    void send_attempt(server_link& link, session_window::attempt const& a) {
        if (a.what == session_window::action::open)
            return link.send(add_request({.attempt = a}), open_session_message{});
        auto const id = window_call(a.write);
        write_message m{a.session, a.number, a.lowest};
        if (auto* const c = calls_.pending(id); c && a.what == session_window::action::write) {
            c->was_sent = true;
            m.command = c->payload;
        }
        link.send(add_request({id, call_kind::write, a}), m);
    }
    call_id& window_call(std::uint64_t write) {
        return window_calls_[static_cast<std::size_t>(write % writes_max_)];
    }

    void take_session_reply(request const& r, reply_message const& reply, instant now) {
        // The window would take `cancelled` for a refusal of the command.
        if (reply.error == errc::cancelled) window_.failed(r.attempt, errc::no_leader, now);
        else if (reply.error != errc::ok) window_.failed(r.attempt, error_of(reply), now);
        else if (window_.answered(r.attempt, reply.outcome, reply.session, now))
            end_call(r.call, {}, reply.value);
        take_window_failures();
    }
    void take_window_failures(error_code const& unknown = {}) {
        while (auto const f = window_.next_failure()) {
            bool const is_explained = unknown && f->why == errc::outcome_unknown;
            end_call(window_call(f->write), is_explained ? unknown : f->why);
        }
    }
    /// Of a read, a watch, or a write without a session.
    void take_error(call_id id, errc e, error_code const& why, instant now) {
        auto* const c = calls_.pending(id);
        if (!c) return;
        // (rule: unknown-needs-a-session)
        bool const may_have_run = c->kind == call_kind::write && e == errc::outcome_unknown;
        if (may_have_run || !is_temporary(e)) return end_call(id, why);
        auto const pause = pause_before_retry(why, repeatable::counts_once, c->rejections++);
        c->paused_until = now + pause.value_or(std::chrono::milliseconds{100});
        next_scan_ = std::min(next_scan_, c->paused_until);
    }
    void give_up(call_id id, call_errors const& why) {
        auto const& c = *calls_.pending(id);
        if (c.write != 0) {
            window_.abandon(c.write, why.rejected);
            return take_window_failures(why.unknown);
        }
        bool const is_write = c.kind == call_kind::write;
        if (c.request != 0 && !is_write) cancelled_.push_back(c.request);
        end_call(id, c.request != 0 && is_write ? why.unknown : why.rejected);
    }
    void end_call(call_id id, error_code const& why, bytes_view value = {}) {
        auto const* const c = calls_.pending(id);
        if (!c) return;
        if (c->kind == call_kind::write && c->was_sent && c->write == 0) --plain_writes_;
        calls_.end(id, why, value);
    }

    call_table calls_;
    slot_table<request> requests_;  ///< in flight, by their number
    core::ring<call_id> writes_;    ///< that wait for their turn
    core::ring<call_id> ready_;     ///< reads, watches, and rejected writes without a session
    std::vector<std::uint64_t> cancelled_;  ///< requests whose cancellation is not sent yet
    session_window window_;
    std::vector<call_id> window_calls_;  ///< see `window_call`
    std::size_t writes_max_;
    std::size_t plain_writes_ = 0;  ///< pending writes without a session that have had their turn
    std::size_t writes_in_flight_ = 0;
    std::size_t reads_in_flight_ = 0;
    instant next_scan_ = instant::max();
    errc last_rejection_ = errc::ok;  ///< on this connection, unless a result came after it
};

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
