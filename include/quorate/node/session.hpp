// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_SESSION_HPP
#define QUORATE_NODE_SESSION_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstdint>
#include <optional>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1::retries {

/// Where a client is in its session.
struct session_place {
    session_id id;              ///< none: the next write opens one
    std::uint64_t number = 1;   ///< of the next write
    bool is_unsettled = false;  ///< an earlier write has this number, and may still be executed
    bool is_busy = false;       ///< a write is under way
};

/// What a client of a session proposes next: the rules of machines/sessions.hpp from its side.
template <class Machine>
class session_steps {
public:
    using command = typename Machine::command;
    using own_command = typename Machine::wrapped::command;

    session_steps(session_place& at, own_command what) : at_{&at}, what_{std::move(what)} {}

    /// False if another write is under way in this session.
    bool begin() { return !std::exchange(at_->is_busy, true); }
    command next() const {
        if (!at_->id) return open_session{};
        if (at_->is_unsettled) return once<own_command>{at_->id, at_->number, std::nullopt};
        return once<own_command>{at_->id, at_->number, what_};
    }
    /// See same_command.
    template <class Result = typename Machine::result>
    std::optional<duration> take(error_code& why, Result const& r) {
        bool const is_own = at_->id && !at_->is_unsettled;
        if (why) {
            is_unsure_ = is_unsure_ || (is_own && outcome_of(why) == outcome::unknown);
            return pause(why);
        }
        if (r.outcome == session_outcome::opened) {
            at_->id = r.session;
            at_->number = 1;
            return duration{};
        }
        if (r.outcome == session_outcome::busy) return why = errc::queue_full, pause(why);
        if (r.outcome == session_outcome::executed || r.outcome == session_outcome::given_up) {
            ++at_->number;
            if (std::exchange(at_->is_unsettled, false)) return duration{};
            at_->is_busy = false;
            return std::nullopt;
        }
        // The session has ended, or a restored state has gone back. Nothing that was sent in it is
        // executed any more, but it may have been.
        at_->id = {};
        at_->is_unsettled = false;
        // (rule: unknown-stays-unknown)
        if (is_own && is_unsure_) {
            at_->is_busy = false;
            why = errc::outcome_unknown;
            return std::nullopt;
        }
        why = errc::no_leader;  // if there is no time for another try
        return pause(why);
    }
    void give_up(error_code& why) {
        at_->is_busy = false;
        if (is_unsure_) at_->is_unsettled = true, why = errc::outcome_unknown;
        // An earlier write is not settled, so this one was not sent.
        else if (outcome_of(why) == outcome::unknown) why = errc::no_leader;
    }
    template <class Result>
    static auto told(Result given) {
        return std::move(given.what);
    }

private:
    std::optional<duration> pause(error_code& why) {
        auto const most = pause_before_retry(why, repeatable::counts_once, attempt_++);
        if (!most) give_up(why);
        return most;
    }

    session_place* at_;
    own_command what_;
    unsigned attempt_ = 0;
    bool is_unsure_ = false;  ///< a try of this write may have been executed
};

/// A `session_place` that a session shares with its write in flight.
struct shared_place : session_place, boost::intrusive_ref_counter<shared_place> {};

/// `session_steps` that keep their place alive, so that they may outlive the session.
template <class Machine>
class shared_session_steps : public session_steps<Machine> {
public:
    shared_session_steps(boost::intrusive_ptr<shared_place> const& at,
                         typename Machine::wrapped::command what)
        : session_steps<Machine>{*at, std::move(what)}, share_{at} {}

private:
    boost::intrusive_ptr<shared_place> share_;
};

}  // namespace quorate::inline v1::retries

namespace quorate::inline v1 {

/// A client whose writes are executed exactly once, on a node that runs `sessions<M>`. `Node` is a
/// node of a machine `sessions<M>`, and must be alive at each call of `async_propose`.
///
///     quorate::session orders{node};
///     auto const sum = co_await orders.async_propose(5, 10s, use_awaitable);
///
/// Only one thread may use it at a time.
template <class Node>
class session {
    static_assert(
        wrapping_machine<typename Node::machine_type>,
        "session: this state machine does not support sessions; use node<sessions<your_machine>>");
    using wrapped = typename Node::machine_type::wrapped;
    using steps = retries::shared_session_steps<typename Node::machine_type>;

public:
    using command = typename wrapped::command;

    explicit session(Node& node) : node_{node} {}
    session(session const&) = delete;
    session& operator=(session const&) = delete;

    /// Proposes a command, and retries until `patience` has passed. The first write opens the
    /// session, and a write after an unknown outcome first makes sure that the earlier one is no
    /// longer in flight. The session may be destroyed before this completes, and so may the node
    /// under the rule of `async_propose_until`.
    ///
    /// Signature: void(error_code, proposal_result<M>), or void(error_code) if that is void.
    /// Errors: those of `node::async_propose`. After outcome_unknown the command was executed once
    /// or not at all; after any other one it was not executed. session_busy: another write of this
    /// session is in flight. queue_full: also if the cluster has too many sessions. Cancellation:
    /// as async_propose_until.
    template <class Token = typename Node::default_token>
    auto async_propose(command c, retries::time_limit patience,
                       Token&& token = typename Node::default_token()) {
        return retries::start<proposal_result<wrapped>>(node_, steps{at_, std::move(c)}, patience,
                                                        std::forward<Token>(token));
    }
    /// Proposes one alternative of `command`, and completes with the result of its own `apply`.
    template <machines::typed_command<wrapped> Command, class Token = typename Node::default_token>
    auto async_propose(Command c, retries::time_limit patience,
                       Token&& token = typename Node::default_token()) {
        return retries::start<proposal_result<wrapped, Command>>(
            node_, steps{at_, std::move(c)}, patience, std::forward<Token>(token));
    }

private:
    Node& node_;
    boost::intrusive_ptr<retries::shared_place> at_{new retries::shared_place};
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
