// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Machines that have data before their first command.
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <map>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/driver/detail/start/bootstrapping.hpp>
#include <quorate/driver/detail/start/initial_state.hpp>
#include <quorate/node.hpp>
#include <quorate/since.hpp>
#include <tuple>
#include <variant>
#include <vector>
#include "embedded_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_importing)

using namespace quorate_test;

namespace {

struct accounts {
    using command = std::variant<int, quorate::release<2>>;
    using result = std::int64_t;
    result apply(command const& c) { return ++balance[std::get<0>(c)]; }
    accounts fresh() const { return {}; }  // NOLINT(readability-convert-member-functions-to-static)

    std::map<int, std::int64_t> balance;
    quorate::since<2, std::int64_t> reserve;
};

accounts with_rows(int count) {
    accounts a;
    for (int i = 0; i != count; ++i) a.balance[i] = 100;
    if (count != 0) *a.reserve = 5;
    return a;
}

struct bank : embedded_cluster<accounts> {
    explicit bank(std::vector<int> rows_of_nodes, std::uint64_t importer = 0)
        : embedded_cluster{[this](std::uint64_t id) { return with_rows(rows[id - 1]); }},
          rows{std::move(rows_of_nodes)} {
        configure = [this, importer](options_type& o) {
            o.import_from = {importer};
            o.replace_data = consents;
        };
    }
    std::int64_t total_at(std::uint64_t id) {
        return read(id, [](accounts const& a) {
            auto total = *a.reserve;
            for (auto const& [account, amount] : a.balance) total += amount;
            return total;
        });
    }

    std::vector<int> rows;
    bool consents = false;
};

/// Every instance reads the rows of its server, as if from a file.
struct self_loading {
    using command = int;
    using result = std::int64_t;
    result apply(command account) { return ++balance[account]; }

    static inline int rows_on_disk = 0;
    std::map<int, std::int64_t> balance = with_rows(rows_on_disk).balance;
};
struct reloading : self_loading {
    static reloading fresh() { return {}; }
    void save(quorate::writer& out) const {
        ++saves;
        out(balance);
    }
    void load(quorate::reader& in) { in(balance); }

    static inline int saves = 0;
};
struct with_defaults : self_loading {
    bool has_data() const { return balance.contains(-1); }
    void save(quorate::writer& out) const { out(balance); }
    void load(quorate::reader& in) { in(balance); }
};
using loading_machines = std::tuple<self_loading, reloading>;

/// Nodes 1 and 2 form a cluster. If it imports, node 1 has one row.
template <class Machine>
struct loading_bank : embedded_cluster<Machine> {
    loading_bank(bool imports, int rows_of_joiner, bool joiner_has_option)
        : embedded_cluster<Machine>{[imports](std::uint64_t id) {
              Machine m;
              if (imports && id == 1) m.apply(-1);
              return m;
          }} {
        this->configure = [=](auto& o) {
            if (o.id.value == 3 ? joiner_has_option : imports) o.import_from = {1};
        };
        for (std::uint64_t const id : {1U, 2U, 3U}) {
            self_loading::rows_on_disk = id == 3 ? rows_of_joiner : 0;
            this->launch(id);
            this->settle();
        }
    }
};

struct own_balance {
    using command = int;
    using result = std::int64_t;
    result apply(command n) { return balance += n; }
    void save(quorate::writer& out) const { out(balance); }
    void load(quorate::reader& in) { in(balance); }
    std::int64_t balance = 0;
};
/// Its balance outlives the nodes.
struct outside_balance {
    using command = int;
    using result = std::int64_t;
    static result apply(command n) { return balance += n; }
    static void save(quorate::writer& out) { out(balance); }
    static void load(quorate::reader& in) { in(balance); }
    static inline std::int64_t balance = 0;
};
struct stateless {
    using command = int;
    using result = int;
    static result apply(command n) { return n; }
    static void save(quorate::writer& /*out*/) {}
    static void load(quorate::reader& /*in*/) {}
};

}  // namespace

// (rule: imports-precede-the-log)
BOOST_AUTO_TEST_CASE(all_members_get_the_data_and_a_restart_does_not_import_again) {
    bank c{{0, 100, 0}, 2};
    c.launch_all();
    BOOST_TEST(c.write(7) == 101);
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_TEST(c.total_at(id) == 10'006);

    c.rows = {0, 50, 0};
    c.launch_all();
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_TEST(c.total_at(id) == 10'006);
    BOOST_TEST(!c.was_told("initial state"));
}

BOOST_AUTO_TEST_CASE(an_importer_without_its_log_does_not_import_into_its_cluster) {
    bank c{{100, 0, 0}, 1};
    c.launch_all();
    c.write(7);
    BOOST_REQUIRE(c.has_caught_up(2) && c.has_caught_up(3));
    c.halt(1);
    c.wipe(1);
    c.launch(1);
    BOOST_TEST(c.stops_with(1, "no cluster was created"));
    BOOST_TEST(c.total_at(2) == 10'006);
}

BOOST_AUTO_TEST_CASE(a_full_disk_binds_no_peer_and_the_next_start_imports) {
    bank c{{100, 0, 0}, 1};
    c.disk(1).snapshots.refuses = {errc::store_full, "no space"};
    c.launch_all();
    BOOST_TEST(c.stops_with(1, "nothing was imported"));
    BOOST_TEST(!c[2].status().cluster);

    c.disk(1).snapshots.refuses = {};
    c.launch(1);
    BOOST_TEST(c.total_at(3) == 10'005);
}

// (rule: copies-reserve-their-bytes)
BOOST_AUTO_TEST_CASE(an_import_that_does_not_fit_names_the_missing_space) {
    bank c{{1000, 0, 0}, 1};
    c.disk(1).space = {1000, 2000};
    c.launch_all();
    BOOST_TEST(c.stops_with(1, "the data is unchanged: the disk lacks 1 MiB"));

    c.disk(1).space = {1'000'000, 1'000'000};
    c.launch(1);
    BOOST_TEST(c.total_at(3) == 100'005);
}

BOOST_AUTO_TEST_CASE(the_importer_must_be_a_first_voter) {
    bank c{{0, 0, 0}};
    auto o = bank::options(1, c);
    o.import_from = {4};
    c.make(1, o);
    outcome_of_call<quorate::start_report> started;
    c[1].async_bootstrap(c.list(), started.handler());
    c.settle();
    BOOST_TEST(started.ec == errc::option_invalid);
}

// (rule: initial-states-agree)
BOOST_AUTO_TEST_CASE(a_joiners_data_is_replaced_only_with_consent) {
    bank c{{100, 1, 0}, 1};
    c.launch_all();
    BOOST_TEST(c.stops_with(2, "replace_data"));

    c.consents = true;
    c.launch(2);
    BOOST_TEST(c.total_at(2) == 10'005);
}

BOOST_AUTO_TEST_CASE(without_the_option_empty_members_refuse_the_log_of_a_founder_with_data) {
    bank c{{100, 0, 0}};
    c.launch_all();
    for (std::uint64_t const id : {2U, 3U}) BOOST_TEST(c.stops_with(id, "import_from"));
    BOOST_TEST(!c[1].status().commit);

    c.configure = [](auto& o) { o.import_from = {1}; };  // too late: the founder has a log
    c.launch_all();
    for (std::uint64_t const id : {2U, 3U}) BOOST_TEST(c.stops_with(id, "empty directories"));
}

BOOST_AUTO_TEST_CASE(without_the_option_a_joiner_with_data_stays_out_of_an_empty_cluster) {
    bank c{{0, 0, 100}};
    c.launch_all();
    BOOST_TEST(c.stops_with(3, "would erase its data"));
    BOOST_TEST(!c[3].status().cluster);
}

BOOST_AUTO_TEST_CASE(equal_initial_states_need_no_option_but_must_stay) {
    bank c{{100, 100, 100}};
    c.launch_all();
    BOOST_TEST(c.write(7) == 101);
    BOOST_TEST(c.has_caught_up(3));
    BOOST_TEST(!c.was_told("initial state"));
    BOOST_TEST(!c[3].status().base);

    c.rows = {100, 100, 0};
    c.launch(3);
    BOOST_TEST(c.stops_with(3, "initial state differs"));
}

BOOST_AUTO_TEST_CASE(data_from_a_factory_needs_consent_too) {
    bank c{{100, 0, 0}, 1};
    auto o = bank::options(2, c);
    c.configure(o);
    bank::node_type joiner{c.context.get_executor(), o, [] { return with_rows(1); }};
    outcome_of_call<quorate::start_report> started;
    joiner.async_join(started.handler());
    c.settle();
    BOOST_TEST(started.ec == errc::store_foreign);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(data_that_every_instance_loads_needs_consent, M, loading_machines) {
    BOOST_TEST(loading_bank<M>(false, 100, false).stops_with(3, "would erase its data"));
    for (bool const has_option : {false, true})
        for (int const rows : {1, 100})
            BOOST_TEST(
                loading_bank<M>(true, rows, has_option).stops_with(3, "would erase its data"));
}

BOOST_AUTO_TEST_CASE(defaults_need_no_consent_if_has_data_says_so) {
    for (bool const has_option : {false, true})
        BOOST_TEST(loading_bank<with_defaults>(true, 100, has_option).has_caught_up(3));
}

BOOST_AUTO_TEST_CASE(each_node_saves_its_initial_state_once) {
    reloading::saves = 0;
    loading_bank<reloading> c{false, 1, false};
    BOOST_TEST(c.has_caught_up(3));
    BOOST_TEST(reloading::saves == 3);
}

// (rule: initial-states-agree)
BOOST_AUTO_TEST_CASE(a_member_with_another_initial_state_gets_a_snapshot) {
    bank c{{100, 100, 99}};
    c.launch_all();
    c.write(7);
    BOOST_TEST(c.total_at(3) == 10'001);
    BOOST_TEST(c.was_told("waits for a snapshot"));
}

BOOST_AUTO_TEST_CASE(an_edited_initial_state_needs_a_snapshot_of_the_earlier_program) {
    bank c{{100, 100, 100}};
    c.launch_all();
    c.write(99);
    for (std::uint64_t const id : {1U, 3U}) {
        BOOST_REQUIRE(c.has_caught_up(id));
        c.rows[id - 1] = 99;
        c.launch(id);
        BOOST_TEST(c.stops_with(id, "take a snapshot"));
        c.rows[id - 1] = 100;
        c.launch(id);
    }
    c.take_snapshots();
    c.rows = {99, 99, 99};
    c.launch_all();
    for (std::uint64_t const id : {1U, 2U, 3U}) BOOST_TEST(c.total_at(id) == 10'001);
}

BOOST_AUTO_TEST_CASE(a_machine_without_fields_gets_no_command_twice) {
    embedded_cluster<outside_balance> c{[](std::uint64_t) { return outside_balance{}; }, 1};
    c.launch(1);
    c.write(100);
    c.launch(1);
    BOOST_TEST(c.stops_with(1, "applied twice"));
    BOOST_TEST(outside_balance::balance == 100);

    outside_balance::balance = 0;
    c.launch(1);
    c.take_snapshots();
    c.launch(1);
    BOOST_TEST(c.write(1) == 101);
}

BOOST_AUTO_TEST_CASE(a_machine_without_any_state_restarts) {
    embedded_cluster<stateless> c{[](std::uint64_t) { return stateless{}; }, 1};
    for (int run = 0; run != 2; ++run) {
        c.launch(1);
        BOOST_TEST(c.write(7) == 7);
    }
}

// (rule: initial-states-agree)
BOOST_AUTO_TEST_CASE(a_later_member_whose_own_save_differs_asks_for_a_snapshot) {
    embedded_cluster<own_balance> c{
        [](std::uint64_t id) { return own_balance{id == 2 ? 99 : 100}; }, 2};
    auto const ignore = [](auto const&...) {};
    c.make(1, c.options(1, c), own_balance{100});
    c[1].async_bootstrap({c.list().front()}, ignore);
    c.write(7);
    c.launch(2);
    quorate::wanted_membership<quorate::majority> wanted;
    for (auto const& m : c.list()) wanted.members.push_back({.id = m.id, .address = m.address});
    wanted.quorum = c.everyone();
    c[1].async_change_membership(wanted, ignore);
    BOOST_TEST(c.read(2, [](own_balance const& m) { return m.balance; }) == 107);
}

BOOST_AUTO_TEST_CASE(the_clusters_of_earlier_releases_refuse_nobody) {
    using quorate::driver::state_summary;
    quorate::driver::initial_state const seeded{.summary = state_summary{5000, 1, 0}};
    std::uint64_t seed = 1;
    for (int i = 0; i != 1000; ++i) {
        quorate::incarnation const store{quorate::codecs::splitmix64(seed),
                                         quorate::codecs::splitmix64(seed)};
        auto const old = quorate::driver::cluster_of(store);
        BOOST_REQUIRE(!seeded.check_joining(old) && !seeded.check_replay(old));
        BOOST_REQUIRE(seeded.warning(old, true) && !seeded.warning(old, false));
        auto const empty = quorate::driver::state_tag{}.in_store(store, 0);
        BOOST_REQUIRE(seeded.check_replay(quorate::driver::cluster_of(empty)));
    }
}

BOOST_AUTO_TEST_SUITE_END()
