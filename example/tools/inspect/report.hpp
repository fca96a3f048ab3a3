// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_INSPECT_REPORT_HPP
#define QUORATE_EXAMPLE_INSPECT_REPORT_HPP

#include <algorithm>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/hex_digits.hpp>
#include <quorate/entry.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "host_findings.hpp"
#include "log_findings.hpp"
#include "snapshot_findings.hpp"

/// What was found, as one JSON value. table.hpp shows the same to people.
namespace inspect {

namespace json = boost::json;

/// Who is in a configuration, if this program knows its quorum system.
template <class Policies>
std::string configuration_text(quorate::bytes_view payload) {
    auto const c = quorate::membership::decode_configuration<typename Policies::quorum>(
        payload, Policies::terms::name);
    if (c) return quorate::membership::to_text(*c);
    auto const [terms, quorum] = quorate::membership::name_rules(payload);
    if (quorum.empty()) return "cannot be decoded";
    return "of the quorum system " + quorum + " with " + terms +
           ", which this program does not know";
}

template <class Policies>
json::array configurations(std::vector<quorate::stored_configuration> const& all) {
    json::array out;
    for (auto const& c : all)
        out.push_back({{"index", c.at.index.value},
                       {"term", c.at.term.value},
                       {"members", configuration_text<Policies>(c.payload.view())}});
    return out;
}

inline json::array segments(log_findings const& log) {
    json::array out;
    for (auto const& s : log.segments()) {
        bool const is_whole = s.header != stores::segment_header{};
        out.push_back({{"file", s.file},
                       {"bytes", s.bytes},
                       {"first_index", is_whole ? s.header.begin.state.last.index.value + 1 : 0},
                       {"state", !is_whole  ? "damaged header"
                                 : s.counts ? "in use"
                                            : "replaced"}});
    }
    return out;
}

inline json::object snapshot(snapshot_finding const& s) {
    return {{"file", s.file},
            {"index", s.id.at.index.value},
            {"term", s.id.at.term.value},
            {"bytes", s.id.digest.bytes},
            {"state", s.is_part ? "being received"
                      : s.bad   ? "DAMAGED"
                                : "whole"}};
}

/// The state of a node as its log says it.
inline void add_state(json::object& out, stores::log_state const& s) {
    out["node"] = s.identity.node.value;
    out["store"] = quorate::to_text(s.identity.store);
    out["cluster"] = quorate::to_text(s.identity.cluster);
    out["starts"] = s.start.value;
    out["term"] = s.ballot.term.value;
    out["voted_for"] = s.ballot.voted_for.id.value;
    out["log_begins_behind"] = s.base.index.value;
    out["last_index"] = s.last.index.value;
    out["last_term"] = s.last.term.value;
    // The disk has lost entries, and the node waits for them (doc/repair.md).
    if (s.joined == quorate::in_repair) out["repairs"] = true;
}

/// One row for a group of a host. `snapshot_index` is that of its newest intact snapshot.
template <class Policies>
json::object group_line(group_findings const& g, std::vector<snapshot_finding> const& found) {
    quorate::log_index newest;
    for (auto const& s : found)
        if (!s.is_part && !s.bad) newest = std::max(newest, s.id.at.index);
    auto const& all = g.configurations();
    return {{"group", g.image.group.value},
            {"term", g.state.ballot.term.value},
            {"last_index", g.state.last.index.value},
            {"log_bytes", g.image.log.bytes()},
            {"snapshot_index", newest.value},
            {"members",
             all.empty() ? "none yet" : configuration_text<Policies>(all.back().payload.view())}};
}

/// The first bytes of a command, in hexadecimal.
inline std::string bytes_text(quorate::bytes_view payload) {
    constexpr std::size_t bytes_max = 32;
    std::string out = "bytes";
    for (auto const each : payload.first(std::min(payload.size(), bytes_max)))
        out.append(" ").append(quorate::codecs::hex_digits(std::to_integer<unsigned>(each), 2));
    return payload.size() > bytes_max ? out + " ..." : out;
}

/// `Machine` decodes the commands, and text_of(command) says what one does. `is_foreign`: another
/// program wrote them, so they could decode only by accident.
template <class Machine, class Policies>
json::object entry(quorate::entry_view const& e, bool is_foreign) {
    std::string text = "a new leader's first entry";
    if (e.header.kind == quorate::entry_kind::configuration)
        text = configuration_text<Policies>(e.payload);
    if (e.header.kind == quorate::entry_kind::command) {
        typename Machine::command c{};
        text =
            !is_foreign && quorate::decode_value(e.payload, c) ? text_of(c) : bytes_text(e.payload);
    }
    return {{"index", e.header.index.value},
            {"term", e.header.term.value},
            {"bytes", e.payload.size()},
            {"what", text}};
}

}  // namespace inspect

#endif
