// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_SERVE_OPTIONS_HPP
#define QUORATE_SERVICE_PROCESS_SERVE_OPTIONS_HPP

#include <functional>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/service/machine/options.hpp>
#include <quorate/service/process/flag.hpp>
#include <quorate/service/process/serve_policies.hpp>
#include <quorate/service/process/voting_rule.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1::service {

/// The policies that the second argument of `serve` names; serve_tls.hpp adds `with_tls`.
template <class Choice>
struct chosen_policies {
    using type = Choice;
};

}  // namespace quorate::inline v1::service

namespace quorate::inline v1 {

/// A program's additions to `serve`, such as its own flags. The functions run on the thread that
/// has called `serve`, after the flags were read; `configure` and `use_node` only if a server is
/// started. If one throws during the start, the text of the exception is logged, and the exit code
/// is 1.
template <class M, class Choice = serve_policies>
struct serve_options {
    using policies = typename service::chosen_policies<Choice>::type;
    using node_type = node<sessions<M>, policies>;

    std::string name{};     ///< in the help and the log; by default that of the program's file
    std::string summary{};  ///< the first line of the help
    /// More flags, such as `{"--limit", "N", "its help", service::number_into(limit)}`.
    std::vector<service::flag> flags{};
    /// The quorum system for the members of `--bootstrap`, and for the only member after
    /// `--restore` of a backup with one voter. By default a majority, or the type's `of(members)`.
    /// Without a `rule`, `quoratectl rule` calls it too, and reports an exception.
    /// It also receives the members of `--found`, and never the spares. A restore or a recovery
    /// calls it with one member, and ignores an exception or a system with other members.
    std::function<quorum_of<policies>(std::vector<first_member> const&)> first_quorum{};
    /// Changes what the flags have set, before the node and its port are made.
    std::function<void(node_options<policies>&, server_options&)> configure{};
    /// Gets the node before it starts, for work of the program's own on the node's executor. The
    /// node lives until `serve` returns; handlers that have not run by then are destroyed.
    std::function<void(node_type&)> use_node{};
    std::string version{};  ///< of the program, such as "1.4.2"; see `admin_options::version`
    /// A quorum rule that follows the voters and their zones. Unless `first_quorum` is set, it also
    /// gives a new cluster its system. See `voting_rule` for its calls and exceptions.
    voting_rule rule{};
};

}  // namespace quorate::inline v1

#endif
