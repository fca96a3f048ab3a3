// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/quorums/tie_break.hpp>
#include <quorate/quorums/weighted.hpp>
#include <quorate/service/detail/process/first_quorum.hpp>
#include <stdexcept>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_process_first_quorum)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(a_new_cluster_has_a_majority_unless_the_program_chooses) {
    using quorate::tie_break;
    std::vector<quorate::first_member> const all{{{1}, "a:1"}, {{2}, "b:1"}, {{3}, "c:1"}};
    BOOST_TEST(system_text(first_quorum<quorate::majority>(all, {}).value()) ==
               "majority of (1,2,3)");
    BOOST_TEST(is_majority(first_quorum<quorate::weighted>(all, {}).value()));
    BOOST_TEST((first_quorum<tie_break>(all, {}).value() == tie_break::of(1, 2, 3)));
    auto const last_breaks = [](auto const& members) { return tie_break::of({3}, members); };
    BOOST_TEST((first_quorum<tie_break>(all, last_breaks).value() == tie_break::of(3, 1, 2)));
}

BOOST_AUTO_TEST_CASE(spares_are_left_out_also_of_the_choice_of_a_program) {
    std::vector<quorate::first_member> const all{
        {{1}, "a:1"}, {.id = {2}, .address = "b:1", .spare = true}, {{3}, "c:1"}};
    BOOST_TEST(system_text(first_quorum<quorate::majority>(all, {}).value()) ==
               "majority of (1,3)");
    auto const of_all = [](auto const& members) { return quorate::weighted::of(members); };
    BOOST_TEST(first_quorum<quorate::weighted>(all, of_all).value().members().size() == 2U);
}

BOOST_AUTO_TEST_CASE(a_restore_ignores_a_choice_that_is_not_for_its_one_member) {
    using quorate::weighted;
    quorate::first_member const only{{2}, "b:1"};
    auto const of_two = [](auto const&) { return weighted::of({{1, 1}, {2, 1}}); };
    auto const throws = [](auto const&) -> weighted { throw std::runtime_error{"three only"}; };
    BOOST_TEST(system_text(quorum_of_one<weighted>(only, of_two)) == "majority of (2)");
    BOOST_TEST(system_text(quorum_of_one<weighted>(only, throws)) == "majority of (2)");
    BOOST_TEST(chosen_quorum<weighted>({only}, throws).why_not ==
               "the program's first_quorum threw: three only");
}

BOOST_AUTO_TEST_CASE(only_a_restore_without_a_rule_or_other_listed_voters_may_serve_at_once) {
    using quorate::majority;
    using enum quorate::driver::awaits_voters;
    process_options o;
    o.id = {2};
    o.mode = start_mode::restore;
    o.members = {{{2}, "b:1"}, {.id = {3}, .address = "c:1", .spare = true}};
    BOOST_TEST((lone_start_of<majority>(o, {}, false).awaits == if_there_were_several));
    BOOST_TEST((lone_start_of<majority>(o, {}, true).awaits == always));
    o.members.push_back({{4}, "d:1"});
    BOOST_TEST((lone_start_of<majority>(o, {}, false).awaits == always));
    BOOST_TEST((lone_start_of<majority>(o, {}, false).instead_of_one == majority::of(2, 4)));
    o.members.clear();
    o.mode = start_mode::recover;
    BOOST_TEST((lone_start_of<majority>(o, {}, false).awaits == always));
}

BOOST_AUTO_TEST_SUITE_END()
