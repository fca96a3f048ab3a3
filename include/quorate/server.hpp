// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVER_HPP
#define QUORATE_SERVER_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/system/system_error.hpp>
#include <boost/throw_exception.hpp>
#include <concepts>
#include <functional>
#include <memory>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/fwd.hpp>
#include <quorate/node.hpp>
#include <quorate/right.hpp>
#include <quorate/service/detail/machine/port_openers.hpp>
#include <quorate/service/detail/machine/table_of.hpp>
#include <quorate/service/machine/options.hpp>
#include <string>
#include <utility>

// What connects the port to a node or a host. host_src.hpp compiles it for hosts with the default
// policies, and a file that serves only those may leave it out (doc/vendoring.md).
#if !defined(QUORATE_SEPARATE_HOST) || !defined(QUORATE_SEPARATE_HOST_SERVER)
#include <quorate/service/detail/groups/routes/open_host_server.hpp>
#include <quorate/service/detail/machine/open_server.hpp>
#endif

// The port itself. A program may compile it in one file (service/src.hpp).
#ifndef QUORATE_SEPARATE_SERVICE
#include <quorate/service/detail/machine/machine_service.hpp>
#include <quorate/service/detail/machine/open_server.hpp>
#endif

// The routes of hosts, which `quorate::serve` does not compile.
#if !defined(QUORATE_SEPARATE_SERVICE) || defined(QUORATE_SEPARATE_SERVE)
#include <quorate/service/detail/groups/routes/host_port.hpp>
#endif

namespace quorate::inline v1 {

/// Serves a node's state machine to clients, and its cluster to operators, on one port: commands,
/// queries and watches as HTTP and JSON and for `quorate::client`, and all routes of an
/// `admin_server` (doc/serve.md).
///
///     quorate::node<quorate::sessions<stock>> node{executor, options};
///     quorate::server server{node, {.listen = "127.0.0.1:7379"}};
///
/// The machine may declare `query`, `answer` and `needs`. Without `sessions<>` around it, clients
/// cannot safely repeat a write whose outcome is unknown. Whoever reaches the node's peer port can
/// propose any command, so protect that port too.
///
/// It runs on its own strand of the node's executor, starts no thread, and by default catches no
/// signal.
///
/// Construct it before the node starts, because peers learn its address when they connect. Destroy
/// it before the execution context; the node may be destroyed first, even a `threaded_node`. It
/// counts as work of that context until the node stops, or it is stopped, closed or destroyed.
/// Every function may be called from any thread, but not from the functions in `server_options`.
///
/// It needs Boost.JSON: link `quorate::service`, or include <boost/json/src.hpp> in one file.
class server {
public:
    /// Reads the files that the options name, and listens. The call blocks meanwhile.
    ///
    /// Throws boost::system::system_error, whose text names what is wrong: address_invalid,
    /// address_in_use, certificate_invalid, or option_invalid (a limit or the access file cannot be
    /// used, or other hosts could reach an unprotected port).
    template <class Machine, class Policies>
    explicit server(node<Machine, Policies>& n, server_options options = {})
        : executor_{n.get_executor()} {
        if (auto const bad = open(n, std::move(options)))
            boost::throw_exception(boost::system::system_error{bad.code, bad.text});
    }
    /// Does not throw. After an error in `why_not`, the server is closed.
    template <class Machine, class Policies>
    server(node<Machine, Policies>& n, server_options options, failure& why_not)
        : executor_{n.get_executor()} {
        why_not = open(n, std::move(options));
    }

    /// These two serve a host and all its groups, whose routes are below /v1/groups/ID/. The host
    /// takes the place of the node in the rules above. Construct the server before `async_open`.
    /// Rights and limits are those of the port, and an idle group costs the server nothing.
    template <class Machine, class Policies>
    explicit server(host<Machine, Policies>& h, server_options options = {})
        : server{h, all_groups_of(h), std::move(options)} {}
    template <class Machine, class Policies>
    server(host<Machine, Policies>& h, server_options options, failure& why_not)
        : server{h, all_groups_of(h), std::move(options), why_not} {}

    /// These two serve only some of a host's groups. `find(group)` returns `h.find(group)`, or null
    /// to give clients wrong_group. It does not end requests that have begun, or restrict the
    /// operator's routes. It is called for each request, under the rules for the functions in the
    /// options.
    template <class Machine, class Policies, std::invocable<group_id> Find>
    server(host<Machine, Policies>& h, Find find, server_options options = {})
        : executor_{h.get_executor()} {
        if (auto const bad = open(h, std::move(find), std::move(options)))
            boost::throw_exception(boost::system::system_error{bad.code, bad.text});
    }
    template <class Machine, class Policies, std::invocable<group_id> Find>
    server(host<Machine, Policies>& h, Find find, server_options options, failure& why_not)
        : executor_{h.get_executor()} {
        why_not = open(h, std::move(find), std::move(options));
    }

    server(server const&) = delete;
    server& operator=(server const&) = delete;
    ~server() { close(); }

    /// Returns the address on which it listens, with the port that the system chose for port 0.
    std::string const& local_address() const { return port_.address; }

    /// Reads the access file and the files of TLS again, and blocks meanwhile. Streams and waiting
    /// requests whose right is gone are closed. The outcome is logged. What cannot be read stays
    /// valid as it was, and the result names the file: option_invalid, certificate_invalid.
    failure reload() { return port_.reload ? port_.reload(service::port_files::all) : failure{}; }

    /// Stops taking connections and requests, ends watches with not_running, and sends the answers
    /// to the other requests that it has taken. It does not stop the node.
    ///
    /// Completes when all connections are closed, which is after two seconds at the latest.
    /// Signature: void(error_code). Errors: none. Cancellation: none.
    template <class Token>
    auto async_stop(Token&& token) {
        auto begin = [finish = port_.finish](driver::operation_ptr<error_code> stop) {
            auto const op = std::make_shared<driver::operation_ptr<error_code>>(std::move(stop));
            auto const done = [op] { driver::complete(*op, error_code{}); };
            if (finish) finish(done);
            else done();
        };
        return boost::asio::async_initiate<Token, void(error_code)>(
            driver::initiate_operation{executor_, std::move(begin)}, token);
    }

    /// Catches SIGINT and SIGTERM, and then stops as `serve` does (doc/deployment.md): fails
    /// /ready, keeps serving for `options.delay`, rejects new requests, waits up to
    /// `options.timeout` for the accepted ones, and calls `owner.async_stop`. A second signal ends
    /// both waits. Once the port is closed, the signals are ignored until this server is destroyed.
    ///
    /// `owner` is this server's node or host, and must live while the execution context runs. Set
    /// `drain_before_transfer` in its options, so that writes at other servers complete too.
    template <class Owner>
    void stop_on_signal(Owner& owner, service::stop_options const& options = {}) {
        if (port_.stop_on_signal)
            port_.stop_on_signal(options, [&owner] { owner.async_stop([](error_code) {}); });
    }

    /// Closes the port and its connections without further answers, in the background.
    void close() {
        if (port_.close) port_.close();
    }

private:
    template <class Machine, class Policies>
    failure open(node<Machine, Policies>& n, server_options options) {
        auto const& engine = driver::engine_access::of(n);
        // If the port does not open, `async_stop` still needs the context of a `threaded_node`.
        port_.finish = [engine](std::function<void()> const& done) { done(); };
        return service::open_server(engine, service::table_of<Machine>(), std::move(options),
                                    port_);
    }
    template <class Machine, class Policies, class Find>
    failure open(host<Machine, Policies>& h, Find find, server_options options) {
        using node_type = typename host<Machine, Policies>::node_type;
        return service::open_host_server<node_type>(driver::engine_access::of(h), std::move(find),
                                                    service::table_of<Machine>(),
                                                    std::move(options), port_);
    }
    /// It shares the engine, because the host may be destroyed first.
    template <class Machine, class Policies>
    static auto all_groups_of(host<Machine, Policies> const& h) {
        return [engine = driver::engine_access::of(h)](group_id g) {
            return engine->template find<Machine>(g);
        };
    }

    boost::asio::any_io_executor executor_;
    service::opened_port port_;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
