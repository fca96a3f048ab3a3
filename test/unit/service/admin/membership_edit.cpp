// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/membership/wanted.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/service/detail/admin/cluster_words.hpp>
#include <quorate/service/detail/admin/membership_edit.hpp>
#include <string>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_membership_edit)

namespace service = quorate::service;

namespace {

using quorate::majority;
using quorate::threshold_tree;
using words = std::vector<std::string>;

/// Members 1, 2, ... at "h:1", "h:2", ... with the stores {9, 1}, {9, 2}, ...
template <class Quorum>
quorate::membership_report<Quorum> report(Quorum q, std::uint64_t members) {
    quorate::membership_report<Quorum> r;
    r.configuration.current.quorum = q;
    r.at = {{2}, {77}};
    r.committed = true;
    for (std::uint64_t id = 1; id <= members; ++id) {
        quorate::membership::member const m{{{id}, {9, id}}, "h:" + std::to_string(id), {id}, 0};
        r.configuration.current.members.push_back(m);
        r.members.push_back(
            {m, r.configuration.is_voter(m.who), quorate::reachability::yes, {}, {}});
    }
    return r;
}

/// The majority of 1, 2 and 3, of which node 3 is a witness.
quorate::membership_report<majority> with_witness() {
    auto r = report(majority::of(1, 2, 3), 3);
    r.configuration.current.members[2].who.store.high = quorate::witness_mark;
    r.members[2].what = r.configuration.current.members[2];
    return r;
}

template <class Quorum>
struct edited {
    quorate::wanted_membership<Quorum> wanted;
    std::string error;
    std::string note;
    bool soon = false;
    bool done = false;
    std::string newcomer;

    quorate::wanted_member const* find(std::uint64_t id) const {
        for (auto const& m : wanted.members)
            if (m.id.value == id) return &m;
        return nullptr;
    }
};

template <class Quorum>
edited<Quorum> apply(quorate::membership_report<Quorum> const& now,
                     service::cluster_request const& r) {
    service::membership_edit<Quorum> e{now};
    auto const error = e.apply(r);
    if (e.needs_zone()) {
        auto answered = r;
        answered.announced_zone = "";
        return apply<Quorum>(now, answered);
    }
    return {e.wanted(), error.text, e.note(), e.may_be_possible_soon(), e.is_done(), e.newcomer()};
}
template <class Quorum>
edited<Quorum> edit(quorate::membership_report<Quorum> const& now, words const& w) {
    auto const parsed = service::parse_cluster(w);
    BOOST_REQUIRE(std::holds_alternative<service::cluster_request>(parsed));
    return apply(now, std::get<service::cluster_request>(parsed));
}
template <class Quorum>
edited<Quorum> moved(quorate::membership_report<Quorum> const& now, std::uint64_t from,
                     std::uint64_t to, quorate::group_id group = {},
                     std::string const& address = "h:9") {
    return apply(now, {.verb = service::cluster_verb::move,
                       .id = {from},
                       .address = address,
                       .to = {to},
                       .hosted_group = group});
}

bool is(std::string const& text, char const* part) { return text.find(part) != std::string::npos; }

}  // namespace

BOOST_AUTO_TEST_CASE(an_upgrade_takes_what_all_members_know) {
    auto now = report(majority::of(1, 2, 3), 4);
    constexpr std::uint32_t all = 9;
    now.level_known = all;
    now.level = all - 1;
    auto const up = edit(now, {"UPGRADE"});
    BOOST_TEST(up.error == "");
    BOOST_TEST(up.wanted.level == all);
    BOOST_TEST(!up.done);
    now.level = all;
    BOOST_TEST(edit(now, {"UPGRADE"}).done);
}

BOOST_AUTO_TEST_CASE(a_majority_follows_its_voters) {
    auto const now = report(majority::of(1, 2, 3), 4);  // 4 learns
    auto const add = edit(now, {"ADD", "5", "h:5", "PRIORITY", "2"});
    BOOST_TEST(add.error == "");
    BOOST_TEST((add.wanted.quorum == majority::of(1, 2, 3, 5)));
    BOOST_TEST(add.wanted.members.size() == 5U);
    BOOST_TEST(int{add.find(5)->priority} == 2);
    BOOST_TEST(!add.find(5)->store);
    // Of two operators only the first gets his way.
    BOOST_TEST((add.wanted.based_on == quorate::log_id{{2}, {77}}));
    BOOST_TEST((edit(now, {"ADD", "5", "h:5", "LEARNER"}).wanted.quorum == majority::of(1, 2, 3)));
    BOOST_TEST((edit(now, {"PROMOTE", "4"}).wanted.quorum == majority::of(1, 2, 3, 4)));
    BOOST_TEST((edit(now, {"DEMOTE", "3"}).wanted.quorum == majority::of(1, 2)));
    BOOST_TEST(edit(now, {"DEMOTE", "3"}).find(3));
    auto const removed = edit(now, {"REMOVE", "3"});
    BOOST_TEST((removed.wanted.quorum == majority::of(1, 2)));
    BOOST_TEST(!removed.find(3));
    BOOST_TEST((edit(now, {"REMOVE", "4"}).wanted.quorum == majority::of(1, 2, 3)));
    BOOST_TEST(!edit(now, {"REMOVE", "4"}).find(4));
}

BOOST_AUTO_TEST_CASE(so_does_a_majority_that_is_said_as_a_tree) {
    auto const now = report(threshold_tree::of("2 of (1,2,3)"), 3);
    auto const add = edit(now, {"ADD", "4", "h:4"});
    BOOST_TEST((add.wanted.quorum == threshold_tree::of("3 of (1,2,3,4)")));
    BOOST_TEST(add.note == "");
}

BOOST_AUTO_TEST_CASE(of_another_system_the_operator_says_how_it_goes_on) {
    auto const now = report(threshold_tree::of("2 of (2 of (1,2,3), 1 of (4,5))"), 6);  // 6 learns
    auto const add = edit(now, {"ADD", "7", "h:7"});
    BOOST_TEST(add.error == "");
    BOOST_TEST(is(add.note, "node 7 is a learner"));
    BOOST_TEST((add.wanted.quorum == now.configuration.current.quorum));
    for (auto const* verb : {"REMOVE", "DEMOTE"})
        BOOST_TEST(is(edit(now, {verb, "5"}).error, "use the command 'system' to set a new one"));
    BOOST_TEST(is(edit(now, {"PROMOTE", "6"}).error, "one with node 6"));
    BOOST_TEST(edit(now, {"REMOVE", "6"}).error == "");
    auto const system = edit(now, {"SYSTEM", "2 of (2 of (1,2,3), 2 of (4,5,6))"});
    BOOST_TEST(system.error == "");
    BOOST_TEST((system.wanted.quorum == threshold_tree::of("2 of (2 of (1,2,3), 2 of (4,5,6))")));
    BOOST_TEST(system.wanted.members.size() == 6U);
    BOOST_TEST(is(edit(now, {"SYSTEM", "2 of (1,2,8)"}).error,
                  "node 8 is not a member: add it as a learner"));
    BOOST_TEST(is(edit(now, {"SYSTEM", "1 of (1,2)"}).error, "must intersect"));
}

BOOST_AUTO_TEST_CASE(a_server_of_majorities_takes_no_other_system) {
    auto const now = report(majority::of(1, 2, 3), 4);
    BOOST_TEST(
        (edit(now, {"SYSTEM", "majority of (1,2,4)"}).wanted.quorum == majority::of(1, 2, 4)));
    BOOST_TEST((edit(now, {"SYSTEM", "2 of (1,2,4)"}).wanted.quorum == majority::of(1, 2, 4)));
    BOOST_TEST(is(edit(now, {"SYSTEM", "2 of (1:2,2)"}).error, "`quorum` in its policies"));
    BOOST_TEST(edit(now, {"SYSTEM", "majority of (1,4)"}).note ==
               "these nodes become learners: 2, 3");
}

BOOST_AUTO_TEST_CASE(a_server_of_several_kinds_goes_from_a_majority_to_whatever_a_text_says) {
    using any = quorate::one_of<majority, threshold_tree>;
    auto now = report(any{majority::of(1, 2, 3)}, 5);  // 4 and 5 learn
    BOOST_TEST((edit(now, {"PROMOTE", "4"}).wanted.quorum == any{majority::of(1, 2, 3, 4)}));
    BOOST_TEST((edit(now, {"SYSTEM", "2 of (1,2,4)"}).wanted.quorum == any{majority::of(1, 2, 4)}));
    auto const regions = edit(now, {"SYSTEM", "2 of (2 of (1,2,3), 1 of (4,5))"});
    BOOST_TEST(regions.error == "");
    BOOST_TEST(
        (regions.wanted.quorum == any{threshold_tree::of("2 of (2 of (1,2,3), 1 of (4,5))")}));
    now = report(regions.wanted.quorum, 6);
    BOOST_TEST(is(edit(now, {"REMOVE", "5"}).error, "2 of (2 of (1, 2, 3), 1 of (4, 5))"));
    BOOST_TEST(is(edit(now, {"ADD", "7", "h:7"}).note, "node 7 is a learner"));
    BOOST_TEST(
        (edit(now, {"SYSTEM", "majority of (1,2,3)"}).wanted.quorum == any{majority::of(1, 2, 3)}));
}

BOOST_AUTO_TEST_CASE(another_store_takes_the_place_of_one_that_is_gone) {
    auto now = report(majority::of(1, 2, 3), 3);
    now.members[2].reachable = quorate::reachability::no;
    auto const unmet = edit(now, {"REPLACE", "3", "h:3"});
    BOOST_TEST(is(unmet.error, "the leader has found no new server for node 3 at h:3"));
    BOOST_TEST(unmet.soon);
    now.members[2].other_store = {8, 8};
    auto const met = edit(now, {"REPLACE", "3", "h:3"});
    BOOST_TEST(met.error == "");
    BOOST_TEST((met.find(3)->store == quorate::incarnation{8, 8}));
    BOOST_TEST(met.newcomer == "node 3 with store 00000000000000080000000000000008");
    BOOST_TEST(is(edit(now, {"REPLACE", "3", "h:3", "STORE", std::string(32, '7')}).error,
                  "at h:3 has store 00000000000000080000000000000008, not the given"));
    BOOST_TEST((met.wanted.quorum == majority::of(1, 2, 3)));
    BOOST_TEST(edit(now, {"REPLACE", "3", "h:9"}).soon);  // whom it met is somewhere else
    auto const given = edit(now, {"REPLACE", "3", "h:9", "STORE", std::string(32, '7')});
    BOOST_TEST(given.find(3)->address == "h:9");
    BOOST_TEST(
        (given.find(3)->store == quorate::incarnation{0x7777777777777777, 0x7777777777777777}));
    // The steps are the same for any store.
    BOOST_TEST(edit(now, {"PLAN", "REPLACE", "3", "h:9"}).error == "");
    BOOST_TEST(is(
        edit(now, {"REPLACE", "3", "h:3", "STORE", "00000000000000090000000000000003"}).error,
        "node 3 is a member already, with store 00000000000000090000000000000003, but it does not "
        "answer"));
    // Its leader is new: the old store may be alive.
    now.members[2].reachable = quorate::reachability::unknown;
    auto const early = edit(now, {"REPLACE", "3", "h:9", "STORE", std::string(32, '7')});
    BOOST_TEST(is(early.error, "may answer yet, so it was not replaced"));
    BOOST_TEST(early.soon);
    auto const same =
        edit(now, {"REPLACE", "3", "h:3", "STORE", "00000000000000090000000000000003"});
    BOOST_TEST(is(same.error, "but has not answered yet"));
    BOOST_TEST(same.soon);
    BOOST_TEST(
        is(edit(now, {"REPLACE", "3", "h:3", "STORE", "00000000000000090000000000000001"}).error,
           "store 00000000000000090000000000000001 belongs to node 1"));
    BOOST_TEST(is(edit(now, {"REPLACE", "3", "h:2"}).error, "the address of node 2"));
    BOOST_TEST(is(edit(now, {"REPLACE", "4", "h:4"}).error, "node 4 is not a member"));
}

BOOST_AUTO_TEST_CASE(a_store_that_answers_keeps_its_seat) {
    auto const now = report(majority::of(1, 2, 3), 3);
    words const other{"REPLACE", "3", "h:3", "STORE", std::string(32, '7')};
    auto const refused = edit(now, other);
    BOOST_TEST(is(refused.error, "so it was not replaced: stop it first, or use 'force'"));
    BOOST_TEST(refused.soon);  // it may have been stopped just now
    auto forced = other;
    forced.push_back("FORCE");
    BOOST_TEST(edit(now, forced).error == "");
    BOOST_TEST(is(edit(now, {"REPLACE", "3", "h:3", "FORCE"}).error,
                  "so it was not replaced: stop it first"));
    auto planned = other;
    planned.insert(planned.begin(), "PLAN");
    BOOST_TEST(edit(now, planned).error == "");
    BOOST_TEST(edit(now, planned).note == "");
    words const early{"PLAN", "REPLACE", "3", "h:3", "STORE", "00000000000000090000000000000003"};
    BOOST_TEST(edit(now, early).error == "");
    BOOST_TEST(is(edit(now, early).note, "so it was not replaced"));
    BOOST_TEST((edit(now, early).find(3)->store != quorate::incarnation{9, 3}));
    // Asked for twice: it is so already.
    auto const same =
        edit(now, {"REPLACE", "3", "h:3", "STORE", "00000000000000090000000000000003"});
    BOOST_TEST(same.error == "");
    BOOST_TEST(same.done);
    BOOST_TEST(is(same.note, "and it answers: nothing was done"));
    auto const moved =
        edit(now, {"REPLACE", "3", "h:9", "STORE", "00000000000000090000000000000003"});
    BOOST_TEST(is(moved.error, "at h:3: to change its address"));
}

BOOST_AUTO_TEST_CASE(a_seat_that_an_earlier_try_left_vacant_is_taken_or_given_up) {
    auto now = report(majority::of(1, 2, 3), 2);
    auto const replaced = edit(now, {"REPLACE", "3", "h:3"});
    BOOST_TEST(replaced.error == "");
    BOOST_TEST(!replaced.find(3)->store);  // whoever answers there
    auto const added = edit(now, {"ADD", "3", "h:3"});
    BOOST_TEST(added.error == "");
    BOOST_TEST((added.wanted.quorum == majority::of(1, 2, 3)));
    BOOST_TEST(is(edit(now, {"ADD", "3", "h:3", "LEARNER"}).error,
                  "node 3 is still listed in the quorum system, so it would vote"));
    BOOST_TEST((edit(now, {"REMOVE", "3"}).wanted.quorum == majority::of(1, 2)));
}

BOOST_AUTO_TEST_CASE(a_zone_of_a_plan_names_members_of_now_or_then) {
    auto now = report(majority::of(1, 2, 3), 2);  // the seat of 3 is vacant
    BOOST_TEST(
        edit(now, {"PLAN", "ZONE", "a", "1,3", "ZONE", "b", "2,4", "ADD", "4", "h:4"}).error == "");
    BOOST_TEST(edit(now, {"PLAN", "ZONE", "a", "1,3", "ZONE", "b", "2", "REMOVE", "3"}).error ==
               "");
    BOOST_TEST(edit(now, {"PLAN", "ZONE", "a", "1", "ZONE", "b", "2,44", "REMOVE", "3"}).error ==
               "zone 'b': node 44 is not a member, before or after the change");
}

BOOST_AUTO_TEST_CASE(address_and_priority) {
    auto const now = report(majority::of(1, 2, 3), 3);
    auto const moved = edit(now, {"ADDRESS", "2", "h:9"});
    BOOST_TEST(moved.find(2)->address == "h:9");
    BOOST_TEST((moved.find(2)->store == quorate::incarnation{9, 2}));
    BOOST_TEST(is(edit(now, {"ADDRESS", "2", "h:3"}).error, "the address of node 3"));
    BOOST_TEST(is(edit(now, {"ADDRESS", "4", "h:9"}).error, "not a member"));
    BOOST_TEST(int{edit(now, {"PRIORITY", "2", "9"}).find(2)->priority} == 9);
    BOOST_TEST(is(edit(now, {"PRIORITY", "4", "9"}).error, "not a member"));
}

BOOST_AUTO_TEST_CASE(a_repeated_request_succeeds_once_it_is_committed) {
    auto now = report(majority::of(1, 2, 3), 4);
    now.former_members = std::vector<quorate::member_id>{{{3}, {8, 3}}, {{5}, {9, 5}}};
    for (auto const& w : {words{"ADD", "3", "h:3"},
                          {"ADD", "4", "h:4", "LEARNER", "PRIORITY", "0"},
                          {"PROMOTE", "3"},
                          {"DEMOTE", "4"},
                          {"REMOVE", "5"},
                          {"REPLACE", "3", "h:3"}}) {
        now.committed = true;
        auto const again = edit(now, w);
        BOOST_TEST((again.done && is(again.note, "nothing was done")), w[0] << again.error);
        now.committed = false;
        BOOST_TEST((!edit(now, w).done && edit(now, w).soon), w[0]);
    }
}

// (rule: asked-before-admitted)
BOOST_AUTO_TEST_CASE(a_member_must_answer_before_a_repeated_request_succeeds) {
    auto now = report(majority::of(1, 2, 3), 3);
    now.former_members = std::vector<quorate::member_id>{{{3}, {8, 3}}};
    for (auto const& w : {words{"ADD", "3", "h:3"},
                          {"REPLACE", "3", "h:3"},
                          {"REPLACE", "3", "h:3", "STORE", "00000000000000090000000000000003"}}) {
        service::membership_edit<majority> e{now};
        BOOST_TEST(!e.apply(std::get<service::cluster_request>(service::parse_cluster(w))));
        BOOST_TEST((e.needs_zone() && !e.is_done()), w[0]);
    }
}

BOOST_AUTO_TEST_CASE(a_mistake_is_not_taken_for_a_repeated_request) {
    auto now = report(majority::of(1, 2, 3), 4);
    now.former_members = std::vector<quorate::member_id>{{{3}, {8, 3}}};
    for (auto const& w : {words{"ADD", "3", "h:9"},
                          {"ADD", "3", "h:3", "LEARNER"},
                          {"ADD", "3", "h:3", "WITNESS"},
                          {"ADD", "3", "h:3", "PRIORITY", "7"},
                          {"ADD", "4", "h:4"},
                          {"ADD", "4", "h:4", "SPARE"},
                          {"REMOVE", "5"},
                          {"REPLACE", "2", "h:2"},
                          {"REPLACE", "3", "h:9"}})
        BOOST_TEST(edit(now, w).error != "", w[0] << ' ' << w.back());
    now.members[2].other_store = {7, 3};  // it has lost its disk again
    BOOST_TEST(is(edit(now, {"ADD", "3", "h:3"}).error, "use the command 'replace'"));
    BOOST_TEST((edit(now, {"REPLACE", "3", "h:3"}).find(3)->store == quorate::incarnation{7, 3}));
}

BOOST_AUTO_TEST_CASE(what_cannot_be_is_refused) {
    auto now = report(majority::of(1), 2);
    BOOST_TEST(is(edit(now, {"ADD", "2", "h:9"}).error, "a member already"));
    BOOST_TEST(is(edit(now, {"ADD", "3", "h:2"}).error, "the address of node 2"));
    BOOST_TEST(is(edit(now, {"REMOVE", "1"}).error, "the last voter"));
    BOOST_TEST(is(edit(now, {"DEMOTE", "1"}).error, "the last voter"));
    BOOST_TEST(is(edit(now, {"PROMOTE", "3"}).error, "not a member"));
    BOOST_TEST(is(edit(now, {"DEMOTE", "3"}).error, "not a member"));
    BOOST_TEST(is(edit(now, {"REMOVE", "3"}).error, "not a member"));
    now.configuration.target = now.configuration.current;
    BOOST_TEST(is(edit(now, {"REMOVE", "2"}).error, "another membership change is in progress"));
}

BOOST_AUTO_TEST_CASE(systems_are_shown_as_they_are_read) {
    BOOST_TEST(service::system_text(majority::of(1, 2, 3)) == "majority of (1,2,3)");
    BOOST_TEST(service::system_text(threshold_tree::of("2 of (1,2,3)")) == "majority of (1,2,3)");
    BOOST_TEST(service::system_text(threshold_tree::of("2 of (1:2,2)")) == "2 of (1:2, 2)");
    using any = quorate::one_of<majority, threshold_tree>;
    BOOST_TEST(service::system_text(any{majority::of(1, 2, 3)}) == "majority of (1,2,3)");
    BOOST_TEST(service::system_text(any{threshold_tree::of("2 of (1:2,2)")}) == "2 of (1:2, 2)");
    BOOST_TEST(service::is_majority(any{threshold_tree::of("2 of (1,2,3)")}));
    BOOST_TEST(!service::is_majority(any{threshold_tree::of("2 of (1:2,2)")}));
}

BOOST_AUTO_TEST_CASE(a_move_keeps_the_seat_in_any_system) {
    threshold_tree tree;
    BOOST_TEST_REQUIRE(service::read_system("commit all of (1,2) elect 1 of (1,2)", tree) == "");
    BOOST_TEST(service::system_text(moved(report(tree, 2), 1, 9).wanted.quorum) ==
               "commit 2 of (2, 9) elect 1 of (2, 9)");
    BOOST_TEST_REQUIRE(service::read_system("2 of (1,2,2 of (3,4,5))", tree) == "");
    threshold_tree expected;
    BOOST_TEST_REQUIRE(service::read_system("2 of (9,2,2 of (3,4,5))", expected) == "");
    BOOST_TEST((moved(report(tree, 5), 1, 9).wanted.quorum == expected));

    auto const now = report(majority::of(1, 2, 3), 4);
    auto const voter = moved(now, 2, 9);
    BOOST_TEST((voter.wanted.quorum == majority::of(1, 3, 9)));
    BOOST_TEST(!voter.find(2));
    BOOST_TEST_REQUIRE(voter.find(9));
    BOOST_TEST(voter.find(9)->address == "h:9");
    BOOST_TEST(!voter.find(9)->store);
    auto const learner = moved(now, 4, 9);
    BOOST_TEST((learner.wanted.quorum == majority::of(1, 2, 3)));
    BOOST_TEST((learner.find(9) && !learner.find(4)));
}

BOOST_AUTO_TEST_CASE(a_move_can_be_repeated_but_merges_no_members) {
    auto now = report(majority::of(1, 2, 3), 4);
    now.committed = false;
    BOOST_TEST(moved(now, 9, 3).soon);
    now.committed = true;
    BOOST_TEST(moved(now, 9, 3).done);
    BOOST_TEST(is(moved(now, 1, 4).error, "node 4, which is a member already"));
    BOOST_TEST(is(moved(now, 1, 1).error, "its own place"));
    BOOST_TEST(is(moved(now, 8, 9).error, "node 8 is not a member"));
    BOOST_TEST(is(moved(now, 1, 9, {}, "h:2").error, "the address of node 2"));
    BOOST_TEST(moved(now, 1, 9, {}, "h:1").error == "");
}

BOOST_AUTO_TEST_CASE(a_move_spreads_only_priorities_that_were_spread) {
    for (std::uint64_t group = 1; group <= 20; ++group) {
        auto now = report(majority::of(1, 2, 3), 3);
        auto& members = now.configuration.current.members;
        auto first = now.wanted();
        quorate::spread_leader({group}, first.members, first.quorum);
        for (std::size_t i = 0; i < 3; ++i) members[i].priority = first.members[i].priority;
        auto const spread = moved(now, 1, 9, {group});
        auto expected = spread.wanted.members;
        quorate::spread_leader({group}, expected, spread.wanted.quorum);
        for (auto const& m : expected) BOOST_TEST(spread.find(m.id.value)->priority == m.priority);
        members[0].priority = 5;
        BOOST_TEST(moved(now, 1, 9, {group}).find(9)->priority == 5);
    }
}

// (rule: data-decides-alone)
BOOST_AUTO_TEST_CASE(the_servers_stay_a_majority_without_the_witnesses) {
    auto const added = edit(report(majority::of(1, 2), 2), {"ADD", "3", "h:3", "WITNESS"});
    BOOST_TEST(added.error == "");
    BOOST_TEST(added.find(3)->witness);
    BOOST_TEST((added.wanted.quorum == majority::of(1, 2, 3)));
    BOOST_TEST(edit(with_witness(), {"REMOVE", "3"}).error == "");
    for (auto const& w : {words{"REMOVE", "2"}, {"DEMOTE", "1"}, {"ADD", "4", "h:4", "WITNESS"}})
        BOOST_TEST(is(edit(with_witness(), w).error, "first add a server"), w[0]);
}

// (rule: witness-never-leads)
BOOST_AUTO_TEST_CASE(a_witness_gets_no_priority) {
    for (auto const& w :
         {words{"PRIORITY", "3", "1"}, {"ADD", "4", "h:4", "LEARNER", "WITNESS", "PRIORITY", "1"}})
        BOOST_TEST(is(edit(with_witness(), w).error, "its priority must be 0"), w[0]);
}

// (rule: role-is-for-life)
BOOST_AUTO_TEST_CASE(a_role_changes_only_on_request_and_with_another_store) {
    auto now = with_witness();
    for (auto const& w : {words{"ADDRESS", "3", "h:9"},
                          {"DEMOTE", "3"},
                          {"PRIORITY", "3", "0"},
                          {"SYSTEM", "majority of (1,2)"},
                          {"PLAN", "REPLACE", "3", "h:3"}}) {
        auto const e = edit(now, w);
        BOOST_TEST((e.error.empty() && e.find(3)->witness && !e.find(2)->witness), w[0]);
    }
    BOOST_TEST(moved(now, 3, 4).find(4)->witness);
    now.members[2].reachable = quorate::reachability::no;
    BOOST_TEST(is(edit(now, {"REPLACE", "3", "h:3"}).error, "as a witness, with an empty"));

    now.members[2].other_store = quorate::incarnation{5, 5};
    BOOST_TEST(is(edit(now, {"REPLACE", "3", "h:3"}).error, "keeps that role: append 'server'"));
    auto const server = edit(now, {"REPLACE", "3", "h:3", "SERVER"});
    BOOST_TEST((server.error.empty() && !server.find(3)->witness));

    now = report(majority::of(1, 2, 3), 3);
    now.configuration.current.members[2].priority = 7;
    now.members[2].other_store = quorate::incarnation{quorate::witness_mark, 5};
    BOOST_TEST(is(edit(now, {"REPLACE", "3", "h:3"}).error, "append 'witness'"));
    auto const witness = edit(now, {"REPLACE", "3", "h:3", "WITNESS"});
    BOOST_TEST((witness.error.empty() && witness.find(3)->witness));
    BOOST_TEST(witness.find(3)->priority == 0);
}

BOOST_AUTO_TEST_CASE(edits_change_only_the_zone_spare_or_pause_that_they_name) {
    auto now = report(majority::of(1, 2, 3), 5);
    now.configuration.current.placements = {{{1}, "a"}, {{4}, "b", true}};
    now.configuration.current.autopilot_paused = true;
    auto const after = [&](words const& w) {
        auto const e = edit(now, w);
        if (!e.error.empty()) return e.error;
        auto const next =
            quorate::membership::name_stores(e.wanted, now.configuration, [](quorate::node_id id) {
                return std::optional{quorate::incarnation{9, id.value}};
            });
        std::string out = next.autopilot_paused ? "paused" : "active";
        for (auto const& p : next.placements)
            out += " " + std::to_string(p.id.value) + p.zone + (p.spare ? "*" : "");
        return out;
    };
    BOOST_TEST(after({"priority", "2", "1"}) == "paused 1a 4b*");
    BOOST_TEST(after({"address", "4", "h:9"}) == "paused 1a 4b*");
    BOOST_TEST(after({"demote", "1"}) == "paused 1a 4b*");
    BOOST_TEST(after({"promote", "4"}) == "paused 1a 4b");
    BOOST_TEST(after({"system", "majority of (1,2,4)"}) == "paused 1a 4b");
    BOOST_TEST(after({"demote", "4"}) == "paused 1a 4b");
    BOOST_TEST(after({"remove", "4"}) == "paused 1a");
    BOOST_TEST(after({"spare", "5"}) == "paused 1a 4b* 5*");
    BOOST_TEST(after({"add", "6", "h:6", "spare"}) == "paused 1a 4b* 6*");
    BOOST_TEST(after({"zone", "4", "c"}) == "paused 1a 4c*");
    BOOST_TEST(after({"zone", "1", "none"}) == "paused 4b*");
    BOOST_TEST(after({"autopilot", "resume"}) == "active 1a 4b*");
    BOOST_TEST(is(after({"spare", "1"}), "node 1 is a voter: first make it a learner"));
    BOOST_TEST(edit(now, {"demote", "5"}).done);
    BOOST_TEST(is(after({"zone", "9", "a"}), "node 9 is not a member"));
    now.members[0].announced_zone = "a";
    BOOST_TEST(is(edit(now, {"zone", "1", "c"}).note, "it announces zone a"));
}

BOOST_AUTO_TEST_SUITE_END()
