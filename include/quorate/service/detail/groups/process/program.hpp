// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_PROGRAM_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_PROGRAM_HPP

#include <functional>
#include <memory>
#include <optional>
#include <quorate/backups/detail/state_versions.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/service/detail/machine/table_of.hpp>
#include <quorate/service/groups/options.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// A host whose state machine's type is not known.
template <class Policies>
struct any_host {
    std::shared_ptr<void> handle;
    typename hosting::host_engine<Policies>::pointer engine;
    cataloging::catalog_handle catalog;
};

/// What `serve_groups_main` needs of a program; see `serve_groups_options`. Nothing here has the
/// type of the state machine, so that function can be compiled once for a set of policies.
template <class Policies>
struct host_program {
    std::string name;
    std::string summary;
    std::vector<flag> flags;
    std::vector<std::string> defaults;
    std::function<void(host_options<Policies>&, catalog_options&, server_options&)> configure;
    std::string version;
    machine_table const& machine;
    backups::state_versions versions;
    bool is_durable;
    bool syncs;  ///< see `syncing_machine`
    std::function<any_host<Policies>(typename Policies::executor const&, host_options<Policies>,
                                     catalog_options)>
        make_host;
    /// For a command that runs no host. Throws if the program declines the group.
    std::function<driver::hosted_machine(replica_info const&)> make_machine;
    bool uses_host;  ///< it has set `use_host`
};

/// Does what `serve_groups` describes. Defined in main.hpp.
template <class Policies>
int serve_groups_main(int argc, char** argv, host_program<Policies> const& program);

/// Hides the type of the state machine, and calls `serve_groups_main`.
template <class M, class Choice>
int serve_groups_with(int argc, char** argv, serve_groups_options<M, Choice> o,
                      hosting::replica_machine_maker<sessions<M>> const& make) {
    using policies = typename serve_groups_options<M, Choice>::policies;
    struct parts {
        parts(host<sessions<M>, policies> made, catalog_options options)
            : own{std::move(made)}, directory{own, std::move(options)} {}
        host<sessions<M>, policies> own;
        catalog<policies> directory;
    };
    auto const make_host = [&](typename policies::executor const& executor,
                               host_options<policies> of_host, catalog_options of_catalog) {
        auto const p = std::make_shared<parts>(
            host<sessions<M>, policies>{executor, std::move(of_host), make}, std::move(of_catalog));
        if (o.use_host) o.use_host(p->own, p->directory);
        return any_host<policies>{p, driver::engine_access::of(p->own), p->directory.handle()};
    };
    auto const make_machine = [&](replica_info r) {
        if (!durable_machine<sessions<M>>) r.directory.clear();
        auto const prepared =
            hosting::replica_of<sessions<M>, policies>::maker_with_info(make).prepare(r);
        if (prepared) return std::move(*prepared);
        throw std::runtime_error{"this program declines group " + std::to_string(r.group.value) +
                                 "; leave it out of --groups"};
    };
    return service::serve_groups_main<policies>(
        argc, argv,
        {std::move(o.name), std::move(o.summary), std::move(o.flags), std::move(o.defaults),
         std::move(o.configure), std::move(o.version), service::table_of<sessions<M>>(),
         backups::state_versions::of<sessions<M>>(), durable_machine<sessions<M>>,
         syncing_machine<sessions<M>>, make_host, make_machine, static_cast<bool>(o.use_host)});
}

}  // namespace quorate::inline v1::service

#endif
