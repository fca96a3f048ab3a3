// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_SERVE_WITH_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_SERVE_WITH_HPP

#include <concepts>
#include <memory>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/service/detail/machine/table_of.hpp>
#include <quorate/service/detail/process/served_program.hpp>
#include <quorate/service/process/serve_options.hpp>
#include <utility>

namespace quorate::inline v1::service {

/// `make(process_options)` gives the last argument of the node's constructor.
template <class M, class Choice, class Make>
int serve_with(int argc, char** argv, serve_options<M, Choice> o, Make make) {
    using policies = typename serve_options<M, Choice>::policies;
    auto const make_node = [&](typename policies::executor const& executor,
                               node_options<policies> options, process_options const& flags) {
        auto const n = std::make_shared<typename serve_options<M, Choice>::node_type>(
            executor, std::move(options), make(flags));
        if (o.use_node) o.use_node(*n);
        return any_node<policies>{n, driver::engine_access::of(*n)};
    };
    auto const make_machine = [&](process_options const& flags) {
        if constexpr (std::same_as<decltype(make(flags)), sessions<M>>)
            return driver::hosted_machine::host_given<sessions<M>>(make(flags));
        else return driver::hosted_machine::host_from<sessions<M>>(make(flags));
    };
    return service::serve_main<policies>(
        argc, argv,
        {std::move(o.name), std::move(o.summary), std::move(o.flags), std::move(o.configure),
         std::move(o.first_quorum), service::table_of<sessions<M>>(),
         backups::state_versions::of<sessions<M>>(), make_node, make_machine, std::move(o.version),
         std::move(o.rule)});
}

}  // namespace quorate::inline v1::service

#endif
