// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_CONTEXT_THREAD_HPP
#define QUORATE_SERVICE_PROCESS_CONTEXT_THREAD_HPP

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <memory>
#include <thread>

namespace quorate::inline v1::service {

/// An io_context and the one thread that runs it.
class context_thread {
public:
    using context_executor = boost::asio::io_context::executor_type;

    /// Throws std::system_error if the thread cannot be started.
    context_thread() : thread_{[context = context_] { context->run(); }} {}
    context_thread(context_thread const&) = delete;
    context_thread& operator=(context_thread const&) = delete;
    /// Waits until the context has no work left. A thread cannot wait for itself, so if a handler
    /// calls this, the thread finishes the work afterwards and then destroys the context.
    ~context_thread() {
        work_.reset();
        if (thread_.get_id() == std::this_thread::get_id()) thread_.detach();
        else thread_.join();
    }

    context_executor thread_executor() const { return context_->get_executor(); }

private:
    std::shared_ptr<boost::asio::io_context> context_ =
        std::make_shared<boost::asio::io_context>(1);
    boost::asio::executor_work_guard<context_executor> work_{context_->get_executor()};
    std::thread thread_;
};

}  // namespace quorate::inline v1::service

#endif
