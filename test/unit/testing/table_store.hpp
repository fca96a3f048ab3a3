// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_UNIT_TESTING_TABLE_STORE_HPP
#define QUORATE_TEST_UNIT_TESTING_TABLE_STORE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/log_outline.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

/// A whole log store as a user writes it over a database, with a switch for common mistakes.
namespace table_stores {

using namespace quorate;

enum class mistake : std::uint8_t {
    none,
    // open
    never_opens,
    opens_only_once,
    throws_in_open,
    takes_no_lock,
    always_creates,
    takes_any_node,
    overwrites_identity,
    always_reports_created,
    stores_start_with_next_sync,
    takes_last_from_rows,
    // what is stored
    binds_once,
    signed_ids,
    signed_joined,
    little_endian_keys,
    decimal_keys,
    one_term_per_run,
    one_kind_per_run,
    base_as_c_string,
    ballot_stored_by_close,
    // sync
    syncs_only_with_entries,
    deletes_after_inserts,
    swaps_without_clearing,
    end_sync_clears_staged,
    end_sync_covers_staged,
    // truncation, compaction and reset
    truncates_one_too_many,
    truncation_spares_cache,
    compacts_one_too_few,
    compacts_backwards,
    reset_keeps_later_rows,
    reset_clears_all_tables,
    ignores_empty_base,
    // load, read and release
    read_obeys_bytes_max_strictly,
    load_obeys_bytes_max_strictly,
    read_skips_gaps,
    read_ignores_entries_max,
    truncation_keeps_durable,
    truncation_keeps_taken,
    reset_keeps_durable,
    releases_what_is_syncing,
};

struct row {
    entry_run entry;
    log_id id;
    bool is_configuration = false;
};

/// What outlives a store.
struct database {
    std::map<std::string, row> entries;
    store_identity identity;
    start_number start;
    quorate::ballot ballot;
    log_index joined;
    log_base base;
    bool is_locked = false;
};

class store {
public:
    static constexpr bool blocking = true;
    /// Calls of any store that was not open, which would crash a real one.
    static inline int misuses = 0;

    store(database& db, mistake what) : db_{db}, what_{what} {}
    store(store const&) = delete;
    store& operator=(store const&) = delete;
    ~store() {
        if (is_open_) db_.is_locked = false;
    }

    std::pair<recovered_log, failure> open(open_request const& request) {
        bool const is_new = !db_.identity.node;
        if (is(mistake::throws_in_open)) throw std::runtime_error{"no such table"};
        if (is_new && request.mode == open_mode::must_exist && !is(mistake::always_creates))
            return {{}, {errc::store_not_found, "no database"}};
        if (is(mistake::never_opens) || (!is_new && is(mistake::opens_only_once)))
            return {{}, {errc::store_io, "the table exists already"}};
        if (db_.is_locked && !is(mistake::takes_no_lock)) return {{}, {errc::store_locked, "busy"}};
        if (is_new) db_.identity = {request.node, request.fresh, {}};
        if (db_.identity.node != request.node && !is(mistake::takes_any_node))
            return {{}, {errc::store_foreign, "another node"}};
        if (is(mistake::overwrites_identity)) db_.identity.store = request.fresh;
        db_.identity.store.low = narrowed(db_.identity.store.low, mistake::signed_ids);
        db_.is_locked = is_open_ = true;
        auto log = contents();
        log.created = is_new || is(mistake::always_reports_created);
        start_ = log.start = {db_.start.value + 1};
        if (!is(mistake::stores_start_with_next_sync)) db_.start = start_;
        ballot_ = db_.ballot;
        base_ = log.base.index;
        last_ = taken_last_ = durable_ = log.last;
        return {std::move(log), failure{}};
    }
    void close() {
        use();
        if (is(mistake::ballot_stored_by_close)) db_.ballot = ballot_;
        db_.is_locked = is_open_ = false;
        staged_.clear();
        taken_.clear();
        cache_.clear();
    }

    void save_ballot(ballot b) {
        ballot_ = b;
        stage(kind::fact, [this, b] {
            if (!is(mistake::ballot_stored_by_close)) db_.ballot = b;
        });
    }
    void save_joined(log_index i) {
        stage(kind::fact, [this, i] { db_.joined = {narrowed(i.value, mistake::signed_joined)}; });
    }
    void bind_cluster(cluster_id c) {
        stage(kind::fact, [this, c] {
            if (!db_.identity.cluster || !is(mistake::binds_once)) db_.identity.cluster = c;
        });
    }
    void append(entry_run const& run) {
        auto const first = codecs::load_entry_header(run.bytes.data());
        for (std::uint32_t n = 0; n != run.count; ++n) {
            auto const entry = sub_run(run, n, 1);
            auto const own = codecs::load_entry_header(entry.bytes.data());
            auto const of_term = is(mistake::one_term_per_run) ? first : own;
            auto const of_kind = is(mistake::one_kind_per_run) ? first : own;
            row const r{
                entry, {of_term.term, own.index}, of_kind.kind == entry_kind::configuration};
            cache_[own.index] = entry;
            stage(kind::insert, [this, r] { db_.entries[key(r.id.index)] = r; });
        }
        last_ = run.last();
    }
    void truncate_after(log_index i) {
        if (!is(mistake::truncation_spares_cache))
            cache_.erase(cache_.upper_bound(i), cache_.end());
        last_ = std::min(last_, i);
        if (!is(mistake::truncation_keeps_taken)) taken_last_ = std::min(taken_last_, i);
        if (!is(mistake::truncation_keeps_durable)) durable_ = std::min(durable_, i);
        auto const first = is(mistake::truncates_one_too_many) ? i : next(i);
        stage(kind::erase, [this, first] { erase_from(first); });
    }
    void compact_to(log_base const& base) {
        if (base.at.index <= base_ && !is(mistake::compacts_backwards)) return;
        base_ = base.at.index;
        cache_.erase(cache_.begin(), cache_.upper_bound(base_));
        stage(kind::erase, [this, base] {
            auto const kept = base.at.index + (is(mistake::compacts_one_too_few) ? 0 : 1);
            db_.entries.erase(db_.entries.begin(), db_.entries.lower_bound(key(kept)));
            store_base(base);
        });
    }
    void reset_to(log_base const& base) {
        cache_.clear();
        base_ = last_ = base.at.index;
        taken_last_ = {};
        if (!is(mistake::reset_keeps_durable)) durable_ = {};
        stage(kind::erase, [this, base] {
            auto const end = is(mistake::reset_keeps_later_rows)
                                 ? db_.entries.upper_bound(key(base.at.index))
                                 : db_.entries.end();
            db_.entries.erase(db_.entries.begin(), end);
            if (is(mistake::reset_clears_all_tables)) db_.ballot = {};
            if (base.at.index || !is(mistake::ignores_empty_base)) store_base(base);
        });
    }

    bool staged() const {
        use();
        return !staged_.empty();
    }
    void begin_sync() {
        use();
        std::swap(taken_, staged_);
        if (!is(mistake::swaps_without_clearing)) staged_.clear();
        taken_last_ = last_;
    }
    failure sync() {
        use();
        auto const is_insert = [](change const& c) { return c.what == kind::insert; };
        if (is(mistake::syncs_only_with_entries) && std::ranges::none_of(taken_, is_insert))
            return {};
        if (is(mistake::deletes_after_inserts)) std::ranges::stable_partition(taken_, is_insert);
        for (auto const& c : taken_) c.apply();
        db_.start = start_;
        return {};
    }
    void end_sync() {
        use();
        durable_ = is(mistake::end_sync_covers_staged) ? last_ : taken_last_;
        if (is(mistake::end_sync_clears_staged)) staged_.clear();
    }

    std::uint32_t load(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                       entry_runs& out) const {
        use();
        bool const is_strict = is(mistake::load_obeys_bytes_max_strictly);
        std::uint32_t count = 0;
        for (auto at = cache_.find(i); at != cache_.end() && count != entries_max; ++at, ++count)
            if (!add(at->second, count == 0 && !is_strict, bytes_max, out)) break;
        return count;
    }
    failure read(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                 entry_runs& out) const {
        use();
        bool const is_strict = is(mistake::read_obeys_bytes_max_strictly);
        if (is(mistake::read_ignores_entries_max)) entries_max = ~0U;
        auto at = is(mistake::read_skips_gaps) ? db_.entries.lower_bound(key(i))
                                               : db_.entries.find(key(i));
        for (std::uint32_t count = 0; at != db_.entries.end() && count != entries_max; ++at)
            if (!add(at->second.entry, count++ == 0 && !is_strict, bytes_max, out)) break;
        return {};
    }
    void release(log_index i) {
        use();
        auto const safe = is(mistake::releases_what_is_syncing) ? taken_last_ : durable_;
        cache_.erase(cache_.begin(), cache_.upper_bound(std::min(i, safe)));
    }

private:
    enum class kind : std::uint8_t { fact, insert, erase };
    struct change {
        kind what;
        std::function<void()> apply;
    };

    bool is(mistake what) const { return what_ == what; }
    void use() const { misuses += is_open_ ? 0 : 1; }
    void stage(kind what, std::function<void()> apply) {
        use();
        staged_.push_back({what, std::move(apply)});
    }
    /// As a signed column that saturates.
    std::uint64_t narrowed(std::uint64_t number, mistake what) const {
        return is(what) ? std::min(number, ~std::uint64_t{0} >> 1U) : number;
    }
    std::string key(log_index i) const {
        if (is(mistake::decimal_keys)) return std::to_string(i.value);
        std::string bytes;
        for (unsigned shift = 0; shift != 64; shift += 8)
            bytes += static_cast<char>(i.value >> shift);
        if (!is(mistake::little_endian_keys)) std::ranges::reverse(bytes);
        return bytes;
    }
    void erase_from(log_index first) {
        db_.entries.erase(db_.entries.lower_bound(key(first)), db_.entries.end());
    }
    void store_base(log_base base) {
        for (auto& c : base.configurations) {
            auto const bytes = c.payload.view();
            auto const length = std::ranges::find(bytes, std::byte{}) - bytes.begin();
            if (is(mistake::base_as_c_string))
                c.payload = shared_bytes::copy_of(bytes.first(static_cast<std::size_t>(length)));
        }
        db_.base = std::move(base);
    }
    static bool add(entry_run const& entry, bool is_forced, std::uint64_t& room, entry_runs& out) {
        if (room < entry.bytes.size() && !is_forced) return false;
        room -= std::min<std::uint64_t>(room, entry.bytes.size());
        out.push_back(entry);
        return true;
    }
    recovered_log contents() const {
        recovered_log log;
        log.identity = db_.identity;
        log.ballot = db_.ballot;
        log.joined = db_.joined;
        log.base = db_.base.at;
        if (!is(mistake::takes_last_from_rows)) log.last = log.base.index;
        log_stores::log_outline outline{{}, db_.base.configurations};
        for (auto const& [unused, r] : db_.entries) {
            log.last = r.id.index;
            outline.append(r.id);
            auto const& bytes = r.entry.bytes;
            if (r.is_configuration)
                outline.append_configuration(
                    r.id, shared_bytes::copy_of(bytes.view().subspan(entry_header_size)));
        }
        log.terms = std::move(outline.terms);
        log.configurations = std::move(outline.configurations);
        return log;
    }

    database& db_;
    mistake what_;
    bool is_open_ = false;
    start_number start_;
    ballot ballot_;
    std::vector<change> staged_;
    std::vector<change> taken_;
    std::map<log_index, entry_run> cache_;
    log_index base_;
    log_index last_;
    log_index taken_last_;
    log_index durable_;
};

}  // namespace table_stores

#endif
