// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_GROUP_SET_HPP
#define QUORATE_HOSTING_GROUP_SET_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1 {

namespace hosting {

/// 0 and 2^64 - 1 are reserved.
inline constexpr std::uint64_t group_number_max = UINT64_MAX - 1;

/// Parses a decimal that is not reserved.
inline std::optional<group_id> parse_group(std::string_view text) {
    std::uint64_t number = 0;
    auto const* const end = text.data() + text.size();
    auto const [at, bad] = std::from_chars(text.data(), end, number);
    if (bad != std::errc{} || at != end || number == 0 || number > group_number_max)
        return std::nullopt;
    return group_id{number};
}

}  // namespace hosting

/// A set of groups, written as `1-3000,4000`. Its size in memory is that of its text.
class group_set {
public:
    struct range {
        std::uint64_t first = 0;
        std::uint64_t last = 0;
    };

    static group_set all() { return of({1, hosting::group_number_max}); }
    /// The groups from `r.first` to `r.last`, both included.
    static group_set of(range r) {
        group_set one;
        one.add(r);
        return one;
    }
    static group_set only(group_id group) { return of({group.value, group.value}); }
    /// Parses such a text. Ranges may overlap, and be in any order.
    static std::optional<group_set> parse(std::string_view text) {
        std::vector<range> ranges;
        for (std::size_t at = 0; at <= text.size();) {
            constexpr std::string_view blanks = " \t\r\n";
            auto part = text.substr(at, text.find(',', at) - at);
            at += part.size() + 1;
            part.remove_prefix(std::min(part.find_first_not_of(blanks), part.size()));
            part = part.substr(0, part.find_last_not_of(blanks) + 1);
            auto const dash = part.find('-');
            auto const first = hosting::parse_group(part.substr(0, dash));
            auto const last =
                dash == part.npos ? first : hosting::parse_group(part.substr(dash + 1));
            if (!first || !last || *last < *first) return std::nullopt;
            ranges.push_back({first->value, last->value});
        }
        std::ranges::sort(ranges, {}, &range::first);
        group_set set;
        for (auto const& r : ranges) set.add(r);
        return set;
    }

    /// Adds a range. Precondition: no range that was added begins later.
    void add(range r) {
        if (ranges_.empty() || ranges_.back().last < r.first - 1) ranges_.push_back(r);
        else ranges_.back().last = std::max(ranges_.back().last, r.last);
    }
    void add(group_id group) { add({group.value, group.value}); }

    /// Returns the ranges in ascending order, with gaps between them.
    std::vector<range> const& ranges() const { return ranges_; }
    std::uint64_t count() const {
        std::uint64_t sum = 0;
        for (auto const& r : ranges_) sum += r.last - r.first + 1;
        return sum;
    }
    /// The smallest element above `after`; none if there is none.
    group_id next(group_id after) const {
        auto const at = std::ranges::upper_bound(ranges_, after.value, {}, &range::last);
        return at == ranges_.end() ? group_id{} : group_id{std::max(at->first, after.value + 1)};
    }
    bool contains(group_id group) const { return group && next({group.value - 1}) == group; }

    std::string text() const {
        std::string out;
        for (auto const& r : ranges_) {
            out += (out.empty() ? "" : ",") + std::to_string(r.first);
            if (r.last != r.first) out += "-" + std::to_string(r.last);
        }
        return out;
    }
    /// For people: "group 7", "groups 1-3,9", or "500 groups (1,3,5,...)" if the list is long.
    std::string name() const {
        constexpr std::size_t size_max = 60;
        auto const list = text();
        if (list.size() <= size_max) return (count() == 1 ? "group " : "groups ") + list;
        return std::to_string(count()) + " groups (" + list.substr(0, list.rfind(',', size_max)) +
               ",...)";
    }

private:
    std::vector<range> ranges_;
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
