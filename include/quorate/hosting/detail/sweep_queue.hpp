// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_SWEEP_QUEUE_HPP
#define QUORATE_HOSTING_DETAIL_SWEEP_QUEUE_HPP

#include <cassert>
#include <deque>
#include <functional>
#include <map>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <set>
#include <utility>

namespace quorate::inline v1::hosting {

/// What waits for the sweep, first come, first served: groups that have something to hear or to
/// say, and tasks of the host. A group has at most one place in the queue, and one planned time.
class sweep_queue {
public:
    struct item {
        group_id group;  ///< none for a task
        std::function<void()> task;
    };

    bool empty() const { return items_.empty(); }

    void add(group_id group) {
        if (queued_.insert(group).second) items_.push_back({group, {}});
    }
    void add(std::function<void()> task) { items_.push_back({{}, std::move(task)}); }
    /// Precondition: it is not empty.
    item take() {
        assert(!empty());
        auto first = std::move(items_.front());
        items_.pop_front();
        queued_.erase(first.group);
        return first;
    }

    /// The group joins the queue at this time, instead of any that was planned before.
    /// `duration::max()` means never.
    void plan(group_id group, duration at) {
        if (auto const old = planned_.find(group); old != planned_.end()) {
            if (old->second == at) return;
            by_time_.erase({old->second, group});
            planned_.erase(old);
        }
        if (at == duration::max()) return;
        planned_.emplace(group, at);
        by_time_.emplace(at, group);
    }
    /// Adds the groups whose time has come.
    void add_due(duration now) {
        while (!by_time_.empty() && by_time_.begin()->first <= now) {
            auto const group = by_time_.begin()->second;
            plan(group, duration::max());
            add(group);
        }
    }

private:
    std::deque<item> items_;
    std::set<group_id> queued_;
    std::map<group_id, duration> planned_;
    std::set<std::pair<duration, group_id>> by_time_;
};

}  // namespace quorate::inline v1::hosting

#endif
