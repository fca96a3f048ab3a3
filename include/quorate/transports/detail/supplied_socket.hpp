// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_SUPPLIED_SOCKET_HPP
#define QUORATE_TRANSPORTS_DETAIL_SUPPLIED_SOCKET_HPP

#ifndef _WIN32

#include <boost/asio/buffer.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/post.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <optional>
#include <quorate/failure.hpp>
#include <quorate/transports/detail/close_on_exec.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <quorate/transports/supplied_inbox.hpp>
#include <string>
#include <system_error>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::transports {

/// A socket that the program connects or accepts. It may be of any address family: setting TCP's
/// options then fails, which is ignored.
template <class Executor, class Dial>
class supplied_socket : public socket_on<Executor> {
    using base = socket_on<Executor>;

public:
    /// `dial` must stay valid until `close`.
    supplied_socket(Executor const& executor, Dial const& dial) : base{executor}, dial_{&dial} {}

    socket_error take(supplied_connection c) {
        // `is_refused_by_host` knows only Asio's category.
        if (c.error == std::errc::connection_refused) return boost::asio::error::connection_refused;
        if (c.error == std::errc::connection_reset) return boost::asio::error::connection_reset;
        if (c.error) return c.error;
        if (!c.descriptor.is_stream_socket()) return boost::asio::error::not_socket;
        already_read_ = std::move(c.already_read);
        auto const ec = adopt(*this, boost::asio::ip::tcp::v4(), c.descriptor.release());
        if (!ec) set_close_on_exec(*this);
        return ec;
    }

    /// Posts handler(error_code), unless `close` comes first. The handler keeps the socket alive.
    template <class Handler>
    friend void async_dial(supplied_socket& socket, host_and_port const& at, Handler handler) {
        socket.dial(at, std::move(handler));
    }

    template <class Handler>
    void async_read_some(boost::asio::mutable_buffer room, Handler handler) {
        if (already_read_.empty()) return base::async_read_some(room, std::move(handler));
        auto const size = boost::asio::buffer_copy(room, boost::asio::buffer(already_read_));
        already_read_.erase(0, size);
        boost::asio::post(this->get_executor(), [size, handler = std::move(handler)]() mutable {
            handler(socket_error{}, size);
        });
    }
    boost::asio::ip::tcp::endpoint remote_endpoint(socket_error& ec) const {
        auto remote = base::remote_endpoint(ec);
        auto const family = remote.data()->sa_family;
        if (family == AF_INET || family == AF_INET6) return remote;
        ec = boost::asio::error::address_family_not_supported;
        return {};
    }
    void close(socket_error& ec) {
        base::close(ec);
        if (auto const attempt = std::exchange(attempt_, {})) attempt->detach();
    }

private:
    /// The first completion of an attempt calls its handler.
    template <class Handler>
    struct dial_receiver : boost::intrusive_ref_counter<dial_receiver<Handler>> {
        dial_receiver(supplied_socket& s, Handler h)
            : socket{s}, executor{s.get_executor()}, attempt{s.attempt_}, handler{std::move(h)} {}
        void post(supplied_connection c) {
            boost::intrusive_ptr<dial_receiver> self{this};
            boost::asio::post(executor, [this, self = std::move(self), c = std::move(c)]() mutable {
                if (attempt->detach()) handler(socket.take(std::move(c)));
            });
        }

        supplied_socket& socket;
        Executor executor;
        connection_handoff::pointer attempt;
        Handler handler;
    };

    template <class Handler>
    void dial(host_and_port const& at, Handler handler) {
        attempt_ = new connection_handoff;
        attempt_->attach(
            boost::intrusive_ptr{new dial_receiver<Handler>{*this, std::move(handler)}});
        (*dial_)(to_text(at), dial_done{attempt_});
    }

    Dial const* dial_;
    connection_handoff::pointer attempt_;
    std::string already_read_;
};

/// Replaces `tcp_listener`: connections come from the inbox in the options.
template <class Owner>
class supplied_listener {
public:
    explicit supplied_listener(Owner& owner) : owner_{owner} {}

    failure open(std::string const& advertised) {
        if (is_null(owner_.options().dial))
            return {errc::option_invalid, "dial: must be set to a function that connects to peers"};
        if (parse_places(advertised).empty())
            return {errc::option_invalid,
                    "advertise: must be set to the host:port at which your program accepts peers"};
        if (!handoff().attach(boost::intrusive_ptr{new receiver{*this}}))
            return {errc::address_in_use,
                    "inbox: another running node has it; give each node its own connection_inbox"};
        work_.emplace(owner_.executor(), (Owner::timer_type::time_point::max)());
        work_->async_wait(on_time{share(), [](Owner&, socket_error const&) {}});
        return {};
    }
    void close() {
        if (work_) handoff().detach();
        work_.reset();
    }
    typename Owner::socket_type new_socket() const {
        return {owner_.executor(), owner_.options().dial};
    }

private:
    struct receiver : boost::intrusive_ref_counter<receiver> {
        explicit receiver(supplied_listener& to) : listener{to} {}
        void post(supplied_connection c) const { listener.post(std::move(c)); }

        supplied_listener& listener;
    };

    void post(supplied_connection c) {
        boost::asio::post(owner_.executor(), [this, owner = share(), c = std::move(c)]() mutable {
            auto socket = new_socket();
            if (work_ && !socket.take(std::move(c))) owner->on_accepted(std::move(socket));
        });
    }
    template <class Dial>
    static bool is_null([[maybe_unused]] Dial const& dial) {
        if constexpr (std::is_constructible_v<bool, Dial const&> && !std::is_empty_v<Dial>)
            return !dial;
        else return false;
    }
    boost::intrusive_ptr<Owner> share() { return &owner_; }
    connection_handoff& handoff() { return *owner_.options().inbox.handoff_; }

    Owner& owner_;
    /// Never expires. While the listener is open, it keeps `io_context::run` from returning.
    std::optional<typename Owner::timer_type> work_;
};

}  // namespace quorate::inline v1::transports

#endif
#endif
