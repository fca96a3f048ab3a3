// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_INFO_HPP
#define QUORATE_EXAMPLE_KV_INFO_HPP

#include <unistd.h>
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "../host_facts.hpp"
#include "../protocol/resp.hpp"
#include "../service_layer.hpp"
#include "backend.hpp"

/// INFO: what a server tells of itself, with the names that Redis has for it, where Redis has some.
/// Clients and monitors for Redis read many of them.
namespace kv {

/// How many keys there are, and how many of them have a deadline, where the values know that.
struct key_count {
    std::size_t keys = 0;
    std::optional<std::size_t> ending{};
};
template <class Keys>
key_count count_keys(Keys const& keys) {
    if constexpr (requires { keys.ending(); }) return {keys.size(), keys.ending()};
    else return {keys.size()};
}

/// Which sections INFO names. Some words stand for all of them, and so does no word.
class info_sections {
public:
    explicit info_sections(request const& r) : r_{r} {}
    bool has(std::string_view section) const {
        return r_.size() == 1 || names(section) || names("all") || names("default") ||
               names("everything");
    }
    bool names(std::string_view word) const {
        return std::any_of(r_.begin() + 1, r_.end(),
                           [&](std::string const& each) { return same_word(each, word); });
    }

private:
    request const& r_;
};

/// Lines of "name:value" below the title of a section.
class info_text {
public:
    void begin(std::string_view title) {
        out_.append(out_.empty() ? "# " : "\r\n# ").append(title).append("\r\n");
    }
    void text(std::string_view name, std::string_view value) {
        out_.append(name).append(":").append(value).append("\r\n");
    }
    template <class Number>
    void number(std::string_view name, Number value) {
        text(name, std::to_string(value));
    }
    std::string take() { return std::move(out_); }

private:
    std::string out_;
};

inline std::string to_mib(std::uint64_t bytes) { return std::to_string(bytes >> 20U) + "M"; }

inline void put_server(info_text& out, backend const& b) {
    using namespace std::chrono;
    auto const uptime = duration_cast<seconds>(steady_clock::now() - b.numbers.began).count();
    out.begin("Server");
    out.text("redis_version", "7.0.0");
    out.text("redis_mode", "standalone");
    out.text("server_name", "quorate-kv");
    out.number("process_id", ::getpid());
    out.number("tcp_port", b.port);
    out.number("uptime_in_seconds", uptime);
    out.number("uptime_in_days", uptime / 86400);
}
/// No command of this server blocks its client, as BLPOP does.
inline void put_clients(info_text& out, backend const& b) {
    out.begin("Clients");
    out.number("connected_clients", b.connected());
    out.number("maxclients", b.clients_max);
    out.number("blocked_clients", 0);
}
inline void put_memory(info_text& out) {
    auto const bytes = resident_bytes();
    out.begin("Memory");
    out.number("used_memory", bytes);
    out.text("used_memory_human", to_mib(bytes));
    out.number("used_memory_rss", bytes);
    auto const peak = std::max(bytes, resident_bytes_max());
    out.number("used_memory_peak", peak);
    out.text("used_memory_peak_human", to_mib(peak));
    out.number("maxmemory", 0);
    out.text("maxmemory_policy", "noeviction");
}
inline void put_stats(info_text& out, backend const& b) {
    out.begin("Stats");
    out.number("total_connections_received", b.numbers.connections);
    out.number("total_commands_processed", b.numbers.commands());
    out.number("instantaneous_ops_per_sec", b.numbers.rate.per_second());
    out.number("rejected_connections", b.numbers.refused_connections);
    out.number("evicted_keys", 0);  // there is no bound on the memory
    out.number("acl_access_denied_auth", b.refused_logins());
}
/// As ROLE says it. Only for those who ask for this section: in the others `role` is that of the
/// node in its cluster.
inline void put_replication(info_text& out) {
    out.begin("Replication");
    out.text("role", "master");
    out.number("connected_slaves", 0);
}

inline void put_persistence(info_text& out, backend const& b) {
    auto const status = b.node.status();
    auto const& s = status.snapshots;
    out.begin("Persistence");
    out.number("loading", status.state == quorate::run_state::starting ? 1 : 0);
    out.number("loading_loaded_bytes", status.opened_bytes);
    out.number("loading_total_bytes", status.opening_bytes);
    out.number("rdb_bgsave_in_progress", s.saved != 0 ? 1 : 0);
    out.number("rdb_last_save_time", b.saved_at);
    out.text("rdb_last_bgsave_status", s.failure ? "err" : "ok");
    out.number("snapshot_index", s.newest.value);
    out.number("snapshot_bytes", s.bytes);
    out.number("saved_bytes", s.saved);
    out.number("log_begins_behind", status.base.value);
    out.number("receives_from", s.from.value);
    out.number("received_percent", percent_of(s.done, s.of));
    std::string sends;
    for (auto const& to : s.sends)
        sends += (sends.empty() ? "" : ",") + std::to_string(to.to.value) + "=" +
                 (to.waits ? "waits" : std::to_string(percent_of(to.done, to.of)));
    out.text("sends_to", sends);
    out.text("snapshot_error", s.failure.text);
    auto const pause = s.failure ? s.next_try - policies::clock{}.now() : quorate::duration{};
    out.number("snapshot_next_try_seconds",
               std::max<std::int64_t>(0, std::chrono::ceil<std::chrono::seconds>(pause).count()));
}

/// "2=48,3=31250": the microseconds to each member and back. A member whose time is not known is
/// left out.
inline std::string round_trips_text(std::vector<quorate::member_report> const& members) {
    std::string out;
    for (auto const& m : members) {
        if (!m.round_trip) continue;
        auto const time = std::chrono::ceil<std::chrono::microseconds>(*m.round_trip);
        out += (out.empty() ? "" : ",") + std::to_string(m.what.who.id.value) + "=" +
               std::to_string(time.count());
    }
    return out;
}

inline void put_raft(info_text& out, backend const& b, std::string_view round_trips) {
    auto const status = b.node.status();
    bool const runs = status.state == quorate::run_state::running;
    out.begin("Raft");
    out.number("id", status.id.value);
    out.text("store", quorate::to_text(status.store));
    out.text("cluster", quorate::to_text(status.cluster));
    if (status.cluster_name) out.text("cluster_name", *status.cluster_name);
    out.text("address", status.address);
    out.text("state", quorate::to_string(status.state));
    out.text("role", runs ? quorate::to_string(status.role) : "none");
    out.number("leader", status.leader.value);
    out.number("term", status.term.value);
    out.number("commit", status.commit.value);
    out.number("applied", status.applied.value);
    out.number("last_index", status.last_index.value);
    out.text("stalled", status.stalled.disk      ? "disk"
                        : status.stalled.machine ? "machine"
                                                 : "nothing");
    out.text("repairs", status.repairs ? "yes" : "no");  // then it has no vote (doc/repair.md)
    out.text("behind", status.behind ? "yes" : "no");
    if (status.certificate.expires != 0) {
        out.number("certificate_expires", status.certificate.expires);
        out.text("certificate_warning", status.certificate.warning);
    }
    if (!b.reload_error.empty()) out.text("reload_error", b.reload_error);
    std::string members;
    for (auto const& m : status.members)
        members += (members.empty() ? "" : ",") + std::to_string(m.who.id.value) + "=" + m.address;
    out.text("members", members);
    out.text("round_trips_us", round_trips);
    out.text("note", b.note());
}

/// The text of INFO with these sections. Without `keys` nobody knows now how many there are.
inline std::string info(backend const& b, info_sections const& asked,
                        std::optional<key_count> const& keys, std::string_view round_trips) {
    info_text out;
    if (asked.has("server")) put_server(out, b);
    if (asked.has("clients")) put_clients(out, b);
    if (asked.has("memory")) put_memory(out);
    if (asked.has("stats")) put_stats(out, b);
    if (asked.names("replication")) put_replication(out);
    if (asked.has("persistence")) put_persistence(out, b);
    if (asked.has("raft")) put_raft(out, b, round_trips);
    if (asked.has("keyspace")) {
        out.begin("Keyspace");
        if (keys && keys->keys != 0)
            out.text("db0", "keys=" + std::to_string(keys->keys) +
                                (keys->ending ? ",expires=" + std::to_string(*keys->ending) : ""));
    }
    return out.take();
}

}  // namespace kv

#endif
