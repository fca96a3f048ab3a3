// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_SESSION_WINDOW_HPP
#define QUORATE_NODE_SESSION_WINDOW_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/ring.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/machines/detail/earlier_answers.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1 {

/// Decides what a client sends, retries and reports when many writes of one session are in flight.
/// Each write is executed at most once, in the order of `add`. This is a value without I/O, clock
/// or commands, for one thread at a time. Its user keeps the commands, and after each event
///
/// 1. sends every attempt that `next` returns, and later reports it to `answered` or `failed`;
/// 2. completes the writes that `next_failure` returns;
/// 3. sets a timer for `paused_until`, if that is in the future.
///
/// Each write completes exactly once: when `answered` returns true, or through `next_failure`.
/// Every attempt must be reported in the end, so the user needs a timeout for lost ones. Further
/// reports of an attempt are ignored. Writes are retried until they are abandoned.
///
/// The window opens a session when it needs one. If the session ends, the writes that may have
/// reached the log and have no answer fail with outcome_unknown, even if their only attempt got
/// `ended`. The others continue in a new session.
///
/// A client without this class proposes each write as `once_in_window{id, number, lowest,
/// command}`, where `lowest` is its oldest unanswered write. It resends a write whose outcome is
/// `too_early` or `busy`, which was not executed. A refused or abandoned write blocks the later
/// ones until its number is resent with `std::nullopt` as the command. The outcome is then
/// `given_up`, or `executed` if the original already ran.
///
/// The cluster limits how many earlier results it keeps (machines/detail/earlier_answers.hpp). To
/// make room, it evicts sessions that hold such results and have been idle for a minute.
class session_window {
public:
    enum class action : std::uint8_t {
        open,   ///< opens a session
        write,  ///< sends a write with its command
        fill,   ///< sends the number of a write without its command
    };
    struct attempt {
        action what = action::open;
        std::uint64_t write = 0;  ///< as `add` returned it; 0 for `open`
        session_id session{};
        std::uint64_t number = 0;
        std::uint64_t lowest = 0;  ///< the lowest number whose answer this client lacks
        std::uint64_t serial = 0;  ///< distinguishes the attempts of one window

        /// The command to propose to a `sessions<M>`. `own` is needed for action::write only.
        template <class Command>
        machines::session_command<Command> command(std::optional<Command> own,
                                                   session_owner owner = {},
                                                   std::int64_t time = 0) const {
            if (what == action::open) return open_owned_session{owner, time};
            if (what == action::fill) own.reset();
            return once_in_window<Command>{session, number, lowest, std::move(own), owner, time};
        }
    };
    /// After outcome_unknown the write is executed once or never, and not after a later write of
    /// this window. After any other error it is never executed.
    struct failed_write {
        std::uint64_t write = 0;
        error_code why;
    };

    /// At most `size` writes are in flight, from 1 to 1,024; others wait here, without a limit.
    /// With a size of 1 and no owner, the cluster does not need the level for windows.
    explicit session_window(std::uint32_t size = machines::window_limits::writes)
        : size_{std::clamp<std::uint32_t>(size, 1, machines::window_limits::writes)},
          allowed_{size_} {}

    /// Queues a write and returns its id: 1, 2, 3, ...
    std::uint64_t add() {
        writes_.push_back({});
        return end() - 1;
    }
    /// Fails a write whose caller no longer waits: with `why` if it was certainly not executed,
    /// otherwise with outcome_unknown. Does nothing if the write has completed.
    void abandon(std::uint64_t id, error_code why = errc::cancelled) {
        if (id < first_ || end() <= id) return;
        give_up(id, why);
        tidy();
    }

    /// Gives up the session, as if it had ended, once all attempts are reported. Call it before
    /// sending to another cluster, such as a restored one.
    void end_session() {
        has_ended_ = true;
        tidy();
    }

    /// Returns the next attempt to send, if there is one now.
    std::optional<attempt> next(instant now) {
        if (writes_.empty() || has_ended_ || now < paused_until_) return std::nullopt;
        if (!session_) {
            if (opening_ != 0) return std::nullopt;
            return attempt{.serial = opening_ = ++serials_};
        }
        for (cursor_ = std::max(cursor_, first_); cursor_ != end(); ++cursor_) {
            auto& w = at(cursor_);
            if (w.is_settled || w.in_flight != 0) continue;
            auto const number = w.number != 0 ? w.number : numbered_ + 1;
            auto const lowest = cursor_ == first_ ? number : writes_.front().number;
            if (allowed_ <= number - lowest) break;
            w.number = number;
            numbered_ = std::max(numbered_, number);
            w.in_flight = ++serials_;
            ++in_flight_;
            auto const what = w.is_complete || w.refusal ? action::fill : action::write;
            return attempt{what, cursor_++, session_, number, lowest, w.in_flight};
        }
        return std::nullopt;
    }

    /// Reports the `outcome` and `session` of an attempt's result. Returns true if the write is
    /// complete now, with the value in that result.
    bool answered(attempt const& a, session_outcome outcome, session_id const& session,
                  instant now) {
        if (!take_report(a)) return false;
        bool is_result = false;
        if (a.what == action::open) {
            if (outcome != session_outcome::opened) pause(errc::queue_full, now);
            else session_ = session;
        } else if (outcome == session_outcome::executed) {
            is_result = !std::exchange(at(a.write).is_complete, true);
            settle(at(a.write));
        } else if (outcome == session_outcome::given_up) {
            auto& w = at(a.write);
            fail(a.write, w.refusal ? w.refusal : error_code{errc::cancelled});
            settle(w);
        } else take_other_outcome(a, outcome, now);
        tidy();
        return is_result;
    }
    /// Reports an attempt that got no result. Use outcome_unknown after a timeout or a lost
    /// connection; an error of another category than quorate's means the same. Any other error
    /// asserts that the attempt did not reach the log and never will.
    void failed(attempt const& a, error_code why, instant now) {
        if (!take_report(a)) return;
        if (!why || why.category() != error_category()) why = errc::outcome_unknown;
        bool const is_lowest = a.number == a.lowest;
        // Only the lowest write is sent in the form that needs no level for windows.
        bool const may_pass = pause_before_retry(why, repeatable::counts_once) ||
                              why == errc::not_running ||
                              (why == errc::level_too_low && !is_lowest);
        if (a.what != action::open && why == errc::outcome_unknown) at(a.write).may_run = true;
        if (!may_pass && a.what == action::write) refuse(a.write, why);
        else {
            if (a.what != action::open) allowed_ = 1;
            if (is_lowest) pause(why, now);
            if (is_lowest && !may_pass) refuse_waiting(why);
        }
        tidy();
    }

    /// Removes and returns the next write that has failed.
    std::optional<failed_write> next_failure() {
        if (failures_.empty()) return std::nullopt;
        return failures_.take_front();
    }
    /// `next` returns nothing before this time.
    instant paused_until() const { return paused_until_; }
    /// The error that caused the last pause, or none if a write was answered since. It is a good
    /// reason to pass to `abandon` at a deadline.
    error_code last_error() const { return last_error_; }
    /// True if no write waits and no number remains to be filled.
    bool is_idle() const { return writes_.empty(); }
    /// The number of writes from the oldest one that waits, or must be filled, to the newest one.
    std::size_t size() const { return writes_.size(); }
    /// The open session, if any: for `close_session` once the window is idle.
    session_id session() const { return session_; }
    /// Frees the memory that earlier writes have left, if it is idle.
    void shrink_to_fit() {
        if (writes_.empty()) writes_ = {};
        if (failures_.empty()) failures_ = {};
    }

private:
    struct write_state {
        std::uint64_t number = 0;     ///< 0: not sent in this session
        std::uint64_t in_flight = 0;  ///< the serial of the attempt that is not reported yet
        error_code refusal;           ///< its command was refused, so only its number is sent
        bool may_run = false;         ///< a reported attempt may have been executed, or may yet be
        bool is_complete = false;     ///< its caller has a result or an error
        bool is_settled = false;      ///< nothing remains to be sent for it
    };

    std::uint64_t end() const { return first_ + writes_.size(); }
    write_state& at(std::uint64_t id) { return writes_[static_cast<std::size_t>(id - first_)]; }

    /// False if this attempt was reported before. Otherwise its write may be sent again.
    bool take_report(attempt const& a) {
        if (a.serial == 0) return false;
        if (a.what == action::open) return a.serial == opening_ && (opening_ = 0, true);
        if (a.write < first_ || end() <= a.write || at(a.write).in_flight != a.serial) return false;
        at(a.write).in_flight = 0;
        --in_flight_;
        cursor_ = std::min(cursor_, a.write);
        return true;
    }
    void take_other_outcome(attempt const& a, session_outcome outcome, instant now) {
        // The outcome describes one copy of the attempt. If a proxy has repeated it, another copy
        // may have run before the session ended, or may run after too_early or busy.
        at(a.write).may_run = true;
        bool const must_wait =
            outcome == session_outcome::too_early || outcome == session_outcome::busy;
        if (must_wait && a.lowest < a.number) allowed_ = 1;
        // The session has ended, somebody else uses it, or a restore has set it back.
        else if (!std::exchange(has_ended_, true)) pause(errc::queue_full, now);
    }
    /// The state has answered this number. Each answer widens the window by one write.
    void settle(write_state& w) {
        w.is_settled = true;
        allowed_ = std::min(allowed_ + 1, size_);
        pauses_ = 0;
        last_error_ = {};
    }
    void fail(std::uint64_t id, error_code why) {
        if (!std::exchange(at(id).is_complete, true)) failures_.push_back({id, why});
    }
    void give_up(std::uint64_t id, error_code why) {
        auto& w = at(id);
        if (!why || why == errc::outcome_unknown) why = errc::no_leader;
        // (rule: sent-is-unknown)
        bool const is_unknown = w.may_run || w.in_flight != 0;
        fail(id, is_unknown ? error_code{errc::outcome_unknown} : why);
        // (rule: abandoned-number-is-filled)
        if (w.number == 0) w.is_settled = true;
    }
    /// If an earlier attempt may have been executed, the answer to the fill decides the outcome.
    void refuse(std::uint64_t id, error_code why) {
        at(id).refusal = why;
        if (!at(id).may_run) give_up(id, why);
    }
    /// No write can be executed now, because an open or a fill was refused.
    void refuse_waiting(error_code why) {
        for (auto id = first_; id != end(); ++id)
            if (!at(id).may_run && at(id).in_flight == 0) give_up(id, why);
    }
    void pause(error_code why, instant now) {
        auto const length = pause_before_retry(why, repeatable::counts_once, pauses_++);
        paused_until_ = now + length.value_or(std::chrono::milliseconds{100});
        last_error_ = why;
    }
    void tidy() {
        if (has_ended_ && in_flight_ == 0) leave_session();
        for (; !writes_.empty() && writes_.front().is_settled; ++first_) writes_.pop_front();
    }
    void leave_session() {
        for (auto id = first_; id != end(); ++id) {
            auto& w = at(id);
            // (rule: unknown-stays-unknown)
            if (w.may_run) fail(id, errc::outcome_unknown);
            w.is_settled = w.is_complete;
            w.number = 0;
        }
        session_ = {};
        numbered_ = cursor_ = 0;
        has_ended_ = false;
    }

    core::ring<write_state> writes_;  ///< from the first one that is not settled
    core::ring<failed_write> failures_;
    std::uint64_t first_ = 1;   ///< the id of the first one in writes_
    std::uint64_t cursor_ = 1;  ///< no write before this one waits to be sent
    session_id session_;
    std::uint64_t numbered_ = 0;  ///< the last number that was given out in this session
    std::uint64_t serials_ = 0;
    std::uint64_t opening_ = 0;  ///< the serial of an open in flight
    std::uint32_t in_flight_ = 0;
    std::uint32_t size_;
    std::uint32_t allowed_;  ///< the current size: 1 after a setback, and growing from there
    unsigned pauses_ = 0;    ///< since the last answer
    instant paused_until_ = instant::min();
    error_code last_error_;
    bool has_ended_ = false;  ///< the session is unusable; its last reports are awaited
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
