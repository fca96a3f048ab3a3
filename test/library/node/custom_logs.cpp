// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What protects a node whose log store is not one of the library's.
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/node.hpp>
#include <string>
#include <support/directory_contents.hpp>
#include <support/temporary_directory.hpp>
#include <utility>
#include <vector>
#include "embedded_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_custom_logs)

using namespace quorate_test;
using quorate::entry_runs;
using quorate::recovered_log;

namespace {

/// With a `root`, its logs have no directory, and each node has one for snapshots there.
template <class Machine = counter>
struct custom_cluster : embedded_cluster<Machine> {
    explicit custom_cluster(std::uint64_t nodes, std::string const& root = {})
        : embedded_cluster<Machine>{[](std::uint64_t) { return Machine{}; }, nodes} {
        if (root.empty()) return;
        this->configure = [root](auto& o) {
            o.store.directory.clear();
            o.snapshots.directory = root + "/" + std::to_string(o.id.value);
        };
    }
    errc failure_of(std::uint64_t id) { return (*this)[id].status().failure.code; }
};

struct unsigned_counter : counter {
    using command = std::uint64_t;
    result apply(command delta) { return counter::apply(static_cast<std::int64_t>(delta)); }
};

using falsification = std::function<void(entry_runs&)>;

void drop_first_entry(entry_runs& runs) {
    if (runs.empty()) return;
    if (runs[0].count == 1) runs.erase(runs.begin());
    else runs[0] = sub_run(runs[0], 1, runs[0].count - 1);
}
void flip_last_bit(entry_runs& runs) {
    if (runs.empty()) return;
    std::vector<std::byte> bytes{runs[0].bytes.view().begin(), runs[0].bytes.view().end()};
    bytes.back() ^= std::byte{1};
    runs[0].bytes = quorate::shared_bytes::copy_of(bytes);
}
void raise_term(entry_runs& runs) {
    if (runs.empty()) return;
    quorate::bytes_view const nothing[1] = {};
    runs = {quorate::driver::seal_run({{99}, runs[0].first}, quorate::entry_kind::blank, nothing)};
}

/// Lets the leader read entries from its disk for a follower, and returns the leader.
std::uint64_t catch_up_from_disk(custom_cluster<>& c, falsification after_read) {
    c.launch_all();
    c.write(1);
    auto const leader = c.leader();
    auto const follower = c.follower();
    c.halt(follower);
    for (int i = 0; i != 5; ++i) c.write(1);
    c.disk(leader).forgets_memory = true;
    c.disk(leader).after_read = std::move(after_read);
    c.launch(follower);
    return leader;
}

}  // namespace

// ---- answers that break the contract (rule: store-answers-are-checked)

BOOST_AUTO_TEST_CASE(a_wrong_read_stops_the_leader_and_the_others_go_on) {
    std::pair<falsification, char const*> const all[] = {
        {[](entry_runs& runs) { runs.clear(); }, "read returned nothing for entry"},
        {drop_first_entry, "returned other indexes"},
        {flip_last_bit, "damaged or missing bytes"},
        {raise_term, "with another term"}};
    for (auto const& [falsify, words] : all) {
        custom_cluster<> c{3};
        auto const leader = catch_up_from_disk(c, falsify);
        BOOST_TEST(c.stops_with(leader, words));
        BOOST_TEST((c.failure_of(leader) == errc::store_corrupt));
        BOOST_TEST(c.was_told("the log store broke its contract"));
        BOOST_TEST(c.write(1) == 7);
    }
}

BOOST_AUTO_TEST_CASE(a_correct_read_stops_nobody) {
    custom_cluster<> c{3};
    int reads = 0;
    auto const leader = catch_up_from_disk(c, [&](entry_runs&) { ++reads; });
    for (std::uint64_t id = 1; id <= 3; ++id) BOOST_TEST(c.has_caught_up(id));
    BOOST_TEST(reads != 0);
    BOOST_TEST(c.leader() == leader);
}

BOOST_AUTO_TEST_CASE(a_wrong_load_stops_the_node_before_it_is_applied) {
    custom_cluster<> c{1};
    c.launch_all();
    c.write(1);
    auto const applied = c[1].status().applied;
    c.disk(1).after_load = [](entry_runs& runs) { runs[0].first = next(runs[0].first); };
    c[1].async_propose(1, [](error_code, std::int64_t) {});
    BOOST_TEST(c.stops_with(1, "load was asked for the entries from"));
    BOOST_TEST((c[1].status().applied == applied));
}

BOOST_AUTO_TEST_CASE(an_impossible_log_fails_the_start_and_changes_nothing) {
    std::pair<std::function<void(recovered_log&)>, char const*> const all[] = {
        {[](recovered_log& r) { r.identity.node = {2}; }, "another node's ID"},
        {[](recovered_log& r) { r.identity.store = {}; }, "no store ID"},
        {[](recovered_log& r) { r.identity.cluster = {}; }, "bind_cluster"},
        {[](recovered_log& r) { r.start = {}; }, "a `start` of 0"},
        {[](recovered_log& r) { r.last = {}; }, "a `last` before the `base`"},
        {[](recovered_log& r) { r.terms.clear(); }, "`terms`"},
        {[](recovered_log& r) { r.terms[0].first = r.last; }, "`terms`"},
        {[](recovered_log& r) {
             r.terms.push_back({{9}, next(r.last)});
         },
         "`terms`"},
        {[](recovered_log& r) { r.configurations.clear(); }, "`configurations`"},
        {[](recovered_log& r) { r.configurations[0].at.index = r.last; }, "`configurations`"}};
    custom_cluster<> c{1};
    c.launch_all();
    for (int i = 0; i != 2; ++i) {
        c.write(1);
        c.take_snapshots();
    }
    c.write(1);
    for (auto const& [falsify, words] : all) {
        c.disk(1).after_open = falsify;
        c.launch(1);
        BOOST_TEST(c.stops_with(1, words));
        BOOST_TEST((c.failure_of(1) == errc::store_corrupt));
    }
    c.disk(1).after_open = {};
    c.launch(1);
    BOOST_TEST(c.write(1) == 4);
}

// ---- the directory of the records (rule: durable-logs-need-records)

BOOST_AUTO_TEST_CASE(a_durable_log_is_refused_until_one_of_the_stores_has_a_directory) {
    for (bool const is_of_log : {false, true}) {
        wal_test::temporary_directory const root;
        custom_cluster<> c{1};
        c.launch_all();
        c.write(1);
        c.take_snapshots();
        c.write(2);
        c.halt(1);

        int openings = 0;
        auto const syncs = c.disk(1).syncs;
        c.disk(1).after_open = [&](recovered_log&) { ++openings; };
        c.configure = [](auto& o) { o.store.directory.clear(); };
        c.launch(1);
        BOOST_TEST(c.stops_with(1, "set options.store.directory"));
        BOOST_TEST((c.failure_of(1) == errc::option_invalid));
        BOOST_TEST(openings == 0);
        BOOST_TEST(c.disk(1).syncs == syncs);

        auto const missing = root.path() + "/new/records";
        c.configure = [&](auto& o) {
            o.store.directory.clear();
            (is_of_log ? o.store.directory : o.snapshots.directory) = missing;
        };
        c.launch(1);
        BOOST_TEST(c.write(4) == 7);
        c.halt(1);

        custom_cluster<unsigned_counter> edited{1};
        edited.configure = c.configure;
        edited.disk(1).kept = c.disk(1).kept;
        edited.launch_all();
        auto const folder = std::filesystem::path{"/new/records"}.make_preferred().string();
        BOOST_TEST(edited.stops_with(1, folder + "/command_types says"));
    }
}

#ifndef _WIN32  // A link needs a privilege there.
BOOST_AUTO_TEST_CASE(a_directory_that_cannot_be_created_fails_the_start) {
    wal_test::temporary_directory const root;
    std::filesystem::create_directory_symlink(root.path() + "/unmounted", root.path() + "/link");
    custom_cluster<> c{1};
    c.configure = [&](auto& o) { o.store.directory = root.path() + "/link/records"; };
    c.launch_all();
    BOOST_TEST(c.stops_with(1, "link"));
    BOOST_TEST((c.failure_of(1) == errc::store_io));
}
#endif

// ---- records beside the snapshots

// (rule: types-checked-at-open)
BOOST_AUTO_TEST_CASE(the_first_run_records_the_types_beside_the_snapshots) {
    wal_test::temporary_directory const root;
    custom_cluster<> first{1, root.path()};
    first.launch_all();
    first.write(1);
    first.halt(1);

    custom_cluster<unsigned_counter> edited{1, root.path()};
    edited.disk(1).kept = first.disk(1).kept;
    edited.launch_all();
    auto const folder = std::filesystem::path{"/1"}.make_preferred().string();
    BOOST_TEST(edited.stops_with(1, folder + "/command_types says"));
    BOOST_TEST((edited.failure_of(1) == errc::wrong_policies));
}

// (rule: snapshots-have-one-owner)
BOOST_AUTO_TEST_CASE(a_directory_of_snapshots_serves_one_log) {
    wal_test::temporary_directory const root;
    custom_cluster<> first{1, root.path()};
    first.launch_all();
    first.write(1);
    auto const before = contents_of(root.path());

    custom_cluster<> other{1, root.path()};
    other.configure = [&](auto& o) {
        first.configure(o);
        o.entropy.next = 77;
    };
    other.launch_all();
    BOOST_TEST(other.stops_with(1, "each node needs its own"));
    BOOST_TEST((other.failure_of(1) == errc::store_locked));

    first[1].async_stop([](error_code) {});
    BOOST_REQUIRE(first.stops_with(1, ""));
    other.launch(1);
    BOOST_TEST(other.stops_with(1, "give each node its own directory"));
    BOOST_TEST((other.failure_of(1) == errc::store_foreign));
    BOOST_TEST((contents_of(root.path()) == before));

    first.launch(1);  // while the refused node still exists
    BOOST_TEST(first.write(1) == 2);
    first.halt(1);
    std::filesystem::remove_all(root.path() + "/1");
    other.launch(1);
    BOOST_TEST(other.write(1) == 1);

    other.halt(1);
    first.launch(1);  // a log with entries is never told to delete what it may need
    BOOST_TEST(first.stops_with(1, "own directory; if these are this log's snapshots"));
}

BOOST_AUTO_TEST_SUITE_END()
