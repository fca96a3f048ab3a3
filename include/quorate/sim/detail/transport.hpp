// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_TRANSPORT_HPP
#define QUORATE_SIM_DETAIL_TRANSPORT_HPP

#include <boost/asio/post.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <cstdint>
#include <quorate/sim/detail/network.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/transport.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// The transport policy: the endpoint of one process on the simulated network.
struct transport {
    struct options {
        sim::network* net = nullptr;
        process* owner = nullptr;
        std::uint64_t group = 0;                     ///< a host sets `any_group`
        std::uint64_t queue_bytes_max = 64U << 20U;  ///< only sets a host's budget for each link
    };
    template <class Executor, class Receiver>
    class endpoint;
};

template <class Executor, class Receiver>
class transport::endpoint {
public:
    endpoint(Executor const& e, options const& o, Receiver& r)
        : executor_{e}, net_{o.net}, owner_{o.owner}, door_{new door{&r}} {
        if (!owner_->dead) net_->attach(*owner_, this, how, o.group);
    }
    endpoint(endpoint const&) = delete;
    endpoint& operator=(endpoint const&) = delete;
    ~endpoint() { close(); }

    failure listen(local_identity const& self) {
        if (usable()) net_->listen(node(), self);
        return {};
    }
    void introduce(local_identity const& self) {
        if (usable()) net_->introduce(node(), self);
    }
    void ask(node_id id, std::string const& address) {
        if (usable()) net_->ask(node(), id, address);
    }
    void bind_cluster(cluster_id c) {
        if (usable()) net_->bind_cluster(node(), c);
    }
    void connect(node_id id, std::string const& address) {
        if (usable()) net_->connect(node(), id, address);
    }
    void disconnect(node_id id) {
        if (usable()) net_->forget(node(), id);
    }
    bool send(parcel&& p) {
        if (!usable() || gathered_.size() == gathered_max) return false;
        auto const to = p.message.to.id.value;
        if (to == 0 || to > nodes_max || !net_->connected(node(), to)) return false;
        net_->judge(node(), p);
        gathered_.push_back(std::move(p));
        return true;
    }
    void flush() {
        if (usable())
            for (auto& p : gathered_) net_->send(node(), std::move(p));
        gathered_.clear();
    }
    void close() {
        if (usable()) net_->detach(node(), this);
        gathered_.clear();
        door_->receiver = nullptr;
    }
    std::string local_address() const { return network::address_of(owner_->node); }

private:
    static constexpr std::size_t gathered_max = 4096;

    /// A call to the receiver is posted, and the endpoint may be closed meanwhile. Then the call
    /// must not be made: the receiver may be gone.
    struct door : boost::intrusive_ref_counter<door, boost::thread_unsafe_counter> {
        explicit door(Receiver* r) : receiver{r} {}
        Receiver* receiver;
    };

    bool usable() const { return !owner_->dead && door_->receiver; }
    std::size_t node() const { return owner_->node; }

    template <class Call>
    static void tell(void* self, Call&& call) {
        auto* const e = static_cast<endpoint*>(self);
        boost::asio::post(e->executor_, [d = e->door_, c = std::forward<Call>(call)]() mutable {
            if (d->receiver) c(*d->receiver);
        });
    }
    static constexpr network::hooks how{
        [](void* self, parcel&& p, cluster_id c) {
            tell(self,
                 [q = std::move(p), c](Receiver& r) mutable { r.on_parcel(std::move(q), c); });
        },
        [](void* self, peer_identity const& who) {
            tell(self, [who](Receiver& r) { r.on_peer(who); });
        },
        [](void* self, node_id id, bool dialled) {
            tell(self, [id, dialled](Receiver& r) { r.on_lost(id, dialled); });
        },
        [](void* self, node_id id) {
            tell(self, [id](Receiver& r) { transports::report_down(r, id); });
        },
        [](void* self, node_id id, failure const& why) {
            tell(self, [id, why](Receiver& r) { r.on_refused(id, why); });
        },
        [](void* self, node_id id, peer_identity const& who, failure const& why) {
            tell(self, [id, who, why](Receiver& r) { r.on_answer(id, who, why); });
        },
        [](void* self, bool is_expired) {
            tell(self, [is_expired](Receiver& r) {
                r.on_certificate({.expires = 1,
                                  .is_expired = is_expired,
                                  .warning = is_expired ? "the certificate has expired" : ""});
            });
        },
        [](void* self, peer_identity const& who) {
            // Any other question changes nothing, and must not change the schedule of a seed.
            if (who.announced.autopilot)
                tell(self, [who](Receiver& r) { transports::report_question(r, who); });
        }};

    Executor executor_;
    network* net_;
    process* owner_;
    boost::intrusive_ptr<door> door_;
    std::vector<parcel> gathered_;
};

}  // namespace quorate::inline v1::sim

#endif
