// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_DISK_STORE_CHECKS_HPP
#define QUORATE_DRIVER_DETAIL_DISK_STORE_CHECKS_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/entry.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string_view>

/// Compares the answers of a log store with its contract (rule: store-answers-are-checked).
namespace quorate::inline v1::driver {

/// A node cannot tell a mistake in a store's code from damage that the store has not noticed.
[[gnu::cold]] inline failure broken_contract(std::string_view what) {
    return {errc::store_corrupt,
            codecs::concat({"the log store broke its contract: ", what,
                            "; test it with quorate::testing::log_store_suite and "
                            "log_store_restart_suite; if it passes, its data is damaged: see "
                            "doc/repair.md"})};
}

/// Whether `terms` ascend, and cover the entries of the log.
inline bool has_valid_terms(recovered_log const& log) {
    auto const& runs = log.terms;
    if (runs.empty()) return log.last == log.base.index;
    auto const is_disordered = [](term_run const& a, term_run const& b) {
        return b.first <= a.first || b.term < a.term;
    };
    return runs.front().first <= next(log.base.index) && runs.back().first <= log.last &&
           log.base.term <= runs.back().term &&
           std::ranges::adjacent_find(runs, is_disordered) == runs.end();
}

/// Whether `configurations` ascend, lie within the log, and begin with that of its base. The first
/// entry of every cluster is a configuration.
inline bool has_valid_configurations(recovered_log const& log) {
    auto const& all = log.configurations;
    if (all.empty()) return !log.last;
    auto const is_disordered = [](stored_configuration const& a, stored_configuration const& b) {
        return b.at.index <= a.at.index;
    };
    return all.front().at.index <= std::max(log.base.index, log_index{1}) &&
           all.back().at.index <= log.last &&
           std::ranges::adjacent_find(all, is_disordered) == all.end();
}

/// Fails if `node` cannot have written this log.
[[gnu::cold]] inline failure check_recovered_log(recovered_log const& log, node_id node) {
    auto const reported = [&](char const* what) {
        return broken_contract(
            codecs::concat({"open reported ", what, " (base ", log.base.index.value, ", last ",
                            log.last.value, ")"}));
    };
    if (log.identity.node != node)
        return reported("another node's ID, where it must fail with store_foreign");
    if (!log.identity.store) return reported("no store ID, where it must keep open_request::fresh");
    if (log.start == start_number{}) return reported("a `start` of 0, where it must count from 1");
    if (log.last < log.base.index) return reported("a `last` before the `base`");
    if (log.last && !log.identity.cluster)
        return reported("entries, but not the ID that bind_cluster got");
    if (!has_valid_terms(log))
        return reported("`terms` that do not ascend from the first entry to the last");
    if (!has_valid_configurations(log))
        return reported("`configurations` that are incomplete, out of order or beyond the log");
    return {};
}

/// Whether the runs hold `count` consecutive entries from `first` on. It looks only at the first
/// entry of each run, so that it is cheap enough for each `load`.
inline bool are_consecutive(std::span<entry_run const> runs, log_index first, std::uint64_t count) {
    auto at = first;
    for (entry_run const& run : runs) {
        if (run.first != at) return false;
        if (run.count == 0) continue;
        if (run.bytes.size() < entry_header_size ||
            codecs::load_entry_header(run.bytes.data()).index != at)
            return false;
        at = at + run.count;
    }
    return at - first == count;
}

[[gnu::cold]] inline failure other_entries(char const* call, log_index first) {
    return broken_contract(codecs::concat(
        {call, " was asked for the entries from ", first.value,
         " on, and returned other indexes, more than entries_max, or a wrong count"}));
}

/// Fails unless `read` has returned intact entries from `first` on, or none. Removes empty runs.
inline failure check_read(entry_runs& runs, log_index first, std::uint32_t entries_max) {
    runs.erase(std::remove_if(runs.begin(), runs.end(), [](auto& r) { return r.count == 0; }),
               runs.end());
    std::uint64_t count = 0;
    for (entry_run const& run : runs) count += run.count;
    if (entries_max < count || !are_consecutive({runs.data(), runs.size()}, first, count))
        return other_entries("read", first);
    for (entry_run const& run : runs)
        if (!check_run(run.first, run.count, run.bytes))
            return broken_contract(
                codecs::concat({"read returned damaged or missing bytes for the entries ",
                                run.first.value, " to ", run.last().value}));
    return {};
}

/// The store's `read`, and then `check_read`. Blocks.
template <class Store>
failure checked_read(Store& store, log_index first, std::uint32_t entries_max,
                     std::uint64_t bytes_max, entry_runs& out) {
    out.clear();  // an earlier try may have ended with a shortage
    auto bad = store.read(first, entries_max, bytes_max, out);
    // A host's replica has its entries in memory, where they were checked before.
    if (bad || log_stores::log_sharer<Store>) return bad;
    return driver::check_read(out, first, entries_max);
}

/// Fails if a `checked_read` that has just ended contradicts the node's log, which is durable up to
/// `durable`. Entries outside that part may be missing or outdated, because a compaction or a
/// truncation may have come since the node asked for them.
template <class Log>
failure check_against_log(entry_runs const& runs, log_index first, Log const& log,
                          log_index durable) {
    auto const is_stored = [&](log_index i) { return log.base().index < i && i <= durable; };
    if (runs.empty() && is_stored(first))
        return broken_contract(codecs::concat(
            {"read returned nothing for entry ", first.value,
             ", which is durable; it must return the first entry even if that exceeds bytes_max"}));
    log_index stale;
    for (entry_run const& run : runs)
        for_each_entry(run, [&](entry_view const& e) {
            auto const at = e.header.index;
            if (!stale && is_stored(at) && log.term_at(at) != e.header.term) stale = at;
        });
    if (!stale) return {};
    return broken_contract(
        codecs::concat({"read returned entry ", stale.value,
                        " with another term than the log has there, as after a lost truncation"}));
}

}  // namespace quorate::inline v1::driver

#endif
