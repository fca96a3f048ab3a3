// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_FALLBACK_HPP
#define QUORATE_CORE_DETAIL_FALLBACK_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/core/detail/change.hpp>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/election.hpp>
#include <quorate/core/detail/fallback_order.hpp>
#include <quorate/core/detail/lease.hpp>
#include <quorate/core/detail/office.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/fallback_target.hpp>
#include <quorate/membership/detail/laws.hpp>
#include <quorate/message.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

/// Carries out a `fallback_order`. With sequential terms, election quorums meet each other, also
/// across a change, so any of them can commit (rule: election-quorums-commit). Its followers notice
/// only an ordinary election and an ordinary change.
namespace quorate::inline v1::core {

template <class Rules>
bool has_system(state<Rules> const& s, typename Rules::quorum const& system) {
    auto const& c = s.log.configuration()->value;
    return !c.target && !*c.current.sole_voter && c.current.quorum == system;
}

/// A node that cannot lead can still find out that the system is in effect already.
template <class Rules>
bool may_take_order(state<Rules> const& s, typename Rules::quorum const& system) {
    return s.may_campaign() || (s.number && s.may_ask() && has_system(s, system));
}

template <class Rules>
void advance_fallback(state<Rules>& s, effects& out);

/// See raft::fall_back().
template <class Rules>
[[gnu::cold]] failure order_fallback(state<Rules>& s, typename Rules::quorum const& system) {
    if (!Rules::terms::elections_must_meet) return membership::distinct_terms_refusal();
    if (s.fallback && s.fallback->at() != fallback_order<typename Rules::quorum>::phase::ended)
        return {errc::change_in_progress, "fall back: this node is falling back already; wait"};
    auto const* const newest = s.log.configuration();
    if (!newest) return {errc::no_configuration, "fall back: this node knows no members yet"};
    if (!may_take_order(s, system))
        return {errc::log_behind,
                "fall back: this node cannot lead, because it is a witness, has no vote or lacks "
                "entries; give the order to a voting server with the newest log"};
    if (auto bad = membership::check_electorate<typename Rules::terms>(
            "fall back", with_system(settled_half(newest->value), system)))
        return bad;
    auto const lease = s.voters.leases().second;
    s.fallback.reset();
    s.fallback.get_or_make(fallback_order{system, s.now, s.options, lease + lease_margin(lease)},
                           &advance_fallback<Rules>);
    return {};
}

template <class Rules>
bool has_answered(state<Rules> const& s, member_id who) {
    return who == s.self || s.fallback->answer_of(who).has_value();
}

template <class Rules>
[[gnu::cold]] fallback_facts gather_facts(state<Rules> const& s) {
    auto const& members = s.voters.members();
    auto const answers = [&](std::size_t at) { return has_answered(s, members[at]); };
    auto const& now = settled_half(s.log.configuration()->value);
    auto const next = with_system(now, s.fallback->system());
    bool suffice = next.decides_with([&](node_id id) {
        auto const* const m = next.find(id);
        return m && has_answered(s, m->who);
    });
    for (membership::member const& m : next.members)  // a new voter must catch up first
        suffice =
            suffice && (has_answered(s, m.who) || now.is_voter(m.who) || !next.is_voter(m.who));
    bool const is_stored = has_system(s, s.fallback->system());
    bool const could_commit = s.voters.commits(answers);
    bool const has_leader = follows_a_living_leader(s, {});
    return {.is_in_effect = is_stored && could_commit && s.voters_from <= s.commit && has_leader,
            .could_elect = s.voters.elects(answers),
            .could_commit = could_commit,
            .is_stored = is_stored,
            .suffice = suffice,
            .would_vote = s.voters.elects([&](std::size_t at) {
                return s.is_self(at) || s.fallback->answer_of(members[at]).value_or(false);
            }),
            .has_leader = has_leader};
}

/// The error of a step that refuses the order.
template <class Rules>
[[gnu::cold]] failure refusal_of(state<Rules> const& s, fallback_step step) {
    std::vector<node_id> ids;
    for (member_id const who : s.voters.members())
        if (has_answered(s, who)) ids.push_back(who.id);
    auto const refuse = [&](errc code, char const* problem) {
        return failure{code, codecs::concat({"fall back: the members ", membership::ids_text(ids),
                                             " answer, ", problem})};
    };
    switch (step) {
        case fallback_step::refuse_not_needed:
            return refuse(errc::quorum_in_reach,
                          "and they can commit; change the quorum system in the ordinary way");
        case fallback_step::refuse_no_election_quorum:
            return refuse(errc::no_election_quorum,
                          "but they are no election quorum; start more servers. The silent ones "
                          "may have fallen back, so recover the lost quorum only if they are known "
                          "to be stopped or destroyed. The report of a recovery names the logs to "
                          "compare, and says whether writes can be lost");
        case fallback_step::refuse_needs_silent_member:
            return refuse(errc::node_not_found,
                          "but the new system needs another one; choose a system of those members");
        case fallback_step::refuse_log_behind:
            return refuse(
                errc::log_behind,
                "but too few would vote for this node: another has a newer log, is repairing its "
                "log, or still has a leader; give the order to a server with the newest log");
        default: return refuse(errc::timed_out, "but they have elected no leader in time; retry");
    }
}

/// Asks every member for a pre-vote that belongs to no campaign. Servers of all releases answer it.
template <class Rules>
void ask_all_members(state<Rules>& s, effects& out) {
    for (member_id const who : s.voters.members()) {
        if (who == s.self) continue;
        auto m = request(s, who, messages::pre_vote{s.log.last_id(), 0, false});
        m.term = s.next_term();
        out.messages.push_back(std::move(m));
    }
}

/// Call with each message. Only an answer to `ask_all_members` shows that both directions work.
template <class Rules>
void note_fallback_answer(state<Rules>& s, message const& m) {
    auto const* const answer = std::get_if<messages::vote_reply>(&m.body);
    if (answer && answer->round == 0 && m.start == s.start && s.voters.position(m.from))
        s.fallback->note_answer(m.from, answer->granted);
}

template <class Rules>
[[gnu::cold]] void seek_election(state<Rules>& s, effects& out) {
    auto& order = *s.fallback;
    bool const may_go_on = may_take_order(s, order.system());
    auto const step =
        may_go_on ? order.decide(gather_facts(s), s.now) : fallback_step::refuse_log_behind;
    if (step == fallback_step::succeed) return end_fallback(s, {}, out);
    if (step != fallback_step::wait && step != fallback_step::campaign)
        return end_fallback(s, refusal_of(s, step), out);
    bool const is_due = order.take_question(s.now, s.options.heartbeat_interval);
    if (is_due) ask_all_members(s, out);
    if (step == fallback_step::wait || !is_due) return;
    // A leader campaigns anew too, so that no write of its old term is acknowledged in the new way.
    if (std::holds_alternative<leader>(s.office)) become_follower(s, {}, out);
    order.begin_campaign();
    // A slow network or disk must not make it throw a campaign away. The election timer retries.
    auto const* const c = std::get_if<candidate>(&s.office);
    bool const was_refused =
        c && c->pre && std::ranges::count(c->answers, candidate::answer::refused) != 0;
    if ((!c || c->is_restart || was_refused) && !s.disk && !follows_a_living_leader(s, {}))
        start_pre_vote(s, false, out);
    else if (c && c->pre) count_vote(s, s.self, candidate::answer::granted, out);
}

/// Ends a change that the log has, and then makes an ordinary one to the wanted system.
template <class Rules>
[[gnu::cold]] void lead_to_system(state<Rules>& s, leader& l, effects& out) {
    auto& order = *s.fallback;
    bool const is_settled = std::max(l.blank, s.voters_from) <= s.commit;
    if (is_settled && has_system(s, s.fallback->system())) return end_fallback(s, {}, out);
    if (order.has_expired(s.now))
        return end_fallback(s,
                            {errc::outcome_unknown,
                             "fall back: the change has not ended in time, but a later leader may "
                             "finish it; check the members, and repeat the order"},
                            out);
    if (!is_settled) return;
    auto const& c = s.log.configuration()->value;
    if (c.target && !c.joint && !order.has_begun_change()) return give_up_change(s, out);
    if (c.target) return;  // go_on_with_change appends its steps
    if (order.has_begun_change())
        return end_fallback(s,
                            {errc::catch_up_failed,
                             "fall back: a new voter has not caught up, so the new system is not "
                             "in effect; choose one without that voter"},
                            out);
    auto bad = begin_change(s, l, with_system(c.current, order.system()), {}, out);
    l.change_asked = false;  // the order reports the end
    if (!bad) order.begin_change();
    else if (bad.code != errc::leader_not_ready) end_fallback(s, std::move(bad), out);
}

/// Call at the deadline of an order, and at the end of each batch of its leader.
template <class Rules>
[[gnu::cold]] void advance_fallback(state<Rules>& s, effects& out) {
    if (s.fallback->is_pending()) seek_election(s, out);
    else if (s.is_falling_back()) lead_to_system(s, std::get<leader>(s.office), out);
}

}  // namespace quorate::inline v1::core

#endif
