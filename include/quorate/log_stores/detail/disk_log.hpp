// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_DISK_LOG_HPP
#define QUORATE_LOG_STORES_DETAIL_DISK_LOG_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <quorate/detail/match.hpp>
#include <quorate/entry.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/batch_builder.hpp>
#include <quorate/log_stores/detail/direct_batch.hpp>
#include <quorate/log_stores/detail/direct_queue.hpp>
#include <quorate/log_stores/detail/entry_cursor.hpp>
#include <quorate/log_stores/detail/log_repair.hpp>
#include <quorate/log_stores/detail/recovery.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/log_stores/detail/spare_segment.hpp>
#include <quorate/log_stores/detail/store_directory.hpp>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace quorate::inline v1::log_stores {

/// The blocking half of the write-ahead log: the stream on the disk. `wal` calls it on the disk's
/// executor, but for `submit`, `submit_next`, `confirm` and `save_commit`, and never twice at once.
/// Invariant: once `sync` has failed, nothing is written any more, and every call gives that
/// failure (rule: failed-sync-is-final; Z11).
template <class Files>
class disk_log {
public:
    /// A batch is closed when it has this many bytes. A single larger run makes a larger batch.
    static constexpr std::uint64_t batch_bytes_max = 1U << 20U;
    /// A sync that leaves more segments waiting for removal also writes a mark, to let them go.
    static constexpr std::size_t postponed_removals_max = 3;
    /// If the newest segment has at most this many bytes, opening copies it into the new segment
    /// and removes it. Otherwise a node that restarts in a loop would fill its directory.
    static constexpr std::uint64_t merge_bytes_max = 256U << 10U;

    disk_log(Files const& files, std::string directory, std::uint64_t segment_bytes)
        : directory_{files, directory},
          spare_{files, directory, segment_bytes},
          stream_{files, std::move(directory)},
          writer_{files, segment_bytes},
          direct_{files} {}

    /// See wal_options::inline_writes.
    void use_inline_writes() { direct_.use_inline_writes(); }

    /// Locks the directory, makes what it finds durable anew, and begins the segment of this start.
    failure open(open_request const& request, recovered_log& out) {
        if (failed_) return failed_;
        auto f = open_segments(request, out);
        if (f) release();
        return f;
    }
    /// Makes the records durable, in order. Without any it writes a durable mark, if the last batch
    /// lacks one or the commit index has risen. After store_shortage the same call goes on where it
    /// stopped (rule: shortage-is-no-damage).
    failure sync(std::span<staged_record const> records);
    /// Begins the `sync` of these records as one direct write, without waiting. False if none was
    /// begun. Unless `confirm` gives true, `sync` must follow with the same records, and goes on
    /// where this has stopped.
    bool submit(std::span<staged_record const> records, int signal);
    /// Begins the direct write of the next sync while one is in flight. False if it did nothing.
    /// Otherwise these records must be those of the next `submit` or `sync`.
    bool submit_next(std::span<staged_record const> records, int signal);
    /// The next batch or mark stores it. Precondition: no blocking call runs.
    void save_commit(log_index i) {
        i = std::min(i, image_.state.last.index);
        if (i <= image_.commit) return;
        image_.commit = i;
        is_commit_new_ = true;
    }
    bool has_write_ended() const { return direct_.has_ended(); }
    /// Waits for that write. True if the records are durable.
    bool confirm() {
        if constexpr (direct_files<Files>)
            if (direct_.current().confirm(writer_)) {
                note_synced(false);
                last_sync_ = sync_path::direct;
                return true;
            }
        return false;
    }
    sync_path last_sync_path() const { return last_sync_; }
    Files& files() { return directory_.files(); }
    failure read(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max, entry_runs& out);
    /// Segments that were set aside for a repair go when it is over. Those left over from a longer
    /// log go only while nobody writes, since writes reuse them one by one.
    bool is_maintenance_due() const {
        if (failed_) return false;
        return spare_.is_unsettled() || is_aside_over() || (durable_.is_last && is_oldest_over());
    }
    failure maintain() {
        if (!failed_) failed_ = directory_.check_unmoved(writer_.file());
        if (failed_) return failed_;
        if (spare_.is_unsettled()) failed_ = spare_.settle();
        else if (is_aside_over()) directory_.remove_aside();
        else failed_ = remove_oldest();
        return failed_.code == errc::store_shortage ? std::exchange(failed_, {}) : failed_;
    }
    /// Writes the durable mark, if it lacks and nothing has failed, and unlocks the directory.
    void close();

private:
    using stream_type = stream_reader<Files>;
    /// A batch that was submitted before its own sync began.
    struct early_batch {
        stream_position begin;
        stream_position durable;  ///< what its header says
        std::size_t records = 0;
    };

    failure open_segments(open_request const& request, recovered_log& out);
    failure begin_run(std::uint64_t sequence, found_stream& found, work_progress* progress);
    failure repeat(stream_position from, stream_position to);
    failure rewrite(log_image& old, work_progress* progress);
    failure remove_replaced(std::vector<segment_name> const& all, bool begins_repair);
    failure copy_entries(log_image& log, log_index i, std::uint32_t entries_max,
                         std::uint64_t bytes_max, entry_runs& out);
    bool write_directly(std::span<staged_record const> records, int signal);
    failure write_batches(std::span<staged_record const> records);
    void pad_batch(std::uint64_t offset);
    void note_synced(bool is_mark);
    failure flush();
    failure write_batch();
    batch_header next_header() const {
        return {.position = end_.at,
                .durable = durable_.end,
                .previous = end_.previous,
                .commit = pack_commit(image_.commit, image_.state.last.index)};
    }
    void pass_batch(batch_header const& h) {
        end_ = {end_of(h), h.crc, image_.state};
        is_commit_new_ = false;
        builder_.clear();
    }
    failure write_mark();
    failure roll();
    failure publish(segment_name const& name, segment_writer<Files>& begun);
    /// Whether a later batch says that the record of the base is durable.
    bool is_base_proven() const { return image_.base_at < durable_.witness; }
    bool is_oldest_over() const;
    bool is_aside_over() const {
        return directory_.has_aside() && image_.state.joined != in_repair;
    }
    failure remove_oldest();
    void begin_batches(bool has_records);
    /// Notes what a record changes, and adds it to the batch.
    void take(auto const& record) {
        note(record);
        builder_.add(record);
    }
    void take(truncation t) {
        t.last = image_.id_at(t.last.index);
        image_.truncate_after(t.last);
        builder_.add(t);
    }
    void note(entry_run const& run);
    void note(ballot const& b) { image_.state.ballot = b; }
    void note(cluster_id const& c) { image_.state.identity.cluster = c; }
    void note(start_number s) { image_.state.start = s; }
    void note(joined_fact j) { image_.state.joined = j.at; }
    void note(compaction const& c) { image_.compact_to(c.to, end_.at); }
    void note(log_reset const& r) { image_.reset_to(r.to, end_.at); }
    void release();

    store_directory<Files> directory_;
    spare_segment<Files> spare_;
    stream_type stream_;
    segment_writer<Files> writer_;
    // Behind the file that it writes, so that it ends before that file and before the lock.
    std::conditional_t<direct_files<Files>, direct_queue<Files>, no_direct_queue<Files>> direct_;
    batch_builder builder_;
    log_image image_;  // of all configurations it has only those of the base
    // Where the next batch goes. `image_` is ahead of that: it also has what the builder holds.
    checkpoint end_;
    durable_mark durable_;
    std::optional<early_batch> early_next_;     // follows the sync in progress
    std::optional<early_batch> early_current_;  // belongs to the sync in progress
    std::uint32_t seed_ = 0;
    std::size_t noted_ = 0;     // records of the sync under way that are written or in the builder
    bool needs_check_ = false;  // `submit` has left the direct write of this sync to `sync`
    bool is_commit_new_ = false;    // no batch has `image_.commit` yet
    std::size_t removals_due_ = 0;  // new segments for which no old one has been removed yet
    sync_path last_sync_ = sync_path::cache;
    failure failed_;
};

template <class Files>
[[gnu::cold]] failure disk_log<Files>::open_segments(open_request const& request,
                                                     recovered_log& out) {
    std::vector<segment_name> all;
    if (auto f = directory_.enter(request.mode, all)) return f;
    direct_.keep_locked(directory_.lock());
    if (auto f = spare_.open(directory_.has_spare())) return f;
    stream_.set_segments(effective_segments(all));
    found_stream found;
    std::uint64_t sequence = 0;
    if (all.empty()) {
        out.created = true;
        image_ = {};
        image_.state.identity = found.from.state.identity = {request.node, request.fresh, {}};
    } else {
        if (auto f = find_stream(stream_, request, merge_bytes_max, image_, found)) return f;
        for (auto const& n : all) sequence = std::max(sequence, n.sequence);
    }
    seed_ = batch_seed(image_.state.identity.store);
    durable_.end = found.end.durable.at;
    end_ = {found.end.at, found.end.previous, image_.state};
    if (auto f = begin_run(sequence + 1, found, request.progress)) {
        if (found.old) directory_.drop_unfinished({sequence + 1, found.from.at});
        return f;
    }
    if (auto const* live = image_.index.first()) out.bytes = end_.at - live->batch;
    out.note = std::move(found.note);
    image_.report(out);
    std::erase_if(image_.configurations,
                  [&](auto const& c) { return out.base.index < c.at.index; });
    if (auto f = remove_replaced(all, !found.facts.empty())) return f;
    while (is_oldest_over())
        if (auto f = remove_oldest()) return f;
    return {};
}

/// Removes the segments that do not count any more. Not before the new segment has its name: from
/// then on it says all that they said. None may stay: it would count again once the segment that
/// replaces it has gone. And none becomes a spare (rule: spares-are-older). Those that a repair
/// replaces hold what others may have lost, too, so they are set aside until it ends.
template <class Files>
failure disk_log<Files>::remove_replaced(std::vector<segment_name> const& all, bool begins_repair) {
    auto const now = stream_.segments();
    auto const counted = effective_segments(all);
    auto const is_in = [](auto const& segments, segment_name const& n) {
        return std::ranges::find(segments, n) != segments.end();
    };
    for (auto const& n : all) {
        if (is_in(now, n)) continue;
        bool const is_left = image_.state.joined == in_repair && !is_in(counted, n);
        auto f = begins_repair || is_left ? directory_.set_aside(n) : directory_.remove(n);
        if (f) return f;
    }
    return {};
}

/// Makes the segment of this start: the stream in [from, end) again, byte for byte, then the new
/// start number and the facts, then the mark. The segment gets its name last, so until then a crash
/// leaves everything as it was. From then on it replaces, from its base on, the tail of the older
/// segment. So it does not matter any more whether that tail was durable
/// (rule: found-is-not-durable; Z63), nor what the disk brings back there later
/// (rule: cut-tail-stays-cut; Z64).
template <class Files>
[[gnu::cold]] failure disk_log<Files>::begin_run(std::uint64_t sequence, found_stream& found,
                                                 work_progress* progress) {
    auto const& from = found.from;
    segment_name const name{sequence, from.at};
    auto bad = spare_.begin(writer_, directory_.unfinished_path(name), {sequence, from});
    // No mark of this segment may come back in a spare (rule: spares-are-older).
    if (!bad) bad = directory_.settle();
    if (bad) return bad;
    writer_.stagger(image_.state.identity.node);
    if (auto f = repeat(from.at, found.end.at)) return f;
    if (auto f = found.old ? rewrite(*found.old, progress) : failure{}) return f;
    builder_.clear();
    take(start_number{image_.state.start.value + 1});
    if (auto f = write_batch()) return f;
    // In a batch of their own: a log that begins anew at position 0 would begin nowhere.
    for (auto const& fact : found.facts) codecs::match(fact, [&](auto const& f) { take(f); });
    if (auto f = found.facts.empty() ? failure{} : write_batch()) return f;
    if (auto f = writer_.sync()) return f;
    durable_.end = end_.at;
    if (auto f = write_mark()) return f;
    if (auto f = writer_.sync()) return f;
    durable_ = {end_.at, durable_.end, true};
    return publish(name, writer_);
}

/// Writes the stream in [from, to) again, byte for byte.
template <class Files>
failure disk_log<Files>::repeat(stream_position from, stream_position to) {
    for (auto p = from; p < to;) {
        auto const want = std::min<std::uint64_t>(to - p, stream_type::view_max);
        auto const bytes = stream_.at(p, static_cast<std::size_t>(want));
        if (stream_.error()) return stream_.error();
        if (bytes.empty())
            return damage_at(
                stream_, p, next(image_.state.last.index),
                "another program shortened the file while it was being read; stop that program");
        if (auto f = writer_.write({&bytes, 1}, bytes.size())) return f;
        p = p + bytes.size();
    }
    return {};
}

/// Writes the entries of a log in the old format again, in the present one. What was truncated is
/// left out; the header of the segment says all that is no entry.
template <class Files>
failure disk_log<Files>::rewrite(log_image& old, work_progress* progress) {
    auto const last = old.state.last.index;
    auto const newest = stream_.segments().back().base;
    if (progress) progress->of += newest.value + stream_.available(newest);
    while (image_.state.last.index < last) {
        entry_runs run;
        auto const first = next(image_.state.last.index);
        constexpr auto all = std::numeric_limits<std::uint32_t>::max();
        if (auto f = copy_entries(old, first, all, batch_bytes_max, run)) return f;
        builder_.clear();
        take(run.front());
        if (auto f = write_batch()) {
            if (f.code == errc::store_full)
                f.text +=
                    "; converting the log from format 1 needs as much free space as the log "
                    "occupies";
            return f;
        }
        if (progress)
            if (auto f = progress->pass(run.front().bytes.size())) return f;
    }
    image_.configurations = std::move(old.configurations);
    return {};
}

template <class Files>
failure disk_log<Files>::sync(std::span<staged_record const> records) {
    last_sync_ = sync_path::cache;
    [[maybe_unused]] bool const is_direct = std::exchange(needs_check_, false) && !records.empty();
    if (failed_ || (records.empty() && durable_.is_last && !is_commit_new_)) return failed_;
    if (confirm()) return {};
    if (!records.empty() && direct_.is_refused()) last_sync_ = sync_path::refused;
    auto const begin = end_.at;
    auto f = directory_.check_unmoved(writer_.file());
    if constexpr (direct_files<Files>)
        if (!f && is_direct && write_directly(records, -1) && confirm()) return {};
    if (!f) f = direct_.finish(writer_);
    if (!f) f = write_batches(records);
    if (f.code == errc::store_shortage) return f;
    failed_ = f ? std::move(f) : writer_.sync();
    if (failed_) return failed_;
    note_synced(records.empty());
    if (early_current_) return {};  // the next batch is held, and its sync does the rest
    if constexpr (direct_files<Files>)
        if (batch_bytes_max <= end_.at - begin) direct_.current().decline();
    direct_.prepare(writer_);
    // Clients wait for a sync with records, so it removes only one segment for each new one. With
    // fewer, a log that is never idle would fill the disk.
    if (records.empty() && removals_due_ == 0) removals_due_ = 1;
    if (!is_base_proven()) {
        // Usually the next sync proves it. If each one compacts, a mark must. A shortage of that
        // mark is not reported, because the records are durable.
        if (!records.empty() && postponed_removals_max < removals_due_) (void)sync({});
        return failed_;
    }
    for (; removals_due_ != 0; --removals_due_)
        if ((f = remove_oldest())) break;
    if (f.code != errc::store_shortage) failed_ = std::move(f);
    return failed_;
}

/// A direct write makes only its own blocks durable. That is enough: it is confirmed only after
/// all syncs before it.
template <class Files>
bool disk_log<Files>::submit(std::span<staged_record const> records, int signal) {
    if (failed_) return false;
    bool const is_ready = direct_.current().ask();
    if (early_current_) return direct_.current().is_submitted();
    if (!is_ready || records.empty()) return false;
    // A new base depends on a snapshot in this directory, and only `sync` may wait to check that
    // the directory has not moved (rule: directory-is-fixed). `sync` then writes directly.
    auto const is_base = [](staged_record const& r) {
        return std::holds_alternative<compaction>(r) || std::holds_alternative<log_reset>(r);
    };
    needs_check_ = resolving_files<Files> && std::ranges::any_of(records, is_base);
    return !needs_check_ && write_directly(records, signal);
}

template <class Files>
bool disk_log<Files>::write_directly(std::span<staged_record const> records, int signal) {
    auto& batch = direct_.current();
    begin_batches(true);
    while (noted_ < records.size()) {
        codecs::match(records[noted_++], [&](auto const& r) { take(r); });
        if (batch_bytes_max <= builder_.total()) return false;
    }
    pad_batch(writer_.offset());
    if (!batch.fits(writer_, builder_.total())) return false;
    auto h = next_header();
    batch.hold(writer_.offset(), builder_.finish(h, seed_));
    pass_batch(h);
    return batch.submit(writer_, signal);
}

/// Only entries overlap a sync, so nothing else of the log's state is ahead of it. A small batch
/// waits, because it is not padded and would keep the next one from overlapping.
///
/// A batch's header can only say that all before it is durable, or repeat the previous header. So
/// an embedded mark has the true position (rule: damage-is-no-torn-tail). Recovery copies a whole
/// chain of overlapping batches, which is therefore no larger than one batch may be.
template <class Files>
bool disk_log<Files>::submit_next(std::span<staged_record const> records, int signal) {
    if (failed_ || !direct_.ask_for_next()) return false;
    auto const chain_begin = early_current_ ? early_current_->durable : durable_.end;
    std::uint64_t bytes = batch_header_size;
    for (auto const& record : records) {
        auto const* const run = std::get_if<entry_run>(&record);
        if (run) bytes += section_header_size + run->bytes.size();
        if (!run || batch_bytes_max <= end_.at - chain_begin + bytes) return false;
    }
    if (!direct_.should_pad(bytes) ||
        !direct_.has_room_for_next(writer_, bytes + embedded_mark_size))
        return false;
    early_next_ = {end_.at, chain_begin, records.size()};
    builder_.clear();
    if (chain_begin < durable_.end) builder_.add_embedded_mark(durable_.end, seed_);
    for (auto const& record : records) take(std::get<entry_run>(record));
    pad_batch(0);
    auto h = next_header();
    h.durable = chain_begin;
    direct_.submit_next(writer_, builder_.finish(h, seed_), signal);
    pass_batch(h);
    return true;
}

/// If writes overlap, pads a large batch that begins at this offset to a block boundary.
template <class Files>
void disk_log<Files>::pad_batch(std::uint64_t offset) {
    if (!direct_.should_pad(builder_.total())) return;
    auto const block = Files::direct_writer::block_bytes();
    auto const end = offset + batch_header_size + builder_.bytes();
    auto const gap = static_cast<std::size_t>((block - end % block) % block);
    if (gap == 0) return;
    builder_.add_filler(gap < section_header_size ? gap + block : gap);
}

/// The sync in progress has succeeded. An early batch becomes that of the next sync.
template <class Files>
void disk_log<Files>::note_synced(bool is_mark) {
    durable_ = {early_next_ ? early_next_->begin : end_.at,
                early_current_ ? early_current_->durable : durable_.end, is_mark};
    early_current_ = std::exchange(early_next_, std::nullopt);
    noted_ = early_current_ ? early_current_->records : 0;
    direct_.pop();
    stream_.forget();
}

/// Can the log be read without its oldest segment? No entry of it may stand there, and what the log
/// begins behind must be said later, where a durable mark tells damage from a torn tail
/// (rule: segments-go-last).
template <class Files>
bool disk_log<Files>::is_oldest_over() const {
    auto const& segments = stream_.segments();
    if (segments.size() < 2) return false;
    auto const* live = image_.index.first();
    auto const begin = segments[1].base;
    return (!live || begin <= live->batch) && begin <= image_.base_at && is_base_proven();
}

/// Removes the oldest segment if the log can be read without it. After store_shortage nothing has
/// happened.
template <class Files>
failure disk_log<Files>::remove_oldest() {
    if (!is_oldest_over()) return {};
    // A crash could undo the removal before this one and keep this one. That would leave a gap.
    if (auto f = directory_.settle()) return f;
    auto const oldest = stream_.segments().front();
    stream_.drop_oldest();
    return spare_.take(directory_.path_of(oldest));
}

/// The first records in a segment repeat what the log begins behind, so that the segments before it
/// can go. Its header has no room for the configurations.
template <class Files>
void disk_log<Files>::begin_batches(bool has_records) {
    builder_.clear();
    auto const is_repeated = stream_.segments().back().base <= image_.base_at;
    if (has_records && !is_repeated && image_.base_at != stream_position{})
        take(compaction{{image_.state.base, image_.configurations}});
}

template <class Files>
failure disk_log<Files>::write_batches(std::span<staged_record const> records) {
    // Only flush() can fail. So after a shortage the builder holds the batch that must go first. So
    // it does after a `submit` that has found no room.
    if (noted_ == 0) begin_batches(!records.empty());
    else if (auto f = builder_.empty() ? failure{} : flush()) return f;
    while (noted_ < records.size()) {
        codecs::match(records[noted_++], [&](auto const& r) { take(r); });
        if (builder_.total() < batch_bytes_max) continue;
        if (auto f = flush()) return f;
    }
    if (!builder_.empty()) return flush();
    if (!records.empty()) return {};
    if (!writer_.fits(writer_.to_next_page() + batch_header_size))
        if (auto f = roll()) return f;
    return write_mark();
}

/// Writes what the builder holds as one batch, to a new segment if the old one is full.
template <class Files>
failure disk_log<Files>::flush() {
    if (!writer_.fits(builder_.total()) && !writer_.empty())
        if (auto f = roll()) return f;
    return write_batch();
}

/// Writes a mark: an empty batch, whose header says how far the stream is durable. It stands on
/// another page of the file than what it vouches for. Otherwise one lost page could take both, and
/// that would look like a clean end (rule: damage-is-no-torn-tail; Z83).
template <class Files>
failure disk_log<Files>::write_mark() {
    constexpr auto heads = batch_header_size + section_header_size;
    if (auto gap = writer_.to_next_page(); gap != 0) {
        if (gap < heads) gap += file_page;
        builder_.add_filler(gap - batch_header_size);
        if (auto f = write_batch()) return f;
    }
    return write_batch();
}

template <class Files>
failure disk_log<Files>::write_batch() {
    auto const total = builder_.total();
    auto h = next_header();
    auto const parts = builder_.finish(h, seed_);
    if (auto f = writer_.write(parts, total)) return f;
    pass_batch(h);
    return {};
}

/// Goes on in a new segment. The old one is synced first, so a segment that has its name proves
/// that everything before it was durable. It stays the one that is written until the new one has
/// its name. So if the system is short of descriptors, nothing has happened.
template <class Files>
failure disk_log<Files>::roll() {
    if (durable_.end != end_.at)
        if (auto f = writer_.sync()) return f;
    durable_.end = end_.at;
    segment_name const name{stream_.segments().back().sequence + 1, end_.at};
    auto next = writer_.next();
    if (auto f = spare_.begin(next, directory_.unfinished_path(name), {name.sequence, end_}))
        return f;
    if (auto f = next.sync()) return f;
    if (auto f = publish(name, next)) return f;
    writer_ = std::move(next);
    image_.index.want_place();
    ++removals_due_;
    return {};
}

/// Gives the segment that was just begun its name. The stream then ends in it.
template <class Files>
failure disk_log<Files>::publish(segment_name const& name, segment_writer<Files>& begun) {
    if (auto f = directory_.publish(name)) return f;
    begun.renamed(directory_.path_of(name));
    stream_.add_segment(name);
    return {};
}

/// Notes where the entries of a run will lie: the run becomes the next section of the batch being
/// built.
template <class Files>
void disk_log<Files>::note(entry_run const& run) {
    auto at = end_.at + batch_header_size + builder_.bytes() + section_header_size;
    log_place p{run.first, end_.at, at, at + run.bytes.size()};
    for_each_entry(run, [&](entry_view const& e) {
        p.index = e.header.index;
        image_.append(e.header, p);
        p.at = p.at + e.header.encoded_size();
    });
}

template <class Files>
failure disk_log<Files>::read(log_index i, std::uint32_t entries_max, std::uint64_t bytes_max,
                              entry_runs& out) {
    if (failed_) return failed_;
    auto const& s = image_.state;
    if (i <= s.base.index || s.last.index < i || entries_max == 0) return {};
    return copy_entries(image_, i, entries_max, bytes_max, out);
}

/// Reads a run of entries of that log from i on. Precondition: entry i is there.
template <class Files>
failure disk_log<Files>::copy_entries(log_image& log, log_index i, std::uint32_t entries_max,
                                      std::uint64_t bytes_max, entry_runs& out) {
    entry_cursor<stream_type> cursor{stream_, log.index, seed_};
    auto const refuse = [&](log_index index) {
        if (stream_.error()) return stream_.take_error();
        return damage_at(stream_, cursor.at(), index, "damaged");
    };
    std::vector<std::byte> bytes;
    bytes.reserve(static_cast<std::size_t>(std::min(bytes_max, batch_bytes_max)));
    std::uint32_t count = 0;
    for (auto good = cursor.seek(i);; good = cursor.next()) {
        if (!good) return refuse(i + count);
        if (count != 0 && bytes.size() + cursor.header().encoded_size() > bytes_max) break;
        if (!cursor.copy(bytes)) return refuse(i + count);
        ++count;
        log.index.note_stop(cursor.following());
        if (count == entries_max || i + (count - 1) == log.state.last.index) break;
    }
    log.index.note_batch(cursor.batch());
    out.push_back({i, count, shared_bytes::copy_of(bytes)});
    return {};
}

template <class Files>
void disk_log<Files>::close() {
    // A sync that a shortage has stopped halfway is lost, as in a crash.
    if (!failed_ && !stream_.segments().empty() && noted_ == 0) static_cast<void>(sync({}));
    release();
}

template <class Files>
void disk_log<Files>::release() {
    direct_.close();
    writer_.close();
    spare_.close();
    stream_.set_segments({});
    directory_.leave();
    noted_ = 0;
    early_next_ = early_current_ = std::nullopt;
}

}  // namespace quorate::inline v1::log_stores

#endif
