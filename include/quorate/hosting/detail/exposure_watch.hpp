// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_EXPOSURE_WATCH_HPP
#define QUORATE_HOSTING_DETAIL_EXPOSURE_WATCH_HPP

#include <chrono>
#include <cstddef>
#include <optional>
#include <quorate/observer.hpp>
#include <quorate/time.hpp>
#include <utility>

namespace quorate::inline v1::hosting {

/// Adds up how long the groups that a host leads are exposed, and decides when the host logs that.
/// One lost server exposes thousands of groups, so there is one notice for all of them. Pure.
class exposure_watch {
public:
    /// A change is reported once it has lasted for `delay`: an election exposes a group briefly.
    explicit exposure_watch(duration delay) : delay_{delay} {}

    /// The sum over all groups. In nanoseconds, 100,000 groups would overflow it in a day.
    std::chrono::milliseconds total() const { return total_; }
    /// Whether the last notice said that groups are exposed.
    bool is_reported() const { return is_reported_; }

    /// `groups` are exposed at `now`. Returns the notice that is due, if any.
    std::optional<events::notice> step(std::size_t groups, instant now) {
        using std::chrono::milliseconds;
        auto const passed = std::chrono::floor<milliseconds>(now - stepped_at_);
        stepped_at_ += passed;
        total_ += passed * static_cast<milliseconds::rep>(groups_);
        bool const is_exposed = groups != 0;
        if ((std::exchange(groups_, groups) != 0) != is_exposed) changed_at_ = now;
        if (is_exposed == is_reported_ || now - changed_at_ < delay_) return std::nullopt;
        is_reported_ = is_exposed;
        if (!is_exposed)
            return events::notice{"no group that this host leads is exposed any more",
                                  events::severity::info};
        return events::notice{
            "groups that this host leads are exposed: they need a witness to commit, so new writes "
            "are on fewer disks; bring the other servers back, and do not restart this host"};
    }

private:
    duration delay_;
    std::chrono::milliseconds total_{};
    instant stepped_at_{};
    instant changed_at_{};    ///< when `groups_` last left or reached zero
    std::size_t groups_ = 0;  ///< exposed at the last step
    bool is_reported_ = false;
};

}  // namespace quorate::inline v1::hosting

#endif
