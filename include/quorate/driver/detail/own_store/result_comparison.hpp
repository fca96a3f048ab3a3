// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_RESULT_COMPARISON_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_RESULT_COMPARISON_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <map>
#include <quorate/codecs/reader.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/own_store/outvoted.hpp>
#include <quorate/driver/detail/own_store/result_history.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// The checksums of a peer's results for consecutive entries, as `result_history::view` has them.
struct checksum_run {
    log_index first;
    bytes_view bytes;

    std::size_t size() const { return bytes.size() / checksum_bytes; }
    log_index end() const { return first + size(); }
    /// `no_checksum` for an entry outside the run.
    std::uint32_t at(log_index index) const {
        if (index < first || end() <= index) return no_checksum;
        return reader{from(index)}.u32();
    }
    bytes_view from(log_index index) const {
        return bytes.subspan(static_cast<std::size_t>(index - first) * checksum_bytes);
    }
};

/// Finds the first entries at which each peer's results differ from this node's, and which nodes
/// had which result there. It cannot know who is right (rule: states-are-compared).
/// `Node` is a parameter so that only a program that compares results instantiates the maps.
template <class History, class Node = node_id>
class result_comparison {
public:
    /// How many differences are listed for each peer.
    static constexpr std::size_t listed_max = 3;

    /// Returns the first entry that this call has added to the list, or none. The other peers'
    /// checksums of that entry must then be compared again, so that their sides become known.
    /// A peer's newer checksum replaces its older one, because a restart may replay the entry.
    log_index compare(node_id self, History const& own, node_id peer, checksum_run const& theirs) {
        for (auto& [at, checksums] : listed_)
            if (auto const checksum = theirs.at(at); checksum != no_checksum)
                checksums[peer] = checksum;
        std::vector<log_index> added;
        std::size_t found = 0;
        for_each_difference(own, theirs, [&](log_index at, std::uint32_t checksum) {
            latest_ = std::max(latest_, at);
            if (listed_max < ++found || listed_.contains(at)) return;
            listed_[at] = {{self, checksum}, {peer, theirs.at(at)}};
            added.push_back(at);
        });
        trim(self);
        for (auto const at : added)
            if (listed_.contains(at)) return at;
        return {};
    }
    /// Call it when that peer has left the cluster, or has another store.
    void forget(node_id self, node_id peer) {
        for (auto& [at, checksums] : listed_) checksums.erase(peer);
        trim(self);
    }

    /// The first entry whose results differ, or none.
    log_index first() const { return listed_.empty() ? log_index{} : listed_.begin()->first; }
    /// Whether the side of each of so many nodes is known.
    bool is_complete(std::size_t nodes) const {
        return std::ranges::all_of(listed_,
                                   [&](auto const& row) { return row.second.size() == nodes; });
    }
    /// The nodes whose result is outvoted at some entry. Empty unless all other nodes agree at each
    /// listed entry: results that differ by design outvote one node here, and another one there.
    std::vector<Node> odd_nodes() const {
        std::vector<Node> odd;
        std::vector<Node> agreeing;
        for (auto const& [at, checksums] : listed_) {
            auto const prevailing = driver::prevailing_checksum(checksums);
            for (auto const& [id, checksum] : checksums)
                if (prevailing) (checksum == *prevailing ? agreeing : odd).push_back(id);
            if (!prevailing && 2 < checksums.size()) return {};
        }
        std::ranges::sort(odd);
        odd.erase(std::unique(odd.begin(), odd.end()), odd.end());
        if (std::ranges::find_first_of(odd, agreeing) != odd.end()) return {};
        return odd;
    }
    /// Empty if no results differ.
    std::string text() const {
        if (listed_.empty()) return {};
        std::string text = "the results of commands differ";
        std::string previous;
        for (auto const& [at, checksums] : listed_) {
            auto sides = sides_of(checksums);
            if (sides != previous)
                text += codecs::concat({previous.empty() ? "" : ";", " between nodes ", sides,
                                        ", first at log index "});
            text += codecs::concat({sides == previous ? ", " : "", at.value});
            previous = std::move(sides);
        }
        if (listed_.rbegin()->first < latest_)
            text += codecs::concat({" (most recently at ", latest_.value, ")"});
        return text +
               "; some nodes may lack writes, and any side may be the right one, so keep the data "
               "of all nodes, and see doc/repair.md";
    }

private:
    using checksums_by_node = std::map<Node, std::uint32_t>;

    /// Calls `f(index, own checksum)` in ascending order.
    template <class F>
    static void for_each_difference(History const& history, checksum_run const& theirs, F f) {
        auto const end = std::min(theirs.end(), next(history.last()));
        for (auto from = std::max(theirs.first, history.first()); from < end;) {
            checksum_run const own{from, history.view(from, end - 1)};
            if (std::memcmp(own.bytes.data(), theirs.from(from).data(), own.bytes.size()) != 0)
                for (auto at = from; at < own.end(); at = next(at))
                    if (differ(own.at(at), theirs.at(at))) f(at, own.at(at));
            from = own.end();
        }
    }
    static bool differ(std::uint32_t a, std::uint32_t b) {
        return a != b && a != no_checksum && b != no_checksum;
    }
    /// Keeps the entries that are among the first differences of some peer.
    void trim(node_id self) {
        std::map<Node, std::size_t> counts;
        for (auto row = listed_.begin(); row != listed_.end();) {
            auto const own = row->second.at(self);
            bool is_needed = false;
            for (auto const& [id, checksum] : row->second)
                if (checksum != own && ++counts[id] <= listed_max) is_needed = true;
            if (is_needed) ++row;
            else row = listed_.erase(row);
        }
        if (listed_.empty()) latest_ = {};
    }
    /// Such as "{1, 2} and {3}". The order is that of the IDs, so all nodes write the same.
    static std::string sides_of(checksums_by_node const& checksums) {
        std::string text;
        std::vector<std::uint32_t> named;
        for (auto const& [lowest, side] : checksums) {
            if (std::ranges::find(named, side) != named.end()) continue;
            text += codecs::concat({named.empty() ? "{" : " and {", lowest.value});
            for (auto const& [id, checksum] : checksums)
                if (checksum == side && id != lowest) text += codecs::concat({", ", id.value});
            text += '}';
            named.push_back(side);
        }
        return text;
    }

    std::map<log_index, checksums_by_node> listed_;
    log_index latest_;  ///< the last entry whose results differ
};

}  // namespace quorate::inline v1::driver

#endif
