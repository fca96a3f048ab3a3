// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/deferred.hpp>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <quorate/backups/take_all.hpp>
#include <string>
#include <vector>
#include "fleet.hpp"

BOOST_FIXTURE_TEST_SUITE(host_errors, host_test::fleet<>)

using namespace host_test;

bool says(error_code const& ec, errc code, char const* text) {
    BOOST_TEST_INFO(message_of(ec));
    return ec == code && message_of(ec).find(text) != std::string::npos;
}

BOOST_AUTO_TEST_CASE(a_bad_option_is_named_and_nothing_is_created) {
    using spoiler = void (*)(host_options<>&);
    std::pair<char const*, spoiler> const cases[] = {
        {"id", [](auto& o) { o.id = {}; }},
        {"name", [](auto& o) { o.name.clear(); }},
        {"directory", [](auto& o) { o.directory.clear(); }},
        {"groups_max", [](auto& o) { o.groups_max = 0; }},
        {"live_bytes_max", [](auto& o) { o.live_bytes_max = 0; }},
        {"awake_groups_max", [](auto& o) { o.awake_groups_max = 0; }},
        {"pending_writes_max", [](auto& o) { o.pending_writes_max = 0; }},
        {"wakes_per_second", [](auto& o) { o.wakes_per_second = 99; }},
        {"snapshot_transfers_max", [](auto& o) { o.snapshot_transfers_max = 0; }},
        {"snapshot_jobs_max", [](auto& o) { o.snapshot_jobs_max = 0; }},
        {"group_log_bytes_max", [](auto& o) { o.group_log_bytes_max = 1; }},
        {"small_state_bytes_max", [](auto& o) { o.small_state_bytes_max = (1U << 20U) + 1; }},
        {"entry_bytes_max", [](auto& o) { o.node.entry_bytes_max = 64U << 20U; }},
        {"reads_max", [](auto& o) { o.node.reads_max = 0; }},
        {"heartbeat_interval", [](auto& o) { o.node.core.heartbeat_interval = {}; }}};
    for (auto const& [name, spoil] : cases) {
        configure = spoil;
        BOOST_TEST(says(open(1), errc::option_invalid, name));
        BOOST_TEST((at(1).status().state == run_state::stopped));
        BOOST_TEST(completed([&](auto h) { at(1).async_wait_stopped(std::move(h)); }) ==
                   error_code{errc::option_invalid});
    }
    BOOST_TEST(!std::filesystem::exists(directory_of(1)));
}

BOOST_AUTO_TEST_CASE(a_directory_and_a_port_belong_to_one_host) {
    open_all(1);
    configure = [&](auto& o) { o.transport.listen = at(1).local_address(); };
    BOOST_TEST(open(2) == error_code{errc::address_in_use});
    configure = [&](auto& o) { o.directory = directory_of(1); };
    BOOST_TEST(open(3) == error_code{errc::store_locked});
    BOOST_REQUIRE(!stop(1));
    BOOST_TEST(open(3) == error_code{errc::store_foreign});
    configure = [](auto& o) { o.name = "another"; };
    BOOST_TEST(says(open(1), errc::store_foreign, "name"));
    configure = [](auto&) {};
    BOOST_TEST(!open(2));
}

BOOST_AUTO_TEST_CASE(a_host_of_another_name_shows_in_the_status) {
    open_all(1);
    configure = [](auto& o) { o.name = "another"; };
    BOOST_REQUIRE(!open(2));
    auto creation = started([&](auto h) {
        at(1).async_create({7}, members({1, 2}), std::move(h));
    });
    BOOST_TEST(eventually([&] {
        auto const links = at(1).status().links;
        return links.size() == 1 && !links[0].is_up && links[0].why.code == errc::wrong_cluster;
    }));
    BOOST_TEST(at(2).groups().empty());
    BOOST_TEST(!stop(1));
    BOOST_TEST(result_of(creation) == error_code{errc::not_running});
}

BOOST_AUTO_TEST_CASE(bad_creations_leave_nothing) {
    configure = [](auto& o) { o.groups_max = 1; };
    open_all(2);
    BOOST_TEST(says(create(1, {0}, members({1})), errc::option_invalid, "reserved"));
    BOOST_TEST(create(1, {transports::any_group}, members({1})) ==
               error_code{errc::option_invalid});
    BOOST_TEST(says(create(1, {7}, members({2})), errc::configuration_invalid, "not in the list"));
    BOOST_TEST(create(1, {7}, members({1, 1})) == error_code{errc::configuration_invalid});
    BOOST_TEST(create(1, {7}, {}) == error_code{errc::configuration_invalid});
    BOOST_TEST(says(create(1, {7}, {members({1})[0], {{2}, "127.0.0.1"}}), errc::address_invalid,
                    "host 2"));
    BOOST_TEST(at(1).groups().empty());
    BOOST_TEST(!create(1, {7}, members({1})));
    BOOST_TEST(says(create(1, {8}, members({1})), errc::host_full, "groups_max"));
    BOOST_TEST(completed([&](auto h) { at(1).async_destroy({8}, std::move(h)); }) ==
               error_code{errc::wrong_group});
}

BOOST_AUTO_TEST_CASE(a_host_with_too_many_groups_refuses_creations_and_moves_from_others) {
    configure = [](auto& o) { o.groups_max = o.id.value == 2 ? 1 : 10; };
    open_all(3);
    BOOST_REQUIRE(!create(2, {1}, members({2})));
    BOOST_REQUIRE(!create(1, {2}, members({1})));
    // The first creation makes the link. The second knows the limit at once, and leaves nothing.
    BOOST_TEST(says(create(3, {3}, members({2, 3})), errc::host_full, "host 2 has reached"));
    BOOST_TEST(says(create(3, {4}, members({2, 3})), errc::host_full, "groups_max"));
    BOOST_TEST(at(3).groups() == std::vector<group_id>{{3}});

    wanted_membership<majority> wanted{.members = {}, .quorum = majority::of(1, 2)};
    for (auto const& m : members({1, 2})) wanted.members.push_back({m.id, m.address});
    error_code moved;
    BOOST_REQUIRE(eventually([&] {
        moved = completed(
            [&](auto h) { at(1).find({2})->async_change_membership(wanted, std::move(h)); });
        return moved != errc::leader_not_ready && moved != errc::node_not_found;
    }));
    BOOST_TEST(says(moved, errc::host_full, "host 2 has reached its groups_max"));
    BOOST_TEST(write(2, {1}, 1));
}

// (rule: full-hosts-stop-writes)
BOOST_AUTO_TEST_CASE(a_full_follower_stops_the_writes_of_its_groups_until_one_has_moved) {
    configure = [](auto& o) { o.live_bytes_max = o.id.value == 3 ? 4096 : 1U << 30U; };
    open_all(3);
    auto led_by_1 = members();
    led_by_1[0].priority = 1;
    for (std::uint64_t g = 1; g <= 2; ++g) BOOST_REQUIRE(!create(1, {g}, led_by_1));
    auto const rejects = [&](std::uint64_t id, group_id group, std::uint64_t number) {
        auto const node = at(id).find(group);
        return node && completed([&](auto h) { node->async_propose(number, std::move(h)); }) ==
                           errc::host_full;
    };
    std::uint64_t number = 1;
    BOOST_REQUIRE(write(1, {1}, number));
    BOOST_REQUIRE(eventually([&] { return rejects(1, {1}, ++number); }));
    BOOST_TEST(eventually([&] { return rejects(2, {1}, number); }));  // forwarded
    BOOST_TEST(eventually([&] { return rejects(1, {2}, 1); }));
    BOOST_TEST((at(3).status().is_full && !at(1).status().is_full));
    BOOST_TEST(read(3, {1}).all.contains(1));
    BOOST_TEST(says(create(3, {3}, members({3})), errc::host_full, "live_bytes_max"));

    BOOST_REQUIRE(change({1}, {1, 2}));
    BOOST_TEST(write(1, {1}, number));
    BOOST_TEST(eventually([&] { return !at(3).status().is_full; }));
    BOOST_TEST(write(3, {2}, 1));
}

BOOST_AUTO_TEST_CASE(a_host_is_opened_once_and_serves_only_then) {
    auto& host = make(1);
    auto const open_again = [&] {
        return completed([&](auto h) { host.async_open(std::move(h)); });
    };
    auto stopped = started([&](auto h) { host.async_wait_stopped(std::move(h)); });
    BOOST_TEST(says(create(1, {7}, {{{1}, "127.0.0.1:1"}}), errc::not_running, "async_open"));
    BOOST_TEST(!open_again());
    BOOST_TEST(open_again() == error_code{errc::already_running});
    BOOST_TEST(!stop(1));
    BOOST_TEST(!result_of(stopped));
    BOOST_TEST(stop(1) == error_code{errc::not_running});
    BOOST_TEST(open_again() == error_code{errc::not_running});
    BOOST_TEST(create(1, {7}, members({1})) == error_code{errc::not_running});
}

BOOST_AUTO_TEST_CASE(deferred_calls_complete_after_their_host_is_destroyed) {
    wal_test::temporary_directory const own;
    boost::asio::io_context loop;
    std::optional<host_type> host;
    host.emplace(loop.get_executor(),
                 host_options<>{.id = {1}, .name = "tests", .directory = own.path()});
    std::vector<error_code> errors;
    auto const start_without_host = [&](auto... calls) {
        host.reset();
        loop.run();
        (std::move(calls)([&](error_code ec, auto const&...) { errors.push_back(ec); }), ...);
        return sizeof...(calls);
    };
    auto const later = boost::asio::deferred;
    auto stopped = host->async_wait_stopped(later);
    auto const count = start_without_host(
        host->async_open(later), host->async_create({7}, {{{1}, "127.0.0.1:1"}}, later),
        host->async_destroy({7}, later), host->async_drop({7}, later), host->async_stop(later),
        quorate::backups::async_take_all(*host, own.path() + "/backup", later));
    std::optional<error_code> end;
    std::move(stopped)([&](error_code ec) { end = ec; });
    BOOST_TEST((errors.empty() && !end));
    loop.restart();
    loop.run();
    BOOST_TEST((errors == std::vector<error_code>(count, errc::not_running)), errors.size());
    BOOST_TEST((end == error_code{}));
}

// The context ends after each number of handlers, from the opening to the end of a stop.
BOOST_AUTO_TEST_CASE(a_host_and_its_context_may_end_at_any_moment_in_either_order) {
    for (std::size_t handlers = 0; handlers < 400; ++handlers) {
        wal_test::temporary_directory const own;
        auto const share = std::make_shared<int>();
        std::shared_ptr<host_type::node_type> node;
        std::optional<host_type> host;
        bool has_stopped = false;
        {
            boost::asio::io_context loop;
            host.emplace(loop.get_executor(),
                         host_options<>{.id = {1}, .name = "tests", .directory = own.path()});
            auto const write_and_stop = [&, share](error_code) {
                if (!host || !(node = host->find({7}))) return;
                node->async_propose(1, [share](error_code, group_id) {});
                host->async_stop([&, share](error_code) { has_stopped = true; });
            };
            host->async_open([&, write_and_stop](error_code) {
                if (host) host->async_create({7}, {{{1}, host->local_address()}}, write_and_stop);
            });
            for (std::size_t n = 0; n < handlers && !has_stopped; ++n) loop.run_one();
            if (handlers % 3 != 0) host.reset();
            if (handlers % 3 == 2) loop.run();  // returns only if the host stops by itself
        }
        BOOST_TEST(share.use_count() == 1);
        if (has_stopped) return;
    }
    BOOST_FAIL("the host has never stopped");
}

BOOST_AUTO_TEST_SUITE_END()
