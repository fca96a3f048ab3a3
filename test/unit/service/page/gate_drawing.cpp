// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <optional>
#include <quorate/service/detail/page/gate_drawing.hpp>
#include <string>
#include <support/sample_views.hpp>

BOOST_AUTO_TEST_SUITE(service_page_gate_drawing)

namespace service = quorate::service;
using namespace sample_views;
using quorate::question;

namespace {

service::gate_drawing drawing(cluster_view const& v, question which = question::commits) {
    return {v, v.quorum.systems.front(), which,
            v.leads ? std::optional{service::working_now(v)} : std::nullopt};
}

/// The texts of the drawing, each followed by '|', with '+' and '-' for the marks of gates.
std::string texts(cluster_view const& v, question which = question::commits) {
    auto svg = drawing(v, which).draw(800).content.markup();
    for (auto const& [from, to] : {std::pair<std::string, char const*>{"</text>", "|"},
                                   {"&#10003;", "+"},
                                   {"&#10005;", "-"},
                                   {"\xC3\x97", "x"}})
        for (auto at = svg.find(from); at != std::string::npos; at = svg.find(from))
            svg.replace(at, from.size(), to);
    for (auto at = svg.find('<'); at != std::string::npos; at = svg.find('<'))
        svg.erase(at, svg.find('>', at) + 1 - at);
    return svg;
}

bool has_two_figures(cluster_view const& v) {
    return service::gate_figures(v, v.quorum.systems.front(), service::working_now(v))
               .markup()
               .find("To elect a leader") != std::string::npos;
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_gate_shows_whether_it_is_satisfied) {
    auto const v = with_down(view("2 of (1, 2 of (2,3,4), 2 of (5,6))"), {2, 3});
    BOOST_TEST(texts(v) ==
               "+ Needs 2 of 3, has 2|1|- Needs 2 of 3, has 1|2 down|3 down|4|"
               "+ Needs all 2, has 2|5|6|");
    BOOST_TEST(drawing(v).description() ==
               v.system + ". Satisfied now. Node 2: down. Node 3: down.");
}

BOOST_AUTO_TEST_CASE(weights_and_vacant_seats) {
    BOOST_TEST(texts(view(configuration{voters("3 of (1:2, 2, 3, 4)", 4), {}})) ==
               "+ Needs weight 3 of 5, has 4|1 x2|2|3|4 vacant|");
}

BOOST_AUTO_TEST_CASE(what_is_not_known_is_not_marked) {
    auto v = view(majority_text(3));
    BOOST_TEST(texts(as_follower(v)) == "Needs 2 of 3|1|2|3|");
    member(v, 2).answers = member(v, 3).answers = quorate::reachability::unknown;
    BOOST_TEST(texts(v) == "Needs 2 of 3, has 1|1|2 unknown|3 unknown|");
}

BOOST_AUTO_TEST_CASE(the_rules_are_drawn_apart_if_they_or_their_voters_differ) {
    BOOST_TEST(has_two_figures(view("commit 2 of (1,2,3,4) elect 3 of (1,2,3,4)")));
    auto v = view(majority_text(3));
    BOOST_TEST(!has_two_figures(v));
    member(v, 2).repairs = true;
    member(v, 3).refuses = true;
    BOOST_TEST(has_two_figures(v));
    BOOST_TEST(texts(v, question::commits) == "+ Needs 2 of 3, has 2|1|2|3 refuses|");
    BOOST_TEST(texts(v, question::elects) == "+ Needs 2 of 3, has 2|1|2 no vote|3|");
}

BOOST_AUTO_TEST_CASE(a_type_without_gates_is_one_box) {
    auto const v = without_gates(view(majority_text(3)));
    BOOST_TEST(texts(v) == "+ Custom rule|1|2|3|");
    BOOST_TEST(texts(with_down(v, {2, 3})) == "- Custom rule|1|2 down|3 down|");
}

BOOST_AUTO_TEST_CASE(large_systems_wrap_to_the_width) {
    for (auto const& text : {majority_text(1), majority_text(32), listed_sets_text()}) {
        auto const v = with_down(view(text), {1});
        for (std::size_t const width : {296U, 840U})
            BOOST_TEST(drawing(v).draw(width).width <= width);
    }
}

BOOST_AUTO_TEST_SUITE_END()
