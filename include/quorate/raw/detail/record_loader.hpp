// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_RECORD_LOADER_HPP
#define QUORATE_RAW_DETAIL_RECORD_LOADER_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <quorate/log_stores/detail/memory_tail.hpp>
#include <quorate/raw/detail/key_index.hpp>
#include <quorate/raw/detail/record.hpp>
#include <quorate/time.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::raw {

/// Gets old entries back from the caller's storage, one range of records at a time.
class record_loader {
public:
    /// The entry for which a load runs; none if the loader is idle.
    log_index wanted() const { return wanted_; }
    std::uint64_t first_key() const { return first_key_; }
    std::uint64_t last_key() const { return first_key_ + records_.size() - 1; }
    instant deadline() const { return wanted_ ? ask_at_ : instant::max(); }
    /// The entries of the last finished load. The log may have replaced some of them.
    log_stores::memory_tail const& entries() const { return entries_; }

    /// Precondition: a durable record in the range has the entry.
    void begin(log_index wanted, key_index::range const& range, std::uint64_t durable_key) {
        assert(range.first_key <= std::min(range.last_key, durable_key));
        wanted_ = wanted;
        first_key_ = range.first_key;
        missing_ = std::min(range.last_key, durable_key) + 1 - first_key_;
        records_.clear();
        records_.resize(missing_);
        ask_at_ = instant::min();
    }
    void ask_again_at(instant at) { ask_at_ = at; }
    void cancel() { wanted_ = {}; }

    /// Takes records in any order, and ignores those that it does not wait for. A key always has
    /// the same record, so an answer to an earlier load is as good as a new one.
    failure add(std::uint64_t key, bytes_view bytes, incarnation store) {
        if (!wanted_ || key < first_key_ || last_key() < key || records_[key - first_key_].first)
            return {};
        record r;
        if (auto bad = read_record(key, bytes, r)) return bad;
        if (r.head.store != store.low) return bad_record(key, "belongs to another store");
        records_[key - first_key_] = std::move(r.entries);
        if (--missing_ != 0) return {};
        wanted_ = {};
        entries_.reset({}, records_.front().first - 1);
        for (auto& run : records_)
            if (run.count != 0 && run.first == next(entries_.last()))
                entries_.append(std::move(run));
        return {};
    }

private:
    log_index wanted_;
    std::uint64_t first_key_ = 0;
    std::vector<entry_run> records_;  // by key; `first` is 0 until the record has come
    std::size_t missing_ = 0;
    instant ask_at_;
    log_stores::memory_tail entries_{~std::uint64_t{0}};
};

}  // namespace quorate::inline v1::raw

#endif
