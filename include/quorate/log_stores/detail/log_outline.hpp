// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_LOG_OUTLINE_HPP
#define QUORATE_LOG_STORES_DETAIL_LOG_OUTLINE_HPP

#include <algorithm>
#include <quorate/entry.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::log_stores {

/// What `open` tells of the entries of a log without their payloads: their terms as runs, and the
/// configurations, those of the base in front, still encoded. Invariant: both ascend by index, and
/// neither reaches beyond the last entry.
struct log_outline {
    std::vector<term_run> terms;
    std::vector<stored_configuration> configurations;

    /// The entry at i of a log with this base. Precondition: base.index <= i <= last.
    log_id id_at(log_index i, log_id base) const {
        auto const above = std::ranges::upper_bound(terms, i, {}, &term_run::first);
        return above == terms.begin() ? base : log_id{(above - 1)->term, i};
    }

    /// Precondition: the entry follows the last one.
    void append(log_id id) {
        if (terms.empty() || terms.back().term != id.term) terms.push_back({id.term, id.index});
    }
    /// Precondition: this entry was appended last.
    void append_configuration(log_id id, shared_bytes payload) {
        configurations.push_back({id, std::move(payload)});
    }
    void truncate_after(log_index i) {
        while (!terms.empty() && terms.back().first > i) terms.pop_back();
        while (!configurations.empty() && configurations.back().at.index > i)
            configurations.pop_back();
    }
    /// Precondition: an entry follows base.at; otherwise reset_to does the same.
    void compact_to(log_base const& base) {
        auto const first = next(base.at.index);
        auto const above = std::ranges::upper_bound(terms, first, {}, &term_run::first);
        if (above != terms.begin()) {
            terms.erase(terms.begin(), above - 1);
            terms.front().first = first;
        }
        std::erase_if(configurations, [&](auto const& c) { return c.at.index < first; });
        configurations.insert(configurations.begin(), base.configurations.begin(),
                              base.configurations.end());
    }
    void reset_to(log_base const& base) {
        terms.clear();
        configurations = base.configurations;
    }
};

}  // namespace quorate::inline v1::log_stores

#endif
