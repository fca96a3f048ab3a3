// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_JOB_QUEUE_HPP
#define QUORATE_HOSTING_JOB_QUEUE_HPP

#include <boost/asio/post.hpp>
#include <cassert>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <utility>

namespace quorate::inline v1::hosting {

/// Posts blocking jobs to an executor in order, a few at a time. Other work on that executor then
/// waits for at most those few (rule: snapshots-yield-to-the-log).
///
/// Only the posted jobs own the waiting ones. If the executor destroys its jobs uncalled, the
/// waiting ones are therefore destroyed too. The queue may be destroyed while jobs remain.
class job_queue {
public:
    /// Precondition: `posted_max` is positive.
    explicit job_queue(std::uint32_t posted_max) : posted_max_{posted_max} {
        assert(posted_max != 0);
    }

    /// One thread calls it at a time, always with the same executor. `job` must not throw.
    template <class Executor>
    void post(Executor const& executor, std::function<void()> job) {
        auto shared = backlog_.lock();
        if (!shared) backlog_ = shared = std::make_shared<backlog>();
        {
            std::lock_guard const lock{shared->guard};
            if (shared->posted == posted_max_) return shared->waiting.push_back(std::move(job));
            ++shared->posted;
        }
        boost::asio::post(executor, runner<Executor>{executor, std::move(shared), std::move(job)});
    }

private:
    struct backlog {
        std::mutex guard;  ///< protects the other members
        std::deque<std::function<void()>> waiting;
        std::uint32_t posted = 0;
    };

    /// Runs a job, and posts the next one after the work that has reached the executor meanwhile.
    template <class Executor>
    struct runner {
        Executor executor;
        std::shared_ptr<backlog> shared;
        std::function<void()> job;

        void operator()() {
            std::exchange(job, {})();
            {
                std::lock_guard const lock{shared->guard};
                if (shared->waiting.empty()) {
                    --shared->posted;
                    return;
                }
                job = std::move(shared->waiting.front());
                shared->waiting.pop_front();
            }
            boost::asio::post(executor, runner{executor, std::move(shared), std::move(job)});
        }
    };

    std::uint32_t posted_max_;
    std::weak_ptr<backlog> backlog_;
};

}  // namespace quorate::inline v1::hosting

#endif
