// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_CONNECTION_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_CONNECTION_HPP

#include <boost/asio/error.hpp>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <cstddef>
#include <memory>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/link_pool.hpp>
#include <quorate/service/detail/port/client_stream.hpp>
#include <quorate/transports/detail/address.hpp>
#include <quorate/transports/detail/close_on_exec.hpp>
#include <quorate/transports/detail/name_lookup.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::service {

/// The socket of a `server_link`. It decides nothing and has no timeouts: it moves bytes until it
/// is closed. Used on the strand, on which it calls these functions of its owner:
///
///     take_output(link, out, bytes_max)
///     received(link, bytes)
///     lost(link, failure)
///     step()                      // after each of the last two, and after a write
template <class Owner, class Strand>
class client_connection : public std::enable_shared_from_this<client_connection<Owner, Strand>> {
public:
    /// Precondition: the address of the order is valid.
    client_connection(Owner& owner, Strand const& strand, link_order const& order,
                      any_client_tls const& tls)
        : owner_{&owner},
          link_{order.link},
          turn_{order.turn},
          place_{transports::parse_address(order.address).value_or(transports::host_and_port{})},
          stream_{socket_type{strand}, tls ? tls.begin_session(place_.host) : nullptr} {}

    link_id link() const { return link_; }

    void start() {
        error_code is_name;
        auto const ip = boost::asio::ip::make_address(place_.host, is_name);
        if (!is_name) return on_found({{ip, place_.port}}, {});
        lookup_.start(stream_.socket().get_executor(), {place_}, found{this->shared_from_this()});
    }
    /// Writes what waits, in one piece, unless a write is in flight.
    void flush() {
        if (!may_write_ || is_closed_) return;
        output source{*this};
        if (stream_.take(source, piece_bytes_max)) write();
    }
    /// The owner is not called afterwards.
    void close() {
        is_closed_ = true;
        lookup_.drop();
        stream_.close_now();
    }

private:
    using socket_type = boost::asio::basic_stream_socket<boost::asio::ip::tcp, Strand>;
    struct found {
        std::shared_ptr<client_connection> self;
        void operator()(transports::endpoints all, std::string const& error) const {
            self->on_found(std::move(all), error);
        }
    };
    struct output {
        client_connection& self;
        void take(std::string& out, std::size_t bytes_max) const {
            if (self.stream_.is_open()) self.owner_->take_output(self.link_, out, bytes_max);
        }
    };

    static constexpr std::size_t piece_bytes_max = 256U << 10U;

    void fail(failure why) {
        owner_->lost(link_, std::move(why));
        owner_->step();
    }
    void on_found(transports::endpoints all, std::string const& error) {
        if (is_closed_) return;
        if (all.empty())
            return fail({errc::not_running, "the host name does not resolve: " + error});
        endpoints_ = std::move(all);
        dial(0);
    }
    void dial(std::size_t attempt) {
        auto const& to = endpoints_[(turn_ + attempt) % endpoints_.size()];
        transports::async_dial(stream_.socket(), to,
                               [self = this->shared_from_this(), attempt](error_code const& ec) {
                                   if (!self->is_closed_) self->on_dialled(ec, attempt);
                               });
    }
    void on_dialled(error_code const& ec, std::size_t attempt) {
        if (ec) {
            stream_.close_now();
            if (attempt + 1 < endpoints_.size()) return dial(attempt + 1);
            return fail({errc::not_running, ec.message()});
        }
        if (stream_.tls() && stream_.tls()->is_over()) return fail(why_tls_ended());
        error_code ignored;
        stream_.socket().set_option(boost::asio::ip::tcp::no_delay{true}, ignored);
        may_write_ = true;
        flush();
        read();
    }

    void read() {
        stream_.read([self = this->shared_from_this()](error_code const& ec, std::size_t size) {
            if (!self->is_closed_) self->on_read(ec, size);
        });
    }
    void on_read(error_code const& ec, std::size_t size) {
        if (ec) {
            std::string const text = ec == boost::asio::error::eof ? eof : ec.message();
            return fail({errc::not_running, has_read_ ? text : text + " (is it a client port?)"});
        }
        has_read_ = true;
        auto const take = [this](std::string_view bytes) { owner_->received(link_, bytes); };
        if (!stream_.open(size, take)) return fail(why_tls_ended());
        read();
        owner_->step();
    }
    failure why_tls_ended() const {
        auto why = stream_.tls()->why();
        return why ? std::move(why) : failure{errc::not_running, eof};
    }

    void write() {
        may_write_ = false;
        // After an error the read fails too, but first it gets what the server has sent.
        stream_.write([self = this->shared_from_this()](error_code const& ec, std::size_t size) {
            if (!self->is_closed_ && !ec) self->on_written(size);
        });
    }
    void on_written(std::size_t size) {
        if (!stream_.wrote(size)) return write();
        may_write_ = true;
        owner_->step();
    }

    static constexpr char const* eof = "the server has closed the connection";

    boost::intrusive_ptr<Owner> owner_;
    link_id link_;
    std::size_t turn_;
    transports::host_and_port place_;
    basic_client_stream<socket_type, any_client_tls_session> stream_;
    transports::name_lookup<Strand, found> lookup_;
    transports::endpoints endpoints_;
    bool may_write_ = false;
    bool has_read_ = false;
    bool is_closed_ = false;
};

}  // namespace quorate::inline v1::service

#endif
