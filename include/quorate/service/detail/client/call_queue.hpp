// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_CALL_QUEUE_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_CALL_QUEUE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/ring.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/node/session_window.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/call_table.hpp>
#include <quorate/service/detail/client/nearby_router.hpp>
#include <quorate/service/detail/client/refusal.hpp>
#include <quorate/service/detail/client/request_table.hpp>
#include <quorate/service/detail/client/server_link.hpp>
#include <quorate/service/detail/client/slot_table.hpp>
#include <quorate/service/detail/client/stream_share.hpp>
#include <quorate/service/detail/client/wake_time.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// A client's turn to send requests on a connection.
struct send_turn {
    server_link& link;
    group_id group{};
    bool is_shared = false;    ///< other clients may use the connection
    bool is_doubtful = false;  ///< it is shared, and the group's replica there is not ready
    bool may_write = true;
    bool in_session = false;
    call_lane lane = call_lane::current;
    log_position seen{};  ///< by the client
    std::optional<duration>
        distance{};              ///< the round trip to the current server, for the nearby lane
    bool was_held_back = false;  ///< set if there was no room for a further request
};

/// Decides which requests a client sends for its calls, which of them it repeats, and how each call
/// ends. The requests in flight of each lane belong to one connection. Pure; not thread-safe.
class call_queue {
public:
    /// The tables are shared with other clients. Neither they nor this object may move.
    call_queue(client_options const& o, client_handle self, call_table& calls,
               request_table& requests)
        : calls_{calls},
          requests_{requests},
          account_{self},
          window_{o.writes_in_flight},
          writes_max_{o.writes_in_flight},
          reads_nearby_{o.read_nearby} {}

    call_account const& account() const { return account_; }
    bool has_calls() const { return account_.pending != 0; }
    bool has_writes() const { return account_.writes != 0; }
    /// Whether all its calls are watches that wait at the server.
    bool only_watches() const { return account_.pending <= watches_in_flight_; }
    bool has_requests() const { return current_.requests.size + nearby_.requests.size != 0; }
    bool has_unsent_nearby() const { return !nearby_.ready.empty(); }
    bool has_writes_in_flight() const { return writes_in_flight_ != 0; }
    session_id session() const { return window_.session(); }

    /// Precondition: the call table has no `refusal` for it.
    call_id add(client_call const& c) {
        auto const id = calls_.add(account_, c);
        if (reads_nearby_ && needs_no_leader(c)) calls_.pending(id)->lane = call_lane::nearby;
        if (c.kind == call_kind::write) enqueue(writes_, id);
        else make_ready(id);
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
        calls_.for_each(account_, [&](call_id id, call_state const&) { give_up(id, errors); });
    }
    /// Ends the calls whose deadline has passed, and resumes those that have paused. `trouble()`
    /// returns a line about the servers. One scan serves all calls, so none needs a timer.
    template <class Trouble>
    void expire(wake_time& time, Trouble trouble) {
        if (!time.has_come(next_scan_)) return;
        next_scan_ = instant::max();
        call_errors late;
        calls_.for_each(account_, [&](call_id id, call_state& c) {
            if (c.deadline <= time.now()) {
                if (!late.rejected) late = errors_of({errc::timed_out, timeout_line(trouble())});
                return give_up(id, late);
            }
            if (c.paused_until <= time.now()) {
                c.paused_until = instant::max();
                make_ready(id);
            }
            next_scan_ = std::min({next_scan_, c.deadline, c.paused_until});
        });
        next_scan_ = std::max(next_scan_, time.now() + scan_pause);
        time.has_come(next_scan_);
    }
    /// Whether a nearby member is late with a read. Such reads change to the current lane, so the
    /// caller must `leave` the nearby one.
    bool take_late_reads(wake_time& time) {
        if (nearby_.reads == 0 || !time.has_come(next_late_)) return false;
        next_late_ = instant::max();
        bool is_late = false;
        requests_.for_each(nearby_.requests, [&](std::uint64_t, sent_request const& r) {
            auto* const c = calls_.pending(r.call);
            if (!c) return;
            if (time.has_come(c->late_at)) {
                c->lane = call_lane::current;
                is_late = true;
            } else next_late_ = std::min(next_late_, c->late_at);
        });
        return is_late;
    }

    /// Frees what a burst of calls has left. Precondition: no call is pending.
    void shrink() {
        if (!std::exchange(has_grown_, false)) return;
        writes_ = current_.ready = nearby_.ready = {};
        if (window_calls_.empty()) window_calls_ = {};
        current_.cancelled.shrink_to_fit();
        nearby_.cancelled.shrink_to_fit();
        window_.shrink_to_fit();
        has_grown_ = !window_.is_idle();
    }

    void send_cancels(call_lane lane, server_link& link, group_id group) {
        auto& cancelled = state_of(lane).cancelled;
        for (auto const number : cancelled) link.send(number, cancel_message{}, group);
        cancelled.clear();
    }
    /// Sends the requests of the turn's lane that may be sent now.
    void send(send_turn& turn, wake_time& time) {
        auto& ready = state_of(turn.lane).ready;
        while (!ready.empty() && has_room(turn, request_use::read)) {
            auto* const c = calls_.pending(ready.front());
            bool const is_write = c && c->kind == call_kind::write;
            if (is_write && !(turn.may_write && has_room(turn, request_use::write))) break;
            auto const id = ready.take_front();
            if (c && reads_nearby_ && c->kind == call_kind::read) prepare_read(*c, turn, time);
            if (c) send_call(turn, id);
        }
        if (turn.may_write && turn.in_session) send_session_writes(turn, time);
        else if (turn.may_write) send_plain_writes(turn);
    }

    /// Takes the reply to one of its requests in flight.
    void take_reply(std::uint64_t number, reply_message const& reply, instant now) {
        auto const r = take_request(number);
        if (reply.error == errc::ok) last_rejection_.clear();
        else if (is_temporary(reply.error)) last_rejection_ = rejection_line(reply);
        if (r.attempt.serial != 0) take_session_reply(r, reply, now);
        else if (reply.error == errc::ok) take_value(r.call, reply);
        else take_error(r.call, reply.error, error_of(reply), now);
    }
    /// Takes an error from another member than the current server, and repeats the call. Only the
    /// current server can fail it, since that member may be older or lag. Returns whether the
    /// member cannot serve calls for now.
    bool take_nearby_error(std::uint64_t number, errc e) {
        auto const id = take_request(number).call;
        auto* const c = calls_.pending(id);
        if (!c) return false;
        // One watch beyond the member's limit must not move all the others.
        bool const is_surplus = c->kind == call_kind::watch && e == errc::queue_full;
        bool const is_unfit = !is_surplus && (is_temporary(e) || e == errc::wrong_group);
        // A watch may last for days, so it stays in its lane, and returns with it.
        if (c->kind == call_kind::read || !is_unfit) c->lane = call_lane::current;
        make_ready(id);
        return is_unfit;
    }
    /// Takes a reply that was too large to read. Only a result or an answer can be large.
    void take_oversized(std::uint64_t number, instant now) {
        auto const& r = requests_.at(number);
        auto const e = r.use == request_use::write ? errc::outcome_unknown : errc::frame_too_large;
        end_call(r.call, driver::as_error_code(
                             e, "the reply exceeds answer_bytes_max; raise that client option"));
        take_reply(number, {}, now);
    }
    /// Stops waiting for a lane's requests in flight. `link` is their connection, unless it ended.
    void leave(call_lane lane, server_link* link, group_id group, instant now) {
        auto& left = state_of(lane);
        left.cancelled.clear();
        last_rejection_.clear();
        error_code lost;
        requests_.for_each(left.requests, [&](std::uint64_t number, sent_request const& sent) {
            auto const r = sent;
            forget(r);
            requests_.abandon(left.requests, number, link != nullptr);
            if (link && r.use != request_use::write) link->send(number, cancel_message{}, group);
            if (r.attempt.serial != 0) return window_.failed(r.attempt, errc::outcome_unknown, now);
            if (r.use != request_use::write) return make_ready(r.call);
            // (rule: unknown-needs-a-session)
            auto const* const why =
                link ? "the server has not answered" : "the connection has ended";
            if (!lost) lost = errors_of({errc::not_running, why}).unknown;
            end_call(r.call, lost);
        });
        take_window_failures();
    }
    /// The next requests go to a successor of the cluster, in a new session. A write that may have
    /// reached the old cluster is not repeated. Precondition: no request is in flight.
    void leave_cluster() {
        window_.end_session();
        take_window_failures(
            errors_of({errc::wrong_cluster, "the cluster was restored or recovered meanwhile"})
                .unknown);
    }

private:
    using call_state = call_table::state;
    /// Why a call is given up, for both outcomes that a write may have then.
    struct call_errors {
        error_code rejected;
        error_code unknown;
    };
    struct lane_state {
        slot_list requests;         ///< in flight
        std::uint32_t reads = 0;    ///< among those
        core::ring<call_id> ready;  ///< reads, watches, and rejected writes without a session
        std::vector<std::uint64_t> cancelled;  ///< requests whose cancellation is not sent yet
    };

    /// Queues of this length stay allocated while no call is pending.
    static constexpr std::size_t kept_max = 8;
    static constexpr duration scan_pause = std::chrono::milliseconds{5};

    static call_errors errors_of(failure const& why) {
        return {driver::as_error_code(why.code, why.text),
                driver::as_error_code(errc::outcome_unknown,
                                      "the write may or may not be executed: " + why.text +
                                          "; check its effect before you repeat it")};
    }
    static error_code error_of(reply_message const& reply) {
        if (reply.error != errc::outcome_unknown && is_temporary(reply.error)) return reply.error;
        return driver::as_error_code(reply.error, server_line(reply.error, chars_of(reply.value)));
    }
    /// The server's text tells a full disk from overload, and how to open a pending cluster. Other
    /// texts may name a group, and would soon fill the table of `as_error_code`.
    static std::string rejection_line(reply_message const& reply) {
        bool const needs_text =
            reply.error == errc::queue_full || reply.error == errc::voters_pending;
        return server_line(reply.error, needs_text ? chars_of(reply.value) : "");
    }
    std::string timeout_line(std::string const& trouble) const {
        auto line = "the deadline has passed; " + trouble;
        if (last_rejection_.empty()) return line;
        return line + "; the last error was: " + last_rejection_;
    }

    static bool needs_no_leader(client_call const& c) {
        return c.kind == call_kind::watch ||
               (c.kind == call_kind::read && c.mode.is != read_mode::kind::linearizable);
    }
    lane_state& state_of(call_lane lane) { return lane == call_lane::nearby ? nearby_ : current_; }
    void make_ready(call_id id) {
        if (auto const* const c = calls_.pending(id)) enqueue(state_of(c->lane).ready, id);
    }
    /// Calls that have ended stay in a queue until their turn, or until they are the majority.
    void enqueue(core::ring<call_id>& queue, call_id id) {
        if (2 * std::size_t{account_.pending} + 64 < queue.size())
            for (auto left = queue.size(); left != 0; --left)
                if (auto const old = queue.take_front(); calls_.pending(old)) queue.push_back(old);
        queue.push_back(id);
        has_grown_ = has_grown_ || kept_max < std::max<std::size_t>(queue.size(), account_.pending);
    }
    /// Removes the oldest write that waits for its turn; 0 if there is none.
    call_id next_write() {
        while (!writes_.empty())
            if (auto const id = writes_.take_front(); calls_.pending(id)) return id;
        return 0;
    }
    bool has_room(send_turn& turn, request_use use) {
        auto own = in_flight(use, turn.lane);
        // Each lane gets half of the places for reads, so that neither can starve the other.
        if (reads_nearby_ && use == request_use::read) own *= 2;
        auto const& share = turn.link.share();
        bool const fits =
            turn.link.has_output_room() &&
            (turn.is_shared ? share.admits(own, turn.is_doubtful) : share.admits_alone(use, own));
        turn.was_held_back = turn.was_held_back || !fits;
        return fits;
    }
    std::uint32_t& in_flight(request_use use, call_lane lane) {
        return use == request_use::write  ? writes_in_flight_
               : use == request_use::read ? state_of(lane).reads
                                          : watches_in_flight_;
    }
    template <class Message>
    std::uint64_t send_request(send_turn const& turn, request_use use, call_id call,
                               Message const& m, session_window::attempt const& a = {}) {
        auto const number = requests_.add(
            state_of(turn.lane).requests, turn.link,
            {account_.client, turn.link.id(), use, turn.is_doubtful, false, call, a, turn.lane});
        ++in_flight(use, turn.lane);
        turn.link.send(number, m, turn.group);
        return number;
    }
    void forget(sent_request const& r) {
        --in_flight(r.use, r.lane);
        if (auto* const c = calls_.pending(r.call)) c->request = 0;
    }
    sent_request take_request(std::uint64_t number) {
        auto const r = requests_.at(number);
        requests_.remove(state_of(r.lane).requests, number);
        forget(r);
        return r;
    }

    void prepare_read(call_state& c, send_turn const& turn, wake_time& time) {
        c.needs_seen = c.needs_seen && c.seen.cluster == turn.seen.cluster;  // unless restored
        if (c.mode.is != read_mode::kind::linearizable && !c.needs_seen) c.seen = turn.seen;
        c.late_at = turn.distance ? nearby_router::late_at(time.now(), c.deadline, *turn.distance)
                                  : instant::max();
        next_late_ = std::min(next_late_, c.late_at);
        time.has_come(c.late_at);
    }
    static read_mode mode_of(call_state const& c) {
        return c.needs_seen ? read_mode{read_mode::kind::at_least, c.seen} : c.mode;
    }
    void send_call(send_turn const& turn, call_id id) {
        auto& c = *calls_.pending(id);
        c.was_sent = true;
        if (c.kind == call_kind::write)
            c.request =
                send_request(turn, request_use::write, id, write_message{.command = c.payload});
        else if (c.kind == call_kind::read)
            c.request =
                send_request(turn, request_use::read, id, read_message{mode_of(c), c.payload});
        else
            c.request =
                send_request(turn, request_use::watch, id, watch_message{c.unlike, c.payload});
    }
    void send_plain_writes(send_turn& turn) {
        while (!writes_.empty() && plain_writes_ < writes_max_ &&
               has_room(turn, request_use::write)) {
            auto const id = next_write();
            if (id == 0) return;
            ++plain_writes_;
            send_call(turn, id);
        }
    }
    void send_session_writes(send_turn& turn, wake_time& time) {
        // The window has no limit of its own, and keeps abandoned writes behind an unanswered one.
        while (window_.size() < writes_max_) {
            auto const id = next_write();
            if (id == 0) break;
            calls_.pending(id)->write = window_.add();
            window_calls_.push_back(id);
            has_grown_ = has_grown_ || kept_max < window_calls_.size();
        }
        if (window_.is_idle() || !time.has_come(window_.paused_until())) return;
        while (has_room(turn, request_use::write)) {
            auto const attempt = window_.next(time.now());
            if (!attempt) return;
            send_attempt(turn, *attempt);
        }
    }
    void send_attempt(send_turn const& turn, session_window::attempt const& a) {
        if (a.what == session_window::action::open)
            return void(send_request(turn, request_use::write, 0, open_session_message{}, a));
        auto const id = window_call(a.write);
        write_message m{a.session, a.number, a.lowest};
        if (auto* const c = calls_.pending(id); c && a.what == session_window::action::write) {
            c->was_sent = true;
            m.command = c->payload;
        }
        send_request(turn, request_use::write, id, m, a);
    }
    call_id window_call(std::uint64_t write) const {
        return window_calls_[static_cast<std::size_t>(write - first_write_)];
    }

    void take_session_reply(sent_request const& r, reply_message const& reply, instant now) {
        // The window would take `cancelled` for a refusal of the command.
        if (reply.error == errc::cancelled) window_.failed(r.attempt, errc::no_leader, now);
        else if (reply.error != errc::ok) take_session_error(r.attempt, reply, now);
        else if (window_.answered(r.attempt, reply.outcome, reply.session, now))
            end_call(r.call, {}, reply.value);
        take_window_failures();
    }
    void take_session_error(session_window::attempt const& a, reply_message const& reply,
                            instant now) {
        auto const why = error_of(reply);
        window_.failed(a, why, now);
        bool const is_first_fill = a.what == session_window::action::fill && a.number == a.lowest;
        if (!is_first_fill || is_temporary(reply.error)) return;
        // The window cannot advance, as at a full host. It refuses its own unsent writes, and those
        // that wait for a place in it must not wait for their deadline either.
        while (auto const id = next_write()) end_call(id, why);
    }
    void take_window_failures(error_code const& unknown = {}) {
        while (auto const f = window_.next_failure()) {
            bool const is_explained = unknown && f->why == errc::outcome_unknown;
            end_call(window_call(f->write), is_explained ? unknown : f->why);
        }
        for (; window_.size() < window_calls_.size(); ++first_write_) window_calls_.pop_front();
    }
    /// A state that has `seen` is newer than the one that was recent enough, so the second answer
    /// meets both conditions (rule: nearby-reads-never-go-back).
    void take_value(call_id id, reply_message const& reply) {
        auto* const c = calls_.pending(id);
        if (!c || c->needs_seen || c->seen.at <= reply.position.at)
            return end_call(id, {}, reply.value);
        c->needs_seen = true;
        make_ready(id);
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
        if (c.request != 0 && !is_write) state_of(c.lane).cancelled.push_back(c.request);
        end_call(id, c.request != 0 && is_write ? why.unknown : why.rejected);
    }
    void end_call(call_id id, error_code const& why, bytes_view value = {}) {
        auto const* const c = calls_.pending(id);
        if (!c) return;
        if (c->kind == call_kind::write && c->was_sent && c->write == 0) --plain_writes_;
        calls_.end(id, why, value);
    }

    call_table& calls_;
    request_table& requests_;
    call_account account_;
    lane_state current_;
    lane_state nearby_;
    core::ring<call_id> writes_;  ///< that wait for their turn
    session_window window_;
    core::ring<call_id> window_calls_;  ///< those of the window's writes
    std::uint64_t first_write_ = 1;     ///< the window's id for the first of them
    std::uint32_t writes_max_;
    std::uint32_t plain_writes_ = 0;  ///< pending writes without a session that have had their turn
    std::uint32_t writes_in_flight_ = 0;
    std::uint32_t watches_in_flight_ = 0;
    bool reads_nearby_;
    bool has_grown_ = false;  ///< since `shrink`
    instant next_scan_ = instant::max();
    instant next_late_ = instant::max();  ///< no nearby read is late before
    std::string last_rejection_;          ///< on this connection, unless a result came after it
};

}  // namespace quorate::inline v1::service

#endif
