// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_LONE_HOST_HPP
#define QUORATE_TEST_SUPPORT_LONE_HOST_HPP

#include <boost/asio/io_context.hpp>
#include <boost/asio/strand.hpp>
#include <cstdint>
#include <functional>
#include <quorate/clocks/manual.hpp>
#include <quorate/hosting/links.hpp>
#include <quorate/transports/shared.hpp>
#include <set>
#include <string>
#include <support/other_hosts.hpp>
#include <utility>
#include <variant>
#include <vector>

/// The links of host 1 with a manual clock. The test plays the network and all other hosts.
namespace hosting_test {

/// What the host has told its endpoint, and the endpoint's receiver.
struct wire_ends {
    lines calls;  ///< of `connect`, `disconnect` and `ask`
    std::vector<parcel> queued;
    std::vector<parcel> flushed;

    std::function<void(parcel&&, cluster_id)> on_parcel;
    std::function<void(peer_identity const&)> on_peer;
    std::function<void(node_id, bool)> on_lost;
    std::function<void(node_id)> on_down;
    std::function<void(node_id, peer_identity const&, failure const&)> on_answer;
    std::function<void(certificate_status const&)> on_certificate;
};

struct scripted_transport {
    struct options {
        wire_ends* ends = nullptr;
    };

    template <class Executor, class Receiver>
    class endpoint {
    public:
        endpoint(Executor const&, options const& o, Receiver& r) : w_{*o.ends} {
            w_.on_parcel = std::bind_front(&Receiver::on_parcel, &r);
            w_.on_peer = std::bind_front(&Receiver::on_peer, &r);
            w_.on_lost = std::bind_front(&Receiver::on_lost, &r);
            w_.on_down = std::bind_front(&Receiver::on_down, &r);
            w_.on_answer = std::bind_front(&Receiver::on_answer, &r);
            w_.on_certificate = std::bind_front(&Receiver::on_certificate, &r);
        }
        failure listen(local_identity const&) { return {}; }
        void connect(node_id id, std::string const& at) { note("connect", id, " " + at); }
        void disconnect(node_id id) { note("disconnect", id, ""); }
        void ask(node_id id, std::string const& at) { note("ask", id, " " + at); }
        bool send(parcel&& p) {
            w_.queued.push_back(std::move(p));
            return true;
        }
        void flush() {
            for (auto& p : w_.queued) w_.flushed.push_back(std::move(p));
            w_.queued.clear();
        }
        std::string local_address() const { return address_of(1); }

    private:
        void note(std::string const& call, node_id id, std::string const& rest) {
            w_.calls.push_back(call + " " + std::to_string(id.value) + rest);
        }

        wire_ends& w_;
    };
};

struct lone_policies {
    using executor = boost::asio::io_context::executor_type;
    using transport = scripted_transport;
    using clock = quorate::clocks::manual;
};
using lone_links = hosting::links<lone_policies>;

/// Heartbeat interval 100 ms, election timeout 1 s.
struct lone_host {
    boost::asio::io_context context;
    quorate::clocks::manual clock;
    wire_ends wire;
    lone_links::pointer links;
    std::set<std::uint64_t> pulsing;  ///< the hosts that send pulses while time passes

    explicit lone_host(lone_links::settings s = {}, hosting::link_listener listener = {}) {
        s.transport.ends = &wire;
        s.clock = clock;
        auto const executor = context.get_executor();
        links = lone_links::make(executor, boost::asio::make_strand(executor), std::move(s));
        links->open(host_identity(1), std::move(listener));
        run();
    }
    lone_host(lone_host const&) = delete;
    lone_host& operator=(lone_host const&) = delete;
    ~lone_host() {
        links->close();
        links->release();
    }

    void run() {
        context.restart();
        context.poll();
    }
    /// Each tick comes on time.
    void pass(duration time) {
        for (auto const end = clock.now() + time; clock.now() < end; run()) {
            for (auto const id : pulsing) pulse_from(id);
            auto const next = clock.next_deadline();
            clock.advance_to(next < end ? next : end);
        }
    }
    void receive(parcel p) { wire.on_parcel(std::move(p), host_identity(1).cluster); }
    void receive(std::uint64_t from, hosting::introduction const& i) {
        receive(to_parcel(host_identity(from).self, host_identity(1).self, i));
    }
    void pulse_from(std::uint64_t id) {
        receive({{host_identity(id).self, {}, {}, {}, messages::heartbeat{}}, {}, {}});
    }
    void bring_up(std::uint64_t id) {
        wire.on_peer(dialled_host(id));
        pulse_from(id);
        pulsing.insert(id);
        run();
    }
    bool is_up(std::uint64_t id) const { return links->table().find({id})->is_up(); }

    lines calls() { return std::exchange(wire.calls, {}); }
    /// The introductions that have left since the last call, as "hello 7 to 2".
    lines said() {
        lines all;
        for (auto const& p : std::exchange(wire.flushed, {}))
            if (auto const i = p.group == 0 ? hosting::to_introduction(p) : std::nullopt)
                all.push_back(to_line(p.message.to.id, *i));
        return all;
    }
};

/// A node of host 1, reduced to its endpoint and a list of what it has heard.
struct lone_replica {
    lone_host& host;
    std::uint64_t group;
    lines events;
    std::uint64_t parcels = 0;
    std::function<void()> after_event;
    transports::shared<lone_links>::endpoint<int, lone_replica> end;
    failure listened;

    lone_replica(lone_host& h, std::uint64_t number, std::uint64_t id = 1)
        : host{h},
          group{number},
          end{0, {h.links, {number}}, *this},
          listened{end.listen(replica_identity(id))} {}

    /// Begins a session with that host's replica, and forgets what was said on the way.
    void meet(std::uint64_t id) {
        end.connect({id}, address_of(id));
        host.bring_up(id);
        host.receive(id, reply_of(replica_identity(id), group));
        host.run();
        events.clear();
        host.calls();
        host.said();
    }
    lines heard() { return std::exchange(events, {}); }

    void on_parcel(parcel&& p, cluster_id) {
        ++parcels;
        if (!std::holds_alternative<messages::heartbeat>(p.message.body))
            note("parcel", p.message.from.id);
    }
    void on_peer(peer_identity const& peer) { note("peer", peer.who.id); }
    void on_lost(node_id id, bool dialled) { note(dialled ? "lost dialled" : "lost", id); }
    void on_down(node_id id) { note("down", id); }
    void on_refused(node_id id, failure const&) { note("refused", id); }
    void on_answer(node_id id, peer_identity const& peer, failure const& why) {
        note((why ? "no at " : "yes at ") + peer.answered_at, id);
    }
    void on_certificate(certificate_status const& own) {
        events.emplace_back(own.is_expired ? "expired" : "valid");
    }
    void on_timer() { events.emplace_back("timer"); }
    void on_link_has_room() { events.emplace_back("link has room"); }
    void on_disk_recovered() { events.emplace_back("disk recovered"); }
    void note(std::string const& what, node_id id) {
        events.push_back(what + " " + std::to_string(id.value));
        if (after_event) after_event();
    }
};

}  // namespace hosting_test

#endif
