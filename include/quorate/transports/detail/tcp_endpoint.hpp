// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TCP_ENDPOINT_HPP
#define QUORATE_TRANSPORTS_DETAIL_TCP_ENDPOINT_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <optional>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/tcp_state.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::transports {

/// The endpoint of a transport over TCP. `Transport` says which options it has, what a connection
/// reads from and writes to (`stream`), where connections come from (`listener`), what is
/// dialled (`dial_target`), and what else must be looked after (`watch`).
template <class Transport, class Executor, class Receiver>
class tcp_endpoint {
public:
    tcp_endpoint(Executor const& executor, typename Transport::options const& o, Receiver& receiver)
        : state_{new state_type{executor, o, receiver}} {}
    tcp_endpoint(tcp_endpoint const&) = delete;
    tcp_endpoint& operator=(tcp_endpoint const&) = delete;
    ~tcp_endpoint() { close(); }

    /// Errors: option_invalid, address_invalid and address_in_use; the text names the option or
    /// the address.
    failure listen(local_identity const& self) { return state_->listen(self); }
    void bind_cluster(cluster_id c) { state_->bind_cluster(c); }
    void introduce(local_identity const& self) { state_->introduce(self); }
    /// Before `listen` the call is only noted, and nothing is dialled. An address that is not
    /// valid is reported to `on_refused`.
    void connect(node_id id, std::string const& address) { state_->connect(id, address); }
    void disconnect(node_id id) { state_->disconnect(id); }
    void ask(node_id id, std::string const& address) { state_->ask(id, address); }
    bool send(parcel&& p) { return state_->send(p); }
    void flush() { state_->flush(); }
    void close() { state_->close(); }
    std::string local_address() const { return state_->local_address(); }
    /// The least round-trip time that the system has lately measured on the connection which this
    /// endpoint dialled to that node. Empty without a connection, and on systems other than Linux.
    std::optional<duration> round_trip(node_id id) const { return state_->round_trip(id); }

private:
    using state_type = tcp_state<Transport, Executor, Receiver>;

    boost::intrusive_ptr<state_type> state_;
};

}  // namespace quorate::inline v1::transports

#endif
