// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_GROUP_TIMERS_HPP
#define QUORATE_HOSTING_DETAIL_GROUP_TIMERS_HPP

#include <algorithm>
#include <cstddef>
#include <optional>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1::hosting {

/// When the awake groups of a host want their next timer batches. Asio's queue links the timers
/// themselves, so each change there would touch a dozen other replicas. Nothing is removed early:
/// the caller ignores the times that a group no longer wants. Pure.
class group_timers {
public:
    struct entry {
        instant at;
        group_id group;
    };

    void add(entry e) {
        heap_.push_back(e);
        std::push_heap(heap_.begin(), heap_.end(), is_later{});
    }
    /// `instant::max()` if there is none.
    instant first() const { return heap_.empty() ? instant::max() : heap_.front().at; }
    /// Removes the earliest entry, if it is due.
    std::optional<entry> take_due(instant now) {
        if (heap_.empty() || now < first()) return std::nullopt;
        std::pop_heap(heap_.begin(), heap_.end(), is_later{});
        auto const due = heap_.back();
        heap_.pop_back();
        if (heap_.empty() && kept_entries_max < heap_.capacity()) heap_.shrink_to_fit();
        return due;
    }

private:
    static constexpr std::size_t kept_entries_max = 64;

    /// The group breaks ties, so that the order does not depend on the standard library.
    struct is_later {
        bool operator()(entry const& a, entry const& b) const {
            return a.at != b.at ? b.at < a.at : b.group < a.group;
        }
    };

    std::vector<entry> heap_;
};

}  // namespace quorate::inline v1::hosting

#endif
