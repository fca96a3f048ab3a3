// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What protects a program's own store and log store. library/own_store has the restarts.
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <ios>
#include <memory>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/with_time.hpp>
#include <stdexcept>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>
#include <variant>
#include "embedded_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_own_stores)

using namespace quorate_test;

namespace {

struct vault {
    std::int64_t total = 0;
    quorate::machine_position position;
    std::string token;
    quorate::cluster_time time{};

    int loads = 0;
    std::int64_t synced_total = 0;
    std::int64_t missed = 0;  ///< by each save
    std::uint64_t salt = 0;   ///< of the digest
    bool fails = false;
};

/// Nothing in its type shows that all copies share a store.
struct sharing {
    using command = std::int64_t;
    using result = std::int64_t;

    result apply(command amount) const { return to->total += amount; }
    void save(quorate::writer& out) const { out(to->total - to->missed); }
    void load(quorate::reader& in) const {
        in(to->total);
        ++to->loads;
        if (to->fails) throw std::runtime_error{"the store is busy"};
    }
    sharing fresh() const { return *this; }

    std::shared_ptr<vault> to;
};

struct checked : sharing {
    static constexpr bool loads_in_place = true;
    std::uint64_t state_digest() const { return static_cast<std::uint64_t>(to->total) + to->salt; }
    checked fresh() const { return *this; }
};

/// Its state is its own; only its faults come from the vault.
struct checked_copy {
    using command = std::int64_t;
    using result = std::int64_t;
    static constexpr bool loads_in_place = false;

    result apply(command amount) { return total += amount; }
    void save(quorate::writer& out) const { out(total - to->missed); }
    void load(quorate::reader& in) {
        in(total);
        ++to->loads;
    }
    std::uint64_t state_digest() const { return static_cast<std::uint64_t>(total); }
    checked_copy fresh() const { return {to}; }

    std::shared_ptr<vault> to;
    std::int64_t total = 0;
};

struct tried_copy : checked_copy {
    static constexpr std::uint64_t trial_load_bytes = 1024;
    tried_copy fresh() const { return {{to}}; }
};

struct database {
    using command = std::int64_t;
    using result = std::int64_t;
    static constexpr bool loads_in_place = true;

    result apply(command amount) const { return to->total += amount; }
    void save(quorate::writer& out) const { out(to->total); }
    void load(quorate::reader& in) const { in(to->total); }
    void commit(quorate::machine_position const& p) const {
        if (to->fails) throw std::runtime_error{"the store is busy"};
        to->position = p;
    }
    quorate::machine_position position() const { return to->position; }
    std::uint64_t sync_commits() const {
        to->synced_total = to->total;
        return 8;
    }

    std::shared_ptr<vault> to;
};

/// The vault has what any instance has committed last.
struct second_database : checked_copy {
    void commit(quorate::machine_position const& p) const {
        to->position = p;
        to->total = total;
    }
    quorate::machine_position position() const { return to->position; }
    second_database fresh() const { return {{to}}; }
};

struct resuming {
    using command = std::variant<std::int64_t, quorate::with_time, quorate::release<2>>;
    using result = std::int64_t;
    static constexpr bool loads_in_place = true;
    static constexpr bool resumes_after_stop = true;

    result apply(command const& c) const { return to->total += std::get<0>(c); }
    void use_time(quorate::cluster_time now) const { to->time = now; }
    void save(quorate::writer& out) const { out(to->total); }
    void load(quorate::reader& in) const {
        in(to->total);
        ++to->loads;
    }
    void sync_with_token(std::string const& token) const {
        if (to->fails) throw std::runtime_error{"the disk is full"};
        to->token = token;
    }
    std::string stored_token() const { return to->token; }

    std::shared_ptr<vault> to;
};

struct places {
    wal_test::temporary_directory root;
    std::array<vault, 4> vaults;

    std::string directory(std::uint64_t id) const { return root.path() + "/" + std::to_string(id); }
};

/// Nodes with a vault and a directory each. `Own` is the machine inside `sessions<>`.
template <class Machine, class Own = Machine>
struct vault_cluster : places, embedded_cluster<Machine> {
    explicit vault_cluster(std::uint64_t nodes = 3)
        : embedded_cluster<Machine>{[this](std::uint64_t id) { return machine_over(id); }, nodes} {
        this->configure = [this](auto& o) {
            o.store.directory = directory(o.id.value);
            std::filesystem::create_directories(o.store.directory);
            if (adjust) adjust(o);
        };
    }
    Machine machine_over(std::uint64_t id) {
        Own own;
        own.to = {std::shared_ptr<vault>{}, &vaults.at(id)};
        return Machine{own};
    }
    std::uint64_t differences(std::uint64_t id) {
        return (*this)[id].status().snapshots.differences;
    }

    std::function<void(quorate::node_options<test_policies>&)> adjust;
};

}  // namespace

// ---- a store that two machines share

// (rule: saved-states-load)
BOOST_AUTO_TEST_CASE(a_machine_with_its_own_load_gets_no_trial) {
    vault_cluster<sharing> c{1};
    c.launch_all();
    c.write(5);
    c.take_snapshots();
    BOOST_TEST(c.vaults[1].loads == 0);
}

// (rule: second-loads-are-guarded)
BOOST_AUTO_TEST_CASE(a_shared_store_receives_a_snapshot_or_its_node_stops) {
    for (bool const fails : {false, true}) {
        vault_cluster<sharing> c;
        c.launch_all();
        BOOST_REQUIRE(c.has_caught_up(3));
        c.leave_out(3, 1);
        c.vaults[3].fails = fails;
        c.launch(3);
        if (fails) {
            BOOST_TEST(c.stops_with(3, "they share a store"));
        } else {
            c.write(1);
            BOOST_REQUIRE(c.has_caught_up(3));
            BOOST_TEST(c.vaults[3].total == 3);
        }
    }
}

// ---- snapshots that a restart loses (rule: durable-logs-need-durable-snapshots)

BOOST_AUTO_TEST_CASE(a_durable_log_with_volatile_snapshots_is_refused_before_it_is_opened) {
    vault_cluster<checked> c{1};
    c.disk(1).snapshots.claims_volatile = true;
    c.vaults[1].total = 40;
    c.launch_all();
    BOOST_TEST(c.stops_with(1, "snapshots.directory: the log is durable"));
    BOOST_TEST((c[1].status().failure.code == errc::option_invalid));
    BOOST_TEST(!c.disk(1).kept.contents().identity.node);
    BOOST_TEST(std::filesystem::is_empty(c.directory(1)));

    c.adjust = [](auto& o) { o.store.directory.clear(); };
    c.launch(1);
    BOOST_TEST(c.stops_with(1, "set options.store.directory"));

    c.adjust = {};
    c.disk(1).snapshots.claims_volatile = false;
    c.launch(1);
    BOOST_TEST(c.write(1) == 41);
}

// Release 0.4 let a snapshot in memory replace the log of a machine that has a database.
BOOST_AUTO_TEST_CASE(a_database_goes_on_without_the_snapshots_that_it_had_in_memory) {
    vault_cluster<database> c{1};
    c.launch_all();
    for (int i = 0; i != 2; ++i) {
        c.write(20);
        c.take_snapshots();
    }
    BOOST_REQUIRE(c[1].status().base);
    c.halt(1);
    c.disk(1).snapshots = {};
    c.launch(1);
    BOOST_TEST(c.write(1) == 41);
    BOOST_TEST(c.until([&] { return !c.disk(1).snapshots.list().empty(); }));
}

// ---- starts and stops

// (rule: listening-precedes-loading)
BOOST_AUTO_TEST_CASE(a_start_that_cannot_listen_leaves_the_store_and_its_token) {
    vault_cluster<resuming> c;
    c.launch_all();
    c.write(5);
    BOOST_REQUIRE(c.has_caught_up(3));
    auto const loads = c.vaults[3].loads;
    for (bool const has_token : {true, false}) {
        c.halt(3);
        if (!has_token) c.vaults[3].token.clear();
        c.adjust = [&](auto& o) { o.transport.listen = c.address(1); };
        c.launch(3);
        BOOST_TEST(c.stops_with(3, c.address(1)));
        BOOST_TEST(c.vaults[3].total == 5);
        c.adjust = {};
        c.launch(3);
        BOOST_REQUIRE(c.has_caught_up(3));
        BOOST_TEST(c.vaults[3].loads == loads + (has_token ? 0 : 1));
    }
}

BOOST_AUTO_TEST_CASE(sessions_and_the_time_survive_a_clean_stop) {
    using machine = quorate::sessions<resuming>;
    vault_cluster<machine, resuming> c{1};
    c.launch_all();
    quorate::once<resuming::command> const order{c.write(quorate::open_session{1}).session, 1, 2,
                                                 1};
    c.pass(5s);
    BOOST_TEST(c.write(order).what == 2);
    c.halt(1);
    auto const time = std::exchange(c.vaults[1].time, {});
    BOOST_REQUIRE(quorate::cluster_time{} < time);
    c.launch(1);
    BOOST_REQUIRE(c.until([&] { return c.vaults[1].time != quorate::cluster_time{}; }));
    BOOST_TEST((time <= c.vaults[1].time));
    BOOST_TEST(c.write(order).what == 2);
    BOOST_TEST(c.vaults[1].total == 2);
    BOOST_TEST(c.vaults[1].loads == 0);

    c.take_snapshots();  // at the level that the cluster had before the stop
    c.vaults[1].fails = true;
    c.launch(1);
    BOOST_TEST(c.write(order).what == 2);
    BOOST_TEST(c.vaults[1].loads == 1);
    BOOST_TEST(c.was_told("the disk is full"));
}

// (rule: stores-have-a-history)
BOOST_AUTO_TEST_CASE(uncommitted_changes_that_no_snapshot_can_replace_are_refused) {
    vault_cluster<database> c{1};
    c.adjust = [](auto& o) {
        o.snapshots_on_demand = true;
        o.snapshot_log_bytes = 100;
    };
    c.launch_all();
    for (int i = 0; i != 20; ++i) c.write(1);
    BOOST_REQUIRE(c.until([&] { return c.disk(1).snapshots.list().empty(); }));
    for (bool const is_recorded : {true, false}) {
        auto const total = c.vaults[1].total;
        auto const obstacle = c.directory(1) + "/last_run.new";
        if (!is_recorded) std::filesystem::create_directories(obstacle + "/full");
        c.vaults[1].fails = true;
        c[1].async_propose(1, [](error_code, std::int64_t) {});
        BOOST_TEST(c.stops_with(1, "the store is busy"));
        c.vaults[1].fails = false;
        std::filesystem::remove_all(obstacle);
        c.launch(1);
        BOOST_TEST(c.stops_with(1, "roll the store back"));

        c.vaults[1].total = total;
        std::filesystem::remove(c.directory(1) + "/last_run");
        c.launch(1);
        BOOST_TEST(c.write(1) == total + 2);
        BOOST_REQUIRE(c.until([&] { return c.disk(1).snapshots.list().empty(); }));
    }
}

// A start refuses data without a position, so no crash may leave the importer with that.
BOOST_AUTO_TEST_CASE(an_importer_syncs_its_first_position) {
    vault_cluster<database> c{1};
    c.vaults[1].total = 40;
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(1));
    c.write(1);
    BOOST_TEST(c.vaults[1].synced_total == 40);
}

// ---- digests (rule: loads-match-the-digest)

BOOST_AUTO_TEST_CASE(an_incomplete_import_is_not_served_and_erases_nothing) {
    vault_cluster<checked> c;
    c.vaults[1].total = 1000;
    c.vaults[1].missed = 900;
    c.launch_all();
    BOOST_TEST(c.stops_with(3, "does not serve that state"));
    BOOST_TEST(c.until([&] { return c.differences(1) != 0; }));
    for (int start = 0; start != 2; ++start) {
        c.launch(3);
        BOOST_TEST(c.stops_with(3, "does not serve that state"));
        c.launch(1);
        BOOST_TEST(c.stops_with(1, "may be the only complete copy"));
    }
    std::ofstream{c.directory(1) + "/last_run", std::ios::app} << "\r\n";
    for (int start = 0; start != 2; ++start) {
        c.launch(1);
        BOOST_TEST(c.stops_with(1, "last_run is damaged"));
    }
    BOOST_TEST(c.vaults[1].total == 1000);
}

BOOST_AUTO_TEST_CASE(a_second_machine_with_another_digest_is_not_installed_or_fetched_again) {
    vault_cluster<checked_copy> c;
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(3));
    c.vaults[1].missed = c.vaults[2].missed = 1;
    c.leave_out(3, 1);
    c.launch(3);
    BOOST_TEST(c.until([&] { return c.differences(c.leader()) != 0; }));
    c.pass(20s);
    BOOST_TEST(c.differences(3) == 1U);
    BOOST_TEST(c.vaults[3].loads == 1);
    BOOST_TEST(!c[3].status().base);

    c.vaults[1].missed = c.vaults[2].missed = 0;
    c.write(1);
    outcome_of_call<quorate::snapshot_report> taken;
    c[c.leader()].async_take_snapshot(taken.handler());
    BOOST_TEST(c.read(3, [](checked_copy const& m) { return m.total; }) == 3);
}

BOOST_AUTO_TEST_CASE(a_database_keeps_its_state_after_it_has_rejected_a_snapshot) {
    vault_cluster<second_database> c;
    c.launch_all();
    c.write(1000);
    BOOST_REQUIRE(c.has_caught_up(3));
    c.vaults[1].missed = c.vaults[2].missed = 900;
    c.leave_out(3, 1);
    auto const position = c.vaults[3].position;
    c.machine_of = [&](std::uint64_t id) {
        auto machine = c.machine_over(id);
        machine.total = machine.to->total;
        return machine;
    };
    c.launch(3);
    BOOST_REQUIRE(c.until([&] { return c.differences(3) != 0; }));
    c.pass(1s);
    BOOST_TEST(c.vaults[3].total == 1000);
    BOOST_TEST((c.vaults[3].position == position));
}

BOOST_AUTO_TEST_CASE(a_trial_load_with_another_digest_fails_the_save) {
    vault_cluster<tried_copy> c{1};
    c.launch_all();
    c.write(5);
    c.take_snapshots();
    c.write(5);
    c.vaults[1].missed = 1;
    outcome_of_call<quorate::snapshot_report> taken;
    c[1].async_take_snapshot(taken.handler());
    BOOST_REQUIRE(c.until([&] { return taken.calls != 0; }));
    BOOST_TEST((taken.ec == errc::machine_failed));
    BOOST_TEST(c.was_told("another state_digest"));
}

BOOST_AUTO_TEST_CASE(another_digest_fails_a_start_and_erases_nothing) {
    vault_cluster<checked> c;
    c.vaults[1].total = 40;
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(3));
    c.launch(3);
    BOOST_REQUIRE(c.has_caught_up(3));
    c.vaults[3].salt = 1;
    c.launch(3);
    BOOST_TEST(c.stops_with(3, "save or load misses data, or the digest's code has changed"));
    BOOST_TEST(c.stops_with(3, "raise snapshot_version"));
    c.vaults[3].salt = 0;
    c.launch(3);
    BOOST_REQUIRE(c.has_caught_up(3));
    BOOST_TEST(c.vaults[3].total == 40);
}

// (rule: initial-states-agree)
BOOST_AUTO_TEST_CASE(a_log_is_not_applied_twice_to_a_store_that_outlives_its_node) {
    for (std::uint64_t const id : {1U, 3U}) {  // the founder, and a node that has joined
        vault_cluster<sharing> c;
        c.launch_all();
        c.write(100);
        BOOST_REQUIRE(c.has_caught_up(id));
        c.launch(id);
        BOOST_TEST(c.stops_with(id, "loads_in_place = true"));
        BOOST_TEST(c.vaults[id].total == 100);
    }
}

BOOST_AUTO_TEST_SUITE_END()
