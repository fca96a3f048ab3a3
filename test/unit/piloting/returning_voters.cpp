// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/driver/detail/autopilot/affiliation.hpp>
#include <quorate/piloting/detail/decision.hpp>
#include <quorate/piloting/detail/returning_voters.hpp>
#include <string>
#include <support/own_quorums.hpp>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(piloting_returning_voters)

using namespace piloting_test;
namespace piloting = quorate::piloting;
using quorate_test::any_rule;

namespace {

any_rule needs_second() { return {3, 0b1100'1000, 0b1110'1100}; }
any_rule two_of_three() { return {3, 0b1110'1000, 0b1110'1000}; }

/// The backup has a custom system, the witness 3, the learner 4, and a zone and a priority for 2.
struct restored_cluster {
    restored_cluster() {
        backup.current = {needs_second(),
                          {{{{1}, {1, 1}}, "a"},
                           {{{2}, {1, 2}}, "b", {}, 7},
                           {{{3}, {quorate::witness_mark, 3}}, "c"},
                           {{{4}, {1, 4}}, "d"}},
                          {{{2}, "west"}}};
        backup.era = {{1, 1}, 1};
        number_members(backup);
        s.listed = {{1}, {2}, {3}};
        s.listed_voters = piloting::voter_set_of<any_rule>(two_of_three());
    }
    std::optional<piloting::change> decision() {
        quorate::writer entry;
        encode(entry, backup, "other_terms");
        s.former_voters =
            piloting::voter_set_in<any_rule>(quorate::driver::string_of(entry.view()));
        return decide(s, {});
    }
    bool chooses(any_rule const& system) {
        auto const c = decision();
        return c && piloting::decoded_system<any_rule>(c->system) == system;
    }

    quorate::membership::configuration<any_rule> backup;
    situation s = situation_of("1 of (1)", {voter(1), spare(2), witness(spare(3)), spare(4)});
};

}  // namespace

// (rule: voters-return-once)
BOOST_FIXTURE_TEST_CASE(the_same_members_get_all_that_the_backup_had, restored_cluster) {
    BOOST_REQUIRE(chooses(needs_second()));
    auto c = decision().value_or(piloting::change{});
    BOOST_TEST((c.member({2}).priority == 7 && c.member({2}).zone == "west"));
    BOOST_TEST((c.member({2}).spare == false && c.member({4}).spare == false));
    BOOST_TEST(c.member({3}).witness);
}

BOOST_FIXTURE_TEST_CASE(a_full_founder_keeps_its_seat_until_the_voters_return, restored_cluster) {
    s.servers[0] = with(voter(1), server_health::cannot_store, 1h);
    s.servers[0].leads = true;
    BOOST_TEST(chooses(needs_second()));
    s.servers[1] = silent(spare(2), 1s);
    BOOST_TEST(!decision().has_value());
}

BOOST_FIXTURE_TEST_CASE(another_role_gives_the_system_of_the_list, restored_cluster) {
    s.servers[2] = spare(3);
    BOOST_TEST(chooses(two_of_three()));
}

BOOST_FIXTURE_TEST_CASE(an_unlisted_voter_returns_if_it_is_there, restored_cluster) {
    any_rule const both{2, 0b1000, 0b1000};
    s.listed.pop_back();
    s.listed_voters = piloting::voter_set_of<any_rule>(both);
    BOOST_TEST(chooses(needs_second()));
    s.servers.resize(2);
    BOOST_TEST(chooses(both));
    BOOST_TEST(decision().value_or(piloting::change{}).needs_warning);
    s.quiet_for = 4min;
    BOOST_TEST(!decision());
}

BOOST_FIXTURE_TEST_CASE(a_further_listed_voter_does_not_replace_a_custom_system, restored_cluster) {
    s.listed_voters.voters.push_back({5});
    BOOST_TEST(chooses(needs_second()));
}

BOOST_FIXTURE_TEST_CASE(a_former_learner_is_admitted_as_one, restored_cluster) {
    s.servers[3] = applicant(4);
    BOOST_TEST((decision().value_or(piloting::change{}).member({4}).spare == false));
}

BOOST_FIXTURE_TEST_CASE(a_backup_of_one_voter_counts_only_without_spares, restored_cluster) {
    backup.current.quorum = {1, 0b10, 0b10};
    BOOST_TEST(!decision());
    backup.current.placements[0].spare = true;
    BOOST_TEST(chooses(two_of_three()));
}

BOOST_FIXTURE_TEST_CASE(it_waits_for_every_voter_and_obeys_the_operator, restored_cluster) {
    s.servers[1] = silent(spare(2), 1h);
    BOOST_TEST((!decision() && contains(awaited_voters_text(s, {}), "{2}")));
    s.servers[1] = with(spare(2), server_health::working, 9s);
    BOOST_TEST(!decision());
    s.servers[1] = learner(2);
    BOOST_TEST((!decision() && awaited_voters_text(s, {}).empty()));
    s.servers[1] = spare(2);
    s.is_paused = true;
    BOOST_TEST(!decision());
}

BOOST_FIXTURE_TEST_CASE(the_rule_gives_the_system_of_the_list_after_a_restore_by_0_4,
                        restored_cluster) {
    s.servers[2] = spare(3);
    s.rule = [](auto const&) { return std::optional{piloting::ruled_system{}}; };
    BOOST_TEST((decision().value_or(piloting::change{}).source == quorate::system_source::rule));
    s.rule = [](auto const&) { return std::optional<piloting::ruled_system>{}; };
    BOOST_TEST(chooses(two_of_three()));
}

BOOST_AUTO_TEST_CASE(a_cluster_that_was_founded_pending_admits_others_as_spares) {
    auto s = situation_of("1 of (1)", {voter(1), learner(2), learner(3), applicant(4)});
    s.is_pending = true;
    s.pending_voters = {{1}, {2}, {3}};
    BOOST_TEST((decide(s, {}).value_or(piloting::change{}).member({4}).spare == true));
}

BOOST_AUTO_TEST_SUITE_END()
