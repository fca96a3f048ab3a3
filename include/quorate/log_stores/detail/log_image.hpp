// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_LOG_IMAGE_HPP
#define QUORATE_LOG_STORES_DETAIL_LOG_IMAGE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/entry.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/log_outline.hpp>
#include <quorate/log_stores/detail/record_format.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

/// What a store remembers of its log without the payloads.
namespace quorate::inline v1::log_stores {

/// Where an entry lies, and what a reader needs to walk on from there.
struct log_place {
    log_index index;
    stream_position batch;        ///< the header of its batch
    stream_position at;           ///< the entry
    stream_position section_end;  ///< entries follow each other up to here
};

/// Finds entries by index in a log of any size. It remembers one place per `spacing` bytes, the
/// first entry behind each truncation, and where the last reader stopped. Invariant: if the stream
/// is walked from a place on, the entries below the index of the next place are the newest ones of
/// their index. So a reader that reaches that index must go on at that place; behind the old one it
/// would find entries that were replaced.
class position_index {
public:
    /// In bytes.
    static constexpr std::uint64_t spacing = 64U << 10U;

    /// Precondition: entries come in the order of the stream.
    void add(log_place const& p) {
        if (p.at < next_place()) return;
        places_.push_back(p);
        wanted_ = false;
    }
    /// The first entry from this position on gets a place.
    stream_position next_place() const {
        return places_.empty() || wanted_ ? stream_position{} : places_.back().at + spacing;
    }
    /// The next entry gets a place, however near it is to the last one.
    void want_place() { wanted_ = true; }
    void truncate_after(log_index last) {
        while (!places_.empty() && places_.back().index > last) places_.pop_back();
        stopped_.reset();
        want_place();
    }
    /// Forgets the places that only lead to entries up to `base`. Precondition: there is an entry
    /// behind `base`.
    void compact_to(log_index base) {
        auto const above = std::ranges::upper_bound(places_, next(base), {}, &log_place::index);
        if (above != places_.begin()) places_.erase(places_.begin(), above - 1);
    }
    /// The log has no entries any more.
    void clear() {
        places_.clear();
        stopped_.reset();
    }
    /// No entry of the log stands before this place. Null if the log has none.
    log_place const* first() const { return places_.empty() ? nullptr : &places_.front(); }
    /// A reader stopped here. The next one often goes on from there.
    void note_stop(log_place const& p) { stopped_ = p; }
    /// The header of the batch that a reader was in last. The next reader often needs it.
    void note_batch(batch_header const& h) { last_batch_ = h; }
    std::optional<batch_header> const& last_batch() const { return last_batch_; }
    /// The last place at or before i, and the index of the next one (none if there is none).
    log_place const* find(log_index i, log_index& following) const {
        auto const above = std::ranges::upper_bound(places_, i, {}, &log_place::index);
        following = above == places_.end() ? log_index{} : above->index;
        if (above == places_.begin()) return nullptr;
        auto const& known = *(above - 1);
        auto const nearer = stopped_ && known.index < stopped_->index && stopped_->index <= i;
        return nearer ? &*stopped_ : &known;
    }
    std::size_t size() const { return places_.size(); }

private:
    std::vector<log_place> places_;  // ascending in index and position
    bool wanted_ = false;            // the next entry gets a place
    std::optional<log_place> stopped_;
    std::optional<batch_header> last_batch_;
};

/// What the stream says so far.
///
/// Segments go when their entries are compacted. So a stream may begin in the middle, and its first
/// header names entries that nobody can read: the log is *hollow*. It is whole again when its base
/// has passed them, or a truncation or reset has dropped them, and a record has said which
/// configuration is in force at the base. A log that is hollow at the end of the stream has lost a
/// segment that it needs (rule: lost-is-not-compacted).
struct log_image : log_outline {
    log_state state;
    position_index index;
    /// The batch with the newest record that says what the log begins behind. 0: there is none, and
    /// the log begins with the first entry.
    stream_position base_at;
    log_index missing;  ///< the entries up to here stood in segments that are gone
    log_index commit;   ///< as in recovered_log

    /// Precondition: the stream begins in the middle.
    bool is_hollow() const { return base_at == stream_position{} || state.base.index < missing; }
    /// The entry at i. Precondition: base <= i <= last, and the log is not hollow.
    log_id id_at(log_index i) const { return log_outline::id_at(i, state.base); }

    /// What an opening tells of it.
    void report(recovered_log& out) const {
        out.identity = state.identity;
        out.start = state.start;
        out.ballot = state.ballot;
        out.joined = state.joined;
        out.base = state.base;
        out.last = state.last.index;
        out.terms = terms;
        out.configurations = configurations;
        out.commit = commit;
    }

    void append(entry_header const& e, log_place const& p) {
        log_outline::append(e.id());
        state.last = e.id();
        index.add(p);
    }
    void truncate_after(log_id last) {
        log_outline::truncate_after(last.index);
        if (last == state.base) index.clear();
        else index.truncate_after(last.index);
        missing = std::min(missing, last.index);
        commit = std::min(commit, last.index);
        state.last = last;
    }
    /// `batch` has the record that says it.
    void compact_to(log_base const& base, stream_position batch) {
        if (base.at == state.last) return reset_to(base, batch);
        log_outline::compact_to(base);
        index.compact_to(base.at.index);
        state.base = base.at;
        base_at = batch;
    }
    void reset_to(log_base const& base, stream_position batch) {
        log_outline::reset_to(base);
        index.clear();
        missing = {};
        commit = std::min(commit, base.at.index);
        state.base = state.last = base.at;
        base_at = batch;
    }
};

}  // namespace quorate::inline v1::log_stores

#endif
