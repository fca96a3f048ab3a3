// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <atomic>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <quorate/backups/take.hpp>
#include <stdexcept>
#include <support/reserved_address.hpp>
#include "fleet.hpp"

BOOST_FIXTURE_TEST_SUITE(host_groups, host_test::fleet<>)

using namespace host_test;

struct error_log {
    void write(std::string_view line, events::severity level) {
        if (level == events::severity::error) errors.append(line) += '\n';
    }
    std::string errors;
};

BOOST_AUTO_TEST_CASE(groups_from_one_host_are_spread_rest_and_survive_a_restart) {
    constexpr std::uint64_t groups = 30;
    open_all(3);
    std::vector<std::future<error_code>> creations;
    for (std::uint64_t g = 1; g <= groups; ++g)
        creations.push_back(
            started([&](auto h) { at(1).async_create({g}, members(), std::move(h)); }));
    for (auto& c : creations) BOOST_TEST(!result_of(c));
    for (std::uint64_t g = 1; g <= groups; ++g) BOOST_REQUIRE(write(1 + g % 3, {g}, 100 + g));

    for (std::uint64_t g = 1; g <= groups; ++g) {
        auto list = members();
        spread_leader({g}, list, majority::of(1, 2, 3));
        auto const preferred = std::ranges::max(list, {}, &first_member::priority).id.value;
        BOOST_REQUIRE(eventually([&] { return leader({g}) == preferred; }));
    }
    BOOST_TEST(eventually([&] { return all_rest(); }));
    auto const status = at(2).status();
    BOOST_TEST(status.groups == groups);
    BOOST_TEST(status.links.size() == 2U);
    BOOST_TEST(status.log.syncs > 0U);
    BOOST_TEST(at(2).groups().size() == groups);

    // Each host comes back on another port.
    for (std::uint64_t id = 1; id <= 3; ++id) BOOST_TEST(!stop(id));
    open_all(3);
    for (std::uint64_t g = 1; g <= groups; ++g) {
        BOOST_TEST(at(3).find({g}));
        BOOST_TEST(read(3, {g}).all == std::set{100 + g});
    }
}

BOOST_AUTO_TEST_CASE(a_resting_group_outlives_the_host_of_its_leader) {
    open_all(3);
    BOOST_REQUIRE(!create(1, {7}, members()));
    BOOST_REQUIRE(write(2, {7}, 1));
    std::uint64_t lost = 0;
    BOOST_REQUIRE(eventually([&] { return all_rest() && (lost = leader({7})) != 0; }));
    auto const old = at(lost).find({7});
    hosts.erase(lost);
    BOOST_TEST(eventually([&] { return leader({7}) != 0; }));
    BOOST_TEST(write(1 + lost % 3, {7}, 2));
    BOOST_TEST(!completed([&](auto h) { old->async_wait(until::stopped, std::move(h)); }));
    BOOST_TEST(completed([&](auto h) { old->async_propose(3, std::move(h)); }) ==
               error_code{errc::not_running});
}

BOOST_AUTO_TEST_CASE(a_moved_replica_arrives_by_snapshot_and_leaves_no_files) {
    configure = [](auto& o) {
        o.node.snapshot_log_bytes = 1024;
        o.small_state_bytes_max = 0;
    };
    open_all(4);
    BOOST_REQUIRE(!create(1, {7}, members()));
    std::uint64_t written = 0;
    BOOST_REQUIRE(eventually([&] {
        return write(1, {7}, ++written) && std::ranges::all_of(members(), [&](auto const& m) {
                   auto const node = at(m.id.value).find({7});
                   return node && node->status().base;
               });
    }));
    BOOST_TEST(!std::filesystem::is_empty(directory_of(1) + "/snapshots"));

    BOOST_REQUIRE(change({7}, {2, 3, 4}));
    auto const moved = read(4, {7});
    BOOST_TEST(moved.all.size() == written);
    BOOST_TEST(moved.group.value == 7U);
    BOOST_TEST(eventually([&] {
        return at(1).groups().empty() && std::filesystem::is_empty(directory_of(1) + "/snapshots");
    }));

    // The other listed hosts still have the group, so no second one begins.
    BOOST_TEST(create(1, {7}, members()) == error_code{errc::wrong_cluster});
    // The host cannot know that no creator has named the new replica, so it keeps it.
    BOOST_TEST(!completed([&](auto h) { at(1).async_drop({7}, std::move(h)); }));
    BOOST_TEST(at(1).groups().empty());
}

BOOST_AUTO_TEST_CASE(small_states_make_no_files_and_survive_moves_and_restarts) {
    constexpr std::uint64_t groups = 10;
    configure = [](auto& o) { o.node.snapshot_log_bytes = 256; };
    open_all(4);
    std::uint64_t written[groups + 1]{};
    for (std::uint64_t g = 1; g <= groups; ++g) {
        BOOST_REQUIRE(!create(1, {g}, members()));
        BOOST_REQUIRE(eventually([&] {
            return write(1, {g}, ++written[g]) && std::ranges::all_of(members(), [&](auto& m) {
                       auto const node = at(m.id.value).find({g});
                       return node && node->status().base;
                   });
        }));
    }
    BOOST_REQUIRE(change({1}, {4}));
    BOOST_TEST(read(4, {1}).all.size() == written[1]);

    for (std::uint64_t id = 1; id <= 4; ++id) BOOST_TEST(!stop(id));
    for (std::uint64_t id = 1; id <= 4; ++id)
        BOOST_TEST(!std::filesystem::exists(directory_of(id) + "/snapshots"));
    open_all(4);
    for (std::uint64_t g = 1; g <= groups; ++g)
        BOOST_TEST(read(g == 1 ? 4 : 2, {g}).all.size() == written[g]);
}

BOOST_AUTO_TEST_CASE(a_state_on_either_side_of_the_limit_is_backed_up_and_survives_its_node) {
    configure = [](auto& o) { o.small_state_bytes_max = 50; };
    open_all(1);
    BOOST_REQUIRE(!create(1, {7}, members({1})));
    for (std::uint64_t n = 1; n <= 9; ++n) {
        BOOST_REQUIRE(write(1, {7}, n));
        fleet::host_type::node_type::backup backup;
        BOOST_REQUIRE(!completed([&](auto h) {
            backups::async_take(*at(1).find({7}),
                                [&, h = std::move(h)](error_code ec, auto source) mutable {
                                    backup = std::move(source);
                                    h(ec);
                                });
        }));
        BOOST_TEST(std::filesystem::exists(directory_of(1) + "/snapshots") ==
                   (50 < backup.id().digest.bytes));
        if (n % 3 != 0) continue;
        BOOST_TEST(eventually([&] { return at(1).find({7})->status().base; }));
        BOOST_REQUIRE(!completed([&](auto h) { at(1).find({7})->async_stop(std::move(h)); }));
        BOOST_REQUIRE(eventually([&] { return !create(1, {7}, members({1})); }));
        BOOST_TEST(read(1, {7}).all.size() == n);

        snapshot_chunk chunk;
        BOOST_REQUIRE(!backup.read(0, chunk));
        reader in{chunk.bytes};
        numbers copy;
        copy.load(in);
        BOOST_TEST(copy.all.size() == n);
    }
    BOOST_TEST(std::filesystem::exists(directory_of(1) + "/snapshots"));
}

BOOST_AUTO_TEST_CASE(a_host_that_misses_a_destruction_lists_an_orphan) {
    configure = [](auto& o) { o.node.forward_timeout = 2s; };
    open_all(3);
    BOOST_REQUIRE(!create(1, {7}, members()));
    BOOST_REQUIRE(write(3, {7}, 1));
    static_cast<void>(read(3, {7}));
    BOOST_REQUIRE(!stop(3));
    BOOST_REQUIRE(
        at_leader({7}, [](auto& host, auto h) { host.async_destroy({7}, std::move(h)); }));

    BOOST_REQUIRE(!open(3));
    host_status status;
    BOOST_REQUIRE(eventually([&] { return (status = at(3).status()).orphans == 1; }));
    BOOST_TEST(status.troubles.at(0).group.value == 7U);
    BOOST_TEST(status.troubles.at(0).text.find("drop this replica (quoratectl drop) only if") !=
               std::string::npos);
    BOOST_TEST(!completed([&](auto h) { at(3).async_drop({7}, std::move(h)); }));
    BOOST_TEST(completed([&](auto h) { at(3).async_drop({7}, std::move(h)); }) ==
               error_code{errc::wrong_group});
    BOOST_REQUIRE(!stop(3) && !open(3));
    BOOST_TEST(at(3).groups().empty());
}

BOOST_AUTO_TEST_CASE(a_removed_member_that_repeats_the_creation_is_told_so) {
    configure = [](auto& o) { o.node.forward_timeout = 1s; };
    open_all(3);
    BOOST_REQUIRE(!create(1, {7}, members()));
    static_cast<void>(read(2, {7}));  // a replica without entries cannot learn of its removal
    BOOST_REQUIRE(change({7}, {1, 3}));
    BOOST_REQUIRE(eventually([&] { return at(2).groups().empty(); }));
    BOOST_TEST(create(2, {7}, members()) == error_code{errc::wrong_cluster});
}

BOOST_AUTO_TEST_CASE(writes_that_wait_for_a_leader_do_not_starve_other_groups) {
    configure = [](auto& o) {
        o.pending_writes_max = 2;
        o.awake_groups_max = 16;
        o.node.leader_wait = 1h;
    };
    open_all(2);
    BOOST_REQUIRE(!create(1, {1}, members({1})) && !create(1, {2}, members({1, 2})));
    BOOST_REQUIRE(!stop(2));
    auto const stuck = at(1).find({2});
    BOOST_REQUIRE(eventually([&] { return !stuck->status().leader; }));
    BOOST_REQUIRE(eventually([&] {
        stuck->async_propose(1, [](error_code, group_id) {});
        return 2 <= stuck->status().pending_writes && at(1).find({1})->status().resting;
    }));
    BOOST_TEST(write(1, {1}, 1));
}

BOOST_AUTO_TEST_CASE(a_host_that_returns_without_its_disk_leaves_its_groups_degraded) {
    configure = [address = quorate_test::reserved_address()](auto& o) {
        if (o.id == node_id{3}) o.transport.listen = address;
    };
    open_all(3);
    BOOST_REQUIRE(!create(1, {7}, members()));
    BOOST_REQUIRE(write(3, {7}, 1) && !stop(3));
    std::filesystem::remove_all(directory_of(3));
    BOOST_REQUIRE(!open(3));
    host_status status;
    BOOST_REQUIRE(eventually([&] { return (status = at(1).status()).degraded == 1; }));
    BOOST_TEST(status.troubles.at(0).text.starts_with("host 3 runs no replica"));
    BOOST_TEST(at(3).groups().empty());
}

BOOST_AUTO_TEST_CASE(all_members_may_create_a_group_at_once_and_again) {
    open_all(3);
    for (int round = 0; round < 2; ++round) {
        std::vector<std::future<error_code>> creations;
        for (std::uint64_t id = 1; id <= 3; ++id)
            creations.push_back(
                started([&](auto h) { at(id).async_create({7}, members(), std::move(h)); }));
        for (auto& c : creations) BOOST_TEST(!result_of(c));
        BOOST_TEST(write(2, {7}, static_cast<std::uint64_t>(round)));
    }
    BOOST_TEST(read(1, {7}).all.size() == 2U);
}

BOOST_AUTO_TEST_CASE(creating_a_group_again_restarts_its_stopped_node) {
    open_all(1);
    BOOST_REQUIRE(!create(1, {7}, members({1})));
    BOOST_REQUIRE(write(1, {7}, 5));
    BOOST_REQUIRE(!completed([&](auto h) { at(1).find({7})->async_stop(std::move(h)); }));
    BOOST_TEST(at(1).status().stopped == 1U);
    BOOST_TEST(eventually([&] { return !create(1, {7}, members({1})); }));
    BOOST_TEST(read(1, {7}).all == std::set<std::uint64_t>{5});
}

BOOST_AUTO_TEST_CASE(a_node_that_its_host_stops_is_no_trouble) {
    configure = [](auto& o) {
        o.store.direct_writes = false;  // a direct sync needs no thread of the disk
        o.node.core.election_timeout = patience;
    };
    open_all(1);
    BOOST_REQUIRE(!create(1, {7}, members({1})));
    BOOST_REQUIRE(write(1, {7}, 5));
    auto const node = at(1).find({7});

    // The drop cannot finish while both threads of the disk wait.
    std::promise<void> release;
    auto const released = release.get_future().share();
    for (int i = 0; i < 2; ++i) boost::asio::post(disk, [released] { released.wait(); });
    auto drop = started([&](auto h) { at(1).async_drop({7}, std::move(h)); });
    BOOST_REQUIRE(eventually([&] { return node->status().state == run_state::stopped; }));
    auto const status = at(1).status();
    BOOST_TEST(status.groups == 1U);
    BOOST_TEST(status.stopped == 0U);
    release.set_value();
    BOOST_TEST(!result_of(drop));
}

BOOST_AUTO_TEST_CASE(a_node_that_its_host_cannot_stop_is_reported) {
    configure = [this](auto& o) {
        o.machine = disk.get_executor();
        o.node.core.election_timeout = 200ms;
        o.node.core.heartbeat_interval = 20ms;
    };
    open_all(1);
    BOOST_REQUIRE(!create(1, {7}, members({1})));
    BOOST_REQUIRE(write(1, {7}, 5));

    std::promise<void> release;
    auto const is_stuck = std::make_shared<std::atomic<bool>>();
    auto const wait = [is_stuck, released = release.get_future().share()](numbers const&) {
        *is_stuck = true;
        released.wait();
    };
    at(1).find({7})->async_read(wait, [](error_code) {});
    BOOST_REQUIRE(eventually([&] { return is_stuck->load(); }));
    auto drop = started([&](auto h) { at(1).async_drop({7}, std::move(h)); });
    BOOST_TEST(eventually([&] { return at(1).status().stopped == 1; }));
    release.set_value();
    BOOST_TEST(!result_of(drop));
}

BOOST_AUTO_TEST_CASE(a_creation_waits_for_a_host_that_declines_and_can_be_cancelled) {
    declines = [](std::uint64_t id, group_id) { return id == 2; };
    open_all(2);
    BOOST_TEST(create(2, {8}, members({2})) == error_code{errc::wrong_group});

    boost::asio::cancellation_signal signal;
    auto creation = started([&](auto h) {
        at(1).async_create({7}, members({1, 2}),
                           boost::asio::bind_cancellation_slot(signal.slot(), std::move(h)));
    });
    BOOST_TEST(eventually([&] { return at(1).status().leaderless == 1; }));
    // The handler clears the slot on the context, so the context is held while it is in use.
    context.stop();
    for (auto& t : threads) t.join();
    signal.emit(boost::asio::cancellation_type::terminal);
    context.restart();
    for (auto& t : threads) t = std::thread{[this] { context.run(); }};
    BOOST_TEST(result_of(creation) == error_code{errc::cancelled});
    BOOST_TEST(!at(2).find({7}));
}

BOOST_AUTO_TEST_CASE(a_group_that_cannot_start_keeps_its_data_and_stops_no_other) {
    open_all(1);
    for (std::uint64_t g = 1; g <= 3; ++g)
        BOOST_REQUIRE(!create(1, {g}, members({1})) && write(1, {g}, g));
    BOOST_REQUIRE(!stop(1));
    declines = [](std::uint64_t, group_id group) {
        if (group.value == 2) throw std::runtime_error{"no such table"};
        return group.value == 1;
    };
    static error_log log;  // it must outlive the hosts
    configure = [](auto& o) { o.observer = observers::hints::writing_to(log); };
    BOOST_REQUIRE(!open(1));
    BOOST_TEST(log.errors.find("host 1: group 2: the replica cannot start: ") != std::string::npos);
    auto const status = at(1).status();
    BOOST_TEST_REQUIRE(status.stopped == 2U);
    BOOST_TEST(status.troubles.at(1).text.find("no such table") != std::string::npos);
    BOOST_TEST(!at(1).find({1}));
    BOOST_TEST(read(1, {3}).all.size() == 1U);

    declines = [](auto, auto) { return false; };
    BOOST_REQUIRE(!stop(1) && !open(1));
    BOOST_TEST(read(1, {2}).all == std::set<std::uint64_t>{2});
}

BOOST_AUTO_TEST_CASE(the_default_observer_logs_a_replica_that_stops) {
    static error_log log;  // it must outlive the hosts
    configure = [](auto& o) { o.observer = observers::hints::writing_to(log); };
    open_all(1);
    BOOST_REQUIRE(!create(1, {7}, members({1})) && write(1, {7}, 1));
    BOOST_TEST(!!completed(
        [&](auto h) { at(1).find({7})->async_propose(numbers::poison, std::move(h)); }));
    BOOST_REQUIRE(!stop(1));
    BOOST_TEST((log.errors.starts_with("host 1: group 7: ") &&
                log.errors.find("poisoned") != std::string::npos),
               log.errors);
    BOOST_TEST(std::ranges::count(log.errors, '\n') == 1);
}

BOOST_AUTO_TEST_CASE(a_caller_beyond_the_awake_groups_is_refused) {
    configure = [](auto& o) { o.awake_groups_max = 1; };
    open_all(1);
    for (std::uint64_t g = 1; g <= 2; ++g) BOOST_REQUIRE(!create(1, {g}, members({1})));
    BOOST_REQUIRE(eventually([&] { return all_rest(); }));
    BOOST_TEST(eventually([&] {
        auto first = started([&](auto h) { at(1).find({1})->async_propose(1, std::move(h)); });
        auto const second =
            completed([&](auto h) { at(1).find({2})->async_propose(1, std::move(h)); });
        return result_of(first) == errc::queue_full || second == errc::queue_full;
    }));
    BOOST_TEST(write(1, {2}, 2));
}

BOOST_AUTO_TEST_SUITE_END()
