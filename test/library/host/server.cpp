// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <atomic>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <map>
#include <memory>
#include <quorate/hosting/detail/check_options.hpp>
#include <quorate/server.hpp>
#include <quorate/service/detail/machine/routes.hpp>
#include <set>
#include <string>
#include <string_view>
#include <support/http_caller.hpp>
#include <support/served_leases.hpp>
#include <support/served_machine.hpp>
#include <support/stream_caller.hpp>
#include <vector>
#include "fleet.hpp"

BOOST_AUTO_TEST_SUITE(host_server)

using namespace host_test;
using namespace served_test;
using http_test::response;
using service::ping_message;

/// Hosts with a server each. Calls are repeated where an election may fail them.
struct served_fleet : fleet<default_policies, sessions<tally>> {
    static server_options options() {
        return {.listen = "0", .log = [](std::string_view) {}};
    }

    void start(std::uint64_t count) {
        for (std::uint64_t id = 1; id <= count; ++id) {
            servers.try_emplace(id, make(id), options());
            open_made(id);
        }
    }
    void open_made(std::uint64_t id) {
        BOOST_REQUIRE(!completed([&](auto h) { at(id).async_open(std::move(h)); }));
    }
    /// Returns when each of these hosts answers queries of the group.
    void add_group(std::uint64_t group, std::vector<std::uint64_t> const& ids = {1, 2, 3}) {
        BOOST_REQUIRE(!create(ids.front(), {group}, members(ids)));
        for (auto const id : ids) until_ok(id, group, "queries/total");
    }
    std::string address(std::uint64_t id) const { return servers.at(id).local_address(); }

    response post(std::uint64_t id, std::uint64_t group, std::string const& route,
                  std::string const& body = "", std::string const& fields = "") const {
        return http_test::ask(address(id), "POST",
                              "/v1/groups/" + std::to_string(group) + "/" + route, body, fields);
    }
    response until_ok(std::uint64_t id, std::uint64_t group, std::string const& route,
                      std::string const& body = "", std::string const& fields = "") const {
        response r{""};
        BOOST_REQUIRE(
            eventually([&] { return (r = post(id, group, route, body, fields)).status == 200; }));
        return r;
    }
    std::string session_fields(std::uint64_t id, std::uint64_t group) const {
        return "Quorate-Session: " + text_of(until_ok(id, group, "sessions"), "session") +
               "\r\nQuorate-Number: 1\r\n";
    }
    /// Adds 5 exactly once.
    response add_five(std::uint64_t id, std::uint64_t group) const {
        return until_ok(id, group, "commands/add", R"({"amount":5})", session_fields(id, group));
    }
    static std::string text_of(response const& r, std::string const& field) {
        auto const begin = r.body.find('"' + field + "\":\"") + field.size() + 4;
        return r.body.substr(begin, r.body.find('"', begin) - begin);
    }
    /// Whether all groups come to rest for longer than the second after which the watch of a single
    /// node asks its leader.
    bool all_stay_at_rest() {
        auto awake_at = std::chrono::steady_clock::now();
        return eventually([&] {
            auto const now = std::chrono::steady_clock::now();
            if (!all_rest()) awake_at = now;
            return awake_at + 1300ms < now;
        });
    }

    std::map<std::uint64_t, quorate::server> servers;
};

/// A stream with a watch of a group whose total is 0.
struct watcher : stream_caller {
    watcher(std::string const& address, std::uint64_t group) : stream_caller{address} {
        // The refusal of the second watch shows that the server has taken the first.
        auto const watch = in_group(group, watch_frame(1, 0));
        BOOST_REQUIRE(call(watch + watch).error == errc::request_invalid);
    }
    bool gets_an_error() {
        auto const reply = next();
        return reply.request == 1 && reply.error != errc::ok;
    }
};

BOOST_FIXTURE_TEST_CASE(each_group_has_its_own_state_and_sessions_over_http, served_fleet) {
    start(3);
    add_group(7);
    add_group(8);
    auto const session = session_fields(1, 7);
    response written{""};
    for (std::uint64_t id = 1; id <= 3; ++id) {
        written = until_ok(id, 7, "commands/add", R"({"amount":5})", session);
        BOOST_TEST(written.has(R"("result":5,)"));
    }
    auto const own_write = "queries/total?at_least=" + text_of(written, "position");
    for (std::uint64_t id = 1; id <= 3; ++id) {
        BOOST_TEST(until_ok(id, 7, own_write).has(R"("result":5,)"));
        BOOST_TEST(until_ok(id, 7, "queries/total").has(R"("result":5,)"));
        BOOST_TEST(until_ok(id, 8, "queries/total").has(R"("result":0,)"));
    }
    BOOST_TEST(post(1, 8, own_write).has("wrong_cluster"));
    BOOST_TEST(eventually([&] {
        return post(1, 8, "commands/add", R"({"amount":5})", session).has(R"("session":"ended")");
    }));

    for (auto const* route :
         {"commands/add", "queries/total", "sessions", "queries/total?unlike=0000000000000000"}) {
        auto const r = post(1, 9, route, *route == 'c' ? R"({"amount":1})" : "");
        BOOST_TEST((r.status == 404 && r.has("wrong_group") && r.has("rejected")), r.body);
    }
    auto const bare = http_test::ask(address(1), "POST", "/v1/queries/total");
    BOOST_TEST((bare.status == 404 && bare.has("/v1/groups/{group}/")), bare.body);
    BOOST_TEST(post(1, 7, "queries/none").has("/v1/groups/7/queries/total"));
    BOOST_TEST(http_test::ask(address(1), "GET", "/v1/openapi.json")
                   .has("/v1/groups/{group}/commands/add"));
    BOOST_TEST(http_test::ask(address(1), "GET", "/v1/groups/7/status").status == 200);
}

BOOST_FIXTURE_TEST_CASE(a_stream_serves_all_groups_and_its_watches_wake_none, served_fleet) {
    configure = [](auto& o) { o.node.leader_wait = patience; };  // watches outlast slow elections
    start(3);
    add_group(7);
    add_group(8);
    stream_caller c{address(2)};
    BOOST_TEST(
        (c.view.node.value == 2 && !c.view.leader && c.view.is_ready && c.view.has_sessions));
    BOOST_TEST((c.view.cluster == hosting::cluster_of_name("tests")));
    auto const names_all = [&](std::uint64_t group) {
        auto const answer = c.call(frame(1, ping_message{}, group));
        BOOST_REQUIRE((answer.error == errc::ok && answer.group == group));
        return c.view.members.size() == 3 &&
               std::ranges::all_of(c.view.members,
                                   [&](auto const& m) { return m.address == address(m.id.value); });
    };
    BOOST_TEST(eventually([&] { return names_all(0); }));
    BOOST_TEST(eventually([&] { return names_all(7) && c.view.leader && c.view.is_ready; }));
    BOOST_TEST((c.view.cluster == at(2).find({7})->status().cluster));

    for (auto const& request : {frame(1, ping_message{}), write_frame(1, tally::add{1}),
                                read_frame(1, tally::total{}), watch_frame(1, 0)}) {
        auto const answer = c.call(in_group(9, request));
        BOOST_TEST((answer.error == errc::wrong_group && answer.group == 9));
    }
    BOOST_TEST((c.call(write_frame(1, tally::add{1})).error == errc::wrong_group));

    stream_caller::answer written;
    BOOST_REQUIRE(eventually([&] {
        return (written = c.call(in_group(7, write_frame(1, tally::add{0})))).error == errc::ok;
    }));
    BOOST_TEST((written.group == 7 && written.position.cluster == c.view.cluster));

    std::map<std::uint64_t, stream_caller> watchers;  // at the leader, and at the followers
    for (std::uint64_t id = 1; id <= 3; ++id)
        watchers.try_emplace(id, address(id), "",
                             in_group(7, watch_frame(1, 0)) + in_group(8, watch_frame(2, 0)));
    BOOST_TEST(all_stay_at_rest());
    add_five(3, 8);
    for (auto& [id, w] : watchers) {
        auto const woken = w.next();
        BOOST_TEST(
            (woken.request == 2 && woken.group == 8 && woken.value == encoded<std::int64_t>(5)));
        auto const cancelled = w.call(frame(1, service::cancel_message{}, 7));
        BOOST_TEST((cancelled.error == errc::cancelled && cancelled.group == 7));
    }
}

// (rule: watches-need-a-leader)
BOOST_FIXTURE_TEST_CASE(a_watch_of_a_resting_group_fails_at_a_host_that_is_alone, served_fleet) {
    configure = [](auto& o) { o.node.leader_wait = 1s; };
    start(3);
    std::map<std::uint64_t, watcher> watchers;
    for (std::uint64_t group = 1; group <= 2; ++group) {
        auto list = members();
        list.at(group - 1).priority = 1;  // host 1 leads one group, and follows in the other
        BOOST_REQUIRE(!create(1, {group}, list));
        BOOST_REQUIRE(eventually([&] { return leader({group}) == group; }));
        until_ok(1, group, "queries/total");
        watchers.try_emplace(group, address(1), group);
    }
    BOOST_REQUIRE(eventually([&] { return all_rest(); }));
    hosts.erase(2);
    hosts.erase(3);
    for (auto& [group, w] : watchers) BOOST_TEST(w.gets_an_error());
}

BOOST_FIXTURE_TEST_CASE(a_replica_that_is_moved_or_destroyed_ends_its_requests, served_fleet) {
    start(4);
    add_group(7);
    add_group(8);
    std::vector<std::weak_ptr<host_type::node_type>> gone{at(3).find({7})};
    watcher staying{address(2), 7};
    watcher leaving{address(3), 7};
    BOOST_REQUIRE(change({7}, {1, 2, 4}));
    BOOST_TEST(leaving.gets_an_error());
    BOOST_TEST(eventually([&] { return post(3, 7, "queries/total").status == 404; }));
    add_five(4, 7);
    auto woken = staying.next();
    if (woken.error == errc::no_leader)  // the election took long
        woken = staying.call(in_group(7, watch_frame(1, 0)));
    BOOST_TEST(woken.value == encoded<std::int64_t>(5));

    std::map<std::uint64_t, watcher> watchers;
    for (std::uint64_t id = 1; id <= 3; ++id) {
        gone.emplace_back(at(id).find({8}));
        watchers.try_emplace(id, address(id), 8);
    }
    stream_caller writer{address(1)};
    std::uint64_t sent = 0;
    BOOST_REQUIRE(at_leader({8}, [&](auto& host, auto h) {
        host.async_destroy({8}, std::move(h));
        for (int i = 0; i < 100; ++i)
            writer.socket.send(in_group(8, write_frame(++sent, tally::add{0})));
    }));
    std::set<std::uint64_t> answered;
    for (std::uint64_t i = 0; i < sent; ++i) answered.insert(writer.next().request);
    BOOST_TEST((answered.size() == sent && !answered.contains(0)));
    for (auto& [id, w] : watchers) BOOST_TEST(w.gets_an_error());
    for (auto const& node : gone) BOOST_TEST(eventually([&] { return node.expired(); }));
}

BOOST_FIXTURE_TEST_CASE(find_hides_a_group_from_clients_but_not_from_operators, served_fleet) {
    auto const is_hidden = std::make_shared<std::atomic<bool>>(false);
    auto const find = [is_hidden, &host = make(1)](group_id group) {
        return *is_hidden && group.value == 8 ? nullptr : host.find(group);
    };
    servers.try_emplace(1, at(1), find, options());
    open_made(1);
    add_group(7, {1});
    add_group(8, {1});
    *is_hidden = true;
    BOOST_TEST(post(1, 8, "queries/total").status == 404);
    stream_caller c{address(1)};
    BOOST_TEST((c.call(frame(1, ping_message{}, 8)).error == errc::wrong_group));
    BOOST_TEST(http_test::ask(address(1), "GET", "/v1/groups/8/status").status == 200);
    add_five(1, 7);
    servers.clear();
    BOOST_TEST(is_hidden.use_count() == 2);  // the server has destroyed its copy of `find`
}

BOOST_FIXTURE_TEST_CASE(the_server_and_the_host_may_stop_in_any_order, served_fleet) {
    auto staying = options();
    staying.outlive_node = true;
    servers.try_emplace(1, make(1), staying);
    BOOST_TEST(post(1, 7, "queries/total").status == 503);  // the log may have this group
    BOOST_TEST(!stream_caller{address(1)}.view.is_ready);
    open_made(1);
    add_group(7, {1});
    for (std::uint64_t id = 2; id <= 4; ++id) servers.try_emplace(id, at(1), options());
    std::map<std::uint64_t, watcher> watchers;
    for (std::uint64_t id = 1; id <= 4; ++id) watchers.try_emplace(id, address(id), 7);

    servers.erase(2);
    while (!watchers.at(2).is_closed()) continue;
    BOOST_TEST(!completed([&](auto h) { servers.at(3).async_stop(std::move(h)); }));
    BOOST_TEST((watchers.at(3).next().error == errc::not_running));
    until_ok(4, 7, "queries/total");

    hosts.erase(1);
    BOOST_TEST((watchers.at(4).next().error == errc::not_running));
    BOOST_TEST(watchers.at(4).is_closed());
    BOOST_TEST((watchers.at(1).next().error == errc::not_running));
    BOOST_TEST(post(1, 7, "queries/total").status == 503);
    BOOST_TEST(!stream_caller{address(1)}.view.is_ready);
}

BOOST_FIXTURE_TEST_CASE(the_metrics_show_the_fullest_table_of_sessions, served_fleet) {
    start(1);
    add_group(7, {1});
    add_group(8, {1});
    until_ok(1, 8, "sessions/limit", R"({"limit":1})");
    for (std::uint64_t const group : {7U, 8U, 7U}) until_ok(1, group, "sessions");
    BOOST_TEST(post(1, 8, "sessions").has(R"("session":"busy")"));
    BOOST_TEST(eventually([&] {
        auto const all = http_test::ask(address(1), "GET", "/metrics");
        return all.has("service_sessions 1\n") && all.has("service_sessions_limit 1\n") &&
               all.has("refused_sessions_total 1\n") &&
               all.has(R"(requests_total{route="sessions",outcome="ok"} 3)");
    }));
}

// (rule: deadlines-wake-watches)
BOOST_AUTO_TEST_CASE(each_group_has_its_own_time_and_its_deadlines_end_watches) {
    fleet<default_policies, leases> f;
    quorate::server const server{f.make(1), served_fleet::options()};
    BOOST_REQUIRE(!completed([&](auto h) { f.at(1).async_open(std::move(h)); }));
    auto const ask = [&](std::string const& method, std::string const& route,
                         std::string const& body = "") {
        return http_test::ask(server.local_address(), method, "/v1/groups/" + route, body);
    };
    auto const is_0 = [](response const& r) { return r.has(R"({"result":0,)"); };
    for (std::uint64_t const group : {7U, 8U}) {
        BOOST_REQUIRE(!f.create(1, {group}, f.members({1})));
        BOOST_REQUIRE(
            eventually([&] { return is_0(ask("GET", std::to_string(group) + "/time")); }));
    }
    BOOST_TEST(ask("POST", "7/commands/grant", R"({"key":1,"ms":1000})").status == 200);
    auto const held = service::tag_text(service::tag_of(service::bytes_of(encoded(true))));
    BOOST_TEST(ask("POST", "7/queries/is_held?unlike=" + held, R"({"key":1})").has(":false,"));
    BOOST_TEST(std::stoll(ask("GET", "7/time").body.substr(10)) >= 1'000'000'000);
    BOOST_TEST(is_0(ask("GET", "8/time")));
    BOOST_TEST(ask("GET", "9/time").has("wrong_group"));
}

BOOST_FIXTURE_TEST_CASE(a_signal_stops_the_owner_of_a_server, served_fleet) {
    start(1);
    servers.at(1).stop_on_signal(at(1));
    add_group(7, {1});
    BOOST_TEST((at(1).status().state == run_state::running));
    BOOST_REQUIRE(std::raise(SIGTERM) == 0);
    BOOST_TEST(eventually([&] { return at(1).status().state == run_state::stopped; }));
}

BOOST_AUTO_TEST_SUITE_END()
