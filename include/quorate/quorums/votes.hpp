// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_VOTES_HPP
#define QUORATE_QUORUMS_VOTES_HPP

#include <cassert>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/truth_table.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string_view>

namespace quorate::inline v1 {

/// A voter and its zone, as in `rule_of({{1, "east"}, {2, "west"}, {3, "west"}}, ...)`. The zone's
/// characters must stay valid until that call returns.
struct rule_voter {
    node_id id;
    std::string_view zone;  ///< empty if the voter has no zone

    constexpr rule_voter() = default;
    template <quorums::id_like Id>
    constexpr rule_voter(Id voter_id, std::string_view zone_name = {})
        : id{quorums::to_node_id(voter_id)}, zone{zone_name} {}
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::quorums {

/// A copy of the first 63 characters of a zone's name, which is all that a valid name has.
class zone_name {
public:
    constexpr zone_name() = default;
    constexpr explicit zone_name(std::string_view name) {
        for (char const c : name.substr(0, sizeof chars_)) chars_[size_++] = c;
    }
    constexpr std::string_view view() const { return {chars_, size_}; }

private:
    char chars_[63] = {};
    std::size_t size_ = 0;
};

/// The voters that a rule is applied to. It records an ID or a zone that the rule asks about in
/// vain. It has plain arrays, because a constant expression searches them for every set.
struct voter_table {
    struct zone {
        char const* chars = nullptr;
        std::size_t length = 0;
        slot_set members;
    };

    /// Precondition: `list` has the IDs of `voters`, which are at most 16.
    constexpr voter_table(id_list const& list, std::span<rule_voter const> voters)
        : size{list.size()} {
        assert(size == voters.size() && size <= truth_table::members_max);
        for (rule_voter const& v : voters) {
            auto const slot = list.slot_of(v.id).value_or(0);
            ids[slot] = v.id.value;
            if (v.zone.empty()) continue;
            auto const at = find_zone(v.zone);
            if (at == zone_count) add_zone(v.zone);
            zones[at].members.insert(slot);
        }
    }
    constexpr void add_zone(std::string_view name) {
        auto at = zone_count;
        for (; at != 0 && name < sorted_names[at - 1]; --at)
            sorted_names[at] = sorted_names[at - 1];
        sorted_names[at] = name;
        zones[zone_count++] = {name.data(), name.size(), {}};
    }
    /// The slot of this voter, or `size`.
    constexpr std::size_t find(node_id id) const {
        std::size_t slot = 0;
        while (slot < size && ids[slot] != id.value) ++slot;
        return slot;
    }
    /// The index of this zone, or `zone_count`. The zone at that index has no members.
    constexpr std::size_t find_zone(std::string_view name) const {
        // Names tend to differ at their ends. This loop also takes far fewer steps of a constant
        // expression than == does.
        auto const* const chars = name.data();
        auto const length = name.size();
        for (std::size_t at = 0; at < zone_count; ++at) {
            if (zones[at].length != length) continue;
            auto left = length;
            while (left != 0 && zones[at].chars[left - 1] == chars[left - 1]) --left;
            if (left == 0) return at;
        }
        return zone_count;
    }

    std::uint64_t ids[truth_table::members_max] = {};  ///< by slot
    std::size_t size;
    zone zones[truth_table::members_max + 1] = {};
    /// Sorted, because nodes may list the voters in different orders.
    std::string_view sorted_names[truth_table::members_max] = {};
    std::size_t zone_count = 0;
    node_id unknown_id{};  ///< not optional, because g++ would warn that it may be uninitialized
    bool has_unknown_id = false;
    std::optional<zone_name> unknown_zone;
    bool was_asked_for_zones = false;
};

}  // namespace quorate::inline v1::quorums

namespace quorate::inline v1 {

/// The argument of a rule: a set of voters that have stored a write, or have voted for a candidate.
/// It is valid only during the call of the rule.
///
/// An ID is an integer or a `node_id`. If `has` or `among` gets the ID of a node that is not a
/// voter, or `in_zone` a zone without voters, the rule is rejected with an error that names it.
/// A rule for changing voters can test for those cases with `is_voter` and `total_in_zone`.
class votes {
public:
    /// For the library only; `rule_of` makes the values.
    constexpr votes(quorums::voter_table& voters, slot_set set) : voters_{&voters}, set_{set} {}

    /// Whether this voter is in the set.
    template <quorums::id_like Id>
    constexpr bool has(Id id) const {
        auto const wanted = quorums::to_node_id(id);
        auto const slot = voters_->find(wanted);
        if (slot == voters_->size) {
            voters_->unknown_id = wanted;
            voters_->has_unknown_id = true;
        }
        return set_.contains(slot);
    }
    /// How many of these voters are in the set. An ID that is listed twice counts twice.
    template <quorums::id_like... Ids>
    constexpr int among(Ids... ids) const {
        return (0 + ... + int{has(ids)});
    }
    /// How many voters of a range of IDs, or of members with an `id`, are in the set.
    template <quorums::member_list R>
    constexpr int among(R const& ids) const {
        int found = 0;
        for (auto const& id : ids) found += int{has(quorums::to_node_id(id))};
        return found;
    }
    /// The number of voters in the set.
    constexpr int count() const { return set_.size(); }
    /// The number of voters in this zone that are in the set.
    constexpr int in_zone(std::string_view name) const {
        auto const at = with_zones().find_zone(name);
        if (at == voters_->zone_count)
            voters_->unknown_zone = std::optional{quorums::zone_name{name}};
        return (set_ & voters_->zones[at].members).size();
    }
    /// The number of zones with a voter in the set. A voter without a zone counts for no zone.
    constexpr int zones() const {
        int found = 0;
        for (std::size_t at = 0, end = with_zones().zone_count; at < end; ++at)
            found += int{!(set_ & voters_->zones[at].members).empty()};
        return found;
    }

    /// Whether this node is a voter, in the set or not.
    template <quorums::id_like Id>
    constexpr bool is_voter(Id id) const {
        return voters_->find(quorums::to_node_id(id)) != voters_->size;
    }
    /// The number of all voters.
    constexpr int total() const { return static_cast<int>(voters_->size); }
    /// The number of all voters in this zone, which may be 0.
    constexpr int total_in_zone(std::string_view name) const {
        return voters_->zones[with_zones().find_zone(name)].members.size();
    }
    /// The number of zones that have a voter.
    constexpr int total_zones() const { return static_cast<int>(with_zones().zone_count); }
    /// The names of all zones that have a voter, in the set or not. Each appears once, and they
    /// ascend by their bytes, so every node sees the same order. A voter without a zone adds no
    /// name. The span and the names are valid only during the call of the rule.
    constexpr std::span<std::string_view const> zone_names() const {
        return {with_zones().sorted_names, voters_->zone_count};
    }

private:
    constexpr quorums::voter_table const& with_zones() const {
        voters_->was_asked_for_zones = true;
        return *voters_;
    }

    quorums::voter_table* voters_;
    slot_set set_;
};

}  // namespace quorate::inline v1

#endif
