// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_LOG_REPAIR_HPP
#define QUORATE_LOG_STORES_DETAIL_LOG_REPAIR_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/detail/batch_builder.hpp>
#include <quorate/log_stores/detail/batch_walk.hpp>
#include <quorate/log_stores/detail/log_image.hpp>
#include <quorate/log_stores/detail/record_format.hpp>
#include <quorate/log_stores/detail/recovery.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/log_stores/detail/segment_replay.hpp>
#include <string>
#include <utility>
#include <vector>

/// What an opening finds in the segments, and with what it begins its own. If the log is damaged,
/// that may be a log in repair: it ends before the damage, and the node gets the rest from the
/// others (rule: lost-log-has-no-vote).
namespace quorate::inline v1::log_stores {

/// The new segment repeats the stream from `from` to `end`, and then says the facts.
struct found_stream {
    checkpoint from;
    stream_end end;
    std::vector<staged_record> facts;  ///< none unless a repair begins
    std::string note;                  ///< for the operator
    /// Set if the log has the old format. The new segment repeats nothing of the stream then, and
    /// says all that this log holds.
    std::optional<log_image> old;
};

/// Reads the stream from the first segment behind segment `damaged` on from which it is whole to
/// its end. store_corrupt: there is none.
template <class Files>
[[gnu::cold]] failure read_behind(stream_reader<Files>& stream, std::size_t damaged,
                                  open_request request, log_image& out) {
    request.preview = nullptr;  // these entries do not stay in the log
    auto const all = stream.segments();
    failure bad{errc::store_corrupt, {}};
    for (auto k = damaged + 1; bad.code == errc::store_corrupt && k < all.size(); ++k) {
        stream.set_segments({all.begin() + static_cast<std::ptrdiff_t>(k), all.end()});
        segment_replay<Files> rest{stream, out};
        bad = rest.read(request);
        if (rest.end().contradiction) break;
        if (bad) k += stream.segment_of(rest.end().at);
    }
    stream.set_segments(all);
    return bad;
}

/// The configurations in whole batches from p on, whatever is damaged between them.
template <class Files>
[[gnu::cold]] std::vector<stored_configuration> find_configurations(stream_reader<Files>& stream,
                                                                    stream_position p,
                                                                    std::uint32_t seed) {
    std::vector<stored_configuration> found;
    auto const note = [&](log_id id, stream_position at, std::uint64_t bytes) {
        if (auto payload = copy_payload(stream, at, bytes))
            found.push_back({id, std::move(*payload)});
    };
    for (std::size_t k = stream.segment_of(p); k < stream.segments().size(); ++k) {
        p = std::max(p, stream.segments()[k].base);
        while (stream.segment_of(p) == k) {
            auto const next = find_batch(stream, p);
            if (!next) break;
            auto const h = decode_batch(stream.at(*next, batch_header_size), seed);
            if (!h || !check_batch(stream, *next, seed, h->previous)) {
                p = *next + batch_alignment;
                continue;
            }
            batch_walk<stream_reader<Files>> walk{stream, *h};
            while (walk.next()) {
                auto const& e = walk.entry();
                if (walk.kind() == record_kind::configuration) {
                    reader fields{walk.record()};
                    note(decode_log_id(fields), walk.payload(), walk.payload_bytes());
                } else if (walk.kind() == record_kind::entries &&
                           e.kind == entry_kind::configuration) {
                    note(e.id(), walk.place().at + entry_header_size, e.length);
                }
            }
            p = end_of(*h);
        }
    }
    return found;
}

/// What a node has promised and is must not be lost with the entries. So it is taken from behind
/// the damage, where a segment header repeats it. `image` is what stands before the damage.
template <class Files>
failure find_facts(stream_reader<Files>& stream, segment_replay<Files> const& found,
                   open_request const& request, log_image const& image, failure damage,
                   log_state& out) {
    log_image behind;
    if (found.reached_end()) {
        behind = image;
    } else {
        auto const bad = read_behind(stream, stream.segment_of(found.end().at), request, behind);
        if (bad) return bad.code == errc::store_corrupt ? std::move(damage) : bad;
    }
    out = behind.state;
    auto const before = image.state.identity.store;
    if (before && before != out.identity.store) return damage;  // a file of another store
    // The newest one may stand before the damage or in it. Segments behind it may repeat only that
    // of the base.
    auto known = find_configurations(stream, found.end().at, batch_seed(out.identity.store));
    if (stream.error()) return stream.take_error();
    for (log_image const* more : {&image, &std::as_const(behind)})
        known.insert(known.end(), more->configurations.begin(), more->configurations.end());
    std::ranges::sort(known, {}, [](auto const& c) { return c.at; });
    if (auto const why = request.refuse_repair(known, out.identity))
        return {damage.code, codecs::concat({damage.text, "; ", why.text})};
    return {};
}

/// The log begins anew behind `base`, in a segment that replaces all others.
template <class Files>
void begin_anew(stream_reader<Files> const& stream, log_base const& base, log_image& image,
                found_stream& out) {
    auto const identity = image.state.identity;
    image = {};
    image.state.identity = identity;
    out.from = {stream.segments().front().base, 0, image.state};
    out.end = {out.from.at, 0, out.from, false};
    out.facts.emplace_back(log_reset{base});
}

/// Nothing of the old format may be repeated byte for byte. So the new segment begins where the
/// stream once began, which replaces all segments at once when it gets its name.
template <class Files>
failure begin_migration(stream_reader<Files> const& stream, log_image& image, found_stream& out) {
    if (image.state.base != log_id{})
        return damage_at(stream, stream.segments().front().base, next(image.state.base.index),
                         "the first entries of this format 1 log are missing; replace this member");
    if (out.note.empty()) out.note = "converted the log from format 1 to the current format";
    out.old = std::exchange(image, {});
    image.state = out.old->state;
    image.state.last = {};
    out.from = {{}, 0, image.state};
    out.end = {{}, 0, out.from, false};
    return {};
}

/// The new segment repeats what lies above the last durable mark, since that was only found (Z63),
/// and all of a newest segment of at most `merge_bytes_max`. In a repair it repeats all that is
/// left of the damaged one. If that stayed, the batches behind its end would count again once its
/// file is a spare (rule: spares-are-older). Precondition: there is a segment.
template <class Files>
[[gnu::cold]] failure find_stream(stream_reader<Files>& stream, open_request const& request,
                                  std::uint64_t merge_bytes_max, log_image& image,
                                  found_stream& out) {
    segment_replay<Files> found{stream, image};
    auto damage = found.run(request);
    // A record that contradicts those before it is no bit that flipped.
    bool const begins_repair =
        damage.code == errc::store_corrupt && request.refuse_repair && !found.end().contradiction;
    if (damage && !begins_repair) return damage;
    out = {found.newest(), found.end(), {}, found.note(), {}};
    if (!damage && !request.anew) {
        if (out.end.at - out.from.at > merge_bytes_max) out.from = out.end.durable;
        return found.has_old_format() ? begin_migration(stream, image, out) : failure{};
    }
    auto facts = image.state;
    if (damage) {
        out.note = damage.text + "; this node will fetch the lost entries from the other members";
        if (auto f = find_facts(stream, found, request, image, std::move(damage), facts)) return f;
    }
    // A log cannot begin with entries whose segments are gone, nor without its first header.
    bool const begins_whole =
        stream.segments().front().base == stream_position{} || !image.is_hollow();
    bool const is_usable = image.state.identity.store && begins_whole;
    image.state.identity = facts.identity;
    if (request.anew || !is_usable)
        begin_anew(stream, request.anew ? *request.anew : log_base{}, image, out);
    image.state.start = facts.start;
    // A snapshot may be durable although the term is not in which it came.
    if (request.anew && facts.ballot.term < request.anew->at.term)
        facts.ballot = {request.anew->at.term, {}};
    out.facts.emplace_back(facts.identity.cluster);
    out.facts.emplace_back(facts.ballot);
    out.facts.emplace_back(joined_fact{in_repair});
    return found.has_old_format() ? begin_migration(stream, image, out) : failure{};
}

}  // namespace quorate::inline v1::log_stores

#endif
