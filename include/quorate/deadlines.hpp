// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DEADLINES_HPP
#define QUORATE_DEADLINES_HPP

#include <cstddef>
#include <map>
#include <optional>
#include <quorate/cluster_time.hpp>
#include <quorate/codec.hpp>
#include <quorate/with_time.hpp>
#include <set>
#include <utility>
#include <vector>

namespace quorate::inline v1 {

/// At most one deadline for each key, as a part of a state machine's state (doc/time.md). It is a
/// regular value that can be encoded, with the bytes of a `std::map<Key, cluster_time>`.
///
/// `Key` must be copyable, encodable and ordered by `<`. Each operation takes logarithmic time for
/// each key that it touches. Moving a deadline allocates nothing.
template <class Key>
class deadlines {
public:
    /// Sets the key's deadline, or replaces it.
    void set(Key const& key, cluster_time at) {
        auto const found = by_key_.lower_bound(key);
        if (found == by_key_.end() || key < found->first) {
            by_time_.emplace(at, key);
            by_key_.emplace_hint(found, key, at);
        } else {
            auto moved = by_time_.extract(place_of(*found));
            moved.value().first = found->second = at;
            by_time_.insert(std::move(moved));
        }
    }
    /// Returns false if the key had no deadline.
    bool cancel(Key const& key) {
        auto const found = by_key_.find(key);
        if (found == by_key_.end()) return false;
        by_time_.erase(place_of(*found));
        by_key_.erase(found);
        return true;
    }
    /// Removes the deadlines that are at or before `now`, and returns their keys: the earliest
    /// first, and then in the order of the keys. It takes at most `most`, which keeps a call of
    /// `on_deadline` short.
    std::vector<Key> take_due(cluster_time now, std::size_t most = 1024) {
        std::vector<Key> due;
        while (due.size() < most && !by_time_.empty() && by_time_.begin()->first <= now) {
            due.push_back(std::move(by_time_.extract(by_time_.begin()).value().second));
            by_key_.erase(due.back());
        }
        return due;
    }

    std::optional<cluster_time> find(Key const& key) const {
        auto const found = by_key_.find(key);
        if (found == by_key_.end()) return std::nullopt;
        return found->second;
    }
    /// What `next_deadline` returns. Takes constant time.
    std::optional<cluster_time> earliest() const {
        if (by_time_.empty()) return std::nullopt;
        return by_time_.begin()->first;
    }
    std::size_t size() const { return by_key_.size(); }
    bool empty() const { return by_key_.empty(); }

    void encode(writer& out) const { out(by_key_); }
    static std::optional<deadlines> decode(reader& in) {
        deadlines all;
        in(all.by_key_);
        if (!in.ok()) return std::nullopt;
        for (auto const& row : all.by_key_) all.by_time_.emplace(row.second, row.first);
        return all;
    }

    friend bool operator==(deadlines const& a, deadlines const& b) {
        return a.by_key_ == b.by_key_;
    }

private:
    /// Also compares with a pair that only refers to its key.
    struct earlier {
        using is_transparent = void;
        bool operator()(auto const& a, auto const& b) const {
            return a.first != b.first ? a.first < b.first : a.second < b.second;
        }
    };

    auto place_of(std::pair<Key const, cluster_time> const& entry) const {
        return by_time_.find(std::pair<cluster_time, Key const&>{entry.second, entry.first});
    }

    std::map<Key, cluster_time> by_key_;
    std::set<std::pair<cluster_time, Key>, earlier> by_time_;
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::codecs {

template <class Key>
struct encoded_as<deadlines<Key>> {
    using type = std::map<Key, cluster_time>;
};

}  // namespace quorate::inline v1::codecs

#endif
