// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_FUZZ_INTRODUCTIONS_HPP
#define QUORATE_TEST_FUZZ_INTRODUCTIONS_HPP

#include <chrono>
#include <cstdint>
#include <fuzz/input.hpp>
#include <fuzz/require.hpp>
#include <map>
#include <quorate/codecs/writer.hpp>
#include <quorate/hosting/detail/group_sessions.hpp>
#include <string>
#include <support/other_hosts.hpp>
#include <utility>
#include <variant>

/// The parcels of group 0 from the hosts 2 and 3, mixed with the calls of a node on host 1. Its
/// sessions always agree with what the node was told, say only what decodes, and can begin again.
///
/// Input: steps. A step is a byte with the host in its lowest bit and a `host_step` above. A parcel
/// goes on with its group (u8), the length of its body (u16) and the body.
namespace fuzz {

enum class host_step : std::uint8_t {
    forward,
    forward_reply,
    failed_forward_reply,
    connect,
    disconnect,
    ask,
    bind,
    link_up,
    link_breaks,
    link_dead,
    wait,
    count,
};

class introduced_replica {
public:
    static constexpr std::uint8_t group = 7;

    /// `seal` gives the bytes of a body. Returns true if a session began.
    template <class Seal>
    bool run(input in, Seal seal) {
        using namespace quorate;
        while (!in.empty()) {
            auto const byte = in.u8();
            node_id const id{2U + (byte & 1U)};
            auto const step = static_cast<host_step>((byte >> 1U) % unsigned(host_step::count));
            if (step < host_step::connect) {
                parcel p{{{id, {}}, {}, {}, {}, message_of(step, in.u8())}, {}, {}};
                p.body = shared_bytes::copy_of(seal(in.bytes(in.u16())));
                receive(p);
            } else {
                act(step, id);
            }
            check();
        }
        bool const has_met = has_met_;
        act(host_step::link_breaks, {2});
        act(host_step::link_up, {2});
        check();
        auto const peer = hosting_test::replica_identity(2);
        receive(hosting::to_parcel(peer.self, {}, hosting_test::hello_of(peer, group)));
        require(sessions_.cluster_of(peer.self) == peer.cluster, "a good hello begins no session");
        return has_met;
    }

private:
    static quorate::local_identity unbound() {
        auto self = hosting_test::replica_identity(1);
        self.cluster = {};
        return self;
    }
    static decltype(quorate::message::body) message_of(host_step step, std::uint64_t number) {
        using namespace quorate;
        if (step == host_step::forward) return messages::forward{number};
        return messages::forward_reply{
            number, step == host_step::forward_reply ? errc::ok : errc::not_running};
    }
    void receive(quorate::parcel const& p) {
        auto const i = quorate::hosting::to_introduction(p);
        if (!i || !links_.on_frame(p.message.from.id)) return;
        require(quorate::hosting::is_usable(i->group), "an introduction of a reserved group");
        sessions_.refresh(context_);
        if (i->group.value == group) sessions_.on(p.message.from.id, *i, context_);
    }
    void act(host_step step, quorate::node_id id) {
        switch (step) {
            case host_step::connect: return sessions_.connect(id, "there:1", context_);
            case host_step::ask: return sessions_.ask(id, "there:1", context_);
            case host_step::link_up: return hosting_test::bring_up(links_, id.value);
            case host_step::link_breaks: return links_.on_lost(id, true);
            case host_step::link_dead: return links_.on_down(id);
            case host_step::wait: return links_.advance(std::chrono::milliseconds{700});
            case host_step::bind:
                return sessions_.bind_cluster(hosting_test::replica_identity(1).cluster, context_);
            default: is_told_reached_[id] = false; return sessions_.disconnect(id, context_);
        }
    }
    void check() {
        using namespace quorate;
        using kind = hosting::group_event::kind;
        sessions_.refresh(context_);
        auto const out = std::exchange(context_.out, {});
        require(out.introductions.size() <= 4, "one step causes a flood");
        require(links_.now() < sessions_.next_retry(), "a hello is due and was not sent");
        for (auto const& [to, said] : out.introductions) {
            auto const read = hosting::to_introduction(to_parcel(unbound().self, {to, {}}, said));
            require(read && read->what.index() == said.what.index(), "ours does not decode");
        }
        for (auto const& e : out.events) {
            if (e.what == kind::peer) {
                require(e.peer.who.id == e.id, "a host speaks for another id");
                is_told_reached_[e.id] = !e.peer.answered_at.empty();
                has_met_ = true;
            }
            if (e.what == kind::lost && e.dialled)
                require(std::exchange(is_told_reached_[e.id], false), "a loss without a session");
        }
        for (auto const& [id, is_reached] : is_told_reached_) {
            require(sessions_.reaches(id) == is_reached, "the node was not told of a change");
            require(!is_reached || links_.find(id)->is_up(), "a session outlives its link");
        }
    }

    quorate::hosting::link_table links_{std::chrono::seconds{5}};
    quorate::hosting::session_context context_{links_, std::chrono::milliseconds{100},
                                               std::chrono::seconds{1}};
    quorate::hosting::group_sessions sessions_{{group}, unbound()};
    std::map<quorate::node_id, bool> is_told_reached_;
    bool has_met_ = false;
};

/// Inputs for the target `handshake`, by name: each kind of introduction at each stage of a node.
inline std::map<std::string, quorate::writer> recorded_introductions() {
    using namespace hosting_test;
    using hosting::introduction;
    using enum host_step;
    constexpr auto group = introduced_replica::group;
    auto const peer = replica_identity(2);
    std::pair<std::string, introduction> const all[] = {
        {"hello", hello_of(peer, group)},
        {"question", hello_of(peer, group, true)},
        {"reply", reply_of(peer, group)},
        {"refusal", reply_of(peer, group, {errc::wrong_cluster, "no"})},
        {"answer", answer_of(peer, group)},
        {"absent", {{group}, introduction::absent{}}},
        {"ended", {{group}, introduction::ended{}}}};
    std::map<std::string, writer> inputs;
    for (auto const& [name, i] : all) {
        auto& out = inputs["host_" + name];
        auto const put = [&](host_step s) { out.u8(static_cast<std::uint8_t>(2 * unsigned(s))); };
        auto const p = to_parcel(peer.self, {}, i);
        auto const* const r = std::get_if<messages::forward_reply>(&p.message.body);
        out.u8(3);  // introductions, whose lengths and checksums are made right
        for (auto const step : {link_up, connect, ask, bind, wait, link_breaks, link_dead}) {
            put(step);
            put(!r ? forward : r->error == errc::ok ? forward_reply : failed_forward_reply);
            out.u8(group);
            out.u8(static_cast<std::uint8_t>(p.body.size() & 0xFFU));
            out.u8(static_cast<std::uint8_t>(p.body.size() >> 8U));
            out.bytes(p.body.view());
        }
    }
    return inputs;
}

}  // namespace fuzz

#endif
