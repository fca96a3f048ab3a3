// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_FOREIGN_HOSTS_HPP
#define QUORATE_CATALOGING_FOREIGN_HOSTS_HPP

#include <algorithm>
#include <map>
#include <quorate/cataloging/messages.hpp>
#include <set>

namespace quorate::inline v1::cataloging {

/// Whether both catalogs exist, and neither is or replaces the other.
inline bool are_rivals(catalog_id const& a, catalog_id const& b) {
    return a.uuid && b.uuid && a.uuid != b.uuid && !a.replaces.contains(b.uuid) &&
           !b.replaces.contains(a.uuid);
}

/// Whether this claim shows that `own` is a second catalog, whose host must stop serving
/// (rule: second-catalogs-yield). The founder decides, and the other hosts follow.
inline bool must_yield(binding const& own, bool is_restored, node_id from, claim const& c) {
    if (own.hosts.contains(from)) return c.has_yielded && c.catalog.uuid == own.catalog.uuid;
    // Hosts without a leader may be all that is left of the service that a restore replaces.
    return own.is_on_probation() && are_rivals(own.catalog, c.catalog) &&
           (c.has_leader || !is_restored) && std::ranges::includes(c.hosts, own.hosts);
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
