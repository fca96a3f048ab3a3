// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// How a witness becomes a member, and leaves.
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <quorate/membership/wanted.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>
#include "witness_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_witness_members)

using namespace quorate_test;

namespace {

using wanted = quorate::wanted_membership<quorate::majority>;

struct changing_cluster : witness_cluster {
    using witness_cluster::witness_cluster;

    /// These voters, in the roles of `witnesses`.
    wanted voters(std::initializer_list<std::uint64_t> ids) const {
        wanted w;
        std::vector<quorate::node_id> all;
        for (auto const id : ids) {
            all.push_back({id});
            w.members.push_back({{id}, address(id), {}, 0, witnesses.contains(id)});
        }
        w.quorum = quorate::majority{all};
        return w;
    }
    void change(wanted w) {
        auto const done = try_change(1, std::move(w));
        BOOST_REQUIRE_MESSAGE(!done.ec, done.value.text);
    }
    /// The text of a refusal that has appended nothing.
    std::string refusal(wanted w) {
        auto const before = (*this)[1].status().last_index;
        auto const done = try_change(1, std::move(w));
        BOOST_TEST(done.ec == errc::configuration_invalid);
        BOOST_TEST(((*this)[1].status().last_index == before));
        return done.value.text;
    }
    /// Wipes a member, and returns the change that replaces it.
    wanted wipe_member(std::uint64_t id) {
        join(id);
        auto w = look(1).wanted();
        w.members[id - 1].store = (*this)[id].status().store;
        w.members[id - 1].witness = witnesses.contains(id);
        return w;
    }
    quorate::failure await_failure(std::uint64_t id) {
        await([&] { return (*this)[id].status().state == quorate::run_state::stopped; });
        return (*this)[id].status().failure;
    }
};

template <class Command>
struct shop {
    using command = Command;
    using result = std::int64_t;
    result apply(command const&) { return ++value; }
    std::int64_t value = 0;
};
using old_shop = shop<std::variant<std::int32_t>>;
using new_shop = shop<std::variant<std::int32_t, bool>>;

}  // namespace

// (rule: witness-never-leads)
BOOST_AUTO_TEST_CASE(all_three_may_be_given_the_same_list) {
    for (std::uint64_t first = 0; first != 3; ++first) {
        changing_cluster c;
        for (std::uint64_t i = 0; i != 3; ++i) {
            auto const id = (first + i) % 3 + 1;
            auto const started = c.try_bootstrap(id, c.first_members());
            BOOST_REQUIRE(!started.ec);
            if (id == 3) BOOST_TEST((started.value.kind == quorate::start_kind::joined));
        }
        c.await_protection();
        BOOST_TEST(c.write(7) == 7);
        BOOST_TEST(c[3].status().witness);
        BOOST_TEST(!c[2].status().witness);
        BOOST_TEST(mentions(c[3].status().configuration, "majority of (1,2,3), witnesses {3}"));
    }
}

// (rule: data-decides-alone)
BOOST_AUTO_TEST_CASE(a_wrong_list_is_refused_before_the_store_is_opened) {
    changing_cluster c;
    auto const refusal = [&](std::uint64_t id, std::vector<quorate::first_member> const& list) {
        auto const started = c.try_bootstrap(id, list);
        BOOST_TEST(started.ec == errc::configuration_invalid);
        BOOST_TEST(!c.disk(id).kept.contents().identity.node);
        return started.value.text;
    };
    BOOST_TEST(mentions(refusal(3, c.list()), "node 3 was started as a witness, but is listed as"));
    auto list = c.list();
    list[0].witness = true;
    BOOST_TEST(mentions(refusal(1, list), "node 1 is listed as a witness, but was started as"));
    list[2].witness = true;
    BOOST_TEST(mentions(refusal(2, list), "must be able to commit and elect alone"));
    list = c.first_members();
    list[2].priority = 1;
    BOOST_TEST(mentions(refusal(1, list), "give it priority 0"));
}

// (rule: role-is-for-life)
BOOST_AUTO_TEST_CASE(a_bootstrap_ends_if_a_member_answers_in_the_other_role) {
    for (bool const is_listed : {false, true}) {
        changing_cluster c;
        auto const list = is_listed ? c.first_members() : c.list();
        if (is_listed) c.witnesses.clear();
        c.join(2);
        c.join(3);
        c.try_bootstrap(1, list);
        auto const why = c.await_failure(1);
        BOOST_TEST(why.code == errc::configuration_invalid);
        BOOST_TEST(mentions(why.text, is_listed ? "node 3 is listed as a witness"
                                                : "node 3 was started as a witness"));
        BOOST_TEST(!c[3].status().cluster);
    }
}

// (rule: role-is-for-life)
BOOST_AUTO_TEST_CASE(a_store_opens_only_in_its_own_role) {
    changing_cluster c;
    c.start();
    c.write(1);
    c.witnesses = {2};
    auto const server = c.try_open(2);
    BOOST_TEST(server.ec == errc::store_foreign);
    BOOST_TEST(mentions(server.value.text, "belongs to a server, not a witness; start it without"));
    auto const witness = c.try_open(3);
    BOOST_TEST(witness.ec == errc::store_foreign);
    BOOST_TEST(mentions(witness.value.text, "belongs to a witness; start it with --witness"));
    c.witnesses = {3};
    c.open(3);
    BOOST_TEST(mentions(c.try_bootstrap(2, c.list()).value.text, "differs: member 3 is a witness"));
    c.await_protection();
    BOOST_TEST(c.read(2) == 1);
}

BOOST_AUTO_TEST_CASE(a_witness_is_added_and_removed) {
    changing_cluster c;
    c.start(2);
    c.write(5);
    c.join(3);
    c.pass(6s);
    BOOST_TEST(c.count_lines(3, "`quoratectl add 3 node-3 witness`") == 1);
    c.change(c.voters({1, 2, 3}));
    auto const with = c.look(1);
    BOOST_TEST((with.members[2].witness && with.members[2].votes && !with.members[1].witness));
    BOOST_TEST(with.wanted().members[2].witness);
    c.stop(2);
    BOOST_TEST(c.write(1) == 6);
    c.open(2);
    c.await_protection();

    c.change(c.voters({1, 2}));
    c.await([&] { return c[3].status().removed; });
    BOOST_TEST(c.write(1) == 7);
    auto const format = c.disk(1).kept.contents().configurations.back().payload.view().front();
    BOOST_TEST((format == std::byte{quorate::membership::era_format}));
}

// (rule: data-decides-alone; rule: role-is-for-life)
BOOST_AUTO_TEST_CASE(a_change_must_keep_the_rules_of_witnesses_even_with_force) {
    changing_cluster c{4};
    c.witnesses = {3, 4};
    c.start();
    c.join(4);
    for (bool const force : {false, true}) {
        auto const forced = [&](std::initializer_list<std::uint64_t> ids) {
            auto w = c.voters(ids);
            for (auto& m : w.members) m.store = c[m.id.value].status().store;
            w.force = force;
            return w;
        };
        BOOST_TEST(mentions(c.refusal(forced({1, 3})), "commit and elect alone"));
        BOOST_TEST(mentions(c.refusal(forced({1, 2, 3, 4})), "commit and elect alone"));
        auto w = forced({1, 2, 3});
        w.members[2].priority = 2;
        BOOST_TEST(mentions(c.refusal(w), "give it priority 0"));
        w = forced({1, 2, 3});
        w.members[2].witness = false;
        BOOST_TEST(mentions(c.refusal(w), "node 3 is a witness; list it as one"));
        w = forced({1, 2, 3});
        w.members[1].witness = true;
        BOOST_TEST(mentions(c.refusal(w), "node 2 is not a witness"));
    }
    auto unaware = c.voters({1, 2, 4});
    unaware.members[2].witness = false;
    BOOST_TEST(mentions(c.refusal(unaware), "node 4 is a witness; list it as one"));
}

BOOST_AUTO_TEST_CASE(the_first_witness_is_added_while_a_member_is_down) {
    changing_cluster c{4};
    c.witnesses = {4};
    c.start();
    c.join(4);
    c.stop(2);
    c.change(c.voters({1, 2, 3, 4}));
    BOOST_TEST(c.look(1).members[3].witness);
}

BOOST_AUTO_TEST_CASE(a_member_is_wiped_and_replaced_in_either_role) {
    changing_cluster c;
    c.start();
    std::int64_t sum = 0;
    // The witness is replaced, promoted, and demoted again.
    for (bool const is_witness : {true, false, true}) {
        sum = c.write(3);
        c.witnesses = {is_witness ? 3U : 0U};
        c.change(c.wipe_member(3));
        c.await_protection();
        BOOST_TEST(c.look(1).members[2].witness == is_witness);
        if (!is_witness) BOOST_TEST(c.read(3) == sum);
    }
    c.stop(1);
    BOOST_TEST(c.write(0) == sum);
}

// (rule: data-decides-alone)
BOOST_AUTO_TEST_CASE(a_lost_disk_is_replaced_while_the_cluster_is_exposed) {
    changing_cluster c;
    c.start();
    c.stop(2);
    c.write(4);
    BOOST_TEST(c[1].status().exposed);
    c.change(c.wipe_member(2));
    c.await_protection();
    c.stop(1);
    BOOST_TEST(c.write(1) == 5);
}

// (rule: all-know-the-level)
BOOST_AUTO_TEST_CASE(the_level_does_not_depend_on_the_program_of_the_witness) {
    constexpr auto typed = quorate::levels::with_state_types;
    basic_witness_cluster<test_policies, new_shop> c;
    auto const ignore = [](error_code, quorate::start_report const&) {};
    std::optional<quorate::node<old_shop, test_policies>> server, witness;
    server.emplace(c.context.get_executor(), c.options_of(2)).async_join(ignore);
    witness.emplace(c.context.get_executor(), c.options_of(3)).async_join(ignore);
    c.try_bootstrap(1, c.first_members());
    c.await_protection();
    BOOST_TEST(c.look(1).level == (1 | typed));
    server.reset();
    c.open(2);
    c.await_protection();
    auto const report = c.look(1);
    BOOST_TEST(report.level_possible == (2 | typed));
    BOOST_TEST(!report.members[2].level_known);

    auto w = report.wanted();
    w.level = 2;
    outcome_of_call<quorate::change_report> refused;
    witness->async_change_membership(w, refused.handler());
    BOOST_TEST(c.await(refused).ec == errc::not_leader);
    BOOST_TEST(!c.try_change(1, w).ec);
    c.await([&] { return witness->status().level == (2 | typed); });

    witness.reset();
    c.stop(2);
    witness.emplace(c.context.get_executor(), c.options_of(3)).async_open(ignore);
    BOOST_TEST(c.write(true) == 1);
    witness.reset();
    c.settle();
}

BOOST_AUTO_TEST_SUITE_END()
