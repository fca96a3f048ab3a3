// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_LOST_QUORUM_HPP
#define QUORATE_NODE_LOST_QUORUM_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <optional>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/recovery/lone_start.hpp>
#include <quorate/driver/detail/recovery/recovery_plan.hpp>
#include <quorate/driver/detail/recovery/stage_survival.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/node/detail/default_parts.hpp>
#include <quorate/node/lost_quorum_report.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/quorums/detail/other_kind.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// Plans a recovery, and writes it if there is a `fresh` UUID. See `recover_from_lost_quorum`.
template <class Policies>
std::pair<lost_quorum_report, failure> recover_store(
    typename Policies::log_store::options const& options, node_id id,
    lone_start<quorum_of<Policies>> const& start, std::optional<cluster_id> fresh) {
    if (fresh && !*fresh)
        return {{},
                {errc::configuration_invalid,
                 "recover: the cluster UUID is zero; pass a new random one"}};
    typename Policies::log_store store{options};
    auto [log, bad] = store.open({open_mode::must_exist, id, {}});
    if (bad) return {{}, std::move(bad)};
    auto [survivor, refused] = driver::plan_recovery<typename Policies::terms>(log, start);
    if (!refused && fresh)
        refused = driver::stage_survival<typename Policies::terms>(store, survivor, *fresh);
    if (refused || !fresh) {
        store.close();
        return {std::move(survivor.report), std::move(refused)};
    }
    return {std::move(survivor.report), driver::sync_and_close(store)};
}

}  // namespace quorate::inline v1::driver

/// The last resort: so many nodes are gone for good that no quorum is left, and one survivor goes
/// on alone.
///
/// No protocol can do this safely, because what only the lost nodes knew is lost. So a node has no
/// call for it. It is a tool for an operator, on a store that no process has open. The survivor
/// begins another cluster, with a UUID of its own and with the survivor's log as its history. A
/// lost member that comes back names the old cluster and is refused; otherwise several of them
/// could form an old quorum and decide against the survivor. Further members come as to any
/// cluster: their stores are wiped, they join, and a change adds them.
namespace quorate::inline v1 {

/// Tells what `recover_from_lost_quorum` would cost. Of several surviving servers take the one with
/// the greatest `last`. A witness is refused, but its report shows how far the log went. The
/// report's `advice` says whether all writes can be kept.
///
/// Precondition: no process has the store open. Opening it is a start of its node:
/// the start is counted and a torn tail is cut. Log, ballot and cluster stay what they are.
///
/// Blocks the calling thread. Errors: configuration_invalid (why it must not be done), store_*.
template <class Policies>
std::pair<lost_quorum_report, failure> look_at_lost_quorum(
    typename Policies::log_store::options const& options, node_id id) {
    using start = driver::lone_start<quorum_of<Policies>>;
    return driver::recover_store<Policies>(
        options, id, start::awaiting(id, driver::awaits_voters::always), std::nullopt);
}
/// The same for the recovery that orders the system `alone`.
template <class Policies>
std::pair<lost_quorum_report, failure> look_at_lost_quorum(
    typename Policies::log_store::options const& options, node_id id,
    quorum_of<Policies> const& alone) {
    return driver::recover_store<Policies>(options, id, alone, std::nullopt);
}

/// Makes the node of this store the only member, and gives its cluster the UUID `fresh`, which must
/// not be the old one. The cluster is pending until all former voters are members again, or a
/// change orders another system. At its next start, the node saves a snapshot before it leads, and
/// continues at higher indexes. Precondition: no process has the store open.
///
/// Blocks the calling thread. Errors: configuration_invalid (why it must not be done), store_*.
/// After store_io or store_full a part may have been written: try again, with another `fresh`.
/// After any other error nothing was written.
template <class Policies>
std::pair<lost_quorum_report, failure> recover_from_lost_quorum(
    typename Policies::log_store::options const& options, node_id id, cluster_id fresh) {
    using start = driver::lone_start<quorum_of<Policies>>;
    return driver::recover_store<Policies>(
        options, id, start::awaiting(id, driver::awaits_voters::always), fresh);
}
/// The same, but it orders `alone`, a quorum system of this node only, so the cluster serves from
/// one disk. A default value of a type that has no such system leaves it pending.
template <class Policies>
std::pair<lost_quorum_report, failure> recover_from_lost_quorum(
    typename Policies::log_store::options const& options, node_id id,
    quorum_of<Policies> const& alone, cluster_id fresh) {
    return driver::recover_store<Policies>(options, id, alone, fresh);
}

/// A value of another quorum type: these do not compile, and say what to do.
template <class Policies, quorums::other_kind_than<quorum_of<Policies>> Other>
std::pair<lost_quorum_report, failure> look_at_lost_quorum(
    typename Policies::log_store::options const&, node_id, Other const&) {
    quorum_of<Policies> needed;
    quorums::refuse_kind<Other>(needed);
    return {};
}
template <class Policies, quorums::other_kind_than<quorum_of<Policies>> Other>
std::pair<lost_quorum_report, failure> recover_from_lost_quorum(
    typename Policies::log_store::options const& options, node_id id, Other const& alone,
    cluster_id) {
    return look_at_lost_quorum<Policies>(options, id, alone);
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
