// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_TIMED_MACHINE_HPP
#define QUORATE_TESTING_TIMED_MACHINE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <boost/throw_exception.hpp>
#include <quorate/cluster_time.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/detail/command_guards.hpp>
#include <quorate/machines/result_types.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/testing/detail/time_stamps.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <quorate/with_time.hpp>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::testing {

/// Runs a state machine with quorate::with_time in a unit test, without a node and without waiting.
/// The time begins at 0, and only `advance` moves it.
///
///     quorate::testing::timed_machine<locks> m;
///     auto const claim = m.apply(locks::acquire{"door", "anna", 10'000, ""});
///     m.advance(10s);
///     assert(!m.machine().answer(locks::holder{"door"}));
///
/// All calls run in the calling thread, and pass on what the machine throws. `M` may also be
/// `sessions<>` of such a machine. A durable machine gets no `commit`.
template <class M>
class timed_machine {
    using plain = machines::plain_form<M>;
    static_assert(timing::access<plain>::is_timed,
                  "timed_machine: append quorate::with_time to the std::variant of commands");

public:
    timed_machine()
        requires requires { M{}; }
    = default;
    explicit timed_machine(M machine) : machine_(std::move(machine)) {}

    M const& machine() const { return machines::machine_in<M>(machine_); }
    cluster_time now() const { return now_; }

    /// Applies a stamp of the current time and then the command, and returns the result with which
    /// `async_propose` would complete. Throws std::invalid_argument if a node would refuse the
    /// command with command_refused.
    template <machines::typed_command<M> Command>
    proposal_result<M, Command> apply(Command command) {
        return apply_for<proposal_result<M, Command>>(std::move(command));
    }
    proposal_result<M> apply(typename M::command command) {
        return apply_for<proposal_result<M>>(std::move(command));
    }

    /// Lets time pass. Each deadline up to the new time fires at its own time, and `on_deadline` is
    /// called again while something is due.
    ///
    /// Throws std::runtime_error if a deadline is still due after 10,000 calls at one time, and
    /// std::invalid_argument if `time` is negative or would exceed the range of cluster_time.
    void advance(duration time) {
        if (time < duration{} || cluster_time::max() - now_ <= time)
            boost::throw_exception(std::invalid_argument{
                "timed_machine: advance needs a duration that is not negative, and that keeps the "
                "time below cluster_time::max()"});
        auto const end = now_ + time;
        while (deadline() <= end) {
            now_ = std::max(now_, deadline());
            if (!testing::fire_due(machine_, now_, last_))
                boost::throw_exception(std::runtime_error{
                    "timed_machine: next_deadline() is still due at " +
                    std::to_string(now_.time_since_epoch().count()) + " ns after " +
                    std::to_string(deadline_calls_max) +
                    " calls of on_deadline; make it remove or postpone the earliest deadline"});
        }
        now_ = end;
    }

private:
    cluster_time deadline() const { return timing::access<plain>::status(machine_).deadline; }
    decltype(auto) append(typename M::command&& command) {
        last_.at.index = next(last_.at.index);
        return machines::apply(machine_, std::move(command), last_);
    }
    template <class Result>
    Result apply_for(typename M::command command) {
        auto const admitted = machines::is_admissible<M>(command);
        if constexpr (requires { admitted.reason(); })
            if (!admitted.reason().empty())
                boost::throw_exception(std::invalid_argument{
                    "timed_machine: the command is not admissible: " + admitted.reason()});
        if (!admitted)
            boost::throw_exception(std::invalid_argument{
                "timed_machine: a node would refuse this command, because it is a stamp or not "
                "admissible; to move the time, call advance"});
        static_cast<void>(append(testing::time_stamp<plain>(now_)));
        if constexpr (std::is_void_v<Result>) {
            static_cast<void>(append(std::move(command)));
        } else {
            auto stored = append(std::move(command));
            Result result{};
            machines::convert_result(stored, result);
            return result;
        }
    }

    plain machine_{};
    cluster_time now_{};
    entry_place last_{{1, 1}, {{1}, {1}}};  ///< the first entry of a log is no command
};

}  // namespace quorate::inline v1::testing

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
