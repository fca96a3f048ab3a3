// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_MEMBERS_TABLE_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_MEMBERS_TABLE_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/service/admin/cluster_view.hpp>
#include <quorate/service/text/escape.hpp>
#include <string>
#include <vector>
#include "seen_server.hpp"
#include "table.hpp"

/// The members of a cluster, for people.
namespace quoratectl {

inline std::string lag_text(service::member_view const& m) {
    return m.lag ? std::to_string(*m.lag) : "?";
}

inline std::string reachability_text(service::member_view const& m, quorate::node_id asked) {
    if (m.answers == quorate::reachability::unknown) return m.id == asked ? "was asked" : "?";
    if (m.answers == quorate::reachability::no) return "DOES NOT ANSWER";
    if (m.waits_for_snapshot) return "answers, waits for a snapshot";
    if (!m.snapshot_percent) return "answers";
    return "answers, has " + std::to_string(*m.snapshot_percent) + " % of a snapshot";
}

inline std::string state_text(service::member_view const& m, service::cluster_view const& v,
                              std::string const& program) {
    if (m.other_store)
        return "ANOTHER STORE " + quorate::to_text(*m.other_store).substr(0, 8) +
               "... answers there: wiped? then: " + program + " replace " +
               std::to_string(m.id.value) + " " + m.address;
    if (m.id == v.leader) return "leads";
    return reachability_text(m, v.asked) +
           (m.repairs ? ", REPAIRS ITS LOG: no vote until it is whole" : "") +
           (m.refuses ? ", REFUSES ENTRIES: see doc/repair.md" : "");
}

/// `program` is the name of the tool, for the commands that the table suggests.
inline std::string members_table(service::cluster_view const& v, std::string const& program) {
    std::vector<table_row> rows{{"id", "address", "role", "lag", "priority", "state"}};
    for (auto const& m : v.members)
        rows.push_back({std::to_string(m.id.value), m.address, m.votes ? "voter" : "learner",
                        lag_text(m), std::to_string(m.priority), state_text(m, v, program)});
    auto out = "decides: " + service::terminal_text(v.system) + "  (configuration " +
               std::to_string(v.at.index.value) + (v.committed ? "" : ", not committed") +
               ", commit index " + std::to_string(v.commit.value) + ")\n";
    if (!v.change.empty()) out += "under way: " + service::terminal_text(v.change) + "\n";
    return out + aligned(rows, [](std::size_t i) { return i == 0 || i == 3 || i == 4; });
}

}  // namespace quoratectl

#endif
