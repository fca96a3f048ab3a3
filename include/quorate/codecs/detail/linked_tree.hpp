// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_LINKED_TREE_HPP
#define QUORATE_CODECS_DETAIL_LINKED_TREE_HPP

#include <atomic>
#include <boost/core/no_exceptions_support.hpp>
#include <cstddef>
#include <iterator>
#include <memory>
#include <quorate/codecs/detail/binary.hpp>
#include <quorate/codecs/detail/freezable_list.hpp>
#include <quorate/codecs/detail/recording.hpp>
#include <set>
#include <type_traits>
#include <utility>

namespace quorate::inline v1::codecs {

/// `type<K, Key>` lets a function deduce `K` only if the comparator is transparent.
template <class Less>
struct key_parameter {
    template <class K, class Key>
    using type = Key;
};
template <class Less>
    requires requires { typename Less::is_transparent; }
struct key_parameter<Less> {
    template <class K, class Key>
    using type = K;
};

/// Whether the encoding of a `T` changes only through a non-const reference to it. A hook may read
/// data that it shares with other values.
template <class T, class Parts = typename shape<typename encoded_as<T>::type>::parts>
inline constexpr bool is_self_contained = false;
template <class T, class... Part>
inline constexpr bool is_self_contained<T, type_list<Part...>> =
    (is_self_contained<Part> && ...) &&
    (!hooked<typename encoded_as<T>::type> || requires { requires T::is_self_contained; });

/// The elements of a `cow_map`: a search tree whose nodes also form a list in key order. A save
/// follows only the list, so the tree needs no lock. The map and its frozen versions own it.
template <class Key, class T, class Less>
class linked_tree {
    using element = std::pair<Key const, T>;

    struct node : list_node {
        template <class... Args>
        explicit node(std::in_place_t, Args&&... args) : value(std::forward<Args>(args)...) {}
        mutable element value;
    };
    struct by_key {
        using is_transparent = void;
        static Key const& key_of(node const& n) { return n.value.first; }
        static auto const& key_of(auto const& key) { return key; }
        bool operator()(auto const& a, auto const& b) const { return Less{}(key_of(a), key_of(b)); }
    };
    struct release_owner {
        void operator()(linked_tree* tree) const {
            if (tree->owners_.fetch_sub(1, std::memory_order_acq_rel) == 1) delete tree;
        }
    };

public:
    using owner = std::unique_ptr<linked_tree, release_owner>;
    using node_set = std::set<node, by_key>;
    using position = typename node_set::const_iterator;

    template <bool IsConst>
    class basic_iterator {
    public:
        using iterator_category = std::bidirectional_iterator_tag;
        using value_type = element;
        using difference_type = std::ptrdiff_t;
        using reference = std::conditional_t<IsConst, element const&, element&>;
        using pointer = std::remove_reference_t<reference>*;

        basic_iterator() = default;
        basic_iterator(position at, linked_tree* tree) : at_{at}, tree_{tree} {}
        template <bool Other>
            requires(IsConst && !Other)
        basic_iterator(basic_iterator<Other> const& other) : at_{other.base()} {}

        reference operator*() const {
            if constexpr (!IsConst) tree_->list_.before_change(*at_);
            return at_->value;
        }
        pointer operator->() const { return std::addressof(**this); }
        basic_iterator& operator++() {
            ++at_;
            return *this;
        }
        basic_iterator& operator--() {
            --at_;
            return *this;
        }
        basic_iterator operator++(int) { return {at_++, tree_}; }
        basic_iterator operator--(int) { return {at_--, tree_}; }
        position base() const { return at_; }
        friend bool operator==(basic_iterator const& a, basic_iterator const& b) {
            return a.at_ == b.at_;
        }

    private:
        position at_{};
        linked_tree* tree_ = nullptr;
    };

    node_set const& nodes() const { return nodes_; }

    /// Precondition: the key is new, and belongs just before `at`.
    template <class... Args>
    position insert(position at, Args&&... args) {
        auto const* const previous = prepare_link_to(at);
        auto const added = nodes_.emplace_hint(at, std::in_place, std::forward<Args>(args)...);
        BOOST_TRY { list_.after_creation(*added); }
        BOOST_CATCH(...) {
            nodes_.erase(added);
            BOOST_RETHROW
        }
        BOOST_CATCH_END
        added->next = address_of(at);
        if (previous) previous->next = address_of(added);
        return added;
    }
    position erase(position at) {
        auto const* const previous = prepare_link_to(at);
        list_.before_change(*at);
        if (previous) previous->next = at->next;
        return nodes_.erase(at);
    }
    /// The elements as they are now. Any thread may save and destroy the result.
    deferred_bytes freeze(field_filter fields) {
        return {{new frozen{*this, fields}, [](void* f) { delete static_cast<frozen*>(f); }},
                [](void* f, writer& out) { static_cast<frozen*>(f)->list.save(out); }};
    }

private:
    struct frozen {
        frozen(linked_tree& of, field_filter fields)
            : tree{of.share()},
              list{of.address_of(of.nodes_.begin()), of.nodes_.size(), &encode_node, fields} {
            tree->list_.add(list);
        }
        ~frozen() { tree->list_.remove(list); }

        owner tree;
        frozen_list list;
    };

    static void encode_node(writer& out, list_node const& n) {
        auto const& [key, value] = static_cast<node const&>(n).value;
        codecs::write(out, key);
        codecs::write(out, value);
    }
    owner share() {
        owners_.fetch_add(1, std::memory_order_relaxed);
        return owner{this};
    }
    list_node const* address_of(position at) const {
        return at == nodes_.end() ? nullptr : std::addressof(*at);
    }
    /// Returns the node before `at`, if any, whose link may now be changed.
    list_node const* prepare_link_to(position at) {
        if (at == nodes_.begin()) return nullptr;
        auto const* const previous = address_of(--at);
        list_.before_change(*previous);
        return previous;
    }

    node_set nodes_;
    freezable_list list_;
    std::atomic<std::size_t> owners_{1};
};

}  // namespace quorate::inline v1::codecs

#endif
