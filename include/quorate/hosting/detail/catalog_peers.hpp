// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_CATALOG_PEERS_HPP
#define QUORATE_HOSTING_DETAIL_CATALOG_PEERS_HPP

#include <map>
#include <quorate/types.hpp>
#include <set>
#include <string>
#include <utility>

namespace quorate::inline v1::hosting {

/// What a catalog has told the links about other hosts, and about its own group. Without a catalog,
/// every query returns false. Pure.
class catalog_peers {
public:
    /// Replaces the hosts whose links are kept. Returns true if `retired` has changed.
    [[nodiscard]] bool set_hosts(std::map<node_id, std::string> const& kept,
                                 std::set<node_id> const& retired) {
        kept_.clear();
        for (auto const& host : kept) kept_.insert(host.first);
        return std::exchange(retired_, retired) != retired;
    }
    /// Replaces the foreign hosts. Returns true if they have changed.
    [[nodiscard]] bool set_foreign(std::set<node_id> const& hosts) {
        return std::exchange(foreign_, hosts) != hosts;
    }
    void set_exempt(group_id group) { exempt_ = group; }

    /// Whether the link to this host is kept even if no group uses it.
    bool is_kept(node_id id) const { return kept_.contains(id); }
    /// Whether this host is expected to stay down.
    bool is_retired(node_id id) const { return retired_.contains(id); }
    /// Whether this host belongs to another catalog.
    bool is_foreign(node_id id) const { return foreign_.contains(id); }
    /// Whether the host's limits do not apply to this group (rule: catalog-passes-limits).
    bool is_exempt(group_id group) const { return group == exempt_; }

private:
    std::set<node_id> kept_;
    std::set<node_id> retired_;
    std::set<node_id> foreign_;
    group_id exempt_;
};

}  // namespace quorate::inline v1::hosting

#endif
