// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_RETRY_HPP
#define QUORATE_NODE_RETRY_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <boost/asio/append.hpp>
#include <boost/asio/basic_waitable_timer.hpp>
#include <boost/asio/cancellation_state.hpp>
#include <boost/asio/cancellation_type.hpp>
#include <boost/asio/compose.hpp>
#include <chrono>
#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/clocks/steady.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/driver/detail/calls/engine_access.hpp>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/fwd.hpp>
#include <quorate/machines/result_types.hpp>
#include <quorate/time.hpp>
#include <type_traits>
#include <utility>

namespace quorate::inline v1 {

/// Whether a command is idempotent, and so may be retried after an unknown outcome.
enum class repeatable : std::uint8_t {
    counts_twice,  ///< `add 1`
    counts_once,   ///< `set to 5`, or a command that the machine deduplicates
};

/// Returns how long to wait before retrying after an error, or nothing if a retry cannot help. It
/// applies to writes, reads and membership changes, and takes the number of tries that failed
/// before this one. A retry cannot help after command_too_large, for example, or after
/// outcome_unknown unless the command is idempotent. The pauses double, up to a second.
inline std::optional<duration> pause_before_retry(error_code const& why,
                                                  repeatable r = repeatable::counts_twice,
                                                  unsigned attempt = 0) {
    if (!why || why.category() != error_category()) return std::nullopt;
    auto const growing = [attempt](std::chrono::milliseconds first) {
        duration const most = std::chrono::seconds{1};
        return std::min(duration{first} * (1U << std::min(attempt, 10U)), most);
    };
    switch (static_cast<errc>(why.value())) {
        case errc::session_busy:
        case errc::queue_full: return growing(std::chrono::milliseconds{10});
        // Until another leader is known, or this one is ready.
        case errc::no_leader:
        case errc::not_leader:
        case errc::transfer_in_progress:
        case errc::leader_not_ready:
        case errc::no_configuration:
        case errc::voters_pending:
        case errc::change_in_progress: return growing(std::chrono::milliseconds{50});
        // The leader may just have died. The node then holds the retry until there is a new one.
        case errc::outcome_unknown:
            if (r == repeatable::counts_twice) return std::nullopt;
            [[fallthrough]];
        case errc::leadership_lost: return growing(std::chrono::milliseconds{4});
        default: return std::nullopt;
    }
}

}  // namespace quorate::inline v1

namespace quorate::inline v1::retries {

/// How long to retry a write. Every std::chrono duration converts to it without an overflow.
struct time_limit {
    constexpr time_limit() = default;
    template <std::convertible_to<duration> Duration>
    constexpr time_limit(Duration const& d) {
        if constexpr (requires { clocks::capped(d); }) value = clocks::capped(d);
        else value = clocks::capped<duration::rep, duration::period>(d);
    }

    duration value{};
};

/// What to propose next, for async_propose_until. Pure, as all `Steps` of a repeated_write are.
template <class Node>
class same_command {
public:
    same_command(typename Node::command c, repeatable kind) : command_{std::move(c)}, kind_{kind} {}

    static bool begin() { return true; }
    typename Node::command const& next() const { return command_; }
    /// The pause before `next` is proposed, 0 if that is another step and no repeat; nothing if the
    /// write ends with `why`.
    template <class... Result>
    std::optional<duration> take(error_code& why, Result const&...) {
        is_unsure_ = is_unsure_ || outcome_of(why) == outcome::unknown;
        auto const pause = pause_before_retry(why, kind_, attempt_++);
        if (!pause) give_up(why);
        return pause;
    }
    /// There is no time for another try. One that failed for certain says nothing of one before it.
    void give_up(error_code& why) {
        if (why && is_unsure_) why = errc::outcome_unknown;
    }
    template <class Result>
    static Result told(Result given) {
        return given;
    }

private:
    typename Node::command command_;
    repeatable kind_;
    unsigned attempt_ = 0;
    bool is_unsure_ = false;  ///< a try may have been executed
};

/// False for a program's derived class, which may have its own `async_propose`.
template <class Node>
inline constexpr bool is_library_node = false;
template <class Machine, class Policies>
inline constexpr bool is_library_node<node<Machine, Policies>> = true;
template <class Machine, class Policies>
inline constexpr bool is_library_node<threaded_node<Machine, Policies>> = true;

template <class Machine, class Policies>
auto engine_of(node<Machine, Policies> const& n) {
    return driver::engine_access::of(n);
}

/// Returns a function that proposes to this node. It shares the node's engine, so it may be called
/// after the node is destroyed. A program's own type with the interface of a node must stay alive.
template <class Node>
auto proposer_of(Node& n) {
    if constexpr (is_library_node<Node>) {
        return [engine = retries::engine_of(n)](auto const& command, auto self) {
            using engine_type = std::remove_reference_t<decltype(*engine)>;
            driver::initiate_propose<engine_type, typename Node::machine_type>{engine}(
                std::move(self), command);
        };
    } else {
        return [&n](auto const& command, auto self) { n.async_propose(command, std::move(self)); };
    }
}

/// Returns a function that tells whether this node is a witness. Lifetimes are as in `proposer_of`.
template <class Node>
auto witness_test_of(Node& n) {
    if constexpr (is_library_node<Node>)
        return [engine = retries::engine_of(n)] { return engine->status().witness; };
    else if constexpr (requires { n.status().witness; }) return [&n] { return n.status().witness; };
    else return [] { return false; };
}

/// A composed operation that proposes what its steps say until they, or the time, end. It completes
/// with a `Wanted`.
template <class Node, class Steps, class Wanted>
struct repeated_write {
    using result = typename Node::result;
    using timer_type =
        boost::asio::basic_waitable_timer<std::chrono::steady_clock,
                                          boost::asio::wait_traits<std::chrono::steady_clock>,
                                          typename Node::executor_type>;
    struct pause_over {};

    decltype(retries::proposer_of(std::declval<Node&>())) propose;
    decltype(retries::witness_test_of(std::declval<Node&>())) is_witness;
    Steps steps;
    duration patience;
    std::unique_ptr<timer_type> timer;
    instant deadline{};
    std::uint64_t random = 0;
    bool has_begun = false;
    bool is_refused = false;

    /// Begins the next try.
    template <class Self>
    void operator()(Self& self) {
        if (!std::exchange(has_begun, true)) {
            self.reset_cancellation_state(boost::asio::enable_total_cancellation{});
            // A deferred call begins long after it was made.
            auto const now = clocks::steady{}.now();
            deadline = now + patience;
            random = static_cast<std::uint64_t>(now.time_since_epoch().count());
            is_refused = !steps.begin();
            if (is_refused) {
                auto const executor = timer->get_executor();
                auto resume = driver::make_operation<>(std::move(self), executor);
                return driver::complete(resume);
            }
        }
        if (is_refused) return end(self, errc::session_busy);
        if (self.cancelled() != boost::asio::cancellation_type::none) {
            error_code why{errc::cancelled};
            steps.give_up(why);
            return end(self, why);
        }
        // Copies, because this object moves along with `self`.
        auto const to_node = propose;
        auto const next = steps.next();
        to_node(next, std::move(self));
    }
    /// A cancellation ends the pause early, and is noticed above.
    template <class Self>
    void operator()(Self& self, error_code, pause_over) {
        (*this)(self);
    }
    /// `given` is the try's result, unless that is void.
    template <class Self, class... Given>
    void operator()(Self& self, error_code why, Given... given) {
        if (!goes_on(self, why, steps.take(why, given...))) end(self, why, std::move(given)...);
    }

private:
    template <class Self, class... Given>
    void end(Self& self, error_code why, Given... given) {
        timer.reset();  // the handler may destroy the timer's context
        if constexpr (std::is_void_v<Wanted>) {
            self.complete(why);
        } else {
            auto whole = steps.told(result(std::move(given)...));
            if constexpr (std::is_same_v<decltype(whole), Wanted>) {
                self.complete(why, std::move(whole));
            } else {
                Wanted value{};
                if (!why && !machines::convert_result(whole, value)) why = errc::outcome_unknown;
                self.complete(why, std::move(value));
            }
        }
    }
    /// False if this was the last try.
    template <class Self>
    bool goes_on(Self& self, error_code& why, std::optional<duration> most) {
        if (!most) return false;
        if (*most == duration{}) return (*this)(self), true;
        // Every try goes to the same node, and a witness refuses them all.
        if (why == errc::not_leader && is_witness()) {
            steps.give_up(why);
            return false;
        }
        // Callers that failed together shall not come back together.
        auto const half = static_cast<std::uint64_t>(most->count()) / 2;
        auto const chance = codecs::splitmix64(random) % (half + 1);
        auto const pause = *most - duration{static_cast<duration::rep>(chance)};
        if (deadline < clocks::steady{}.now() + pause) return steps.give_up(why), false;
        // A cancellation that came too late for the last try must not wait for the pause.
        bool const is_cancelled = self.cancelled() != boost::asio::cancellation_type::none;
        auto& t = *timer;
        t.expires_after(
            std::chrono::ceil<typename timer_type::duration>(is_cancelled ? duration{} : pause));
        t.async_wait(boost::asio::append(std::move(self), pause_over{}));
        return true;
    }
};

template <class Wanted, class Node, class Steps, class Token>
auto start(Node& node, Steps steps, time_limit patience, Token&& token) {
    using operation = repeated_write<Node, Steps, Wanted>;
    auto const executor = node.get_executor();
    return boost::asio::async_compose<Token, typename driver::propose_signature<Wanted>::type>(
        operation{retries::proposer_of(node), retries::witness_test_of(node), std::move(steps),
                  patience.value, std::make_unique<typename operation::timer_type>(executor)},
        token, executor);
}

}  // namespace quorate::inline v1::retries

namespace quorate::inline v1 {

/// Proposes a command, and retries until it succeeds, a retry cannot help, or a time limit has
/// passed. `patience` is that limit, and pause_before_retry gives the pauses. If the node is
/// destroyed meanwhile, the next try fails with not_running. A `Node` that is not exactly a `node`
/// or a `threaded_node` must live until this completes.
///
/// Completes as `node::async_propose` does, with the outcome of the last try. A rejected command
/// was not executed in any of them. Cancellation: ends a try as `async_propose` does, and a pause
/// at once. A `patience` of more than a year, such as `duration::max()`, is a year.
template <class Node, class Token = typename Node::default_token>
auto async_propose_until(Node& node, typename Node::command command, retries::time_limit patience,
                         repeatable kind = repeatable::counts_twice,
                         Token&& token = typename Node::default_token()) {
    return retries::start<typename Node::result>(
        node, retries::same_command<Node>{std::move(command), kind}, patience,
        std::forward<Token>(token));
}

/// Proposes one alternative of the command, and completes with the result of its own `apply`.
template <class Node, machines::typed_command<typename Node::machine_type> Command,
          class Token = typename Node::default_token>
auto async_propose_until(Node& node, Command command, retries::time_limit patience,
                         repeatable kind = repeatable::counts_twice,
                         Token&& token = typename Node::default_token()) {
    return retries::start<proposal_result<typename Node::machine_type, Command>>(
        node, retries::same_command<Node>{std::move(command), kind}, patience,
        std::forward<Token>(token));
}

/// Uses `repeatable::counts_twice`, so an unknown outcome is not retried.
template <class Node, class Token>
    requires(!std::convertible_to<Token, repeatable>)
auto async_propose_until(Node& node, typename Node::command command, retries::time_limit patience,
                         Token&& token) {
    return async_propose_until(node, std::move(command), patience, repeatable::counts_twice,
                               std::forward<Token>(token));
}
template <class Node, machines::typed_command<typename Node::machine_type> Command, class Token>
    requires(!std::convertible_to<Token, repeatable>)
auto async_propose_until(Node& node, Command command, retries::time_limit patience, Token&& token) {
    return async_propose_until(node, std::move(command), patience, repeatable::counts_twice,
                               std::forward<Token>(token));
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
