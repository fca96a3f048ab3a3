// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_DELIVERY_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_DELIVERY_HPP

#include <boost/asio/execution/blocking.hpp>
#include <boost/asio/execution/executor.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/require.hpp>
#include <boost/asio/traits/query_static_constexpr_member.hpp>
#include <quorate/driver/detail/calls/due_handlers.hpp>
#include <type_traits>
#include <utility>

/// How due handlers reach their executor. `Home` is the executor of the node, host or client. These
/// classes do not know the handlers' types, so each is compiled once for many of them.
namespace quorate::inline v1::driver {

/// Whether posting to this executor fails to compile, as for `any_completion_handler`, or starts
/// Asio's system threads, as for `use_future`. Such an executor expects `dispatch`.
template <class Executor>
constexpr bool lacks_queue() {
    namespace asio = boost::asio;
    using blocking = asio::execution::blocking_t;
    using fixed = asio::traits::query_static_constexpr_member<Executor, blocking>;
    if constexpr (fixed::is_valid) return blocking{fixed::value()} != blocking::never_t{};
    else
        return asio::execution::is_executor<Executor>::value &&
               !asio::can_require<Executor const&, blocking::never_t>::value;
}

/// False also if the executor cannot tell.
template <class Executor>
bool runs_in_this_thread(Executor const& executor) {
    using usual = boost::asio::io_context::executor_type;
    if constexpr (requires { executor.running_in_this_thread(); }) {
        return executor.running_in_this_thread();
    } else if constexpr (requires { executor.template target<usual>(); }) {
        auto const* const target = executor.template target<usual>();
        return target && target->running_in_this_thread();
    } else {
        return false;
    }
}

/// Posts handlers to their executor, so that they need not wait for `Home`.
struct direct_delivery {
    static constexpr bool takes_groups = true;

    template <class Home>
    explicit direct_delivery(Home const&) {}

    template <class Executor>
    static void post(Executor const& executor, due_handlers all) {
        boost::asio::post(executor, [all = std::move(all)]() mutable { all.call(); });
    }
};

/// Posts a handler to `Home` and dispatches it from there, as Asio's own objects do. On a system
/// thread, it would race with the timer of `cancel_after` and the rest of a composed operation.
template <class Home>
class relayed_delivery {
public:
    /// The rest of a group is posted again after an exception, when `Home` may be destroyed.
    static constexpr bool takes_groups = false;

    explicit relayed_delivery(Home const& home) : work_{home} {}

    template <class Executor>
    void post(Executor const& executor, due_handlers one) {
        auto const work = std::move(work_);  // the handler may outlive the context of `Home`
        boost::asio::post(work.get_executor(), [executor, one = std::move(one)]() mutable {
            executor.execute([one = std::move(one)]() mutable { one.call(); });
        });
    }

protected:
    boost::asio::executor_work_guard<Home> work_;
};

/// For `use_future` without an adapter, which races with nothing. If another thread completes the
/// call, `Home` may be busy or stopped, so the future does not wait for it.
template <class Home>
struct future_delivery : relayed_delivery<Home> {
    using relayed_delivery<Home>::relayed_delivery;

    template <class Executor>
    void post(Executor const& executor, due_handlers one) {
        if (driver::runs_in_this_thread(this->work_.get_executor()))
            return relayed_delivery<Home>::post(executor, std::move(one));
        this->work_.reset();
        direct_delivery::post(executor, std::move(one));
    }
};

template <class Handler>
concept future_handler = requires(Handler& handler) { handler.get_future(); };
/// That of `use_future(function)`, which takes any arguments. The program's function may block, so
/// it stays on Asio's system threads.
template <class Handler>
concept packaged_handler = future_handler<Handler> && requires(Handler& handler) { handler(); };

/// The delivery of a handler with this associated executor.
template <class Handler, class Executor, class Home>
using delivery_for = std::conditional_t<
    driver::lacks_queue<Executor>() && !packaged_handler<Handler>,
    std::conditional_t<future_handler<Handler>, future_delivery<Home>, relayed_delivery<Home>>,
    direct_delivery>;

}  // namespace quorate::inline v1::driver

#endif
