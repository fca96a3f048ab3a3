// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_SESSION_MONITOR_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_SESSION_MONITOR_HPP

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/service/detail/machine/call_desk.hpp>
#include <quorate/service/detail/machine/service_metrics.hpp>
#include <set>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// Reports the use of the session table in the metrics, and in the log when it is full. A host has
/// a table for each group. Reading them all would cost too much, so it reports the fullest one
/// among the groups whose sessions this port has changed. For the port's strand.
class session_monitor : public std::enable_shared_from_this<session_monitor> {
    using clock = std::chrono::steady_clock;

public:
    session_monitor(std::shared_ptr<call_desk> calls, std::shared_ptr<service_metrics> metrics,
                    std::function<void(std::string const&)> log)
        : calls_{std::move(calls)}, metrics_{std::move(metrics)}, log_{std::move(log)} {}

    /// See `call_desk::on_session_change`.
    void changed(group_id group, session_outcome outcome, clock::time_point now) {
        bool const needs_name = !calls_->nodes().is_default(group);
        if (needs_name && changed_.size() < groups_max) changed_.insert(group);
        if (outcome != session_outcome::busy) return;
        metrics_->refused_sessions.add();
        if (now < next_log_at_) return;
        next_log_at_ = now + std::chrono::minutes{1};
        auto const number = std::to_string(group.value);
        log_("new sessions" + (needs_name ? " of group " + number : "") +
             " are refused: their limit is reached, and all were used in the last minute. Make "
             "clients close their sessions, or run `quoratectl " +
             (needs_name ? "--group " + number + " " : "") + "limit-sessions N`");
    }
    /// Call it periodically. It reads local state once a second, and wakes no group.
    void sample(clock::time_point now) {
        if (!calls_->machine().count_sessions || reads_ != 0 || now < next_sample_at_) return;
        next_sample_at_ = now + std::chrono::seconds{1};
        auto const to = std::make_shared<reply_receiver>();
        to->deliver = [weak = weak_from_this()](auto const& request, auto const& reply) {
            if (auto const self = weak.lock()) self->counted(request.label.group, reply);
        };
        changed_.erase(fullest_);
        if (!read(fullest_, to)) report({}, 0, 0);
        for (auto const group : std::exchange(changed_, {})) read(group, to);
    }

private:
    static constexpr std::size_t groups_max = 64;  ///< in one sample

    bool read(group_id group, receiver_pointer const& to) {
        node_calls node;
        if (calls_->nodes().find(group, node) || !node.seen().cluster) return false;
        ++reads_;
        calls_->read_at(node, {{read_mode::kind::at_least, {node.seen().cluster, {}}}}, to,
                        {0, group}, request_kind::session_count);
        return true;
    }
    void counted(group_id group, reply_message const& reply) {
        --reads_;
        if (reply.error != errc::ok) return;
        reader in{reply.value};
        std::uint64_t open = 0;
        std::uint64_t limit = 0;
        in(open, limit);
        if (group == fullest_ || metrics_->sessions * limit <= open * metrics_->sessions_limit)
            report(group, open, limit);
    }
    void report(group_id group, std::uint64_t open, std::uint64_t limit) {
        fullest_ = group;
        metrics_->sessions = open;
        metrics_->sessions_limit = limit;
    }

    std::shared_ptr<call_desk> calls_;
    std::shared_ptr<service_metrics> metrics_;
    std::function<void(std::string const&)> log_;
    std::set<group_id> changed_;  ///< since the last sample
    group_id fullest_;            ///< none at a single node
    std::size_t reads_ = 0;       ///< in flight
    clock::time_point next_sample_at_ = clock::time_point::min();
    clock::time_point next_log_at_ = clock::time_point::min();
};

}  // namespace quorate::inline v1::service

#endif
