// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_OFFICE_HPP
#define QUORATE_NODE_OFFICE_HPP

#include <quorate/node/status.hpp>
#include <quorate/node/until.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1 {

/// A time in which a node led, as `node::async_lead` gives it. No program can know that it leads
/// *now*: another node may have been elected since it looked. But it can bind what it does to its
/// office (doc/leader_work.md):
///
/// - A command that names `term` is refused by a machine that compares it with the term of the
///   command's own entry (placing_machine). It was forwarded to a later leader otherwise.
/// - Whoever else is told `fence` refuses one whose index is lower than another that it has seen.
///   A restored or recovered cluster has another UUID, and continues at higher indexes and terms.
struct office {
    quorate::term term;
    log_position fence;
    friend bool operator==(office const&, office const&) = default;
};

namespace until {

/// This node leads, and has applied all that was committed before. `leading` holds sooner: a job
/// that an earlier leader has done, and that is not applied here yet, would be done again
/// (rule: office-begins-with-all-applied). It does not hold while the cluster is pending.
inline constexpr condition in_office{[](node_status const& s, std::uint64_t) {
                                         return s.is_leader() && s.office_began && !s.pending &&
                                                !s.quarantined;
                                     },
                                     0, false};
/// The office is over, as soon as this node knows it: it need not know who leads next.
constexpr condition over(office const& o) {
    return {[](node_status const& s, std::uint64_t term) {
                return !s.is_leader() || s.term.value != term;
            },
            o.term.value, false};
}

}  // namespace until

}  // namespace quorate::inline v1

#endif
