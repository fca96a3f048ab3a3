// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_FALLBACK_LAW_HPP
#define QUORATE_SIM_DETAIL_FALLBACK_LAW_HPP

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/shadow.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// The one exception to O5 and O9: which entries an election quorum may commit
/// (rule: only-an-order-falls-back). It knows only the operator's calls and the logs.
class fallback_law {
public:
    struct order {
        shared_bytes system;  ///< encoded
        /// The encoded system of an encoded configuration; empty if that is a step of a change.
        shared_bytes (*system_of)(bytes_view configuration);
    };

    /// An operator has ordered this node to fall back.
    void on_order(std::size_t node, order what) { orders_.insert_or_assign(node, std::move(what)); }
    bool has_order(std::size_t node) const { return orders_.contains(node); }
    /// The call has completed, or the process has ended, when the node's log had `entries`.
    void on_order_ended(std::size_t node, std::size_t entries) {
        orders_.erase(node);
        limit(node, entries);
    }
    /// The node has appended the first entry of its term.
    void on_elected(std::size_t node, log_id first) {
        if (has_order(node)) permissions_.push_back({node, first, std::nullopt});
    }
    /// The node has appended this configuration as a leader.
    void on_configuration(std::size_t node, log_index at, bytes_view configuration) {
        if (!has_order(node)) return;
        order const& o = orders_.at(node);
        auto const system = o.system_of(configuration);
        if (std::ranges::equal(system.view(), o.system.view())) limit(node, at.value);
    }

    /// Whether the entry at `index` of this log may count as committed without a commit quorum.
    /// `is_on_election_quorum(i)` tells whether an election quorum stores entry i.
    template <class Stored>
    bool allows(std::vector<stamp> const& log, std::size_t index,
                Stored is_on_election_quorum) const {
        return std::ranges::any_of(permissions_, [&](permission const& p) {
            auto const counted = std::max<std::size_t>(index, p.first.index.value);
            return covers(p, log, counted) && is_on_election_quorum(counted);
        });
    }

private:
    struct permission {
        std::size_t node;
        log_id first;
        std::optional<std::size_t> last;  ///< none while the leader may append more steps
    };

    void limit(std::size_t node, std::size_t last) {
        for (permission& p : permissions_)
            if (p.node == node && !p.last) p.last = last;
    }
    /// The entries from the leader's first one up to `index` are its own, and have no command.
    static bool covers(permission const& p, std::vector<stamp> const& log, std::size_t index) {
        if (log.size() < index || p.last.value_or(index) < index) return false;
        for (std::size_t i = p.first.index.value; i <= index; ++i)
            if (log[i - 1].term != p.first.term || log[i - 1].command != 0) return false;
        return true;
    }

    std::map<std::size_t, order> orders_;  ///< by node
    std::vector<permission> permissions_;
};

}  // namespace quorate::inline v1::sim

#endif
