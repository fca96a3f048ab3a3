// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_ENTRY_BATCH_HPP
#define QUORATE_CORE_DETAIL_ENTRY_BATCH_HPP

#include <cassert>
#include <cstdint>
#include <cstring>
#include <optional>
#include <quorate/core/detail/raft.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/message.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

/// Turns payloads into entries, as a leader does, and looks into the entries of an append, as a
/// follower does. The core sees neither commands nor encoded entries.
namespace quorate::inline v1::driver {

/// Encodes consecutive entries of one kind into one buffer, once: log, wire and followers all share
/// its bytes.
inline entry_run seal_run(log_id first, entry_kind kind, std::span<bytes_view const> payloads) {
    std::size_t size = 0;
    for (bytes_view p : payloads) size += entry_header_size + p.size();
    auto bytes = shared_bytes::allocate(size);
    auto* out = bytes.mutable_data();
    log_id id = first;
    for (bytes_view p : payloads) {
        codecs::write_entry_fields(out, id, kind, p.size());
        if (!p.empty()) std::memcpy(out + entry_header_size, p.data(), p.size());
        out += entry_header_size + p.size();
        id.index = next(id.index);
    }
    // In a pass of its own: a checksum of bytes that were just stored waits until they have reached
    // the cache, and this buffer is fresh memory.
    out = bytes.mutable_data();
    for (bytes_view p : payloads) {
        codecs::write_entry_checksum(out, p.size());
        out += entry_header_size + p.size();
    }
    return {first.index, static_cast<std::uint32_t>(payloads.size()), std::move(bytes)};
}

inline std::uint32_t count_entries(entry_runs const& runs) {
    std::uint32_t count = 0;
    for (auto const& r : runs) count += r.count;
    return count;
}
inline std::uint64_t count_bytes(entry_runs const& runs) {
    std::uint64_t size = 0;
    for (auto const& r : runs) size += r.bytes.size();
    return size;
}

/// The same entries as one run, with a blank in place of each command
/// (rule: witness-keeps-positions). Precondition: there is an entry.
inline entry_run without_commands(entry_runs const& runs) {
    assert(!runs.empty());
    auto const kept = [](entry_view const& e) {
        return e.header.kind == entry_kind::command ? bytes_view{} : e.payload;
    };
    std::size_t size = 0;
    for (auto const& run : runs)
        for_each_entry(run,
                       [&](entry_view const& e) { size += entry_header_size + kept(e).size(); });
    auto bytes = shared_bytes::allocate(size);
    auto* out = bytes.mutable_data();
    for (auto const& run : runs)
        for_each_entry(run, [&](entry_view const& e) {
            auto const payload = kept(e);
            auto const kind = payload.empty() ? entry_kind::blank : e.header.kind;
            codecs::write_entry_fields(out, e.header.id(), kind, payload.size());
            if (!payload.empty())
                std::memcpy(out + entry_header_size, payload.data(), payload.size());
            codecs::write_entry_checksum(out, payload.size());
            out += entry_header_size + payload.size();
        });
    return {runs.front().first, count_entries(runs), std::move(bytes)};
}

/// Why a witness must not store these entries from `leader`; success if none is a command.
inline failure check_no_commands(entry_runs const& runs, node_id leader) {
    bool has_command = false;
    for (auto const& run : runs)
        for_each_entry(run, [&](entry_view const& e) {
            has_command = has_command || e.header.kind == entry_kind::command;
        });
    if (!has_command) return {};
    return {errc::wrong_version,
            codecs::concat({"node ", leader.value,
                            " sent a command to this witness; start a program there that "
                            "supports witnesses"})};
}

/// Calls `f(entry_run)` for the last `count` entries of these runs, sharing their bytes.
template <class F>
void for_last_entries(entry_runs const& runs, std::uint32_t count, F f) {
    auto skip = count_entries(runs);
    assert(count <= skip);
    skip -= count;
    for (auto const& r : runs) {
        if (skip >= r.count) {
            skip -= r.count;
            continue;
        }
        f(skip == 0 ? r : sub_run(r, skip, r.count - skip));
        skip = 0;
    }
}

/// Of entries that the disk has read, those from the first one on that the log still holds, up to
/// `last`. While the disk read, a new leader may have cut them off, and other entries at these
/// indexes may be committed (rule: apply-what-the-log-holds).
template <class Raft>
entry_runs still_in_log(entry_runs const& read, Raft const& raft, log_index last) {
    entry_runs held;
    for (auto const& run : read) {
        std::uint32_t same = 0;
        bool all = true;
        for_each_entry(run, [&](entry_view const& e) {
            all = all && e.header.index <= last && raft.term_at(e.header.index) == e.header.term;
            if (all) ++same;
        });
        if (same != 0) held.push_back(sub_run(run, 0, same));
        if (!all) break;
    }
    return held;
}

/// Says why a configuration entry cannot be decoded here, and what to do.
template <class Rules>
failure foreign_configuration(log_index at, bytes_view payload) {
    auto const [terms, quorum] = membership::name_rules(payload);
    auto text =
        codecs::concat({"entry ", at.value, " is a configuration that this node cannot decode"});
    if (!quorum.empty())
        text += codecs::concat(
            {": it uses the quorum system \"", quorum, "\" with the term policy \"", terms, "\""});
    text += codecs::concat({"; this node supports \"", Rules::quorum::name,
                            "\" with the term policy \"", Rules::terms::name,
                            "\"; run a program that is built with the cluster's policies"});
    return {errc::configuration_invalid, std::move(text)};
}

/// Decodes the configurations that a store or a snapshot keeps. `bad` says which one does not
/// decode.
template <class Rules>
auto decode_configurations(std::vector<stored_configuration> const& stored, failure& bad) {
    using quorum = typename Rules::quorum;
    std::vector<core::logged_configuration<quorum>> decoded;
    for (auto const& each : stored) {
        auto const payload = each.payload.view();
        auto c = membership::decode_configuration<quorum>(payload, Rules::terms::name);
        if (c) decoded.push_back({each.at, std::move(*c)});
        else if (!bad) bad = foreign_configuration<Rules>(each.at.index, payload);
    }
    return decoded;
}

/// Walks the headers of an append's entries once and fills in what the core wants to know. The
/// transport has checked the entries themselves (CRC, known kinds), but they may still contradict
/// the message. No correct leader sends such a message: the result is false, and the caller drops
/// it (rule: impossible-messages-are-dropped). A configuration that does not decode stops the node:
/// `fatal` says so and names the entry (rule: undecodable-stops-the-node).
template <class Rules>
bool describe_entries(messages::append const& m, term leader_term, entry_runs const& runs,
                      core::received_entries<typename Rules::quorum>& out, failure& fatal) {
    out.terms.clear();
    out.configurations.clear();
    if (count_entries(runs) != m.count) return false;
    log_id last = m.prev;
    bool consistent = true;
    for (auto const& run : runs) {
        for_each_entry(run, [&](entry_view const& e) {
            auto const& h = e.header;
            consistent = consistent && h.index == next(last.index) && last.term <= h.term &&
                         h.term <= leader_term;
            if (out.terms.empty() || out.terms.back().term != h.term)
                out.terms.push_back({h.term, h.index});
            last = h.id();
            if (h.kind != entry_kind::configuration || !consistent) return;
            auto c = membership::decode_configuration<typename Rules::quorum>(e.payload,
                                                                              Rules::terms::name);
            if (c) out.configurations.push_back({h.id(), std::move(*c)});
            else if (!fatal) fatal = foreign_configuration<Rules>(h.index, e.payload);
        });
        if (!consistent) return false;
    }
    return true;
}

}  // namespace quorate::inline v1::driver

#endif
