// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_JOB_QUEUE_HPP
#define QUORATE_HOSTING_DETAIL_JOB_QUEUE_HPP

#include <boost/asio/post.hpp>
#include <cassert>
#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <utility>

namespace quorate::inline v1::hosting {

/// Neither function may throw.
struct queued_job {
    std::function<void()> work;
    std::function<void()> report{};  ///< optional; called after `work`, on its thread
    /// Set if `work` may hang in a state machine. It must stay valid until `report` is called.
    work_progress const* progress = nullptr;
    group_id group{};
};

/// Posts blocking jobs to an executor in order, a few at a time. Other work on that executor then
/// waits for at most those few (rule: snapshots-yield-to-the-log).
///
/// Only the posted jobs own the waiting ones. If the executor destroys its jobs uncalled, the
/// waiting ones are therefore destroyed too. The queue may be destroyed while jobs remain.
///
/// One thread calls it at a time, always with the same executor.
class job_queue {
public:
    /// Precondition: `posted_max` is positive.
    explicit job_queue(std::uint32_t posted_max) : posted_max_{posted_max} {
        assert(posted_max != 0);
    }

    template <class Executor>
    void post(Executor const& executor, queued_job job) {
        auto shared = backlog_.lock();
        if (!shared) backlog_ = shared = std::make_shared<backlog>();
        {
            std::lock_guard const lock{shared->guard};
            if (shared->posted == posted_max_) return shared->waiting.push_back(std::move(job));
            ++shared->posted;
        }
        boost::asio::post(executor, runner<Executor>{executor, std::move(shared), std::move(job)});
    }

    /// Call it regularly. A running job that has made no progress for `patience` is stuck, and the
    /// next job takes its turn (rule: stuck-snapshots-lose-their-turn). Each stuck job keeps a
    /// thread, and therefore doubles the patience until it ends. Returns the group of a job that
    /// has just become stuck.
    template <class Executor>
    std::optional<group_id> check(Executor const& executor, instant now, duration patience) {
        auto const shared = backlog_.lock();
        if (!shared) return std::nullopt;
        auto const group = shared->find_stuck(now, patience);
        if (group) pass_turn(executor, shared);
        return group;
    }

private:
    struct running_job {
        work_progress const* progress = nullptr;
        group_id group;
        std::uint64_t bytes = 0;
        std::optional<instant> since{};  ///< when a check first saw `bytes`
        bool is_stuck = false;
    };
    struct backlog {
        std::mutex guard;  ///< protects the other members
        std::deque<queued_job> waiting;
        std::list<running_job> running;
        std::uint32_t posted = 0;  ///< without the stuck jobs

        /// Blocks. False if the job has lost its turn meanwhile.
        bool run(queued_job const& job) {
            std::unique_lock lock{guard};
            auto const own = running.insert(running.end(), {job.progress, job.group});
            lock.unlock();
            job.work();
            lock.lock();
            bool const has_turn = !own->is_stuck;
            running.erase(own);
            lock.unlock();
            if (job.report) job.report();
            return has_turn;
        }
        std::optional<group_id> find_stuck(instant now, duration patience) {
            std::lock_guard const lock{guard};
            for (auto const& job : running)
                if (job.is_stuck) patience = clocks::capped(2 * patience);
            for (auto& job : running) {
                if (!job.progress || job.is_stuck) continue;
                auto const bytes = job.progress->bytes.load(std::memory_order_relaxed);
                if (std::exchange(job.bytes, bytes) != bytes || !job.since) job.since = now;
                job.is_stuck = patience <= now - *job.since;
                if (job.is_stuck) return job.group;
            }
            return std::nullopt;
        }
    };

    template <class Executor>
    struct runner {
        Executor executor;
        std::shared_ptr<backlog> shared;
        queued_job job;

        void operator()() {
            bool const has_turn = shared->run(job);
            job = {};
            if (has_turn) pass_turn(executor, shared);
        }
    };
    /// Posts the next job, after the work that has reached the executor meanwhile.
    template <class Executor>
    static void pass_turn(Executor const& executor, std::shared_ptr<backlog> const& shared) {
        queued_job next;
        {
            std::lock_guard const lock{shared->guard};
            if (shared->waiting.empty()) {
                --shared->posted;
                return;
            }
            next = std::move(shared->waiting.front());
            shared->waiting.pop_front();
        }
        boost::asio::post(executor, runner<Executor>{executor, shared, std::move(next)});
    }

    std::uint32_t posted_max_;
    std::weak_ptr<backlog> backlog_;
};

}  // namespace quorate::inline v1::hosting

#endif
