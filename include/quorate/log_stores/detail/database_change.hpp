// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_DATABASE_CHANGE_HPP
#define QUORATE_LOG_STORES_DETAIL_DATABASE_CHANGE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/entry.hpp>
#include <quorate/log_stores/database.hpp>
#include <quorate/log_stores/detail/database_rows.hpp>
#include <quorate/log_stores/detail/memory_tail.hpp>
#include <quorate/types.hpp>
#include <string_view>
#include <vector>

/// Which rows a change of a log erases and puts. Pure.
namespace quorate::inline v1::log_stores {

/// What a log is to become. A write is atomic, so the steps that led there do not matter.
struct database_change {
    log_index base{};
    log_index last{};
    /// The new entries. They are consecutive and end at `last`, but some may precede `base`.
    std::vector<entry_run> runs{};
    fact_rows facts{};  ///< those that change

    void truncate_runs_after(log_index i) {
        while (!runs.empty() && runs.back().first > i) runs.pop_back();
        if (!runs.empty() && runs.back().last() > i) runs.back() = run_up_to(runs.back(), i);
    }
    std::uint64_t entry_count() const { return runs.empty() ? 0 : last - runs.front().first + 1; }
    void clear() {
        runs.clear();
        facts.clear();
    }
};

/// The database has the entries in (erased, last]. Those up to `base` are compacted, and wait to
/// be erased.
struct row_extent {
    log_index erased;
    log_index base;
    log_index last;
};

/// Returns the extent after a change that erases `piece` compacted entries, or all if that is 0. It
/// erases at least as many as it adds, or they would pile up under load.
inline row_extent extent_after(row_extent const& before, database_change const& c,
                               std::uint64_t piece) {
    // The rows that stay must be consecutive.
    bool const has_gap = c.base < before.erased || before.last < c.base;
    auto const most = std::max(piece, c.entry_count());
    bool const erases_all = has_gap || piece == 0 || c.base - before.erased <= most;
    return {erases_all ? c.base : before.erased + most, c.base, c.last};
}

/// Makes batches, and reuses its memory.
class database_batcher {
public:
    /// Returns the batch that leads from `before` to `after`. It is valid until the next call, and
    /// while `c` is unchanged.
    database_batch batch_of(database_change const& c, row_extent const& before,
                            row_extent const& after) {
        keys_.clear();
        erases_.clear();
        puts_.clear();
        keys_.reserve(static_cast<std::size_t>(c.entry_count()) + 4);  // the views point into it
        erase(before.erased, std::min(after.erased, before.last));
        erase(std::max(after.last, before.erased), before.last);
        for (auto const& run : c.runs)
            for_each_entry(run, [&](entry_view const& e) {
                if (e.header.index <= after.base) return;
                bytes_view const all{e.payload.data() - entry_header_size, e.header.encoded_size()};
                puts_.push_back({key_of(e.header.index), row_text(all)});
            });
        c.facts.for_each([&](std::string_view key, std::string_view value) {
            puts_.push_back({key, value});
        });
        return {erases_, puts_};
    }

private:
    std::string_view key_of(log_index i) { return keys_.emplace_back(i).view(); }
    /// Erases the entries in (after, upto].
    void erase(log_index after, log_index upto) {
        if (after < upto) erases_.push_back({key_of(next(after)), key_of(next(upto))});
    }

    std::vector<entry_key> keys_;
    std::vector<database_batch::range> erases_;
    std::vector<database_batch::row> puts_;
};

}  // namespace quorate::inline v1::log_stores

#endif
