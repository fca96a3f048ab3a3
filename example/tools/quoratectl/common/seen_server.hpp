// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_SEEN_SERVER_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_SEEN_SERVER_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/detail/utf8.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/client/address_book.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <vector>
#include "../planning/group_set.hpp"
#include "../planning/texts.hpp"

/// What quoratectl and kv_ctl have in common. It depends on no protocol: see link.hpp.
namespace quoratectl {

namespace service = quorate::service;
using quorate::codecs::printable_utf8;
using steady = std::chrono::steady_clock;
using quorate::group_id, quorate::node_id;
using service::group_number_max, service::group_set, service::parse_group;
using service::planning::count_text, service::planning::joined;

/// What a server reports of itself. Its texts are not escaped.
struct seen_server {
    service::server_address at{};  ///< where it was asked
    quorate::node_id id{};
    quorate::incarnation store{};
    quorate::cluster_id cluster{};
    std::string address{};  ///< where other nodes reach it
    std::string state{};    ///< the name of a `quorate::run_state`
    std::string role{};     ///< the name of its role, if it runs
    quorate::node_id leader{};
    std::uint64_t term = 0;
    std::string stalled{};  ///< "disk", "machine", or empty
    bool behind = false;
    std::vector<std::string> warnings{};  ///< about its snapshots and its credentials
    std::string note{};
    std::map<std::uint64_t, std::int64_t> round_trips_us{};  ///< by the id of the other node
    std::optional<service::cluster_view> members{};
    std::string metrics{};    ///< in the text format of Prometheus
    std::string why_unfit{};  ///< why its vote and its log must not be counted on; usually empty
    std::uint64_t applied = 0;
    std::string disk{};  ///< the name of a `quorate::disk_level`; empty if it is not reported
    std::string reload_error{};
    bool is_reload_pending = false;

    bool leads() const { return role == "leader"; }
    bool runs() const { return state == "running"; }
    bool waits() const { return state == "waiting"; }
    bool is_witness() const { return quorate::is_witness(store); }
};

/// What one round of questions to the servers has found.
struct sight {
    std::vector<seen_server> servers{};
    std::vector<std::string> missing{};  ///< for each address without a usable server, the reason
    std::string conflict{};              ///< set if given addresses lead to different clusters
    std::vector<service::server_address> denied{};  ///< where the credentials were not accepted
};

inline std::string node_name(quorate::node_id id) { return "node " + std::to_string(id.value); }

/// Leaves only the servers that have data (rule: witness-serves-nothing).
inline void drop_witnesses(sight& seen) {
    for (auto const& s : seen.servers)
        if (s.is_witness())
            seen.missing.push_back(node_name(s.id) +
                                   " is a witness, which has no data: put a server in --at");
    std::erase_if(seen.servers, [](seen_server const& s) { return s.is_witness(); });
}

/// None unless the text is 32 hexadecimal digits.
template <class Uuid>
Uuid parse_uuid(std::string_view text) {
    auto const digits = service::parse_store(text).value_or(quorate::incarnation{});
    return {digits.high, digits.low};
}

/// The server that claims to lead in the newest term. A leader that was deposed may not know it.
inline seen_server const* leader_of(std::vector<seen_server> const& seen) {
    seen_server const* best = nullptr;
    for (auto const& s : seen)
        if (s.leads() && (!best || best->term < s.term)) best = &s;
    return best;
}

/// The server in the newest term among those that know a leader; null if none does.
inline seen_server const* informant_of(std::vector<seen_server> const& seen) {
    seen_server const* best = nullptr;
    for (auto const& s : seen)
        if (s.leader && (!best || best->term < s.term)) best = &s;
    return best;
}

/// Says which server a cluster without a leader waits for, if a witness is the reason or may be.
/// A witness votes only for a log that is as new as its own (rule: witness-keeps-positions).
inline std::string waiting_text(std::vector<seen_server> const& seen) {
    seen_server const* server = nullptr;   // the data voter with the newest log
    seen_server const* witness = nullptr;  // likewise
    seen_server const* copy = nullptr;     // any member with data, also a spare or learner
    for (auto const& s : seen) {
        auto const* const self = s.runs() && s.members ? s.members->find(s.id) : nullptr;
        if (self && !s.is_witness() && (!copy || copy->members->last < s.members->last)) copy = &s;
        // A witness may not know yet that it votes.
        if (!self || !(self->votes || s.is_witness())) continue;
        auto& best = s.is_witness() ? witness : server;
        if (!best || best->members->last < s.members->last) best = &s;
    }
    bool const is_ahead = witness && (!server || server->members->last < witness->members->last);
    if (!is_ahead && !server) return "";
    auto const is_running = [&](service::member_view const& m) {
        return std::ranges::any_of(
            seen, [&](seen_server const& s) { return s.store == m.store && s.runs(); });
    };
    std::vector<std::string> absent, unasked;
    for (auto const& m : (is_ahead ? witness : server)->members->members) {
        if (m.votes && !is_running(m))
            (m.witness ? unasked : absent).push_back(std::to_string(m.id.value));
    }
    if (absent.empty() || (!is_ahead && unasked.empty())) return "";
    auto const awaited = "node " + joined(absent, " or ");
    if (!is_ahead)
        return "The log of witness " + unasked.front() + " is unknown. If it runs and has seen " +
               "newer entries than " + node_name(server->id) + ", the cluster waits for " +
               awaited + ".";
    auto text = "Waiting for " + awaited + ": witness " + std::to_string(witness->id.value) +
                (server ? " has seen newer entries than " + node_name(server->id) + "."
                        : " has no data, and never leads.");
    if (!copy) return text;
    text += "\nStart " + awaited + " if at all possible. Recovering the lost quorum from " +
            node_name(copy->id) +
            (copy->members->last < witness->members->last
                 ? " may lose acknowledged writes"
                 : " keeps all writes that the witness has seen") +
            ": its log ends at index " + std::to_string(copy->members->last.index.value) +
            ", and the witness's at " + std::to_string(witness->members->last.index.value) +
            ". A witness has no data to recover.";
    for (auto const& m : copy->members->members)
        if (!m.votes && !m.witness && !is_running(m))
            text += " First start " + node_name(m.id) +
                    " too: it has no vote, but may have more writes.";
    return text;
}

}  // namespace quoratectl

#endif
