// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_ELECTION_HPP
#define QUORATE_CORE_DETAIL_ELECTION_HPP

#include <cstdint>
#include <optional>
#include <quorate/core/detail/failover.hpp>
#include <quorate/core/detail/office.hpp>
#include <quorate/core/detail/restart.hpp>
#include <quorate/core/detail/state.hpp>
#include <utility>

/// Elections (Raft 5.2, 5.4.1) with pre-vote (thesis 9.6). A voter answers whatever its own
/// configuration says of itself or of the candidate, since that configuration may be out of date.
/// If it refused, a candidate that needs its vote could never be elected
/// (rule: voters-answer-anyone; Z33).
namespace quorate::inline v1::core {

/// Asks each other voter of the newest configuration that has not answered in this campaign. A
/// request or its answer may be lost, so this is repeated as often as a leader sends heartbeats
/// (Raft 5.5). Otherwise one lost message would cost an election timeout. The campaign itself lasts
/// as long as before. During a failover it asks all voters again, and sooner: one that refused may
/// have noticed the loss since, and one that agreed may support a rival by now.
template <class Rules>
void ask_for_votes(state<Rules>& s, candidate& c, effects& out) {
    bool const is_early = is_failing_over(s);
    auto const pause = s.options.heartbeat_interval / (c.is_restart ? 8 : 1);
    c.ask_at = is_early ? early_retry_at(s) : s.now + std::max(pause, duration{1});
    for (std::size_t at = 0; at < s.voters.members().size(); ++at) {
        bool const answered = !is_early && c.answers[at] != candidate::answer::none;
        if (!s.voters.is_voter(at) || s.is_self(at) || answered) continue;
        auto const who = s.voters.members()[at];
        auto const last = s.log.last_id();
        auto m = c.pre ? request(s, who, messages::pre_vote{last, s.campaigns, c.transfer})
                       : request(s, who, messages::vote{last, s.campaigns, c.transfer});
        m.term = c.wanted;
        out.messages.push_back(std::move(m));
    }
}

template <class Rules>
void count_vote(state<Rules>& s, member_id voter, candidate::answer answer, effects& out);

/// Begins a pre-vote or a vote. From now on no answer to an earlier one counts.
template <class Rules>
void begin_campaign(state<Rules>& s, candidate c, effects& out) {
    c.answers.resize(s.voters.members().size());
    s.office = std::move(c);
    ++s.campaigns;
    out.office_changed = true;
    reset_election_timer(s);
    ask_for_votes(s, std::get<candidate>(s.office), out);
}

/// Asks the voters whether they would vote for this node in its next term. Asking changes nothing
/// anywhere, so a node that was cut off does not drag the others through terms
/// (rule: pre-vote-first). `transfer`: the leader that this node follows wants to know, and this
/// node goes on following it.
template <class Rules>
void start_pre_vote(state<Rules>& s, bool transfer, effects& out) {
    auto const* followed = transfer ? s.following() : nullptr;
    auto const follows = followed ? std::optional{*followed} : std::nullopt;
    if (!follows) fail_asked_reads(s, out);
    begin_campaign(s,
                   {.pre = true,
                    .wanted = s.number ? s.next_term() : s.ballot.term,
                    .follows = follows,
                    .transfer = follows.has_value(),
                    .answers = {}},
                   out);
    count_vote(s, s.self, candidate::answer::granted, out);
}

/// See restart.hpp. The election timer keeps running, in case that a voter does not come back.
template <class Rules>
void start_restart_vote(state<Rules>& s, effects& out) {
    s.restart_vote_at.reset();
    if (s.disk || !s.may_campaign()) return;
    auto const election_at = s.election_at;
    begin_campaign(s, {.wanted = s.next_term(), .follows = {}, .is_restart = true, .answers = {}},
                   out);
    s.election_at = election_at;
    count_vote(s, s.self, candidate::answer::granted, out);
}

/// Campaigns in this node's next term. It asks for votes at once, so that all disks write at the
/// same time. It takes office when its own vote is durable, see candidate::stored. `transfer`: this
/// node's leader wants it.
template <class Rules>
void start_vote(state<Rules>& s, bool transfer, effects& out) {
    s.ballot = {s.next_term(), s.self};
    ask_save_ballot(s, out);
    fail_asked_reads(s, out);
    begin_campaign(
        s,
        {.pre = false, .wanted = s.ballot.term, .follows = {}, .transfer = transfer, .answers = {}},
        out);
    messages::vote_reply const own{s.ballot.term, s.campaigns, false, true, {}};
    promise(s, message{s.self, s.self, s.ballot.term, s.start, own}, out);
}

/// Does the leader of this node agree to the campaign? If the leader wanted the pre-vote, it must
/// answer yes like the others, since it may have given the transfer up meanwhile. A campaign would
/// then depose a leader that works (rule: preferred-asks-first).
template <class Rules>
bool its_leader_agrees(state<Rules> const& s, candidate const& c) {
    if (!c.follows) return true;
    auto const at = s.voters.position(c.follows->leader);
    return at && c.answers[*at] == candidate::answer::granted;
}

/// Notes the answer of a voter. With enough of them, a pre-candidate campaigns, and a candidate
/// takes office.
template <class Rules>
void count_vote(state<Rules>& s, member_id voter, candidate::answer answer, effects& out) {
    auto& c = std::get<candidate>(s.office);
    auto const at = s.voters.position(voter);
    // Only pairs of the configuration count, this node's own included
    // (rule: only-members-count; Z34, Z56).
    if (at) c.answers[*at] = answer;
    bool const elected =
        s.voters.elects([&](std::size_t i) { return c.answers[i] == candidate::answer::granted; });
    if (!elected || (c.is_restart && !have_all_granted(s, c))) return;
    if (!c.pre) {
        if (c.stored) become_leader(s, out);
        return;
    }
    // Where a commit quorum is larger than an election quorum, a node can be elected with no commit
    // quorum in reach. It could then commit nothing, yet its followers would stick to it
    // (rule: commit-quorum-in-reach).
    bool const could_commit =
        s.voters.commits([&](std::size_t i) { return c.answers[i] != candidate::answer::none; });
    if ((could_commit || s.campaigns_to_fall_back()) && s.may_campaign() && its_leader_agrees(s, c))
        start_vote(s, c.follows.has_value(), out);
}

/// Does the leader want `asker` to campaign? The leader knows whom it asked; another voter believes
/// what the asker's request says.
template <class Rules>
bool leader_wants(state<Rules> const& s, member_id asker) {
    bool const leads = std::holds_alternative<leader>(s.office);
    return !leads || (s.transfer && s.transfer->target == asker);
}

/// Was the leader of this node heard of within the last election timeout?
template <class Rules>
bool hears_its_leader(state<Rules> const& s, follower const& f) {
    return f.heard && s.now < *f.heard + s.options.election_timeout;
}

/// The election timer ran out. A node that may ask begins a pre-vote. While its disk is at
/// work it waits, since its vote could not leave (rule: no-campaign-during-a-sync).
template <class Rules>
void on_election_timer(state<Rules>& s, effects& out) {
    auto const* c = std::get_if<candidate>(&s.office);
    if (s.restart_vote_at && s.now < s.election_at) {
        start_restart_vote(s, out);
    } else if (c && c->follows && hears_its_leader(s, *c->follows)) {
        stop_asking(s, out);  // the pre-vote that its leader wanted got no quorum
    } else if (c && s.disk) {
        reset_election_timer(s);
    } else if (!s.may_ask() || s.disk) {
        become_follower(s, {}, out);  // it only waits, and knows no leader any more
    } else {
        start_pre_vote(s, false, out);
    }
}

/// Does this node know a living leader other than `asker`: itself, or one that it hears? Then
/// nobody needs an election, and a vote would only depose that leader (rule: pre-vote-first; Z30).
/// The leader that this node follows may ask itself, if it wants to be elected again
/// (rule: transfer-passes-stickiness; Z32).
template <class Rules>
bool follows_a_living_leader(state<Rules> const& s, member_id asker) {
    if (std::holds_alternative<leader>(s.office)) return true;
    auto const* f = s.following();
    return f && f->leader && f->leader != asker && hears_its_leader(s, *f);
}

/// Is a log that ends with `last` at least as new as this one (Raft 5.4.1)? The term decides first,
/// then the index, and both are compared as one pair. Compared one by one, two nodes could refuse
/// each other for ever (rule: newest-log-wins; Z29).
template <class Rules>
bool is_up_to_date(state<Rules> const& s, log_id last) {
    return s.log.last_id() <= last;
}

/// Is this node's vote in the current term still free, or given to `asker` already? A second vote
/// in one term could elect a second leader (rule: vote-once-per-term).
template <class Rules>
bool may_vote_for(state<Rules> const& s, member_id asker) {
    return !s.ballot.voted_for || s.ballot.voted_for == asker;
}

/// Whether this node leads, or hears its leader and has all that it knows to be committed. A
/// follower with a full disk may get only heartbeats, which do not show what it lacks.
template <class Rules>
bool knows_present_members(state<Rules> const& s) {
    if (s.log.term_at(s.commit) != s.ballot.term) return false;
    if (std::holds_alternative<leader>(s.office)) return true;
    auto const* const f = s.following();
    return f && hears_its_leader(s, *f) && s.leaders_commit <= s.commit && !s.is_full;
}

/// The last committed entry, if the newest configuration is committed and `asker` is no member of
/// it. Who was removed hears it only by asking, and would ask for ever
/// (rule: removed-node-is-told; Z75).
template <class Rules>
log_id removal_of(state<Rules> const& s, member_id asker) {
    bool const knows = s.voters_from && s.voters_from <= s.commit && knows_present_members(s);
    return knows && !s.voters.position(asker) ? log_id{s.ballot.term, s.commit} : log_id{};
}

/// Answers whether this node would vote for the asker. The term and the vote do not change.
template <class Rules>
void on(state<Rules>& s, message const& m, messages::pre_vote const& ask, effects& out) {
    bool const term_fits =
        s.ballot.term < m.term || (m.term == s.ballot.term && may_vote_for(s, m.from));
    bool const wanted = ask.transfer && leader_wants(s, m.from);
    bool const content = !wanted && follows_a_living_leader(s, m.from);
    bool const may_win = term_fits && is_up_to_date(s, ask.last) && !content && !s.is_repairing();
    bool const granted = may_win && support_pre_vote(s, m.from, ask.last, out);
    if (granted) yield_restart_vote(s, m.from, ask.last, out);
    out.messages.push_back(reply(
        s, m,
        messages::vote_reply{s.ballot.term, ask.round, true, granted, removal_of(s, m.from)}));
}

/// Votes for the candidate or refuses. A node whose log has lost entries refuses: it would elect a
/// leader that lacks them, too (rule: lost-log-has-no-vote). The vote leaves when it is durable;
/// otherwise a crash could let this node vote twice in the term (rule: promise-after-durable; Z04).
template <class Rules>
void on(state<Rules>& s, message const& m, messages::vote const& ask, effects& out) {
    bool const sticky = !ask.transfer && follows_a_living_leader(s, m.from);
    if (s.ballot.term < m.term && !sticky) adopt_term(s, m.term, out);
    bool const granted = m.term == s.ballot.term && !sticky && may_vote_for(s, m.from) &&
                         is_up_to_date(s, ask.last) && !s.is_repairing();
    messages::vote_reply const answer{s.ballot.term, ask.round, false, granted,
                                      removal_of(s, m.from)};
    if (!granted) {
        out.messages.push_back(reply(s, m, answer));  // a refusal promises nothing
        return;
    }
    // Asked again, it only says again what it has promised. If its timer began anew each time, a
    // candidate that does not hear the answer would keep it from campaigning itself.
    if (!s.ballot.voted_for) {
        s.ballot.voted_for = m.from;
        ask_save_ballot(s, out);
        // The vote ends this node's own pre-vote.
        if (!std::holds_alternative<follower>(s.office)) become_follower(s, {}, out);
        reset_election_timer(s);
    }
    promise(s, reply(s, m, answer), out);
}

/// Does this answer belong to what is asked now? An answer to another start of this node, another
/// campaign or the other kind of request is not counted. Otherwise votes for an earlier campaign
/// could elect this node (rule: answer-names-its-request; Z28).
template <class Rules>
bool answers_this_campaign(state<Rules> const& s, candidate const& c, message const& m,
                           messages::vote_reply const& answer) {
    return m.start == s.start && answer.round == s.campaigns && m.term == c.wanted &&
           answer.pre == c.pre;
}

template <class Rules>
void on(state<Rules>& s, message const& m, messages::vote_reply const& answer, effects& out) {
    auto* c = std::get_if<candidate>(&s.office);
    bool const is_current = c && answers_this_campaign(s, *c, m, answer);
    if (is_current) s.removed = std::max(s.removed, answer.removed);
    // A later campaign of this node must be in a term that others can still enter
    // (rule: higher-term-is-learnt).
    if (!answer.granted && s.ballot.term < answer.voter_term)
        return adopt_term(s, answer.voter_term, out);
    if (!is_current) return;
    if (s.is_removed()) return become_follower(s, {}, out);
    if (m.from == s.self) c->stored = true;
    count_vote(s, m.from, answer.granted ? candidate::answer::granted : candidate::answer::refused,
               out);
}

}  // namespace quorate::inline v1::core

#endif
