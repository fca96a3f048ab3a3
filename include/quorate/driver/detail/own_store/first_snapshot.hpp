// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_FIRST_SNAPSHOT_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_FIRST_SNAPSHOT_HPP

#include <cassert>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/driver/detail/machine/machine_lane.hpp>
#include <quorate/driver/detail/pump.hpp>
#include <quorate/driver/detail/rules_of.hpp>
#include <quorate/driver/detail/snapshots/snapshots.hpp>
#include <quorate/failure.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::driver {

/// The steps of `stage::importing`: a founder saves its machine as the state after entry 1, and its
/// log begins there (rule: imports-precede-the-log). Used on the node's strand.
template <class Policies, class Network>
struct first_snapshot {
    driver::pump<Policies, Network>& pump;
    machine_lane<Policies>& machine;
    driver::snapshots<Policies, Network>& snapshots;

    template <class Configuration>
    [[gnu::cold]] void save(Configuration const& first, cluster_id cluster) const {
        auto const at = pump.raft()->first_entry(first);
        auto const payload = core::payload_of<rules_of<Policies>>(first);
        log_past past;
        past.pass_configuration(payload.view());
        machine.start_at({}, past);
        snapshots.begin_saving({at, {{at, payload}}}, cluster);
    }
    /// Call it after each job. Returns whether the snapshot is durable; a failure stops the node.
    [[gnu::cold]] bool end_job() const {
        if (snapshots.is_saving() || !pump.works()) return false;
        auto const bad = snapshots.maker().take_failure();
        if (bad)
            pump.fail({bad.code, "nothing was imported, and the data is unchanged: " + bad.text});
        return !bad;
    }
    /// Precondition: the snapshot is durable.
    [[gnu::cold]] void adopt() const {
        auto const& maker = snapshots.maker();
        assert(maker.made().at.index);
        failure bad;
        auto first =
            decode_configurations<rules_of<Policies>>(maker.head().base.configurations, bad);
        if (bad) return pump.fail(std::move(bad));
        machine.start_at(maker.made().at.index, machine.past());
        machine.await_state(false);
        snapshots.start_from(maker.made());
        pump.step([&](auto& raft, auto& effects) {
            raft.bootstrap(std::move(first.back().value), pump.now(), effects, maker.made());
        });
    }
};

}  // namespace quorate::inline v1::driver

#endif
