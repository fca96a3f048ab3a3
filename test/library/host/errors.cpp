// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <atomic>
#include <boost/asio/deferred.hpp>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <fstream>
#include <future>
#include <map>
#include <numeric>
#include <quorate/backups/take_all.hpp>
#include <string>
#include <vector>
#include "fleet.hpp"
#include "small_disk.hpp"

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
    BOOST_TEST(says(moved, errc::host_full, "host 2 has reached its limit groups_max"));
    BOOST_TEST(write(2, {1}, 1));
}

template <class Host>
error_code propose(Host& host, group_id group, std::uint64_t number) {
    auto const node = host.find(group);
    if (!node) return errc::wrong_group;
    return completed([&](auto h) { node->async_propose(number, std::move(h)); });
}
/// Writes the numbers from 1 to `count`, all at once.
template <class Host>
void fill(Host& host, group_id group, std::uint64_t count) {
    std::vector<std::uint64_t> missing(count);
    std::iota(missing.begin(), missing.end(), 1);
    BOOST_REQUIRE(eventually([&] {
        auto const node = host.find(group);
        std::map<std::uint64_t, std::future<error_code>> writes;
        for (auto const n : missing)
            writes[n] = started([&](auto h) { node->async_propose(n, std::move(h)); });
        std::erase_if(missing, [&](std::uint64_t n) { return !result_of(writes[n]); });
        return missing.empty();
    }));
}

// (rule: limits-reject-before-the-append)
BOOST_AUTO_TEST_CASE(a_group_above_its_log_limit_opens_and_may_have_a_larger_state) {
    open_all(1);
    BOOST_REQUIRE(!create(1, {1}, members({1})));
    fill(at(1), {1}, 600);
    BOOST_REQUIRE(!stop(1));
    configure = [](auto& o) {
        o.group_log_bytes_max = 4096;
        o.node.entry_bytes_max = 100;
    };
    BOOST_REQUIRE(!open(1));
    fill(at(1), {1}, 700);
    BOOST_TEST(read(1, {1}).all.size() == 700U);
    BOOST_TEST(eventually([&] {
        auto const s = at(1).find({1})->status();
        return s.last_index - s.base < 100;
    }));
}

// (rule: compaction-comes-first)
BOOST_AUTO_TEST_CASE(a_host_that_is_full_of_applied_entries_compacts_its_idle_groups) {
    open_all(1);
    for (std::uint64_t g = 1; g <= 3; ++g) {
        BOOST_REQUIRE(!create(1, {g}, members({1})));
        fill(at(1), {g}, 200);
    }
    BOOST_REQUIRE(!stop(1));
    configure = [](auto& o) { o.live_bytes_max = 16'000; };
    BOOST_REQUIRE(!open(1));
    BOOST_REQUIRE(eventually([&] { return at(1).status().log.live_bytes < 16'000; }));
    BOOST_TEST(write(1, {1}, 201));
    BOOST_REQUIRE(!stop(1));
    BOOST_REQUIRE(!open(1));
    for (std::uint64_t g = 2; g <= 3; ++g) BOOST_TEST(read(1, {g}).all.size() == 200U);
}

#ifdef __linux__
// (rule: full-disks-are-spared)
BOOST_AUTO_TEST_CASE(a_host_with_a_full_disk_stops_only_the_writes_that_need_it) {
    small_disk const small{directory.path() + "/small"};
    if (!small.is_mounted()) return;
    configure = [&](auto& o) {
        if (o.id.value == 3) o.directory = small.data();
    };
    open_all(3);
    auto led_by_1 = members();
    led_by_1[0].priority = 1;
    for (std::uint64_t g = 1; g <= 3; ++g) BOOST_REQUIRE(!create(1, {g}, led_by_1));
    auto led_by_3 = members();
    led_by_3[2].priority = 1;
    BOOST_REQUIRE(!create(3, {5}, led_by_3));
    BOOST_REQUIRE(!create(3, {6}, members({3})));
    BOOST_REQUIRE(eventually([&] { return at(3).find({5})->status().is_leader(); }));
    BOOST_REQUIRE(write(3, {1}, 1));
    auto const last_at = [&](std::uint64_t id) { return at(id).find({1})->status().last_index; };

    small.leave_free(7);
    BOOST_REQUIRE(eventually([&] { return propose(at(3), {6}, 1) == errc::host_full; }));
    BOOST_TEST((at(3).status().is_full && at(3).status().disk.level == disk_level::full));
    BOOST_TEST(says(create(3, {4}, members({3})), errc::host_full, "disk of host 3"));
    BOOST_TEST(write(3, {6}, 0));
    BOOST_TEST(read(3, {6}).all.contains(0));
    BOOST_TEST(until_done(3, {6}, [](auto& n, auto h) { n.async_take_snapshot(std::move(h)); }));
    BOOST_TEST(write(3, {5}, 1));
    BOOST_TEST(!at(3).find({5})->status().is_leader());
    for (std::uint64_t g = 1; g <= 3; ++g) BOOST_TEST(write(1, {g}, 2));
    BOOST_TEST(eventually(
        [&] { return at(1).find({1})->status().resting && at(3).find({1})->status().resting; }));
    BOOST_TEST(last_at(3).value < last_at(1).value);
    BOOST_TEST(at_leader({2}, [](auto& host, auto h) { host.async_destroy({2}, std::move(h)); }));
    BOOST_REQUIRE(change({3}, {1, 2}));
    BOOST_TEST(eventually([&] { return !at(3).find({2}); }));
    BOOST_TEST(eventually([&] { return !at(3).find({3}); }));

    small.leave_free(1);
    BOOST_TEST(eventually([&] { return propose(at(3), {6}, 0) == errc::host_full; }));
    small.free_all();
    BOOST_TEST(eventually([&] { return last_at(3) == last_at(1); }));
    BOOST_TEST(write(3, {6}, 2));
}
#endif

// (rule: full-hosts-stop-writes)
BOOST_AUTO_TEST_CASE(a_host_at_its_memory_limit_stops_only_the_writes_that_need_it) {
    open_all(3);
    auto led_by_3 = members();
    led_by_3[2].priority = 1;
    BOOST_REQUIRE(!create(3, {1}, led_by_3));
    BOOST_REQUIRE(!create(1, {2}, members({1, 3})));
    auto const rejects = [&](std::uint64_t id, group_id group, std::uint64_t number) {
        return propose(at(id), group, number) == errc::host_full;
    };
    std::uint64_t const number = 600;  // so that even the compacted state exceeds the limit
    fill(at(1), {1}, number);
    BOOST_REQUIRE(read(3, {1}).all.size() == number);
    BOOST_REQUIRE(read(3, {2}).all.empty());
    BOOST_REQUIRE(!stop(3));
    configure = [](auto& o) { o.live_bytes_max = 4096; };
    BOOST_REQUIRE(!open(3));
    BOOST_REQUIRE(eventually([&] { return rejects(1, {2}, 1) && rejects(3, {2}, 1); }));
    BOOST_TEST(write(3, {2}, 0));  // frees space
    BOOST_TEST((at(3).status().is_full && !at(1).status().is_full));
    BOOST_TEST(says(create(3, {3}, members({3})), errc::host_full, "live_bytes_max"));

    BOOST_REQUIRE(write(3, {1}, number + 1));
    BOOST_TEST(leader({1}) != 3U);
    BOOST_TEST(read(1, {1}).all.contains(number + 1));

    BOOST_REQUIRE(change({1}, {1, 2}));
    BOOST_TEST(eventually([&] { return !at(3).status().is_full; }));
    BOOST_TEST(write(3, {2}, 1));
}

/// A command sets the size of the state. The size 1 makes `save` wait until `may_save`.
struct sized {
    using command = std::uint64_t;
    using result = void;

    void apply(command n) { bytes.resize(n); }
    void save(writer& out) const {
        if (bytes.size() == 1) {
            is_saving = true;
            may_save.wait(false);
        }
        out(bytes);
    }
    void load(reader& in) { in(bytes); }

    std::string bytes;
    static inline std::atomic<bool> is_saving = false;
    static inline std::atomic<bool> may_save = false;
};
struct sized_fleet : fleet<default_policies, sized> {
    bool take_snapshot(std::uint64_t id, group_id group) {
        return until_done(id, group, [](auto& n, auto h) { n.async_take_snapshot(std::move(h)); });
    }
};

// (rule: full-members-take-smaller-snapshots)
BOOST_FIXTURE_TEST_CASE(a_full_host_recovers_when_a_state_shrinks, sized_fleet) {
    configure = [](auto& o) {
        if (o.id.value == 3) o.live_bytes_max = 20'000;
    };
    open_all(3);
    auto led_by_3 = members();
    led_by_3[2].priority = 1;
    BOOST_REQUIRE(!create(3, {1}, led_by_3));
    BOOST_REQUIRE(write(3, {1}, 30'000));
    // The log takes a small state when it is compacted, which happens after a second snapshot.
    BOOST_REQUIRE(eventually([&] {
        return write(3, {1}, 30'000) && take_snapshot(3, {1}) && at(3).status().is_full &&
               leader({1}) % 3 != 0;
    }));
    BOOST_TEST(eventually([&] {
        return write(1, {1}, 10) && take_snapshot(1, {1}) && take_snapshot(2, {1}) &&
               !at(3).status().is_full;
    }));
}

// (rule: stuck-snapshots-lose-their-turn)
BOOST_FIXTURE_TEST_CASE(a_save_that_hangs_does_not_hold_up_other_groups, sized_fleet) {
    configure = [](auto& o) {
        o.node.core = {.election_timeout = 100ms, .heartbeat_interval = 10ms};
    };
    open_all(1);
    for (std::uint64_t g = 1; g <= 2; ++g) {
        BOOST_REQUIRE(!create(1, {g}, members({1})));
        BOOST_REQUIRE(write(1, {g}, g));
    }
    auto const snapshot_of = [&](group_id group) {
        return started([&](auto h) { at(1).find(group)->async_take_snapshot(std::move(h)); });
    };
    auto hung = snapshot_of({1});
    BOOST_TEST(eventually([] { return sized::is_saving.load(); }));
    auto other = snapshot_of({2});
    BOOST_TEST((other.wait_for(patience) == std::future_status::ready));
    sized::may_save = true;
    sized::may_save.notify_all();
    BOOST_TEST(!result_of(other));
    BOOST_TEST(!result_of(hung));
}

BOOST_AUTO_TEST_CASE(a_host_is_opened_once_and_serves_only_then) {
    auto& host = make(1);
    auto const open_again = [&] {
        return completed([&](auto h) { host.async_open(std::move(h)); });
    };
    auto stopped = started([&](auto h) { host.async_wait_stopped(std::move(h)); });
    BOOST_TEST(says(create(1, {7}, {{{1}, "127.0.0.1:1"}}), errc::not_running, "not open"));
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
struct two_disks : fleet<> {
    boost::asio::thread_pool second_disk{1};
};

// The first command needs the type record, so the log of the hung host is never asked to sync.
BOOST_FIXTURE_TEST_CASE(a_disk_that_hangs_before_the_first_command_is_noticed, two_disks) {
    open_all(2);
    configure = [&](auto& o) { o.disk = second_disk.get_executor(); };
    BOOST_REQUIRE(!open(3));
    auto list = members();
    list.front().priority = 1;
    BOOST_REQUIRE(!create(1, {7}, list));
    BOOST_REQUIRE(eventually([&] { return leader({7}) == 1 && all_rest(); }));
    // An idle log writes its mark after 100 ms, which would reveal the hang too. The test passes
    // without this pause, but would then check nothing.
    std::this_thread::sleep_for(500ms);

    std::promise<void> repair;
    boost::asio::post(second_disk, [repaired = repair.get_future()] { repaired.wait(); });
    BOOST_REQUIRE(write(1, {7}, 1));
    BOOST_TEST(eventually([&] { return at(3).status().is_disk_hung; }));
    BOOST_TEST(eventually([&] { return at(1).status().resting == 1; }));

    repair.set_value();
    BOOST_TEST(eventually([&] { return !at(3).status().is_disk_hung; }));
    BOOST_TEST(read(3, {7}).all.contains(1));
    BOOST_TEST(!stop(3));  // before its disk is destroyed
}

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
