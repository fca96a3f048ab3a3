// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/system/system_error.hpp>
#include <boost/test/unit_test.hpp>
#include <quorate/parse_members.hpp>
#include <string>

BOOST_AUTO_TEST_SUITE(node_parse_members)

namespace {

/// The list in a form of the test's own, or the error.
std::string parsed(std::string const& text) try {
    std::string out;
    for (auto const& m : quorate::parse_members(text))
        out += std::to_string(m.id.value) + "@" + m.address + (m.witness ? "w " : " ");
    return out;
} catch (boost::system::system_error const& e) {
    BOOST_TEST((e.code() == quorate::errc::option_invalid));
    return e.what();
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_file_gives_the_same_list_however_it_was_saved) {
    std::string utf16 = "\xFF\xFE";
    for (char const c : std::string{"1=a:1\r\n2=[::1]:2/witness\r\n"}) utf16 += {c, '\0'};
    for (std::string const& text :
         {std::string{"1=a:1,2=[::1]:2/witness"}, utf16,
          std::string{"\xEF\xBB\xBF# east\r\n1=a:1, # first\r\n\r\n\t2=[::1]:2/witness \r\n"},
          std::string{"1=a:1\r2=[::1]:2/witness,\n"}})
        BOOST_TEST(parsed(text) == "1@a:1 2@[::1]:2w ");
}

BOOST_AUTO_TEST_CASE(an_error_names_the_entry) {
    BOOST_TEST(parsed("# nobody\n").starts_with("members: needs at least one member"));
    BOOST_TEST(parsed("1=a:1\n1=b:1").starts_with("members: member 1 is listed twice"));
    BOOST_TEST(parsed("1=a:1\nb:1").starts_with("members: 'b:1' is not id=host:port"));
    BOOST_TEST(parsed("1=a:1 east").find("'a:1 east'") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()
