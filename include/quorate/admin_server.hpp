// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ADMIN_SERVER_HPP
#define QUORATE_ADMIN_SERVER_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/system/system_error.hpp>
#include <boost/throw_exception.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/node.hpp>
#include <quorate/service/admin/options.hpp>
#include <quorate/service/detail/admin/make_handle.hpp>
#include <quorate/service/detail/admin/ports.hpp>
#include <quorate/service/detail/groups/routes/make_host_handle.hpp>
#include <string>
#include <utility>

// The port itself. A program may compile it in one file (service/src.hpp).
#ifndef QUORATE_SEPARATE_SERVICE
#include <quorate/service/detail/admin/admin_service.hpp>
#include <quorate/service/detail/admin/metrics_port.hpp>
#endif

// The routes of hosts, which `quorate::serve` does not compile.
#if !defined(QUORATE_SEPARATE_SERVICE) || defined(QUORATE_SEPARATE_SERVE)
#include <quorate/service/detail/groups/routes/host_desk.hpp>
#endif

namespace quorate::inline v1 {

/// An HTTP port through which operators and `quoratectl` see and change a node's cluster: status,
/// members, leadership, levels, snapshots, backups, metrics and a status page
/// (doc/applications.md).
///
///     quorate::admin_server admin{node, {.listen = "127.0.0.1:7579"}};
///
/// It works with any state machine and policies. It runs on its own strand of the node's executor,
/// reads backups on `node_options::disk`, starts no thread and touches no signal. Construct it
/// before the node starts, because peers learn its address when they connect. Destroy it before the
/// execution context; the node may be destroyed first, even a `threaded_node`. It counts as work of
/// that context until the node stops, `close` is called, or it is destroyed. Every function may be
/// called from any thread, but not from the functions in `admin_options`.
///
/// It needs Boost.JSON: link `quorate::service`, or include <boost/json/src.hpp> in one file.
class admin_server {
public:
    /// Reads the files that the options name, and listens. The call blocks meanwhile.
    ///
    /// Throws boost::system::system_error, whose text names what is wrong: address_invalid,
    /// address_in_use, certificate_invalid, or option_invalid (the access file cannot be used, or
    /// other hosts could reach an unprotected port).
    template <class Machine, class Policies>
    explicit admin_server(node<Machine, Policies>& n, admin_options options = {}) {
        if (auto const bad = open(n, std::move(options)))
            boost::throw_exception(boost::system::system_error{bad.code, bad.text});
    }
    /// Does not throw. After an error in `why_not`, the server is closed.
    template <class Machine, class Policies>
    admin_server(node<Machine, Policies>& n, admin_options options, failure& why_not) {
        why_not = open(n, std::move(options));
    }
    /// These two serve a host and all its groups (doc/reference/admin_http.md). The host takes the
    /// place of the node in the rules above. Construct the server before `async_open`.
    template <class Machine, class Policies>
    explicit admin_server(host<Machine, Policies>& h, admin_options options = {}) {
        if (auto const bad = open(h, std::move(options)))
            boost::throw_exception(boost::system::system_error{bad.code, bad.text});
    }
    template <class Machine, class Policies>
    admin_server(host<Machine, Policies>& h, admin_options options, failure& why_not) {
        why_not = open(h, std::move(options));
    }
    admin_server(admin_server const&) = delete;
    admin_server& operator=(admin_server const&) = delete;
    ~admin_server() { close(); }

    /// Returns the address on which it listens, with the port that the system chose for port 0.
    std::string const& local_address() const { return port_.address; }

    /// Reads the access file and the files of TLS again, and blocks meanwhile. Connections and
    /// downloads whose right is gone are closed. The outcome is logged. What cannot be read stays
    /// valid as it was, and the result names the file: option_invalid, certificate_invalid.
    failure reload() { return port_.reload ? port_.reload(service::port_files::all) : failure{}; }

    /// Closes the port and its connections, in the background. A change that was begun continues.
    void close() {
        if (port_.close) port_.close();
    }

private:
    friend service::port_access;

    template <class Owner>
    failure open(Owner& owner, admin_options options) {
        auto const handle = service::handle_of(owner, options.hints);
        return service::open_and_announce(handle, options, false, port_, [&] {
            return service::open_admin_port(handle, std::move(options), port_);
        });
    }

    service::opened_port port_;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
