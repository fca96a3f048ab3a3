// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_THREADED_NODE_HPP
#define QUORATE_THREADED_NODE_HPP

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/system/errc.hpp>
#include <boost/system/system_error.hpp>
#include <boost/throw_exception.hpp>
#include <future>
#include <quorate/error_category.hpp>
#include <quorate/fwd.hpp>
#include <quorate/node.hpp>
#include <quorate/node/detail/context_thread.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/node/until.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1 {

/// A node that runs on a thread and an `io_context` of its own. Use it if your program has no
/// context, or to keep the node off a context with several threads. Throughput is highest if the
/// handlers of writes run on the node's thread too.
///
/// It has all functions of `node`, and any thread may call them. A handler runs on its associated
/// executor, so a coroutine resumes on the executor that it was spawned on. A handler without one
/// runs on the node's thread, where it must neither block nor throw.
///
/// `start`, `propose` and `read` block the calling thread, and throw boost::system::system_error
/// with the error of the asynchronous call. On the node's own thread they would never return, so
/// they do nothing there, and throw `resource_deadlock_would_occur`. Do not call them on the
/// executors `disk` and `machine` either; that is not detected.
///
/// The destructor stops the node as `async_stop` does, and waits until the log is closed. If it is
/// called on the node's thread, it returns at once, and the node stops in the background without a
/// leadership transfer. The executors in the options must keep running until the node has stopped.
/// Do not move the `node` base out of this object.
///
/// A `server`, an `admin_server` or a deferred call may outlive this object. The thread and its
/// context then stay until the last of them is destroyed, and end in the background. Anything else
/// that uses `get_executor()` must be destroyed before this object.
template <class Machine, class Policies>
class threaded_node : private service::context_thread, public node<Machine, Policies> {
public:
    /// Starts the thread and makes an idle node. `machine` is optional: the initial state or a
    /// factory, as for `node`. Throws std::system_error if the thread cannot be started.
    template <class... MachineOrFactory>
    explicit threaded_node(typename node<Machine, Policies>::options o,
                           MachineOrFactory&&... machine)
        : node<Machine, Policies>{thread_executor(), std::move(o),
                                  std::forward<MachineOrFactory>(machine)...} {
        node<Machine, Policies> const& base = *this;
        driver::engine_access::of(base)->keep_alive(share_context());
    }
    /// Options for other policies: does not compile, and says what to do.
    template <option_checks::other_policies_than<typename node<Machine, Policies>::options> Other,
              class... MachineOrFactory>
    explicit threaded_node(node_options<Other> const& o, MachineOrFactory... machine)
        : node<Machine, Policies>{thread_executor(), o, std::move(machine)...} {}
    threaded_node(threaded_node const&) = delete;
    threaded_node& operator=(threaded_node const&) = delete;
    ~threaded_node() {
        if (thread_executor().running_in_this_thread()) return;
        std::promise<void> end;
        auto const stopped = end.get_future();
        // `async_stop` completes at once if another call is already stopping the node.
        this->async_stop([this, end = std::move(end)](error_code const&) mutable {
            this->async_wait(until::stopped,
                             [end = std::move(end)](auto const&...) mutable { end.set_value(); });
        });
        stopped.wait();
    }

    /// Calls `async_start`, and returns once the node listens. It does not wait for other members.
    start_report start(std::vector<first_member> members) {
        error_code ec;
        return result_of(this->async_start(std::move(members), future_token(ec)), ec);
    }
    /// Calls `async_propose`, and returns the result of `apply`. Before you retry after an
    /// exception, check `outcome_of` its code: the command may still take effect.
    template <class Command = typename Machine::command>
    auto propose(Command&& c) {
        error_code ec;
        return result_of(this->async_propose(std::forward<Command>(c), future_token(ec)), ec);
    }
    /// Calls `async_read`, and returns the result of the query, which has seen every write that was
    /// acknowledged before this call. The query may refer to the caller's local variables.
    template <class Query>
    auto read(Query query) {
        error_code ec;
        return result_of(this->async_read(std::move(query), future_token(ec)), ec);
    }

private:
    /// Refuses before the call starts, so that the command of a refused write is never executed.
    boost::asio::redirect_error_t<boost::asio::use_future_t<>> future_token(error_code& ec) const {
        if (thread_executor().running_in_this_thread())
            boost::throw_exception(boost::system::system_error{
                make_error_code(boost::system::errc::resource_deadlock_would_occur),
                "threaded_node: start, propose and read cannot wait on the node's own thread; call "
                "async_start, async_propose or async_read there"});
        return boost::asio::redirect_error(boost::asio::use_future, ec);
    }
    /// The text of Boost's own exception would begin with the general message of the error.
    template <class Result>
    static Result result_of(std::future<Result> future, error_code const& ec) {
        future.wait();
        if (ec)
            boost::throw_exception(message_of(ec) == ec.message()
                                       ? boost::system::system_error{ec}
                                       : boost::system::system_error{ec, message_of(ec)});
        return future.get();
    }
};

}  // namespace quorate::inline v1

#endif
