// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TCP_STATE_HPP
#define QUORATE_TRANSPORTS_DETAIL_TCP_STATE_HPP

#include <algorithm>
#include <boost/asio/basic_waitable_timer.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/accepted_list.hpp>
#include <quorate/transports/detail/lane.hpp>
#include <quorate/transports/detail/peer_session.hpp>
#include <quorate/transports/detail/tcp_dialler.hpp>
#include <quorate/transports/detail/tcp_incoming.hpp>
#include <quorate/transports/detail/tcp_outgoing.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <quorate/transports/tcp_options.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::transports {

/// The state behind tcp_endpoint. It outlives the endpoint as long as an operation is pending,
/// since the operation's handler must find out that everything is closed. Invariant: after `close`,
/// `receiver_` is null and no socket or timer is left in here.
template <class Transport, class Executor, class Receiver>
class tcp_state : public boost::intrusive_ref_counter<tcp_state<Transport, Executor, Receiver>> {
public:
    using executor_type = Executor;
    using options_type = typename Transport::options;
    using stream_type = typename Transport::template stream<Executor>;
    using socket_type = typename stream_type::socket_type;
    using dial_target = typename Transport::dial_target;
    using timer_type = boost::asio::basic_waitable_timer<
        std::chrono::steady_clock, boost::asio::wait_traits<std::chrono::steady_clock>, Executor>;
    using incoming = tcp_incoming<tcp_state>;
    using outgoing = tcp_outgoing<tcp_state>;
    using dialler = tcp_dialler<tcp_state>;

    tcp_state(Executor const& on, options_type const& o, Receiver& receiver)
        : executor_{on},
          options_{with_capped_timeouts(o)},
          receiver_{&receiver},
          complaints_{o.backoff_max} {}

    failure listen(local_identity const& self);
    void bind_cluster(cluster_id c);
    void introduce(local_identity const& who) { reintroduce(self_, who); }
    void connect(node_id id, std::string const& address) {
        if (receiver_) dialler_.connect(id, address);
    }
    void disconnect(node_id id);
    void ask(node_id id, std::string const& address) {
        if (receiver_) questions_.connect(id, address);
    }
    bool send(parcel const& p) { return dialler_.send(p); }
    void flush() { dialler_.flush(); }
    void close();
    std::string const& local_address() const { return local_address_; }
    std::optional<duration> round_trip(node_id id) const { return dialler_.round_trip(id); }

    // What connections ask.
    Executor const& executor() const { return executor_; }
    options_type const& options() const { return options_; }
    local_identity const& self() const { return self_; }
    socket_type new_socket() const { return listener_.new_socket(); }

    // What connections tell. Each may end in a call to the receiver that closes everything, so a
    // connection must not count on being open afterwards.
    void on_accepted(socket_type socket);
    void incoming_met(incoming& c);
    void incoming_ended(incoming& c);
    void outgoing_established(outgoing& c);
    void outgoing_ended(outgoing& c, connection const& state);
    void receive(parcel&& p, cluster_id from) {
        if (receiver_) receiver_->on_parcel(std::move(p), from);
    }
    void refuse(node_id id, failure const& why) {
        if (receiver_) receiver_->on_refused(id, why);
    }
    void answer(node_id id, peer_identity const& peer, failure const& why) {
        if (receiver_) receiver_->on_answer(id, peer, why);
    }
    void tell(certificate_status const& own) {
        if (receiver_) receiver_->on_certificate(own);
    }
    /// Ends the connections with peers that are not to be trusted any more.
    void recheck() {
        for (auto const& c : incoming_.all()) c->recheck();
        dialler_.recheck();
    }

private:
    void make_room();
    void lose(node_id id, bool dialled) {
        if (receiver_) receiver_->on_lost(id, dialled);
    }

    Executor executor_;
    options_type options_;
    Receiver* receiver_;  ///< null once closed
    local_identity self_;
    std::string local_address_;
    typename Transport::template listener<tcp_state> listener_{*this};
    accepted_list<incoming> incoming_;
    dialler dialler_{*this};
    dialler questions_{*this, true};
    complaint_budget complaints_;
    [[no_unique_address]] typename Transport::template watch<tcp_state> watch_{*this};
};

template <class Transport, class Executor, class Receiver>
failure tcp_state<Transport, Executor, Receiver>::listen(local_identity const& self) {
    if (auto bad = validate(options_)) return bad;
    if (!options_.advertise.empty() && !parse_address(options_.advertise))
        return {errc::address_invalid, codecs::concat({"advertise: '", options_.advertise,
                                                       "' must have the form host:port"})};
    local_address_ = options_.advertise;
    if (auto bad = listener_.open(local_address_)) return bad;
    self_ = self;
    if (self_.address.empty() || !options_.advertise.empty()) self_.address = local_address_;
    dialler_.begin();
    questions_.begin();
    watch_.begin();
    return {};
}

template <class Transport, class Executor, class Receiver>
void tcp_state<Transport, Executor, Receiver>::on_accepted(socket_type socket) {
    make_room();
    if (!receiver_) return;
    incoming_.add(new incoming{this, std::move(socket)})->start();
}

template <class Transport, class Executor, class Receiver>
void tcp_state<Transport, Executor, Receiver>::make_room() {
    auto const oldest = incoming_.superfluous(options_.accepted_max,
                                              [&](member_id who) { return dialler_.reaches(who); });
    if (!oldest) return;
    oldest->close();
    if (incoming_.remove(*oldest)) lose(oldest->peer().who.id, false);
}

template <class Transport, class Executor, class Receiver>
void tcp_state<Transport, Executor, Receiver>::bind_cluster(cluster_id c) {
    self_.cluster = c;
    incoming_.close_if(
        [&](peer_identity const& peer) { return peer.cluster && peer.cluster != c; });
    dialler_.bind_cluster(c);
}

template <class Transport, class Executor, class Receiver>
void tcp_state<Transport, Executor, Receiver>::disconnect(node_id id) {
    dialler_.disconnect(id);
    incoming_.close_if([&](peer_identity const& peer) { return peer.who.id == id; });
}

template <class Transport, class Executor, class Receiver>
void tcp_state<Transport, Executor, Receiver>::close() {
    if (!receiver_) return;
    receiver_ = nullptr;
    listener_.close();
    incoming_.close();
    dialler_.close();
    questions_.close();
    watch_.close();
}

template <class Transport, class Executor, class Receiver>
void tcp_state<Transport, Executor, Receiver>::incoming_met(incoming& c) {
    if (c.state().carries() == lane::snapshots) return;
    auto const peer = c.peer();
    dialler_.dial_now(peer.who.id);
    if (receiver_) receiver_->on_peer(peer);
}

template <class Transport, class Executor, class Receiver>
void tcp_state<Transport, Executor, Receiver>::incoming_ended(incoming& c) {
    auto const state = c.state();
    auto const who = state.peer().who;
    bool const was_first = incoming_.remove(c);
    auto const now = instant{std::chrono::steady_clock::now().time_since_epoch()};
    bool const is_ours = state.has_lost_peer() && dialler_.reaches(who);
    if (state.why() && (is_ours || complaints_.allows(now)))
        refuse(state.has_lost_peer() ? who.id : node_id{}, state.why());
    if (receiver_ && state.was_asked()) transports::report_question(*receiver_, state.peer());
    if (!was_first) return;
    if (is_ours) dialler_.dial_now(who.id);
    lose(who.id, false);
}

template <class Transport, class Executor, class Receiver>
void tcp_state<Transport, Executor, Receiver>::outgoing_established(outgoing& c) {
    if (c.only_asks()) {
        auto const peer = c.peer();
        questions_.disconnect(c.expected());
        return answer(peer.who.id, peer, {});
    }
    dialler_.on_established(c);
    if (receiver_) receiver_->on_peer(c.peer());
}

template <class Transport, class Executor, class Receiver>
void tcp_state<Transport, Executor, Receiver>::outgoing_ended(outgoing& c,
                                                              connection const& state) {
    auto const id = c.expected();
    if (c.only_asks()) {
        questions_.on_ended(c, state);
        failure const silent{errc::node_not_found,
                             codecs::concat({state.name(), " closed the connection; see its log"})};
        return answer(id, peer_at(state.place()), state.why() ? state.why() : silent);
    }
    dialler_.on_ended(c, state);
    if (c.carries() == lane::snapshots) return;
    if (state.why()) refuse(id, state.why());
    if (receiver_ && state.found_peer_down()) transports::report_down(*receiver_, id);
    if (state.has_lost_peer()) lose(id, true);
}

}  // namespace quorate::inline v1::transports

#endif
