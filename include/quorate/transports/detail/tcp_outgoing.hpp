// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TCP_OUTGOING_HPP
#define QUORATE_TRANSPORTS_DETAIL_TCP_OUTGOING_HPP

#include <algorithm>
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/transports/detail/connection.hpp>
#include <quorate/transports/detail/handshake.hpp>
#include <quorate/transports/detail/lane.hpp>
#include <quorate/transports/detail/outbox.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <quorate/transports/detail/tcp_stream.hpp>
#include <quorate/transports/tcp_options.hpp>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1::transports {

/// Whether the other host caused this error of a dial. A local error or a timeout is no evidence
/// that the peer is dead (rule: dead-leader-is-not-awaited).
inline bool is_refused_by_host(socket_error const& ec) {
    return ec == boost::asio::error::connection_refused ||
           ec == boost::asio::error::connection_reset;
}

/// One attempt to reach a node, and the connection that the attempt becomes. It says hello, and
/// from then on it only sends. A read stays pending, only to notice the end of the connection: the
/// other side has nothing more to say on it.
///
/// Shares and lifetime are as in tcp_incoming: after `close` it calls nothing, so the end of an old
/// attempt cannot be taken for that of a newer one (Z51).
template <class Owner>
class tcp_outgoing : public boost::intrusive_ref_counter<tcp_outgoing<Owner>> {
public:
    using dial_target = typename Owner::dial_target;

    /// `endpoint` is the one to dial of those that `address` stands for.
    tcp_outgoing(boost::intrusive_ptr<Owner> owner, node_id expected, std::string address,
                 dial_target const& endpoint, bool only_asks, lane carries)
        : owner_{std::move(owner)},
          stream_{owner_->new_socket(), owner_->options()},
          timer_{owner_->executor()},
          outbox_{bounds_of(owner_->options(), carries)},
          expected_{expected},
          endpoint_{endpoint},
          only_asks_{only_asks},
          state_{expected, std::move(address), carries} {}

    void start() {
        timer_.expires_after(owner_->options().handshake_timeout);
        timer_.async_wait(on_time{share(), [](tcp_outgoing& self, socket_error const& ec) {
                                      if (!ec) self.obey(self.state_.late());
                                  }});
        obey(state_.dial());
    }

    /// False if it is not connected, or if the queue is full; then the parcel is dropped. A
    /// connection for snapshots takes parcels before it is there: the first one has it dialled.
    bool send(parcel const& p) {
        return owner_ && (is_established() || carries() == lane::snapshots) &&
               outbox_.add(owner_->options().group, p);
    }

    /// Starts a write of what waits. If a write is running already, its end starts the next one.
    void flush() {
        if (!is_established() || outbox_.is_writing() || !outbox_.has_waiting()) return;
        outbox_.start_batch();
        // Mostly the system takes all at once, and no handler need run, or thread wake, to say so.
        // Of a long queue each batch has its handler, so that other work comes in between.
        using plain_stream = tcp_stream<typename Owner::executor_type, typename Owner::socket_type>;
        if constexpr (std::is_same_v<decltype(stream_), plain_stream>)
            if (carries() == lane::messages && !outbox_.has_waiting())
                outbox_.consume(stream_.write_now(gather()));
        if (outbox_.is_writing()) write();
    }

    /// This node was bound to cluster `c`. Tells the other side, if the handshake is over and so
    /// could not.
    void bind_cluster(cluster_id c) {
        if (!is_established()) return;
        outbox_.add_cluster_bound(owner_->options().group, c);
        flush();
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

    node_id expected() const { return expected_; }
    dial_target const& endpoint() const { return endpoint_; }
    /// It ends when the peer has said who it is.
    bool only_asks() const { return only_asks_; }
    lane carries() const { return state_.carries(); }
    bool is_established() const { return state_.is_established(); }
    peer_identity const& peer() const { return state_.peer(); }
    std::optional<duration> round_trip() {
        return is_established() ? least_round_trip(stream_.socket()) : std::nullopt;
    }

private:
    /// A host sends several snapshots at a time, and bounds their number itself.
    static outbox::bounds bounds_of(tcp_options const& o, lane carries) {
        auto const bytes_max = carries == lane::messages || o.group == any_group
                                   ? o.queue_bytes_max
                                   : std::min(o.queue_bytes_max, snapshot_queue_bytes_max);
        return {o.queue_parcels_max, bytes_max, o.frame_bytes_max};
    }
    boost::intrusive_ptr<tcp_outgoing> share() { return boost::intrusive_ptr<tcp_outgoing>{this}; }

    void obey(connection::action a) {
        switch (a) {
            case connection::action::connect: return connect();
            case connection::action::greet: return greet();
            case connection::action::serve: return serve();
            case connection::action::end: return end();
            default: return;
        }
    }

    void connect() {
        stream_.async_reach(endpoint_, {expected_, owner_->self().cluster},
                            on_time{share(), [](tcp_outgoing& self, socket_error const& ec) {
                                        self.on_connected(ec);
                                    }});
    }
    void on_connected(socket_error const& ec) {
        if (auto const why = stream_.why()) return obey(state_.lost(why));
        obey(ec ? state_.not_connected(ec.message(), is_refused_by_host(ec)) : state_.connected());
    }

    void greet() {
        auto const& options = owner_->options();
        tune(stream_.socket(), options.stall_timeout);
        out_ = encode(hello{{}, options.group, expected_, owner_->self(), only_asks_, carries()});
        told_ = owner_->self().cluster;
        // If this fails, so does the read, which may still get the reason.
        boost::asio::async_write(
            stream_, boost::asio::buffer(out_),
            on_bytes{share(), [](tcp_outgoing&, socket_error const&, std::size_t) {}});
        async_read_handshake(stream_, in_, on_handshake{share(), [](tcp_outgoing& self, errc code) {
                                                            self.on_reply(code);
                                                        }});
    }
    void on_reply(errc code) {
        if (!owner_) return;
        auto const reply = code == errc::ok ? decode_hello_reply(in_) : std::nullopt;
        auto bad = stream_.why();
        if (!bad && reply && !reply->refusal)
            bad = stream_.vouch({expected_, reply->identity.sender.cluster});
        if (bad) return obey(state_.lost(bad));
        obey(state_.answered(code, reply, owner_->self(), owner_->options().group));
    }

    void serve() {
        timer_.cancel();
        end_if_idle();
        stream_.async_read_some(
            boost::asio::buffer(watched_),
            on_bytes{share(), [](tcp_outgoing& self, socket_error const& ec, std::size_t) {
                         self.obey(ec ? self.state_.lost(self.stream_.why())
                                      : self.state_.spoken_to());
                     }});
        if (told_ != owner_->self().cluster) bind_cluster(owner_->self().cluster);
        if (carries() == lane::snapshots) return flush();
        auto const owner = owner_;
        owner->outgoing_established(*this);
    }

    /// Ends a connection for snapshots that carries nothing for a while. The next chunk has a new
    /// one dialled.
    void end_if_idle() {
        if (carries() != lane::snapshots) return;
        timer_.expires_after(owner_->options().stall_timeout);
        timer_.async_wait(on_time{share(), [](tcp_outgoing& self, socket_error const& ec) {
                                      if (!ec) self.obey(self.state_.fail({}));
                                  }});
    }

    std::span<boost::asio::const_buffer const> gather() {
        auto const rest = outbox_.rest();
        gathered_.clear();
        for (auto const& part : rest.first(std::min(rest.size(), gather_max)))
            gathered_.emplace_back(part.data(), part.size());
        return gathered_;
    }
    // Not async_write, which gives the system 64 KiB at a time.
    void write() {
        end_if_idle();
        stream_.async_write_some(
            gather(), on_bytes{share(), [](tcp_outgoing& self, socket_error const& ec,
                                           std::size_t size) { self.on_written(ec, size); }});
    }
    void on_written(socket_error const& ec, std::size_t size) {
        if (ec) return obey(state_.lost(stream_.why()));
        if (!owner_) return;
        outbox_.consume(size);
        if (outbox_.is_writing()) return write();
        flush();
    }

    void end() {
        auto const owner = owner_;
        close();
        owner->outgoing_ended(*this, state_);
    }

    static constexpr std::size_t gather_max = 64;  ///< the most that Asio hands to one system call

    boost::intrusive_ptr<Owner> owner_;  ///< none once closed
    typename Owner::stream_type stream_;
    typename Owner::timer_type timer_;
    std::vector<std::byte> in_;   ///< of the handshake
    std::vector<std::byte> out_;  ///< of the handshake
    cluster_id told_;             ///< what our hello said about our cluster
    outbox outbox_;
    node_id expected_;
    dial_target endpoint_;
    bool only_asks_;
    connection state_;
    std::vector<boost::asio::const_buffer> gathered_;
    std::array<std::byte, 1> watched_{};
};

}  // namespace quorate::inline v1::transports

#endif
