// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The decisions of the clients of groups, against scripted hosts. Time moves only to the times at
// which the client has asked to be woken.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/service/detail/client/protocol.hpp>
#include <set>
#include <string>
#include <support/stream_peer.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_client_groups)

using namespace std::chrono_literals;
using namespace quorate::service;
using quorate::errc;
using quorate::error_code;
using frame = client_test::stream_peer::frame;
using lines = std::vector<std::string>;

namespace {

struct scripted_group {
    std::set<std::uint64_t> hosts;
    std::uint64_t leader = 0;
    bool holds = false;         ///< it answers only pings and opens sessions
    std::uint64_t hung_at = 0;  ///< its replica on this host answers nothing
    errc refuses = errc::ok;    ///< every frame
    bool is_full = false;       ///< it refuses all that it would append
    std::uint64_t incarnation = 1;
    std::uint64_t restores = 0;
    std::uint64_t index = 0;
    int frames = 0;
    int sessions = 0;  ///< open ones
    lines executed{};  ///< host and payload
};

/// A client, and the hosts 1 to 4 at h1:1 to h4:1.
struct fleet {
    struct wire {
        std::uint64_t host = 0;
        client_test::stream_peer peer{};
        std::vector<frame> held{};
    };

    explicit fleet(quorate::client_options const& o = {.servers = {"h1:1"}}) : client{o, {}, 1} {}

    client_handle add(std::uint64_t group, std::set<std::uint64_t> hosts, std::uint64_t leader) {
        groups[group] = {std::move(hosts), leader};
        return client.add_group({group});
    }
    call_id call(client_handle h, call_kind kind, std::string const& payload,
                 quorate::duration timeout = 30s) {
        client_call const it{kind, bytes_of(payload), {}, 0, now + timeout, h};
        BOOST_REQUIRE(!client.refusal(it));
        return client.begin(it);
    }
    call_id write(client_handle h, std::string const& payload = "w") {
        return call(h, call_kind::write, payload);
    }
    void pass(quorate::duration d) {
        auto const end = now + d;
        for (settle(); effects.wake_at <= end; settle()) {
            BOOST_REQUIRE((now < effects.wake_at));
            now = effects.wake_at;
            ++wakes;
        }
        now = end;
    }
    /// The error of a call that must end within this time.
    error_code end_of(call_id id, quorate::duration within = 0s) {
        pass(within);
        BOOST_REQUIRE(ended.contains(id));
        return ended[id];
    }
    void stop(std::uint64_t host) {
        down.insert(host);
        settle();
    }
    /// Executes what the hosts hold for a group, and all its further requests.
    void release(std::uint64_t group) {
        groups.at(group).holds = false;
        for (auto& [id, w] : wires)
            for (auto const& f : std::exchange(w.held, {})) take(id, w, f);
    }
    std::size_t held() const {
        std::size_t count = 0;
        for (auto const& [id, w] : wires) count += w.held.size();
        return count;
    }

    void settle() {
        for (bool has_news = true; std::exchange(has_news, false);) {
            client.advance(now, effects);
            for (auto const& r : effects.results.all())
                BOOST_REQUIRE(ended.try_emplace(r.call, r.error).second);
            closed.insert(effects.closed.begin(), effects.closed.end());
            for (auto const& order : effects.orders) {
                if (order.address.empty()) BOOST_REQUIRE(wires.erase(order.link) == 1);
                else ++dials[wires[order.link].host = std::stoul(order.address.substr(1))];
            }
            for (auto& [id, w] : wires) has_news |= serve(id, w);
        }
    }
    bool serve(link_id id, wire& w) {
        if (down.contains(w.host))
            return client.lost(id, {errc::not_running, "refused"}, now), true;
        std::string bytes;
        client.take_output(id, bytes, 1U << 30U, now);
        w.peer.receive(bytes);
        std::vector<frame> all;
        while (auto const f = w.peer.next()) all.push_back(*f);
        auto const counts = [](frame const& f) {
            return f.kind != frame_kind::cancel && f.kind != frame_kind::watch;
        };
        BOOST_REQUIRE(std::ranges::count_if(all, counts) + std::ranges::count_if(w.held, counts) <=
                      static_cast<std::ptrdiff_t>(stream_requests_max));
        for (auto const& f : all)
            if (!hung.contains(w.host)) take(id, w, f);
        return !bytes.empty();
    }
    void take(link_id id, wire& w, frame const& f) {
        auto const answer = [&](auto const& m) {
            client.received(id, client_test::frame_of(f.request, m, f.group), now);
        };
        if (f.kind == frame_kind::hello) client.received(id, client_test::switching, now);
        if (f.group == 0 && (f.kind == frame_kind::hello || f.kind == frame_kind::ping))
            return answer(
                view_of(w.host, {9, 9}, {listed, node_leader}, !starting.contains(w.host)));
        if (starting.contains(w.host)) return answer(error_reply(errc::not_running, ""));
        if (f.kind == frame_kind::cancel) return cancel(id, w, f);
        auto const found = groups.find(f.group);
        if (found != groups.end()) ++found->second.frames;
        if (found == groups.end() || !found->second.hosts.contains(w.host))
            return answer(error_reply(errc::wrong_group, "not here"));
        auto& g = found->second;
        quorate::cluster_id const cluster{f.group + g.restores, g.incarnation};
        if (g.hung_at == w.host) return;
        if (g.refuses != errc::ok) return answer(error_reply(g.refuses, ""));
        if (f.kind == frame_kind::ping) return answer(view_of(w.host, cluster, g, g.leader != 0));
        if (g.is_full && f.kind != frame_kind::read && f.kind != frame_kind::watch)
            return answer(error_reply(errc::host_full, "live_bytes_max"));
        if (g.holds && f.kind != frame_kind::open_session) return w.held.push_back(f);
        answer(execute(g, cluster, w.host, f));
    }
    void cancel(link_id id, wire& w, frame const& f) {
        if (std::erase_if(w.held, [&](frame const& h) { return h.request == f.request; }) == 0)
            return;
        auto const reply = error_reply(errc::cancelled, "");
        client.received(id, client_test::frame_of(f.request, reply, f.group), now);
    }
    static reply_message execute(scripted_group& g, quorate::cluster_id cluster, std::uint64_t host,
                                 frame const& f) {
        reply_message r{.session = {cluster, 5}, .position = {cluster, {++g.index}}};
        if (f.kind == frame_kind::open_session)
            r.outcome = quorate::session_outcome::opened, ++g.sessions;
        if (f.kind == frame_kind::close_session) --g.sessions;
        if (f.kind != frame_kind::write) return r;
        std::string const payload{chars_of(f.as<write_message>().command)};
        if (payload.empty()) r.outcome = quorate::session_outcome::given_up;
        else g.executed.push_back(std::to_string(host) + payload);
        return r;
    }
    static view_message view_of(std::uint64_t host, quorate::cluster_id cluster,
                                scripted_group const& g, bool is_ready) {
        view_message view{{host}, cluster, {g.leader}, is_ready, true};
        for (auto const m : g.hosts) view.members.push_back({{m}, "h" + std::to_string(m) + ":1"});
        return view;
    }

    client_protocol client;
    quorate::instant now{1000s};
    client_effects effects;
    std::map<std::uint64_t, scripted_group> groups;
    std::set<std::uint64_t> listed{1, 2, 3, 4};  ///< in the views of hosts
    std::uint64_t node_leader = 0;               ///< if set, the servers are single nodes
    std::set<std::uint64_t> down;
    std::set<std::uint64_t> hung;
    std::set<std::uint64_t> starting;
    std::map<link_id, wire> wires;
    std::map<std::uint64_t, int> dials;
    std::map<call_id, error_code> ended;
    std::set<client_handle> closed;
    int wakes = 0;
};

bool fails_with(error_code const& ec, errc e, std::string const& text) {
    BOOST_TEST_INFO(quorate::message_of(ec));
    return ec == e && quorate::message_of(ec).find(text) != std::string::npos;
}

}  // namespace

BOOST_AUTO_TEST_CASE(many_groups_reach_their_leaders_on_one_stream_for_each_host) {
    fleet f{{.servers = {"h1:1", "x1:1", "x2:1"}}};  // x is another name for h
    std::vector<client_handle> all;
    for (std::uint64_t g = 1; g <= 2000; ++g) all.push_back(f.add(g, {2, 3, 4}, 2 + g % 3));
    for (auto const* payload : {"a", "b"}) {
        for (auto const h : all) f.write(h, payload);
        f.pass(100ms);
    }
    BOOST_TEST(f.ended.size() == 4000U);
    BOOST_TEST(std::ranges::all_of(f.groups, [](auto const& g) {
        return g.second.executed.size() == 2 && g.second.sessions == 1 &&
               g.second.executed[1] == std::to_string(g.second.leader) + "b";
    }));
    BOOST_TEST(f.wires.size() == 4U);
    BOOST_TEST((f.client.seen(all[6]) == quorate::log_position{{7, 1}, {3}}));
    BOOST_TEST((f.client.seen() == quorate::log_position{}));
}

BOOST_AUTO_TEST_CASE(an_idle_group_sends_nothing_and_has_no_timer) {
    fleet f;
    auto const h = f.add(1, {1, 2, 3}, 2);
    f.pass(1h);
    BOOST_TEST(f.dials.empty());
    BOOST_TEST(!f.end_of(f.write(h)));
    f.groups[1].holds = true;
    BOOST_TEST((f.end_of(f.call(h, call_kind::write, "w", 1s), 1s) == errc::outcome_unknown));
    f.stop(2);
    f.groups[1].frames = f.wakes = 0;
    f.dials.clear();
    f.pass(60s);
    BOOST_TEST(f.groups[1].frames == 0);
    BOOST_TEST(f.dials.empty());
    BOOST_TEST(f.wakes == 6);  // for the pings that keep the streams open
}

BOOST_AUTO_TEST_CASE(a_waiting_watch_causes_little_traffic) {
    fleet f;
    auto const h = f.add(1, {1, 2, 3}, 2);
    f.groups[1].holds = true;
    f.call(h, call_kind::watch, "q", 1h);
    f.pass(1s);
    BOOST_TEST(f.held() == 1U);  // it was cancelled at the follower
    f.groups[1].frames = 0;
    f.pass(60s);
    BOOST_TEST(f.groups[1].frames == 6);
}

BOOST_AUTO_TEST_CASE(it_follows_the_leader_and_the_group) {
    for (bool const use_sessions : {true, false}) {
        fleet f{{.servers = {"h1:1"}, .use_sessions = use_sessions}};
        f.listed = {1, 2};
        auto const h = f.add(1, {1, 2}, 1);
        BOOST_TEST(!f.end_of(f.write(h, "a")));
        f.groups[1].leader = 2;
        f.pass(2s);
        // One call brings the news, and the next one a view of the new leader.
        for (auto const* payload : {"b", "b", "c"}) BOOST_TEST(!f.end_of(f.write(h, payload)));
        f.listed = {1, 2, 3, 4};
        f.groups[1].hosts = {4};
        f.groups[1].leader = 4;
        auto const calls = {f.write(h, "d"), f.call(h, call_kind::read, "q"), f.write(h, "e")};
        f.pass(1s);
        for (auto const id : calls) BOOST_TEST(!f.end_of(id));
        BOOST_TEST(f.groups[1].executed == (lines{"1a", "1b", "1b", "2c", "4d", "4e"}));
    }
}

BOOST_AUTO_TEST_CASE(it_gets_past_a_dead_host_a_hung_host_and_a_hung_replica) {
    for (int fault = 0; fault != 3; ++fault) {
        fleet f;
        auto const h = f.add(1, {1, 2, 3}, 1);
        f.end_of(f.write(h, "a"));
        if (fault == 0) f.down = {1};
        if (fault == 1) f.hung = {1};
        if (fault == 2) f.groups[1].hung_at = 1;
        f.groups[1].leader = 3;
        BOOST_TEST(!f.end_of(f.write(h, "b"), fault == 0 ? 10ms : 5s));
        BOOST_TEST(f.groups[1].executed.size() == 2U);
    }
}

BOOST_AUTO_TEST_CASE(a_missing_group_fails_soon_and_may_appear_later) {
    fleet f;
    auto const h = f.add(7, {}, 0);
    BOOST_TEST(fails_with(f.end_of(f.write(h), 1s), errc::wrong_group, "has group 7: create it"));
    f.groups[7] = {{1, 2, 3}, 1};
    BOOST_TEST(!f.end_of(f.write(h)));
    // Writes that a host has refused are known not to have run.
    f.groups[7].hosts = {};
    f.stop(3);
    f.hung = {4};
    auto const calls = {f.write(h), f.write(h), f.call(h, call_kind::watch, "q")};
    f.pass(9s);
    for (auto const id : calls)
        BOOST_TEST(fails_with(f.end_of(id), errc::wrong_group, "not asked: h3:1: refused; h4:1"));
}

// (rule: sent-is-unknown)
BOOST_AUTO_TEST_CASE(a_write_that_a_vanished_group_has_taken_is_unknown) {
    fleet f;
    auto const h = f.add(1, {1}, 1);
    f.groups[1].holds = true;
    auto const sent = f.write(h);
    f.settle();
    f.groups[1].hosts = {};
    BOOST_TEST(fails_with(f.end_of(sent, 6s), errc::outcome_unknown, "has group 1"));
}

// (rule: missing-group-is-confirmed)
BOOST_AUTO_TEST_CASE(a_group_that_moves_starts_or_is_unreachable_is_not_missing) {
    fleet f;
    auto const h = f.add(1, {}, 2);
    auto const during_move = f.write(h);
    f.pass(600ms);
    f.groups[1].hosts = {2, 3, 4};
    f.groups[1].refuses = errc::no_configuration;
    f.pass(10s);
    f.groups[1].refuses = errc::ok;
    BOOST_TEST(!f.end_of(during_move, 1s));
    for (std::uint64_t const host : {2U, 3U, 4U}) f.stop(host);
    BOOST_TEST(fails_with(f.end_of(f.write(h), 30s), errc::timed_out, "group 1; h2:1: refused"));
}

BOOST_AUTO_TEST_CASE(a_host_that_is_slow_to_answer_may_have_the_group) {
    fleet f;
    f.hung = {4};
    auto const write = f.write(f.add(1, {4}, 4));
    f.pass(4s);
    BOOST_TEST(!f.ended.contains(write));
}

BOOST_AUTO_TEST_CASE(so_may_one_that_has_not_answered_the_last_question) {
    fleet f;
    auto const write = f.write(f.add(1, {}, 4));
    f.pass(600ms);
    f.groups[1].hosts = {4};
    f.groups[1].hung_at = 4;
    f.pass(4s);
    BOOST_TEST(!f.ended.contains(write));
}

BOOST_AUTO_TEST_CASE(so_may_one_that_is_starting) {
    fleet f;
    f.starting = {4};
    auto const write = f.write(f.add(1, {4}, 4));
    f.pass(10s);
    f.starting = {};
    BOOST_TEST(!f.end_of(write, 2s));
}

BOOST_AUTO_TEST_CASE(a_full_host_refuses_each_write_soon_and_gets_no_others_meanwhile) {
    for (std::uint32_t const window : {1U, 4U}) {
        fleet f{{.servers = {"h1:1"}, .writes_in_flight = window}};
        auto const h = f.add(1, {1}, 1);
        auto& g = f.groups[1];
        g.is_full = true;
        BOOST_TEST((f.end_of(f.write(h), 100ms) == errc::host_full));  // no session can be opened
        g.is_full = false;
        BOOST_TEST(!f.end_of(f.write(h, "a"), 100ms));
        g.is_full = true;
        // The refused numbers fill the session's window, and cannot be given up either.
        for (int i = 0; i != 8; ++i)
            BOOST_TEST(fails_with(f.end_of(f.write(h), 100ms), errc::host_full, "live_bytes_max"));
        BOOST_TEST(!f.end_of(f.call(h, call_kind::read, "q")));

        g.holds = true;
        f.call(h, call_kind::watch, "q", 1h);
        f.pass(1s);
        g.frames = 0;
        f.pass(60s);
        BOOST_TEST(g.frames == 6);  // pings

        g.holds = g.is_full = false;
        BOOST_TEST(!f.end_of(f.write(h, "b")));
        BOOST_TEST(g.executed == (lines{"1a", "1b"}));
    }
}

BOOST_AUTO_TEST_CASE(without_a_session_writes_wait_for_their_refusal_and_then_follow_the_group) {
    fleet f{{.servers = {"h1:1"}, .use_sessions = false}};
    auto const h = f.add(1, {1}, 1);
    f.groups[1].holds = true;
    auto const calls = {f.write(h, "a"), f.write(h, "b")};
    f.settle();
    f.groups[1] = {{2}, 2};
    auto& [id, old] = *f.wires.begin();
    f.take(id, old, old.held.at(0));
    f.groups[1].hosts.insert(1);  // a request would be executed there
    f.pass(40ms);
    f.groups[1].hosts.erase(1);
    f.take(id, old, old.held.at(1));
    f.pass(1s);
    for (auto const call : calls) BOOST_TEST(!f.end_of(call));
    BOOST_TEST(f.groups[1].executed == (lines{"2a", "2b"}));
}

BOOST_AUTO_TEST_CASE(a_group_that_was_created_again_is_another_cluster) {
    fleet f;
    auto const h = f.add(1, {1, 2}, 1);
    f.end_of(f.write(h));
    f.groups[1].incarnation = 2;
    BOOST_TEST(fails_with(f.end_of(f.call(h, call_kind::read, "q"), 2s), errc::wrong_cluster,
                          "make a new client"));
    BOOST_TEST(!f.end_of(f.write(f.client.add_group({1}))));
}

// (rule: clients-follow-only-successors)
BOOST_AUTO_TEST_CASE(by_default_a_restored_group_is_not_used) {
    fleet f;
    auto const h = f.add(1, {2, 3}, 2);
    f.end_of(f.write(h, "first"), 1s);
    f.down = {2, 3};
    f.groups[1] = {.hosts = {4}, .leader = 4, .restores = 1};
    f.settle();
    // Its own hosts may come back, so it waits for them.
    BOOST_TEST(fails_with(f.end_of(f.call(h, call_kind::read, "q"), 30s), errc::timed_out,
                          "has a restored copy"));
    BOOST_TEST(f.groups[1].executed.empty());
}

BOOST_AUTO_TEST_CASE(a_restored_group_is_followed_although_its_old_hosts_are_gone) {
    fleet f{{.servers = {"h1:1"}, .follows_restores = true}};
    auto const h = f.add(1, {2, 3}, 2);
    f.end_of(f.write(h, "first"), 1s);
    f.groups[1].holds = true;
    auto const sent = f.write(h, "sent");
    f.settle();
    f.down = {2, 3};
    f.groups[1] = {.hosts = {4}, .leader = 4, .restores = 1};
    BOOST_TEST((f.end_of(sent, 5s) == errc::outcome_unknown));
    BOOST_TEST(!f.end_of(f.write(h, "next"), 1s));
    BOOST_TEST((f.groups[1].executed == lines{"4next"} && f.groups[1].sessions == 1));

    f.groups[1].restores = 0;  // the old group comes back
    BOOST_TEST((f.end_of(f.call(h, call_kind::read, "q"), 5s) == errc::wrong_cluster));
}

BOOST_AUTO_TEST_CASE(the_wrong_kind_of_client_gets_advice) {
    fleet hosts;
    for (auto const kind : {call_kind::write, call_kind::read})
        BOOST_TEST(fails_with(hosts.end_of(hosts.call(parent_client, kind, "x"), 1s),
                              errc::wrong_group, "call for_group"));
    BOOST_TEST(!hosts.end_of(hosts.write(hosts.add(1, {2}, 2)), 1s));
    for (auto const reserved : {std::uint64_t{0}, ~std::uint64_t{0}})
        BOOST_TEST(fails_with(hosts.client.refusal({.client = hosts.client.add_group({reserved})}),
                              errc::wrong_group, "reserved"));

    fleet nodes;
    nodes.node_leader = 2;
    nodes.groups[0] = {{1, 2, 3, 4}, 2};
    BOOST_TEST(fails_with(nodes.end_of(nodes.write(nodes.add(5, {}, 0)), 1s), errc::wrong_group,
                          "h1:1 is a single node without group 5"));
    BOOST_TEST(!nodes.end_of(nodes.write(parent_client)));
    BOOST_TEST(nodes.groups[0].executed == lines{"2w"});
}

BOOST_AUTO_TEST_CASE(a_refused_client_fails_the_calls_of_all_groups) {
    fleet f;
    f.hung = {1};
    auto const calls = {f.write(f.add(1, {1}, 1)), f.write(f.add(2, {1}, 1))};
    f.settle();
    f.client.lost(1, {errc::not_authenticated, "who?"}, f.now);
    for (auto const id : calls)
        BOOST_TEST(fails_with(f.end_of(id), errc::not_authenticated, "who"));
}

// (rule: groups-share-a-stream-fairly)
BOOST_AUTO_TEST_CASE(groups_whose_requests_wait_leave_room_for_the_others) {
    for (std::uint64_t const leader : {1U, 0U}) {
        fleet f{{.servers = {"h1:1"}, .calls_max = 2000}};
        f.listed = {1};
        // Some that seem ready and have many calls, or many that are known to have no leader.
        for (std::uint64_t g = 2; g != (leader != 0 ? 12 : 1000); ++g) {
            auto const h = f.add(g, {1}, leader);
            f.groups[g].holds = true;
            for (int i = 0; i != (leader != 0 ? 1000 : 1); ++i)
                f.write(h), f.call(h, call_kind::read, "q");
            if (leader != 0) f.settle();
        }
        f.pass(300ms);
        auto const healthy = f.add(1, {1}, 1);
        for (int i = 0; i != 100; ++i) f.write(healthy);
        f.settle();
        BOOST_TEST(f.groups[1].executed.size() == 100U);
    }
}

BOOST_AUTO_TEST_CASE(at_a_full_stream_groups_take_turns) {
    fleet f{{.servers = {"h1:1"}, .use_sessions = false}};
    f.listed = {1};
    std::vector<client_handle> all;
    for (std::uint64_t g = 1; g <= 1000; ++g) {
        f.write(all.emplace_back(f.add(g, {1}, 1)));
        f.groups[g].holds = true;
    }
    f.settle();
    f.groups[1000].holds = false;
    BOOST_TEST(f.groups[1000].frames == 1);  // its ping
    for (std::size_t i = 0; i != 200; ++i) f.write(all[i]);
    for (auto& [id, w] : f.wires)
        for (std::size_t i = 0; i != 200; ++i)
            f.client.received(id, client_test::frame_of(w.held[i].request, reply_message{}), f.now);
    f.wires.begin()->second.held.clear();
    f.settle();
    BOOST_TEST(f.groups[1000].executed.size() == 1U);
}

BOOST_AUTO_TEST_CASE(closing_a_group_spares_the_others_and_closing_the_parent_does_not) {
    fleet f;
    client_handle const h[] = {f.add(1, {1}, 1), f.add(2, {1}, 1), f.add(3, {2}, 2)};
    for (auto const one : h) f.end_of(f.write(one));
    f.groups[1].holds = f.groups[3].holds = true;
    auto const watch = f.call(h[0], call_kind::watch, "q");
    auto const sent = f.write(h[2]);
    f.settle();
    f.client.close(f.now, h[0]);
    BOOST_TEST((f.end_of(watch) == errc::not_running));
    BOOST_TEST(f.closed.empty());
    f.release(1);
    f.settle();
    BOOST_TEST((f.closed.contains(h[0]) && f.groups[1].sessions == 0 && f.groups[1].index == 3));
    BOOST_TEST(!f.client.release(h[0], f.now));
    BOOST_TEST((f.client.refusal({.client = h[0]}) == errc::not_running));
    BOOST_TEST(!f.end_of(f.write(h[1])));

    auto const read = f.call(h[1], call_kind::read, "q");
    f.client.close(f.now);
    BOOST_TEST((f.end_of(read) == errc::not_running));
    BOOST_TEST(fails_with(f.end_of(sent), errc::outcome_unknown, "parent client is closed"));
    BOOST_TEST(fails_with(f.client.refusal({.client = h[1]}), errc::not_running, "parent"));
    BOOST_TEST((f.groups[2].sessions == 0 && !f.effects.is_closed));
    f.pass(2s);
    BOOST_TEST((f.effects.is_closed && f.wires.empty()));
}

BOOST_AUTO_TEST_CASE(a_released_client_closes_its_session_and_is_forgotten) {
    fleet f;
    auto const h = f.add(1, {1}, 1);
    f.end_of(f.write(h));
    auto const unsent = f.write(h);
    BOOST_TEST(f.client.release(h, f.now));
    BOOST_TEST((f.end_of(unsent) == errc::not_running));
    BOOST_TEST(f.groups[1].sessions == 0);
    BOOST_TEST(!f.client.close(f.now, h));
}

BOOST_AUTO_TEST_CASE(a_host_that_is_gone_for_good_is_forgotten) {
    fleet f;
    auto const h = f.add(1, {1}, 1);
    f.groups[1].holds = true;
    f.down = {3, 4};
    f.call(h, call_kind::watch, "q", 1h);
    f.pass(1s);
    f.listed = {1, 2, 3};
    f.pass(11min);
    f.dials.clear();
    f.pass(10s);
    BOOST_TEST((f.dials.contains(3) && !f.dials.contains(4)));
}

BOOST_AUTO_TEST_SUITE_END()
