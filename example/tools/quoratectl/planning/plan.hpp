// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_PLAN_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_PLAN_HPP

#include <cstdint>
#include <map>
#include <optional>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

/// What is left to do for a request.
namespace quorate::inline v1::service::planning {

enum class step_kind : std::uint8_t {
    create,
    destroy,
    drop,
    add,
    move,
    upgrade,
    backup,
    address,
    remove,
    priority,
    transfer,
    open
};

/// What is done to one group. Every step may be repeated.
struct step {
    step_kind kind = step_kind::create;
    group_id group{};
    /// The hosts to ask: each of them for `drop`, one after the other for `backup`, otherwise one.
    std::vector<node_id> at{};
    node_id from{};             ///< for `move`, `remove` and `transfer`
    std::vector<node_id> to{};  ///< the hosts that get a replica, or a new address
    bool force = false;
    std::vector<cluster_request> edits{};  ///< in order; for `add` and from `remove` on
    std::string hint{};                    ///< is appended to the reason if the step fails
    /// For `drop`: the hosts whose replicas are outdated, with their commit indexes.
    std::map<node_id, std::uint64_t> outdated{};
    std::string enables{};        ///< for `upgrade`, in words
    bool is_preparation = false;  ///< the group needs another step after this one
    /// For a `move` that changes the role: whether the new host is a witness.
    std::optional<bool> new_role_is_witness{};
    std::string warning{};  ///< for the operator, although the step succeeds
    friend bool operator==(step const&, step const&) = default;
};

/// Why nothing can be done to a group now.
struct obstacle {
    group_id group{};
    std::string why{};
    bool is_final = false;  ///< waiting does not help
};

struct host_plan {
    obstacle refusal{};  ///< of the whole request, if its text is not empty
    std::vector<step> steps{};
    std::vector<obstacle> obstacles{};
    std::uint64_t unchanged = 0;  ///< groups that are as the request wants them

    void wait(group_id g, std::string why) { obstacles.push_back({g, std::move(why)}); }
    void refuse(group_id g, std::string why) { obstacles.push_back({g, std::move(why), true}); }
};

/// The hosts that earlier steps of this run have chosen for a group. The choice must stay, because
/// such a step may still take effect.
using placements = std::map<group_id, std::vector<node_id>>;

}  // namespace quorate::inline v1::service::planning

#endif
