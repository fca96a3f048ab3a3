// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CORE_DETAIL_TERM_HISTORY_HPP
#define QUORATE_CORE_DETAIL_TERM_HISTORY_HPP

#include <cstddef>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <vector>

/// Which terms the entries in a snapshot had. A follower compares that with what it has committed,
/// before the snapshot replaces its log (rule: committed-entries-stay). Pure.
namespace quorate::inline v1::core {

/// Ascending in term and index. The terms before the first run are unknown.
using term_history = std::vector<term_run>;
inline constexpr std::size_t term_history_max = 64;

/// Adds the next run, and forgets the oldest if there are too many.
inline void extend(term_history& history, term_run run) {
    if (!history.empty() && history.back().term == run.term) return;
    if (history.size() == term_history_max) history.erase(history.begin());
    history.push_back(run);
}

/// Whether the history has another term at this index. It must reach at least that far.
inline bool contradicts(term_history const& history, log_id entry) {
    for (auto run = history.rbegin(); run != history.rend(); ++run)
        if (run->first <= entry.index) return run->term != entry.term;
    return !history.empty() && history.front().term < entry.term;  // terms never fall
}

[[gnu::cold]] inline shared_bytes encode_history(term_history const& history) {
    writer out;
    for (auto const& run : history) {
        out.number(run.term);
        out.number(run.first);
    }
    return shared_bytes::copy_of(out.view());
}
/// Total. The result is empty unless the bytes are a history that leads up to `last`.
[[gnu::cold]] inline term_history decode_history(bytes_view bytes, log_id last) {
    term_history history;
    term_run previous{};
    for (reader in{bytes}; in.remaining() != 0;) {
        term_run const run{in.number<term>(), in.number<log_index>()};
        if (!in.ok() || run.term <= previous.term || run.first <= previous.first) return {};
        extend(history, run);
        previous = run;
    }
    if (previous.term != last.term || last.index < previous.first) return {};
    return history;
}

}  // namespace quorate::inline v1::core

#endif
