// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <quorate/node/policies.hpp>
#include <quorate/observers/both.hpp>
#include <quorate/observers/log.hpp>
#include <quorate/testing/observer_suite.hpp>
#include <string>
#include <string_view>

BOOST_AUTO_TEST_SUITE(observers_log)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct told : quorate::default_policies {
    using observer = quorate::observers::log<>;
};
static_assert(check_observer<told::observer>());

struct to_text_of_test {
    std::string* all = nullptr;
    void operator()(std::string_view line) const { (*all += line) += '\n'; }
};

}  // namespace

BOOST_AUTO_TEST_CASE(it_writes_what_an_operator_wants_to_know) {
    std::string all;
    observers::log log{to_text_of_test{&all}};
    BOOST_TEST(testing::observer_suite(log).empty());
    all.clear();
    log.on(events::state_changed{run_state::starting, {}, {1}});
    log.on(events::office_changed{role::leader, {3}, {1}, {}});
    log.on(events::office_changed{role::follower, {4}, {2}, {}});
    log.on(events::office_changed{role::follower, {4}, {}, events::leader_loss::silent});
    log.on(events::disk_used{"open", 9s});
    log.on(events::disk_used{"sync", 499ms});
    log.on(events::disk_used{"sync", 1500ms});
    BOOST_TEST(all == R"(node 1: leader in term 3
node 1: follower in term 4, node 2 leads
node 1: follower in term 4, no leader is known: the leader is silent
node 1: the disk took 1500 ms for one sync; if this recurs, check the disk
)");
}

// Each call of a stranger comes from another port.
BOOST_AUTO_TEST_CASE(what_strangers_cause_is_written_once) {
    std::string all;
    observers::log log{to_text_of_test{&all}};
    for (auto const* caller : {"10.0.0.9:1111", "10.0.0.9:2222", "10.0.0.9:3333"})
        log.on(events::notice{"refused: " + std::string{caller}});
    BOOST_TEST(all == "node 0: refused: 10.0.0.9:1111\n");
}

BOOST_AUTO_TEST_CASE(a_failure_is_written_whatever_limit_applies) {
    std::string errors;
    observers::log log{[&](std::string_view line, events::severity level) {
        if (level == events::severity::error) (errors += line) += '\n';
    }};
    for (std::size_t i = 0; i <= observers::repeated_lines::kinds_max; ++i)
        log.on(events::notice{std::to_string(i)});
    failure const none;
    log.on(events::state_changed{run_state::starting, none, {1}});
    for (int i = 0; i < 2; ++i) events::notify(log, events::failed{{1}, "full"});
    BOOST_TEST(errors == "node 1: full\nnode 1: full\n");
}

BOOST_AUTO_TEST_CASE(the_lines_of_a_host_name_the_host) {
    std::string all;
    observers::log const log{to_text_of_test{&all}};
    observers::both<observers::log<to_text_of_test>, observers::log<to_text_of_test>> two{log, log};
    observers::attach_to_host(two);
    two.on(events::state_changed{run_state::starting, {}, {1}});
    two.for_group(7).on(events::notice{"x"});
    BOOST_TEST(all == "host 1: x\nhost 1: x\n");
}

BOOST_AUTO_TEST_CASE(released_observers_can_still_bind_the_fields_of_events) {
    failure const none;
    events::state_changed changed{run_state::starting, none, {1}};
    events::waiting waiting{{1}, "x"};
    auto& [now, why, id] = changed;
    auto& [waiter, text] = waiting;
    BOOST_TEST((now == run_state::starting && !why && id == waiter && text == "x"));
}

struct only_notices {
    void on(events::notice const& e) { heard += e.text; }
    void on(auto const&) const {}
    std::string heard;
};

BOOST_AUTO_TEST_CASE(an_observer_that_ignores_unknown_events_gets_a_failure_as_a_notice) {
    only_notices observer;
    events::notify(observer, events::failed{{1}, "full"});
    BOOST_TEST(observer.heard == "full");
}

BOOST_AUTO_TEST_CASE(a_server_counts_only_refusals_and_a_slow_disk) {
    std::string all;
    observers::repeated_lines repeated;
    observers::log log{to_text_of_test{&all}, {1}, repeated};
    failure const wrong{errc::wrong_cluster, "why"};
    failure const silent{errc::node_not_found, "why"};
    for (auto const* caller : {"10.0.0.9:1111", "10.0.0.9:2222"}) {
        log.on(events::peer_refused{{}, wrong, true});
        log.on(events::notice{"refused: " + std::string{caller}});
        log.on(events::peer_refused{{2}, silent, true});
        log.on(events::notice{"silent"});
        log.on(events::peer_refused{{2}, wrong});  // a repeat, which has no notice
        log.on(events::notice{"waits"});
        log.on(events::notice{"waits"});
        log.on(events::disk_used{"sync", 1s});
    }
    BOOST_TEST(all == R"(node 1: refused: 10.0.0.9:1111
node 1: silent
node 1: waits
node 1: the disk took 1000 ms for one sync; if this recurs, check the disk
node 1: silent
node 1: waits
)");
    all.clear();
    repeated.tell_due(std::chrono::steady_clock::now() + 1min, to_text_of_test{&all});
    BOOST_TEST(all == R"(refused: 10.0.0.9:2222 (1 more in 1 min)
the disk took 1000 ms for one sync; if this recurs, check the disk (1 more in 1 min)
)");
}

BOOST_AUTO_TEST_SUITE_END()
