// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_SEGMENT_REPLAY_HPP
#define QUORATE_LOG_STORES_DETAIL_SEGMENT_REPLAY_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/record_format.hpp>
#include <quorate/log_stores/detail/recovery.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::log_stores {

/// Damage at p, where the entry `index` stands or would stand.
template <class Files>
failure damage_at(stream_reader<Files> const& stream, stream_position p, log_index index,
                  std::string const& why) {
    return {errc::store_corrupt, codecs::concat({stream.describe(p), " (log index ", index.value,
                                                 "): ", why, " (see doc/repair.md)"})};
}

/// Reads the segments of a store from the oldest to the newest, and refuses damage by the name of
/// its file and place. It writes nothing. recovery.hpp decides what the bytes mean.
template <class Files>
class segment_replay {
public:
    segment_replay(stream_reader<Files>& stream, log_image& image)
        : stream_{stream}, image_{image} {}

    /// Precondition: there is a segment.
    failure run(open_request const& request) {
        auto f = read(request);
        return f ? f : judge_beginning();
    }
    /// The same, but the segments before the oldest may be missing.
    failure read(open_request const& request);
    /// Where the stream ends, or the damage begins.
    stream_end const& end() const { return end_; }
    /// Where the newest segment begins whose header was read.
    checkpoint const& newest() const { return newest_; }
    /// Nothing is missing but, perhaps, what stood before the oldest segment.
    bool reached_end() const { return reached_end_ && !has_rest_; }
    /// Is a part of the log written in the old format?
    bool has_old_format() const { return has_old_format_; }
    /// For the operator, if a torn tail was cut.
    std::string const& note() const { return note_; }

private:
    failure judge_beginning() const;
    failure check_header(std::size_t k, node_id node, checkpoint const* reached);
    failure judge_tail();
    /// The base of the log when the newest segment began; 0 if that is not known.
    log_index newest_base() {
        segment_header h;
        std::uint32_t version = 0;
        auto const verdict =
            decode_segment(stream_.header(stream_.segments().size() - 1), h, version);
        static_cast<void>(stream_.take_error());  // it recurs when the replay gets there
        return verdict == segment_verdict::ok ? h.begin.state.base.index : log_index{};
    }
    failure damage(stream_position p, std::string const& why) const {
        return damage_at(stream_, p, next(image_.state.last.index), why);
    }

    stream_reader<Files>& stream_;
    log_image& image_;
    stream_end end_;
    checkpoint newest_;
    std::string note_;
    bool has_rest_ = false;  ///< something other than zeros stands behind the end
    bool reached_end_ = false;
    bool has_old_format_ = false;
};

/// Checks the header of segment k, and that the segment continues what was reached before it (null
/// for the first segment).
template <class Files>
failure segment_replay<Files>::check_header(std::size_t k, node_id node,
                                            checkpoint const* reached) {
    segment_header h;
    std::uint32_t version = 0;
    auto const verdict = decode_segment(stream_.header(k), h, version);
    if (stream_.error()) return stream_.error();
    auto const path = stream_.path_of(k);
    auto const bad = [&](std::string const& why) {
        auto const index = std::to_string(image_.state.last.index.value + 1);
        return failure{errc::store_corrupt, codecs::concat({path, ": offset 0 (log index ", index,
                                                            "): ", why, " (see doc/repair.md)"})};
    };
    if (verdict == segment_verdict::damaged) return bad("the segment header is damaged");
    if (verdict == segment_verdict::unknown_version)
        return {errc::store_version,
                codecs::concat({path, ": offset 8: format version ", version,
                                " is not supported (this program reads version ", format_version,
                                "); start the program that wrote it, or replace this member"})};
    auto const owner = [](node_id id) {
        return id == owner_host ? "a host of many groups" : codecs::concat({"node ", id.value});
    };
    if (h.begin.state.identity.node != node)
        return {errc::store_foreign,
                codecs::concat({path, ": this data belongs to ", owner(h.begin.state.identity.node),
                                ", not to ", owner(node), "; check the ID and the directory"})};
    if (segment_name{h.sequence, h.begin.at} != stream_.segments()[k])
        return bad("the segment header does not match the file name");
    auto const& s = h.begin.state;
    // replay() trusts the first segment. A log that ends before it begins would be reported as it
    // stands there, and entries that nobody can read would be reported as durable.
    auto const in_order = s.base == s.last || (s.base.index < s.last.index && s.base <= s.last);
    if (!reached && !in_order) return bad("invalid header: the log ends before it begins");
    if (!reached && h.begin.at == stream_position{} && s.last != log_id{})
        return bad("invalid header: the first segment lists earlier entries");
    if (reached && h.begin != *reached)
        return bad(
            "this segment does not continue the previous one; a file is missing or is from another "
            "log");
    newest_ = h.begin;
    has_old_format_ = has_old_format_ || version == old_format_version;
    return {};
}

template <class Files>
failure segment_replay<Files>::read(open_request const& request) {
    auto const& segments = stream_.segments();
    // The newest segment does not count: it is small beside a log that takes long to read.
    if (request.progress) request.progress->of += segments.back().base - segments.front().base;
    image_ = {};
    if (auto f = check_header(0, request.node, nullptr)) return f;
    image_.state = newest_.state;
    image_.missing = newest_.state.last.index;
    replay<stream_reader<Files>> log{stream_, image_, newest_};
    // A log is compacted when a snapshot has been saved. So the entries before the last compaction
    // are mostly in that snapshot, and nobody needs to decode them.
    if (request.preview) log.preview(request, newest_base());
    for (std::size_t k = 0;; ++k) {
        auto const is_newest = k + 1 == segments.size();
        end_ = log.run(is_newest ? std::nullopt : std::optional{segments[k + 1].base});
        if (stream_.error()) return stream_.error();
        if (end_.contradiction)
            return damage(end_.at, "a record contradicts those before it; replace this member");
        if (is_newest) break;
        // The next segment was made only when everything before its base had been synced.
        if (end_.at != segments[k + 1].base)
            return damage(end_.at, "damaged on disk after it was synced, as a later segment shows");
        checkpoint const reached{end_.at, end_.previous, image_.state};
        if (auto f = check_header(k + 1, request.node, &reached)) return f;
        log.cross();
        if (request.progress)
            if (auto f = request.progress->pass(segments[k + 1].base - segments[k].base)) return f;
    }
    auto f = judge_tail();
    reached_end_ = !f;
    return f;
}

/// A log whose beginning was compacted says so. Otherwise segments are lost
/// (rule: lost-is-not-compacted), or the tail is damaged in which it said so.
template <class Files>
failure segment_replay<Files>::judge_beginning() const {
    auto const first = stream_.segments().front().base;
    if (first == stream_position{} || !image_.is_hollow()) return {};
    if (has_rest_) return damage(end_.at, "damaged, or the oldest segment files are missing");
    return damage_at(stream_, first, next(image_.state.base.index),
                     "the segment files before this one are missing");
}

/// What ends the newest segment: a torn tail, which an ordinary crash leaves, or damage to what was
/// synced, which is refused (rule: damage-is-no-torn-tail).
template <class Files>
failure segment_replay<Files>::judge_tail() {
    auto const found = search_tail(stream_, end_.at, batch_seed(image_.state.identity.store));
    if (stream_.error()) return stream_.error();
    if (found.witness)
        return damage(
            end_.at,
            codecs::concat({"damaged on disk after it was synced, as the batch at offset ",
                            segment_header_size + (*found.witness - stream_.segments().back().base),
                            " shows"}));
    has_rest_ = found.garbage;
    if (found.is_torn)
        note_ = stream_.describe(end_.at) +
                ": dropped an incomplete last write, as is normal after a crash";
    return {};
}

}  // namespace quorate::inline v1::log_stores

#endif
