// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A client that reads nearby, against scripted members at different distances. Each case runs with
// single nodes, and with a group of hosts.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <map>
#include <quorate/service/detail/client/protocol.hpp>
#include <set>
#include <string>
#include <support/stream_peer.hpp>
#include <tuple>
#include <type_traits>
#include <utility>

BOOST_AUTO_TEST_SUITE(service_client_nearby_router)

using namespace std::chrono_literals;
using namespace quorate::service;
using quorate::errc;
using settings = std::tuple<std::false_type, std::true_type>;

namespace {

constexpr quorate::cluster_id cluster{7, 7};
constexpr read_mode recent{read_mode::kind::within, {}, 1000};
constexpr read_mode monotonic{read_mode::kind::at_least, {cluster, {1}}};

struct member {
    quorate::duration round_trip{};
    bool is_ready = true;
    bool is_dead = false;
    bool is_hung = false;
    errc rejects = errc::ok;    ///< reads and watches
    std::uint64_t applied = 1;  ///< it never answers a read that needs more
    int reads = 0;
    int watches = 0;
    int writes = 0;
    int dials = 0;
};

/// The client is given only member 1, which leads and is farthest. Member 3 is nearest.
struct regions {
    struct wire {
        std::uint64_t to = 0;
        client_test::stream_peer peer{};
        std::set<std::uint64_t> watches{};
        std::set<std::uint64_t> reads{};  ///< unanswered
    };

    explicit regions(bool has_hosts,
                     quorate::client_options const& o = {.servers = {"m1:1"}, .read_nearby = true})
        : client{o, {}, 1}, handle{has_hosts ? client.add_group({5}) : parent_client} {
        for (int i = 0; i != 10; ++i) {
            read({});
            pass(100ms);
        }
        for (auto& [id, m] : at) m.reads = 0;
    }

    call_id begin(call_kind kind, read_mode const& mode = {}, quorate::duration timeout = 1h) {
        return client.begin({kind, bytes_of("x"), mode, 0, now + timeout, handle});
    }
    /// The member that has answered, or the name of the error.
    std::string result_of(call_id id) {
        for (auto const end = now + 10s; !ended.contains(id) && now < end;) pass(1ms);
        BOOST_REQUIRE(ended.contains(id));
        return ended[id];
    }
    std::string read(read_mode const& mode = recent, quorate::duration timeout = 1h) {
        return result_of(begin(call_kind::read, mode, timeout));
    }
    /// A digit for each watch that waits at a member.
    std::string watchers_after(quorate::duration d) {
        pass(d);
        std::string all;
        for (auto const& [id, w] : wires) all.append(w.watches.size(), std::to_string(w.to)[0]);
        return all;
    }
    /// Time moves only to the next answer, or to where the client has asked to be woken.
    void pass(quorate::duration d) {
        for (auto const end = now + d; now < end;) {
            while (exchange()) {
            }
            now = std::min({end, effects.wake_at, answers.empty() ? end : answers.begin()->first});
            for (auto a = answers.begin(); a != answers.end() && a->first <= now;
                 a = answers.erase(a))
                client.received(a->second.first, a->second.second, now);
        }
    }
    bool exchange() {
        client.advance(now, effects);
        for (auto const& r : effects.results.all())
            ended[r.call] = r.error ? to_string(static_cast<errc>(r.error.value()))
                                    : std::string{chars_of(effects.results.value_of(r))};
        for (auto const& order : effects.orders) {
            if (order.address.empty()) wires.erase(order.link);
            else ++at[wires[order.link].to = std::stoul(order.address.substr(1))].dials;
        }
        bool has_news = false;
        for (auto& [id, w] : wires) {
            std::string bytes;
            if (at[w.to].is_dead) client.lost(id, {errc::not_running, "refused"}, now);
            client.take_output(id, bytes, 1U << 30U, now);
            has_news = has_news || at[w.to].is_dead || !bytes.empty();
            if (!at[w.to].is_hung) w.peer.receive(bytes);
            while (auto const f = w.peer.next())
                if (auto answer = answer_to(w, *f); !answer.empty())
                    answers.emplace(now + at[w.to].round_trip, std::pair{id, std::move(answer)});
        }
        return has_news;
    }
    std::string answer_to(wire& w, client_test::stream_peer::frame const& f) {
        auto& m = at[w.to];
        auto const framed = [&](auto const& x) {
            return client_test::frame_of(f.request, x, f.group);
        };
        if (f.kind == frame_kind::hello || f.kind == frame_kind::ping) {
            view_message view{{w.to}, cluster, {leader}, m.is_ready};
            view.members = {{{1}, "m1:1"}, {{2}, "m2:1"}, {{3}, "m3:1"}};
            if (handle != parent_client && f.group == 0) view.leader = {};
            return std::string{f.kind == frame_kind::hello ? client_test::switching : ""} +
                   framed(view);
        }
        if (f.kind == frame_kind::cancel)
            return w.watches.erase(f.request) + w.reads.erase(f.request) == 0
                       ? ""
                       : framed(error_reply(errc::cancelled, ""));
        ++(f.kind == frame_kind::write  ? m.writes
           : f.kind == frame_kind::read ? m.reads
                                        : m.watches);
        if (f.kind == frame_kind::write) ++m.applied;
        else if (m.rejects != errc::ok) return framed(error_reply(m.rejects, ""));
        else if (f.kind == frame_kind::watch ||
                 m.applied < f.as<read_message>().mode.seen.at.value) {
            (f.kind == frame_kind::watch ? w.watches : w.reads).insert(f.request);
            return {};
        }
        auto const name = std::to_string(w.to);
        return framed(reply_message{.position = {cluster, {m.applied}}, .value = bytes_of(name)});
    }

    client_protocol client;
    client_handle handle;
    quorate::instant now{1000s};
    client_effects effects;
    std::map<std::uint64_t, member> at{{1, {100ms}}, {2, {30ms}}, {3, {2ms}}};
    std::uint64_t leader = 1;
    std::map<link_id, wire> wires;
    std::multimap<quorate::instant, std::pair<link_id, std::string>> answers;
    std::map<call_id, std::string> ended;
};

}  // namespace

BOOST_AUTO_TEST_CASE_TEMPLATE(only_calls_that_need_the_leader_reach_it, Hosts, settings) {
    regions r{Hosts::value};
    r.begin(call_kind::watch);
    for (int i = 0; i != 50; ++i) {
        BOOST_TEST(r.read(recent) + r.read(monotonic) == "33");
        r.pass(1s);
    }
    BOOST_TEST((r.at[3].reads == 100 && r.at[3].watches == 1));
    BOOST_TEST(r.at[1].reads + r.at[1].watches + r.at[2].reads + r.at[2].watches == 0);
    BOOST_TEST(r.read({}) == "1");
    BOOST_TEST(r.result_of(r.begin(call_kind::write)) == "1");
    BOOST_TEST(r.at[1].dials + r.at[2].dials + r.at[3].dials == 3);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(without_the_option_all_go_to_the_leader, Hosts, settings) {
    regions r{Hosts::value, {.servers = {"m3:1"}}};
    r.begin(call_kind::watch);
    BOOST_TEST(r.watchers_after(1s) == "1");
    BOOST_TEST(r.read() == "1");
}

BOOST_AUTO_TEST_CASE_TEMPLATE(a_watch_stays_when_the_leader_changes, Hosts, settings) {
    regions r{Hosts::value, {.servers = {"m3:1"}, .read_nearby = true}};
    r.begin(call_kind::watch);
    for (auto const next_leader : {1U, 3U, 2U}) {
        r.leader = next_leader;
        BOOST_TEST(r.watchers_after(25s) == "3");
        BOOST_TEST(r.read({}) == std::to_string(next_leader));
    }
    BOOST_TEST((r.at[3].watches == 1 && r.at[3].dials == 1));
}

BOOST_AUTO_TEST_CASE_TEMPLATE(calls_leave_a_member_in_trouble_and_return, Hosts, settings) {
    for (auto const& trouble :
         {member{.round_trip = 2ms, .is_ready = false}, member{.is_dead = true},
          member{.is_hung = true}, member{.round_trip = 2ms, .rejects = errc::no_leader},
          member{.round_trip = 2ms, .rejects = errc::wrong_group}}) {
        regions r{Hosts::value};
        r.begin(call_kind::watch);
        BOOST_TEST(r.watchers_after(1s) == "3");
        r.at[3] = trouble;
        BOOST_TEST(r.read().size() == 1U);
        BOOST_TEST(r.watchers_after(12s) == "2");
        BOOST_TEST(r.read() == "2");
        r.at[3] = {2ms};
        BOOST_TEST(r.watchers_after(25s) == "3");
        BOOST_TEST(r.read() == "3");
    }
}

BOOST_AUTO_TEST_CASE_TEMPLATE(a_stale_member_is_tried_ever_less_often, Hosts, settings) {
    regions r{Hosts::value};
    r.at[3].applied = 0;
    auto const first = r.begin(call_kind::read, monotonic);
    r.pass(700ms);
    BOOST_TEST(r.ended[first] == "1");
    for (int i = 0; i != 100; ++i) {
        BOOST_TEST(r.read(monotonic).size() == 1U);
        r.pass(1s);
    }
    BOOST_TEST((r.at[3].reads == 6 && r.at[1].reads == 6));
    r.at[3].applied = 1;
    r.pass(60s);
    BOOST_TEST(r.read(monotonic) == "3");
}

BOOST_AUTO_TEST_CASE_TEMPLATE(short_deadlines_do_not_hide_a_stale_member, Hosts, settings) {
    regions r{Hosts::value};
    BOOST_TEST(r.read(monotonic, 1ms) == to_string(errc::timed_out));
    BOOST_TEST(r.read(monotonic) == "3");
    r.at[3].applied = 0;
    BOOST_TEST(r.read(monotonic, 300ms) == to_string(errc::timed_out));
    BOOST_TEST(r.read(monotonic, 300ms) == "2");
}

// (rule: nearby-reads-never-go-back)
BOOST_AUTO_TEST_CASE(a_nearby_read_sees_the_completed_writes) {
    for (bool const has_hosts : {false, true}) {
        regions r{has_hosts};
        r.result_of(r.begin(call_kind::write));
        auto const id = r.begin(call_kind::read, recent);
        r.pass(1ms);
        r.at[3].applied = 2;  // after its first answer
        BOOST_TEST(r.result_of(id) == "3");
        BOOST_TEST((r.at[3].reads == 2 && r.at[1].reads == 0));
        r.result_of(r.begin(call_kind::write));
        BOOST_TEST(r.read() == "1");
        BOOST_TEST(r.read(monotonic) == "1");
    }
}

BOOST_AUTO_TEST_CASE_TEMPLATE(a_watch_beyond_the_limit_moves_no_other, Hosts, settings) {
    regions r{Hosts::value};
    r.begin(call_kind::watch);
    r.pass(1s);
    r.at[3].rejects = errc::queue_full;
    r.begin(call_kind::watch);
    BOOST_TEST(r.watchers_after(10s) == "13");
    BOOST_TEST(r.at[3].watches == 2);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(only_the_leader_can_refuse_a_query, Hosts, settings) {
    regions r{Hosts::value};
    r.at[3].rejects = errc::request_invalid;  // as an older server does
    r.begin(call_kind::watch);
    BOOST_TEST(r.watchers_after(1s) == "1");
    BOOST_TEST(r.read() == "1");
    r.at[1].rejects = errc::request_invalid;
    BOOST_TEST(r.read() == to_string(errc::request_invalid));
    r.at[3].rejects = errc::ok;
    BOOST_TEST(r.read() == "3");
}

BOOST_AUTO_TEST_CASE_TEMPLATE(only_a_clear_and_lasting_difference_moves_calls, Hosts, settings) {
    regions r{Hosts::value};
    r.begin(call_kind::watch);
    for (int i = 0; i != 6; ++i) {
        r.at[3].round_trip = i % 2 == 0 ? 34ms : 27ms;
        r.pass(11s);
        r.at[3].round_trip = 200ms;
        r.pass(2s);
    }
    BOOST_TEST((r.at[3].watches == 1 && r.at[2].watches == 0));
    BOOST_TEST(r.watchers_after(20s) == "2");
    r.at[1].round_trip = 1ms;
    BOOST_TEST(r.watchers_after(20s) == "1");
}

BOOST_AUTO_TEST_CASE_TEMPLATE(far_reads_leave_room_for_nearby_ones, Hosts, settings) {
    regions r{Hosts::value};
    for (int i = 0; i != 1500; ++i) r.begin(call_kind::read);
    r.pass(1ms);
    for (int i = 0; i != 1500; ++i) r.begin(call_kind::read, recent);
    r.pass(50ms);
    BOOST_TEST(r.at[3].reads == 1500);
}

BOOST_AUTO_TEST_CASE_TEMPLATE(canceling_and_closing_end_nearby_watches, Hosts, settings) {
    regions r{Hosts::value};
    auto const id = r.begin(call_kind::watch);
    r.begin(call_kind::watch);
    BOOST_TEST(r.watchers_after(1s) == "33");
    r.client.cancel(id, false);
    BOOST_TEST(r.watchers_after(1s) == "3");
    r.client.close(r.now, r.handle);
    BOOST_TEST(r.watchers_after(1s) == "");
}

BOOST_AUTO_TEST_SUITE_END()
