// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_SYSTEM_TEXT_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_SYSTEM_TEXT_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/from_tree.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/service/detail/admin/hints.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Converts between a node's quorum type and the text form of doc/quorums.md, in which operators
/// read and write quorum systems.
namespace quorate::inline v1::service {

using quorums::from_tree;
using quorums::gates_of_system;
using quorums::gates_text;
using quorums::is_majority;
using quorums::majority_of;
using quorums::outer_thresholds;
using quorums::system_gates;
using quorums::system_text;

/// Replaces `system` by the one in the text. Returns what is wrong, or an empty string.
template <class Quorum>
std::string read_system(std::string_view text, Quorum& system, admin_hints const& hints = {}) {
    threshold_tree tree;
    letter_names names;
    auto const rule = membership::without_lease(text);
    if (auto const error = threshold_tree::parse(rule, names, tree)) return to_text(error, rule);
    auto q = service::from_tree(tree, system);
    if (!q)
        return "this server's quorum type '" + std::string{std::string_view{Quorum::name}} +
               "' cannot express that system; the type is " + hints.quorum_choice;
    auto const kept = membership::lease_text(quorums::lease_of(*q));
    auto const named = text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
    if (rule != text && named != std::string{rule} + kept)
        return "this command cannot change the lease, and the cluster would run " +
               membership::rule_text(*q) + "; leave the lease out";
    system = std::move(*q);
    return "";
}

/// The system in which `to` has the seat of `from`. Nothing if the type does not describe itself by
/// gates. Precondition: `from` votes in it, and `to` does not.
template <class Quorum>
std::optional<Quorum> with_seat_moved(Quorum system, node_id from, node_id to) {
    auto const gates = gates_of_system(system);
    if (!gates) return std::nullopt;
    std::vector<node_id> ids{gates->members.ids().begin(), gates->members.ids().end()};
    std::ranges::replace(ids, from, to);
    if (!read_system(gates_text(*gates, ids), system).empty()) return std::nullopt;
    return system;
}

}  // namespace quorate::inline v1::service

#endif
