// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_FIRST_QUORUM_HPP
#define QUORATE_SERVICE_PROCESS_FIRST_QUORUM_HPP

#include <algorithm>
#include <concepts>
#include <functional>
#include <optional>
#include <quorate/driver/calls/initiations.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/configuration_text.hpp>
#include <quorate/node/start.hpp>
#include <quorate/piloting/rule_follower.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/service/admin/system_text.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/service/process/without_exception.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// A program's choice of the quorum system for the members of a new cluster; it may be empty. It
/// does not get the spares.
template <class Quorum>
using quorum_choice = std::function<Quorum(std::vector<first_member> const&)>;

inline constexpr char const* no_first_quorum =
    "this program's quorum type cannot express a majority of the first members: its developer must "
    "choose their quorum system in serve_options::first_quorum";

/// What to do with the other servers after a restore or a recovery.
inline std::string further_nodes_text(process_options const& o, program_names const& names,
                                      bool has_rule = false) {
    if (o.starts_automatically())
        return "Start each further server with its usual command and an empty directory. Once all "
               "voters run, the\nautopilot sets the old quorum system again, or that of the list "
               "if the members differ. If voters\nare gone for good, choose others with " +
               names.tool + (has_rule ? " rule" : " system") + ".\n";
    return "Start each further node with " + names.program + " --join, and add it with " +
           names.tool + " add.\n";
}

/// Whether a restore or a recovery with this system leaves the node as the sole voter.
template <class Quorum>
bool needs_sole_voter(Quorum const& alone, node_id id) {
    auto const& voters = alone.members();
    return std::ranges::size(voters) != 1 || *std::ranges::begin(voters) != id;
}

/// The last lines after a restore or a recovery: how to set the quorum system of the old cluster's
/// configuration entry again.
template <class Quorum>
std::string first_quorum_warning(std::string const& tool, bytes_view old_configuration,
                                 bool has_rule = false, bool is_sole_voter = false) {
    std::string const head = "The old cluster's quorum system is not kept. ";
    auto const old = membership::quorum_system_in<Quorum>(old_configuration);
    if (is_sole_voter)
        return "This node votes alone" +
               (old ? " until the nodes " + membership::ids_text(old->members()) +
                          " are members. Then the old quorum system\ndecides again"
                    : "") +
               ". To choose other voters, add them, and run " + tool + " rule ID...\n";
    if (has_rule) return head + "A majority decides until the voters allow the\nprogram's rule.\n";
    if (!old) return head + "Choose a new one with " + tool + " system.\n";
    if (!gates_of_system(*old))
        return head + "It has no text form. Add the other members, and run\n" + tool +
               " rule ID... if the program has a first_quorum. Otherwise the program itself must "
               "set\nit again with async_change_membership.\n";
    return head +
           "Add the other members, and set it again (with their new IDs, if those differ):\n    " +
           tool + " system '" + system_text(*old) + "'\n";
}

/// The quorum system of a cluster that is bootstrapped, or restored or recovered with one member.
/// Without a choice it is a majority or `Quorum::of(members)`, and nothing if the type has neither.
template <class Quorum>
std::optional<Quorum> first_quorum(std::vector<first_member> members,
                                   quorum_choice<Quorum> const& choice) {
    std::erase_if(members, [](first_member const& m) { return m.spare; });
    if (choice) return choice(members);
    if constexpr (std::constructible_from<Quorum, majority>) {
        return driver::majority_of<Quorum>(members);
    } else if constexpr (requires { Quorum::of(members); }) {
        return Quorum::of(members);
    } else {
        std::vector<node_id> ids(members.size());
        std::ranges::transform(members, ids.begin(), &first_member::id);
        return service::majority_of<Quorum>(ids);
    }
}

/// `first_quorum` for the voters of an existing cluster. It does not throw.
template <class Quorum>
piloting::rule_value<Quorum> chosen_quorum(std::vector<first_member> const& voters,
                                           quorum_choice<Quorum> const& choice) {
    std::optional<Quorum> system;
    auto why_not = without_exception("the program's first_quorum", [&] {
        system = service::first_quorum(voters, choice);
        if (!system) return no_first_quorum;
        if (id_list::make(system->members())) return "";
        return "the program's first_quorum has no valid value for these voters; name others";
    });
    return {why_not.empty() ? std::move(system) : std::nullopt, std::move(why_not)};
}

/// The system that a restore or a recovery gets: the program's choice if that has just this member,
/// or else the default. If the type has no such value, the node will be the sole voter.
template <class Quorum>
Quorum quorum_of_one(first_member const& only, quorum_choice<Quorum> const& choice, bool has_rule) {
    for (auto const& each : {choice, quorum_choice<Quorum>{}}) {
        auto const q = service::chosen_quorum({only}, each).system;
        if (!q || needs_sole_voter(*q, only.id)) continue;
        return has_rule ? piloting::provisional_majority({only.id}, *q).value_or(*q) : *q;
    }
    return {};
}

}  // namespace quorate::inline v1::service

#endif
