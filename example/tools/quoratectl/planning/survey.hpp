// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_PLANNING_SURVEY_HPP
#define QUORATE_EXAMPLE_QUORATECTL_PLANNING_SURVEY_HPP

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/hosting/group_set.hpp>
#include <quorate/hosting/status.hpp>
#include <quorate/service/detail/admin/cluster_view.hpp>
#include <quorate/service/detail/client/address_book.hpp>
#include <quorate/types.hpp>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>
#include "texts.hpp"

/// What hosts report about themselves and their replicas. Their texts are not escaped.
namespace quorate::inline v1::service::planning {

struct seen_link {
    node_id id{};
    bool is_up = false;
    std::string admin_address{};
    std::string address{};  ///< the peer address that the reporting host dials
};

struct seen_host {
    node_id id{};
    server_address at{};  ///< where it was asked
    std::string name{};
    std::string address{};  ///< where other hosts reach it
    std::string state{};
    std::string version{};
    std::uint64_t groups = 0;
    std::uint64_t groups_max = 0;
    bool is_full = false;  ///< its states have reached their limit
    std::uint64_t leading = 0;
    std::uint64_t resting = 0;
    std::uint64_t in_trouble = 0;
    std::vector<seen_link> links{};
    std::string program_version{};
    std::string why_not_ready{};
    bool is_disk_hung = false;
    bool is_witness = false;
    std::uint64_t exposed = 0;  ///< of the groups that it leads
    std::string catalog{};      ///< the name of a `catalog_phase`; empty without a catalog
    std::string reload_error{};
    bool reports_links = true;  ///< false for a node whose members are unknown
    bool is_reload_pending = false;
};

struct seen_replica {
    node_id host{};
    cluster_id cluster{};
    std::string state{};  ///< empty if it has no node
    bool leads = false;
    std::uint64_t term = 0;
    node_id leader{};
    bool is_resting = false;
    bool is_changing = false;  ///< a membership change is unfinished
    std::uint64_t commit = 0;
    std::uint32_t level = 0;
    std::uint32_t level_known = 0;
    std::vector<node_id> members{};
    std::vector<node_id> learners{};                ///< the members that do not vote
    std::map<node_id, std::uint64_t> priorities{};  ///< those that are not 0
    std::string trouble{};                          ///< the name of a `quorate::trouble`, or empty
    std::string text{};                             ///< about the trouble
    std::map<node_id, std::string> addresses{};     ///< of the members
    std::uint64_t applied = 0;
    std::string system{};  ///< empty if its node has reported no membership
    std::vector<node_id> witnesses{};
    bool is_exposed = false;           ///< only a leader knows
    std::vector<node_id> newest_on{};  ///< while exposed; empty if any server may be needed
    std::optional<std::vector<node_id>> may_fail{};  ///< any one voter of these, says the leader
    bool is_pending = false;                         ///< the group serves no clients

    bool runs() const { return state == "running"; }
    /// It waits for its group to be created, or to admit it.
    bool is_empty() const { return state == "waiting"; }
    bool cannot_start() const { return trouble == "stopped" && !cluster; }
    bool is_abandoned() const { return trouble == "orphan" || trouble == "stopped"; }
    bool has_member(node_id id) const { return std::ranges::count(members, id) != 0; }
    bool has_witness(node_id id) const { return std::ranges::count(witnesses, id) != 0; }
    std::uint64_t priority_of(node_id id) const {
        return priorities.contains(id) ? priorities.at(id) : 0;
    }
    bool has_voter(node_id id) const {
        return has_member(id) && std::ranges::count(learners, id) == 0;
    }
    std::vector<node_id> voters() const {
        auto ids = members;
        std::erase_if(ids, [&](node_id id) { return !has_voter(id); });
        return ids;
    }
    /// The voters that can lead.
    std::vector<node_id> data_voters() const {
        auto ids = voters();
        std::erase_if(ids, [&](node_id id) { return has_witness(id); });
        return ids;
    }
    /// Greater for a worse trouble; 0 for none.
    int severity() const {
        constexpr int mildest = static_cast<int>(quorate::trouble::degraded);
        for (int i = 0; i <= mildest; ++i)
            if (trouble == to_string(static_cast<quorate::trouble>(i))) return 2 + mildest - i;
        return trouble.empty() ? 0 : 1;
    }
};

/// The replicas of one group, ascending by host.
struct seen_group {
    std::vector<seen_replica> replicas{};

    seen_replica const* on(node_id host) const {
        auto const at = std::ranges::find(replicas, host, &seen_replica::host);
        return at == replicas.end() ? nullptr : &*at;
    }
    /// The replica that knows most: the leader, unless it was deposed. Precondition: there is one.
    seen_replica const& guide() const {
        // Terms of different clusters cannot be compared. An orphan may be of an earlier one.
        auto const led = std::ranges::find_if(replicas, &seen_replica::leads);
        return *std::ranges::max_element(replicas, {}, [&](seen_replica const& r) {
            bool const is_current = led == replicas.end() || led->cluster == r.cluster;
            return std::tuple{is_current, r.runs(), r.term, r.leads, !r.has_witness(r.host),
                              r.commit};
        });
    }
    /// A replica of another cluster than the guide's, unless it is an orphan; null unless the group
    /// was created twice. It need not lead: the original may be the one that has no leader now.
    seen_replica const* rival() const {
        auto const cluster = guide().cluster;
        auto const at = std::ranges::find_if(replicas, [&](seen_replica const& r) {
            return cluster && r.cluster && r.cluster != cluster && r.trouble != "orphan";
        });
        return at == replicas.end() ? nullptr : &*at;
    }
    /// Whether the leader's committed configuration lacks this replica, which follows nobody. Only
    /// its former partners could tell it so, and they may be gone.
    bool is_outdated(seen_replica const& r) const {
        auto const& leader = guide();
        return leader.leads && !leader.is_changing && !leader.has_member(r.host) && r.runs() &&
               !r.leader && r.cluster == leader.cluster && r.commit <= leader.commit;
    }
    /// Whether replicas of different clusters lead.
    bool has_two_leaders() const {
        auto const first = std::ranges::find_if(replicas, &seen_replica::leads);
        return std::any_of(first, replicas.end(), [&](seen_replica const& r) {
            return r.leads && r.cluster != first->cluster;
        });
    }
    /// The replica with the worst trouble; the guide unless another one is worse.
    seen_replica const& worst() const {
        auto const& other = *std::ranges::max_element(replicas, {}, &seen_replica::severity);
        return other.severity() > guide().severity() ? other : guide();
    }
};

/// A host that is known from --at or from a link, and whose replicas are unknown.
struct missing_host {
    node_id id{};  ///< none if only its address is known
    std::string why{};
};

struct survey {
    std::map<node_id, seen_host> hosts{};  ///< those that run, and have listed their replicas
    std::vector<missing_host> missing{};
    std::map<group_id, seen_group> groups{};  ///< only those that were asked for
    /// Why this survey must not be used, and another one would be no better; usually empty.
    std::string refusal{};
    std::optional<group_set> live{};  ///< all groups, if a catalog has listed them
    bool has_no_conflicts = false;    ///< a catalog has confirmed that no number has two groups

    bool has_catalog() const {
        return std::ranges::any_of(hosts, [](auto const& h) { return !h.second.catalog.empty(); });
    }
    /// Whether any host reports this phase of the catalog.
    bool reports(std::string_view phase) const {
        return std::ranges::any_of(hosts, [&](auto const& h) { return h.second.catalog == phase; });
    }
    /// Whether a catalog's autopilot may move replicas now.
    bool is_piloted() const {
        return !reports("paused") &&
               (reports("working") || reports("waiting") || reports("settled"));
    }

    /// Whether the host was found, or another one has a working link to it.
    bool is_up(node_id id) const {
        for (auto const& each : hosts)
            for (auto const& l : each.second.links)
                if (l.id == id && l.is_up) return true;
        return hosts.contains(id);
    }
    /// Whether the host `from` was found, and reports that its link to `to` is down.
    bool lacks_link(node_id from, node_id to) const {
        auto const is_down = [&](seen_link const& l) { return l.id == to && !l.is_up; };
        return hosts.contains(from) && std::ranges::any_of(hosts.at(from).links, is_down);
    }
    /// False for a host that was not found.
    bool is_witness(node_id id) const { return hosts.contains(id) && hosts.at(id).is_witness; }
    /// Whether hosts are missing, and no replica has any of them as a member. The others soon
    /// forget such a host, which was probably drained and stopped.
    bool misses_only_unused_hosts() const {
        auto const is_unused = [&](missing_host const& m) {
            auto const names_it = [&](seen_replica const& r) { return r.has_member(m.id); };
            return m.id && std::ranges::none_of(groups, [&](auto const& each) {
                       return std::ranges::any_of(each.second.replicas, names_it);
                   });
        };
        return !hosts.empty() && !missing.empty() && std::ranges::all_of(missing, is_unused);
    }
};

inline std::string missing_text(missing_host const& m) {
    return (m.id ? host_name(m.id) + ": " : "") + m.why;
}
inline std::string missing_text(survey const& seen) {
    std::vector<std::string> parts;
    parts.reserve(seen.missing.size());
    for (auto const& m : seen.missing) parts.push_back(missing_text(m));
    return joined(parts, "; ");
}

/// The hosts with their programs' versions.
inline std::vector<member_view> programs_in(survey const& seen) {
    std::vector<member_view> all;
    all.reserve(seen.hosts.size());
    for (auto const& [id, h] : seen.hosts)
        all.push_back({.id = id, .program_version = h.program_version, .witness = h.is_witness});
    return all;
}

/// Precondition: the group has a rival.
inline std::string rivalry_text(seen_group const& group) {
    auto const side = [](seen_replica const& r) {
        return host_name(r.host) + " (members " + ids_text(r.members) + ")";
    };
    return side(group.guide()) + " and " + side(*group.rival()) +
           " have different groups of this number: one may be restored or recovered, so check "
           "--at; if it was created twice, or a recovery has left a replica with the old members, "
           "delete each unwanted replica with 'drop ID on HOST force'";
}

/// The admin addresses that hosts report for an ID whose host was found at another peer address.
/// A second process with that ID may answer there.
inline std::set<std::pair<node_id, std::string>> conflicting_addresses(survey const& seen) {
    std::set<std::pair<node_id, std::string>> all;
    for (auto const& each : seen.hosts)
        for (auto const& l : each.second.links) {
            auto const found = seen.hosts.find(l.id);
            if (found != seen.hosts.end() && !l.admin_address.empty() &&
                l.address != found->second.address && l.admin_address != found->second.at.text)
                all.emplace(l.id, l.admin_address);
        }
    return all;
}

/// Precondition: it has one.
inline std::string trouble_text(seen_replica const& r) {
    return r.trouble + " on " + host_name(r.host) + ": " + r.text;
}

}  // namespace quorate::inline v1::service::planning

#endif
