// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_FOREIGN_HOSTS_HPP
#define QUORATE_CATALOGING_DETAIL_FOREIGN_HOSTS_HPP

#include <algorithm>
#include <map>
#include <quorate/cataloging/detail/messages.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/node/start.hpp>
#include <set>
#include <string>
#include <vector>

namespace quorate::inline v1::cataloging {

/// Whether both catalogs exist, and neither is or replaces the other.
inline bool are_rivals(catalog_id const& a, catalog_id const& b) {
    return a.uuid && b.uuid && a.uuid != b.uuid && !a.replaces.contains(b.uuid) &&
           !b.replaces.contains(a.uuid);
}

inline std::string list_entry(first_member const& h) {
    return codecs::concat({" ", h.id.value, "=", h.address, " "});
}
inline void add_list(claim& c, std::vector<first_member> const& list) {
    for (auto const& h : list) c.hosts[claim::list_mark] += list_entry(h);
}
/// Whether all hosts of `list` obey `own`, and the claim's sender lists them too. Otherwise two
/// catalogs that list each other's hosts would both yield.
inline bool shares_list(binding const& own, std::vector<first_member> const& list, claim const& c) {
    auto const theirs = c.hosts.find(claim::list_mark);
    return !list.empty() && theirs != c.hosts.end() &&
           std::ranges::all_of(list, [&](first_member const& h) {
               return own.hosts.contains(h.id) &&
                      theirs->second.find(list_entry(h)) != std::string::npos;
           });
}

/// False also if the log is compacted, because the missing entries may have been commands.
inline bool is_without_commands(log_stores::memory const& log) {
    bool is_without = !log.base().index;
    for (log_index at{1}; is_without && at <= log.last(); at = next(at)) {
        entry_runs one;
        log.load(at, 1, 1, one);
        for (auto const& run : one)
            for_each_entry(run, [&](entry_view const& e) {
                if (e.header.kind == entry_kind::command) is_without = false;
            });
    }
    return is_without;
}

/// Whether this claim shows that `own` is a second catalog, whose host must stop serving
/// (rule: second-catalogs-yield). The founder decides, and the other hosts follow. `is_unused` is
/// true if it knows that no group of `own` has a command.
inline bool must_yield(binding const& own, bool is_restored, node_id from, claim const& c,
                       std::vector<first_member> const& list = {}, bool is_unused = false) {
    if (own.hosts.contains(from)) return c.has_yielded && c.catalog.uuid == own.catalog.uuid;
    if (!own.is_on_probation() || !are_rivals(own.catalog, c.catalog)) return false;
    // Hosts without a leader may be all that is left of the service that a restore replaces.
    if (std::ranges::includes(c.hosts, own.hosts)) return c.has_leader || !is_restored;
    // Retired hosts may have been given the list of the service that has replaced their own.
    return is_unused && c.has_leader && !is_restored && shares_list(own, list, c);
}

/// The hosts of other catalogs that a host has heard lately. Pure.
class foreign_hosts {
public:
    /// Notes which catalog a host obeys. Returns true if that host is newly foreign.
    bool hear(catalog_id const& own, node_id from, catalog_id const& other, duration now) {
        if (are_rivals(own, other)) return hosts_.insert_or_assign(from, now).second;
        hosts_.erase(from);
        return false;
    }
    void forget_before(duration time) {
        std::erase_if(hosts_, [&](auto const& each) { return each.second < time; });
    }

    bool empty() const { return hosts_.empty(); }
    bool contains(node_id id) const { return hosts_.contains(id); }
    std::set<node_id> ids() const {
        std::set<node_id> all;
        for (auto const& each : hosts_) all.insert(each.first);
        return all;
    }

private:
    std::map<node_id, duration> hosts_;  ///< when each was last heard
};

}  // namespace quorate::inline v1::cataloging

#endif
