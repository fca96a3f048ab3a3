// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_HOST_REPLICAS_HPP
#define QUORATE_CATALOGING_DETAIL_HOST_REPLICAS_HPP

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/hosting/detail/replica_set.hpp>
#include <quorate/hosting/detail/thread_team.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::cataloging {

/// The replicas of a host: one set for each of its threads. The catalog runs on the first thread,
/// and uses another thread's set only during a `pause` (rule: catalog-pauses-the-threads).
template <class Policies>
class host_replicas {
public:
    using set_type = hosting::replica_set<Policies>;

    /// The other functions need the sets of all threads.
    void add(std::shared_ptr<set_type> set) {
        auto const thread = set->host().options.thread;
        team_ = thread.team;
        sets_.resize(thread.count);
        sets_[thread.index] = std::move(set);
    }
    void clear() { sets_.clear(); }

    /// Null with one thread.
    hosting::thread_team* team() const { return team_; }
    hosting::paused_threads pause() const { return hosting::paused_threads{team_}; }

    std::vector<std::shared_ptr<set_type>> const& all() const { return sets_; }
    set_type& first() const { return *sets_.front(); }
    std::uint32_t thread_of(group_id group) const {
        return hosting::thread_of(group, static_cast<std::uint32_t>(sets_.size()));
    }
    set_type& of(group_id group) const { return *sets_[thread_of(group)]; }
    auto view_of(group_id group) const { return of(group).view_of(group); }
    auto image_of(group_id group) const { return of(group).host().log->image_of(group); }

    std::vector<group_id> groups() const {
        return collect([](auto const& host) { return host.log->groups(); });
    }
    /// See `links::take_active`.
    std::vector<group_id> take_active() const {
        return collect([](auto const& host) { return host.over->take_active(); });
    }
    /// `shared_log::when_durable` for all logs. `done` runs on the first thread.
    void when_durable(std::function<void(failure)> done) const {
        if constexpr (hosting::allows_threads<Policies>)
            if (team_) return when_all_durable(std::move(done));
        first().host().log->when_durable(std::move(done));
    }

private:
    template <class F>
    std::vector<group_id> collect(F groups_of) const {
        std::vector<group_id> found;
        for (auto const& set : sets_)
            for (auto const group : groups_of(set->host())) found.push_back(group);
        return found;
    }
    void when_all_durable(std::function<void(failure)> done) const {
        auto const count = std::make_shared<std::function<void(failure const&)>>(
            [left = sets_.size(), result = failure{},
             done = std::move(done)](failure const& bad) mutable {
                if (bad) result = bad;
                if (--left == 0) std::exchange(done, {})(result);
            });
        for (auto const& set : sets_)
            set->host().log->when_durable([to = team_, count](failure const& bad) {
                to->post(0, [count, bad] { (*count)(bad); });
            });
    }

    std::vector<std::shared_ptr<set_type>> sets_;
    hosting::thread_team* team_ = nullptr;
};

}  // namespace quorate::inline v1::cataloging

#endif
