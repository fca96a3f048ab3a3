// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_DETAIL_RESTORED_HPP
#define QUORATE_BACKUPS_DETAIL_RESTORED_HPP

#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::backups {

/// What a new cluster begins with.
struct restored {
    snapshot_id from;  ///< the state, as the old cluster named it
    log_id at;         ///< the same in the new one, which has skipped ahead
    cluster_id old_cluster;
    cluster_id new_cluster;
    /// The backup's quorum system, such as "majority of (1,2,3)".
    std::string old_quorum_system{};
    /// The payload of the backup's configuration entry (doc/contributing/formats/wire.md).
    shared_bytes old_configuration{};
    codecs::unencoded<bool> is_pending{};  ///< the new cluster waits for its voters
};

/// What the report says, in lines for the operator.
inline std::string to_text(restored const& r) {
    return codecs::concat({"restored: ", r.from.digest.bytes, " bytes of state, as of entry ",
                           r.from.at.index.value, " of cluster ", to_text(r.old_cluster),
                           "\nnew cluster: ", to_text(r.new_cluster),
                           ", which continues after entry ", r.at.index.value, " of term ",
                           r.at.term.value, "\nold quorum system: ", r.old_quorum_system, "\n"});
}

}  // namespace quorate::inline v1::backups

#endif
