// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SNAPSHOT_STORES_DETAIL_SHELF_HPP
#define QUORATE_SNAPSHOT_STORES_DETAIL_SHELF_HPP

#include <algorithm>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::snapshot_stores {

/// The snapshots of a store, the newest last, each with what its sources share. `Item` counts its
/// references atomically, since a source may end on another thread. While there is another
/// reference than that of the shelf, the snapshot is pinned.
template <class Item>
class shelf {
public:
    using item_ref = boost::intrusive_ptr<Item>;

    /// Replaces one that has the same name.
    void put(snapshot_id const& id, item_ref item) {
        auto const at = std::ranges::lower_bound(all_, id, {}, &pair::first);
        if (at != all_.end() && at->first == id) at->second = std::move(item);
        else all_.emplace(at, id, std::move(item));
    }
    /// Nothing if there is none.
    item_ref find(snapshot_id const& id) const {
        auto const at = std::ranges::find(all_, id, &pair::first);
        return at == all_.end() ? item_ref{} : at->second;
    }
    bool is_pinned(snapshot_id const& id) const {
        auto const at = std::ranges::find(all_, id, &pair::first);
        return at != all_.end() && at->second->use_count() > 1;
    }
    void erase(snapshot_id const& id) {
        std::erase_if(all_, [&](pair const& p) { return p.first == id; });
    }
    void erase_item(item_ref const& item) {
        std::erase_if(all_, [&](pair const& p) { return p.second == item; });
    }
    std::vector<snapshot_id> list() const {
        std::vector<snapshot_id> ids;
        for (auto const& [id, item] : all_) ids.push_back(id);
        return ids;
    }
    void clear() { all_.clear(); }

private:
    using pair = std::pair<snapshot_id, item_ref>;
    std::vector<pair> all_;
};

}  // namespace quorate::inline v1::snapshot_stores

#endif
