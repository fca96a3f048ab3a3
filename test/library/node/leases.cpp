// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/clocks/boottime.hpp>
#include <quorate/node/office.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/one_of.hpp>
#include <quorate/service/detail/admin/make_handle.hpp>
#include <support/temporary_directory.hpp>
#include <utility>
#include "node_cluster.hpp"
#include "witness_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_leases)

using namespace quorate_test;
using quorate::instant;
using quorate::leased;
using quorate::majority;
using quorate::office;

namespace {

struct regional : quorate::default_policies {
    using quorum = quorate::leased<quorate::majority>;
    using clock = quorate::clocks::boottime;  // keeps running while the host is suspended
};

struct lease_clock : test_clock {
    using test_clock::test_clock;
    static constexpr bool counts_sleep = true;
};

/// A cluster may have a lease, or none.
using quorum = quorate::one_of<leased<majority>, majority>;
struct policies : policies_of<quorum, quorate::sequential_terms> {
    using clock = lease_clock;
};
using leased_cluster = basic_cluster<policies>;

constexpr auto lease = 800ms;
quorum with_lease() { return leased<majority>{everyone(3), lease}; }

/// Three nodes, of which one leads, and has just committed a write.
struct three : leased_cluster {
    explicit three(quorum q = with_lease()) : leased_cluster{3, q} {
        BOOST_REQUIRE(start());
        BOOST_REQUIRE(until([&] { return writes(); }));
        at = leader();
    }
    bool writes() {
        outcome_of_call<std::int64_t> written;
        auto const to = leader();
        if (to == 0) return false;
        (*this)[to].async_propose(1, written.handler());
        return until([&] { return written.calls != 0; }) && !written.ec;
    }
    auto read(outcome_of_call<std::int64_t>& into) {
        (*this)[at].async_read([](counter const& c) { return c.value; }, into.handler());
        settle();
        return into.calls != 0 && !into.ec;
    }
    std::uint64_t at = 0;
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_leader_with_a_lease_reads_without_the_others) {
    three c;
    c.isolate(c.at);
    outcome_of_call<std::int64_t> first, late;
    BOOST_TEST(c.read(first));
    BOOST_TEST(first.value >= 1);
    c.pass(lease);
    BOOST_TEST(!c.read(late));
}

BOOST_AUTO_TEST_CASE(a_witness_grants_a_lease_and_keeps_it) {
    basic_witness_cluster<policies> c{3, with_lease()};
    c.start();
    c.stop(2);
    c.write(5);
    c.isolate(1);
    auto const last_contact = c.clock.now();
    BOOST_TEST(c.read(1) == 5);
    BOOST_TEST((c.clock.now() == last_contact));

    c.reconnect(1);
    c.open(2);
    c.await_protection();
    outcome_of_call<instant> own, refused;
    c[1].async_office_until({c[1].status().term, {}}, own.handler());
    c[3].async_office_until({c[3].status().term, {}}, refused.handler());
    BOOST_TEST(!c.await(own).ec);
    BOOST_TEST(c.await(refused).ec == errc::leadership_lost);
    c.stop(1);
    c.await([&] { return c[2].status().office_began.value != 0; });
    BOOST_TEST((own.value <= c.clock.now()));
}

// None of this node's policies is a default one.
BOOST_AUTO_TEST_CASE(an_operator_changes_the_voters_and_the_lease_stays) {
    namespace service = quorate::service;
    three c;
    auto const node = service::handle_of(c[c.at]);
    auto const run = [&](service::cluster_request const& r) {
        std::optional<service::cluster_answer> answer;
        node.run(r, [&](service::cluster_answer const& a) { answer = a; });
        BOOST_REQUIRE(c.until([&] { return answer.has_value(); }));
        return *answer;
    };
    auto const demoted = run({.verb = service::cluster_verb::demote, .id = {c.at % 3 + 1}});
    BOOST_TEST((demoted.kind == service::answer_kind::done), demoted.text);
    auto const now = *run({}).view;
    BOOST_TEST(now.quorum.voters.size() == 2U);
    BOOST_TEST((now.lease == lease));

    std::optional<service::open_backup> backup;
    node.take_backup([&](quorate::error_code, service::open_backup const& b) { backup = b; });
    BOOST_REQUIRE(c.until([&] { return backup.has_value(); }));
    BOOST_TEST((backup->id.at.index >= demoted.index));
}

// (rule: clock-behind-the-mail)
BOOST_AUTO_TEST_CASE(a_process_that_was_stopped_reads_by_no_old_clock) {
    three c;
    c.isolate(c.at);
    c.settle();
    outcome_of_call<std::int64_t> behind;
    outcome_of_call<quorate::membership_report<quorum>> asked;  // lets it run
    test_clock::meanwhile = [&] {
        c.clock.advance(2 * lease);  // others have led since then, and committed
        c[c.at].async_read([](counter const& m) { return m.value; }, behind.handler());
    };
    c[c.at].async_membership(asked.handler());
    c.settle();
    BOOST_TEST(!test_clock::meanwhile);
    BOOST_TEST((behind.calls == 0 || behind.ec));
}

// (rule: what-was-told-is-kept)
BOOST_AUTO_TEST_CASE(no_other_node_is_in_office_before_the_time_that_was_told) {
    three c;
    outcome_of_call<office> held;
    c[c.at].async_lead(held.handler());
    BOOST_REQUIRE(c.until([&] { return held.calls != 0; }));
    outcome_of_call<instant> alone;
    c[c.at].async_office_until(held.value, alone.handler());
    BOOST_REQUIRE(c.until([&] { return alone.calls != 0; }));
    BOOST_TEST(!alone.ec);
    BOOST_TEST((alone.value >= c.clock.now() + lease / 2 - 20ms));

    outcome_of_call<office> next;
    for (std::uint64_t id = 1; id <= 3; ++id)
        if (id != c.at) c[id].async_lead(next.handler());
    outcome_of_call<void> transferred;
    c[c.at].async_transfer_leadership({}, transferred.handler());
    BOOST_REQUIRE(c.until([&] { return next.calls != 0; }));
    BOOST_TEST((c.clock.now() >= alone.value));

    outcome_of_call<instant> over;
    c[c.at].async_office_until(held.value, over.handler());
    c.settle();
    BOOST_TEST(over.ec == errc::leadership_lost);
}

BOOST_AUTO_TEST_CASE(a_node_that_was_told_nothing_hands_over_at_once) {
    three c;
    outcome_of_call<office> next;
    for (std::uint64_t id = 1; id <= 3; ++id)
        if (id != c.at) c[id].async_lead(next.handler());
    auto const begun = c.clock.now();
    outcome_of_call<void> transferred;
    c[c.at].async_transfer_leadership({}, transferred.handler());
    BOOST_REQUIRE(c.until([&] { return next.calls != 0; }));
    BOOST_TEST((c.clock.now() < begun + lease / 2));
}

BOOST_AUTO_TEST_CASE(a_cluster_without_a_lease_gets_one_by_a_change) {
    three c{quorum{everyone(3)}};
    outcome_of_call<office> held;
    c[c.at].async_lead(held.handler());
    BOOST_REQUIRE(c.until([&] { return held.calls != 0; }));
    outcome_of_call<instant> none;
    c[c.at].async_office_until(held.value, none.handler());
    c.settle();
    BOOST_TEST(none.ec == errc::no_lease);

    outcome_of_call<quorate::membership_report<quorum>> now;
    c[c.at].async_membership(now.handler());
    c.settle();
    auto wanted = now.value.wanted();
    wanted.quorum = with_lease();
    outcome_of_call<quorate::change_report> changed;
    c[c.at].async_change_membership(std::move(wanted), changed.handler());
    BOOST_REQUIRE(c.until([&] { return changed.calls != 0; }));
    BOOST_TEST(!changed.ec, changed.value.text);
    outcome_of_call<instant> alone;
    c[c.at].async_office_until(held.value, alone.handler());
    BOOST_REQUIRE(c.until([&] { return alone.calls != 0; }));
    BOOST_TEST(!alone.ec);
}

// By the disk, the sockets and the clock that a program gets.
BOOST_AUTO_TEST_CASE(a_real_node_reads_and_leads_alone) {
    wal_test::temporary_directory const directory;
    boost::asio::io_context context;
    quorate::node_options<regional> o;
    o.id = {1};
    o.store.directory = directory.path();
    o.nobody_else = true;
    quorate::node<counter, regional> n{context.get_executor(), o};
    leased<majority> const everyone{majority::of(1), 750ms};
    instant until;
    n.async_bootstrap({{{1}, "127.0.0.1:0"}}, everyone,
                      [](error_code ec, auto const& report) { BOOST_TEST(!ec, report.text); });
    n.async_lead([&](error_code ec, office const& held) {
        BOOST_TEST(!ec);
        n.async_office_until(held, [&](error_code why, instant told) {
            BOOST_TEST(!why);
            until = told;
            n.async_stop([](error_code) {});
        });
    });
    auto const begin = quorate::clocks::boottime{}.now();
    context.run_for(20s);
    BOOST_TEST((begin < until && until < begin + 20s));
}

BOOST_AUTO_TEST_SUITE_END()
