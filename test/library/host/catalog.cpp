// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/catalog.hpp>
#include <quorate/hosting/lost_groups.hpp>
#include <utility>
#include <vector>
#include "fleet.hpp"

BOOST_AUTO_TEST_SUITE(host_catalog)

using namespace host_test;

struct fixture : fleet<> {
    fixture() {
        configure = [this](auto& o) {
            o.groups_max = groups_max;
            o.live_bytes_max = live_bytes_max;
            o.log_slack_bytes = 0;
        };
    }
    error_code start(std::uint64_t id, catalog_options o = {.stable_after = 300ms}) {
        catalogs.insert_or_assign(id, catalog{make(id), std::move(o)});
        return completed([&](auto h) { at(id).async_open(std::move(h)); });
    }
    void start_all() {
        for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_REQUIRE(!start(id));
    }
    error_code adopt(std::vector<std::uint64_t> const& others) {
        return completed(
            [&](auto h) { catalogs.at(1).async_adopt(members(others), {}, std::move(h)); });
    }
    error_code create_all(group_set::range r) {
        return completed(
            [&](auto h) { catalogs.at(2).async_create(group_set::of(r), 0, std::move(h)); });
    }
    error_code destroy(std::uint64_t id, group_id group) {
        return completed([&](auto h) { at(id).async_destroy(group, std::move(h)); });
    }

    std::uint32_t groups_max = 100;
    std::uint64_t live_bytes_max = 1U << 30U;
    std::map<std::uint64_t, catalog<>> catalogs;
};

BOOST_FIXTURE_TEST_CASE(the_calls_of_a_host_go_through_an_adopted_catalog, fixture) {
    declines = [](auto, group_id group) { return group.value == 13; };
    start_all();
    BOOST_TEST((create_all({1, 1}) == errc::no_configuration));
    BOOST_REQUIRE(!create(1, {1}, members({1, 2})));
    BOOST_REQUIRE(write(1, {1}, 42));
    BOOST_REQUIRE(!adopt({3}));

    BOOST_TEST(!create(3, {1}, members({3})));  // without a catalog, this makes a second group
    BOOST_TEST(!at(3).find({1}));
    BOOST_TEST(catalogs.at(3).async_locate({1}, boost::asio::use_future).get().value != 0U);
    BOOST_TEST(read(2, {1}).all.contains(42));
    BOOST_TEST((!create(3, {2}, members()) && at(3).find({2})));
    BOOST_TEST(!create_all({1, 4}));
    BOOST_TEST(catalogs.at(3).async_groups(boost::asio::use_future).get().text() == "1-4");

    BOOST_TEST(!destroy(3, {1}));
    BOOST_TEST((at(1).groups() == std::vector<group_id>{{2}, {3}, {4}}));
    BOOST_TEST((create(1, {1}, members()) == errc::wrong_group));
    BOOST_TEST((destroy(3, {99}) == errc::wrong_group));
    BOOST_TEST((create_all({13, 13}) == errc::wrong_group));
    BOOST_TEST((create_all({20, 1000}) == errc::host_full));
    BOOST_TEST((create_all({9, 8}) == errc::request_invalid));
    auto const own = catalogs.at(1).status().group;
    BOOST_TEST(!at(1).find(own));
    BOOST_TEST(
        (completed([&](auto h) { at(1).async_drop(own, std::move(h)); }) == errc::wrong_group));

    // The log is cleaned many times meanwhile (rule: hosts-obey-one-catalog).
    for (std::uint64_t n = 0; n < 200; ++n) BOOST_REQUIRE(write(1, {2}, n));
    BOOST_TEST(at(3).status().log.moved_bytes != 0U);
    BOOST_REQUIRE(!stop(3));
    BOOST_TEST(!destroy(1, {3}));
    BOOST_TEST((open(3) == errc::option_invalid));
    BOOST_REQUIRE(!start(3));  // at a new address, which the autopilot stores in its groups
    BOOST_TEST(eventually([&] {
        auto const s = at(3).status();
        return !at(3).find({3}) && s.degraded + s.leaderless == 0;
    }));
}

// (rule: catalog-passes-limits)
BOOST_FIXTURE_TEST_CASE(full_hosts_adopt_a_catalog_and_destroy_a_group, fixture) {
    start_all();
    BOOST_REQUIRE(!create(1, {1}, members()));
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_REQUIRE(!stop(id));
    live_bytes_max = groups_max = 1;
    start_all();
    BOOST_REQUIRE(!adopt({2, 3}));
    for (auto const& h : catalogs.at(1).status().hosts) BOOST_TEST((h.is_full && h.has_catalog));
    BOOST_TEST(!destroy(2, {1}));
    BOOST_TEST(at(3).groups().empty());
}

BOOST_FIXTURE_TEST_CASE(a_survivor_rebuilds_the_catalog_and_chooses_its_recovered_copy, fixture) {
    start_all();
    BOOST_REQUIRE(!create(1, {1}, members()) && !create(1, {2}, members()));
    BOOST_REQUIRE(write(1, {1}, 42) && read(1, {1}).all.contains(42));
    BOOST_REQUIRE(!adopt({2, 3}));
    BOOST_REQUIRE(!destroy(1, {2}));
    auto const status = [&] { return catalogs.at(1).status(); };
    auto const first_uuid = status().uuid;
    auto const backup = catalogs.at(1).async_backup(boost::asio::use_future).get();
    auto const rebuild = [&](std::vector<std::byte> const& from) {
        return completed([&](auto h) {
            catalogs.at(1).async_rebuild({{2}, {3}}, from, std::move(h));
        });
    };

    BOOST_REQUIRE(!stop(2) && !stop(3));
    BOOST_REQUIRE(eventually([&] { return status().phase == catalog_phase::leaderless; }));
    BOOST_TEST((rebuild({backup.begin(), backup.end() - 1}) == errc::store_corrupt));
    BOOST_REQUIRE(!rebuild(backup));
    BOOST_TEST((status().uuid != first_uuid));
    BOOST_TEST(catalogs.at(1).async_groups(boost::asio::use_future).get().text() == "1");
    BOOST_TEST((create(1, {2}, members({1})) == errc::wrong_group));  // only the backup knows it

    BOOST_REQUIRE(!stop(1));
    host_options<> const stopped{.id = {1}, .name = "tests", .directory = directory_of(1)};
    BOOST_REQUIRE(!recover_lost_groups(stopped, {{1}}, majority::of(1)).second);
    BOOST_REQUIRE(!start(1));
    BOOST_REQUIRE(eventually([&] { return status().groups.conflicting == 1; }));
    auto const choose = [&](group_id group, node_id on) {
        return completed([&](auto h) {
            catalogs.at(1).async_choose_copy(group_set::only(group), on, std::move(h));
        });
    };
    BOOST_TEST((choose({1}, {2}) == errc::node_not_found));
    BOOST_TEST((choose({2}, {1}) == errc::wrong_group));
    BOOST_REQUIRE(!choose({1}, {1}));
    BOOST_TEST(eventually([&] {
        auto const s = status();
        return s.is_complete && s.groups.live == 1 && s.groups.conflicting + s.groups.lost == 0;
    }));
    BOOST_TEST(read(1, {1}).all.contains(42));
}

BOOST_FIXTURE_TEST_CASE(waiting_calls_end_with_a_cancellation_the_host_or_the_context, fixture) {
    auto const absent = [&] {
        BOOST_REQUIRE(!open(9));  // it ignores the catalog's messages
        return members({9});
    }();
    for (std::uint64_t const id : {1U, 2U}) BOOST_REQUIRE(!start(id, {absent}));
    BOOST_TEST(at(1).status().is_joining);
    auto const pause = [&](auto h) { catalogs.at(1).async_pause(true, std::move(h)); };
    boost::asio::cancellation_signal signal;
    auto cancelled = started(
        [&](auto h) { pause(boost::asio::bind_cancellation_slot(signal.slot(), std::move(h))); });
    auto stopped = started(pause);
    signal.emit(boost::asio::cancellation_type::terminal);
    BOOST_TEST((result_of(cancelled) == errc::cancelled));
    BOOST_REQUIRE(!stop(1));
    BOOST_TEST((result_of(stopped) == errc::outcome_unknown));
    hosts.erase(1);
    BOOST_TEST((completed(pause) == errc::not_running));
    at(2).async_create({1}, members({2}), [](error_code) { BOOST_ERROR("it has no catalog"); });
}

BOOST_FIXTURE_TEST_CASE(mistakes_are_named, fixture) {
    BOOST_TEST(message_of(start(1, {.replicas = 10})) == "replicas: must be from 1 to 9");
    BOOST_TEST((start(1, {.zone = "a b"}) == errc::option_invalid));
    BOOST_REQUIRE(!open(1));
    catalog late{at(1)};
    BOOST_TEST(
        (completed([&](auto h) { late.async_backup(std::move(h)); }) == errc::already_running));
}

BOOST_AUTO_TEST_SUITE_END()
