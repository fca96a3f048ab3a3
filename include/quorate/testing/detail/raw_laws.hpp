// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_RAW_LAWS_HPP
#define QUORATE_TESTING_DETAIL_RAW_LAWS_HPP

#include <map>
#include <quorate/raw_node.hpp>
#include <quorate/testing/detail/laws/commits.hpp>
#include <quorate/testing/detail/laws/leaders.hpp>
#include <quorate/testing/detail/laws/promises.hpp>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

namespace quorate::inline v1::testing {

/// Gives the laws their facts about one cluster of raw nodes. Each function returns what is wrong
/// with the node, or an empty text.
class raw_laws {
public:
    /// Call it after each turn of a running node.
    template <class Node>
    std::string check(Node const& node) {
        auto const& protocol = raw::access::protocol_of(node);
        auto const& raft = protocol.raft();
        auto const now = raft.state().ballot;
        auto& ballot = ballots_[raft.self()];
        if (auto bad = laws::one_vote_per_term(ballot, now); !bad.empty()) return bad;
        if (protocol.log().is_ballot_durable()) ballot = now;

        // The rest takes long, and has nothing new to say in most turns.
        std::tuple const facts{now.term, protocol.leads(), raft.commit()};
        if (std::exchange(checked_[raft.self()], facts) == facts) return {};
        auto const base = raft.base().index;
        std::vector<entry> log(base.value);
        for (auto i = next(base); i <= raft.last_index(); i = next(i))
            log.push_back({*raft.state().log.term_at(i)});
        if (auto bad = laws::same_commits(committed_, log, next(base), raft.commit()); !bad.empty())
            return bad;
        while (committed_.size() < raft.commit().value)
            committed_.push(log[committed_.size()], now.term);

        if (!protocol.leads()) return {};
        laws::reign const reign{raft.self(), raft.start()};
        auto const& first = leaders_.try_emplace(now.term, reign).first->second;
        if (auto bad = laws::one_leader(now.term, first, reign); !bad.empty())
            return "leads, so " + bad;
        return laws::leader_is_complete(committed_, now.term, log);
    }

    /// The same entries lead to the same state.
    std::string check_state(log_index applied, std::string const& state) {
        if (states_.try_emplace(applied, state).first->second == state) return {};
        return "has another state after entry " + laws::text(applied) +
               " than was seen there before; check apply, the snapshots and set_applied";
    }

    log_index commit() const { return {committed_.size()}; }

private:
    /// A term has one leader, so it identifies the entry at an index. A compacted entry has no
    /// term, and contradicts nothing.
    struct entry {
        quorate::term term;
        bool operator==(entry const& other) const {
            return !term || !other.term || term == other.term;
        }
    };

    laws::committed_log<entry> committed_;
    std::map<member_id, quorate::ballot> ballots_;  // as reported durable
    std::map<member_id, std::tuple<term, bool, log_index>> checked_;
    std::map<term, laws::reign> leaders_;
    std::map<log_index, std::string> states_;
};

}  // namespace quorate::inline v1::testing

#endif
