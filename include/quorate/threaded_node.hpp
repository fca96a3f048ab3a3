// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_THREADED_NODE_HPP
#define QUORATE_THREADED_NODE_HPP

#include <quorate/node.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/service/process/context_thread.hpp>
#include <utility>

namespace quorate::inline v1 {

/// A node that runs on a thread and an `io_context` of its own. Use it if your context has several
/// threads, or if your program has no context.
///
/// It has all functions of `node`, and any thread may call them. A handler runs on its associated
/// executor, so a coroutine resumes on the executor that it was spawned on. A handler without one
/// runs on the node's thread, where it must neither block nor throw.
///
/// The destructor stops the node without a leadership transfer, and waits until the log is closed
/// and all other work on `get_executor()` has ended. If it is called on the node's thread, it
/// returns at once and the node stops in the background. The executors in the options and those of
/// pending handlers must keep running until the node has stopped. Do not move the `node` base out
/// of this object.
template <class Machine, class Policies = default_policies>
class threaded_node : private service::context_thread, public node<Machine, Policies> {
public:
    /// Starts the thread and makes an idle node. `machine` is optional: the initial state or a
    /// factory, as for `node`. Throws std::system_error if the thread cannot be started.
    template <class... MachineOrFactory>
    explicit threaded_node(typename node<Machine, Policies>::options o, MachineOrFactory... machine)
        : node<Machine, Policies>{thread_executor(), std::move(o), std::move(machine)...} {}
};

}  // namespace quorate::inline v1

#endif
