// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <atomic>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <quorate/backups/restore_host.hpp>
#include <quorate/backups/salvage_group.hpp>
#include <quorate/backups/take_all.hpp>
#include <quorate/hosting/lost_groups.hpp>
#include <set>
#include <string>
#include <string_view>
#include <support/served_leases.hpp>
#include <vector>
#include "tools.hpp"

BOOST_AUTO_TEST_SUITE(host_witnesses)

using namespace host_test;

/// Counts the lines about exposure that all hosts log.
struct exposure_log {
    void write(std::string_view line, events::severity) {
        if (line.find("exposed") != line.npos) ++lines;
    }
    std::atomic<int> lines{0};
};

/// Hosts 3 and 5 are witnesses. The log outlives the hosts.
struct fixture : exposure_log, operated_fleet {
    using operated_fleet::write;

    fixture() {
        configure = [this](auto& o) {
            o.witness = o.id.value == 3 || o.id.value == 5;
            o.node.snapshot_log_bytes = 1024;
            o.observer = observers::hints::writing_to(static_cast<exposure_log&>(*this));
        };
    }
    host_options<> witness_options() const {
        auto o = options_of(3);
        o.witness = true;
        return o;
    }
    /// Stops the host, and returns whether one of its files has these bytes.
    bool stores(std::uint64_t id, std::string const& bytes) {
        BOOST_REQUIRE(!stop(id));
        for (auto const& entry : std::filesystem::recursive_directory_iterator{directory_of(id)}) {
            if (!entry.is_regular_file()) continue;
            std::string all(entry.file_size(), '\0');
            std::ifstream{entry.path(), std::ios::binary}.read(all.data(), std::ssize(all));
            if (all.find(bytes) != all.npos) return true;
        }
        return false;
    }
    /// Whether this host leads `count` groups, which rest, and of which `exposed` are exposed.
    bool settles(std::uint64_t id, std::size_t count, std::size_t exposed) {
        return eventually([&] {
            auto const s = at(id).status();
            return s.leading == count && s.exposed == exposed && all_rest();
        });
    }
    /// Creates a group on the hosts 1, 2 and 3, which host 1 leads.
    void create_led_by_1(group_id group) {
        auto list = members();
        list.front().priority = 1;
        BOOST_REQUIRE(!create(1, group, list));
    }
};

// (rule: witness-keeps-positions; rule: witness-never-leads)
BOOST_FIXTURE_TEST_CASE(a_witness_host_leads_nothing_and_stores_no_command, fixture) {
    constexpr std::uint64_t groups = 12;
    constexpr std::uint64_t marker = 0x4D52'4B52'4D52'4B52;
    open_all(3);
    create_all(groups, {1, 2, 3});
    for (std::uint64_t g = 1; g <= groups; ++g) BOOST_REQUIRE(write(1 + g % 2, {g}, marker));
    BOOST_TEST(eventually([&] {
        auto const first = at(1).status().leading;
        return all_rest() && first != groups && first + at(2).status().leading == groups;
    }));
    BOOST_TEST(at(3).status().witness);
    BOOST_TEST(at(3).status().troubles.empty());
    BOOST_TEST(at(1).status().links.back().witness);
    BOOST_TEST(completed([&](auto h) { at(3).find({1})->async_propose(1, std::move(h)); }) ==
               error_code{errc::not_leader});

    for (std::uint64_t g = 1; g <= groups; ++g)
        BOOST_TEST(
            at_leader({g}, [&](auto& host, auto h) { host.async_destroy({g}, std::move(h)); }));
    for (auto& each : hosts) BOOST_TEST(eventually([&] { return each.second.groups().empty(); }));
    writer bytes;
    encode(bytes, marker);
    std::string const text{reinterpret_cast<char const*>(bytes.view().data()), bytes.size()};
    BOOST_TEST(stores(1, text));
    BOOST_TEST(!stores(3, text));
}

// (rule: lean-after-proof-or-timeout; rule: protected-is-proven)
BOOST_FIXTURE_TEST_CASE(resting_groups_become_exposed_and_protected_without_a_call, fixture) {
    constexpr std::uint64_t groups = 20;
    open_all(3);
    for (std::uint64_t g = 1; g <= groups; ++g) create_led_by_1({g});
    BOOST_REQUIRE(settles(1, groups, 0));

    hosts.erase(2);
    BOOST_REQUIRE(settles(1, groups, groups));
    for (std::uint64_t g = 1; g <= groups; ++g) BOOST_REQUIRE(write(1, {g}, g));
    BOOST_REQUIRE(settles(1, groups, groups));
    BOOST_TEST(eventually([&] { return groups * 1s < at(1).status().exposed_time && lines != 0; }));

    BOOST_REQUIRE(!open(2));
    BOOST_REQUIRE(settles(1, groups, 0));
    BOOST_TEST(lines < static_cast<int>(groups));

    hosts.erase(1);
    BOOST_REQUIRE(settles(2, groups, groups));
    for (std::uint64_t g = 1; g <= groups; ++g) BOOST_TEST(read(2, {g}).all == std::set{g});
}

// (rule: state-precedes-its-cut)
BOOST_FIXTURE_TEST_CASE(a_witness_moves_by_the_head_of_a_snapshot_and_restarts_from_it, fixture) {
    open_all(5);
    create_led_by_1({7});
    std::uint64_t written = 0;
    auto const write_until_compacted = [&](std::uint64_t id) {
        BOOST_REQUIRE(eventually([&] { return at(id).find({7}) != nullptr; }));
        auto const before = at(id).find({7})->status().base;
        BOOST_REQUIRE(eventually(
            [&] { return write(1, {7}, ++written) && before < at(id).find({7})->status().base; }));
    };
    for (std::uint64_t id = 1; id <= 3; ++id) write_until_compacted(id);

    BOOST_REQUIRE(change({7}, {1, 2, 5}));
    BOOST_TEST(eventually([&] { return at(3).groups().empty(); }));
    for (int restart = 0; restart != 2; ++restart) {
        BOOST_REQUIRE(!stop(5) && !open(5));
        BOOST_TEST(at(5).find({7})->status().base.value != 0U);
        write_until_compacted(5);
    }
    BOOST_TEST(!std::filesystem::exists(directory_of(5) + "/snapshots"));

    // A server that moves in gets the whole state.
    BOOST_REQUIRE(change({7}, {1, 4, 5}));
    BOOST_TEST(read(4, {7}).all.size() == written);

    // A program with other types takes over the witness's directory, and its vote is needed.
    BOOST_REQUIRE(!stop(5) && !stop(4));
    auto options = options_of(5);
    options.witness = true;
    options.node.core = {.election_timeout = 500ms, .heartbeat_interval = 50ms};
    options.addresses[{1}] = at(1).local_address();
    host<served_test::leases> other{context.get_executor(), options};
    BOOST_REQUIRE(!completed([&](auto h) { other.async_open(std::move(h)); }));
    BOOST_TEST(write(1, {7}, 0));
    BOOST_TEST(!completed([&](auto h) { other.async_stop(std::move(h)); }));
}

// (rule: role-is-for-life; rule: data-decides-alone)
BOOST_FIXTURE_TEST_CASE(a_host_keeps_its_role_and_creations_must_name_it, fixture) {
    open_all(3);
    auto const refusal = [&](std::uint64_t id, std::vector<first_member> const& list) {
        auto const ec = create(id, {8}, list);
        return failure{static_cast<errc>(ec.value()), message_of(ec)};
    };
    auto const invalid = errc::configuration_invalid;
    auto unmarked = members();
    unmarked.back().witness = false;
    BOOST_TEST(fails(refusal(3, members()), invalid, "create it on one of its servers"));
    BOOST_TEST(fails(refusal(1, members({1, 3})), invalid, "commit and elect alone"));
    create_led_by_1({7});
    BOOST_TEST(!create(3, {7}, members()));
    BOOST_TEST(fails(refusal(1, unmarked), invalid, "node 3 was started as a witness"));
    for (auto& each : hosts) BOOST_TEST(each.second.groups().size() == 1U);

    BOOST_REQUIRE(!open(5));  // it has no group
    configure = [](auto& o) { o.witness = o.id.value == 2; };
    for (std::uint64_t const id : {2U, 3U, 5U}) {
        BOOST_REQUIRE(!stop(id));
        BOOST_TEST(open(id) == error_code{errc::store_foreign});
        BOOST_TEST(fails(at(id).status().failure, errc::store_foreign,
                         id == 2 ? "without --witness" : "with --witness"));
    }
    BOOST_TEST(
        fails(find_lost_groups(options_of(3), {{1}}).second, errc::store_foreign, "--witness"));
}

// (rule: witness-serves-nothing)
BOOST_FIXTURE_TEST_CASE(only_servers_back_up_restore_and_recover, fixture) {
    auto const backup = directory.path() + "/backup";
    auto const back_up = [&](std::uint64_t id) {
        return completed([&](auto h) { backups::async_take_all(at(id), backup, std::move(h)); });
    };
    open_all(3);
    for (std::uint64_t g = 1; g <= 2; ++g) create_led_by_1({g});
    BOOST_REQUIRE(write(1, {1}, 1));
    BOOST_TEST(back_up(3) == error_code{errc::not_leader});
    BOOST_REQUIRE(!back_up(2));
    BOOST_REQUIRE(!stop(2));
    BOOST_REQUIRE(write(1, {1}, 2));
    hosts.erase(1);
    BOOST_REQUIRE(!stop(3));

    std::vector<group_id> const both{{1}, {2}};
    BOOST_TEST((find_lost_groups(options_of(2), {{1}, {3}}).first == both));
    auto const [seen, refused] = recover_lost_groups(witness_options(), both, majority::of(3));
    BOOST_TEST(fails(refused, errc::configuration_invalid, "this host is a witness"));
    BOOST_REQUIRE(seen.size() == 2U);
    auto const [done, bad] = recover_lost_groups(options_of(2), both, majority::of(2));
    BOOST_TEST_REQUIRE(!bad, bad.text);
    BOOST_TEST((done.at({1}).last < seen.at({1}).last));

    work_progress progress;
    auto const salvaged = backups::salvage_group<numbers>(witness_options(), {1}, backup + "2", {},
                                                          progress, [] { return numbers{}; });
    BOOST_TEST(fails(salvaged.second, errc::option_invalid, "witness"));
    auto const restore = [&](bool is_witness) {
        auto o = options_of(4);
        o.witness = is_witness;
        return backups::restore_host<numbers>(backup, o, majority::of(4), "127.0.0.1:1", progress)
            .second;
    };
    BOOST_TEST(fails(restore(true), errc::option_invalid, "witness"));
    BOOST_REQUIRE(!restore(false));
    BOOST_REQUIRE(!open(4) && !open(6) && !open(5));
    BOOST_REQUIRE(change({1}, {4, 5, 6}));
    BOOST_TEST(read(6, {1}).all == std::set<std::uint64_t>{1});
}

// (rule: pulses-keep-the-time)
BOOST_AUTO_TEST_CASE(the_time_of_a_resting_group_runs_with_one_server_and_a_witness) {
    using served_test::leases;
    fleet<default_policies, leases> f;
    f.configure = [](auto& o) { o.witness = o.id.value == 3; };
    f.open_all(3);
    BOOST_REQUIRE(!f.create(1, {7}, f.members()));
    BOOST_REQUIRE(eventually([&] { return f.all_rest(); }));
    f.hosts.erase(2);
    BOOST_REQUIRE(f.until_done(1, {7}, [](auto& n, auto h) {
        n.async_propose(leases::grant{1, 2000}, std::move(h));
    }));
    auto const node = f.at(1).find({7});
    auto const granted = node->status().commit;
    BOOST_REQUIRE(eventually([&] { return granted < node->status().commit; }));
    bool is_held = true;
    auto const look = [&](leases const& m) { is_held = m.answer(leases::is_held{1}); };
    BOOST_TEST(eventually([&] {
        return !completed([&](auto h) { node->async_read(look, std::move(h)); }) && !is_held;
    }));
}

BOOST_AUTO_TEST_SUITE_END()
