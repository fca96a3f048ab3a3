// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_PAUSABLE_THREADS_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_PAUSABLE_THREADS_HPP

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <exception>
#include <mutex>
#include <optional>
#include <quorate/service/detail/process/worker_pool.hpp>

namespace quorate::inline v1::service {

/// Threads with one io_context each, which the owner's thread can pause. All calls except
/// `executor` are for that thread.
class pausable_threads {
public:
    using executor_type = boost::asio::io_context::executor_type;

    explicit pausable_threads(std::size_t count) : contexts_(count) {}
    pausable_threads(pausable_threads const&) = delete;
    pausable_threads& operator=(pausable_threads const&) = delete;
    ~pausable_threads() { join(); }

    executor_type executor(std::size_t index) { return contexts_[index].get_executor(); }

    /// An exception from a handler is thrown again on `owner`, and by `pause`; only `join` may
    /// follow. Throws as `worker_pool` does.
    void start(executor_type const& owner) {
        pool_.emplace(contexts_.size());
        for (auto& c : contexts_)
            boost::asio::post(pool_->get_executor(), [this, &c, owner] { run(c, owner); });
    }
    /// Blocks until each thread waits between two handlers. They go on after as many calls of
    /// `resume`. Does nothing unless the threads run.
    void pause() {
        if (depth_++ != 0 || !pool_) return;
        for (auto& c : contexts_) boost::asio::post(c, [this, round = round_] { wait(round); });
        std::unique_lock lock{guard_};
        all_wait_.wait(lock, [this] { return thrown_ || waiting_ == contexts_.size(); });
        if (thrown_) std::rethrow_exception(thrown_);
    }
    void resume() {
        if (--depth_ == 0) end_round();
    }
    /// Waits for the handlers that are running. No others run afterwards.
    void join() {
        for (auto& c : contexts_) c.stop();
        end_round();  // `pause` may have thrown
        pool_.reset();
    }
    /// Destroys the handlers that `join` has left. The executors stay valid.
    void drop_handlers() {
        for (auto& c : contexts_) c.shutdown();
    }

private:
    struct context : boost::asio::io_context {
        context() : io_context{1} {}
        using io_context::shutdown;
    };

    /// An exception may have left any state broken, so the thread runs no further handler.
    void run(context& c, executor_type const& owner) {
        auto const work = boost::asio::make_work_guard(c.get_executor());
        try {
            c.run();
        } catch (...) {
            std::lock_guard const lock{guard_};
            thrown_ = std::current_exception();
            all_wait_.notify_one();
            boost::asio::post(owner, [e = thrown_] { std::rethrow_exception(e); });
        }
    }
    void wait(std::uint64_t round) {
        std::unique_lock lock{guard_};
        if (++waiting_ == contexts_.size()) all_wait_.notify_one();
        resumed_.wait(lock, [&] { return round != round_; });
    }
    void end_round() {
        std::lock_guard const lock{guard_};
        waiting_ = 0;
        ++round_;
        resumed_.notify_all();
    }

    std::deque<context> contexts_;
    std::optional<worker_pool> pool_;
    std::size_t depth_ = 0;

    std::mutex guard_;  ///< protects the members below
    std::condition_variable all_wait_;
    std::condition_variable resumed_;
    std::exception_ptr thrown_;
    std::size_t waiting_ = 0;
    std::uint64_t round_ = 0;  ///< only the owner changes it
};

}  // namespace quorate::inline v1::service

#endif
