// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_FIRST_QUORUM_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_FIRST_QUORUM_HPP

#include <algorithm>
#include <concepts>
#include <functional>
#include <optional>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/driver/detail/calls/without_exception.hpp>
#include <quorate/driver/detail/recovery/lone_start.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/node/start.hpp>
#include <quorate/piloting/detail/rule_follower.hpp>
#include <quorate/quorums/majority.hpp>
#include <quorate/service/detail/admin/system_text.hpp>
#include <quorate/service/process/options.hpp>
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

/// The last lines after a restore or a recovery: how to start the other servers, and when the
/// cluster serves clients.
inline std::string further_nodes_text(process_options const& o, program_names const& names,
                                      bool is_pending) {
    auto how = o.starts_automatically()
                   ? "Start each further server with its usual command and an empty directory.\n"
                   : "Start each further node with " + names.program + " --join, and add it with " +
                         names.tool + " add.\n";
    if (!is_pending) return how;
    return how + "The cluster serves no clients until it has its voters again. " + names.tool +
           " members shows what it\nwaits for, and the command that accepts less.\n";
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
    auto why_not = driver::without_exception("the program's first_quorum", [&] {
        system = service::first_quorum(voters, choice);
        if (!system) return no_first_quorum;
        if (id_list::make(system->members())) return "";
        return "the program's first_quorum has no valid value for these voters; name others";
    });
    return {why_not.empty() ? std::move(system) : std::nullopt, std::move(why_not)};
}

/// The program's choice for this one member if that has no other, or else the default. A default
/// value if the type has none with one member.
template <class Quorum>
Quorum quorum_of_one(first_member const& only, quorum_choice<Quorum> const& choice) {
    for (auto const& each : {choice, quorum_choice<Quorum>{}}) {
        auto const q = service::chosen_quorum({only}, each).system;
        if (q && std::ranges::size(q->members()) == 1 && *q->members().begin() == only.id)
            return *q;
    }
    return {};
}

/// How `--restore` or `--recover-lost-quorum` starts the cluster. Only a backup of one voter serves
/// at once, and only if the program has no rule, and the list no other voter.
template <class Quorum>
driver::lone_start<Quorum> lone_start_of(process_options const& o,
                                         quorum_choice<Quorum> const& choice, bool has_rule) {
    driver::lone_start<Quorum> start{service::quorum_of_one({o.id, o.peer}, choice)};
    bool const lists_others = std::ranges::any_of(
        o.members, [&](first_member const& m) { return !m.spare && m.id != o.id; });
    start.awaits = has_rule || lists_others || o.mode == start_mode::recover
                       ? driver::awaits_voters::always
                       : driver::awaits_voters::if_there_were_several;
    if (lists_others) start.instead_of_one = service::chosen_quorum(o.members, choice).system;
    else if (has_rule && std::ranges::size(start.alone.members()) == 1)
        start.instead_of_one = start.alone;
    start.enables_zones = o.autopilot || !o.zone.empty();
    return start;
}

}  // namespace quorate::inline v1::service

#endif
