// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <quorate/hosting/lost_groups.hpp>
#include <quorate/membership/detail/successor.hpp>
#include <set>
#include <vector>
#include "tools.hpp"

BOOST_FIXTURE_TEST_SUITE(host_lost_groups, host_test::operated_fleet)

using namespace host_test;
using groups = std::vector<group_id>;

BOOST_AUTO_TEST_CASE(a_survivor_recovers_its_groups_and_grows_again) {
    configure = [](auto& o) { o.node.snapshot_log_bytes = 1024; };
    open_all(3);
    create_all(2, {1, 2, 3});
    BOOST_REQUIRE(!create(1, {3}, members({1})));
    for (std::uint64_t g = 1; g <= 3; ++g) BOOST_REQUIRE(write(1, {g}, 1));
    std::uint64_t written = 1;  // the log of group 2 depends on a snapshot
    BOOST_REQUIRE(
        eventually([&] { return write(1, {2}, ++written) && at(1).find({2})->status().base; }));
    for (std::uint64_t id = 1; id <= 3; ++id)
        for (std::uint64_t g = 1; g <= 2; ++g) static_cast<void>(read(id, {g}));
    auto const options = options_of(1);
    auto const alone = majority::of(1);
    BOOST_TEST(fails(recover_lost_groups(options, {{1}}, alone).second, errc::store_locked, ""));
    for (std::uint64_t id = 1; id <= 3; ++id) BOOST_REQUIRE(!stop(id));

    BOOST_TEST(find_lost_groups(options, {{2}}).first.empty());
    auto const lost = find_lost_groups(options, {{2}, {3}}).first;
    BOOST_REQUIRE((lost == groups{{1}, {2}}));
    auto const [planned, refused] = look_at_lost_groups(options, lost, alone);
    BOOST_TEST_REQUIRE(!refused, refused.text);
    BOOST_TEST(planned.at({1}).missing.size() == 2U);
    BOOST_TEST(!planned.at({1}).new_cluster);

    // One refusal stops all groups.
    auto const refusal = [&](groups const& list, majority const& q = majority::of(1)) {
        auto const bad = recover_lost_groups(options, list, q).second;
        BOOST_TEST((bad == look_at_lost_groups(options, list, q).second));
        return bad;
    };
    BOOST_TEST(fails(refusal({{1}, {3}}), errc::configuration_invalid, "group 3: "));
    BOOST_TEST(fails(refusal({{1}, {4}}), errc::wrong_group, "group 4: "));
    BOOST_TEST(fails(refusal(lost, majority::of(2)), errc::configuration_invalid, "only member"));
    BOOST_REQUIRE((find_lost_groups(options, {{2}, {3}}).first == lost));

    auto const [done, bad] = recover_lost_groups(options, {{1}, {2}, {1}}, alone);
    BOOST_TEST_REQUIRE(!bad, bad.text);
    BOOST_TEST((done.at({2}).last == planned.at({2}).last));
    BOOST_TEST(find_lost_groups(options, {{2}, {3}}).first.empty());
    BOOST_REQUIRE(!open(1));
    BOOST_TEST(read(1, {2}).all.size() == written);
    BOOST_TEST(read(1, {3}).all.size() == 1U);
    BOOST_REQUIRE(write(1, {1}, 2));
    BOOST_TEST((at(1).find({1})->status().cluster == done.at({1}).new_cluster));
    BOOST_TEST(membership::is_successor(done.at({1}).new_cluster, done.at({1}).old_cluster));

    BOOST_REQUIRE(!open(4) && !open(2));
    BOOST_REQUIRE(!completed([&](auto h) { at(2).async_drop({2}, std::move(h)); }));
    BOOST_REQUIRE(change({2}, {1, 2, 4}));
    BOOST_TEST(read(2, {2}).all.size() == written);
}

BOOST_AUTO_TEST_CASE(only_the_directory_of_this_host_is_opened) {
    auto options = options_of(1);
    auto const refusal = [&] {
        return recover_lost_groups(options, {{1}}, majority::of(1)).second;
    };
    BOOST_TEST((refusal().code == errc::store_not_found));
    BOOST_TEST(!std::filesystem::exists(directory_of(1)));
    BOOST_REQUIRE(!open(1) && !stop(1));
    BOOST_TEST(fails(find_lost_groups(options, {{1}}).second, errc::configuration_invalid,
                     "includes this host"));
    options.id = {2};
    BOOST_TEST(fails(refusal(), errc::store_foreign, "not of host 2"));
    options = options_of(1);
    options.name = "others";
    BOOST_TEST(fails(refusal(), errc::store_foreign, "different name"));
    options.name.clear();
    BOOST_TEST(fails(refusal(), errc::option_invalid, "name"));
}

BOOST_AUTO_TEST_SUITE_END()
