// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_LOST_QUORUM_REPORT_HPP
#define QUORATE_NODE_LOST_QUORUM_REPORT_HPP

#include <quorate/codecs/detail/added_fields.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <string>
#include <vector>

namespace quorate::inline v1 {

/// What it costs, or has cost, that the survivor goes on alone.
struct lost_quorum_report {
    node_id survivor;
    std::string before;                       ///< the configuration that decided, as text
    std::vector<membership::member> missing;  ///< the others: what only they hold is lost
    log_id last;                              ///< the survivor's log goes up to here
    /// Where the configuration stands in which the survivor is alone.
    log_index index;
    cluster_id old_cluster;
    cluster_id new_cluster;            ///< none if nothing was written
    shared_bytes old_configuration{};  ///< `before`, as the payload of its log entry
    /// Sets of nodes, each with the survivor, whose best log has every committed entry under the
    /// conditions of `advice`. Those nearest to the survivor's zone come first. A set that is a
    /// quorum needs no recovery, and is left out. Empty if nothing can be promised.
    codecs::unencoded<std::vector<std::vector<node_id>>> compare{};
    /// Whether a recovery keeps all writes, in lines for the operator. Empty after a refusal.
    codecs::unencoded<std::string> advice{};
};

/// What the report says, in lines for the operator.
inline std::string to_text(lost_quorum_report const& r) {
    std::string missing;
    for (auto const& m : r.missing)
        missing += (missing.empty() ? "node " : ", node ") + std::to_string(m.who.id.value) +
                   " at " + m.address;
    auto const self = "node " + std::to_string(r.survivor.value);
    auto const last = "entry " + std::to_string(r.last.index.value);
    auto const alone = "entry " + std::to_string(r.index.value) + ", which makes " + self +
                       " the only member, in ";
    auto const cluster = " instead of " + to_text(r.old_cluster) + "\n";
    return "previous quorum: " + r.before + "\n" + "missing: " + missing + "\n" +
           "kept: the log of " + self + ", up to " + last + " of term " +
           std::to_string(r.last.term.value) +
           ", including any entries at its end that were never committed\n" +
           "LOST: anything that the other members committed after " + last +
           "; clients may have seen those writes succeed\n" +
           (r.new_cluster
                ? "written: " + alone + "the new cluster " + to_text(r.new_cluster) + cluster
                : "would be written: " + alone + "a new cluster" + cluster + *r.advice);
}

}  // namespace quorate::inline v1

#endif
