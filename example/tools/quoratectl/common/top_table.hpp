// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_TOP_TABLE_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_TOP_TABLE_HPP

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <map>
#include <string>
#include <utility>
#include <vector>
#include "link.hpp"
#include "members_table.hpp"
#include "samples.hpp"
#include "seen_server.hpp"

/// What `top` shows: the state of the members, and what they did since the previous look.
namespace quoratectl {

/// What was seen at one time.
struct moment {
    steady::time_point when{};
    sight seen{};
    std::map<std::uint64_t, samples> numbers{};  ///< by the id of the node

    moment() = default;
    moment(steady::time_point now, sight s) : when{now}, seen{std::move(s)} {
        for (auto const& server : seen.servers)
            numbers.emplace(server.id.value, samples{server.metrics});
    }
    /// The server that knows most about the members: the leader, or else any that lists them.
    seen_server const* guide() const {
        auto const knows = [](seen_server const& s) { return s.members.has_value(); };
        auto const* const leader = leader_of(seen.servers);
        if (leader && knows(*leader)) return leader;
        auto const any = std::ranges::find_if(seen.servers, knows);
        return any == seen.servers.end() ? nullptr : &*any;
    }
};

/// The role that the member's server reports, or else what the leader knows. A server may answer
/// this tool and yet not reach its leader.
inline std::string top_role(service::member_view const& m, seen_server const* server) {
    if (server && !server->runs()) return server->state;
    if (m.answers == quorate::reachability::no) return "DOWN";
    if (!server) return m.answers == quorate::reachability::yes ? "answers" : "?";
    if (m.witness) return "witness";
    if (server->role == "pre_candidate") return "candidate";
    if (server->role != "follower" || m.votes) return server->role;
    return m.spare ? "spare" : "learner";
}

inline std::string top_cell(top_column const& column, samples const& now, samples const& before,
                            double seconds) {
    std::array<char, 32> text{"-"};
    auto const print = [&](int decimals, double value) {
        std::snprintf(text.data(), text.size(), "%.*f", decimals, value);
    };
    if (column.shows == top_column::kind::value) print(0, now.value(column.sample));
    else if (column.shows == top_column::kind::rate)
        print(0, std::round(now.growth(column.sample, before) / seconds));
    else if (auto const took = now.p99(column.sample, before))
        print(*took < 0.1 ? 1 : 0, *took * 1000);
    return text.data();
}

/// What an operator should know and the table has no room for.
inline std::string top_notes(moment const& now) {
    std::string out;
    for (auto const& s : now.seen.servers) {
        auto const add = [&](std::string const& text) {
            out += node_name(s.id) + ": " + printable_utf8(text) + "\n";
        };
        if (!s.stalled.empty())
            add(s.stalled == "machine" ? "its state machine is stalled"
                                       : "its " + s.stalled + " is stalled");
        if (s.behind) add("it is far behind in applying the log");
        for (auto const& text : s.warnings) add(text);
        out += disk_note(s);
        if (now.numbers.at(s.id.value).value("quorate_repairs") != 0)
            add("it is repairing its log, and cannot vote until that is complete");
        if (!s.runs()) add(s.note);
        else if (!s.leader) add("it knows no leader; " + s.note);
    }
    for (auto const& text : now.seen.missing) out += printable_utf8(text) + "\n";
    if (!informant_of(now.seen.servers))
        if (auto const waiting = waiting_text(now.seen.servers); !waiting.empty())
            out += waiting + "\n";
    return out.empty() ? "" : "\n" + out;
}

/// `columns` are those of the tool. They are shown between the lag and the time of a sync.
inline std::string top_table(moment const& now, moment const& before,
                             std::vector<top_column> columns) {
    auto const seconds =
        std::max(0.001, std::chrono::duration<double>(now.when - before.when).count());
    auto const* const guide = now.guide();
    if (!guide || !guide->members)
        return "no server knows the members: check --at, and that the cluster was bootstrapped\n" +
               top_notes(now);
    columns.push_back({"sync ms", top_column::kind::p99_ms,
                       R"(quorate_disk_call_seconds_bucket{call="sync",le=")"});
    std::vector<table_row> rows{{"id", "role", "lag"}};
    for (auto const& c : columns) rows.front().push_back(c.title);
    for (auto const& m : guide->members->members) {
        auto const found = std::ranges::find(now.seen.servers, m.id, &seen_server::id);
        auto const* const server = found == now.seen.servers.end() ? nullptr : &*found;
        auto const old = before.numbers.find(m.id.value);
        bool const has_numbers = server && !server->metrics.empty() && old != before.numbers.end();
        table_row row{std::to_string(m.id.value), top_role(m, server), lag_text(m)};
        for (auto const& c : columns)
            row.push_back(
                has_numbers ? top_cell(c, now.numbers.at(m.id.value), old->second, seconds) : "-");
        rows.push_back(std::move(row));
    }
    return (guide->leader ? node_name(guide->leader) : "nobody") + " leads in term " +
           std::to_string(guide->term) +
           "; quorum system: " + printable_utf8(guide->members->system) + "\n\n" +
           aligned(rows, [](std::size_t i) { return i != 1; }) + protection_line(*guide->members) +
           top_notes(now);
}

}  // namespace quoratectl

#endif
