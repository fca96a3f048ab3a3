// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_CONNECTION_HPP
#define QUORATE_TRANSPORTS_DETAIL_CONNECTION_HPP

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/address.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <quorate/transports/detail/lane.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::transports {

/// One connection with a peer, dialled or accepted, as decisions on values: something happens, and
/// what its socket must do comes out. `transitions` is all of it. The dialler says hello, the other
/// side answers, and then the dialler only sends.
///
/// After `close` nothing comes out any more. So what is left of an old connection cannot speak for
/// a newer one (Z51).
class connection {
public:
    enum class stage : std::uint8_t {
        idle,
        connecting,
        greeting,     ///< the dialler waits for an answer, the other side for a hello
        replying,     ///< the other side writes its answer
        established,  ///< only now the peer is who it says
        over,
    };
    enum class event : std::uint8_t {
        dial,
        accept,
        connected,
        understood,  ///< a hello came, to which there is an answer
        welcome,     ///< the handshake succeeded
        failed,      ///< an error of the socket, or something that a peer must not do
        late,        ///< the handshake has taken too long, from the beginning on
    };
    enum class action : std::uint8_t {
        nothing,
        connect,  ///< then `connected`
        greet,    ///< say hello, or wait for it; then `answered` or `greeted`
        reply,    ///< with `why()`, then `replied`
        serve,    ///< tell the receiver whom it met, and go on
        end,      ///< close the socket, and tell the receiver `why()` and whom it lost
    };
    struct transition {
        stage from;
        event on;
        stage to;
        action then;
    };
    static constexpr auto transitions() {
        using enum stage;
        using enum event;
        using enum action;
        return std::array{
            transition{idle, dial, connecting, connect},
            transition{idle, accept, greeting, greet},
            transition{connecting, connected, greeting, greet},
            transition{connecting, failed, over, end},
            transition{connecting, late, over, end},
            transition{greeting, understood, replying, reply},
            transition{greeting, welcome, established, serve},
            transition{greeting, failed, over, end},
            transition{greeting, late, over, end},
            transition{replying, welcome, established, serve},
            transition{replying, failed, over, end},
            transition{replying, late, over, end},
            transition{established, failed, over, end},
        };
    }

    /// Dials node `expected` at "host:port".
    connection(node_id expected, std::string address, lane carries = lane::messages)
        : expected_{expected}, place_{std::move(address)}, carries_{carries} {}
    /// Was accepted from this address.
    explicit connection(std::string from) : place_{std::move(from)} {}

    stage at() const { return at_; }
    bool is_established() const { return at_ == stage::established; }
    lane carries() const { return carries_; }
    /// Whether the other side is a peer: one that was dialled, or one that has named a cluster.
    /// Anybody else who says hello may claim to be any node (rule: bound-by-name).
    bool has_met_peer() const { return was_established_ && (expected_ || peer_.cluster); }
    /// The receiver must hear of the end. A connection for snapshots comes and goes with the
    /// chunks, and says nothing of the peer.
    bool has_lost_peer() const {
        return at_ == stage::over && has_met_peer() && carries_ == lane::messages;
    }
    /// What the handshake told about the peer. Before `is_established` it may be a lie, and only
    /// the id is used then, to name it in the report.
    peer_identity const& peer() const { return peer_; }
    std::string const& place() const { return place_; }
    /// Why it ended, if that is worth telling.
    failure const& why() const { return why_; }

    /// Whether a dialled connection ended because no process is at the address: the other host
    /// refused it, or closed it without a byte, as a proxy does whose server is gone.
    bool found_peer_down() const { return found_peer_down_; }

    // ---- dialled

    action dial() { return on(event::dial); }
    action connected() { return on(event::connected); }
    /// `by_other_host` is false for a local error, such as a lack of file descriptors.
    action not_connected(std::string const& error, bool by_other_host = false) {
        found_peer_down_ = by_other_host;
        return fail({errc::node_not_found, codecs::concat({name(), " does not answer: ", error})});
    }
    /// The bytes that came, as `async_read_handshake` says, and the answer in them.
    action answered(errc code, std::optional<hello_reply> const& reply, local_identity const& self,
                    std::uint64_t group) {
        found_peer_down_ = code == errc::not_running;
        if (found_peer_down_) return fail({});
        if (!reply)
            return fail(named({code == errc::ok ? errc::frame_corrupt : code,
                               "invalid handshake; is that a peer port?"}));
        if (auto bad = judge_reply(self, group, expected_, *reply))
            return fail(bad.code == errc::certificate_invalid ? named(bad) : bad);
        peer_ = to_peer(reply->identity.sender, place_);
        return on(event::welcome);
    }
    /// The other side has nothing to say once it has answered.
    action spoken_to() { return fail(violation("sent data after its handshake")); }

    // ---- accepted

    action accept() { return on(event::accept); }
    /// The bytes that came, likewise, and the hello in them. `why` is then what to refuse it with:
    /// first of all that the sender is not who it says (`forged`).
    action greeted(errc code, std::optional<hello> const& h, local_identity const& self,
                   std::uint64_t group, failure const& forged = {}) {
        if (code == errc::not_running) return fail({});  // no byte came: a port check
        if (code != errc::ok)
            return fail({code, place_ + ": invalid handshake; is a client using the peer port?"});
        if (!h) return fail(violation("sent a malformed handshake"));
        peer_ = to_peer(h->sender);
        why_ = forged ? named(forged) : judge(self, group, *h);
        only_asked_ = h->only_asks;
        carries_ = h->carries;
        return on(event::understood);
    }
    action replied() { return why_ || only_asked_ ? on(event::failed) : on(event::welcome); }
    /// Whether the dialler only asked who answers, and its handshake was accepted.
    bool was_asked() const { return only_asked_ && !why_; }
    /// Whether a message may come over it. Each replica of a host is a store of its own.
    failure check(message const& m, bool of_host = false) const {
        if (of_host ? m.from.id != peer_.who.id : m.from != peer_.who)
            return violation("sent a message under another identity than in its handshake");
        if (lane_of(m) != carries_) return violation("sent a message on the wrong connection");
        return {};
    }
    /// The peer was bound to a cluster since; `own` is this node's.
    failure bind_peer(std::optional<cluster_id> c, cluster_id own) {
        if (!c || peer_.cluster) return violation("sent an invalid or second cluster ID");
        peer_.cluster = *c;
        if (!own || own == *c) return {};
        return {errc::wrong_cluster,
                codecs::concat({name(), " has joined cluster ", to_text(*c),
                                ", but this node belongs to cluster ", to_text(own),
                                "; check the member addresses"})};
    }

    // ---- either

    /// The stream has ended. `why` says what was wrong with the other side, if anything was, but
    /// does not name it. It is node_not_found if the other side closed the stream without a byte.
    action lost(failure const& why) {
        found_peer_down_ = !was_established_ && why.code == errc::node_not_found;
        return fail(why ? named(why) : failure{});
    }
    /// Whom `stream` trusts has changed. A handshake that is under way can begin again: the other
    /// side may have been judged by what counted before.
    template <class Stream>
    action recheck(Stream const& stream) {
        auto const why = is_established() ? stream.recheck() : failure{};
        return why || !is_established() ? lost(why) : action::nothing;
    }
    action fail(failure why) {
        if (why) why_ = std::move(why);
        return on(event::failed);
    }
    /// One deadline holds for all up to the end of the handshake. If each step had its own, a
    /// stranger that sends a byte now and then would keep its place for ever.
    action late() {
        if (at_ == stage::greeting || at_ == stage::replying)
            why_ = named({errc::frame_corrupt, "the handshake timed out; check the network"});
        if (at_ == stage::connecting)
            why_ = {errc::node_not_found,
                    codecs::concat({name(), " does not answer: the connection attempt timed out"})};
        return on(event::late);
    }
    void close() { at_ = stage::over; }

    /// As reports name the other side.
    std::string name() const {
        auto const id = expected_ ? expected_ : peer_.who.id;
        return id ? codecs::concat({"node ", id.value, " at ", place_}) : place_;
    }
    /// Puts the name of the other side before the text.
    failure named(failure const& why) const {
        return {why.code, codecs::concat({name(), ": ", why.text})};
    }
    /// The other side has done something that the protocol forbids.
    failure violation(char const* what, errc code = errc::frame_corrupt) const {
        return {code, codecs::concat({name(), " ", what,
                                      ", against the peer protocol; check which program runs "
                                      "there, and report a bug if it uses quorate"})};
    }

private:
    action on(event e) {
        auto const all = transitions();
        auto const* const t = std::ranges::find_if(
            all, [&](transition const& each) { return each.from == at_ && each.on == e; });
        if (t == all.end()) return action::nothing;
        at_ = t->to;
        was_established_ = was_established_ || is_established();
        return t->then;
    }

    node_id expected_;   ///< none if it was accepted
    std::string place_;  ///< where it was dialled, or from where it was accepted
    lane carries_ = lane::messages;
    stage at_ = stage::idle;
    peer_identity peer_;
    failure why_;
    bool was_established_ = false;
    bool found_peer_down_ = false;
    bool only_asked_ = false;  ///< the dialler only wanted to know who answers
};

}  // namespace quorate::inline v1::transports

#endif
