// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_INVARIANTS_HPP
#define QUORATE_CORE_DETAIL_INVARIANTS_HPP

#include <cassert>
#include <cstddef>
#include <exception>
#include <quorate/core/detail/read_index.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/types.hpp>
#include <variant>

/// What is true of a core between two inputs, whatever its peers send. A failed assertion is
/// therefore a bug in the core or in its driver. With NDEBUG nothing is checked.
namespace quorate::inline v1::core {

template <class Rules>
void assert_leader_invariants([[maybe_unused]] state<Rules> const& s,
                              [[maybe_unused]] leader const& l) {
#ifndef NDEBUG
    auto const last = s.log.last_index();
    assert(s.ballot.voted_for == s.self);
    assert(l.blank <= last && s.log.last_id().term == s.ballot.term);
    assert(l.peers.size() == s.voters.members().size());
    assert(!is_witness(s.self.store) && static_cast<bool>(l.leaning) == s.voters.has_witness());
    for (std::size_t at = 0; at < l.peers.size(); ++at) {
        auto const& p = l.peers[at];
        assert(p.match <= last);
        assert(p.match < p.next || s.is_self(at));  // the leader sends nothing to itself
        assert(p.next <= next(last));
        assert(p.round <= l.round);
        assert(p.probe_from <= p.number + 1);
        assert(p.mode == peer_mode::replicate || p.inflight.bytes() == 0);
    }
    // If a gate is closed, the commit value is at most its floor: no commit quorum exceeds that.
    auto const is_sound = [&](quorum_gate const& gate, auto value_of) {
        return gate.is_open ||
               !s.voters.commits([&](std::size_t at) { return gate.floor < value_of(at); });
    };
    assert(is_sound(l.match_gate, [&](std::size_t at) { return l.peers[at].match.value; }));
    assert(is_sound(l.round_gate, answered_rounds(s, l)));
#endif
}

/// Takes constant time. A leader adds constant time for each member, and two quorum checks.
template <class Rules>
void assert_invariants([[maybe_unused]] state<Rules> const& s) {
#ifndef NDEBUG
    auto const base = s.log.base().index;
    auto const last = s.log.last_index();
    auto const snapshot = s.snapshot.at.index;
    assert(base <= s.commit && s.commit <= last);
    assert(s.applied <= s.commit);
    assert(s.stored.last <= last && s.stored.next.last <= last);
    assert(!snapshot || (base <= snapshot && snapshot <= s.commit));
    assert(s.voters_from == s.configuration_id().index && s.voters_from <= last);
    assert(s.disk.has_value() != s.ledger.all_durable());
    assert(!s.is_falling_back() || (std::holds_alternative<leader>(s.office) && !s.transfer));
    if (auto const* l = std::get_if<leader>(&s.office)) assert_leader_invariants(s, *l);
    else if (auto const* c = std::get_if<candidate>(&s.office))
        assert(c->answers.size() == s.voters.members().size());
#endif
}

/// Lives as long as the core handles one input, and checks the state afterwards. Its members do not
/// depend on NDEBUG, so that files compiled with and without it can be linked together.
template <class Rules>
class checked_step {
public:
    explicit checked_step(state<Rules> const& s)
        : s_{s}, term_before_{s.ballot.term}, commit_before_{s.commit} {}
    checked_step(checked_step const&) = delete;
    checked_step& operator=(checked_step const&) = delete;

    ~checked_step() {
#ifndef NDEBUG
        if (std::uncaught_exceptions() != 0) return;  // the step was left unfinished
        assert(term_before_ <= s_.ballot.term);
        assert(commit_before_ <= s_.commit);
        assert_invariants(s_);
#endif
    }

private:
    state<Rules> const& s_;
    term term_before_;
    log_index commit_before_;
};

}  // namespace quorate::inline v1::core

#endif
