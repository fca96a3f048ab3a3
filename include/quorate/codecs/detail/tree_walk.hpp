// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_TREE_WALK_HPP
#define QUORATE_CODECS_DETAIL_TREE_WALK_HPP

#include <cstddef>
#include <memory>
#include <quorate/detail/prefetch.hpp>
#include <vector>

namespace quorate::inline v1::codecs {

/// A smaller tree is likely to be in the CPU's cache, and is walked without allocating.
inline constexpr std::size_t large_tree_size = 1U << 16U;

/// Yields the elements of a map or set in order. An iterator waits for one cache miss after the
/// other. So a second iterator walks a large tree from its end meanwhile, and notes the addresses
/// of the second half, which can then be prefetched. The tree must not change during the walk.
template <class Tree>
class tree_walk {
public:
    using element = typename Tree::value_type;

    explicit tree_walk(Tree const& tree)
        : front_{tree.begin()},
          back_{tree.end()},
          left_{tree.size()},
          tail_size_{left_ < large_tree_size ? 0 : left_ / 2} {
        tail_.reserve(tail_size_);
    }

    /// Null after the last element.
    element const* next() {
        if (tail_size_ < left_) {
            --left_;
            if (tail_.size() < tail_size_) tail_.push_back(std::addressof(*--back_));
            return std::addressof(*front_++);
        }
        if (left_ == 0) return nullptr;
        --left_;
        if (lookahead <= left_) {
            auto const* const soon = static_cast<std::byte const*>(tail_[left_ - lookahead]);
            prefetch(soon, soon + prefetched_bytes);
        }
        return static_cast<element const*>(tail_[left_]);
    }

private:
    static constexpr std::size_t lookahead = 16;
    static constexpr std::size_t prefetched_bytes = sizeof(element) < 256 ? sizeof(element) : 256;

    typename Tree::const_iterator front_;
    typename Tree::const_iterator back_;
    std::size_t left_;
    std::size_t tail_size_;
    std::vector<void const*> tail_;  ///< the last element first
};

}  // namespace quorate::inline v1::codecs

#endif
