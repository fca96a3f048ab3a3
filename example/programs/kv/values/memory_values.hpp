// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_MEMORY_VALUES_HPP
#define QUORATE_EXAMPLE_KV_MEMORY_VALUES_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "../machine/record.hpp"
#include "hashed_key.hpp"
#include "value_map.hpp"

namespace kv {

/// The keys of the program `kv`, in memory; rocks_values.hpp is the same on a disk. For one thread
/// at a time, also where it only reads; `freeze` is for other threads.
///
/// Most of the time of a `put` is a wait for memory. So a few small ones are deferred until
/// somebody looks, and then wait together (value_map::prefetch).
class memory_values {
public:
    static constexpr std::size_t descriptors_max = 0;

    record get(std::string_view key) const {
        auto const* const found = settled().map.find({key});
        return found ? *found : record{};
    }
    void prefetch(std::span<std::uint32_t const> hashes) const { settled().map.prefetch(hashes); }
    /// Precondition, also of `insert`: the value has this key.
    void put(std::string_view key, record r) {
        bool const is_large = key.size() + r.value.size() > deferred_bytes_max;
        deferred_hashes_.push_back(hashed_key{key}.hash);
        deferred_.push_back(std::move(r));
        if (is_large || deferred_.size() == value_map::prefetched_max) settle();
    }
    /// False if the key was there.
    bool insert(std::string_view key, record r) {
        auto& place = settled().map[{key}];
        if (place.value) return false;
        place = std::move(r);
        state_.move_deadline(key, 0, place.deadline);
        return true;
    }
    /// Precondition: the key is there. Its deadline stays.
    void append(std::string_view key, std::string const& tail, std::uint32_t revision) {
        auto& r = settled().map[{key}];
        r.value.append(tail);
        r.revision = revision;
    }
    /// Whether it was there.
    bool erase(std::string_view key) {
        auto const* const found = settled().map.find({key});
        if (!found) return false;
        state_.move_deadline(key, found->deadline, 0);
        return state_.map.erase({key});
    }
    /// All are gone at once, but their memory comes back in parts: that of a million keys
    /// takes half a second, and the node must not be silent for so long.
    void clear() {
        cleared_.push_back(std::exchange(settled(), {}));
        free_some();
    }
    void free_some() {
        if (cleared_.empty()) return;
        auto& [map, ending] = cleared_.back();
        map.shrink_by(freed_at_once);
        for (auto n = freed_at_once; n != 0 && !ending.empty(); --n) ending.erase(ending.begin());
        if (map.size() == 0 && ending.empty()) cleared_.pop_back();
    }
    bool is_freeing() const { return !cleared_.empty(); }

    std::size_t size() const { return settled().map.size(); }
    /// How many keys have a deadline.
    std::size_t ending() const { return settled().ending.size(); }
    /// The key that ends first.
    std::optional<ending_key> first_ending() const {
        auto const& all = settled().ending;
        return all.empty() ? std::nullopt : std::optional{*all.begin()};
    }
    template <class Visit>
    void visit_from(std::uint32_t hash, Visit&& visit) const {
        settled().map.visit_from(hash, visit);
    }
    value_map freeze() const { return settled().map; }

private:
    static constexpr std::size_t freed_at_once = 1024;
    /// Of key and value. More is not deferred, or it would take memory beside what it replaces.
    static constexpr std::size_t deferred_bytes_max = 4096;

    struct state {
        value_map map;
        std::set<ending_key> ending;  // the keys that have a deadline

        void move_deadline(std::string_view key, std::int64_t from, std::int64_t to) {
            if (from == to) return;
            if (from != 0) ending.erase({from, std::string{key}});
            if (to != 0) ending.insert({to, std::string{key}});
        }
    };

    /// The state with all that was put.
    state& settled() const {
        if (!deferred_.empty()) settle();
        return state_;
    }
    void settle() const {
        state_.map.prefetch(deferred_hashes_);
        for (std::size_t i = 0; i != deferred_.size(); ++i) {
            auto const key = deferred_[i].value.key();
            auto& place = state_.map[{key, deferred_hashes_[i]}];
            state_.move_deadline(key, place.deadline, deferred_[i].deadline);
            place = std::move(deferred_[i]);
        }
        deferred_.clear();
        deferred_hashes_.clear();
    }

    mutable state state_;
    mutable std::vector<record> deferred_;  // in the order in which they were put
    mutable std::vector<std::uint32_t> deferred_hashes_;
    std::vector<state> cleared_;
};

}  // namespace kv

#endif
