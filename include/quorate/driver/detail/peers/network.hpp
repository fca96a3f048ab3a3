// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_PEERS_NETWORK_HPP
#define QUORATE_DRIVER_DETAIL_PEERS_NETWORK_HPP

#include <cassert>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/detail/on_demand.hpp>
#include <quorate/detail/release.hpp>
#include <quorate/driver/detail/hosted/host_link.hpp>
#include <quorate/driver/detail/peers/address_book.hpp>
#include <quorate/driver/detail/peers/dial_list.hpp>
#include <quorate/driver/detail/peers/link_reports.hpp>
#include <quorate/driver/detail/start/waiting_news.hpp>
#include <quorate/driver/detail/waiters/full_members.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::driver {

/// What the transport has said and the node has not looked at yet: the receiver of the endpoint.
/// Used on the node's strand.
///
/// The first letter of a batch wakes the node. So at most that waits here which one read from each
/// connection brought: the next read is handled behind the batch. The engine is known by a pointer
/// to a function, because its type holds this one.
class mail {
public:
    struct delivered {
        quorate::parcel parcel;
        cluster_id sender;  ///< the cluster that the sender's handshake named
    };
    struct met {
        peer_identity peer;
        bool only_asked = false;  ///< there is no connection with it
    };
    struct lost {
        node_id id;
        bool dialled;  ///< by this node
    };
    struct refused {
        node_id id;  ///< none if nobody said it
        failure why;
    };
    struct down {
        node_id id;
    };
    struct answered {
        node_id id;
        peer_identity peer;
        failure why;
    };
    struct aged {
        certificate_status certificate;  ///< this node's own
    };
    using letter = std::variant<delivered, met, lost, refused, down, answered, aged>;

    /// Whether it is a message of a write's usual course.
    static bool is_routine(letter const& l) {
        auto const* const d = std::get_if<delivered>(&l);
        if (!d) return false;
        auto const& m = d->parcel.message;
        return std::holds_alternative<messages::append>(m.body) ||
               std::holds_alternative<messages::append_reply>(m.body) ||
               std::holds_alternative<messages::heartbeat>(m.body) ||
               std::holds_alternative<messages::heartbeat_reply>(m.body) || m.is_about_forwarding();
    }

    mail(void (*wake)(void*), void* node) : wake_{wake}, node_{node} {}

    void on_parcel(parcel&& p, cluster_id sender) { put(delivered{std::move(p), sender}); }
    void on_peer(peer_identity const& peer) { put(met{peer}); }
    void on_asked(peer_identity const& peer) {
        if (peer.announced.autopilot) put(met{peer, true});
    }
    void on_lost(node_id id, bool dialled) { put(lost{id, dialled}); }
    void on_refused(node_id id, failure const& why) { put(refused{id, why}); }
    void on_down(node_id id) { put(down{id}); }
    void on_answer(node_id id, peer_identity const& peer, failure const& why) {
        put(answered{id, peer, why});
    }
    void on_certificate(certificate_status const& own) { put(aged{own}); }
    void on_disk_recovered() { wake_(node_); }
    void on_link_has_room() { wake_(node_); }
    void on_timer() {
        has_timer_expired_ = true;
        wake_(node_);
    }
    bool take_timer() { return std::exchange(has_timer_expired_, false); }

    /// All that has come, in order; valid until the next `take`. (Two buffers take turns, so that
    /// both keep their memory.)
    std::vector<letter>& take() {
        taken_.clear();
        std::swap(waiting_, taken_);
        return taken_;
    }
    /// Destroys what `take` gave while it is still in the cache, and reuses its buffer first.
    void end_batch() {
        taken_.clear();
        if (waiting_.empty()) std::swap(waiting_, taken_);
    }
    /// It ends the life of what `take` gave.
    void release_memory() {
        taken_.clear();
        core::release_if_empty(waiting_, taken_);
    }

private:
    template <class Letter>
    void put(Letter l) {
        waiting_.emplace_back(std::move(l));
        if (waiting_.size() == 1) wake_(node_);
    }

    void (*wake_)(void*);
    void* node_;
    std::vector<letter> waiting_;
    std::vector<letter> taken_;
    bool has_timer_expired_ = false;
};

/// The kinds of quorum system that a configuration decides by, for handshakes: one, or two during a
/// change.
template <class Quorum>
std::vector<std::string> quorum_kinds(membership::configuration<Quorum> const& c) {
    std::vector<std::string> kinds{kind_of(c.current.quorum)};
    if (c.target) kinds.push_back(kind_of(c.target->quorum));
    return kinds;
}

/// The longest pause between two attempts to dial a peer, if the options of the transport say it.
template <class Options>
duration redial_pause_max(Options const& o) {
    if constexpr (requires { duration{o.backoff_max}; })
        return clocks::capped(duration{o.backoff_max});
    else return {};
}

/// The transport endpoint of one node, and the nodes that it dials (dial_list.hpp). Used on the
/// node's strand.
template <class Transport, class Strand>
class network {
public:
    using endpoint_type = typename Transport::template endpoint<Strand, mail>;

    explicit network(mail& receiver) : receiver_{receiver} {}

    failure listen(Strand const& strand, typename Transport::options const& options,
                   local_identity const& self, std::map<node_id, std::string> hints) {
        peers_.begin(self.self.id, std::move(hints));
        addresses_.introduce(self);
        cluster_ = self.cluster;
        endpoint_.emplace(strand, options, receiver_);
        return endpoint_->listen(self);
    }
    bool is_open() const { return endpoint_.has_value(); }

    // Before the node listens it sends nothing: `send` gives false.

    bool send(parcel&& p) {
        report_disk(p.message, disk_level_, is_damaged_ ? damage_mark : snapshot_bytes_max_);
        return endpoint_ && endpoint_->send(std::move(p));
    }
    /// From now on, replies to heartbeats tell the leader if this level is full.
    void set_disk_level(disk_level level) { disk_level_ = level; }
    disk_level own_disk_level() const { return disk_level_; }
    /// Those replies also ask for a snapshot of at most this size, unless it is 0.
    void set_snapshot_bytes_max(std::uint64_t bytes) {
        snapshot_bytes_max_ = bytes == damage_mark ? 0 : bytes;
    }
    /// They report a damaged state machine instead.
    void set_damaged(bool is_damaged) { is_damaged_ = is_damaged; }
    bool is_damaged() const { return is_damaged_; }
    void flush() {
        if (endpoint_) endpoint_->flush();
    }
    std::string local_address() {
        return endpoint_ ? std::string{endpoint_->local_address()} : std::string{};
    }

    // Which nodes it dials. Precondition of the calls that reach the endpoint: it listens.

    void bind_cluster(cluster_id c) {
        assert(is_open());
        endpoint_->bind_cluster(c);
        peers_.bind_cluster(c);
        settle();
        cluster_ = c;
    }
    /// Keeps the message that names this node's cluster, until this node belongs to it.
    void keep(parcel&& p) { kept_.get_or_make() = std::move(p); }
    /// That message. If this node still dials the sender, the answer may be lost, which would often
    /// cost the new cluster an election timeout. So the message comes once more, as a letter, when
    /// the sender is reached: a network may repeat messages anyway.
    parcel take_kept() {
        auto p = kept_ ? *kept_ : parcel{};
        if (reaches(p.message.from)) kept_.reset();
        return p;
    }
    /// The group rests, so nobody waits for that answer. Repeating the message would only wake it.
    void drop_kept() { kept_.reset(); }
    /// Dials a member of the list that bootstrap was given.
    void dial(node_id id, std::string const& address) {
        peers_.list(id, address);
        settle();
    }
    /// Ends all connections with this node, and looks up and dials its address again.
    void redial(node_id id) {
        endpoint_->disconnect(id);
        peers_.hang_up(id);
        settle();
    }
    /// Another configuration is the newest one now.
    template <class Quorum>
    void follow(membership::configuration<Quorum> const& c, log_id at) {
        peers_.follow(c, at);
        addresses_.follow(c);
        settle();
    }
    /// Later handshakes say this of the node.
    void introduce(local_identity const& self) {
        assert(is_open());
        addresses_.introduce(self);
        endpoint_->introduce(self);
    }
    /// Asks who answers there as node `id`, beside any connection. The receiver gets the answer.
    void ask(node_id id, std::string const& address) {
        assert(is_open());
        endpoint_->ask(id, address);
    }
    /// Gives what is worth telling of that; mostly empty.
    std::string meet(peer_identity const& peer) {
        auto text = peers_.meet(peer);
        addresses_.meet(peer);
        settle();
        repeat_kept();
        return text;
    }
    void on_lost(node_id id, bool dialled) {
        peers_.lose(id, dialled);
        settle();
    }
    /// A connection with node `id` failed. Gives what is worth telling of that; empty if nothing
    /// is.
    std::string news_of(node_id id, failure const& why, instant now) {
        return peers_.news_of(id, why, now);
    }
    /// The store that answered last where this node dials `id`.
    std::optional<incarnation> store_of(node_id id) const { return peers_.store_of(id); }

    /// The time to this very store and back, if it is reached and the transport measures the time.
    std::optional<duration> round_trip([[maybe_unused]] member_id who) {
        if constexpr (requires { endpoint_->round_trip(who.id); })
            if (reaches(who)) return endpoint_->round_trip(who.id);
        return std::nullopt;
    }

    std::optional<std::uint32_t> level_of(member_id who) const { return peers_.level_of(who); }
    /// Where clients and tools reach this node and its peers.
    address_book& addresses() { return addresses_; }
    /// None as long as this node belongs to none.
    cluster_id cluster() const { return cluster_; }

    /// Does this very store answer where this node dials it? Then a message can be sent to it.
    bool reaches(member_id who) const { return peers_.store_of(who.id) == who.store; }
    /// The members that do not answer where this node dials them.
    template <class Raft>
    places_text silent_members(Raft const& raft) const {
        places_text out;
        if (auto const* c = raft.configuration())
            c->for_each_member([&](membership::member const& m) {
                if (m.who != raft.self() && !reaches(m.who)) out.add(m.who.id, m.address);
            });
        return out;
    }
    /// The IDs of the `silent_members`.
    template <class Raft>
    std::vector<node_id> missing_links(Raft const& raft) const {
        std::vector<node_id> ids;
        if (auto const* c = raft.configuration())
            c->for_each_member([&](membership::member const& m) {
                if (m.who != raft.self() && !reaches(m.who)) ids.push_back(m.who.id);
            });
        return ids;
    }
    /// Not for a node that can rest, whose host watches the links.
    link_reports& reported_links() { return reported_links_.get_or_make(); }

    /// Valid until the endpoint is made or destroyed.
    host_link<Transport, endpoint_type> host() { return {endpoint_ ? &*endpoint_ : nullptr}; }

    void close() {
        host().set_awake(false);
        if (endpoint_) endpoint_->close();
    }
    void reset() { endpoint_.reset(); }
    void release_memory() { addresses_.release_memory(); }

private:
    void settle() {
        assert(endpoint_);
        peers_.settle(*endpoint_);
    }
    void repeat_kept() {
        if (!cluster_ || !kept_ || !reaches(kept_->message.from)) return;
        receiver_.on_parcel(std::move(*kept_), cluster_);
        kept_.reset();
    }

    mail& receiver_;
    std::optional<endpoint_type> endpoint_;
    dial_list peers_;
    address_book addresses_;
    cluster_id cluster_;  // none as long as this node is bound to none
    core::on_demand<parcel> kept_;
    core::on_demand<link_reports> reported_links_;
    disk_level disk_level_ = disk_level::ample;
    bool is_damaged_ = false;
    std::uint64_t snapshot_bytes_max_ = 0;
};

}  // namespace quorate::inline v1::driver

#endif
