// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_RECOVERY_STAGE_SURVIVAL_HPP
#define QUORATE_DRIVER_DETAIL_RECOVERY_STAGE_SURVIVAL_HPP

#include <quorate/codecs/writer.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/driver/detail/recovery/lone_survivor.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::driver {

/// Stages what `plan_survival` has planned, for the cluster `fresh`. A failure stages nothing.
template <class Terms, class Store, class Quorum>
failure stage_survival(Store& store, lone_survivor<Quorum>& survivor, cluster_id fresh) {
    auto& report = survivor.report;
    if (fresh == report.old_cluster)
        return {errc::configuration_invalid,
                "recover: the new cluster UUID must differ from that of the lost cluster"};
    report.new_cluster = survivor.next.era.cluster = fresh;
    writer payload;
    membership::encode(payload, survivor.next, Terms::name);
    bytes_view const one[] = {payload.view()};
    // The new cluster is written first. So whatever a crash leaves of these writes, this node never
    // goes on alone under the UUID of the old cluster, next to members of it that come back.
    store.bind_cluster(fresh);
    store.save_ballot(survivor.ballot);
    store.append(seal_run({survivor.ballot.term, report.index}, entry_kind::configuration, one));
    store.save_joined(report.index);
    return {};
}

}  // namespace quorate::inline v1::driver

#endif
