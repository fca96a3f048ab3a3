// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CTL_TOP_TABLE_HPP
#define QUORATE_EXAMPLE_KV_CTL_TOP_TABLE_HPP

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdio>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "members_table.hpp"
#include "samples.hpp"
#include "servers.hpp"

/// What `kv_ctl top` shows: how the members are now, and what they did since it looked before.
namespace kv_ctl {

/// What was seen at one time.
struct moment {
    steady::time_point when{};
    sight seen{};
    std::map<std::string, samples> numbers{};  ///< by the id of the node

    moment() = default;
    moment(steady::time_point now, sight s) : when{now}, seen{std::move(s)} {
        for (auto const& server : seen.servers)
            numbers.emplace(server.field("id"), samples{server.metrics});
    }
    /// The server that knows most of the members: the leader, or else any that knows them.
    seen_server const* guide() const {
        auto const knows = [](seen_server const& s) { return !s.members.empty(); };
        auto const* const leader = servers::leader_of(seen.servers);
        if (leader && knows(*leader)) return leader;
        auto const any = std::ranges::find_if(seen.servers, knows);
        return any == seen.servers.end() ? nullptr : &*any;
    }
};

using top_row = std::array<std::string, 9>;

/// What it does, as its server says; else as the leader sees it. A server may answer here, and yet
/// not reach its leader.
inline std::string top_role(std::string_view member, seen_server const* server) {
    if (server && server->field("state") != "running") return server->field("state");
    if (part(member, "answers") == "no") return "SILENT";
    if (!server) return part(member, "answers") == "yes" ? "answers" : "?";
    auto const role = server->field("role");
    if (role == "pre_candidate") return "candidate";
    return role == "follower" && part(member, "votes") == "no" ? "learner" : role;
}

/// What it did between the two moments.
inline void put_work(top_row& row, samples const& now, samples const& before, double seconds) {
    auto const in_ms = [&](char const* buckets) {
        auto const took = now.p99(buckets, before);
        std::array<char, 32> text{"-"};
        if (took)
            std::snprintf(text.data(), text.size(), *took < 0.1 ? "%.1f" : "%.0f", *took * 1000);
        return std::string{text.data()};
    };
    auto const rate = [&](char const* count) {
        return std::to_string(static_cast<long>(now.growth(count, before) / seconds + 0.5));
    };
    row[3] = std::to_string(static_cast<long>(now.value("quorate_kv_clients")));
    row[4] = rate("quorate_kv_command_seconds_count{kind=\"read\"}");
    row[5] = in_ms("quorate_kv_command_seconds_bucket{kind=\"read\",le=\"");
    row[6] = rate("quorate_kv_command_seconds_count{kind=\"write\"}");
    row[7] = in_ms("quorate_kv_command_seconds_bucket{kind=\"write\",le=\"");
    row[8] = in_ms("quorate_disk_call_seconds_bucket{call=\"sync\",le=\"");
}

/// What an operator should know and the table has no room for.
inline std::string top_notes(moment const& now) {
    std::string out;
    for (auto const& s : now.seen.servers) {
        auto const name = "node " + s.field("id") + ": ";
        if (auto const work = s.field("stalled"); work != "nothing")
            out += name + "its " + work + " stands still\n";
        if (s.field("behind") == "yes") out += name + "it is far behind in applying the log\n";
        for (auto const* const trouble : {"snapshot_error", "certificate_warning"})
            if (auto const text = s.field(trouble); !text.empty()) out += name + text + "\n";
        if (now.numbers.at(s.field("id")).value("quorate_repairs") != 0)
            out += name + "it has lost a part of its log, and has no vote until it is back\n";
        if (s.field("state") != "running") out += name + s.field("note") + "\n";
        else if (s.field("leader") == "0")
            out += name + "it knows no leader; " + s.field("note") + "\n";
    }
    auto missing = now.seen.missing;
    for (auto at = missing.find("; "); at != missing.npos; at = missing.find("; ", at))
        missing.replace(at, 2, 1, '\n');
    if (!missing.empty()) out += missing + "\n";
    return out.empty() ? "" : "\n" + out;
}

inline std::string top_table(moment const& now, moment const& before) {
    auto const seconds =
        std::max(0.001, std::chrono::duration<double>(now.when - before.when).count());
    auto const* const guide = now.guide();
    if (!guide) return "no server knows the members\n" + top_notes(now);
    std::vector<top_row> rows{
        {"id", "role", "lag", "clients", "reads/s", "p99 ms", "writes/s", "p99 ms", "sync ms"}};
    for_each_member(guide->members, [&](std::string_view line) {
        std::string const id{part(line, "id")};
        auto const& all = now.seen.servers;
        auto const server = std::ranges::find(all, id, [](auto const& s) { return s.field("id"); });
        top_row row;
        row.fill("-");
        row[0] = id;
        row[1] = top_role(line, server == all.end() ? nullptr : &*server);
        row[2] = part(line, "lag");
        auto const old = before.numbers.find(id);
        if (server != all.end() && !server->metrics.empty() && old != before.numbers.end())
            put_work(row, now.numbers.at(id), old->second, seconds);
        rows.push_back(std::move(row));
    });
    auto const leader = guide->field("leader");
    return (leader == "0" ? "nobody leads" : "node " + leader + " leads") + " in term " +
           guide->field("term") + "; decides: " + kv_client::info_field(guide->members, "system") +
           "\n\n" + aligned(rows, [](std::size_t i) { return i != 1; }) + top_notes(now);
}

}  // namespace kv_ctl

#endif
