// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_RECOVERY_HPP
#define QUORATE_LOG_STORES_DETAIL_RECOVERY_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/batch_walk.hpp>
#include <quorate/log_stores/detail/log_image.hpp>
#include <quorate/log_stores/detail/record_format.hpp>
#include <string>
#include <utility>
#include <vector>

/// Reads a stream from its first batch to its last and decides what a bad batch means. It writes
/// nothing and knows no file: a `Stream` is what batch_walk.hpp says. It takes memory for the runs
/// of terms, the configurations, and one place per 64 KiB.
namespace quorate::inline v1::log_stores {

/// How far a stream is known to be durable.
struct durable_mark {
    stream_position end;      ///< the stream is durable up to here
    stream_position witness;  ///< and up to here something durable says so
    bool is_last = false;     ///< the stream ends with a batch that only says how far it is durable
};

/// Where and why a stream ended.
struct stream_end {
    stream_position at;          ///< behind the last good batch
    std::uint32_t previous = 0;  ///< the checksum of that batch
    /// Everything before it was known durable when the last good batch was written.
    checkpoint durable;
    bool contradiction = false;  ///< the next batch is whole but cannot follow what came before
};

/// The payload of a configuration, which may be larger than the window. Nothing if the stream ends
/// before.
template <class Stream>
std::optional<shared_bytes> copy_payload(Stream& stream, stream_position p, std::uint64_t size) {
    auto all = shared_bytes::allocate(static_cast<std::size_t>(size));
    auto* to = all.mutable_data();
    auto const whole = for_pieces(stream, p, size,
                                  [&](bytes_view bytes) { to = std::ranges::copy(bytes, to).out; });
    return whole ? std::optional{std::move(all)} : std::nullopt;
}

/// What a batch adds to an image if it is *plain*: it only continues the log in its last term, and
/// has no configuration. Nearly all batches are plain. This is collected while a batch is checked,
/// so that it need not be read again to be applied.
class plain_batch {
public:
    void begin(log_image const& image) {
        last_ = image.state.last;
        next_place_ = image.index.next_place();
        places_.clear();
        is_plain_ = !image.terms.empty() && image.terms.back().term == last_.term;
    }
    /// Takes the record or entry that the walk has reached. False if the batch is not plain.
    bool take(auto const& walk) {
        auto const& e = walk.entry();
        is_plain_ = is_plain_ && walk.kind() == record_kind::entries &&
                    e.kind != entry_kind::configuration && e.term == last_.term &&
                    e.index == next(last_.index);
        if (!is_plain_) return false;
        last_.index = e.index;
        if (next_place_ <= walk.place().at) {
            places_.push_back(walk.place());
            next_place_ = places_.back().at + position_index::spacing;
        }
        return true;
    }
    /// False, and nothing has changed, if the batch is not plain. Precondition: the batch is good,
    /// and the image is as it was at `begin`.
    bool apply_to(log_image& image) const {
        if (!is_plain_) return false;
        for (auto const& p : places_) image.index.add(p);
        image.state.last = last_;
        return true;
    }

private:
    log_id last_;
    stream_position next_place_;
    std::vector<log_place> places_;
    bool is_plain_ = false;
};

/// Applies the batches of a stream to an image, one by one.
template <class Stream>
class replay {
public:
    replay(Stream& stream, log_image& image, checkpoint const& begin)
        : stream_{stream},
          image_{image},
          seed_{batch_seed(begin.state.identity.store)},
          end_{begin.at, begin.previous, begin, false} {}

    /// Passes entries to `request.preview` once the log is compacted up to `base`.
    void preview(open_request const& request, log_index base) {
        previewer_ = &request;
        preview_base_ = base;
    }
    /// Goes on in the next segment. It was made when everything before it was durable.
    void cross() {
        end_.durable = {end_.at, end_.previous, image_.state};
        image_.index.want_place();
    }
    /// Applies all batches up to the first bad one, or up to `limit` if there is one.
    stream_end const& run(std::optional<stream_position> limit) {
        while (!limit || end_.at < *limit) {
            plain_.begin(image_);
            auto const h = check_batch(stream_, end_.at, seed_, end_.previous, [&](auto& walk) {
                if (walk.kind() == record_kind::filler) return;
                if (plain_.take(walk) && !pass_on(walk.entry(), walk.place())) plain_ = {};
            });
            if (!h) break;
            // The first batch of a sync knows everything before it to be durable. The others of
            // that sync, and those that overlap it, know no more.
            if (h->durable == end_.at) end_.durable = {end_.at, end_.previous, image_.state};
            if (h->durable != end_.durable.at || !apply(*h)) {
                end_.contradiction = true;
                break;
            }
            image_.commit = unpack_commit(h->commit, image_.state.last.index);
            end_.at = end_of(*h);
            end_.previous = h->crc;
        }
        return end_;
    }

private:
    bool apply(batch_header const& h) {
        if (plain_.apply_to(image_)) return true;
        batch_walk<Stream> walk{stream_, h};
        while (walk.next())
            if (walk.kind() == record_kind::entries ? !entry(walk) : !record(walk, h.position))
                return false;
        return !walk.bad() && configurations_.empty();
    }
    bool entry(batch_walk<Stream> const& walk) {
        auto const& e = walk.entry();
        auto& last = image_.state.last;
        if (e.index != last.index + 1 || e.term < last.term) return false;
        auto const place = walk.place();
        image_.append(e, place);
        if (!pass_on(e, place)) return false;
        if (e.kind != entry_kind::configuration) return true;
        auto payload = copy_payload(stream_, place.at + entry_header_size, e.length);
        if (!payload) return false;
        image_.append_configuration(e.id(), std::move(*payload));
        return true;
    }
    /// Calls the preview, if it wants this entry. False if the payload cannot be read.
    bool pass_on(entry_header const& e, log_place const& place) {
        if (!previewer_ || image_.state.base.index < preview_base_) return true;
        auto const call = [&](bytes_view payload) {
            if (payload.size() != e.length) return false;
            previewer_->preview(previewer_->preview_context, {e, payload});
            return true;
        };
        auto const at = place.at + entry_header_size;
        if (e.length <= Stream::view_max) return call(stream_.at(at, e.length));
        auto const copy = copy_payload(stream_, at, e.length);
        return copy && call(copy->view());
    }
    bool record(batch_walk<Stream> const& walk, stream_position batch) {
        reader in{walk.record()};
        auto const kind = walk.kind();
        auto& s = image_.state;
        if (kind == record_kind::ballot) s.ballot = decode_ballot(in);
        if (kind == record_kind::bind_cluster) s.identity.cluster = in.uuid<cluster_id>();
        if (kind == record_kind::start) s.start = in.number<start_number>();
        if (kind == record_kind::joined) s.joined = in.number<log_index>();
        if (kind == record_kind::configuration) {
            if (configurations_.size() == 2) return false;
            auto const at = decode_log_id(in);  // a copy may need the window that `in` reads from
            auto payload = copy_payload(stream_, walk.payload(), walk.payload_bytes());
            if (payload) configurations_.push_back({at, std::move(*payload)});
            return payload.has_value();
        }
        if (kind == record_kind::truncate_after) {
            auto const last = last_that_stays(in);
            if (!may_hold(last)) return false;
            image_.truncate_after(last);
        }
        if (kind == record_kind::compact_to || kind == record_kind::reset_to)
            return begin_behind(kind, {decode_log_id(in), std::exchange(configurations_, {})},
                                batch);
        return true;
    }
    bool begin_behind(record_kind kind, log_base const& base, stream_position batch) {
        if (!base.is_lawful()) return false;
        if (kind == record_kind::reset_to) {
            image_.reset_to(base, batch);
            return true;
        }
        if (!may_hold(base.at)) return false;
        image_.compact_to(base, batch);
        return true;
    }
    log_id last_that_stays(reader& truncation) const {
        if (truncation.remaining() != old_truncation_size) return decode_log_id(truncation);
        auto const i = truncation.number<log_index>();
        return {image_.id_at(i).term, i};
    }
    /// Can the log have this entry? Of one that stood in a segment that is gone, only the terms
    /// before and behind it are known.
    bool may_hold(log_id id) const {
        auto const& s = image_.state;
        if (id.index <= s.base.index || s.last.index <= id.index)
            return id == s.base || id == s.last;
        if (image_.missing < id.index) return id == image_.id_at(id.index);
        auto const behind = image_.terms.empty() ? s.last.term : image_.terms.front().term;
        return s.base.term <= id.term && id.term <= behind;
    }

    Stream& stream_;
    log_image& image_;
    std::uint32_t seed_;
    stream_end end_;
    plain_batch plain_;
    open_request const* previewer_ = nullptr;
    log_index preview_base_;
    std::vector<stored_configuration> configurations_;  // of the base that comes next
};

/// What lies behind the last good batch of the newest segment.
struct tail_finding {
    bool garbage = false;  ///< anything but zeros
    bool is_torn = false;  ///< a batch stands at its place behind the last good one
    /// Here stands the header of a batch that was written when the stream was durable beyond its
    /// last good batch.
    std::optional<stream_position> witness;
};

/// Notes the headers in the window, which begins at `begin`, up to a witness: one that knows the
/// stream to be durable beyond `end`.
inline void note_headers(bytes_view window, stream_position begin, stream_position end,
                         std::uint32_t seed, tail_finding& found) {
    constexpr std::byte first{batch_magic & 0xFFU};
    for (auto at = window.begin();; ++at) {
        at = std::find(at, window.end(), first);
        auto const skipped = static_cast<std::size_t>(at - window.begin());
        if (window.size() - skipped < batch_header_size) return;
        auto const h = decode_batch(window.subspan(skipped, batch_header_size), seed);
        if (!h) continue;
        found.is_torn = found.is_torn || h->position == begin + skipped;
        if (end < h->durable) {
            found.witness = begin + skipped;
            return;
        }
    }
}

/// The first place from p on, in the segment of p, that may have anything but zeros. A file may
/// have a hole that is far larger than all that was ever written to it.
template <class Stream>
stream_position skip_hole(Stream& stream, stream_position p) {
    if constexpr (requires { stream.skip_hole(p); }) return stream.skip_hole(p);
    else return p;
}

/// Looks behind `end`, where the last good batch ends, for a batch that knows the stream to be
/// durable beyond `end`. If there is one, what lies at `end` was synced and is damaged
/// (rule: damage-is-no-torn-tail; Z12). If there is none, nobody knew it to be synced, and any
/// subset of its sectors may have survived the crash (Z13).
///
/// The header of such a batch suffices: it was written, so what it says was known by then. It
/// counts wherever it stands, since bytes that were inserted or removed before it have moved it.
/// A copy of this log in the payload of an entry is older than that entry, and knows no more.
/// Neither does what an older segment has left in this file (rule: spares-are-older).
template <class Stream>
tail_finding search_tail(Stream& stream, stream_position end, std::uint32_t seed) {
    tail_finding found;
    auto const room = stream.available(end);
    for (std::uint64_t done = 0; done < room && !found.witness;) {
        auto const want = std::min<std::uint64_t>(room - done, Stream::view_max);
        auto const window = stream.at(end + done, static_cast<std::size_t>(want));
        auto const zero = [](std::byte b) { return b == std::byte{}; };
        bool const is_zero = std::ranges::all_of(window, zero);
        found.garbage = found.garbage || !is_zero;
        note_headers(window, end + done, end, seed, found);
        if (window.size() < Stream::view_max) break;
        // A header may reach into the next window, so each window overlaps the one before by a
        // header.
        done += window.size() - batch_header_size;
        if (is_zero) done = skip_hole(stream, end + done) - end;
    }
    return found;
}

/// The first place from p on, in the segment of p, where a batch may begin. Nothing if there is
/// none. It costs what the file has, and not what the file should have: a file that was cut short
/// has nothing to read.
template <class Stream>
std::optional<stream_position> find_batch(Stream& stream, stream_position p) {
    constexpr std::size_t piece = Stream::view_max / 8;  // few of these move the window
    for (auto room = stream.available(p); batch_header_size <= room; room = stream.available(p)) {
        auto const want = static_cast<std::size_t>(std::min<std::uint64_t>(room, piece));
        auto const window = stream.at(p, want);
        std::size_t at = 0;
        for (; at + batch_header_size <= window.size(); at += batch_alignment)
            if (reader{window.subspan(at)}.u64() == batch_magic) return p + at;
        if (at == 0 || window.size() < want || want == room) break;
        p = skip_hole(stream, p + at);
    }
    return std::nullopt;
}

}  // namespace quorate::inline v1::log_stores

#endif
