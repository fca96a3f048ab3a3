// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_UNIT_SERVICE_CLIENT_RIG_HPP
#define QUORATE_TEST_UNIT_SERVICE_CLIENT_RIG_HPP

#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <map>
#include <quorate/service/detail/client/protocol.hpp>
#include <string>
#include <support/stream_peer.hpp>
#include <tuple>
#include <utility>
#include <vector>

/// A client and scripted servers. Time moves only to the times at which the client has asked to be
/// woken, so a decision that forgets its timer fails here.
namespace client_rig {

using namespace std::chrono_literals;
using namespace quorate::service;
using client_test::frame_of;
using quorate::client_options;
using quorate::errc;
using quorate::error_code;
using quorate::session_outcome;

inline constexpr quorate::cluster_id our_cluster{7, 7};
inline constexpr quorate::session_id our_session{our_cluster, 5};

struct scripted_server {
    enum class mode : std::uint8_t { answers, holds, hung, dead };
    std::uint64_t id = 0;
    mode is = mode::answers;  ///< holds: it answers only pings and opens sessions
    bool is_ready = true;
    bool has_sessions = true;
    quorate::cluster_id cluster = our_cluster;
    errc rejects = errc::ok;              ///< every request
    std::string response{};               ///< instead of the upgrade and the first view
    std::vector<std::string> requests{};  ///< of HTTP, one for each connection
    std::vector<std::string> seen{};      ///< the payloads of writes, reads and watches
    std::vector<std::pair<link_id, client_test::stream_peer::frame>> held{};
    int dials = 0;
};
using mode = scripted_server::mode;

/// A client, and the members 1, 2 and 3 at a:1, b:1 and c:1.
struct rig {
    explicit rig(client_options const& o) : client{o, {}, 1} {}

    call_id call(call_kind kind, std::string const& payload, quorate::duration timeout = 30s) {
        client_call const it{.kind = kind, .payload = bytes_of(payload), .deadline = now + timeout};
        BOOST_REQUIRE(!client.refusal(it));
        return client.begin(it);
    }
    call_id write(std::string const& payload, quorate::duration timeout = 30s) {
        return call(call_kind::write, payload, timeout);
    }
    call_id read(std::string const& payload = "q") { return call(call_kind::read, payload); }

    void pass(quorate::duration d) {
        auto const end = now + d;
        for (settle(); effects.wake_at <= end; settle()) {
            BOOST_REQUIRE((now < effects.wake_at));
            now = effects.wake_at;
        }
        now = end;
    }
    /// The error of a call that must end within this time.
    error_code end_of(call_id id, quorate::duration within = 0s) {
        pass(within);
        BOOST_REQUIRE(ended.contains(id));
        return ended[id].first;
    }
    bool is_pending(call_id id) { return settle(), !ended.contains(id); }
    std::string connected() {
        settle();
        std::string all;
        for (auto const& [id, link] : links) all += link.first.front();
        return all;
    }
    /// The server answers what it has held, and all further requests.
    void release(scripted_server& s) {
        s.is = mode::answers;
        for (auto const& [link, frame] : std::exchange(s.held, {})) execute(s, link, frame);
    }
    void cut() {
        for (auto const& [id, link] : links) client.lost(id, {errc::not_running, "reset"}, now);
    }

    void settle() {
        for (bool has_news = true; std::exchange(has_news, false);) {
            client.advance(now, effects);
            for (auto const& r : effects.results.all()) {
                std::string value{chars_of(effects.results.value_of(r))};
                BOOST_REQUIRE(ended.try_emplace(r.call, r.error, value).second);
            }
            for (auto const& order : effects.orders) {
                if (order.address.empty()) BOOST_REQUIRE(links.erase(order.link) == 1);
                else ++servers.at(links[order.link].first = order.address).dials;
            }
            for (auto& [id, link] : links)
                has_news |= serve(servers.at(link.first), id, link.second);
        }
    }
    bool serve(scripted_server& s, link_id id, client_test::stream_peer& peer) {
        if (s.is == mode::dead) return client.lost(id, {errc::not_running, "refused"}, now), true;
        std::string bytes;
        if (!is_clogged) client.take_output(id, bytes, 1U << 30U, now);
        peer.receive(bytes);
        while (auto const f = peer.next()) {
            if (f->kind == frame_kind::hello) s.requests.push_back(peer.request());
            if (s.is != mode::hung) take(s, id, *f);
        }
        return !bytes.empty();
    }
    void take(scripted_server& s, link_id id, client_test::stream_peer::frame const& f) {
        kinds.push_back(f.kind);
        if (f.kind == frame_kind::hello) {
            client.received(id, s.response.empty() ? client_test::switching : s.response, now);
            if (!s.response.empty()) return;
        }
        if (f.kind == frame_kind::hello || f.kind == frame_kind::ping)
            return answer(
                id, f,
                view_message{{s.id}, s.cluster, {leader}, s.is_ready, s.has_sessions, members});
        if (!payload_of(f).empty()) s.seen.push_back(payload_of(f));
        if (s.is == mode::holds && f.kind != frame_kind::open_session) s.held.emplace_back(id, f);
        else execute(s, id, f);
    }
    void execute(scripted_server const& s, link_id id, client_test::stream_peer::frame const& f) {
        if (s.rejects != errc::ok) return answer(id, f, error_reply(s.rejects, "no\x1b"));
        auto const payload = payload_of(f);
        reply_message r{.position = {s.cluster, {++index}}, .value = bytes_of(payload)};
        if (f.kind == frame_kind::open_session) r.outcome = session_outcome::opened;
        if (f.kind == frame_kind::write && payload.empty()) r.outcome = session_outcome::given_up;
        r.session = our_session;
        answer(id, f, r);
    }
    template <class Message>
    void answer(link_id id, client_test::stream_peer::frame const& f, Message const& m) {
        client.received(id, frame_of(f.request, m), now);
    }
    static std::string payload_of(client_test::stream_peer::frame const& f) {
        return std::string{f.kind == frame_kind::write   ? chars_of(f.as<write_message>().command)
                           : f.kind == frame_kind::read  ? chars_of(f.as<read_message>().query)
                           : f.kind == frame_kind::watch ? chars_of(f.as<watch_message>().query)
                                                         : ""};
    }

    client_protocol client;
    quorate::instant now{1000s};
    client_effects effects;
    std::map<std::string, scripted_server> servers{
        {"a:1", {1}}, {"b:1", {2}}, {"c:1", {3}}, {"tunnel:1", {1}}};
    scripted_server& a = servers["a:1"];
    scripted_server& b = servers["b:1"];
    scripted_server& c = servers["c:1"];
    std::uint64_t leader = 1;
    std::uint64_t index = 0;
    bool is_clogged = false;  ///< no socket takes output
    std::vector<view_message::member> members{{{1}, "a:1"}, {{2}, "b:1"}, {{3}, "c:1"}};
    std::map<link_id, std::pair<std::string, client_test::stream_peer>> links;
    std::map<call_id, std::pair<error_code, std::string>> ended;
    std::vector<frame_kind> kinds;  ///< of all frames that servers have taken
};

using lines = std::vector<std::string>;

inline bool mentions(error_code const& ec, std::string const& text) {
    return quorate::message_of(ec).find(text) != std::string::npos;
}
inline std::string refusal(int status, std::string const& text) {
    auto const body = R"({"outcome":"rejected","text":")" + text + "\"}";
    return "HTTP/1.1 " + std::to_string(status) +
           " No\r\ncontent-length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
}

}  // namespace client_rig

#endif
