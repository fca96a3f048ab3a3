// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/service/detail/admin/program_versions.hpp>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_program_versions)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(the_old_program_is_told_by_its_level_and_then_by_its_version) {
    auto const is_older = [](member_view const& a, member_view const& b) {
        std::vector const both{a, b};
        return runs_old_program(a, both) && !runs_old_program(b, both);
    };
    auto const of = [](char const* version, std::uint32_t level = 2) {
        return member_view{.id = {1}, .program_version = version, .level_known = level};
    };
    BOOST_TEST(is_older(of("v1.9"), of("v1.10")));
    BOOST_TEST(is_older(of("9", 2), of("1", 3)));
    BOOST_TEST(is_older(of("quorate 0.2.0"), of("0.1")));
    BOOST_TEST(!is_older(of(""), of("1.0")));
    BOOST_TEST(!is_older(of("1.0"), of("1.0")));
}

BOOST_AUTO_TEST_CASE(a_version_must_fit_into_a_line_of_a_list) {
    using quorate::announcements::validate_version;
    BOOST_TEST(!validate_version(std::string(63, 'v')));
    for (auto const& bad : {std::string(64, 'v'), std::string{"1,2"}, std::string{"1\n"}})
        BOOST_TEST((validate_version(bad).code == quorate::errc::option_invalid));
}

BOOST_AUTO_TEST_CASE(an_upgrade_names_what_it_enables) {
    BOOST_TEST(enabled_text(0x102, 0x304, "1.5") == "release 1.5");
    BOOST_TEST(enabled_text(2, 3, "quorate 0.3.0") == "the new release");
    BOOST_TEST(enabled_text(0x002, 0x302) == "the new release, with exactly-once writes");
}

BOOST_AUTO_TEST_CASE(two_releases_with_one_version_are_listed_apart) {
    std::vector<member_view> const members{{.id = {1}, .program_version = "1", .level_known = 3},
                                           {.id = {2}, .program_version = "1", .level_known = 2}};
    BOOST_TEST(why_not_upgradable(members).starts_with("the old program still runs on node 2 ("));
}

BOOST_AUTO_TEST_CASE(a_witness_neither_is_old_nor_makes_a_server_old) {
    for (auto const* const version : {"quorate 0.3", "9.0"}) {
        std::vector<quorate::service::member_view> const all{
            {.id = {1}, .program_version = "1.4"},
            {.id = {3}, .program_version = version, .witness = true}};
        BOOST_TEST(quorate::service::why_not_upgradable(all) == "");
    }
}

BOOST_AUTO_TEST_CASE(the_level_for_zones_is_named_and_makes_no_program_old) {
    constexpr auto zoned = 2 | quorate::levels::with_zones;
    BOOST_TEST(enabled_text(2, zoned) == "zones, spares and the autopilot");
    std::vector<member_view> members{{.id = {1}, .level_known = 2},
                                     {.id = {2}, .level_known = zoned}};
    BOOST_TEST(why_not_upgradable(members) == "");
    members[0].level_known = 3;
    BOOST_TEST((runs_old_program(members[1], members) && !runs_old_program(members[0], members)));
}

BOOST_AUTO_TEST_SUITE_END()
