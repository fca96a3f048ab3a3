// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_CATALOG_TABLE_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_CATALOG_TABLE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/piloting/detail/time_text.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "../common/ending.hpp"
#include "../common/table.hpp"
#include "../json.hpp"
#include "../planning/catalog_progress.hpp"
#include "planning.hpp"

/// What the command `autopilot` prints for hosts. Pure.
namespace quoratectl {

/// Each word is preceded by ", ".
inline std::string roles_text(payloads::listed_host const& h) {
    return (h.state == "active" ? "" : ", " + h.state) + (h.catalog ? ", catalog" : "");
}

inline table_row row_of(payloads::listed_host const& h, bool is_complete) {
    constexpr std::uint64_t silent_ms_max = 1'000'000'000'000;  // fits into a `duration`
    std::chrono::milliseconds const silent{std::min(h.silent_ms, silent_ms_max)};
    auto const health =
        responds(h) ? h.health : h.health + " for " + quorate::piloting::time_text(silent);
    return {std::to_string(h.id),
            h.address.value_or("?"),
            h.zone.value_or("-"),
            std::to_string(h.replicas),
            std::to_string(h.leaders),
            !responds(h)       ? "-"
            : !is_complete     ? "?"
            : h.needed_by == 0 ? "yes"
                               : "NO",
            health + roles_text(h) + (h.witness ? ", witness" : "") + (h.full ? ", FULL" : "")};
}

inline std::string counts_text(payloads::group_counts const& n) {
    auto out = std::to_string(n.live) + " live";
    for (auto const& [name, count] : {std::pair{" being created", n.creating},
                                      {" being destroyed", n.destroying},
                                      {" with too few replicas", n.degraded},
                                      {" weaker than the hosts allow", n.weakened.value_or(0)},
                                      {" WAITING FOR DISK SPACE", n.without_room.value_or(0)},
                                      {" WITHOUT A LEADER", n.leaderless},
                                      {" WITHOUT ANY REPLICA", n.lost},
                                      {" WITH A SECOND COPY", n.conflicting}})
        if (count != 0) out += ", " + std::to_string(count) + name;
    return out;
}

inline std::string sole_holders_text(payloads::catalog_overview const& all) {
    std::vector<std::string> names;
    for (auto const& h : all.hosts)
        if (h.sole_copies.value_or(0) != 0) names.push_back(host_name({h.id}));
    for (auto const& z : all.zones)
        if (z.sole_copies.value_or(0) != 0) names.push_back("zone " + z.name);
    return joined(names, ", ");
}

/// Empty if the host has not yet learned the sizes from the catalog's leader.
inline std::string space_table(payloads::catalog_overview const& all) {
    auto const cell = [](payloads::number bytes) {
        return bytes ? service::size_text(*bytes) : "?";
    };
    std::vector<table_row> rows{{"disk of", "used", "free", "room", "data", "fits elsewhere"}};
    for (auto const& h : all.hosts) {
        auto const& s = h.space;
        if (!s.replica_bytes) return "";
        auto const why = service::why_data_does_not_fit(s);
        rows.push_back({host_name({h.id}), cell(s.used_bytes), cell(s.free_bytes),
                        cell(s.room_bytes), cell(s.replica_bytes),
                        !s.missing_bytes || !all.complete ? "?"
                        : why.empty()                     ? "yes"
                                      : (*s.missing_bytes == 0 ? "no: " : "NO: ") + why});
    }
    return aligned(std::move(rows), [](std::size_t i) { return 1 <= i && i <= 4; }) + "\n";
}

inline std::string catalog_table(payloads::catalog_overview const& all) {
    using std::to_string;
    std::string out;
    auto const line = [&](std::string const& name, std::string const& text) {
        if (!text.empty()) out += printable_utf8(name + ": " + text) + "\n";
    };
    line("autopilot",
         all.phase + (all.leader ? " (" + host_name({*all.leader}) + " leads the catalog)" : ""));
    line("status", all.text);
    std::vector<table_row> rows{
        {"id", "address", "zone", "replicas", "leaders", "may fail", "state"}};
    std::vector<node_id> members;
    for (auto const& h : all.hosts) {
        rows.push_back(row_of(h, all.complete));
        if (h.catalog) members.push_back({h.id});
    }
    if (!all.leader) {
        line("the catalog's last known hosts", ids_text(members));
        return out;
    }
    out += "\n" +
           aligned(std::move(rows), [](std::size_t i) { return i == 0 || i == 3 || i == 4; }) +
           "\n";
    out += space_table(all);
    line("groups", counts_text(all.groups));
    line("moves", to_string(all.groups.moving) + " in flight, " + to_string(all.moves_done) +
                      " done, " + to_string(all.moves_failed) + " failed");
    std::vector<std::string> survived, needed;
    for (auto const& z : all.zones)
        if (all.complete) (z.needed_by == 0 ? survived : needed).push_back(z.name);
    line("any one of these zones may fail", joined(survived, ", "));
    line("zones that MUST NOT fail", joined(needed, ", "));
    if (all.complete) line("may have the only copies of a write", sole_holders_text(all));
    auto const name_of = [](auto const& n) {
        return n.group ? "group " + to_string(*n.group) : "the catalog";
    };
    for (auto const& n : all.troubles) line("NEEDS AN OPERATOR: " + name_of(n), n.text);
    for (auto const& n : all.moves) line(name_of(n), n.text);
    return out;
}

inline ending catalog_ending(payloads::catalog_overview const& all) {
    auto const fields = [all](service::json_writer& out) {
        service::write_fields(out, all, [](std::string_view) { return false; });
    };
    return {.text = catalog_table(all), .fields = fields, .is_table = true};
}

}  // namespace quoratectl

#endif
