// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_VALUE_MAP_HPP
#define QUORATE_EXAMPLE_KV_VALUE_MAP_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <utility>
#include "../machine/record.hpp"
#include "hashed_key.hpp"
#include "shared.hpp"

namespace kv {

/// Records by their keys: a B+ tree in the order of the keys' hashes, and of the keys where these
/// have one hash. A lookup compares numbers, and waits for memory about twice: for a leaf, and for
/// the value that it finds. Clients choose the keys, and no choice makes the tree deeper.
///
/// A copy takes no time, however large the tree is: the two share all nodes. After that each change
/// copies the shared nodes on its way, five or six if there are ten million keys, and no value. So
/// one thread can read a map while another one changes a copy of it.
class value_map {
public:
    static constexpr std::size_t prefetched_max = 16;

    std::size_t size() const { return size_; }
    /// Null if there is none. Valid until the next change.
    record const* find(hashed_key key) const {
        if (size_ == 0) return nullptr;
        auto const* at = &root_;
        while (at->children) {
            at = &at->children->items[at->children->place_of(key)];
            at->prefetch();
        }
        auto const& l = *at->records;
        auto const rank = l.rank(key);
        return l.has(rank, key) ? &l.items[rank - 1] : nullptr;
    }
    /// Loads what lookups of keys with these hashes will need, for `prefetched_max` keys at most.
    /// All go down the tree together, and so wait for memory once at each level, not once each.
    void prefetch(std::span<std::uint32_t const> hashes) const {
        if (size_ == 0 || hashes.size() < 2) return;
        auto const count = std::min(hashes.size(), prefetched_max);
        std::array<subtree const*, prefetched_max> at{};
        at.fill(&root_);
        while (at[0]->children)
            for (std::size_t i = 0; i != count; ++i) {
                at[i] = &at[i]->children->likely_item(hashes[i]);
                at[i]->prefetch();
            }
        for (std::size_t i = 0; i != count; ++i) {
            auto const& l = *at[i]->records;
            auto const place = l.below(hashes[i]);
            if (place != l.size && l.hashes[place] == hashes[i]) l.items[place].value.prefetch();
        }
    }
    /// Calls visit(key, record) for all whose hash is not smaller, in the order of the hashes and
    /// then of the keys, as long as that is true. The order depends only on which keys there are.
    template <class Visit>
    void visit_from(std::uint32_t hash, Visit&& visit) const {
        if (size_ != 0) visit_from(root_, hash, visit);
    }

    /// The record of this key, to be changed; valid until the next change. If the key is new, the
    /// value is null, and the caller must give it one with this key before the map is used again.
    record& operator[](hashed_key key) {
        if (size_ == 0) root_ = subtree_of(leaf{});
        if (root_.size() == width) add_level();
        auto* at = &root_;
        while (at->children) at = &child_with_room(at->children.own(), key);
        auto& l = at->records.own();
        auto const rank = l.rank(key);
        if (l.has(rank, key)) return l.items[rank - 1];
        ++size_;
        return l.insert(rank, key.hash, {});
    }
    /// Whether it was there.
    bool erase(hashed_key key) {
        if (!find(key)) return false;
        erase(root_, key);
        --size_;
        drop_levels();
        return true;
    }
    /// Forgets keys, at least so many if there are. It does not matter which.
    void shrink_by(std::size_t keys) {
        auto const wanted = size_ - std::min(keys, size_);
        while (size_ > wanted) size_ -= drop_last_leaf(root_);
        drop_levels();
    }

private:
    static constexpr std::size_t width = 32;
    static constexpr std::uint32_t no_hash = 0xFFFF'FFFF;

    /// Items in their order. `hashes` has that of the first key in each item, and `no_hash` behind
    /// the last item. No node of a tree is empty.
    template <class Item>
    struct node {
        std::uint32_t size = 0;
        std::array<std::uint32_t, width> hashes;
        std::array<Item, width> items{};

        node() { hashes.fill(no_hash); }
        // Copying and destroying a node update each item's reference count. These updates are
        // atomic, so without prefetching the processor would wait for one item after another.
        node(node const& other) : size{other.size}, hashes{other.hashes} {
            other.prefetch_owners();
            std::copy_n(other.items.begin(), size, items.begin());
        }
        ~node() { prefetch_owners(); }
        node(node&&) noexcept = default;
        node& operator=(node const&) = delete;
        node& operator=(node&&) = delete;

        void prefetch_owners() const {
            for (std::size_t i = 0; i != size; ++i) value_map::prefetch_owners(items[i]);
        }

        /// How many items begin with a smaller hash. Without a branch, the compiler vectorizes it.
        std::size_t below(std::uint32_t hash) const {
            std::uint32_t count = 0;
            for (auto const each : hashes) count += each < hash ? 1 : 0;
            return count;
        }
        /// How many items begin with this key or before it.
        std::size_t rank(hashed_key const& key) const {
            auto const first = below(key.hash);
            auto end = first;
            while (end != size && hashes[end] == key.hash) ++end;
            auto const is_not_behind = [&](Item const& i) { return first_key(i) <= key.text; };
            auto const* const all = items.data();
            return static_cast<std::size_t>(
                std::partition_point(all + first, all + end, is_not_behind) - all);
        }
        /// Whether the last of the first `count` items begins with this key.
        bool has(std::size_t count, hashed_key const& key) const {
            return count != 0 && hashes[count - 1] == key.hash &&
                   first_key(items[count - 1]) == key.text;
        }
        /// The item in which this key is, or belongs.
        std::size_t place_of(hashed_key const& key) const {
            return std::max<std::size_t>(rank(key), 1) - 1;
        }
        /// The same by the hash alone, which is right unless other keys have that hash.
        Item const& likely_item(std::uint32_t hash) const {
            return items[std::max<std::size_t>(below(hash + 1), 1) - 1];
        }

        /// Precondition: the node is not full.
        Item& insert(std::size_t at, std::uint32_t hash, Item item) {
            for (std::size_t i = size++; i != at; --i)
                put(i, hashes[i - 1], std::move(items[i - 1]));
            put(at, hash, std::move(item));
            return items[at];
        }
        void erase(std::size_t at) {
            for (auto i = at + 1; i != size; ++i) put(i - 1, hashes[i], std::move(items[i]));
            put(--size, no_hash, {});
        }
        /// Moves the items from `first` on to the end of another node, which has room for them.
        void move_tail(std::uint32_t first, node& to) {
            for (auto i = first; i != size; ++i)
                to.put(to.size++, std::exchange(hashes[i], no_hash), std::move(items[i]));
            size = first;
        }
        void put(std::size_t at, std::uint32_t hash, Item&& item) {
            hashes[at] = hash;
            items[at] = std::move(item);
        }
    };
    struct subtree;
    using leaf = node<record>;
    using branch = node<subtree>;
    /// It has either records or children. All leaves are at the same depth.
    struct subtree {
        shared<leaf> records;
        shared<branch> children;

        std::size_t size() const { return children ? children->size : records->size; }
        /// Loads the whole node at once. Otherwise a lookup waits for a hash and then for an item.
        void prefetch() const { children ? children.prefetch() : records.prefetch(); }
        std::uint32_t first_hash() const {
            return children ? children->hashes[0] : records->hashes[0];
        }
    };

    static subtree subtree_of(leaf l) { return {shared{std::move(l)}, {}}; }
    static subtree subtree_of(branch b) { return {{}, shared{std::move(b)}}; }
    static void prefetch_owners(record const& r) { r.value.prefetch_owners(); }
    static void prefetch_owners(subtree const& t) {
        t.records.prefetch_owners();
        t.children.prefetch_owners();
    }
    static std::string_view first_key(record const& r) { return r.value.key(); }
    static std::string_view first_key(subtree const& t) {
        return t.children ? first_key(t.children->items[0]) : first_key(t.records->items[0]);
    }

    template <class Visit>
    static bool visit_from(subtree const& t, std::uint32_t hash, Visit& visit) {
        if (t.records) {
            auto const& l = *t.records;
            for (auto i = l.below(hash); i != l.size; ++i) l.items[i].value.prefetch(192);
            for (auto i = l.below(hash); i != l.size; ++i)
                if (!visit(first_key(l.items[i]), l.items[i])) return false;
            return true;
        }
        auto const& b = *t.children;
        for (auto i = std::max<std::size_t>(b.below(hash), 1) - 1; i != b.size; ++i) {
            if (i + 1 != b.size) b.items[i + 1].prefetch();
            if (!visit_from(b.items[i], hash, visit)) return false;
        }
        return true;
    }

    // Full nodes are split on the way down, so that a parent always has room for another child.

    void add_level() {
        branch top;
        auto const hash = root_.first_hash();
        top.insert(0, hash, std::move(root_));
        root_ = subtree_of(std::move(top));
    }
    /// The child to which this key belongs. Precondition: the parent is not full.
    static subtree& child_with_room(branch& parent, hashed_key const& key) {
        auto at = parent.place_of(key);
        parent.items[at].prefetch();
        if (parent.items[at].size() == width) {
            auto& full = parent.items[at];
            auto upper = full.children ? upper_half(full.children) : upper_half(full.records);
            auto const hash = upper.first_hash();
            parent.insert(at + 1, hash, std::move(upper));
            at = parent.place_of(key);
        }
        parent.hashes[at] = std::min(parent.hashes[at], key.hash);
        return parent.items[at];
    }
    template <class Node>
    static subtree upper_half(shared<Node>& full) {
        Node upper;
        full.own().move_tail(width / 2, upper);
        return subtree_of(std::move(upper));
    }

    /// Precondition: the key is there.
    static void erase(subtree& t, hashed_key const& key) {
        if (t.records) return t.records.own().erase(t.records->place_of(key));
        auto& parent = t.children.own();
        auto const at = parent.place_of(key);
        erase(parent.items[at], key);
        if (parent.items[at].size() == 0) return parent.erase(at);
        parent.hashes[at] = parent.items[at].first_hash();
        if (parent.items[at].size() > width / 4) return;
        if (at + 1 != parent.size) merge_if_small(parent, at);
        if (at != 0) merge_if_small(parent, at - 1);
    }
    /// Merges a child with the next one, unless a few more keys would split the result again.
    static void merge_if_small(branch& parent, std::size_t at) {
        auto& left = parent.items[at];
        auto& right = parent.items[at + 1];
        if (left.size() + right.size() > width * 3 / 4) return;
        if (left.children) right.children.own().move_tail(0, left.children.own());
        else right.records.own().move_tail(0, left.records.own());
        parent.erase(at + 1);
    }
    /// Gives how many keys were dropped. It may leave `t` empty.
    static std::size_t drop_last_leaf(subtree& t) {
        if (t.records) return std::exchange(t, subtree_of(leaf{})).size();
        auto& parent = t.children.own();
        auto& last = parent.items[parent.size - 1];
        auto const dropped = last.records ? last.size() : drop_last_leaf(last);
        if (last.records || last.size() == 0) parent.erase(parent.size - 1);
        return dropped;
    }
    void drop_levels() {
        if (size_ == 0) root_ = {};
        while (root_.children && root_.size() == 1) root_ = subtree{root_.children->items[0]};
    }

    subtree root_;  // neither records nor children if there is no key
    std::size_t size_ = 0;
};

}  // namespace kv

#endif
