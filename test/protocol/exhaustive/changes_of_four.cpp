// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Changes of the membership of four nodes: a sample of the pairs of quorum systems, drawn anew in
// each run (QUORATE_SEED). QUORATE_FOUR=1:78 runs all pairs that begin with the systems of these
// numbers, within one election and one change; all of them take an hour. QUORATE_LONG=1 also draws
// changes in which a new voter is about to get its vote.

#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <protocol/search/change_scopes.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/term_policy.hpp>
#include <support/lawful_rules.hpp>
#include <support/seeds.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(exhaustive_changes_of_four)

using namespace quorate;
using quorate_test::any_rule;
using quorate_test::usual_rules;
using search::bounds;
using search::least_renamed;

namespace {

bounds const one_leader{.campaigns = 1, .proposals = 0, .changes = 1};

/// So many pairs, or fewer, until there were so many states. If `led`, a voter leads already, and
/// as a second leader costs ten times the states where somebody joins or leaves, nobody does.
template <class Terms>
void sample(std::size_t pairs, bool led, std::uint64_t states_most) {
    auto random = search::sample_seed();
    auto const systems = usual_rules<Terms>(4, true);
    auto const draw = [&](auto const& from) {
        return from[codecs::splitmix64(random) % from.size()];
    };
    search::change_scopes<Terms> scopes;
    while (scopes.size() < pairs) {
        std::vector<any_rule> all{draw(systems), draw(systems)};
        if (all[0] == all[1] || (led && all[0].who != all[1].who)) continue;
        all.push_back(draw(search::leaders_of(all[0], led)));
        all = least_renamed(all, 4);
        scopes.push_back(search::changes<Terms>(all[0], {all[1]}));
        scopes.back().led_by = search::id_of(all[2]);
    }
    search::some_are_lawful<Terms>(scopes, states_most, one_leader);
}

template <class Terms>
search::scope<Terms> promotion(search::any_system const& from, search::any_system const& to,
                               std::uint64_t leader) {
    auto sc = search::changes<Terms>(from, {to});
    sc.led_by = leader;
    sc.is_promoting = sc.disks_at_once = true;
    return sc;
}

/// From systems of three nodes to those in which the fourth votes, while another leader is elected.
template <class Terms>
void promotions(std::uint64_t states_most) {
    auto const systems = usual_rules<Terms>(4, true);
    search::change_scopes<Terms> scopes;
    for (any_rule const& from : systems) {
        if (from.who != 0b0111) continue;
        for (any_rule const& leader : search::leaders_of(from, true)) {
            if (least_renamed({from, leader}, 4) != std::vector{from, leader}) continue;
            for (any_rule const& to : systems)
                if ((to.who & 0b1000U) != 0)
                    scopes.push_back(promotion<Terms>(from, to, search::id_of(leader)));
        }
    }
    search::some_are_lawful<Terms>(scopes, states_most, one_leader);
}

/// Those whose numbers are within these.
template <class Terms>
void all(std::uint64_t& number, std::uint64_t first, std::uint64_t last) {
    for (auto const& sc : search::all_pairs<Terms>(usual_rules<Terms>(4, true), 4)) {
        if (++number < first || last < number) continue;
        std::cout << "QUORATE_FOUR=" << number << ", " << sc.targets.size() << " pairs: ";
        search::all_are_lawful<Terms>({sc}, one_leader, true);
    }
}

}  // namespace

BOOST_AUTO_TEST_CASE(between_some_systems) {
    sample<sequential_terms>(8, false, 250'000);
    sample<distinct_terms>(8, false, 250'000);
}
BOOST_AUTO_TEST_CASE(between_some_systems_while_another_one_is_elected) {
    sample<sequential_terms>(8, true, 250'000);
    sample<distinct_terms>(8, true, 250'000);
}
// (rule: new-voters-campaign)
BOOST_AUTO_TEST_CASE(a_quorum_elects_while_a_new_voter_gets_its_vote) {
    for (auto const& to : {majority::of(2, 3, 4), majority::of(1, 2, 3, 4)})
        search::all_is_lawful(promotion<sequential_terms>(majority::of(1, 2, 3), to, 1),
                              one_leader);
    if (test::from_environment("QUORATE_LONG", 0) == 0) return;
    promotions<sequential_terms>(10'000'000);
    promotions<distinct_terms>(10'000'000);
}
// (rule: quorums-meet-across-a-change)
BOOST_AUTO_TEST_CASE(between_all_systems) {
    char const* const text = std::getenv("QUORATE_FOUR");
    if (!text) return;
    char* end = nullptr;
    auto const first = std::strtoull(text, &end, 10);
    auto const last = *end == ':' ? std::strtoull(end + 1, nullptr, 10) : first;
    std::uint64_t number = 0;
    all<sequential_terms>(number, first, last);
    all<distinct_terms>(number, first, last);
    BOOST_TEST((first >= 1 && first <= last && last <= number),
               "QUORATE_FOUR=1:" << number << " are all");
}

BOOST_AUTO_TEST_SUITE_END()
