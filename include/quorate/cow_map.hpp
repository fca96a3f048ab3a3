// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_COW_MAP_HPP
#define QUORATE_COW_MAP_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <boost/throw_exception.hpp>
#include <concepts>
#include <cstddef>
#include <functional>
#include <initializer_list>
#include <iterator>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/linked_tree.hpp>
#include <quorate/codecs/detail/recording.hpp>
#include <stdexcept>
#include <tuple>
#include <type_traits>
#include <utility>

namespace quorate::inline v1 {

/// A replacement for `std::map` in a large state: a node saves it while commands continue
/// (doc/state_machines.md). It has the same encoding, JSON and fingerprint. During a save, an
/// element is copied for the snapshot at the first non-const access to it.
///
/// Complexity, thread safety and the validity of iterators and references are those of `std::map`,
/// and copying the map copies all elements. These are the differences:
///
/// - Do not write through a pointer, reference or iterator that an earlier command has obtained,
///   since a save may have begun in between. Keep the key instead.
/// - The default constructor and each non-const access, including `erase` and `clear`, may throw
///   std::bad_alloc or what a hook's `encode` throws. A call for one element then has no effect.
/// - `clear` also invalidates `end()`.
/// - `Less` has no state. There are no allocators or node handles, and maps have no order.
///
/// Each element needs one more pointer. During a save, an insertion or erasure also copies the
/// preceding element. A machine's `freeze` replaces the background save. Commands still wait in
/// these cases:
///
/// - Other data of the state, including `deadlines`, is encoded into memory first. If an element is
///   a large map, make it a `cow_map` too.
/// - If the machine has its own `save`, or a map is inside a type with `encode`, they wait unless
///   the machine declares `static constexpr bool saves_cow_maps = true`, and writes each map with
///   `out(map)`.
/// - If a key or value has its own `encode`, they wait for that map unless the type declares
///   `static constexpr bool is_self_contained = true`. Its `encode` then runs on another thread,
///   and may read only data that the value alone owns and no const function changes.
template <class Key, class T, class Less = std::less<Key>>
class cow_map {
    static_assert(std::is_empty_v<Less>,
                  "quorate::cow_map: the comparator must be an empty class, because a snapshot "
                  "does not store it");
    using tree_type = codecs::linked_tree<Key, T, Less>;
    using position = typename tree_type::position;
    template <class K>
    using lookup_key = typename codecs::key_parameter<Less>::template type<K, Key>;

public:
    using key_type = Key;
    using mapped_type = T;
    using value_type = std::pair<Key const, T>;
    using key_compare = Less;
    using size_type = std::size_t;
    using difference_type = std::ptrdiff_t;
    using reference = value_type&;
    using const_reference = value_type const&;
    using iterator = typename tree_type::template basic_iterator<false>;
    using const_iterator = typename tree_type::template basic_iterator<true>;
    using reverse_iterator = std::reverse_iterator<iterator>;
    using const_reverse_iterator = std::reverse_iterator<const_iterator>;

    cow_map() : tree_{new tree_type} {}
    template <std::input_iterator Iterator>
    cow_map(Iterator first, Iterator last) : cow_map() {
        insert(first, last);
    }
    cow_map(std::initializer_list<value_type> values) : cow_map(values.begin(), values.end()) {}
    cow_map(cow_map const& other) : cow_map(other.begin(), other.end()) {}
    cow_map(cow_map&&) noexcept = default;
    cow_map& operator=(cow_map const& other) {
        if (this != std::addressof(other)) *this = cow_map(other);
        return *this;
    }
    cow_map& operator=(cow_map&&) noexcept = default;
    ~cow_map() = default;

    iterator begin() { return wrap(tree().nodes().begin()); }
    iterator end() { return wrap(tree().nodes().end()); }
    const_iterator begin() const { return wrap(nodes().begin()); }
    const_iterator end() const { return wrap(nodes().end()); }
    const_iterator cbegin() const { return begin(); }
    const_iterator cend() const { return end(); }
    reverse_iterator rbegin() { return reverse_iterator{end()}; }
    reverse_iterator rend() { return reverse_iterator{begin()}; }
    const_reverse_iterator rbegin() const { return const_reverse_iterator{end()}; }
    const_reverse_iterator rend() const { return const_reverse_iterator{begin()}; }
    const_reverse_iterator crbegin() const { return rbegin(); }
    const_reverse_iterator crend() const { return rend(); }

    bool empty() const { return nodes().empty(); }
    size_type size() const { return nodes().size(); }
    key_compare key_comp() const { return Less{}; }

    template <class K = Key>
    iterator find(lookup_key<K> const& key) {
        return wrap(tree().nodes().find(key));
    }
    template <class K = Key>
    const_iterator find(lookup_key<K> const& key) const {
        return wrap(nodes().find(key));
    }
    template <class K = Key>
    iterator lower_bound(lookup_key<K> const& key) {
        return wrap(tree().nodes().lower_bound(key));
    }
    template <class K = Key>
    const_iterator lower_bound(lookup_key<K> const& key) const {
        return wrap(nodes().lower_bound(key));
    }
    template <class K = Key>
    iterator upper_bound(lookup_key<K> const& key) {
        return wrap(tree().nodes().upper_bound(key));
    }
    template <class K = Key>
    const_iterator upper_bound(lookup_key<K> const& key) const {
        return wrap(nodes().upper_bound(key));
    }
    template <class K = Key>
    std::pair<iterator, iterator> equal_range(lookup_key<K> const& key) {
        return {lower_bound(key), upper_bound(key)};
    }
    template <class K = Key>
    std::pair<const_iterator, const_iterator> equal_range(lookup_key<K> const& key) const {
        return {lower_bound(key), upper_bound(key)};
    }
    template <class K = Key>
    bool contains(lookup_key<K> const& key) const {
        return nodes().contains(key);
    }
    template <class K = Key>
    size_type count(lookup_key<K> const& key) const {
        return nodes().count(key);
    }
    /// Throws std::out_of_range if the key is missing.
    T& at(Key const& key) { return wrap(existing(key))->second; }
    T const& at(Key const& key) const { return wrap(existing(key))->second; }
    T& operator[](Key const& key) { return try_emplace(key).first->second; }
    T& operator[](Key&& key) { return try_emplace(std::move(key)).first->second; }

    template <class... Args>
    std::pair<iterator, bool> try_emplace(Key const& key, Args&&... args) {
        return add(lower_bound(key), key, std::forward<Args>(args)...);
    }
    template <class... Args>
    std::pair<iterator, bool> try_emplace(Key&& key, Args&&... args) {
        auto const bound = lower_bound(key);
        return add(bound, std::move(key), std::forward<Args>(args)...);
    }
    /// Of all hints, only `end()` saves the search.
    template <class... Args>
    iterator try_emplace(const_iterator hint, Key const& key, Args&&... args) {
        return add(bound_near(hint, key), key, std::forward<Args>(args)...).first;
    }
    template <class... Args>
    iterator try_emplace(const_iterator hint, Key&& key, Args&&... args) {
        auto const bound = bound_near(hint, key);
        return add(bound, std::move(key), std::forward<Args>(args)...).first;
    }
    template <class... Args>
    std::pair<iterator, bool> emplace(Args&&... args) {
        auto made = std::make_from_tuple<std::pair<Key, T>>(
            std::forward_as_tuple(std::forward<Args>(args)...));
        return try_emplace(std::move(made.first), std::move(made.second));
    }
    template <class... Args>
    iterator emplace_hint(const_iterator hint, Args&&... args) {
        auto made = std::make_from_tuple<std::pair<Key, T>>(
            std::forward_as_tuple(std::forward<Args>(args)...));
        return try_emplace(hint, std::move(made.first), std::move(made.second));
    }
    std::pair<iterator, bool> insert(value_type const& v) { return try_emplace(v.first, v.second); }
    std::pair<iterator, bool> insert(value_type&& v) {
        return try_emplace(v.first, std::move(v.second));
    }
    iterator insert(const_iterator hint, value_type v) { return emplace_hint(hint, std::move(v)); }
    template <std::input_iterator Iterator>
    void insert(Iterator first, Iterator last) {
        for (; first != last; ++first) emplace_hint(cend(), *first);
    }
    void insert(std::initializer_list<value_type> values) { insert(values.begin(), values.end()); }
    template <class Value = T>
    std::pair<iterator, bool> insert_or_assign(Key const& key, Value&& value) {
        auto const bound = lower_bound(key);
        if (!has_key(bound, key)) return add(bound, key, std::forward<Value>(value));
        // As in std::map, a conversion happens in a system header, and causes no warning.
        std::tie(bound->second) = std::forward_as_tuple(std::forward<Value>(value));
        return {bound, false};
    }

    iterator erase(const_iterator where) { return wrap(tree().erase(where.base())); }
    iterator erase(iterator where) { return erase(const_iterator{where}); }
    iterator erase(const_iterator first, const_iterator last) {
        if (empty()) return end();
        while (first != last) first = erase(first);
        return wrap(last.base());
    }
    size_type erase(Key const& key) {
        auto const found = find(key);
        if (found == end()) return 0;
        erase(found);
        return 1;
    }
    void clear() {
        if (!tree_ || !empty()) tree_.reset(new tree_type);
    }
    void swap(cow_map& other) noexcept { tree_.swap(other.tree_); }

    /// Like `std::erase_if`; call it without `std::`.
    template <class Predicate>
    friend size_type erase_if(cow_map& map, Predicate matches) {
        auto const before = map.size();
        for (auto i = map.cbegin(); i != map.cend();)
            if (matches(*i)) i = map.erase(i);
            else ++i;
        return before - map.size();
    }
    friend bool operator==(cow_map const& a, cow_map const& b) {
        return a.size() == b.size() && std::equal(a.begin(), a.end(), b.begin());
    }

private:
    friend codecs::deferral<cow_map>;

    tree_type& tree() {
        if (!tree_) tree_.reset(new tree_type);
        return *tree_;
    }
    typename tree_type::node_set const& nodes() const {
        if (tree_) return tree_->nodes();
        static typename tree_type::node_set const none{};
        return none;
    }
    iterator wrap(position where) { return {where, tree_.get()}; }
    const_iterator wrap(position where) const { return {where, nullptr}; }

    position existing(Key const& key) const {
        auto const found = nodes().find(key);
        if (found == nodes().end())
            boost::throw_exception(std::out_of_range{"quorate::cow_map::at: the key is missing"});
        return found;
    }
    iterator bound_near(const_iterator hint, Key const& key) {
        bool const is_last = hint == cend() && !empty() && Less{}(crbegin()->first, key);
        return is_last ? end() : lower_bound(key);
    }
    /// In these two, `bound` is the key's `lower_bound`.
    bool has_key(const_iterator bound, Key const& key) const {
        return bound != end() && !Less{}(key, bound->first);
    }
    template <class K, class... Args>
    std::pair<iterator, bool> add(iterator bound, K&& key, Args&&... args) {
        if (has_key(bound, key)) return {bound, false};
        return {wrap(tree_->insert(bound.base(), std::piecewise_construct,
                                   std::forward_as_tuple(std::forward<K>(key)),
                                   std::forward_as_tuple(std::forward<Args>(args)...))),
                true};
    }

    typename tree_type::owner tree_;  ///< null after a move, until the next non-const call
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::codecs {

template <class Key, class T, class Less>
struct shape<cow_map<Key, T, Less>> : shape_of<kind::map, 0, Key, T> {};

template <class Key, class T, class Less>
struct deferral<cow_map<Key, T, Less>> {
    static constexpr bool is_possible = is_self_contained<Key> && is_self_contained<T>;

    /// False if the caller must write the elements.
    static bool defer_elements(writer& out, cow_map<Key, T, Less> const& map) {
        auto* const to = map.empty() ? nullptr : recorder::of(out);
        if (to) to->defer(map.tree_->freeze(field_access::filter(out)));
        return to != nullptr;
    }
};

}  // namespace quorate::inline v1::codecs

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
