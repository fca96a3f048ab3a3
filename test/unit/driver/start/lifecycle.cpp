// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/driver/detail/start/lifecycle.hpp>
#include <set>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_lifecycle)

// `transitions` is the whole table. Here are the laws that any such table must keep, tried on every
// event in every stage.

using namespace quorate;
using driver::action;
using driver::event;
using driver::lifecycle;
using driver::stage;

namespace {

std::vector<stage> const stages{
    stage::idle,    stage::opening, stage::bootstrapping, stage::importing,    stage::meeting,
    stage::unnamed, stage::joining, stage::running,       stage::handing_over, stage::closing,
    stage::stopped, stage::asking,  stage::discarding,    stage::reopening};
std::vector<event> const events{event::start,
                                event::opened_to_ask,
                                event::may_found,
                                event::opened_as_member,
                                event::opened_to_bootstrap,
                                event::opened_to_join,
                                event::opened_in_vain,
                                event::not_opened,
                                event::named,
                                event::bound,
                                event::bound_to_import,
                                event::imported,
                                event::gives_way,
                                event::met_all,
                                event::must_end_as_leader,
                                event::must_end,
                                event::handed_over,
                                event::closed};
using history = std::vector<event>;

/// The shortest ways to each stage that is reached without repeating one.
std::vector<history> all_ways() {
    std::vector<history> ways{{}};
    for (std::size_t i = 0; i < ways.size(); ++i)
        for (event const e : events) {
            lifecycle life;
            std::set<stage> been{life.at()};
            for (event const before : ways[i]) life.on(before), been.insert(life.at());
            life.on(e);
            if (been.contains(life.at())) continue;
            ways.push_back(ways[i]);
            ways.back().push_back(e);
        }
    return ways;
}

/// Walks this way, and counts how often each action is asked for.
struct walk {
    lifecycle life;
    std::vector<action> done;

    explicit walk(history const& way) {
        for (event const e : way) on(e);
    }
    void on(event e) {
        for (action const a : life.on(e))
            if (a != action::nothing) done.push_back(a);
    }
    auto count(action a) const { return std::ranges::count(done, a); }
};

}  // namespace

BOOST_AUTO_TEST_CASE(every_stage_is_reached_and_no_way_leads_back) {
    std::set<stage> reached;
    for (auto const& way : all_ways()) {
        walk const w{way};
        reached.insert(w.life.at());
        for (event const e : events) {
            walk after{way};
            after.on(e);
            BOOST_TEST((w.life.at() <= after.life.at()));
            BOOST_TEST((w.life.state() <= after.life.state()));
        }
    }
    BOOST_TEST(reached.size() == stages.size());
}

BOOST_AUTO_TEST_CASE(wherever_a_node_is_it_can_end_and_ends_once) {
    for (auto way : all_ways()) {
        walk w{way};
        w.on(event::must_end);
        if (w.life.at() == stage::closing && w.count(action::close_store) == 0)
            w.on(event::opened_in_vain);  // it was told while the store was being opened
        w.on(event::closed);
        BOOST_TEST((w.life.at() == stage::stopped));
        BOOST_TEST(w.count(action::end_operations) == 1);
        BOOST_TEST(w.count(action::report_end) == 1);
        // What was opened is closed, and nothing else.
        bool const opened = std::ranges::any_of(way, [](event e) {
            return event::opened_as_member <= e && e <= event::opened_in_vain;
        });
        BOOST_TEST((w.count(action::close_store) == 1) >= opened);
        BOOST_TEST(w.count(action::close_store) <= w.count(action::open_store));
        for (event const e : events) w.on(e);
        BOOST_TEST(w.count(action::report_end) == 1);
        BOOST_TEST((w.life.at() == stage::stopped));
    }
}

// rule: one-first-configuration; rule: bound-by-name.
BOOST_AUTO_TEST_CASE(nobody_takes_part_before_the_binding_is_durable) {
    for (auto const& way : all_ways()) {
        walk const w{way};
        bool const bound = std::ranges::find(way, event::bound) != way.end();
        bool const imported = std::ranges::count(way, event::bound_to_import) != 0 &&
                              std::ranges::count(way, event::imported) != 0;
        if (w.count(action::take_part) != 0) BOOST_TEST((bound || imported));
        BOOST_TEST((w.count(action::adopt_import) == 1) == imported);
        if (w.count(action::bind_store) != 0 && w.count(action::write_configuration) != 0)
            BOOST_TEST(bound);
        BOOST_TEST(w.count(action::listen) <= 1);
        BOOST_TEST(w.count(action::write_configuration) + w.count(action::save_import) <= 1);
    }
}

BOOST_AUTO_TEST_SUITE_END()
