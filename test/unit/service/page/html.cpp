// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/service/detail/page/html.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(service_page_html)

using quorate::service::html;

BOOST_AUTO_TEST_CASE(strings_are_escaped_and_pieces_are_not) {
    html const inner{"<b>{}</b>", std::string{"<&>"}};
    html const outer{"<p title='{}'>{}{}</p>", "'\"", inner, std::uint8_t{65}};
    BOOST_TEST(outer.markup() == "<p title='&#39;&#34;'><b>&#60;&#38;&#62;</b>65</p>");
}

BOOST_AUTO_TEST_CASE(a_value_is_not_searched_for_placeholders) {
    BOOST_TEST((html{"{}|{}", "{}", 2}.markup()) == "{}|2");
}

BOOST_AUTO_TEST_SUITE_END()
