// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_NETWORK_HPP
#define QUORATE_SIM_DETAIL_NETWORK_HPP

#include <algorithm>
#include <array>
#include <cassert>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <map>
#include <optional>
#include <quorate/quorum_system.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/oracles.hpp>
#include <quorate/sim/detail/witness_laws.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/frame.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <quorate/transports/detail/outbox.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace quorate::inline v1::sim {

/// A frame in flight: a parcel in the production encoding.
struct packet {
    transports::frame_head head;
    std::uint8_t kind;
    bool bulk;
    bool is_chunk;
    std::uint64_t group;
    shared_bytes beside;

    /// `endpoint`: the group of the sending endpoint, which is 0 or `any_group`.
    explicit packet(parcel const& p, std::uint64_t endpoint = 0)
        : kind{transports::message_kind(p.message)},
          bulk{transports::is_bulk(endpoint, p)},
          is_chunk{std::holds_alternative<messages::chunk_reply>(p.message.body)},
          group{endpoint == transports::any_group ? p.group : 0},
          beside{shared_bytes::allocate(transports::beside_size(p))} {
        transports::encode_head(head, group, p);
        auto* to = beside.mutable_data();
        auto const put = [&](bytes_view v) {
            if (v.empty()) return;
            std::memcpy(to, v.data(), v.size());
            to += v.size();
        };
        for (auto const& run : p.entries) put(run.bytes.view());
        put(p.body.view());
    }
    /// None if it does not decode.
    std::optional<parcel> open() && {
        return transports::to_parcel(
            {kind, head.view().subspan(transports::frame_header_size), std::move(beside), group});
    }
};

/// The nodes of a simulation have the ids 1 to this.
inline constexpr std::size_t nodes_max = 9;

struct network_faults {
    duration delay_least = std::chrono::microseconds{200};
    duration delay_most = std::chrono::milliseconds{2};
    std::uint32_t loss = 0;       ///< of 1000 messages so many are lost,
    std::uint32_t duplicate = 0;  ///< so many arrive twice,
    std::uint32_t straggle = 0;   ///< and so many arrive late and out of order
    duration straggle_most = std::chrono::milliseconds{300};
    std::uint32_t bytes_per_ms = 0;  ///< of bulk parcels on one link; 0: without a bound
    /// If not 0, chunks of snapshots have their own connection, with this rate.
    std::uint32_t chunk_bytes_per_ms = 0;
};

/// What happens to the chunks of snapshots that one node receives.
struct chunk_faults {
    std::uint32_t bytes_per_ms = 0;  ///< if not 0, it replaces `network_faults::chunk_bytes_per_ms`
    std::uint32_t lost_from = ~std::uint32_t{0};  ///< all chunks from this number on are lost
};

struct network_counts {
    std::uint64_t sent = 0;
    std::uint64_t lost = 0;
    std::uint64_t duplicated = 0;
    std::uint64_t straggled = 0;
    std::uint64_t refused = 0;
    std::uint64_t connections = 0;
};

/// What connects the nodes. Connections are dialled, judged by the production handshake, and break.
/// Each connection consists of two directed links that lose, delay, duplicate and reorder. Parcels
/// travel in the production encoding.
class network {
public:
    /// How the network reaches an endpoint, whatever its type.
    struct hooks {
        void (*on_parcel)(void*, parcel&&, cluster_id);
        void (*on_peer)(void*, peer_identity const&);
        void (*on_lost)(void*, node_id, bool dialled);
        void (*on_down)(void*, node_id);
        void (*on_refused)(void*, node_id, failure const&);
        void (*on_answer)(void*, node_id, peer_identity const&, failure const&);
        void (*on_certificate)(void*, bool is_expired);
        void (*on_asked)(void*, peer_identity const&) = nullptr;
    };

    network_faults faults;

    network(world& w, witness& oracle) : world_{w}, oracle_{oracle}, dice_{w.dice().split()} {}

    static std::string address_of(std::size_t node) { return "n" + std::to_string(node) + ":1"; }

    network_counts const& counts() const { return counts_; }
    chunk_faults& chunks_to(std::size_t node) { return chunks_to_[node]; }
    bool connected(std::size_t a, std::size_t b) const { return at(a, b).up; }

    /// Messages from `from` to `to` vanish, and neither node can dial the other. A link that is cut
    /// more than once heals when all of its cuts have healed.
    void cut(std::size_t from, std::size_t to) { ++at(from, to).cuts; }
    void heal(std::size_t from, std::size_t to) {
        if (is_cut(from, to)) --at(from, to).cuts;
    }
    /// All links are as new.
    void calm() {
        faults = {};
        chunks_to_ = {};
        calm(slot_set::first(nodes_max));
        calm_ = {};
    }
    /// The links between these nodes are as new, and `faults` do not touch them from now on. Node n
    /// is slot n - 1.
    void calm(slot_set among) {
        calm_ = among;
        for (std::size_t a = 1; a <= nodes_max; ++a)
            for (std::size_t b = 1; b <= nodes_max; ++b)
                if (is_calm(a, b)) at(a, b).calm();
        for (std::size_t n = 1; n <= nodes_max; ++n)
            if (among.contains(n - 1) && is_expired(n)) expire(n, world_.now());
    }
    bool is_cut(std::size_t from, std::size_t to) const { return at(from, to).cuts != 0; }
    /// What is sent from now on stays in the link until `until`, and then arrives in order.
    void stall(std::size_t from, std::size_t to, instant until) {
        at(from, to).stalled_until = until;
    }
    /// Breaks the connection of two nodes; they may dial again.
    void disconnect(std::size_t a, std::size_t b) {
        if (!break_link(a, b)) return;
        tell_lost(a, b);
        tell_lost(b, a);
    }
    /// Breaks the connection of two nodes. A name server is slow to find them for each other, so no
    /// dial succeeds before `until`. They connect to all others as ever (Z69).
    void look_up(std::size_t a, std::size_t b, instant until) {
        at(a, b).found_at = at(b, a).found_at = until;
        disconnect(a, b);
    }
    /// Resets the connection of two nodes, and refuses their dials until `until`, as a firewall or
    /// a restarting proxy does. To each of them, the other one looks dead.
    void reject(std::size_t a, std::size_t b, instant until) {
        at(a, b).rejects_until = at(b, a).rejects_until = until;
        disconnect(a, b);
    }
    /// Until `renewed`, the certificate of that node is of no use. Its connections stay, and it
    /// makes no new one (rule: certificates-name-nodes).
    void expire(std::size_t node, instant renewed) {
        renewed_[node] = renewed;
        tell_expiry(node);
        world_.at(renewed, nullptr, [this, node] { tell_expiry(node); });
    }
    /// The host of that node lost power. It resets no connection and refuses no dial, so its peers
    /// notice only when their connections time out, or when the node is back.
    void power_lost(std::size_t node) {
        ports_[node] = {};
        auto const noticed = dark_until_[node] = world_.now() + stall_timeout;
        world_.at(noticed, nullptr, [this, node, noticed] {
            if (dark_until_[node] == noticed) disconnect_all(node);
        });
    }
    /// The process of that node died. Its host resets the connections, if it has power.
    void process_ended(std::size_t node) {
        ports_[node] = {};
        if (has_power(node)) disconnect_all(node);
    }

    /// These oracles judge what hosts send in that group.
    void watch(group_id group, witness& oracle) { groups_[group.value] = {&oracle}; }
    /// How many messages the replicas of a watched group have sent.
    std::uint64_t sent_in(group_id group) const { return groups_.at(group.value).sent; }

    // What endpoints call.
    /// A host's replica hands over a parcel. It is judged now, because it leaves only after other
    /// batches, which may change the replica's log.
    void judge(std::size_t node, parcel const& p) {
        auto const at = groups_.find(p.group);
        if (at == groups_.end()) return;
        ++at->second.sent;
        at->second.oracle->on_send(node, p.message);
    }
    void attach(process& owner, void* endpoint, hooks const& how, std::uint64_t group = 0) {
        if (!has_power(owner.node)) disconnect_all(owner.node);
        dark_until_[owner.node] = {};
        auto& p = ports_[owner.node];
        p = {};
        p.owner = &owner;
        p.endpoint = endpoint;
        p.how = &how;
        p.group = group;
    }
    void listen(std::size_t node, local_identity const& self) {
        ports_[node].self = self;
        if (ports_[node].group != 0 || self.announced.autopilot)
            ports_[node].self.address = address_of(node);
        ports_[node].listening = true;
        if (is_expired(node)) tell_expiry(node);
    }
    void bind_cluster(std::size_t node, cluster_id c) { ports_[node].self.cluster = c; }
    void introduce(std::size_t node, local_identity const& who) {
        transports::reintroduce(ports_[node].self, who);
    }
    /// An autopilot repeats its questions, and gets no answer or error while the link is stalled.
    void ask(std::size_t node, node_id id, std::string const& address) {
        bool const is_stalled = world_.now() < at(node, node_at(address)).stalled_until;
        if (is_stalled && ports_[node].self.announced.autopilot) return;
        world_.after(faults.delay_most, ports_[node].owner,
                     [this, node, id, address, endpoint = ports_[node].endpoint] {
                         if (ports_[node].endpoint == endpoint) answer(node, id, address);
                     });
    }
    void connect(std::size_t node, node_id to, std::string const& address) {
        auto const target = node_at(address);
        if (to.value == 0 || to.value > nodes_max || to.value == node) return;
        if (std::exchange(ports_[node].wants[to.value], target) != target)
            ports_[node].answered[to.value] = false;
        dial_later(node, to, dice_.between(faults.delay_least, faults.delay_most));
    }
    void forget(std::size_t node, node_id to) {
        if (to.value > nodes_max) return;
        ports_[node].wants[to.value] = 0;
        if (break_link(node, to.value)) tell_lost(to.value, node);
    }
    bool send(std::size_t node, parcel&& p) {
        auto const to = p.message.to.id.value;
        if (to == 0 || to > nodes_max || !at(node, to).up) return false;
        if (ports_[node].group == 0 && !ports_[node].owner->is_foreign)
            oracle_.on_send(node, p.message);
        // Hosts introduce their replicas in parcels that have a body, and belong to no group.
        bool const is_from_replica = ports_[node].group == 0 || p.group != 0;
        if (is_from_replica && is_witness(p.message.to.store) && carries_data(p))
            oracle_.fail_at(node, "O30: sends a command or state to witness " + std::to_string(to));
        ++counts_.sent;
        auto const c = ports_[node].self.cluster;
        auto const& f = faults_of(node, to);
        auto const* const chunk = std::get_if<messages::chunk_reply>(&p.message.body);
        bool const is_blocked = chunk && chunks_to_[to].lost_from <= chunk->number;
        if (is_cut(node, to) || is_blocked || dice_.chance(f.loss, 1000)) {
            ++counts_.lost;
            return true;  // as with TCP, the sender does not learn it
        }
        bool const twice = dice_.chance(f.duplicate, 1000);
        packet packed{p, ports_[node].group};
        if (twice) {
            ++counts_.duplicated;
            carry(node, to, packet{packed}, c);
        }
        carry(node, to, std::move(packed), c);
        return true;
    }
    /// Somebody who is bound to another cluster, or to none, introduces itself to `to` as node
    /// `as`, and repeats what was sent to `to` last, as if it had happened later. False if there is
    /// nothing to repeat. A transport refuses another cluster's handshake; a node must not rely on
    /// that (rule: bound-by-name). A node that is not bound yet hears from no other cluster: it
    /// would rightly join it.
    bool intrude(std::size_t to, std::size_t as, random dice) {
        auto& dest = ports_[to];
        if (!dest.alive() || !dest.last_heard) return false;
        cluster_id const cluster{dice.below(dest.self.cluster ? 2 : 1), 0};
        local_identity claimed = ports_[as].self;
        claimed.cluster = {};
        claimed.address = address_of(1 + dice.below(nodes_max));
        claimed.configuration = {{1'000'000}, {1'000'000}};
        if (as != to && claimed.self)
            dest.how->on_peer(dest.endpoint, transports::to_peer(claimed, ""));
        auto p = packet{*dest.last_heard}.open();
        p->message.to = dest.self.self;
        p->message.term.value += dice.below(3);
        if (auto* beat = std::get_if<messages::heartbeat>(&p->message.body))
            beat->commit.value += dice.below(100);
        if (auto* ack = std::get_if<messages::append_reply>(&p->message.body))
            ack->matched.value += dice.below(100);
        dest.how->on_parcel(dest.endpoint, std::move(*p), cluster);
        return true;
    }
    void detach(std::size_t node, void const* endpoint) {
        if (ports_[node].endpoint == endpoint) process_ended(node);
    }

private:
    /// A connection to a host without power breaks after this time.
    static constexpr duration stall_timeout = std::chrono::seconds{1};

    struct port {
        process* owner = nullptr;
        void* endpoint = nullptr;
        hooks const* how = nullptr;
        std::uint64_t group = 0;  ///< `any_group` for a host
        bool listening = false;
        local_identity self;
        /// By id: the node to which the dialled address leads; 0 is no node.
        std::array<std::size_t, nodes_max + 1> wants{};
        std::array<bool, nodes_max + 1> dialling{};  ///< an attempt is scheduled
        /// Whether it was told which node answers at that address.
        std::array<bool, nodes_max + 1> answered{};
        std::optional<packet> last_heard{};  ///< for strangers to repeat
        bool alive() const { return owner && !owner->dead && listening; }
    };
    struct watched_group {
        witness* oracle = nullptr;
        std::uint64_t sent = 0;
    };
    struct link {
        bool up = false;  ///< a connection exists; the same in both directions
        std::uint32_t cuts = 0;
        /// Of control parcels, and of bulk ones, which they pass (transports/detail/outbox.hpp).
        /// The third is of chunks, if they have their own connection.
        std::array<instant, 3> last_arrival{};
        instant stalled_until{};
        instant found_at{};  ///< when the look-up of the other one's name ends
        instant rejects_until{};

        void calm() {
            cuts = 0;
            stalled_until = found_at = rejects_until = last_arrival[2] = {};
        }
    };

    bool has_power(std::size_t node) const { return dark_until_[node] == instant{}; }
    void disconnect_all(std::size_t node) {
        for (std::size_t peer = 1; peer <= nodes_max; ++peer) disconnect(node, peer);
    }

    bool is_calm(std::size_t a, std::size_t b) const {
        return calm_.contains(a - 1) && calm_.contains(b - 1);
    }
    network_faults const& faults_of(std::size_t from, std::size_t to) const {
        static constexpr network_faults none;
        return is_calm(from, to) ? none : faults;
    }
    bool is_expired(std::size_t node) const { return world_.now() < renewed_[node]; }
    void tell_expiry(std::size_t node) {
        auto& p = ports_[node];
        if (p.alive()) p.how->on_certificate(p.endpoint, is_expired(node));
    }
    link& at(std::size_t from, std::size_t to) { return links_[from][to]; }
    link const& at(std::size_t from, std::size_t to) const { return links_[from][to]; }

    static std::size_t node_at(std::string_view address) {
        std::size_t node = 0;
        if (address.starts_with('n'))
            std::from_chars(address.data() + 1, address.data() + address.size(), node);
        return node <= nodes_max ? node : 0;
    }

    void carry(std::size_t from, std::size_t to, packet&& p, cluster_id c) {
        auto const& f = faults_of(from, to);
        auto& l = at(from, to);
        // A witness is on the fastest link, where it would get ahead of the servers most easily.
        bool const is_near =
            is_witness(ports_[from].self.self.store) || is_witness(ports_[to].self.self.store);
        auto const delay = is_near ? f.delay_least / 2 : dice_.between(f.delay_least, f.delay_most);
        auto when = std::max(world_.now() + delay, l.stalled_until);
        std::size_t lane = p.bulk ? 1 : 0;
        auto const own_rate = chunks_to_[to].bytes_per_ms;
        auto const chunk_rate = own_rate != 0 ? own_rate : f.chunk_bytes_per_ms;
        if (p.is_chunk && chunk_rate != 0) lane = 2;
        auto const rate = std::array{0U, f.bytes_per_ms, chunk_rate}[lane];
        auto& last = l.last_arrival[lane];
        when = std::max(when, last);
        if (rate != 0 && !is_near)
            when += std::chrono::milliseconds{1} * (p.head.size + p.beside.size()) / rate;
        last = when;
        // Later ones overtake it, but it overtakes nobody. Otherwise a question would pass a second
        // of queue, and its answer would make the leader send once more what is still in the queue.
        if (dice_.chance(f.straggle, 1000)) {
            ++counts_.straggled;
            when += dice_.between(duration{0}, f.straggle_most);
        }
        world_.at(when, nullptr, [this, from, to, c, packed = std::move(p)]() mutable {
            arrive(from, to, std::move(packed), c);
        });
    }
    void arrive(std::size_t from, std::size_t to, packet&& packed, cluster_id c) {
        auto& dest = ports_[to];
        if (!dest.alive() || !at(from, to).up || is_cut(from, to)) {
            ++counts_.lost;
            return;
        }
        dest.last_heard = packed;
        auto p = std::move(packed).open();
        if (!p)
            return oracle_.fail("codec: a message from node " + std::to_string(from) +
                                " cannot be decoded");
        world_.fold((from << 16U) ^ (to << 8U) ^ packed.kind ^ (p->message.term.value << 24U));
        dest.how->on_parcel(dest.endpoint, std::move(*p), c);
    }

    bool break_link(std::size_t a, std::size_t b) {
        ports_[a].answered[b] = ports_[b].answered[a] = false;
        at(b, a).up = false;
        return std::exchange(at(a, b).up, false);
    }
    void tell_lost(std::size_t node, std::size_t peer) {
        auto& p = ports_[node];
        if (!p.alive()) return;
        auto const delay = dice_.between(faults.delay_least, faults.delay_most);
        world_.after(delay, p.owner, [this, node, peer, endpoint = p.endpoint] {
            auto& self = ports_[node];
            if (self.endpoint != endpoint) return;
            // One connection stands for the two of TCP, which end in either order.
            bool const dialled_first = dice_.chance(1, 2);
            self.how->on_lost(endpoint, node_id{peer}, dialled_first);
            self.how->on_lost(endpoint, node_id{peer}, !dialled_first);
            self.answered[peer] = false;
            if (self.wants[peer] == 0) return;
            dial_later(node, node_id{peer}, dice_.between(faults.delay_least, faults.delay_most));
        });
    }
    duration backoff() {
        return dice_.between(std::chrono::milliseconds{5}, std::chrono::milliseconds{60});
    }

    void dial_later(std::size_t node, node_id to, duration delay) {
        auto& p = ports_[node];
        if (p.dialling[to.value]) return;
        p.dialling[to.value] = true;
        world_.after(delay, p.owner, [this, node, to, endpoint = p.endpoint] {
            auto& self = ports_[node];
            if (self.endpoint != endpoint) return;
            self.dialling[to.value] = false;
            if (self.wants[to.value] == 0) return;
            if (!at(node, to.value).up) dial(node, to);
            else if (!self.answered[to.value]) tell_of(to.value, node);
        });
    }
    /// Tells `to` of the peer `who`. One connection serves both directions: if `to` dials the
    /// address of `who`, then `who` answers there.
    void tell_of(std::size_t who, std::size_t to) {
        auto& p = ports_[to];
        bool const answers = p.wants[who] == who;
        p.answered[who] = answers;
        p.how->on_peer(p.endpoint,
                       transports::to_peer(ports_[who].self, answers ? address_of(who) : ""));
    }
    bool reaches_host(std::size_t node, std::size_t target) const {
        return has_power(target) && !is_cut(node, target) && !is_cut(target, node);
    }
    bool answers(std::size_t node, std::size_t target) const {
        return reaches_host(node, target) && ports_[target].alive() &&
               at(node, target).rejects_until <= world_.now();
    }
    void dial(std::size_t node, node_id to) {
        auto& from = ports_[node];
        auto const target = from.wants[to.value];
        auto& dest = ports_[target];
        bool const arrives =
            reaches_host(node, target) && at(node, target).found_at <= world_.now();
        if (!arrives || !from.alive()) return dial_later(node, to, backoff());
        if (!answers(node, target)) {
            from.how->on_down(from.endpoint, to);
            return dial_later(node, to, backoff());
        }
        if (auto const why = shake_hands(from, dest, to); why) {
            ++counts_.refused;
            from.how->on_refused(from.endpoint, to, why);
            dest.how->on_refused(dest.endpoint, from.self.self.id, why);
            return dial_later(node, to, std::chrono::milliseconds{200});
        }
        ++counts_.connections;
        at(node, target).up = at(target, node).up = true;
        tell_of(target, node);
        tell_of(node, target);
    }
    void answer(std::size_t node, node_id id, std::string const& address) {
        auto const& from = ports_[node];
        auto const target = node_at(address);
        auto const& dest = ports_[target];
        bool const reachable = answers(node, target);
        auto const why = reachable ? shake_hands(from, dest, id, true)
                                   : failure{errc::node_not_found, "no node answers at " + address};
        auto const who = transports::to_peer(reachable ? dest.self : local_identity{}, address);
        from.how->on_answer(from.endpoint, id, who, why);
        if (!why && dest.how->on_asked)
            dest.how->on_asked(dest.endpoint, transports::to_peer(from.self));
    }
    static failure undecodable(std::string const& what) {
        return {errc::frame_corrupt, "the " + what +
                                         " cannot be decoded, although the simulator never "
                                         "corrupts it: report this as a bug in quorate"};
    }
    /// Both hellos are encoded and decoded, as on a socket.
    failure shake_hands(port const& from, port const& dest, node_id to, bool only_asks = false) {
        for (auto const* one : {&from, &dest})
            if (is_expired(one->owner->node))
                return {errc::certificate_invalid, "the certificate of node " +
                                                       std::to_string(one->owner->node) +
                                                       " has expired (a simulated fault)"};
        auto const hello = transports::decode_hello(
            transports::encode(transports::hello{{}, from.group, to, from.self, only_asks}));
        if (!hello) return undecodable("handshake");
        transports::hello_reply reply{transports::judge(dest.self, dest.group, *hello),
                                      {{}, dest.group, {}, dest.self}};
        auto const answer = transports::decode_hello_reply(transports::encode(reply));
        if (!answer) return undecodable("reply to a handshake");
        return transports::judge_reply(from.self, from.group, to, *answer);
    }

    world& world_;
    witness& oracle_;
    std::map<std::uint64_t, watched_group> groups_;
    random dice_;
    slot_set calm_;
    network_counts counts_;
    std::array<port, nodes_max + 1> ports_;
    std::array<chunk_faults, nodes_max + 1> chunks_to_{};
    std::array<instant, nodes_max + 1> renewed_{};  ///< when its last expired certificate was
    /// Of a host without power: when its connections time out. Zero once its node has started.
    std::array<instant, nodes_max + 1> dark_until_{};
    std::array<std::array<link, nodes_max + 1>, nodes_max + 1> links_;
};

}  // namespace quorate::inline v1::sim

#endif
