// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_AUTOPILOT_HPP
#define QUORATE_AUTOPILOT_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <concepts>
#include <memory>
#include <quorate/driver/detail/calls/engine_access.hpp>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/fwd.hpp>
#include <quorate/node.hpp>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/piloting/detail/node_link.hpp>
#include <quorate/piloting/detail/shell.hpp>
#include <quorate/piloting/options.hpp>
#include <quorate/quorums/renaming.hpp>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1 {

/// Lets a cluster repair itself (doc/autopilot.md). While its node leads, it readmits members that
/// lost their disks, replaces dead voters by spares, and admits new servers as spares. Give one to
/// every node of the cluster:
///
///     quorate::autopilot pilot{node, {.zone = "east"}};
///     co_await pilot.async_start(members, token);
///
/// It uses the node's executor and clock, logs through the node's observer, and ends when the node
/// stops. All functions may be called from any thread. It may be destroyed before or after its
/// node, but before the node's execution context. Destroy a node's autopilot before you construct
/// the next one.
///
/// Among spares, it chooses those with which the cluster survives most failures, and then one in
/// the dead voter's zone. It tries every choice for up to nine voters and spares; a larger cluster
/// may improve in several steps, or miss the best choice.
///
/// A new leader starts all timers at zero. If the program's rule gives another shape for the new
/// voters, the autopilot only replaces a dead voter or returns a lent vote, and applies the rule in
/// the same change. A lent vote does not return to a server without a zone, if the cluster would be
/// worse off because of later moves, or if writes would be in fewer zones.
///
/// The leader refuses a change after which the unlisted voters are a quorum, except for a fallback,
/// the way back, and the opening of a pending cluster. The autopilot then reports `blocked`.
///
/// A server that keeps crashing counts as failed until it has worked for `stable_after`, and only
/// then does its priority make it the leader. After a change fails, the server that it needed is
/// not tried again for a time that doubles, from twice `stable_after` to twice `dead_after`.
///
/// An address may have passed to another cluster's server. So an empty server compares IDs and
/// addresses, and joins a cluster only if one of these holds:
///
/// - The cluster's list has all other servers of its own list, or is a part of its own list.
/// - A server of its list is a member, and either lists it too or has no list.
/// - Most of the other servers of its list are members.
/// - The cluster has no list, and an operator adds the server.
template <class Node>
class autopilot {
public:
    using quorum = typename Node::quorum;
    using default_token = typename Node::default_token;

    /// Attaches an autopilot to a node. Construct it before the node starts, so that peers learn
    /// the zone, and a new cluster gets `levels::with_zones`. If `validate(options)` fails, the
    /// autopilot never acts, and both its status and `async_start` report the error.
    explicit autopilot(Node& node, autopilot_options options = {})
        : node_{node}, invalid_{validate(options)} {
        if (!invalid_ && !options.zone.empty()) invalid_ = node.announce_zone(options.zone);
        shell_ = std::make_shared<piloting::shell>(
            piloting::link_to(driver::engine_access::of(node)), std::move(options));
        shell_->start();
    }
    autopilot(autopilot const&) = delete;
    autopilot& operator=(autopilot const&) = delete;
    /// Detaches the autopilot from its node, which keeps running. A change in progress continues.
    /// An empty node stops looking for its cluster until it has an autopilot again.
    ~autopilot() { shell_->stop(); }

    /// Starts the node, in place of `async_bootstrap`, `async_join` and `async_open`. Every server
    /// makes this call with the same list at every start, also a server that is not in the list:
    ///
    /// - A server with data opens it.
    /// - A restored or recovered server first asks the listed ones, and loads its state only once
    ///   it may create a cluster (doc/backup_howto.md). If the load fails, the node stops.
    /// - An empty server asks the listed ones for their cluster, and waits to be admitted.
    /// - If all listed servers answer and stay empty for `stable_after`, the voter with the lowest
    ///   ID that is not a witness bootstraps the cluster. All except the spares vote, under
    ///   `node_options::rule` or else as a majority.
    ///
    /// Completes when the node listens, which may be before it belongs to a cluster. Signature,
    /// errors and cancellation as `node::async_start`. The node must be alive for this call.
    template <class Token = default_token>
        requires(!std::convertible_to<Token, quorum>)
    auto async_start(std::vector<first_member> members, Token&& token = default_token()) {
        auto all = driver::majority_of<quorum>(members);
        return start(std::move(members), std::move(all), {.follows_rule = true},
                     std::forward<Token>(token));
    }
    /// Also takes the quorum system for a new cluster.
    template <class Token = default_token>
    auto async_start(std::vector<first_member> members, quorum q, Token&& token = default_token()) {
        return start(std::move(members), std::move(q), {}, std::forward<Token>(token));
    }

    /// Returns what the autopilot sees and plans, as of its last tick. `node_status::autopilot` has
    /// the same.
    autopilot_status status() const { return shell_->status(); }

private:
    template <class Token>
    auto start(std::vector<first_member> members, quorum q, driver::start_terms terms,
               Token&& token) {
        auto const& engine = driver::engine_access::of(node_);
        using engine_type = typename std::remove_cvref_t<decltype(engine)>::element_type;
        return driver::initiate<Token, void(error_code, start_report)>(
            driver::initiate_request<engine_type, driver::requests::start<quorum>>{engine}, token,
            driver::start_call::automatic, std::move(members), std::move(q), terms, invalid_);
    }

    Node& node_;
    failure invalid_;
    std::shared_ptr<piloting::shell> shell_;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
