// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_RESTORE_RECORD_HPP
#define QUORATE_DRIVER_DETAIL_START_RESTORE_RECORD_HPP

#include <cstdint>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// From which backup a cluster was restored (doc/contributing/formats/wal.md). A restore writes it,
/// and the other members copy `origin` from their peers. A recovered server writes it at its first
/// start, without an origin. Earlier releases ignore the file.
struct restore_record {
    cluster_id cluster{};
    std::uint64_t origin = 0;  ///< see `affiliation`
    /// The configuration entry of the backup or the lost cluster, until the quorum system changes
    /// for the first time (rule: voters-return-once).
    std::string former{};

    /// Whether this log has given up its restored state to join another cluster, and is empty.
    bool is_discarded(recovered_log const& log) const { return !former.empty() && !log.last; }

    /// Blocks. A missing or damaged file leaves the record as it is.
    template <class File>
    [[gnu::cold]] failure read(File& file, incarnation store) {
        std::vector<recorded_types::alternative> rows;
        auto bad = file.read(store, rows);
        if (3 <= rows.size())
            *this = {{rows[1].fingerprint, rows[2].fingerprint},
                     rows[0].fingerprint,
                     std::move(rows[0].text)};
        return bad;
    }
    /// Blocks. The file must have been read, which tells it the store.
    template <class File>
    [[gnu::cold]] failure write(File& file) const {
        return file.write({{origin, former}, {cluster.high, {}}, {cluster.low, {}}});
    }
};

/// Whether a restore or a recovery has written this log, and its node has not led since. Both end
/// the log with a configuration of one member, and mark that entry as the node's arrival.
template <class Quorum>
[[gnu::cold]] bool is_unstarted(recovered_log const& log, std::string_view terms) {
    if (log.configurations.empty() || log.joined != log.last) return false;
    auto const& newest = log.configurations.back();
    if (newest.at.index != log.last) return false;
    auto const c = membership::decode_configuration<Quorum>(newest.payload.view(), terms);
    return c && !c->target && c->current.members.size() == 1 &&
           c->is_member({log.identity.node, log.identity.store});
}

}  // namespace quorate::inline v1::driver

#endif
