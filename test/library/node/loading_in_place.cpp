// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Machines that wrap a store which outlives them.
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <map>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/snapshot_files.hpp>
#include <quorate/with_time.hpp>
#include <stdexcept>
#include <string>
#include <support/lone_node.hpp>
#include <support/temporary_directory.hpp>
#include <tuple>
#include <type_traits>
#include <variant>
#include <vector>
#include "embedded_cluster.hpp"
#include "three_nodes.hpp"

BOOST_AUTO_TEST_SUITE(node_loading_in_place)

using namespace quorate_test;

namespace {

struct till {
    std::int64_t total = 0;
    quorate::machine_position position;
    std::map<std::uint32_t, std::vector<std::byte>> records;
    quorate::cluster_time time{};

    int loads = 0;
    bool load_fails = false;
    std::string calls;
    std::function<void()> on_use = [] {};
};
using tills = std::array<till, 4>;

struct pointer {
    using command = std::int64_t;
    using result = std::int64_t;

    result apply(command amount) const { return use().total += amount; }
    void save(quorate::writer& out) const { out(use().total); }
    void load(quorate::reader& in) const {
        use().total = -1000;
        to->calls += "load ";
        if (to->load_fails) throw std::runtime_error{"the disk is full"};
        ++to->loads;
        in(to->total);
    }
    till& use() const { return to->on_use(), *to; }

    till* to = nullptr;
};
/// Nothing shows where its store is.
struct without_fields {
    using command = std::int64_t;
    static void apply(command /*amount*/) {}
    static void save(quorate::writer& out) { out(std::int64_t{40}); }
    static void load(quorate::reader& in) { in.u64(); }
};
struct in_place : pointer {
    static constexpr bool loads_in_place = true;
};
struct database : in_place {
    void commit(quorate::machine_position const& p) const {
        to->position = p;
        to->calls += p.at.index ? "commit " : "mark ";
    }
    quorate::machine_position position() const { return to->position; }
    std::uint64_t sync_commits() const { return to->calls += "sync ", 8; }
};

/// It is not imported, and saves a setting of its node.
struct database_with_setting : database {
    static constexpr bool loads_in_place = false;
    database_with_setting fresh() const { return *this; }
    void save(quorate::writer& out) const { out(to->total, setting); }
    void load(quorate::reader& in) const {
        in(to->total);
        in.u64();
    }
    static bool has_data() { return false; }
    std::uint64_t setting = 0;
};

/// It has all that must work together with files: sessions, time, a release and a digest. Its files
/// differ between nodes, and hold the position of the one that saves them.
struct checkpoints {
    using command = std::variant<std::int64_t, quorate::with_time, quorate::release<2>>;
    using result = std::int64_t;
    static constexpr bool loads_in_place = true;

    result apply(command const& c) const { return to->total += std::get<0>(c); }
    void commit(quorate::machine_position const& p) const { to->position = p; }
    quorate::machine_position position() const { return to->position; }
    static std::uint64_t sync_commits() { return 8; }
    void put_session_record(std::uint32_t key, quorate::bytes_view value) const {
        to->records[key].assign(value.begin(), value.end());
    }
    std::vector<std::byte> session_record(std::uint32_t key) const { return to->records[key]; }
    void use_time(quorate::cluster_time now) const { to->time = now; }
    quorate::cluster_time saved_time() const { return to->time; }

    bool has_data() const { return to->total != 0; }
    std::uint64_t state_digest() const { return static_cast<std::uint64_t>(to->total); }
    std::filesystem::path staging_directory() const { return staging; }
    void save_files(std::filesystem::path const& folder) const {
        std::filesystem::create_directories(folder / "tables");
        std::ofstream{folder / "tables/total"} << to->total;
        std::ofstream{folder / "position"} << to->position.store.low;
    }
    void load_files(std::filesystem::path const& folder) const {
        std::ifstream{folder / "position"} >> to->position.store.low;
        to->records.clear();
        if (to->load_fails) throw std::runtime_error{"the disk is full"};
        std::ifstream{folder / "tables/total"} >> to->total;
        ++to->loads;
    }

    till* to;
    std::filesystem::path staging;
};

/// Its store has one immutable file.
struct one_table {
    using command = int;
    using result = int;
    static constexpr bool loads_in_place = true;

    static result apply(command c) { return c; }
    void commit(quorate::machine_position const& p) const { to->position = p; }
    quorate::machine_position position() const { return to->position; }
    static std::uint64_t sync_commits() { return 8; }
    static bool has_data() { return false; }
    static bool is_immutable_file(std::filesystem::path const&) { return true; }
    std::filesystem::path staging_directory() const { return table.parent_path() / "staging"; }
    void save_files(std::filesystem::path const& folder) const {
        std::filesystem::create_directory(folder);
        std::filesystem::create_hard_link(table, folder / "table");
    }
    void load_files(std::filesystem::path const&) const { ++to->loads; }

    till* to;
    std::filesystem::path table;
};

template <class Machine>
auto over(tills& stores) {
    return [&stores](std::uint64_t id) {
        Machine m;
        m.to = &stores.at(id);
        return m;
    };
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_machine_without_fields_gets_a_warning) {
    embedded_cluster<without_fields> c{[](std::uint64_t) { return without_fields{}; }};
    c.launch(1);
    c.settle();
    BOOST_TEST(c.was_told("loads_in_place"));
}

BOOST_AUTO_TEST_CASE(a_store_without_a_position_gets_no_command_twice) {
    tills stores;
    embedded_cluster<in_place> c{over<in_place>(stores)};
    c.launch_all();
    c.write(5);
    c.launch_all();  // before any regular snapshot
    BOOST_TEST(c.write(1) == 6);
    c.leave_out(3, 1);
    c.launch(3);
    BOOST_REQUIRE(c.has_caught_up(3));
    BOOST_TEST(stores[3].total == 8);
    BOOST_TEST(!c.was_told("loads_in_place"));
}

BOOST_AUTO_TEST_CASE(the_store_is_used_only_on_the_machines_executor) {
    boost::asio::io_context loop;
    tills stores;
    stores[1].total = 40;
    for (auto& s : stores)
        s.on_use = [&] { BOOST_TEST(loop.get_executor().running_in_this_thread()); };
    embedded_cluster<in_place> c{over<in_place>(stores)};
    c.configure = [&](auto& o) { o.machine = loop.get_executor(); };
    auto const runs_until_loads = [&](int loads) {
        return c.until([&] {
            if (stores[3].loads == 0) BOOST_TEST(!c[3].status().applied);
            loop.restart();
            return loop.poll() == 0 && stores[3].loads == loads && c[3].status().applied.value == 2;
        });
    };
    c.launch_all();
    BOOST_REQUIRE(runs_until_loads(1));
    c.launch(3);
    BOOST_REQUIRE(runs_until_loads(2));
    BOOST_TEST(stores[3].total == 40);
}

// (rule: loads-in-place-restart)
BOOST_AUTO_TEST_CASE(a_failed_load_stops_the_node_and_is_repeated) {
    tills stores;
    stores[1].total = 40;
    embedded_cluster<database> c{over<database>(stores)};
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(3));
    BOOST_TEST(stores[3].calls.starts_with("mark sync load mark sync commit sync "));
    BOOST_TEST(stores[1].loads == 0);

    c.leave_out(3, 1);
    stores[3].load_fails = true;
    c.launch(3);
    BOOST_TEST(c.stops_with(3, "the disk is full"));
    stores[3].load_fails = false;
    c.launch(3);
    BOOST_REQUIRE(c.has_caught_up(3));
    BOOST_TEST(stores[3].total == 42);
}

BOOST_AUTO_TEST_CASE(a_database_without_payload_bytes_says_that_it_is_not_compared) {
    tills stores;
    embedded_cluster<database> c{over<database>(stores)};
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(3));
    BOOST_TEST(!c[3].status().not_compared);
    c.launch(3);
    BOOST_REQUIRE(c.has_caught_up(3));
    BOOST_TEST(c[3].status().not_compared);
    BOOST_TEST(c.was_told("payload_bytes"));
}

BOOST_AUTO_TEST_CASE(the_databases_of_another_cluster_need_consent_and_an_importer_with_data) {
    tills stores;
    for (std::uint64_t const id : {2U, 3U}) {
        stores.at(id).total = static_cast<std::int64_t>(id);
        stores.at(id).position = {{9, id}, {{1}, {7}}};
    }
    embedded_cluster<database> c{over<database>(stores)};
    c.launch(3);
    BOOST_TEST(c.stops_with(3, "replace_data"));

    c.configure = [](auto& o) { o.replace_data = true; };
    c.launch_all();
    BOOST_TEST(c.stops_with(1, "replace_data: this node would begin"));

    std::uint64_t importer = 1;
    c.configure = [&](auto& o) { o.import_from = {importer}, o.replace_data = o.id.value != 1; };
    c.launch_all();
    BOOST_TEST(c.stops_with(1, "this node has no data"));
    BOOST_TEST(stores[3].total == 3);

    importer = 2;
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(3));
    BOOST_TEST(stores[3].total == 2);
}

BOOST_AUTO_TEST_CASE(snapshots_on_demand_exist_only_while_a_member_needs_one) {
    tills stores;
    stores[1].total = 40;
    embedded_cluster<database> c{over<database>(stores)};
    c.configure = [](auto& o) { o.snapshots_on_demand = true, o.snapshot_log_bytes = 100; };
    auto const keeps_none = [&] {
        return c.disk(1).snapshots.list().empty() && c.disk(2).snapshots.list().empty() &&
               c.disk(3).snapshots.list().empty();
    };
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(3));
    BOOST_TEST(c.until(keeps_none));

    c.halt(3);
    c.pass(20s);
    for (int i = 0; i != 100; ++i) c.write(1);
    BOOST_TEST(keeps_none());
    BOOST_TEST(50U < c[c.leader()].status().base.value);  // a silent member does not fill the disk
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(3));
    BOOST_TEST(stores[3].total == 140);
    BOOST_TEST(stores[3].loads == 2);
    BOOST_TEST(c.until(keeps_none));
    BOOST_TEST(c[1].status().not_compared);
}

// (rule: initial-states-agree)
BOOST_AUTO_TEST_CASE(a_new_member_that_refuses_the_first_entry_gets_a_snapshot_on_demand) {
    tills stores;
    embedded_cluster<database_with_setting> c{
        [&](std::uint64_t id) {
            return database_with_setting{{{{&stores[id]}}}, id};
        },
        2};
    auto const ignore = [](auto const&...) {};
    c.configure = [](auto& o) { o.snapshots_on_demand = true; };
    auto first = c.options(1, c);
    c.configure(first);
    c.make(1, std::move(first), c.machine_of(1));
    c[1].async_bootstrap({c.list().front()}, ignore);
    c.write(7);
    c.launch(2);
    c[1].async_add({{2}, c.address(2)}, ignore);
    BOOST_TEST(c.until([&] { return stores[2].total == 7; }));
    BOOST_TEST(c[2].status().base.value != 0U);
}

BOOST_AUTO_TEST_CASE(snapshots_on_demand_need_a_database) {
    tills stores;
    embedded_cluster<in_place> c{over<in_place>(stores)};
    c.configure = [](auto& o) { o.snapshots_on_demand = true; };
    c.launch(1);
    BOOST_TEST(c.stops_with(1, "sync_commits"));
}

BOOST_AUTO_TEST_CASE(a_rehearsal_needs_an_empty_store) {
    tills stores;
    embedded_cluster<in_place> c{over<in_place>(stores)};
    c.launch_all();
    c.write(5);
    c.halt(1);
    auto const rehearse_in = [&](std::uint64_t id) {
        return quorate::rehearse<in_place>(decltype(c)::options(1, c), 1,
                                           [&] { return c.machine_of(id); });
    };
    BOOST_TEST(rehearse_in(1).second.code == errc::option_invalid);
    BOOST_TEST(stores[1].loads == 0);
    BOOST_TEST(rehearse_in(0).second.text == "");
    BOOST_TEST(stores[0].total == 5);
}

BOOST_AUTO_TEST_CASE(files_carry_sessions_and_time_through_an_interrupted_load) {
    using machine = quorate::sessions<checkpoints>;
    wal_test::temporary_directory const directory;
    tills stores;
    stores[1].total = 40;
    embedded_cluster<machine> c{[&](std::uint64_t id) {
        return machine{
            {&stores.at(id), std::filesystem::path{directory.path()} / std::to_string(id)}};
    }};
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(3));
    c.halt(3);
    quorate::once<checkpoints::command> const order{c.write(quorate::open_session{1}).session, 1, 2,
                                                    1};
    BOOST_TEST(c.write(order).what == 42);
    c.leave_out(3, checkpoints::command{0});
    stores[3].load_fails = true;
    c.launch(3);
    BOOST_TEST(c.stops_with(3, "the disk is full"));

    stores[3].load_fails = false;
    for (int start = 0; start != 2; ++start) {
        c.launch(3);
        BOOST_TEST(c.write(order).what == 42);
        BOOST_TEST(c.read(3, [](machine const& m) { return std::int64_t(m.session_count()); }) ==
                   1);
    }
    BOOST_TEST(stores[3].total == 42);
    BOOST_TEST(stores[3].loads == 2);
    BOOST_TEST((quorate::cluster_time{} < stores[3].time && stores[3].time == stores[1].time));

    c.take_snapshots();
    c.pass(1s);
    BOOST_TEST(!c.was_told("differ"));
    ++stores[3].total;
    c.write(order);
    c.take_snapshots();
    BOOST_TEST(c.until([&] { return c.was_told("the state of node 3 differs"); }));
}

BOOST_AUTO_TEST_CASE(a_store_that_was_not_examined_does_not_join_an_import) {
    embedded_cluster<without_fields> c{[](std::uint64_t) { return without_fields{}; }};
    c.configure = [](auto& o) {
        o.import_from = {o.id.value == 3 ? 0U : 1U};
        o.replace_data = o.id.value == 2;
    };
    c.launch_all();
    BOOST_TEST(c.stops_with(3, "the same import_from"));
}

#ifndef _WIN32
// (rule: damaged-snapshot-is-replaced)
using both_modes = std::tuple<std::false_type, std::true_type>;
BOOST_AUTO_TEST_CASE_TEMPLATE(damage_of_a_shared_file_enters_no_snapshot, OnDemand, both_modes) {
    using boost::asio::use_future;
    wal_test::temporary_directory const directory;
    auto const table = std::filesystem::path{directory.path()} / "table";
    std::ofstream{table} << std::string(1U << 20U, 'a');
    till store;
    auto const run_and_save = [&] {
        boost::asio::io_context context;
        boost::asio::thread_pool disk{1};
        auto options = lone_node_options(directory.path(), disk);
        options.snapshots_on_demand = OnDemand::value;
        quorate::node<one_table> node{context.get_executor(), options, one_table{&store, table}};
        auto const wait = [&](auto future) {
            while (future.wait_for(0s) != std::future_status::ready) {
                context.restart();
                context.run_one_for(10ms);
            }
        };
        wait(node.async_bootstrap({{{1}, "127.0.0.1:0"}}, use_future));
        wait(node.async_wait(quorate::until::leader_known, use_future));
        wait(node.async_propose(1, use_future));
        wait(node.async_take_snapshot(use_future));
        wait(node.async_stop(use_future));
        return node.status().failure.code;
    };
    BOOST_CHECK(run_and_save() == quorate::errc::ok);
    std::fstream{table} << 'b';
    for (int start = 0; start != 2; ++start)
        BOOST_CHECK(run_and_save() == quorate::errc::store_corrupt);
    std::filesystem::resize_file(table, 1U << 19U);
    BOOST_CHECK(run_and_save() == quorate::errc::store_corrupt);
    BOOST_TEST(store.loads == 0);
}
#endif

BOOST_AUTO_TEST_SUITE_END()
