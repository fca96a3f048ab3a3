// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_RULE_GUARD_HPP
#define QUORATE_CORE_DETAIL_RULE_GUARD_HPP

#include <quorate/core/detail/effects.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/types.hpp>

/// When a node checks the systems of its newest configuration (rule: rules-keep-their-answers).
namespace quorate::inline v1::driver {

/// Whether a follower can come to decide by `c`. A new member also receives configurations that
/// were replaced long ago, perhaps for being wrong, and must get past them.
template <class Quorum>
bool may_decide_by(membership::configuration<Quorum> const& c, member_id self) {
    return c.is_member(self) && !is_witness(self.store);
}

/// Checks the core after one input. If this fails, the input's effects must not be carried out.
template <term_policy Terms, class Raft>
failure check_rules_after(core::effects const& effects, Raft const& raft) {
    if (!effects.configuration_changed && !effects.office_changed) return {};
    auto const* const c = raft.configuration();
    // A node that has been removed still campaigns until its removal is committed.
    if (!c || (raft.current_role() == role::follower && !may_decide_by(*c, raft.self()))) return {};
    return membership::check_rules<Terms>(*c);
}

}  // namespace quorate::inline v1::driver

#endif
