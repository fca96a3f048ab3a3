// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_APPLY_LAG_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_APPLY_LAG_HPP

#include <algorithm>
#include <optional>
#include <quorate/time.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::driver {

/// Decides whether a node is far behind in applying (node_status::behind). It measures time and not
/// entries, because a healthy node under high load always has many entries to apply.
///
/// It works in rounds: a round ends when the node has applied what was committed when the round
/// began. The node is late from its start, and when a round exceeds the limit, until a round ends
/// within the limit.
class apply_lag {
public:
    explicit apply_lag(duration limit) : limit_{limit} {}

    /// The commit index of a leader. It may lie beyond this node's log.
    void on_leader_commit(log_index commit) { leader_commit_ = commit; }

    /// Takes this node's own indexes, and returns whether it is far behind.
    bool update(log_index applied, log_index commit, instant now) {
        if (!leader_commit_) return applied < commit;
        auto const committed = std::max(commit, *leader_commit_);
        if (committed <= applied) {
            goal_ = {};
            is_late_ = false;
        } else if (goal_ <= applied) {
            if (goal_) is_late_ = limit_ <= now - began_;
            goal_ = committed;
            began_ = now;
        } else if (limit_ <= now - began_) {
            is_late_ = true;
        }
        return is_late_;
    }
    /// When `update` changes its answer if nothing more is applied; instant::max() if never.
    instant deadline() const { return goal_ && !is_late_ ? began_ + limit_ : instant::max(); }

private:
    duration limit_;
    std::optional<log_index> leader_commit_;
    log_index goal_;   ///< of the current round; none between rounds
    instant began_{};  ///< the current round
    bool is_late_ = true;
};

}  // namespace quorate::inline v1::driver

#endif
