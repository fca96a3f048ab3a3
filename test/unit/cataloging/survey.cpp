// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/cataloging/detail/report_table.hpp>
#include <quorate/cataloging/detail/survey.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <vector>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_survey)

using namespace catalog_test;

BOOST_AUTO_TEST_CASE(lost_and_repeated_pages_give_what_the_host_has) {
    report_table table{1};
    survey seen{times, {}};
    seen.add({1});
    duration now{};
    std::uint64_t seed = 3;
    std::vector<report> sent;
    auto const exchange = [&] {
        for (int i = 0; i < 20; ++i) {
            seen.advance(now += 1s);
            auto const p = seen.next_poll({1}, {}).value();
            table.read(p.after, sent.emplace_back(report{p.id}));
            seen.take({1}, sent[codecs::splitmix64(seed) % sent.size()]);
            if (i % 2 == 1) seen.take({1}, sent.back());
        }
        BOOST_TEST((seen.responds({1}) && sent.back().replicas.empty()));
    };
    for (std::uint64_t g = 1; g <= 2500; ++g) table.put({{g}, replica_state::current});
    exchange();
    BOOST_TEST(seen.groups().size() == 2500U);
    for (std::uint64_t g = 11; g <= 2500; ++g) table.put({{g}});
    BOOST_TEST(!table.find({11}));  // deletions do not pile up
    exchange();
    BOOST_TEST((seen.groups().size() == 10 && seen.hosts().at({1}).stored == 10));
}

// Each poll takes so long that a new round is due.
BOOST_AUTO_TEST_CASE(a_reader_reaches_the_end_although_all_groups_stay_active) {
    report_table table{1};
    survey seen{times, {}};
    seen.add({1});
    std::vector<group_id> active;
    for (std::uint64_t g = 1; g <= 2500; ++g) active.push_back({g});
    for (duration now = 1s; now <= 6s; now += 1s) {
        seen.advance(now);
        auto const p = seen.next_poll({1}, {}).value();
        report r{p.id};
        BOOST_TEST(table.begin_round([&] { return active; }) == (now == 1s || now == 4s));
        table.refresh([](group_id g) { return replica_report{g, replica_state::current}; });
        table.read(p.after, r);
        seen.take({1}, r);
        BOOST_TEST(seen.responds({1}) == (3s <= now));
    }
    BOOST_TEST(seen.groups().size() == 2500U);
    BOOST_TEST((seen.hosts().at({1}).complete_at == 4s));  // when the round began
}

BOOST_AUTO_TEST_CASE(a_host_counts_as_foreign_only_while_it_answers) {
    survey seen{times, {base}};
    seen.advance(5s);
    answer_poll(seen, 1, {.host = {.catalog = {{8, 8}}}});
    seen.advance(7s);
    BOOST_TEST(seen.hosts().at({1}).is_foreign);
    seen.advance(8s);
    BOOST_TEST(!seen.hosts().at({1}).is_foreign);
}

// (rule: new-catalogs-survey-first)
BOOST_AUTO_TEST_CASE(each_named_host_reports_twice_or_is_gone) {
    scene s{"---"};
    survey seen{times, {}};
    auto const verdict = [&] { return seen.why_incomplete(s.all.known, 1s).code; };
    answer_poll(seen, 1, {.replicas = {report_of(s.on(1))}});
    answer_poll(seen, 2);
    BOOST_TEST((verdict() == errc::node_not_found));
    s.all.known.hosts[{3}].state = host_state::gone;
    seen.advance(1s);
    answer_poll(seen, 1);
    answer_poll(seen, 2, {.host = {.has_old_orders = true}});
    BOOST_TEST((verdict() == errc::leader_not_ready));
    answer_poll(seen, 2);
    BOOST_TEST((verdict() == errc::ok));
}

BOOST_AUTO_TEST_SUITE_END()
