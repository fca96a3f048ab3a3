// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_SNAPSHOT_THREAD_HPP
#define QUORATE_DRIVER_SNAPSHOT_THREAD_HPP

#include <boost/asio/execution/context.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/query.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <boost/system/system_error.hpp>
#include <boost/version.hpp>
#include <concepts>
#include <memory>
#include <quorate/node/blocking_executor.hpp>
#include <quorate/node/policies.hpp>
#include <utility>
#if BOOST_VERSION >= 108700
#include <boost/asio/config.hpp>
#endif

namespace quorate::inline v1::driver {

template <class T, class... Choice>
concept one_of_types = (std::same_as<T, Choice> || ...);

/// Whether the policies that a job on snapshots calls are the library's, and not the program's
/// (rule: programs-keep-their-threads).
template <class Policies>
concept allows_snapshot_thread =
    std::same_as<typename Policies::executor, boost::asio::io_context::executor_type> &&
    one_of_types<typename Policies::clock, clocks::steady, clocks::boottime> &&
    one_of_types<typename Policies::snapshot_store, snapshot_stores::files_or_memory<>,
                 snapshot_stores::files<>>;

/// Whether other threads may post to this context.
inline bool has_locks([[maybe_unused]] boost::asio::io_context& context) {
#if !defined(BOOST_ASIO_HAS_THREADS)
    return false;
#elif BOOST_VERSION >= 108700
    return boost::asio::config{context}.get("scheduler", "locking", true);
#else
    auto const hint =
        boost::asio::use_service<boost::asio::detail::io_context_impl>(context).concurrency_hint();
    return BOOST_ASIO_CONCURRENCY_HINT_IS_LOCKING(SCHEDULER, static_cast<unsigned>(hint));
#endif
}

/// The thread on which a node without a `disk` executor saves, syncs and reads its snapshots. It
/// starts with the first job. Used on the node's strand.
class snapshot_thread {
public:
    /// Starts the thread if necessary. False if `home` has no locks, or the system refuses.
    bool start(boost::asio::io_context& home) {
        if (pool_ || !has_locks(home)) return pool_ != nullptr;
        BOOST_TRY { pool_ = std::make_unique<boost::asio::thread_pool>(1U); }
        BOOST_CATCH(boost::system::system_error const&) {}
        BOOST_CATCH_END
        return pool_ != nullptr;
    }
    /// Call it only after `start` has succeeded.
    template <class Job>
    void post(Job job) {
        boost::asio::post(blocking_executor{pool_->get_executor()}, std::move(job));
    }
    /// Waits for the running job, drops the others, and ends the thread.
    void end() { pool_.reset(); }

private:
    std::unique_ptr<boost::asio::thread_pool> pool_;
};

}  // namespace quorate::inline v1::driver

#endif
