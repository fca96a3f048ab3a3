// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_RULE_OF_HPP
#define QUORATE_QUORUMS_RULE_OF_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <bit>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/refuse.hpp>
#include <quorate/quorums/detail/tree_builder.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/quorums/ground.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/quorums/votes.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/types.hpp>
#include <ranges>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <type_traits>

/// A quorum rule as one function (doc/quorums.md).
namespace quorate::inline v1::quorums {

/// The most voters that `rule_of` accepts.
inline constexpr std::size_t rule_voters_max = truth_table::members_max;
/// The most voters that `rule_of` accepts in a constant expression, where the default limits of
/// the compilers must suffice to call the rule for every set.
inline constexpr std::size_t constant_rule_voters_max = 9;

/// Why a rule has no value for a list of voters.
enum class rule_fault : std::uint8_t {
    none,
    invalid_voters,   ///< the list is empty, or an ID is zero or appears twice
    too_many_voters,  ///< more than `rule_voters_max`
    unknown_voter,    ///< the rule asks about `rule_error::node`, which is not a voter
    unknown_zone,     ///< the rule asks about `rule_error::zone`, which has no voter
    unsafe,           ///< see `rule_error::laws`
    idle_voter,       ///< no answer depends on `rule_error::node`
    too_many_gates,   ///< no `threshold_tree` was found that can hold the rule
    unset_zone,       ///< the rule asks about zones, and that of `rule_error::node` is `nullopt`
};

/// The result of `make_rule`. It converts to true if there is an error, and refers to nothing.
struct rule_error {
    rule_fault fault = rule_fault::none;
    node_id node{};
    zone_name zone{};
    law_report laws{};
    /// Whether the rule has asked about zones. If not, other zones give the same result.
    bool uses_zones = false;

    constexpr explicit operator bool() const { return fault != rule_fault::none; }

    /// One line that says what is wrong and what to do; empty if there is no error.
    [[gnu::cold]] std::string text() const {
        auto const id = std::to_string(node.value);
        switch (fault) {
            case rule_fault::none: break;
            case rule_fault::invalid_voters:
                return "a rule needs at least one voter, and IDs that are unique and not zero";
            case rule_fault::too_many_voters:
                return "a rule that is a function can have at most 16 voters; for up to 32, use "
                       "threshold_tree::of(text), another built-in type or a type of your own";
            case rule_fault::unknown_voter:
                return "the rule asks about node " + id +
                       ", which is not a voter; correct the ID, or test is_voter(" + id + ") first";
            case rule_fault::unknown_zone:
                return "the rule asks about the zone \"" + std::string{zone.view()} +
                       "\", which has no voter; correct the name or the voters' zones, or test "
                       "total_in_zone first";
            case rule_fault::unsafe: return "the rule is unsafe: " + to_text(laws);
            case rule_fault::idle_voter:
                return "node " + id +
                       " never matters to the rule; make it a learner, or change the rule";
            case rule_fault::too_many_gates:
                return "the rule needs more than 96 thresholds; use weighted, "
                       "threshold_tree::of(text) or a type of your own";
            case rule_fault::unset_zone:
                return "the rule asks about zones, but the zone of node " + id +
                       " is not set; set it, or set an empty string if the node has none";
        }
        return {};
    }
};

/// A function that can be a rule.
template <class F>
concept rule_function = requires(F& f, votes set) {
    { f(set) } -> std::same_as<bool>;
};

/// A rule's functions as a system, for the check of the laws.
template <class Commits, class Elects>
struct function_system {
    id_list const& list;
    voter_table& voters;
    Commits& commit_function;
    Elects& elect_function;

    constexpr std::span<node_id const> members() const { return list.ids(); }
    constexpr bool commits(slot_set set) const { return commit_function(votes{voters, set}); }
    constexpr bool elects(slot_set set) const {
        if constexpr (std::is_null_pointer_v<Elects>) return commits(set);
        else return elect_function(votes{voters, set});
    }
};

// Not constexpr, so that a constant expression that calls one of these does not compile: the
// compiler's message then shows its name, which says what is wrong.
inline void a_constexpr_rule_has_at_most_9_voters_so_declare_it_const_instead() {}
inline void a_rule_has_at_most_16_voters_so_use_a_built_in_type_or_your_own() {}
inline void the_rule_asks_about_a_node_that_is_not_among_its_voters() {}
inline void the_rule_asks_about_a_zone_that_has_no_voter() {}
inline void the_rule_asks_about_zones_so_set_the_zone_of_each_voter() {}
inline void a_voter_never_matters_to_the_rule_so_make_it_a_learner() {}
inline void the_rule_needs_more_than_96_thresholds_so_use_weighted_or_your_own_type() {}

/// Fails a constant expression with a name that describes the error, if there is one.
constexpr void name_fault(rule_error const& error) {
    switch (error.fault) {
        case rule_fault::none: return;
        case rule_fault::invalid_voters: quorum_members_must_be_1_to_32_unique_nonzero_ids();
        case rule_fault::too_many_voters:
            return a_rule_has_at_most_16_voters_so_use_a_built_in_type_or_your_own();
        case rule_fault::unknown_voter:
            return the_rule_asks_about_a_node_that_is_not_among_its_voters();
        case rule_fault::unknown_zone: return the_rule_asks_about_a_zone_that_has_no_voter();
        case rule_fault::unset_zone:
            return the_rule_asks_about_zones_so_set_the_zone_of_each_voter();
        case rule_fault::unsafe: return name_broken_law(error.laws);
        case rule_fault::idle_voter:
            return a_voter_never_matters_to_the_rule_so_make_it_a_learner();
        case rule_fault::too_many_gates:
            return the_rule_needs_more_than_96_thresholds_so_use_weighted_or_your_own_type();
    }
}

/// Sets `out` to the tree with these answers. Precondition: the tables break no law.
constexpr rule_error make_tree(id_list const& list, truth_table const& commits,
                               truth_table const& elects, threshold_tree& out) {
    auto const commit = gates_from(commits);
    auto const elect = &commits == &elects ? commit : gates_from(elects);
    if (!commit || !elect) return {rule_fault::too_many_gates};
    auto const idle = list.all() - commit->members() - elect->members();
    if (!idle.empty())
        return {rule_fault::idle_voter,
                list.ids()[static_cast<std::size_t>(std::countr_zero(idle.bits()))]};
    // This cannot fail for lawful rules, but is the only way to make a tree.
    if (threshold_tree::make({list, *commit, *elect}, out)) return {rule_fault::too_many_gates};
    return {};
}

/// `rule_of` for voters that come from outside: sets `out`, or returns the error and leaves `out`
/// as it is. `elects` may be `nullptr`, so that `commits` answers both questions.
/// `elections_must_meet` is that constant of the term policy. Exceptions of the functions pass
/// through.
template <class Commits, class Elects>
constexpr rule_error make_rule(std::span<rule_voter const> voters, Commits commits, Elects elects,
                               bool elections_must_meet, threshold_tree& out) {
    static_assert(
        rule_function<Commits> && (std::is_null_pointer_v<Elects> || rule_function<Elects>),
        "rule_of: a rule must take quorate::votes and return bool");
    if (voters.size() > rule_voters_max) return {rule_fault::too_many_voters};
    if (std::is_constant_evaluated() && voters.size() > constant_rule_voters_max)
        a_constexpr_rule_has_at_most_9_voters_so_declare_it_const_instead();
    node_id ids[rule_voters_max];  // a view would cost every service 1 % of its compile time
    for (std::size_t i = 0; i < voters.size(); ++i) ids[i] = voters[i].id;
    auto const list = id_list::make(std::span<node_id const>{ids, voters.size()});
    if (!list) return {rule_fault::invalid_voters};

    voter_table known{*list, voters};
    function_system<Commits, Elects> const system{*list, known, commits, elects};
    auto const convert = [&](truth_table const& writes, truth_table const& elections) {
        if (known.has_unknown_id) return rule_error{rule_fault::unknown_voter, known.unknown_id};
        if (known.unknown_zone)
            return rule_error{rule_fault::unknown_zone, {}, *known.unknown_zone};
        ground const g{system, system};
        law_report laws{g.nodes()};
        if (elections_must_meet)
            check_by_tables<sequential_terms>(system, writes, elections, g.in_first(), laws);
        else check_by_tables<distinct_terms>(system, writes, elections, g.in_first(), laws);
        if (!laws.empty()) return rule_error{rule_fault::unsafe, {}, {}, laws};
        return make_tree(*list, writes, elections, out);
    };
    truth_table const writes{list->size(), [&](slot_set set) { return system.commits(set); }};
    auto result = [&] {
        if constexpr (std::is_null_pointer_v<Elects>) return convert(writes, writes);
        else return convert(writes, {list->size(), [&](slot_set s) { return system.elects(s); }});
    }();
    result.uses_zones = known.was_asked_for_zones;
    return result;
}

/// The zone of an element of a list of members, or an empty view.
template <class Member>
constexpr std::string_view zone_of(Member const& member) {
    if constexpr (requires { member.zone.has_value(); })
        return member.zone ? std::string_view{*member.zone} : std::string_view{};
    else if constexpr (requires { member.zone; }) return member.zone;
    else return {};
}

/// Whether an element of a list of members leaves its zone open, as a `wanted_member` can.
template <class Member>
constexpr bool has_unset_zone(Member const& member) {
    if constexpr (requires { member.zone.has_value(); }) return !member.zone.has_value();
    else return false;
}

/// Whether an element of a list of members is marked as a spare.
template <class Member>
constexpr bool is_spare(Member const& member) {
    if constexpr (requires { member.spare; }) return member.spare == true;
    else return false;
}

/// A range whose elements own their zones' names only while they are visited.
template <class R>
concept yields_temporary_zones =
    !std::is_lvalue_reference_v<std::ranges::range_reference_t<R const>> &&
    requires(std::ranges::range_value_t<R> member) {
        requires !std::is_trivially_destructible_v<decltype(member.zone)>;
    };

}  // namespace quorate::inline v1::quorums

namespace quorate::inline v1 {

/// Makes a quorum system from a function that says which sets of voters are quorums. For example:
///
///     constexpr auto rule = rule_of({1, 2, 3}, [](votes v) { return v.has(1) && v.count() > 1; });
///
/// `commits` says which sets commit a write, and `elects` which sets elect a leader. Without
/// `elects`, `commits` says both. Each is called for every set of the voters, at run time twice,
/// and must depend only on its argument. The result stores the answers, and refers to no argument.
///
/// `members` is a braced list such as `{1, 2, 3}` or `{{1, "east"}, {2, "west"}}`, a range of IDs,
/// or a range of values with an `id` and optionally a `zone`, such as `first_member`. All are
/// voters, except those whose `spare` is true. There may be 16 voters, and 9 in a constant
/// expression. `Terms` is the term policy of the nodes.
///
/// Throws `std::invalid_argument` if the rule is unsafe, asks about an unknown voter or zone,
/// ignores a voter, or exceeds a limit. It also throws if the rule asks about zones while a voter's
/// zone is `nullopt`. For an unsafe rule, the message has the sets that show it.
/// A constant expression does not compile instead, and the compiler's message names the reason.
/// Constants also have to stay within the compiler's limit on steps. A rule that is too irregular
/// for that gets a named error, but a very slow function may reach the limit itself. In both cases,
/// declare the result `const` instead of `constexpr`.
template <term_policy Terms = sequential_terms,
          quorums::member_list Members = std::initializer_list<rule_voter>, class Commits,
          class Elects = std::nullptr_t>
constexpr threshold_tree rule_of(Members const& members, Commits commits, Elects elects = nullptr) {
    static_assert(!quorums::yields_temporary_zones<Members>,
                  "rule_of: this range makes temporary members; copy them into a vector first");
    rule_voter voters[quorums::rule_voters_max + 1];  // one more shows that there are too many
    std::size_t count = 0;
    node_id without_zone;
    for (auto const& member : members) {
        if (quorums::is_spare(member) || count > quorums::rule_voters_max) continue;
        voters[count++] = {quorums::to_node_id(member), quorums::zone_of(member)};
        if (quorums::has_unset_zone(member)) without_zone = quorums::to_node_id(member);
    }
    threshold_tree tree;
    auto error =
        quorums::make_rule({voters, count}, commits, elects, Terms::elections_must_meet, tree);
    // The cluster would store another zone for that voter than the rule has counted on.
    if (error.uses_zones && without_zone) error = {quorums::rule_fault::unset_zone, without_zone};
    if (error) {
        if (std::is_constant_evaluated()) quorums::name_fault(error);
        quorums::refuse(std::invalid_argument{"quorate: " + error.text()});
    }
    return tree;
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
