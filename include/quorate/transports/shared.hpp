// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_SHARED_HPP
#define QUORATE_TRANSPORTS_SHARED_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/machines/detail/time/contact_clock.hpp>
#include <quorate/space.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::transports {

/// The transport of one group of a host: all groups share the host's port and its connections
/// (hosting/links.hpp). A node with this transport runs on the host's strand, and rests while it is
/// idle. The host's own replicas use it. A node with a log of its own gets the options from
/// `host::transport_for`, and must be constructed before that host is destroyed.
template <class Links>
struct shared {
    static constexpr bool watches_peers = true;

    struct options {
        boost::intrusive_ptr<Links> links{};
        group_id group{};

        /// Precondition: `links` is not null.
        auto const& shared_strand() const { return links->strand(); }
    };

    template <class Executor, class Receiver>
    class endpoint;
};

template <class Links>
template <class Executor, class Receiver>
class shared<Links>::endpoint {
public:
    endpoint(Executor const&, options const& o, Receiver& receiver)
        : links_{o.links}, group_{o.group}, receiver_{receiver} {}
    endpoint(endpoint const&) = delete;
    endpoint& operator=(endpoint const&) = delete;
    ~endpoint() { close(); }

    /// Errors: not_running (the host is not open), option_invalid (the id is not the host's, or the
    /// group is reserved), address_in_use (the host has another node of this group).
    failure listen(local_identity const& self) {
        auto [port, bad] = links_->attach(group_, self, receiver_);
        port_ = port;
        return bad;
    }
    void bind_cluster(cluster_id c) {
        if (port_) links_->bind_cluster(*port_, c);
    }
    void introduce(local_identity const& self) {
        if (port_) links_->introduce(*port_, self);
    }
    void connect(node_id id, std::string const& address) {
        if (port_) links_->connect(*port_, id, address);
    }
    void disconnect(node_id id) {
        if (port_) links_->disconnect(*port_, id);
    }
    void ask(node_id id, std::string const& address) {
        if (port_) links_->ask(*port_, id, address);
    }
    bool send(parcel&& p) { return port_ && links_->send(*port_, std::move(p)); }
    void flush() {
        if (port_) links_->flush();
    }
    void close() {
        if (port_) links_->detach(*std::exchange(port_, nullptr));
    }
    std::string local_address() const { return links_->local_address(); }

    bool set_timer(instant at) { return port_ && links_->set_timer(*port_, at); }
    void set_awake(bool is_awake) {
        if (port_) links_->set_awake(*port_, is_awake);
    }
    bool may_wake() { return links_->may_wake() || links_->catalog().is_exempt(group_); }
    bool may_linger() const { return links_->may_linger(); }
    duration distance_to(node_id id) const { return links_->distance_to(id); }
    bool take_urgent_turn(bool is_stamp) { return links_->take_urgent_turn(is_stamp); }
    instant take_retry_time() { return links_->take_retry_time(); }
    timing::contact_clock pulses_of(node_id id) const { return links_->pulses_of(id); }
    void set_pending_writes(std::uint32_t count) {
        if (port_) links_->set_pending_writes(*port_, count);
    }
    void set_exposed(bool is_exposed) {
        if (port_) links_->set_exposed(*port_, is_exposed);
    }
    bool may_write() { return !port_ || links_->may_write(*port_); }
    /// A full host does not stop its groups by itself; `disk_level_of` reports it.
    static bool has_full_member() { return false; }
    disk_level disk_level_of(node_id id) {
        return port_ ? links_->disk_level_of(*port_, id) : disk_level::ample;
    }
    bool has_slow_disk(node_id id) { return port_ && links_->has_slow_disk(*port_, id); }
    bool is_snapshot_queued(node_id to) { return port_ && links_->is_snapshot_queued(*port_, to); }
    void on_writes_begun(std::size_t count) {
        if (port_) links_->on_writes_begun(*port_, count);
    }
    std::uint64_t take_room(node_id to) { return port_ ? links_->take_room(*port_, to) : 0; }
    void on_entries_sent(node_id to, std::uint64_t bytes) {
        if (port_) links_->on_entries_sent(*port_, to, bytes);
    }
    template <class F>
    void settle_entries(F in_flight) {
        if (port_) links_->settle_entries(*port_, in_flight);
    }
    void pass_turn() {
        if (port_) links_->pass_turn(group_);
    }

private:
    boost::intrusive_ptr<Links> links_;
    group_id group_;
    Receiver& receiver_;
    typename Links::port* port_ = nullptr;  ///< from `listen` until `close`
};

}  // namespace quorate::inline v1::transports

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
