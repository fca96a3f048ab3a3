// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_THREADS_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_THREADS_HPP

#include <boost/asio/execution/context.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/query.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <boost/system/system_error.hpp>
#include <boost/version.hpp>
#include <concepts>
#include <memory>
#include <optional>
#include <quorate/driver/detail/blocking_job.hpp>
#include <quorate/node/blocking_executor.hpp>
#include <quorate/node/policies.hpp>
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

/// The threads on which a node without a `disk` executor works on its snapshots. One saves them,
/// and the other sends, receives and reads them, so that a transfer does not wait for a save. Each
/// starts with its first job. Used on the node's strand.
class snapshot_threads {
public:
    /// The thread for this lane. Nothing if the context of `home` has no locks, or if starting a
    /// thread throws.
    std::optional<blocking_executor> start(lane which,
                                           boost::asio::io_context::executor_type const& home) {
        auto& context = boost::asio::query(home, boost::asio::execution::context);
        auto& pool = which == lane::save ? saving_ : transferring_;
        BOOST_TRY {
            if (!pool && has_locks(context)) pool = std::make_unique<boost::asio::thread_pool>(1U);
        }
        BOOST_CATCH(boost::system::system_error const&) { return std::nullopt; }
        BOOST_CATCH_END
        if (!pool) return std::nullopt;
        return pool->get_executor();
    }
    /// Waits for the running jobs, drops the others, and ends the threads.
    void end() {
        saving_.reset();
        transferring_.reset();
    }

private:
    std::unique_ptr<boost::asio::thread_pool> saving_;
    std::unique_ptr<boost::asio::thread_pool> transferring_;
};

}  // namespace quorate::inline v1::driver

#endif
