// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_RECORD_LOG_HPP
#define QUORATE_RAW_DETAIL_RECORD_LOG_HPP

#include <algorithm>
#include <cassert>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/effects.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/detail/match.hpp>
#include <quorate/detail/release.hpp>
#include <quorate/detail/ring.hpp>
#include <quorate/log_stores/detail/memory_tail.hpp>
#include <quorate/raw/detail/entry_pool.hpp>
#include <quorate/raw/detail/import.hpp>
#include <quorate/raw/detail/key_index.hpp>
#include <quorate/raw/detail/record.hpp>
#include <quorate/raw/recovery.hpp>
#include <utility>

namespace quorate::inline v1::raw {

/// Turns the core's writes into records, and caches the newest entries.
///
/// A record is the difference between two states of the core, each between two inputs. So any
/// prefix of the records is a state that the core once had (rule: one-write-stream).
class record_log {
public:
    /// The first record stores `state`, which has the new start number.
    record_log(stored_log& found, hard_state state, std::uint64_t cache_bytes_max)
        : state_{std::move(state)},
          tail_{cache_bytes_max},
          keys_{std::move(found.keys)},
          newest_{found.newest},
          checksum_{found.checksum},
          kept_{newest_.last()},
          given_key_{newest_.key},
          durable_key_{newest_.key},
          identity_key_{newest_.key + 1} {
        tail_.reset(state_.base.at.index, kept_);
        // A survivor applies uncommitted entries, so it must first have left its cluster for good.
        if (is_importing(state_)) ballot_key_ = identity_key_;
    }

    hard_state const& state() const { return state_; }
    key_index const& keys() const { return keys_; }
    log_stores::memory_tail& cache() {
        if (pool_.has_open_run()) tail_.append(pool_.close());
        return tail_;
    }

    /// Whether the store's UUID, its start number and its cluster are durable.
    bool is_identity_durable() const { return identity_key_ <= durable_key_; }
    bool is_ballot_durable() const { return ballot_key_ <= durable_key_; }
    std::uint64_t given_key() const { return given_key_; }
    std::uint64_t durable_key() const { return durable_key_; }
    log_index stored_commit() const { return newest_.commit; }
    /// The size of the entries that are not durable.
    std::uint64_t pending_bytes() const { return pending_bytes_ + staged_bytes_; }
    std::size_t pending_records() const { return pending_.size(); }
    bool has_staged() const { return has_new_state_ || sealed_ != staged_; }
    bool has_full_record() const { return key_index::range_bytes_max <= staged_bytes_; }

    void bind(cluster_id cluster) {
        changed_state().cluster = cluster;
        identity_key_ = newest_.key + 1;
    }

    /// Copies and checks the entries of a message. They are valid until the next input.
    std::optional<entry_run> borrow(messages::append const& m, bytes_view bytes) {
        cache();
        return check_run(next(m.prev.index), m.count, pool_.borrow(bytes));
    }

    /// `command` was just proposed, or `received` was just borrowed.
    void stage(core::numbered_write const& write, bytes_view command, entry_runs const& received) {
        staged_ = write.number;
        codecs::match(write.what, [&]<class Write>(Write const& w) {
            if constexpr (!std::same_as<Write, core::writes::append_entries>) stage(w);
            else if (received.empty()) append({w.term, w.first}, entry_kind::command, command);
            else append(received, w.count);
        });
    }

    /// Makes a record of all that is staged (rule: committed-entries-stay).
    void seal(log_index commit) {
        auto const count = cache().load(next(kept_), ~0U, ~std::uint64_t{0}, runs_);
        assert(kept_ + count == tail_.last());
        auto const store = state_.self.store.low;
        newest_ = {newest_.key + 1, checksum_, store, commit, kept_, count, durable_key_};
        keys_.add(newest_, staged_bytes_);
        if (has_new_state_) {
            keys_.compact(state_.base.at.index, state_.first_key);
            auto const* const oldest = keys_.after(state_.base.at.index);
            state_.first_key = oldest ? oldest->first_key : newest_.key;
        }
        auto const* const state = std::exchange(has_new_state_, false) ? &state_ : nullptr;
        checksum_ = write_record(records_.buffer(), newest_, state, runs_);
        runs_.clear();
        records_.push(newest_.key);
        pending_.push_back({staged_, staged_bytes_, state_.first_key});
        pending_bytes_ += std::exchange(staged_bytes_, 0);
        kept_ = tail_.last();
        sealed_ = staged_;
    }

    /// Calls `store(key, bytes)` for each new record, and returns their total size.
    template <class F>
    std::size_t drain(F store) {
        return records_.drain([&](std::uint64_t key, bytes_view bytes) {
            given_key_ = key;
            store(key, bytes);
        });
    }

    /// Returns the core's last write that has become durable; none if no write has.
    /// Precondition: the record was drained.
    core::sequence note_durable(std::uint64_t key) {
        assert(key <= given_key_);
        auto const before = durable_.write;
        for (; durable_key_ < key; ++durable_key_) {
            durable_ = pending_.take_front();
            pending_bytes_ -= durable_.bytes;
        }
        return before == durable_.write ? core::sequence{} : durable_.write;
    }

    /// The key before which a durable record says that all are obsolete, if it has risen since the
    /// last call; otherwise 0 (rule: segments-go-last).
    std::uint64_t take_first_key() {
        if (durable_.first_key <= discarded_) return 0;
        return discarded_ = durable_.first_key;
    }

    /// Frees the memory that holds nothing. Must not be called during `drain`.
    [[gnu::cold]] void shrink(std::uint64_t cache_bytes_max) {
        if (cache().bytes() == 0) {
            auto const last = tail_.last();
            tail_ = log_stores::memory_tail{cache_bytes_max};
            tail_.reset(state_.base.at.index, last);
        }
        pool_ = {};
        records_.shrink();
        core::release_if_empty(pending_);
    }

private:
    struct pending_record {
        core::sequence write;  ///< the last one in it
        std::uint64_t bytes = 0;
        std::uint64_t first_key = 0;
    };

    hard_state& changed_state() {
        has_new_state_ = true;
        return state_;
    }

    void append(log_id id, entry_kind kind, bytes_view payload) {
        auto const size = entry_header_size + payload.size();
        if (!pool_.has_room(size)) cache();
        pool_.add(id, kind, payload);
        staged_bytes_ += size;
    }
    void append(entry_runs const& received, std::uint32_t count) {
        pool_.keep(received.front().bytes);
        driver::for_last_entries(received, count, [&](entry_run run) {
            staged_bytes_ += run.bytes.size();
            tail_.append(std::move(run));
        });
    }

    void stage(core::writes::save_ballot const& w) {
        changed_state().ballot = w.ballot;
        ballot_key_ = newest_.key + 1;
    }
    void stage(core::writes::save_joined const& w) { changed_state().joined = w.at; }
    void stage(core::writes::append_blank const& w) { append(w.id, entry_kind::blank, {}); }
    void stage(core::writes::append_configuration const& w) {
        append(w.id, entry_kind::configuration, w.payload.view());
    }
    void stage(core::writes::truncate_after const& w) {
        cache().truncate_after(w.last);
        kept_ = std::min(kept_, w.last);
    }
    void stage(core::writes::compact_to const& w) {
        changed_state().base = w.base;
        cache().compact_to(w.base.at.index);
    }
    void stage(core::writes::reset_to const& w) {
        changed_state().base = w.base;
        kept_ = w.base.at.index;
        cache().reset(kept_, kept_);
    }

    hard_state state_;  // as staged
    bool has_new_state_ = true;
    entry_pool pool_;
    log_stores::memory_tail tail_;  // without the pool's open run
    key_index keys_;
    frame_queue records_;
    entry_runs runs_;  // scratch

    record_head newest_;  // the last sealed record
    std::uint32_t checksum_;
    log_index kept_;  // of the next record
    core::sequence staged_;
    core::sequence sealed_;
    std::uint64_t staged_bytes_ = 0;

    core::ring<pending_record> pending_;  // the sealed records after durable_key_
    std::uint64_t pending_bytes_ = 0;
    pending_record durable_;  // the record with durable_key_
    std::uint64_t given_key_;
    std::uint64_t durable_key_;
    std::uint64_t identity_key_;
    std::uint64_t ballot_key_ = 0;
    std::uint64_t discarded_ = 1;
};

}  // namespace quorate::inline v1::raw

#endif
