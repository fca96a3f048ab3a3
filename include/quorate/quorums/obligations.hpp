// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_OBLIGATIONS_HPP
#define QUORATE_QUORUMS_OBLIGATIONS_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <array>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/refuse.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/finding.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/quorums/ground.hpp>
#include <quorate/quorums/intersection.hpp>
#include <quorate/term_policy.hpp>
#include <ranges>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>

/// The laws that a quorum system owes, alone under a term policy and in a change to another system.
/// For each law that is broken, two sets of nodes show it. R is what commits, E what elects. The
/// answers are exact, as far as intersection.hpp decides.
namespace quorate::inline v1 {

/// The laws of one system, and then those of a change from a system i to a system j in one step.
enum class law : std::uint8_t {
    pure,  ///< the same question has the same answer each time
    /// Never reported, because a rule is not asked about slots without a member.
    blind_to_strangers,
    /// A superset of a quorum is a quorum. Otherwise every shortcut here is wrong
    /// (rule: supersets-decide; Z57).
    upward_closed,
    /// All members together commit, and they elect. A system without any quorum breaks only these
    /// two laws: it passes every test of meeting.
    all_commit,
    all_elect,
    /// E∩R. Otherwise a new leader misses what was committed (rule: commits-meet-elections).
    commit_meets_election,
    /// E∩E. Otherwise two leaders win one term (rule: one-winner-per-term). Not needed if no two
    /// nodes ever campaign in one term.
    elections_meet,
    // The laws of a change (rule: quorums-meet-across-a-change).
    new_elections_meet_old_commits,  ///< E_j∩R_i
    old_elections_meet_new_commits,  ///< E_i∩R_j
    elections_meet_across,           ///< E_i∩E_j
};

/// A law that does not hold (`no`), or of which it cannot be decided whether it holds
/// (`too_large`). If it does not hold, `first` and `second` show it, as places of the report's
/// nodes.
struct broken_law {
    law which = law::pure;
    verdict answer = verdict::no;
    question asked = question::commits;  ///< by which rule, where a law is about one
    slot_set first;
    slot_set second;
};

/// The broken laws of a system or of a change. An empty report means that no law is broken.
class law_report {
public:
    constexpr law_report() = default;
    constexpr explicit law_report(node_list const& nodes) : nodes_{nodes} {}

    constexpr bool empty() const { return count_ == 0; }
    constexpr std::span<broken_law const> broken() const { return {broken_.data(), count_}; }
    constexpr node_list const& nodes() const { return nodes_; }
    constexpr bool breaks(law l) const {
        for (broken_law const& b : broken())
            if (b.which == l) return true;
        return false;
    }

    constexpr void add(broken_law b) {
        assert(count_ < broken_.size());
        broken_[count_++] = b;
    }
    constexpr void add(law l, finding const& f) {
        if (!f) add({l, f.answer(), question::commits, f.first(), f.second()});
    }

private:
    node_list nodes_;
    std::array<broken_law, 12> broken_{};  // the default from count_ on
    std::size_t count_ = 0;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::quorums {

/// Checks the laws that are about one rule, of a system that does not say its gates. Rules that are
/// gates keep these laws by construction; the conformance kit checks that the gates say what the
/// system does (testing/quorum_suite.hpp).
template <quorum_rule Q>
constexpr void check_rule(Q const& q, question which, truth_table const& table,
                          slot_map const& seats, law_report& report) {
    if (!std::is_constant_evaluated()) {
        auto const again = table_of(q, which);
        auto const only_first = table.beyond(again);
        if (auto const odd = only_first ? only_first : again.beyond(table))
            report.add({law::pure, verdict::no, which, seats.places(*odd), {}});
    }
    if (auto const lost = table.step_down())
        report.add({law::upward_closed, verdict::no, which, seats.places(lost->first),
                    seats.places(lost->second)});
}

/// Checks the laws of one system by asking about every set.
template <term_policy Terms, quorum_rule Q>
constexpr void check_by_tables(Q const& q, truth_table const& writes, truth_table const& votes,
                               slot_map const& seats, law_report& report) {
    // The value is asked and not its type: the system inside a one_of or a product may say no
    // gates.
    if (!gates_of(q, question::commits) || !gates_of(q, question::elects)) {
        check_rule(q, question::commits, writes, seats, report);
        if (&writes != &votes) check_rule(q, question::elects, votes, seats, report);
    }
    auto const all = slot_set::first(writes.members());
    if (!writes[all])
        report.add({law::all_commit, verdict::no, question::commits, seats.places(all), {}});
    if (!votes[all])
        report.add({law::all_elect, verdict::no, question::elects, seats.places(all), {}});
    auto const must_meet = [&](law l, truth_table const& a) {
        if (auto const apart = a.apart_from(votes))
            report.add({l, verdict::no, {}, seats.places(*apart), seats.places(all - *apart)});
    };
    must_meet(law::commit_meets_election, writes);
    if constexpr (Terms::elections_must_meet) must_meet(law::elections_meet, votes);
}

}  // namespace quorate::inline v1::quorums

namespace quorate::inline v1 {

/// Every law that this system breaks under this term policy. If there is none, the system may run a
/// cluster. The laws are asked of nodes, of which several slots may be one
/// (rule: nodes-not-slots).
template <term_policy Terms, quorum_rule Q>
constexpr law_report broken_laws(Q const& q) {
    quorums::ground const g{q, q};
    law_report report{g.nodes()};
    if (quorums::is_enumerable(g.nodes().size())) {
        auto const writes = quorums::table_of(q, question::commits);
        if (quorums::is_symmetric(q))
            quorums::check_by_tables<Terms>(q, writes, writes, g.in_first(), report);
        else
            quorums::check_by_tables<Terms>(q, writes, quorums::table_of(q, question::elects),
                                            g.in_first(), report);
        return report;
    }
    if (!quorums::gates_of(q, question::commits) || !quorums::gates_of(q, question::elects)) {
        report.add({law::upward_closed, verdict::too_large, {}, {}, {}});
        return report;
    }
    // Gates are upward closed, and all that is in them together decides. So only the laws about
    // meeting are left.
    report.add(law::commit_meets_election, intersecting(q));
    if constexpr (Terms::elections_must_meet)
        report.add(law::elections_meet, elections_intersect(q));
    return report;
}

/// Every law that a change from `i` to `j` in one step breaks. The laws that each system owes alone
/// are not asked here. Nodes are compared by (id, incarnation): the lists give the stores of the
/// members, by slot. Without lists nodes are compared by id, which takes a wiped node for the one
/// that it was.
template <term_policy Terms, quorum_rule I, quorum_rule J>
constexpr law_report broken_laws(I const& i, J const& j, quorums::store_list stores_of_i = {},
                                 quorums::store_list stores_of_j = {}) {
    quorums::ground const g{i, j, stores_of_i, stores_of_j};
    law_report report{g.nodes()};
    report.add(law::new_elections_meet_old_commits,
               quorums::meet(g, i, question::commits, j, question::elects));
    report.add(law::old_elections_meet_new_commits,
               quorums::meet(g, i, question::elects, j, question::commits));
    if constexpr (Terms::elections_must_meet)
        report.add(law::elections_meet_across,
                   quorums::meet(g, i, question::elects, j, question::elects));
    return report;
}

/// May this system run a cluster with such terms? No also if that cannot be decided.
template <term_policy Terms = sequential_terms, quorum_rule Q>
constexpr bool lawful(Q const& q) {
    return broken_laws<Terms>(q).empty();
}

/// What is wrong, in one line, with the sets that show it.
[[gnu::cold]] inline std::string to_text(broken_law const& b, node_list const& nodes) {
    auto const first = to_text(nodes, b.first);
    auto const second = to_text(nodes, b.second);
    std::string const verb = b.asked == question::commits ? "commits" : "elects";
    auto const apart = [&](std::string_view does, std::string_view and_does, std::string_view so) {
        if (b.answer == verdict::too_large)
            return std::string{"cannot decide whether every set that "}.append(does) +
                   " intersects every set that " + std::string{and_does} +
                   ": the system has too many members to check every set; use fewer members";
        return first + " " + std::string{does} + " and " + second + " " + std::string{and_does} +
               ", but they share no node: " + std::string{so};
    };
    switch (b.which) {
        case law::pure:
            return first +
                   " gets different answers on repeated calls: a rule must depend only on the set";
        case law::blind_to_strangers: break;
        case law::upward_closed:
            if (b.answer == verdict::too_large)
                return "cannot check that every superset of a quorum is a quorum: a system with "
                       "more than 16 members needs gates()";
            return first + " " + verb + " but the larger " + second +
                   " does not: a superset of a quorum must be a quorum";
        case law::all_commit: return "all members together, " + first + ", are not a commit quorum";
        case law::all_elect:
            return "all members together, " + first + ", are not an election quorum";
        case law::commit_meets_election:
            return apart("commits", "elects", "the new leader would miss what was committed");
        case law::elections_meet:
            return apart("elects", "elects too", "two leaders could win one term");
        case law::new_elections_meet_old_commits:
            return apart("commits before the change", "elects after it",
                         "the new leader would miss what was committed");
        case law::old_elections_meet_new_commits:
            return apart("elects before the change", "commits after it",
                         "the old leader would miss what was committed");
        case law::elections_meet_across:
            return apart("elects before the change", "elects after it",
                         "two leaders could win one term");
    }
    return {};
}

/// One line for each broken law, separated by "; ".
[[gnu::cold]] inline std::string to_text(law_report const& report) {
    std::string out;
    for (broken_law const& b : report.broken())
        out += (out.empty() ? "" : "; ") + to_text(b, report.nodes());
    return out;
}

}  // namespace quorate::inline v1

namespace quorate::inline v1::quorums {

// Not constexpr, so that a constant expression that calls one of these does not compile: the
// compiler's message then shows its name, which says what is wrong.
[[noreturn]] inline void
a_superset_of_a_quorum_must_be_a_quorum_and_nothing_but_the_set_may_matter() {
    refuse(std::logic_error{
        "quorate: a superset of a quorum must be a quorum, and only the set may matter"});
}
[[noreturn]] inline void all_members_together_must_commit_and_elect() {
    refuse(std::logic_error{"quorate: all members together must commit and elect"});
}
[[noreturn]] inline void every_commit_quorum_must_meet_every_election_quorum_or_commits_are_lost() {
    refuse(std::logic_error{"quorate: every commit quorum must intersect every election quorum"});
}
[[noreturn]] inline void
every_two_election_quorums_must_meet_or_two_leaders_win_one_sequential_term() {
    refuse(std::logic_error{
        "quorate: with sequential terms, any two election quorums must intersect"});
}

/// Calls the function above that names the first broken law, if there is one.
constexpr void name_broken_law(law_report const& report) {
    for (broken_law const& b : report.broken()) {
        switch (b.which) {
            case law::all_commit:
            case law::all_elect: all_members_together_must_commit_and_elect();
            case law::commit_meets_election:
                every_commit_quorum_must_meet_every_election_quorum_or_commits_are_lost();
            case law::elections_meet:
                every_two_election_quorums_must_meet_or_two_leaders_win_one_sequential_term();
            default: a_superset_of_a_quorum_must_be_a_quorum_and_nothing_but_the_set_may_matter();
        }
    }
}

}  // namespace quorate::inline v1::quorums

namespace quorate::inline v1 {

/// Gives back a system that may run a cluster with such terms. Another system does not compile, and
/// the compiler's message names the law:
///
///     constexpr auto system = proven<sequential_terms>(majority::of(1, 2, 3));
template <term_policy Terms, quorum_rule Q>
consteval Q proven(Q q) {
    quorums::name_broken_law(broken_laws<Terms>(q));
    return q;
}

}  // namespace quorate::inline v1

namespace quorate::inline v1::quorums {

/// A quorum type whose default-constructed value has members is one fixed system, so its laws are
/// checked when it is compiled. A system of more than 8 members may exceed what a compiler computes
/// in a constant expression. It is checked when a cluster is bootstrapped.
template <class Q>
concept fixed_quorum = requires {
    typename std::bool_constant<(std::ranges::size(Q{}.members()) != 0)>;
} && (std::ranges::size(Q{}.members()) != 0) && (std::ranges::size(Q{}.members()) <= 8);

/// Checks the laws of a fixed system, with these terms; true for any other type.
template <class Q, class Terms>
consteval bool check_fixed_quorum() {
    if constexpr (fixed_quorum<Q>) {
        constexpr auto laws = broken_laws<Terms>(Q{});
        static_assert(!laws.breaks(law::upward_closed),
                      "quorum_system: a superset of a quorum is not a quorum; a rule must not "
                      "reject a set for having more members");
        static_assert(!laws.breaks(law::all_commit) && !laws.breaks(law::all_elect),
                      "quorum_system: the set of all members must be a commit quorum and an "
                      "election quorum, or the cluster can never make progress");
        static_assert(!laws.breaks(law::commit_meets_election),
                      "quorum_system: a commit quorum and an election quorum share no node; make "
                      "them intersect, or a new leader could miss committed writes");
        static_assert(!laws.breaks(law::elections_meet),
                      "quorum_system: two election quorums share no node, so a term could have two "
                      "leaders; make them intersect, or use distinct_terms");
    }
    return true;
}

}  // namespace quorate::inline v1::quorums

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
