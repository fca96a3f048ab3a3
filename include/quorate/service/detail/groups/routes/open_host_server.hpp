// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_OPEN_HOST_SERVER_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_ROUTES_OPEN_HOST_SERVER_HPP

#include <functional>
#include <memory>
#include <mutex>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/groups/routes/make_host_handle.hpp>
#include <quorate/service/detail/machine/make_calls.hpp>
#include <quorate/service/detail/machine/open_server.hpp>
#include <quorate/service/detail/machine/port_openers.hpp>
#include <quorate/service/detail/machine/refusals.hpp>
#include <string>
#include <utility>

/// `Engine` is a `hosting::host_engine`, as in make_host_handle.hpp.
namespace quorate::inline v1::service {

inline failure lack_of_group() {
    return {errc::wrong_group,
            "this server is a host of many groups: the request must name a group; use "
            "client::for_group"};
}

/// Finds the replicas that a port serves, through the program's function.
template <class Engine>
class replica_finder {
public:
    using lookup_type = replica_lookup<typename Engine::node_engine>;

    replica_finder(std::shared_ptr<Engine> host, lookup_type find)
        : host_{std::move(host)}, find_{std::move(find)} {}

    /// See `served_nodes::find`.
    failure find(group_id group, node_calls& out) {
        if (!group) return lack_of_group();
        std::lock_guard const lock{guard_};
        if (!find_) return shutting_down();
        auto node = find_(group);
        if (!node && !host_->board().find(group))
            return service::why_replica_is_missing(*host_, group);
        if (!node) node = find_(group);  // the replica may have started since the first call
        if (!node)
            return {errc::wrong_group,
                    "this server does not serve " + group_name(group) + "; ask another host"};
        out = service::calls_of(std::move(node));
        return {};
    }
    /// Destroys the program's function. From any thread.
    void revoke() {
        std::lock_guard const lock{guard_};
        find_ = nullptr;
    }

private:
    std::shared_ptr<Engine> host_;
    std::mutex guard_;  ///< held while `find_` runs
    lookup_type find_;
};

/// See port_openers.hpp.
template <class Engine, class NodeEngine>
[[gnu::abi_tag("if_undefined_remove_quorate_separate_host_server")]] failure open_host_port(
    port_opener<host_handle> open_port, std::shared_ptr<Engine> const& engine,
    replica_lookup<NodeEngine> find, machine_table const& machine, server_options options,
    opened_port& out) {
    auto const finder = std::make_shared<replica_finder<Engine>>(engine, std::move(find));
    served_nodes nodes{[finder](group_id g, node_calls& found) { return finder->find(g, found); }};
    nodes.ping_host = [engine](std::function<void(std::string)> done) {
        auto answered = [engine, done = std::move(done)](error_code) {
            done(engine->board().announced_by(engine->id()).client);
        };
        engine->complete_on_strand({}, service::host_operation(*engine, std::move(answered)));
    };
    auto const host = service::make_host_handle(engine, options.hints);
    auto bad = service::open_and_announce(host, options, true, out, [&] {
        return open_port(host, std::move(nodes), machine, std::move(options), out);
    });
    if (bad) finder->revoke();
    else
        out.close = [finder, close = std::move(out.close)] {
            finder->revoke();
            close();
        };
    return bad;
}
#ifdef QUORATE_SEPARATE_HOST  // host_src.hpp compiles it
extern template failure open_host_port(
    port_opener<host_handle>, std::shared_ptr<hosting::host_engine<default_policies>> const&,
    replica_lookup<driver::engine<hosting::hosted_policies<default_policies>>>,
    machine_table const&, server_options, opened_port&);
#endif

}  // namespace quorate::inline v1::service

#endif
