// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: stored-bytes-keep-their-type) library/node/edits.cpp makes the usual edits to a service.
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/codecs/detail/outline.hpp>
#include <quorate/codecs/detail/type_rows.hpp>
#include <string>
#include <variant>

BOOST_AUTO_TEST_SUITE(codecs_type_rows)

namespace {

template <class Stored, class Own>
std::string change() {
    using namespace quorate::codecs;
    return find_change(rows_of(outline_of<Stored>::value, 1), rows_of(outline_of<Own>::value, 1));
}

// clang-format off
struct put { int count; };
struct take { int count; };
struct cancel { int count; };
template <class T> struct current_first { T current, previous; };
template <class T> struct previous_first { T previous, current; };
struct users { struct erase { int id; }; };
struct orders { struct erase { int id; }; };
// clang-format on
using two = std::variant<put, take>;
using three = std::variant<put, take, cancel>;

}  // namespace

BOOST_AUTO_TEST_CASE(an_appended_alternative_can_be_rolled_back) {
    BOOST_TEST((change<current_first<two>, current_first<three>>()) == "");
    BOOST_TEST((change<current_first<three>, current_first<two>>()) == "");
    BOOST_TEST((change<three, std::variant<put, cancel>>()) == "cancel has moved");
}

BOOST_AUTO_TEST_CASE(an_appended_alternative_does_not_hide_a_swap) {
    BOOST_TEST((change<current_first<two>, previous_first<three>>()) == "previous has moved");
}

BOOST_AUTO_TEST_CASE(alternatives_of_one_name_differ_by_their_scope) {
    using before = std::variant<users::erase, orders::erase>;
    using after = std::variant<orders::erase, users::erase>;
    BOOST_TEST((change<before, after>().ends_with("orders::erase has moved")));
    BOOST_TEST((change<std::variant<users::erase>, before>()) == "");
}

BOOST_AUTO_TEST_CASE(a_byte_keeps_its_sign) {
    BOOST_TEST((change<current_first<std::uint8_t>, current_first<std::int8_t>>()) ==
               "current is i8 but was saved as byte");
}

BOOST_AUTO_TEST_SUITE_END()
