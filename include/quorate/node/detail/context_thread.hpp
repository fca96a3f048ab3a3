// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_CONTEXT_THREAD_HPP
#define QUORATE_NODE_DETAIL_CONTEXT_THREAD_HPP

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <future>
#include <memory>
#include <quorate/transports/detail/pin_module.hpp>
#include <thread>
#include <utility>

#ifdef BOOST_ASIO_DISABLE_THREADS
#error "threaded_node needs Asio's locks; remove BOOST_ASIO_DISABLE_THREADS, or use quorate::node"
#endif

namespace quorate::inline v1::service {

/// An io_context and the one thread that runs it.
class context_thread {
public:
    using context_executor = boost::asio::io_context::executor_type;
    /// Keeps the context alive and its thread running. Any thread may destroy it.
    struct share {
        std::shared_ptr<boost::asio::io_context> context;
        boost::asio::executor_work_guard<context_executor> work;
    };

    /// Throws std::system_error if the thread cannot be started.
    context_thread() {
        std::promise<bool> is_idle;
        is_idle_ = is_idle.get_future();
        thread_ = std::thread{run, context_, std::move(is_idle)};
    }
    context_thread(context_thread const&) = delete;
    context_thread& operator=(context_thread const&) = delete;
    /// Waits for the handlers that are ready, but not for other work: the caller may be the final
    /// handler of a composed operation, which counts as work until it returns. If work remains, or
    /// if this is called on the thread itself, the thread finishes it and destroys the context.
    ~context_thread() {
        if (thread_executor().running_in_this_thread()) {
            transports::pin_module();
            thread_.detach();
            return;
        }
        boost::asio::post(*context_, [work = std::move(work_), context = context_.get()]() mutable {
            work.reset();
            context->stop();
        });
        if (is_idle_.get()) thread_.join();
        else thread_.detach();
    }

    context_executor thread_executor() const { return context_->get_executor(); }
    share share_context() const { return {context_, work_}; }

private:
    static void run(std::shared_ptr<boost::asio::io_context> const& context,
                    std::promise<bool> is_idle) {
        context->run();
        context->restart();
        context->poll();
        if (!context->stopped()) transports::pin_module();  // the thread will be detached
        is_idle.set_value(context->stopped());
        context->run();
    }

    std::shared_ptr<boost::asio::io_context> context_ =
        std::make_shared<boost::asio::io_context>(1);
    boost::asio::executor_work_guard<context_executor> work_{context_->get_executor()};
    std::future<bool> is_idle_;
    std::thread thread_;
};

}  // namespace quorate::inline v1::service

#endif
