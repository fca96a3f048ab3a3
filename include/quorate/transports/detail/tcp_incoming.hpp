// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TCP_INCOMING_HPP
#define QUORATE_TRANSPORTS_DETAIL_TCP_INCOMING_HPP

#include <boost/asio/buffer.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/write.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/failure.hpp>
#include <quorate/transports/detail/connection.hpp>
#include <quorate/transports/detail/frame.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <quorate/transports/detail/joining_reader.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::transports {

/// A connection that was accepted. It answers the dialler's hello, and from then on it only
/// receives.
///
/// `Owner` is the state of the endpoint. Every pending operation holds a share of this object, and
/// this object holds a share of the owner until `close`; otherwise a handler could find either of
/// them gone. After `close` it calls nothing, so an old connection cannot speak for a newer one
/// (Z51).
template <class Owner>
class tcp_incoming : public boost::intrusive_ref_counter<tcp_incoming<Owner>> {
public:
    tcp_incoming(boost::intrusive_ptr<Owner> owner, typename Owner::socket_type socket)
        : owner_{std::move(owner)},
          stream_{std::move(socket), owner_->options()},
          timer_{owner_->executor()},
          frames_{{owner_->options().group, stranger_frame_bytes_max, stranger_frame_bytes_max}},
          state_{name_of_remote()} {
        boost::system::error_code ignored;
        machine_ = machine_of(stream_.socket().remote_endpoint(ignored).address());
    }

    void start() {
        auto const& options = owner_->options();
        tune(stream_.socket(), options.stall_timeout);
        timer_.expires_after(options.handshake_timeout);
        timer_.async_wait(on_time{share(), [](tcp_incoming& self, socket_error const& ec) {
                                      if (!ec) self.obey(self.state_.late());
                                  }});
        obey(state_.accept());
    }

    /// Ends if the other side would not be trusted any more.
    void recheck() { obey(state_.recheck(stream_)); }

    void close() {
        if (!owner_) return;
        state_.close();
        boost::system::error_code ignored;
        stream_.close(ignored);
        timer_.cancel();
        owner_.reset();
    }

    connection const& state() const { return state_; }
    bool is_established() const { return state_.is_established(); }
    peer_identity const& peer() const { return state_.peer(); }
    boost::asio::ip::address const& machine() const { return machine_; }

private:
    boost::intrusive_ptr<tcp_incoming> share() { return boost::intrusive_ptr<tcp_incoming>{this}; }
    std::string name_of_remote() const {
        boost::system::error_code ec;
        auto const remote = stream_.socket().remote_endpoint(ec);
        if (ec == boost::asio::error::address_family_not_supported) return "a local socket";
        return ec ? "a disconnected peer" : to_text(remote);
    }

    void obey(connection::action a) {
        switch (a) {
            case connection::action::greet: return greet();
            case connection::action::reply: return reply();
            case connection::action::serve: return serve();
            case connection::action::end: return end();
            default: return;
        }
    }

    /// On a `hosting::shared_port`, the connection may be for another endpoint.
    void greet() {
        if constexpr (requires { stream_.socket().pass_on(*owner_->options().port); }) {
            auto const on_peeked = [](auto& self, socket_error const& ec, std::size_t) {
                if (!self.owner_) return;
                if (ec || self.stream_.socket().pass_on(*self.owner_->options().port))
                    return self.obey(self.state_.fail({}));
                self.read_hello();
            };
            if (owner_->options().port && owner_->options().thread == 0)
                return stream_.socket().async_peek(on_bytes{share(), on_peeked});
        }
        read_hello();
    }
    void read_hello() {
        async_read_handshake(stream_, in_, on_handshake{share(), [](tcp_incoming& self, errc code) {
                                                            self.on_hello(code);
                                                        }});
    }
    void on_hello(errc code) {
        if (!owner_) return;
        auto why = stream_.why();
        if (code == errc::frame_corrupt && in_.front() == tls_begins)
            why = {code, "the peer uses TLS, but this node does not; configure both alike"};
        if (why) return obey(state_.lost(why));
        auto const h = code == errc::ok ? decode_hello(in_) : std::nullopt;
        obey(state_.greeted(code, h, owner_->self(), owner_->options().group,
                            h ? stream_.vouch(claim_of(h->sender, owner_->self())) : failure{}));
    }

    void reply() {
        out_ = encode(hello_reply{state_.why(), {{}, owner_->options().group, {}, owner_->self()}});
        boost::asio::async_write(
            stream_, boost::asio::buffer(out_),
            on_bytes{share(), [](tcp_incoming& self, socket_error const& ec, std::size_t) {
                         self.obey(ec ? self.state_.fail({}) : self.state_.replied());
                     }});
    }

    void serve() {
        timer_.cancel();
        if (state_.has_met_peer()) meet();
        if (owner_) read();
    }

    /// The peer has named this cluster, or any one if this node is bound to none yet. Until then it
    /// has a small buffer, and its end is nobody's loss (rule: strangers-cost-little).
    void meet() {
        auto const& options = owner_->options();
        frames_.set_bounds({options.group, options.frame_bytes_max, options.read_bytes});
        auto const owner = owner_;  // the receiver may close everything
        owner->incoming_met(*this);
    }

    void read() {
        auto const room = frames_.prepare();
        stream_.async_read_some(boost::asio::buffer(room.data(), room.size()),
                                on_bytes{share(), [](tcp_incoming& self, socket_error const& ec,
                                                     std::size_t n) { self.on_read(ec, n); }});
    }

    void on_read(boost::system::error_code const& ec, std::size_t size) {
        if (ec) return obey(state_.lost(stream_.why()));
        if (!owner_) return;
        frames_.commit(size);
        while (auto f = frames_.next()) {
            if (auto why = take(std::move(*f))) return obey(state_.fail(std::move(why)));
            if (!owner_) return;
        }
        if (frames_.error() == errc::ok) return read();
        obey(state_.fail(broken(frames_.error())));
    }

    failure broken(errc code) const {
        if (code == errc::wrong_group)
            return state_.named({code, "received a frame for another group; check the addresses"});
        if (code != errc::frame_too_large)
            return state_.named(
                {code, "received an invalid frame; check the network and the peer"});
        if (!state_.has_met_peer())
            return state_.violation("sent an oversized frame before it named its cluster", code);
        return state_.named(
            {code, "received a frame above frame_bytes_max; use the same limit on all nodes"});
    }

    failure take(frame&& f) {
        if (f.kind == cluster_bound_kind) {
            auto bad = state_.bind_peer(to_cluster(f), owner_->self().cluster);
            if (!bad) bad = stream_.vouch({peer().who.id, peer().cluster});
            if (!bad) meet();
            return bad;
        }
        auto p = to_parcel(std::move(f));
        if (!p) return state_.violation("sent a malformed message or entry");
        if (auto bad = state_.check(p->message, owner_->options().group == any_group)) return bad;
        auto const owner = owner_;
        owner->receive(std::move(*p), peer().cluster);
        return {};
    }

    void end() {
        auto const owner = owner_;
        close();
        owner->incoming_ended(*this);
    }

    boost::intrusive_ptr<Owner> owner_;  ///< none once closed
    typename Owner::stream_type stream_;
    typename Owner::timer_type timer_;
    joining_reader frames_;
    std::vector<std::byte> in_;   ///< of the handshake
    std::vector<std::byte> out_;  ///< of the handshake
    connection state_;
    boost::asio::ip::address machine_;
};

}  // namespace quorate::inline v1::transports

#endif
