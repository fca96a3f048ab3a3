// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_INSTALLATION_HPP
#define QUORATE_CORE_DETAIL_INSTALLATION_HPP

#include <quorate/core/detail/commit.hpp>
#include <quorate/core/detail/compaction.hpp>
#include <quorate/core/detail/following.hpp>
#include <quorate/core/detail/lease.hpp>
#include <quorate/core/detail/office.hpp>
#include <quorate/core/detail/snapshot_progress.hpp>
#include <quorate/core/detail/stall.hpp>
#include <quorate/core/detail/state.hpp>
#include <quorate/core/detail/term_history.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

/// A follower that lacks more than its leader's log holds receives a snapshot, and begins its log
/// anew behind it.
namespace quorate::inline v1::core {

/// What becomes of a snapshot that was fetched.
enum class installation : std::uint8_t {
    useless,    ///< this node has committed as much already: drop it
    redundant,  ///< the log holds all that is in it, and is applied as before: drop the machine
    replaces,   ///< the log begins behind it now: the loaded machine takes the place of the old one
};

/// Says how far this node is with the snapshot that it receives.
template <class Rules>
void say_progress(state<Rules>& s, message const& offer, effects& out) {
    auto const& body = std::get<messages::snapshot_offer>(offer.body);
    messages::snapshot_reply answer{body.session, s.ballot.term, {}, 0, 0};
    if (s.incoming) {
        answer.at = s.incoming->what.at;
        answer.done = s.incoming->done;
        answer.of = s.incoming->of;
    }
    out.messages.push_back(reply(s, offer, answer));
}

/// Fetches the snapshot that is offered, unless another one gets on: two at a time would take each
/// other's disk and network (rule: receiving-is-progress; Z104).
template <class Rules>
void fetch_offered(state<Rules>& s, message const& m, snapshot_id const& offered, effects& out) {
    auto& in = s.incoming;
    bool const gets_on = in && s.commit < in->what.at.index &&
                         s.now < in->moved + stall_timeouts * s.options.election_timeout;
    if (!gets_on) {
        bool const same = in && in->what == offered;
        if (!same) in.get_or_make() = {offered, 0, offered.digest.bytes, s.now, m};
        in->moved = s.now;
        out.fetch = fetch_request{m.from, offered};
    }
    note_offer(*in, m);
}

/// Handles the offer of a snapshot. Of one that this log reaches nothing is needed but the news
/// that it is committed. `terms` is empty if the leader has sent none.
template <class Rules>
void on_offer(state<Rules>& s, message const& m, messages::snapshot_offer const& offer,
              term_history const& terms, effects& out) {
    auto const at = offer.snapshot.at;
    if (!at.index || m.term < at.term) return;  // (rule: impossible-messages-are-dropped)
    if (!follow(s, m, out)) {
        if (out.fatal == errc::ok) say_progress(s, m, out);  // tells a deposed leader the term
        return;
    }
    s.leaders_commit = std::max(s.leaders_commit, offer.commit);
    auto const own = s.log.term_at(at.index);
    if (at.index <= s.known_commit() && own && own != at.term)
        return out.stop({contradiction::kind::committed_entry, m.from, at.index});  // (Z49)
    if (at.index <= s.commit || own == at.term) {
        follow_commit(s, at.index, at.index);
        // There may be no entry behind it that would say so.
        if (offer.commit <= at.index) note_joined(s, at.index, out);
        return acknowledge(s, m, offer, at.index, out);
    }
    auto const commit = s.known_commit();
    if (auto const t = s.log.term_at(commit); t && contradicts(terms, {*t, commit}))
        return out.stop({contradiction::kind::committed_entry, m.from, commit});
    // The last installation is answered once it is durable (rule: receiving-is-progress).
    if (stable_index(s) < s.log.base().index) return;
    fetch_offered(s, m, offer.snapshot, out);
    if (s.incoming->what == offer.snapshot) s.incoming->terms = terms;
    say_progress(s, m, out);
}

/// Begins the log anew behind a snapshot. Nothing of the old log stays: what stood behind would
/// contradict the leader's log, and a configuration in it would decide
/// (rule: install-replaces-the-log; Z37, Z49).
///
/// If the snapshot's configuration names this node, it has arrived by that. This stands in the
/// stream *behind* the new beginning. The other way round, a power loss between the two would let
/// this node campaign by its old configuration (rule: arrived-before-campaign; Z67).
template <class Rules>
void replace_log(state<Rules>& s, snapshot_id const& what,
                 std::vector<logged_configuration<typename Rules::quorum>> there, effects& out) {
    keep_arrival(s, out);
    note_received(s);
    s.compacted_terms.reset();
    if (s.incoming && s.incoming->what.at == what.at)
        s.compacted_terms.get_or_make() = s.incoming->terms;
    s.log.reset_to(what.at, std::move(there));
    ask_write(s, out, writes::reset_to{base_at(s, what.at.index)});
    // An index names a configuration within one log only, so even one at the same index is new
    // (rule: install-replaces-the-log).
    renew_voters(s, out);
    s.commit = s.applied = what.at.index;
    s.snapshot = what;
    s.stored = {{}, {s.ledger.last_issued(), what.at.index}};
    if (s.joined || !s.log.configuration()->value.is_member(s.self)) return;
    s.joined = what.at.index;
    ask_write(s, out, writes::save_joined{s.joined});
}

/// See raft::installed(). Much may have happened since the snapshot was offered, so it is judged by
/// what holds now (rule: install-replaces-the-log; Z48, Z50).
template <class Rules>
installation install(state<Rules>& s, snapshot_id const& what,
                     std::vector<logged_configuration<typename Rules::quorum>> there,
                     effects& out) {
    // A leader holds all that is committed.
    bool const leads = std::holds_alternative<leader>(s.office);
    if (what.at.index <= s.commit || leads) return installation::useless;
    bool const held = s.log.holds(what.at);
    if (held) {
        follow_commit(s, what.at.index, what.at.index);
    } else {
        stop_asking(s, out);
        // The votes that it asked for were asked with the old log.
        if (!std::holds_alternative<follower>(s.office)) become_follower(s, {}, out);
        replace_log(s, what, std::move(there), out);
    }
    if (s.incoming) {
        auto const& m = s.incoming->offer;
        if (m.term == s.ballot.term)
            acknowledge(s, m, std::get<messages::snapshot_offer>(m.body), what.at.index, out);
        if (s.incoming->what.at.index <= s.commit) s.incoming.reset();
    }
    return held ? installation::redundant : installation::replaces;
}

}  // namespace quorate::inline v1::core

#endif
