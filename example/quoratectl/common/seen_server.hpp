// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_SEEN_SERVER_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_SEEN_SERVER_HPP

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/service/admin/cluster_request.hpp>
#include <quorate/service/admin/cluster_view.hpp>
#include <quorate/service/client/address_book.hpp>
#include <quorate/service/text/group_set.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <vector>

/// What quoratectl and kv_ctl have in common. It depends on no protocol: see link.hpp.
namespace quoratectl {

namespace service = quorate::service;
using steady = std::chrono::steady_clock;
using quorate::group_id, quorate::node_id;
using service::group_number_max, service::group_set, service::parse_group;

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
    std::vector<std::string> warnings{};  ///< about its snapshots and its certificate
    std::string note{};
    std::map<std::uint64_t, std::int64_t> round_trips_us{};  ///< by the id of the other node
    std::optional<service::cluster_view> members{};
    std::string metrics{};  ///< in the text format of Prometheus
    std::string program_version{};
    std::string why_unfit{};  ///< why its vote and its log must not be counted on; usually empty
    std::uint64_t applied = 0;
    std::string disk{};  ///< the name of a `quorate::disk_level`; empty if it is not reported

    bool leads() const { return role == "leader"; }
    bool runs() const { return state == "running"; }
    bool waits() const { return state == "waiting"; }
};

/// What one round of questions to the servers has found.
struct sight {
    std::vector<seen_server> servers{};
    std::vector<std::string> missing{};  ///< for each address without a usable server, the reason
    std::string conflict{};              ///< set if given addresses lead to different clusters
    std::vector<service::server_address> denied{};  ///< where the credentials were not accepted
};

inline std::string node_name(quorate::node_id id) { return "node " + std::to_string(id.value); }

/// "1 group" or "2 groups".
inline std::string count_text(std::uint64_t groups) {
    return std::to_string(groups) + (groups == 1 ? " group" : " groups");
}

inline std::string joined(std::vector<std::string> const& parts, std::string_view separator) {
    std::string out;
    for (auto const& part : parts) out.append(out.empty() ? "" : separator).append(part);
    return out;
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
inline seen_server const* witness_of(std::vector<seen_server> const& seen) {
    seen_server const* best = nullptr;
    for (auto const& s : seen)
        if (s.leader && (!best || best->term < s.term)) best = &s;
    return best;
}

}  // namespace quoratectl

#endif
