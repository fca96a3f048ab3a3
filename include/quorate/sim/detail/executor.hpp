// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_EXECUTOR_HPP
#define QUORATE_SIM_DETAIL_EXECUTOR_HPP

#include <algorithm>
#include <boost/asio/execution/blocking.hpp>
#include <boost/asio/execution/context.hpp>
#include <boost/asio/execution/executor.hpp>
#include <cstdint>
#include <memory>
#include <quorate/sim/detail/world.hpp>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1::sim {

/// What `execute` costs: each job starts after a time that is drawn. Jobs of a disk take long, so
/// messages arrive meanwhile.
struct latency {
    duration least{};
    duration most{};
    instant hangs_until{};  ///< nothing is done before

    /// The time until work that begins now is done.
    duration draw(world& w) const {
        auto const takes = most == duration{0} ? duration{0} : w.dice().between(least, most);
        return std::max(takes, hangs_until - w.now());
    }
};

class sync_event;

/// An Asio executor of one run of a simulated process. A job becomes an event of the world. If the
/// process is dead by then, the job is destroyed and not run, as in a crash. `blocking.possibly` is
/// as io_context has it, since a strand asks for that before it runs a dispatched function at once.
class executor {
public:
    enum class kind : std::uint8_t { cpu, disk };
    /// Replaces the eventfd of a node (driver/detail/disk/sync_signal.hpp).
    using sync_event = sim::sync_event;

    executor(world& w, process& p, kind k, latency const& cost)
        : world_{&w}, process_{&p}, cost_{&cost}, kind_{k} {}

    template <class F>
    void execute(F&& f) const {
        if (process_->dead) return;
        bool const is_pool = kind_ == kind::disk && !process_->disk_threads.empty();
        auto delay = is_pool ? take_thread() : cost_->draw(*world_);
        if (kind_ == kind::cpu) {
            // A disk job posts its completion. That may come long after the bytes are durable.
            if (process_->in_disk_job)
                delay += world_->dice().between(duration{0}, std::chrono::milliseconds{2});
            return world_->after(delay, process_, std::forward<F>(f));
        }
        world_->after(delay, process_,
                      [p = process_, job = std::decay_t<F>(std::forward<F>(f))]() mutable {
                          p->in_disk_job = true;
                          std::move(job)();
                          p->in_disk_job = false;
                      });
    }

    boost::asio::execution_context& query(boost::asio::execution::context_t) const noexcept {
        return *process_->context;
    }
    boost::asio::execution::blocking_t query(boost::asio::execution::blocking_t) const noexcept {
        return never_
                   ? boost::asio::execution::blocking_t{boost::asio::execution::blocking.never}
                   : boost::asio::execution::blocking_t{boost::asio::execution::blocking.possibly};
    }
    executor require(boost::asio::execution::blocking_t::never_t) const { return with(true); }
    executor require(boost::asio::execution::blocking_t::possibly_t) const { return with(false); }

    friend bool operator==(executor const& a, executor const& b) noexcept {
        return a.process_ == b.process_ && a.kind_ == b.kind_ && a.never_ == b.never_;
    }
    friend bool operator!=(executor const& a, executor const& b) noexcept { return !(a == b); }

private:
    friend sync_event;

    /// Gives a job to the disk thread that is free first. Returns the time until the job is done.
    duration take_thread() const {
        auto& free_at = *std::ranges::min_element(process_->disk_threads);
        auto const takes = latency{cost_->least, cost_->most}.draw(*world_);
        free_at = std::max(std::max(free_at, world_->now()) + takes, cost_->hangs_until);
        return free_at - world_->now();
    }
    executor with(bool never) const {
        auto e = *this;
        e.never_ = never;
        return e;
    }

    world* world_;
    process* process_;
    latency const* cost_;
    kind kind_;
    bool never_ = false;
};

}  // namespace quorate::inline v1::sim

#endif
