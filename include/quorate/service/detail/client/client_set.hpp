// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_CLIENT_SET_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_CLIENT_SET_HPP

#include <cstdint>
#include <memory>
#include <quorate/service/detail/client/call_table.hpp>
#include <quorate/service/detail/client/client_state.hpp>
#include <quorate/service/detail/client/slot_table.hpp>
#include <quorate/service/detail/client/wake_time.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <set>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Owns a client and those of its groups, and knows which of them need attention: those that have
/// had an event, and the active ones whose time has come. It never looks at the others, so their
/// number does not matter. Pure; not thread-safe.
class client_set {
public:
    explicit client_set(client_commons& commons)
        : commons_{commons},
          parent_{std::make_unique<member>(commons, parent_client, group_id{})} {}

    client_state& parent() const { return parent_->state; }
    client_state const& at(client_handle h) const {
        return h == parent_client ? parent() : groups_.at(h)->state;
    }
    /// Null if it was removed.
    client_state* find(client_handle h) {
        auto* const m = member_of(h);
        return m ? &m->state : nullptr;
    }
    /// Whether a group's client has calls or is closing, as of the last time that it was served.
    bool has_active_groups() const { return !timers_.empty(); }

    client_handle add(group_id group) {
        auto const h = groups_.add(all_);
        groups_.at(h) = std::make_unique<member>(commons_, h, group);
        return h;
    }
    /// Removes a group's client once it is closed. True if that was possible at once.
    bool release(client_handle h) {
        auto& m = *member_of(h);
        m.is_released = true;
        auto const& calls = m.state.calls();
        bool const has_no_work = m.state.is_closed() || (!calls.session() && !calls.has_requests());
        if (m.is_due || m.is_timed || calls.account().calls.size != 0 || !has_no_work) return false;
        return remove(h), true;
    }
    /// Call it when the results of its calls have been taken.
    void remove_if_released(client_handle h) {
        if (auto const* const m = member_of(h); m && m->is_released) remove(h);
    }

    /// It has had an event, and will be served.
    void mark(client_handle h) {
        auto* const m = h == parent_client ? nullptr : member_of(h);
        if (m && !std::exchange(m->is_due, true)) due_.push_back(h);
    }
    /// Calls `f(state)` for each group's client, and marks it.
    template <class F>
    void for_each_group(F f) {
        groups_.for_each(all_, [&](client_handle h, auto const& m) { f(m->state), mark(h); });
    }
    /// Likewise for the active ones.
    template <class F>
    void for_each_active(F f) {
        for (auto const& [at, h] : timers_) f(*find(h)), mark(h);
    }

    /// Marks the active clients whose timers expire at this time or earlier.
    void mark_until(instant at) {
        for (auto t = timers_.begin(); t != timers_.end() && t->first <= at; ++t) mark(t->second);
    }
    /// Serves one group's client, and appends it to `closed` if it is closed.
    void serve(client_handle h, instant now, std::vector<client_handle>& closed) {
        auto& m = *member_of(h);
        wake_time time{now};
        m.state.serve(time);
        set_timer(m, time.next());
        if (m.state.is_closed()) closed.push_back(h);
    }
    /// Likewise for all that are marked.
    void serve_marked(instant now, std::vector<client_handle>& closed) {
        for (auto const h : due_) {
            member_of(h)->is_due = false;
            serve(h, now, closed);
        }
        due_.clear();
    }
    instant next_time() const { return timers_.empty() ? instant::max() : timers_.begin()->first; }

private:
    using timer_set = std::set<std::pair<instant, client_handle>>;
    struct member {
        member(client_commons& commons, client_handle h, group_id group)
            : state{commons, h, group} {}

        client_state state;
        timer_set::iterator timer{};
        timer_set::node_type spare_timer{};  ///< so that the next call allocates none
        bool is_timed = false;
        bool is_due = false;
        bool is_released = false;
    };

    member* member_of(client_handle h) {
        if (h == parent_client) return parent_.get();
        auto* const m = groups_.find(h);
        return m ? m->get() : nullptr;
    }
    void remove(client_handle h) {
        groups_.at(h).reset();
        groups_.remove(all_, h);
    }
    void set_timer(member& m, instant at) {
        bool const is_active = m.state.is_active();
        if (m.is_timed && is_active && m.timer->first == at) return;
        if (std::exchange(m.is_timed, is_active)) m.spare_timer = timers_.extract(m.timer);
        if (!is_active) return;
        if (m.spare_timer.empty())
            return void(m.timer = timers_.emplace(at, m.state.handle()).first);
        m.spare_timer.value().first = at;
        m.timer = timers_.insert(std::move(m.spare_timer)).position;
    }

    client_commons& commons_;
    std::unique_ptr<member> parent_;
    slot_table<std::unique_ptr<member>> groups_;
    slot_list all_;
    std::vector<client_handle> due_;
    timer_set timers_;  ///< one for each active client of a group
};

}  // namespace quorate::inline v1::service

#endif
