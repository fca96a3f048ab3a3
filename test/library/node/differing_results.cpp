// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Replicas whose own stores answer a command differently.
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/since.hpp>
#include <quorate/turn_done.hpp>
#include <quorate/with_time.hpp>
#include <span>
#include <string>
#include <tuple>
#include <variant>
#include "embedded_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_differing_results)

using namespace quorate_test;

namespace {

struct own_store {
    std::int64_t total = 0;
    quorate::machine_position position;
    bool is_full = false;
};
using own_stores = std::array<own_store, 4>;

/// Returns a local error as its result, as existing programs do.
struct over_store {
    static constexpr bool loads_in_place = true;
    using result = std::string;

    result add(std::int64_t amount) const {
        if (store->is_full) return "the disk is full";
        store->total += amount;
        return "ok";
    }
    void save(quorate::writer& out) const { out(store->total); }
    void load(quorate::reader& in) const { in(store->total); }

    own_store* store = nullptr;
};
struct durable_form : over_store {
    using command = std::int64_t;
    result apply(command amount) const { return add(amount); }
    void commit(quorate::machine_position const& p) const { store->position = p; }
    quorate::machine_position position() const { return store->position; }
    static std::uint64_t sync_commits() { return 8; }
};
struct timed_form : over_store {
    using command = std::variant<std::int64_t, quorate::with_time, quorate::release<2>>;
    result apply(command const& c) const { return add(std::get<0>(c)); }
};
struct batching_form : over_store {
    using command = std::int64_t;
    result apply(command amount) const { return add(amount); }
    void apply(std::span<command> commands, std::span<result> results) {
        for (std::size_t i = 0; i != commands.size(); ++i) results[i] = add(commands[i]);
    }
};
struct deferring_form : over_store {
    using command = std::int64_t;
    void apply(std::span<command> commands, std::span<result> results,
               quorate::turn_done const& done) const {
        for (std::size_t i = 0; i != commands.size(); ++i) results[i] = add(commands[i]);
        done();
    }
};
struct uncompared_form : durable_form {
    static constexpr bool compares_results = false;
};

template <class Machine, class Own = Machine>
struct store_cluster : embedded_cluster<Machine> {
    store_cluster()
        : embedded_cluster<Machine>{[this](std::uint64_t id) {
              Own machine;
              machine.store = &stores.at(id);
              return Machine{machine};
          }} {
        this->launch_all();
        BOOST_REQUIRE(this->has_caught_up(2) && this->has_caught_up(3));
    }
    ~store_cluster() {
        for (std::uint64_t id = 1; id <= 3; ++id) this->halt(id);
    }

    /// Returns the index of the write.
    std::string write_while_full(std::uint64_t id) {
        stores.at(id).is_full = true;
        this->write(typename Own::command{1});
        auto const index = (*this)[this->leader()].status().applied.value;
        BOOST_REQUIRE(this->has_caught_up(id));
        stores.at(id).is_full = false;
        return std::to_string(index);
    }
    std::string report_of(std::uint64_t id) {
        auto const status = (*this)[id].status();
        return status.result_difference ? *status.result_difference : "";
    }

    own_stores stores;
};

using clusters = std::tuple<store_cluster<durable_form>, store_cluster<batching_form>,
                            store_cluster<deferring_form>,
                            store_cluster<quorate::sessions<timed_form>, timed_form>>;

// These two are releases of one program. The newer has sessions, and a field more in its result.
struct older_release {
    static constexpr bool loads_in_place = true;
    using command = std::variant<std::int64_t>;
    struct result {
        std::int64_t amount = 0;
    };
    static result apply(command const& c) { return {std::get<0>(c)}; }
    static void save(quorate::writer& /*out*/) {}
    static void load(quorate::reader& /*in*/) {}
};
struct newer_release : older_release {
    using command = std::variant<std::int64_t, quorate::release<2>>;
    struct result {
        std::int64_t amount = 0;
        quorate::since<2, std::int64_t> fee{};
    };
    static result apply(command const& c) { return {std::get<0>(c), 3}; }
};

}  // namespace

// (rule: states-are-compared)
BOOST_AUTO_TEST_CASE_TEMPLATE(the_last_write_is_compared_in_each_form, Cluster, clusters) {
    Cluster c;
    c.write_while_full(3);
    c.pass(2s);
    for (std::uint64_t id = 1; id <= 3; ++id)
        BOOST_TEST(c.report_of(id).find("between nodes {1, 2} and {3}") != std::string::npos);
    BOOST_TEST(c.was_told("keep the data of all nodes"));
    BOOST_TEST((c[3].status().state == quorate::run_state::running));
}

BOOST_AUTO_TEST_CASE_TEMPLATE(restarts_and_snapshots_raise_no_alarm, Cluster, clusters) {
    Cluster c;
    for (std::uint64_t id = 1; id <= 3; ++id) {
        c.write(std::int64_t{1});
        c.launch(id);
        c.write(std::int64_t{2});
        c.leave_out(id, std::int64_t{3});
        c.launch(id);
        BOOST_REQUIRE(c.has_caught_up(id));
    }
    c.pass(3s);
    BOOST_TEST(!c.was_told("differ"));
}

BOOST_AUTO_TEST_CASE(a_leader_that_stops_after_its_error_is_found_and_learns_of_it) {
    store_cluster<durable_form> c;
    BOOST_REQUIRE(c.leader() == 1U);
    c.pass(2s);
    c.write(1);  // all nodes ask for this result, and then pause
    c.stores[1].is_full = true;
    for (int i = 0; i != 3; ++i) c[1].async_propose(1, [](error_code, std::string const&) {});
    c.settle();  // no time passes, so nobody has asked for these results
    auto const last = c[1].status().applied.value;
    BOOST_REQUIRE(c.stores[1].position.at.index.value == last);
    c.halt(1);
    c.stores[1].is_full = false;
    c.launch(1);
    c.pass(8s);
    auto const expected = "{1} and {2, 3}, first at log index " + std::to_string(last - 2) + ", " +
                          std::to_string(last - 1) + ", " + std::to_string(last) + ";";
    for (std::uint64_t id = 1; id <= 3; ++id)
        BOOST_TEST(c.report_of(id).find(expected) != std::string::npos, c.report_of(id));
}

// (rule: odd-replicas-serve-nothing)
BOOST_AUTO_TEST_CASE(a_node_with_outvoted_results_serves_nobody_until_it_is_rebuilt) {
    for (std::uint64_t const odd : {1U, 2U}) {
        store_cluster<batching_form> c;
        c.write_while_full(odd);
        BOOST_REQUIRE(c.until([&] { return c.leader() != odd && c.all_know_leader(); }));
        c.pass(2s);
        for (std::uint64_t id = 1; id <= 3; ++id)
            BOOST_TEST(c[id].status().quarantined.has_value() == (id == odd));
        BOOST_TEST(c.write(1) == "ok");

        c.launch(odd);  // it loads its snapshot, and applies the log again
        c.pass(12s);
        BOOST_TEST(!c[odd].status().quarantined);
        BOOST_TEST(c.stores[odd].total == 2);
    }
}

BOOST_AUTO_TEST_CASE(results_that_outvote_different_nodes_shut_out_none) {
    store_cluster<durable_form> c;
    c.write_while_full(2);
    c.write_while_full(3);
    c.pass(12s);
    for (std::uint64_t id = 1; id <= 3; ++id) BOOST_TEST(!c[id].status().quarantined);
}

BOOST_AUTO_TEST_CASE(a_member_that_does_not_compare_is_left_out) {
    store_cluster<durable_form> c;
    c.halt(3);
    quorate::node<uncompared_form, test_policies> other{
        c.context.get_executor(), c.options(3, c), {{{&c.stores[3]}}}};
    other.async_join([](error_code, quorate::start_report const&) {});
    c.stores[3].is_full = true;
    outcome_of_call<std::string> forwarded;
    BOOST_REQUIRE(c.until([&] { return static_cast<bool>(other.status().leader); }));
    other.async_propose(1, forwarded.handler());
    c.pass(3s);
    BOOST_TEST(forwarded.value == "ok");
    BOOST_TEST(!c.was_told("differ"));

    c.write_while_full(2);
    c.pass(3s);
    BOOST_TEST(c.was_told("between nodes {1} and {2}, first"));
    BOOST_TEST(!other.status().result_difference);
}

BOOST_AUTO_TEST_CASE(a_rolling_upgrade_raises_no_alarm) {
    embedded_cluster<older_release> c{[](std::uint64_t) { return older_release{}; }};
    c.launch_all();
    c.write(1);
    BOOST_REQUIRE(c.has_caught_up(3));
    c.halt(3);
    quorate::node<quorate::sessions<newer_release>, test_policies> newer{c.context.get_executor(),
                                                                         c.options(3, c)};
    newer.async_join([](error_code, quorate::start_report const&) {});
    c.write(2);
    c.pass(3s);
    BOOST_TEST(newer.status().applied.value == c[1].status().applied.value);
    BOOST_TEST(!newer.status().result_difference);
    BOOST_TEST(!c.was_told("differ"));
}

BOOST_AUTO_TEST_SUITE_END()
