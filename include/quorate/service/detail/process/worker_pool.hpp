// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_WORKER_POOL_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_WORKER_POOL_HPP

#include <boost/asio/thread_pool.hpp>
#include <cstddef>
#include <stdexcept>
#include <string>
#include <system_error>
#include <thread>
#include <vector>

namespace quorate::inline v1::service {

/// Threads for blocking work. If the system grants only some of them, the constructor throws a
/// std::runtime_error that says what to do, where that of asio::thread_pool would hang.
class worker_pool {
public:
    using executor_type = boost::asio::thread_pool::executor_type;

    explicit worker_pool(std::size_t size) {
        try {
            while (threads_.size() < size) threads_.emplace_back([this] { pool_.attach(); });
        } catch (std::system_error const& e) {
            auto const granted = threads_.size();
            end();
            throw std::runtime_error{"could start only " + std::to_string(granted) + " of " +
                                     std::to_string(size) + " threads (" + e.code().message() +
                                     "): raise the limit of processes (ulimit -u), or that of the "
                                     "container or service (pids, TasksMax)"};
        }
    }
    worker_pool(worker_pool const&) = delete;
    worker_pool& operator=(worker_pool const&) = delete;
    ~worker_pool() { end(); }

    executor_type get_executor() { return pool_.get_executor(); }

private:
    /// Waits for the jobs that have started, and drops the others.
    void end() {
        pool_.stop();
        for (auto& t : threads_) t.join();
        threads_.clear();
    }

    boost::asio::thread_pool pool_{0};
    std::vector<std::thread> threads_;
};

}  // namespace quorate::inline v1::service

#endif
