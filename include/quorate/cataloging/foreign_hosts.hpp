// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_FOREIGN_HOSTS_HPP
#define QUORATE_CATALOGING_FOREIGN_HOSTS_HPP

#include <algorithm>
#include <cstddef>
#include <map>
#include <quorate/cataloging/messages.hpp>
#include <set>

namespace quorate::inline v1::cataloging {

/// Whether both catalogs exist, and neither is or replaces the other.
inline bool are_rivals(catalog_id const& a, catalog_id const& b) {
    return a.uuid && b.uuid && a.uuid != b.uuid && !a.replaces.contains(b.uuid) &&
           !b.replaces.contains(a.uuid);
}

/// The hosts of other catalogs that a host has heard lately. It decides whether the host's own
/// catalog is a second one, and must stop serving (rule: second-catalogs-yield). Pure.
class foreign_hosts {
public:
    /// Notes what a host has said of its catalog. Returns true if that host is newly foreign.
    bool hear(binding const& own, node_id from, claim const& c, duration now) {
        if (!are_rivals(own.catalog, c.catalog)) {
            hosts_.erase(from);
            return false;
        }
        auto const [at, is_new] = hosts_.try_emplace(from);
        auto& h = at->second;
        if (!c.hosts.empty() || h.catalog != c.catalog.uuid)
            h = {c.catalog.uuid, is_earlier(own, from, c), c.has_leader};
        h.heard_at = now;
        return is_new;
    }
    void forget_before(duration time) {
        std::erase_if(hosts_, [&](auto const& each) { return each.second.heard_at < time; });
    }

    bool contains(node_id id) const { return hosts_.contains(id); }
    std::set<node_id> ids() const {
        std::set<node_id> all;
        for (auto const& each : hosts_) all.insert(each.first);
        return all;
    }
    /// A host of the catalog to which `own` must yield; none if it may serve. Hosts without a
    /// leader may be all that is left of a service that the operator has given up.
    node_id prevailing(binding const& own, bool is_restored) const {
        if (!own.catalog.replaces.empty()) return {};
        std::map<cluster_id, std::size_t> counts;
        for (auto const& [id, h] : hosts_)
            if (h.is_earlier &&
                (h.has_leader || (!is_restored && own.hosts.size() <= ++counts[h.catalog])))
                return id;
        return {};
    }

private:
    struct entry {
        cluster_id catalog{};
        bool is_earlier = false;
        bool has_leader = false;
        duration heard_at{};
    };

    /// Whether the sender's catalog has had all hosts of `own`, at their present addresses, while
    /// `own` lacks the sender. A stranger that dials a wrong address has never had them.
    static bool is_earlier(binding const& own, node_id from, claim const& c) {
        return !own.hosts.empty() && !own.hosts.contains(from) &&
               std::ranges::includes(c.hosts, own.hosts);
    }

    std::map<node_id, entry> hosts_;
};

}  // namespace quorate::inline v1::cataloging

#endif
