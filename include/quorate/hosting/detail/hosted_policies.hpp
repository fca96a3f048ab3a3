// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_HOSTED_POLICIES_HPP
#define QUORATE_HOSTING_DETAIL_HOSTED_POLICIES_HPP

#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/hosting/detail/group_snapshot_store.hpp>
#include <quorate/hosting/detail/shared_log_store.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/node/options.hpp>
#include <quorate/observer.hpp>
#include <quorate/observers/both.hpp>
#include <quorate/transports/shared.hpp>
#include <quorate/work_progress.hpp>
#include <type_traits>
#include <utility>

// A file that only uses hosts needs no more than the names of these two classes.
#ifndef QUORATE_SEPARATE_HOST
#include <quorate/hosting/detail/shared_log.hpp>
#include <quorate/hosting/links.hpp>
#endif

namespace quorate::inline v1::hosting {

template <class Policies>
class links;
template <class Policies>
class shared_log;

/// Passes a node's events to the program's observer, and names the group in their texts.
template <class Observer>
struct group_observer {
    Observer inner;
    group_id group;

    /// The node logs no notice when its group is exposed; see `exposure_watch`.
    static constexpr bool host_logs_exposure = true;
    /// Nor when it is removed from its group, because nothing is left for an operator to do.
    static constexpr bool host_drops_removed = true;

    /// The host reports these once, for all its groups.
    template <class Event>
    static constexpr bool is_of_host =
        std::is_same_v<Event, events::waiting> || std::is_same_v<Event, events::opening> ||
        std::is_same_v<Event, events::disk_used> || std::is_same_v<Event, events::state_changed> ||
        std::is_same_v<Event, events::exposure_changed>;

    template <class Event>
        requires(events::heard_by<Observer, Event> && !is_of_host<Event>)
    void on(Event const& e) {
        if constexpr (requires { e.text; }) {
            auto const text = codecs::concat({"group ", group.value, ": ", e.text});
            auto named = e;
            named.text = text;
            inner.on(std::as_const(named));
        } else {
            inner.on(e);
        }
    }
};

/// The randomness of a host's node, from a seed of its own. Copies of the host's entropy policy
/// might all give the same numbers. It draws only timeouts, because the host draws the UUIDs.
struct seeded_entropy {
    std::uint64_t state = 0;
    std::uint64_t operator()() { return codecs::splitmix64(state); }
};

/// The log store of a host's node. The simulator's observer wraps it, to see each call.
template <class Observer, class Store>
struct observed_by {
    using type = Store;
    static auto options(Observer&, group_id, auto o) { return o; }
    static auto& log_of(auto const& o) { return *o.log; }
};
template <class Observer, class Store>
    requires requires { typename Observer::template store_hook<Store>; }
struct observed_by<Observer, Store> : Observer::template store_hook<Store> {};

/// What the nodes of a `host<Machine, Policies>` are made of: their transport and stores are views
/// of the host's.
template <class Policies>
struct hosted_policies : Policies {
    using transport = transports::shared<links<Policies>>;
    using group_store =
        observed_by<typename Policies::observer, log_stores::shared<shared_log<Policies>>>;
    using log_store = typename group_store::type;
    using snapshot_store = group_snapshot_store<Policies>;
    using entropy = seeded_entropy;
    using observer = group_observer<typename Policies::observer>;

    /// See replica_directories::sync_machines().
    template <class Options>
    static failure sync_machine_directories(Options const& o) {
        return group_store::log_of(o.store).directories().sync_machines();
    }

    template <class Options>
    static std::uint64_t replica_count(Options const& o) {
        return group_store::log_of(o.store).group_count();
    }

    static constexpr bool queues_snapshot_jobs = true;
    /// The engine calls it instead of posting the job to `disk`.
    template <class Options, class Job>
    static void post_snapshot_job(Options const& o, Job job, bool is_long,
                                  work_progress const* progress) {
        auto const work = job.work();
        group_store::log_of(o.store).post_snapshot_job(
            {work, [job = std::move(job)]() mutable { job.report(); }, progress, o.transport.group},
            is_long);
    }
};

/// The options of a host's node, with views that the host has made.
template <class Policies, class Hosted = hosted_policies<Policies>>
node_options<Hosted> options_of_group(host_options<Policies>& o, group_id group,
                                      typename shared_log<Policies>::group_store::options store,
                                      typename Hosted::snapshot_store::options snapshots,
                                      typename links<Policies>::pointer over) {
    return {.id = o.id,
            .core = o.node.core,
            .store = Hosted::group_store::options(o.observer, group, std::move(store)),
            .snapshots = std::move(snapshots),
            .transport = {std::move(over), group},
            .clock = o.clock,
            .entropy = {o.entropy()},
            .observer = {observers::observer_for(o.observer, group), group},
            .disk = o.disk,
            .machine = o.machine,
            .proposals_max = o.node.proposals_max,
            .proposal_bytes_max = o.node.proposal_bytes_max,
            .entry_bytes_max = o.node.entry_bytes_max,
            .reads_max = o.node.reads_max,
            .snapshot_log_bytes = o.node.snapshot_log_bytes,
            .snapshot_bytes_per_second = o.node.snapshot_bytes_per_second,
            .forward_timeout = o.node.forward_timeout,
            .leader_wait = o.node.leader_wait,
            .addresses = o.addresses,
            .drain_before_transfer = o.node.drain_before_transfer,
            .witness = o.witness,
            .check_bytes_per_second = o.check_bytes_per_second};
}

/// A catalog does not depend on the limits and threads that a program has chosen for its own state
/// machines (rule: catalog-passes-limits).
template <class Hosted>
void use_default_limits(node_options<Hosted>& o) {
    group_options const usual;
    o.machine.reset();
    o.proposal_bytes_max = usual.proposal_bytes_max;
    o.entry_bytes_max = usual.entry_bytes_max;
}

}  // namespace quorate::inline v1::hosting

#endif
