// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_GROUP_IMAGE_HPP
#define QUORATE_HOSTING_DETAIL_GROUP_IMAGE_HPP

#include <cassert>
#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <quorate/log_stores/memory.hpp>
#include <quorate/snapshot_stores/detail/small_states.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// A place in the shared log. Offsets are bytes, counted from where the log began at its opening.
struct log_offset {
    log_index entry;                 ///< of the shared log
    std::uint64_t entry_offset = 0;  ///< of that entry
    std::uint64_t offset = 0;        ///< at or after entry_offset
};

/// None if a log needs no snapshot, or has it in a file.
using base_state = std::optional<snapshot_stores::small_state>;

/// The log of one replica, in memory. Only the journal changes `log`, on the strand, and only when
/// the replica's node asks for it. So that node may read it on another thread while it opens.
struct group_image {
    group_id group;
    incarnation store;
    log_stores::memory log{};
    base_state state{};  ///< at the base of `log`, or at one of its entries; changes with the base
    snapshot_stores::small_states::pointer saved{};  ///< by its newest node; null before the first
    log_offset begun{};                              ///< where its newest complete image begins
    log_index newest{};          ///< the entry of the shared log with its newest change in this run
    bool is_new = false;         ///< it was created in this run
    bool is_commit_new = false;  ///< the shared log does not have `log.commit()` yet
    std::uint32_t openings = 0;  ///< in this run; used by its node alone

    /// About the bytes that a state takes in the shared log.
    static std::uint64_t weight_of(base_state const& state) {
        if (!state) return 0;
        constexpr std::uint64_t fixed_fields = 128;
        auto bytes = fixed_fields + state->id().digest.bytes + state->head().state_types.size();
        for (auto const& c : state->head().base.configurations) bytes += c.payload.size();
        return bytes;
    }
    /// About the bytes that an image of it takes in the shared log.
    std::uint64_t weight() const {
        constexpr std::uint64_t fixed_records = 256;
        auto bytes = fixed_records + log.bytes() + weight_of(state);
        for (auto const& c : log.outline().configurations) {
            if (log.base().index < c.at.index) break;
            bytes += c.payload.size();
        }
        return bytes;
    }
};

/// The images of a host, by group and in the order in which they were last written.
class image_list {
public:
    using pointer = std::shared_ptr<group_image>;

    /// Null if there is none.
    pointer find(group_id group) const {
        auto const at = by_group_.find(group);
        return at == by_group_.end() ? nullptr : *at->second;
    }
    std::size_t size() const { return by_group_.size(); }
    /// In ascending order.
    std::vector<group_id> groups() const {
        std::vector<group_id> all;
        all.reserve(by_group_.size());
        for (auto const& each : by_group_) all.push_back(each.first);
        return all;
    }
    bool empty() const { return by_age_.empty(); }
    /// Precondition: !empty().
    group_image& oldest() const {
        assert(!empty());
        return *by_age_.front();
    }
    /// Calls `f(group_image const&)` for each.
    template <class F>
    void for_each(F f) const {
        for (auto const& image : by_age_) f(*image);
    }
    std::uint64_t weight() const {
        std::uint64_t sum = 0;
        for (auto const& image : by_age_) sum += image->weight();
        return sum;
    }

    /// Adds the image as the newest, in place of an earlier one of its group.
    void put(pointer image) {
        auto const group = image->group;
        erase(group);
        by_group_[group] = by_age_.insert(by_age_.end(), std::move(image));
    }
    void erase(group_id group) {
        auto const at = by_group_.find(group);
        if (at == by_group_.end()) return;
        by_age_.erase(at->second);
        by_group_.erase(at);
    }
    /// Makes the oldest image the newest. Precondition: !empty().
    void rotate() {
        assert(!empty());
        by_age_.splice(by_age_.end(), by_age_, by_age_.begin());
    }

private:
    std::list<pointer> by_age_;
    std::map<group_id, std::list<pointer>::iterator> by_group_;
};

}  // namespace quorate::inline v1::hosting

#endif
