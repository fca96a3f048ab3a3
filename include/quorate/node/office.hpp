// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_OFFICE_HPP
#define QUORATE_NODE_OFFICE_HPP

#include <quorate/node/status.hpp>
#include <quorate/node/until.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1 {

/// One period of a node's leadership, with its term and a fencing token. `node::async_lead` returns
/// it. A program cannot know that its node is still the leader, because another may have been
/// elected since. But it can tie its work to one period (doc/applications.md):
///
/// - Store `term` in a command, and let the state machine compare it with the term of the command's
///   own entry (placing_machine). They differ if it was forwarded to a later leader.
/// - Pass `fence` to an external system, which must reject a fence with a lower index than another
///   that it has seen. A restored or recovered cluster has another UUID, and continues at higher
///   indexes and terms.
struct office {
    quorate::term term;
    log_position fence;
    friend bool operator==(office const&, office const&) = default;
};

namespace until {

/// The condition that this node is the leader and has applied all entries that were committed
/// before its term. `leading` holds sooner, but then a job that an earlier leader has done may not
/// be applied here yet, and would be done again (rule: office-begins-with-all-applied). It does not
/// hold while the cluster is pending, or this node is in quarantine.
inline constexpr condition in_office{[](node_status const& s, std::uint64_t) {
                                         return s.is_leader() && s.office_began && !s.pending &&
                                                !s.quarantined;
                                     },
                                     0, false};
/// Returns the condition that a period of leadership has ended. It holds as soon as this node knows
/// that, even if it does not know the next leader.
constexpr condition over(office const& o) {
    return {[](node_status const& s, std::uint64_t term) {
                return !s.is_leader() || s.term.value != term;
            },
            o.term.value, false};
}

}  // namespace until

}  // namespace quorate::inline v1

#endif
