// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_AUTOPILOT_CLUSTER_SEARCH_HPP
#define QUORATE_DRIVER_DETAIL_AUTOPILOT_CLUSTER_SEARCH_HPP

#include <cstdint>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/autopilot/affiliation.hpp>
#include <quorate/driver/detail/autopilot/cluster_choice.hpp>
#include <quorate/driver/detail/autopilot/restored_start.hpp>
#include <quorate/driver/detail/start/restore_record.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// `is_lone` is the result of `is_unstarted`.
inline offline_data offline_data_of(recovered_log const& log, restore_record const& record,
                                    bool is_lone) {
    bool const is_restored = record.origin != 0 && record.cluster == log.identity.cluster;
    if (is_lone) return is_restored ? offline_data::restored : offline_data::recovered;
    return is_restored && record.is_discarded(log) ? offline_data::discarded : offline_data::none;
}

/// For a log that `is_unstarted`: makes the record of its recovery, unless it has a record already.
/// Returns whether it did.
inline bool record_recovery(recovered_log const& log, restore_record& record) {
    auto const& all = log.configurations;
    if (record.cluster == log.identity.cluster || all.size() < 2) return false;
    record = {log.identity.cluster, 0, string_of(all[all.size() - 2].payload.view())};
    return true;
}

/// What a server with an automatic start knows about its cluster, besides its log. Used on the
/// node's strand, except for `job`.
class cluster_search {
public:
    /// Belongs to the disk while it opens the log or writes the record.
    struct disk_job {
        restore_record record{};
        offline_data found = offline_data::none;
        bool may_ask = false;  ///< the list has other servers
        bool reopens = false;
        bool has_failed = false;
    };

    cluster_choice choice;
    core::on_demand<restored_start> restored;  ///< while a restored server asks
    cluster_id restored_cluster;               ///< that it would found
    disk_job job;
    std::string listed_system;  ///< the list's quorum system, encoded

    /// The log is open, and `job` has its record. A recovery has outdated that of another cluster.
    [[gnu::cold]] void on_opened(store_identity const& store) {
        bool const is_known = job.reopens && record_.cluster == store.cluster;
        if (!is_known)
            record_ = job.record.cluster == store.cluster ? job.record : restore_record{};
        must_retry_ = job.has_failed;
        // Recovered data equals no other server's.
        choice.set_origin(job.found == offline_data::recovered ? store.store.low | 1U
                                                               : record_.origin);
    }
    /// This server belongs to `cluster`, of which a member announces `origin`.
    [[gnu::cold]] void learn_origin(cluster_id cluster, std::uint64_t origin) {
        if (origin == 0 || (record_.cluster == cluster && record_.origin != 0)) return;
        if (record_.cluster != cluster) record_ = {cluster};
        record_.origin = origin;
        choice.set_origin(origin);
        is_unsaved_ = true;
    }

    /// See `restore_record::former`.
    std::string const& former_configuration() const { return record_.former; }
    /// The log has this configuration, after `before` unless that is null
    /// (rule: voters-return-once).
    template <class Quorum>
    [[gnu::cold]] void follow(membership::configuration<Quorum> const& c,
                              membership::configuration<Quorum> const* before, member_id self) {
        if (record_.former.empty() || precedes_recovery(c.era)) return;
        if (before && precedes_recovery(before->era)) before = nullptr;
        bool const is_alone =
            (*c.current.sole_voter || c.current.held().size() == 1) && c.current.is_voter(self);
        if (is_alone && (!before || before->current.quorum == c.current.quorum)) return;
        record_.former.clear();
        is_unsaved_ = true;
    }

    /// True if the disk must write `job.record` now; `end_saving` follows.
    bool begin_saving() {
        if (!std::exchange(is_unsaved_, false)) return false;
        job.record = record_;
        return true;
    }
    void end_saving() { must_retry_ = job.has_failed; }
    /// At each tick of the autopilot.
    void next_round() {
        choice.next_round();
        if (std::exchange(must_retry_, false)) is_unsaved_ = true;
    }

    /// Keeps a connection's handshake until this server has a cluster. Another cluster has the same
    /// IDs, so its addresses must not be dialled.
    [[gnu::cold]] void defer(peer_identity const& peer) {
        for (peer_identity& known : deferred_)
            if (known.who == peer.who && known.answered_at == peer.answered_at) {
                known = peer;
                return;
            }
        if (deferred_.size() < 4 * membership::members_max) deferred_.push_back(peer);
    }
    /// A connection that this server had dialled is lost, so its handshake proves nothing.
    void on_lost(node_id id) {
        for (peer_identity& known : deferred_)
            if (known.who.id == id && !known.answered_at.empty()) known.cluster = {};
    }
    std::vector<peer_identity> take_deferred() { return std::exchange(deferred_, {}); }

    /// Whether this text differs from the one of the previous call.
    bool is_news(std::string const& text) { return std::exchange(told_, text) != text; }

private:
    /// A recovered log still has the configurations of the lost cluster. Without a level they name
    /// no cluster, but then the autopilot cannot act either.
    bool precedes_recovery(membership::era const& e) const {
        return e.cluster != record_.cluster &&
               membership::era_of(std::as_bytes(std::span{record_.former})).cluster;
    }

    restore_record record_;
    bool is_unsaved_ = false;
    bool must_retry_ = false;
    std::vector<peer_identity> deferred_;
    std::string told_;
};

}  // namespace quorate::inline v1::driver

#endif
