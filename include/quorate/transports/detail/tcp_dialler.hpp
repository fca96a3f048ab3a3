// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TCP_DIALLER_HPP
#define QUORATE_TRANSPORTS_DETAIL_TCP_DIALLER_HPP

#include <boost/asio/ip/tcp.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/address.hpp>
#include <quorate/transports/detail/connection.hpp>
#include <quorate/transports/detail/lane.hpp>
#include <quorate/transports/detail/name_lookup.hpp>
#include <quorate/transports/detail/peer_session.hpp>
#include <quorate/transports/detail/route.hpp>
#include <quorate/transports/detail/tcp_outgoing.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1::transports {

/// The peers that an endpoint keeps dialling, and its connections with them. `Owner` is the state
/// of the endpoint, of which this is a part; pending handlers hold a share of it.
///
/// An attempt has one address of the peer and a deadline of its own, and the next attempt moves on
/// (rule: each-address-in-turn). Whenever a peer is dialled, its name is looked up again, for the
/// next attempt: this one waits for the look-up only if no address is known
/// (rule: look-ups-block-nobody).
template <class Owner>
class tcp_dialler {
public:
    using outgoing = tcp_outgoing<Owner>;

    /// One that `only_asks` dials each peer for its answer, and ends then.
    explicit tcp_dialler(Owner& owner, bool only_asks = false)
        : owner_{owner}, only_asks_{only_asks} {}

    /// Before this, `connect` is only noted.
    void begin() {
        has_begun_ = true;
        for (auto& [id, l] : links_) dial_after(id, l, {});
    }

    void connect(node_id id, std::string const& address) {
        auto at = links_.find(id);
        if (at != links_.end() && at->second.address == address) {
            auto& l = at->second;
            if (only_asks_ && !l.connection && l.arming == 0) dial_after(id, l, {});
            return;
        }
        disconnect(id);
        auto const& o = owner_.options();
        auto const& self = owner_.self().self;
        auto const seed = o.seed ^ self.store.low ^ (self.id.value << 32U) ^ id.value;
        at = links_
                 .emplace(id, link{address,
                                   {{o.backoff_min, o.backoff_max}, seed},
                                   timer_type{owner_.executor()}})
                 .first;
        if (has_begun_) dial_after(id, at->second, {});
    }
    void disconnect(node_id id) {
        auto const at = links_.find(id);
        if (at == links_.end()) return;
        at->second.close();
        links_.erase(at);
        if (auto const names = names_.find(id); names != names_.end()) names->second.drop();
        std::erase_if(names_, [&](auto const& each) {
            return !links_.contains(each.first) && !each.second.is_running();
        });
    }
    void close() {
        for (auto& [id, l] : std::exchange(links_, {})) l.close();
        names_.clear();
    }

    /// The first chunk has a connection for snapshots dialled, where the peer has answered.
    bool send(parcel const& p) {
        auto const at = links_.find(p.message.to.id);
        if (at == links_.end()) return false;
        auto& [id, l] = *at;
        has_unflushed_ = true;
        if (lane_of(p.message) == lane::messages) return l.connection && l.connection->send(p);
        if (!l.snapshots && l.connection && l.connection->is_established())
            l.snapshots = new_connection(id, l, l.connection->endpoint(), lane::snapshots);
        return l.snapshots && l.snapshots->send(p);
    }
    void flush() {
        if (!std::exchange(has_unflushed_, false)) return;  // a batch asks several times
        for (auto& [id, l] : links_) {
            if (l.connection) l.connection->flush();
            if (l.snapshots) l.snapshots->flush();
        }
    }

    /// See tcp_outgoing::recheck.
    void recheck() {
        std::vector<boost::intrusive_ptr<outgoing>> all;
        for (auto const& [id, l] : links_)
            for (auto const& c : {l.connection, l.snapshots})
                if (c) all.push_back(c);
        for (auto const& c : all) c->recheck();
    }

    /// This node belongs to cluster `c` now. Tells the peers, and leaves those of other clusters.
    void bind_cluster(cluster_id c) {
        for (auto& [id, l] : links_) {
            // The next chunk has another one dialled, whose handshake names the cluster.
            if (auto const old = std::exchange(l.snapshots, {})) old->close();
            if (!l.connection) continue;
            auto const theirs = l.connection->peer().cluster;
            if (l.connection->is_established() && theirs && theirs != c) {
                l.connection->close();
                l.connection.reset();
                dial_after(id, l, l.wait.next());
            } else {
                l.connection->bind_cluster(c);
            }
        }
    }

    /// Skips the rest of the backoff, because the peer has just connected or hung up.
    void dial_now(node_id id) {
        auto const at = links_.find(id);
        if (at != links_.end() && !at->second.connection) dial_after(id, at->second, {});
    }
    void on_established(outgoing const& c) {
        auto const at = links_.find(c.expected());
        if (at == links_.end()) return;
        at->second.wait.reset();
        at->second.reached = c.peer().who;
    }
    /// Whether this node dials that store, and it has answered.
    bool reaches(member_id who) const {
        auto const at = links_.find(who.id);
        return at != links_.end() && at->second.reached == who;
    }
    /// The round-trip time of the connection for messages to that node, if there is a connection.
    std::optional<duration> round_trip(node_id id) const {
        auto const at = links_.find(id);
        if (at == links_.end() || !at->second.connection) return std::nullopt;
        return at->second.connection->round_trip();
    }
    void on_ended(outgoing const& c, connection const& state) {
        auto const at = links_.find(c.expected());
        if (at == links_.end()) return;
        auto& l = at->second;
        if (l.snapshots.get() == &c) l.snapshots.reset();
        if (l.connection.get() != &c) return;
        l.connection.reset();
        if (!state.has_lost_peer()) l.way.failed(c.endpoint());
        // The first attempt after a loss shows whether the peer is dead, so it does not wait. A
        // peer that keeps closing new connections gets one such attempt per `backoff_min`.
        auto const now = std::chrono::steady_clock::now();
        if (!state.has_lost_peer() || now < l.skips_backoff_from) return dial_again(at->first, l);
        l.skips_backoff_from = now + owner_.options().backoff_min;
        dial_now(at->first);
    }

private:
    static constexpr std::size_t lookups_max = 256;

    using timer_type = typename Owner::timer_type;
    using dial_target = typename Owner::dial_target;

    /// A peer that we keep dialling: it has a connection, or its timer runs, or its name is being
    /// looked up and no address is known yet.
    struct link {
        std::string address;
        backoff wait;
        timer_type timer;
        boost::intrusive_ptr<outgoing> connection{};
        boost::intrusive_ptr<outgoing> snapshots{};  ///< none as long as there is nothing to carry
        /// A handler with another number is of an earlier wait. 0: the timer does not run.
        std::uint64_t arming = 0;
        route<dial_target> way{};
        member_id reached{};  ///< the store that answered there last
        std::chrono::steady_clock::time_point skips_backoff_from{};

        void close() {
            if (connection) connection->close();
            if (snapshots) snapshots->close();
        }
    };

    /// What is done when the name of a peer was looked up.
    struct looked_up {
        tcp_dialler* self;
        boost::intrusive_ptr<Owner> owner;
        node_id id;
        std::string address;
        void operator()(endpoints found, std::string const& error) const {
            self->on_looked_up(id, address, std::move(found), error);
        }
    };

    boost::intrusive_ptr<Owner> share() { return boost::intrusive_ptr<Owner>{&owner_}; }

    void dial_after(node_id id, link& l, duration wait) {
        l.arming = ++armings_;
        l.timer.expires_after(wait);
        l.timer.async_wait(
            [this, owner = share(), id, arming = l.arming](boost::system::error_code const& ec) {
                if (!ec) dial(id, arming);
            });
    }

    void dial(node_id id, std::uint64_t arming) {
        auto const at = links_.find(id);
        if (at == links_.end() || at->second.arming != arming || at->second.connection) return;
        auto& l = at->second;
        l.arming = 0;
        auto const places = parse_places(l.address);
        if (places.empty()) return give_up(id, l, "the address must have the form host:port");
        if constexpr (std::is_same_v<dial_target, host_and_port>) {  // the program resolves names
            l.way.found(places);
            attempt(id, l);
        } else {
            resolve_and_attempt(id, l, places);
        }
    }
    void resolve_and_attempt(node_id id, link& l, std::vector<host_and_port> const& places) {
        endpoints numeric;
        for (auto const& place : places)
            if (auto const endpoint = numeric_endpoint(place)) numeric.push_back(*endpoint);
        bool const has_names = numeric.size() < places.size();
        if (!numeric.empty() && (l.way.is_unknown() || !has_names)) l.way.found(std::move(numeric));
        // Each look-up is a thread, and somebody may say hello under ever new ids.
        if (has_names && (names_.contains(id) || names_.size() < lookups_max))
            names_[id].start(owner_.executor(), places, looked_up{this, share(), id, l.address});
        if (l.way.is_unknown() && !only_asks_) tell_of_look_up(id, l);
        if (!l.way.is_unknown()) attempt(id, l);
    }
    /// Says every two seconds why nobody is dialled: a name server may take half a minute.
    void tell_of_look_up(node_id id, link& l) {
        l.timer.expires_after(std::chrono::seconds{2});
        l.timer.async_wait([this, owner = share(), id](boost::system::error_code const& ec) {
            auto const at = links_.find(id);
            if (ec || at == links_.end() || at->second.arming != 0 || at->second.connection) return;
            auto const& address = at->second.address;
            tell_of_look_up(id, at->second);
            owner_.refuse(id, {errc::node_not_found,
                               codecs::concat({"node ", id.value, " at ", address,
                                               ": the DNS lookup of its host name has not "
                                               "finished; check the name server"})});
        });
    }

    void on_looked_up(node_id id, std::string const& address, endpoints found,
                      std::string const& error) {
        auto const at = links_.find(id);
        if (at == links_.end() || at->second.address != address) return;
        auto& l = at->second;
        // If a name did not resolve, the peer may still be where it was.
        if (!error.empty()) l.way.found_some(found);
        else if (!found.empty()) l.way.found(std::move(found));
        if (l.connection || l.arming != 0) return;
        if (l.way.is_unknown()) return give_up(id, l, "cannot resolve the host name: " + error);
        attempt(id, l);
    }

    void attempt(node_id id, link& l) {
        l.connection = new_connection(id, l, l.way.next(), lane::messages);
    }
    boost::intrusive_ptr<outgoing> new_connection(node_id id, link const& l, dial_target const& at,
                                                  lane carries) {
        boost::intrusive_ptr<outgoing> c{
            new outgoing{share(), id, l.address, at, only_asks_, carries}};
        c->start();
        return c;
    }
    void give_up(node_id id, link& l, std::string const& why) {
        auto const address = l.address;
        failure const bad{errc::address_invalid,
                          codecs::concat({"node ", id.value, " at ", address, ": ", why})};
        dial_again(id, l);
        if (only_asks_) owner_.answer(id, peer_at(address), bad);
        else owner_.refuse(id, bad);
    }
    /// Who asks may ask again; until then the link only keeps the way.
    void dial_again(node_id id, link& l) {
        if (!only_asks_) dial_after(id, l, l.wait.next());
    }

    Owner& owner_;
    bool only_asks_;
    bool has_begun_ = false;
    bool has_unflushed_ = false;
    std::map<node_id, link> links_;
    /// Apart from the links, so that a peer has one look-up at a time, however often it is
    /// forgotten and dialled again.
    std::map<node_id, name_lookup<typename Owner::executor_type, looked_up>> names_;
    std::uint64_t armings_ = 0;
};

}  // namespace quorate::inline v1::transports

#endif
