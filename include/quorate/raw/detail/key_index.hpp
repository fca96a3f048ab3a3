// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_KEY_INDEX_HPP
#define QUORATE_RAW_DETAIL_KEY_INDEX_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/raw/detail/record.hpp>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1::raw {

/// Finds the records that have an entry. Neighboring records share one range, which saves memory,
/// and is what one `load` reads.
class key_index {
public:
    struct range {
        log_index first;
        log_index last;
        std::uint64_t first_key = 0;
        std::uint64_t last_key = 0;
        std::uint64_t bytes = 0;
    };
    static constexpr std::uint64_t range_keys_max = 64;
    static constexpr std::uint64_t range_bytes_max = 256U << 10U;

    /// Takes each record, in the order of the keys.
    void add(record_head const& head, std::uint64_t bytes) {
        while (!ranges_.empty() && head.kept < ranges_.back().first) ranges_.pop_back();
        if (!ranges_.empty()) ranges_.back().last = std::min(ranges_.back().last, head.kept);
        // Within a range, no record replaces entries.
        is_open_ = is_open_ && head.kept == last_ && !ranges_.empty() &&
                   head.key - ranges_.back().first_key < range_keys_max &&
                   ranges_.back().bytes < range_bytes_max;
        last_ = head.last();
        if (head.count == 0) return;
        if (!is_open_) ranges_.push_back({next(head.kept), {}, head.key});
        is_open_ = true;
        ranges_.back().last = last_;
        ranges_.back().last_key = head.key;
        ranges_.back().bytes += bytes;
    }

    /// Forgets the entries up to `base`, and the records before `first_key`.
    void compact(log_index base, std::uint64_t first_key) {
        auto const needed = std::ranges::upper_bound(ranges_, base, {}, &range::last);
        ranges_.erase(ranges_.begin(), needed);
        if (!ranges_.empty()) ranges_[0].first_key = std::max(ranges_[0].first_key, first_key);
    }

    /// The range with the entry after `index`; null if the log ends before that entry.
    range const* after(log_index index) const {
        auto const found = std::ranges::upper_bound(ranges_, index, {}, &range::last);
        return found == ranges_.end() ? nullptr : &*found;
    }

    /// The size of the ranges with the entries in (after, upto].
    std::uint64_t bytes(log_index after, log_index upto) const {
        std::uint64_t sum = 0;
        for (auto const& r : ranges_)
            if (after < std::min(upto, r.last) && r.first <= upto) sum += r.bytes;
        return sum;
    }

    /// The index after which the entries up to `upto` take about `bytes_max`; 0 if all take less.
    log_index start_of_last(std::uint64_t bytes_max, log_index upto) const {
        std::uint64_t sum = 0;
        for (auto i = ranges_.size(); i-- != 0;) {
            if (upto < ranges_[i].first) continue;
            sum += ranges_[i].bytes;
            if (bytes_max <= sum) return ranges_[i].first - 1;
        }
        return {};
    }

private:
    std::vector<range> ranges_;  // ascending in index and key
    log_index last_;             // of the log
    bool is_open_ = false;       // the last range may grow
};

}  // namespace quorate::inline v1::raw

#endif
