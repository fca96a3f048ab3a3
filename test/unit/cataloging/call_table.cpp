// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <quorate/cataloging/detail/call_table.hpp>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(cataloging_call_table)

using namespace catalog_test;

struct caller {
    call_table calls{times};
    cataloging::effects out;
    verb sent_at(duration now) {
        out = {};
        BOOST_TEST(calls.advance(now, {1}, out).empty());
        return std::get<call>(out.messages.at(0).second).what.what;
    }
};

BOOST_FIXTURE_TEST_CASE(only_a_request_that_was_sent_has_an_unknown_outcome, caller) {
    calls.add(1, {verb::pause}, 0s, false, {}, out);
    calls.add(2, {verb::pause}, 0s, false, {1}, out);
    calls.add(3, {verb::pause}, 0s, true, {1}, out);
    auto const ended = calls.advance(10s, {}, out);
    BOOST_REQUIRE(ended.size() == 2);
    BOOST_TEST((ended[0].second.error.code == errc::no_leader));
    BOOST_TEST((ended[1].second.error.code == errc::outcome_unknown));
}

BOOST_FIXTURE_TEST_CASE(a_creation_that_a_rebuilt_catalog_has_forgotten_is_sent_again, caller) {
    calls.add(1, {.what = verb::create, .groups = {{1, 2}}, .waits = true}, 0s, false, {}, out);
    for (unsigned const live : {1U, 2U}) {
        auto const now = live * 3s;
        BOOST_TEST((sent_at(now) == verb::create));
        BOOST_TEST(!calls.on_answer({1}, {1, verb::create}, now));
        BOOST_TEST((sent_at(now + 1s) == verb::progress));
        BOOST_TEST(calls.on_answer({1}, {1, verb::progress, {.changed = live}}, now).has_value() ==
                   (live == 2));
    }
}

BOOST_FIXTURE_TEST_CASE(a_destruction_spares_a_group_that_was_restored_while_it_waited, caller) {
    calls.add(1, {.what = verb::destroy, .groups = {{1, 2}}, .waits = true}, 0s, false, {1}, out);
    BOOST_TEST(!calls.on_answer({1}, {1, verb::destroy}, 0s));
    BOOST_TEST((sent_at(1s) == verb::progress));
    auto const result = calls.on_answer({1}, {1, verb::progress, {.changed = 1}}, 1s);
    BOOST_TEST((result && result->error.code == errc::outcome_unknown));
}

// (rule: drop-spares-members)
BOOST_FIXTURE_TEST_CASE(only_a_member_with_a_leader_confirms_another_copy, caller) {
    byte_string const uuid{std::byte{7}};
    auto const confirms = [&](cataloging::reply const& r) {
        calls.add_search(1, {.what = verb::locate, .hosts = {node_id{1}}, .bytes = uuid},
                         {node_id{2}}, 0s, out);
        return calls.on_answer({2}, {1, verb::locate, r}, 0s).value().host == node_id{2};
    };
    BOOST_TEST(confirms({.changed = 1, .backup = uuid, .host = {2}}));
    BOOST_TEST(!confirms({.backup = uuid, .host = {2}}));
    BOOST_TEST(!confirms({.changed = 1, .host = {2}}));
}

BOOST_AUTO_TEST_SUITE_END()
