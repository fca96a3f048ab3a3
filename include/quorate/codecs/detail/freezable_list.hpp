// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_FREEZABLE_LIST_HPP
#define QUORATE_CODECS_DETAIL_FREEZABLE_LIST_HPP

#include <algorithm>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/codecs/detail/recording.hpp>
#include <quorate/codecs/writer.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::codecs {

struct list_node {
    mutable list_node const* next = nullptr;
};
using node_encoder = void (*)(writer&, list_node const&);

/// A linked list as it was at one moment, which one thread saves while another thread changes the
/// list. Before a node is first changed, its encoding and its link are copied here. The list keeps
/// the original, so no reference to it depends on whether a save is running.
class frozen_list {
public:
    frozen_list(list_node const* first, std::size_t size, node_encoder encode, field_filter fields)
        : first_{first},
          encode_{encode},
          fields_{fields},
          stripes_(std::clamp<std::size_t>(size / 4, 1, stripes_max) | 1U) {}

    /// A later node may get the address of a destroyed one. Only the first copy is kept, and no
    /// link of the frozen list leads to a later node, so its copy stays empty.
    void preserve(list_node const& node, bool is_new) {
        auto& s = stripe_of(&node);
        std::lock_guard const lock{s.guard};
        if (s.copies.contains(&node)) return;
        recorder bytes{fields_};
        if (!is_new) encode_(bytes.out(), node);
        s.copies.emplace(&node, node_copy{bytes.take(), node.next});
    }
    /// No lock is held while `out` is written to, since that may wait for the disk.
    void save(writer& out) {
        recorder pending{fields_};
        for (auto const* node = first_; node;) {
            auto const* const copy = read_and_advance(node, pending.out());
            if (copy || !node || pending.has_parts()) pending.take().save(out);
            if (copy) copy->bytes.save(out);
        }
    }

private:
    /// With a single lock, each write would wait for the saving thread.
    static constexpr std::size_t stripes_max = 1021;

    struct node_copy {
        recording bytes;
        list_node const* next;
    };
    struct stripe {
        std::mutex guard;  ///< protects `copies`, and the nodes that have no copy there
        std::map<list_node const*, node_copy> copies;
    };

    stripe& stripe_of(list_node const* node) {
        return stripes_[reinterpret_cast<std::uintptr_t>(node) % stripes_.size()];
    }
    /// Returns the node's copy, or else encodes the node.
    node_copy const* read_and_advance(list_node const*& node, writer& out) {
        auto& s = stripe_of(node);
        std::lock_guard const lock{s.guard};
        if (auto const found = s.copies.find(node); found != s.copies.end()) {
            node = found->second.next;
            return &found->second;
        }
        encode_(out, *node);
        node = node->next;
        return nullptr;
    }

    list_node const* first_;
    node_encoder encode_;
    field_filter fields_;
    std::vector<stripe> stripes_;  ///< an odd number, because addresses are aligned
};

/// Knows the frozen versions of a list. `remove` may run beside all other calls.
class freezable_list {
public:
    void add(frozen_list& version) {
        std::lock_guard const lock{guard_};
        versions_.push_back(&version);
        is_frozen_.store(true, std::memory_order_release);
    }
    void remove(frozen_list& version) {
        std::lock_guard const lock{guard_};
        std::erase(versions_, &version);
        // Orders the reads of the saving thread before the changes that take no lock.
        is_frozen_.store(!versions_.empty(), std::memory_order_release);
    }
    /// Call it before a node or its link is changed or destroyed. Throws what encoding throws.
    void before_change(list_node const& node) { preserve(node, false); }
    /// Keeps `before_change` from encoding a new node, whose value may still be incomplete.
    void after_creation(list_node const& node) { preserve(node, true); }

private:
    void preserve(list_node const& node, bool is_new) {
        if (!is_frozen_.load(std::memory_order_acquire)) return;
        std::lock_guard const lock{guard_};
        for (auto* const version : versions_) version->preserve(node, is_new);
    }

    std::atomic<bool> is_frozen_{false};
    std::mutex guard_;
    std::vector<frozen_list*> versions_;
};

}  // namespace quorate::inline v1::codecs

#endif
