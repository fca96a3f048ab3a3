// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_PROGRAM_PORTS_HPP
#define QUORATE_TEST_SUPPORT_PROGRAM_PORTS_HPP

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <functional>
#include <future>
#include <list>
#include <map>
#include <memory>
#include <mutex>
#include <quorate/transports/supplied.hpp>
#include <quorate/transports/tunnel.hpp>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

/// Two network layers of a program, for `transports::supplied`. `attach(options)` adds a server.
namespace quorate_test {

/// Both layers share this transport, and so one engine.
template <class Protocol = quorate::transports::tcp>
using any_supplied = quorate::transports::supplied<
    std::function<void(std::string const&, quorate::transports::dial_done)>, Protocol>;

/// TCP ports on a thread of their own, at which peers begin with a preamble.
class program_ports {
    using tcp = boost::asio::ip::tcp;
    using error_code = boost::system::error_code;

public:
    program_ports() = default;
    program_ports(program_ports const&) = delete;
    program_ports& operator=(program_ports const&) = delete;
    ~program_ports() {
        context_.stop();
        thread_.join();
    }

    template <class Options>
    void attach(Options& o) {
        using namespace quorate::transports;
        auto& port = ports_.emplace_back(context_,
                                         tcp::endpoint{boost::asio::ip::address_v4::loopback(), 0});
        o.advertise = to_text(port.local_endpoint());
        o.dial = [this](std::string const& address, dial_done const& done) {
            auto const socket = std::make_shared<tcp::socket>(context_);
            socket->async_connect(*numeric_endpoint(*parse_address(address)), [=](error_code ec) {
                if (!ec) boost::asio::write(*socket, boost::asio::buffer(preamble), ec);
                done(ec, ec ? -1 : socket->release());
            });
        };
        accept(port, o.inbox);
    }

private:
    static constexpr std::string_view preamble = "RAFT\n";

    /// Reads beyond the preamble, past the header of a handshake.
    static void accept(tcp::acceptor& port, quorate::transports::connection_inbox const& inbox) {
        port.async_accept([&port, inbox](error_code, tcp::socket accepted) {
            auto const socket = std::make_shared<tcp::socket>(std::move(accepted));
            auto const bytes = std::make_shared<std::string>(preamble.size() + 20, ' ');
            boost::asio::async_read(*socket, boost::asio::buffer(*bytes), [=](error_code ec, auto) {
                if (ec || !bytes->starts_with(preamble)) return;
                static_cast<void>(
                    inbox.adopt_connection(socket->release(), bytes->substr(preamble.size())));
            });
            accept(port, inbox);
        });
    }

    boost::asio::io_context context_;
    std::list<tcp::acceptor> ports_;
    std::thread thread_{[this, work = make_work_guard(context_)] { context_.run(); }};
};

/// Threads that copy bytes between tunnels. Its addresses are no real hosts. It must outlive the
/// nodes.
class program_streams {
    using tunnel = quorate::transports::tunnel;

public:
    template <class Options>
    void attach(Options& o) {
        std::scoped_lock const lock{guard_};
        o.advertise = "server.invalid:" + std::to_string(inboxes_.size() + 1);
        inboxes_.emplace(o.advertise, o.inbox);
        o.dial = [this](std::string const& address, auto const& done) { dial(address, done); };
    }

private:
    void dial(std::string const& address, quorate::transports::dial_done const& done) {
        std::scoped_lock const lock{guard_};
        auto const caller = std::make_shared<tunnel>(done);
        auto const called = std::make_shared<tunnel>(inboxes_.at(address));
        std::erase_if(copies_, [](auto const& copy) {
            return copy.wait_for(std::chrono::seconds{0}) == std::future_status::ready;
        });
        copies_.push_back(std::async(std::launch::async, [=] { carry(*caller, *called); }));
        copies_.push_back(std::async(std::launch::async, [=] { carry(*called, *caller); }));
    }
    static void carry(tunnel const& from, tunnel const& to) {
        for (auto bytes = from.read(); !bytes.empty() && to.write(bytes);) bytes = from.read();
        to.close();
    }

    std::mutex guard_;
    std::map<std::string, quorate::transports::connection_inbox> inboxes_;
    std::vector<std::future<void>> copies_;
};

}  // namespace quorate_test

#endif
