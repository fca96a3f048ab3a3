// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_SERVED_PROGRAM_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_SERVED_PROGRAM_HPP

#include <functional>
#include <memory>
#include <quorate/backups/detail/state_versions.hpp>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/node/options.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/node/start.hpp>
#include <quorate/service/detail/machine/table.hpp>
#include <quorate/service/machine/options.hpp>
#include <quorate/service/process/flag.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/process/voting_rule.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::service {

/// A node whose state machine's type is not known.
template <class Policies>
struct any_node {
    std::shared_ptr<void> handle;
    typename driver::engine<Policies>::pointer engine;
};

/// What `serve_main` needs of a program; see `serve_options`. Nothing here has the type of the
/// state machine, so `serve_main` can be compiled once for a set of policies.
template <class Policies>
struct served_program {
    std::string name;
    std::string summary;
    std::vector<flag> flags;
    std::function<void(node_options<Policies>&, server_options&)> configure;
    std::function<quorum_of<Policies>(std::vector<first_member> const&)> first_quorum;
    machine_table const& machine;
    backups::state_versions versions;
    std::function<any_node<Policies>(typename Policies::executor const&, node_options<Policies>,
                                     process_options const&)>
        make_node;
    std::function<driver::hosted_machine(process_options const&)> make_machine;
    std::string version{};
    voting_rule rule{};
};

/// Does what `serve` describes. Defined in serve_main.hpp.
template <class Policies>
int serve_main(int argc, char** argv, served_program<Policies> const& program);

}  // namespace quorate::inline v1::service

#endif
