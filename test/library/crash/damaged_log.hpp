// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_CRASH_DAMAGED_LOG_HPP
#define QUORATE_TEST_CRASH_DAMAGED_LOG_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/log_stores/detail/batch_walk.hpp>
#include <quorate/log_stores/detail/record_format.hpp>
#include <quorate/log_stores/detail/segment.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/crash_script.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Says what opening must make of a log that was damaged in one place. It compares the bytes with
/// those of before, so it does not need to judge damage, as recovery does.
namespace test {

using quorate::bytes_view;

struct known_batch {
    std::size_t offset = 0;  ///< in the file
    std::size_t end = 0;     ///< of its header, if a crash has torn the batch
    quorate::log_stores::batch_header header;
    bool has_records = false;  ///< other than those which the opening of a log writes
};

/// One segment as recovery reads it.
struct segment_bytes {
    static constexpr std::size_t view_max = 64U << 10U;
    quorate::log_stores::stream_position base;
    bytes_view batches;

    bytes_view at(quorate::log_stores::stream_position p, std::size_t size) const {
        auto const rest = batches.subspan(std::min<std::size_t>(p - base, batches.size()));
        return rest.first(std::min(rest.size(), size));
    }
    std::uint64_t available(quorate::log_stores::stream_position p) const {
        return batches.size() - std::min<std::uint64_t>(p - base, batches.size());
    }
};

/// The sound file of a segment.
struct known_segment {
    std::string path;
    std::vector<std::byte> bytes;
    std::vector<known_batch> batches;
};

/// Of a log without damage, which lies in that directory. The oldest comes first. A power loss may
/// bring back a segment that was replaced. That one says nothing.
inline std::vector<known_segment> segments_of(quorate::testing::crash_disk const& d,
                                              std::string const& directory = "d") {
    using namespace quorate::log_stores;
    auto const seed = batch_seed(quorate::testing::crash_request.fresh);
    std::vector<segment_name> names;
    for (std::string_view const path : d.paths())
        if (auto const name = parse_file_name(path.substr(path.rfind('/') + 1)))
            names.push_back(*name);
    std::vector<known_segment> all;
    for (auto const& name : effective_segments(std::move(names))) {
        auto const path = directory + "/" + to_file_name(name);
        known_segment s{path, d.bytes(path), {}};
        segment_bytes const in{name.base, bytes_view{s.bytes}.subspan(segment_header_size)};
        for (auto p = in.base;;) {
            auto const h = decode_batch(in.at(p, batch_header_size), seed);
            if (!h || h->position != p) break;  // of an older segment, whose file this one has got
            auto const at = segment_header_size + static_cast<std::size_t>(p - in.base);
            if (!check_batch(in, p, seed, h->previous)) {
                s.batches.push_back({at, at + batch_header_size, *h, false});
                break;
            }
            auto const first = decode_section(in.at(h->body(), section_header_size));
            bool const of_opening = h->bytes == 0 || !first || first->kind == record_kind::start ||
                                    first->kind == record_kind::filler;
            p = end_of(*h);
            s.batches.push_back(
                {at, at + static_cast<std::size_t>(p - h->position), *h, !of_opening});
        }
        all.push_back(std::move(s));
    }
    return all;
}

enum class fate : std::uint8_t {
    whole,    ///< no byte of the log is another
    refused,  ///< something shows that the damaged bytes were durable
    /// The damage took all that could show it. The log ends before the first batch that it hit.
    cut,
};
struct forecast {
    fate what = fate::whole;
    std::size_t lost = 0;  ///< batches with records that are cut
};

inline std::string_view text_of(bytes_view b) {
    return {reinterpret_cast<char const*>(b.data()), b.size()};
}

/// `now`: the bytes of segment k with the damage.
inline forecast foresee(std::vector<known_segment> const& log, std::size_t k, bytes_view now) {
    auto const& s = log[k];
    auto const stands = [&](std::size_t from, std::size_t to) {
        return to <= now.size() &&
               std::equal(now.begin() + std::ptrdiff_t(from), now.begin() + std::ptrdiff_t(to),
                          s.bytes.begin() + std::ptrdiff_t(from));
    };
    if (!stands(0, quorate::log_stores::segment_header_size)) return {fate::refused};
    auto const hit = std::ranges::find_if(
        s.batches, [&](known_batch const& b) { return !stands(b.offset, b.end); });
    if (hit == s.batches.end()) return {fate::whole};
    if (k + 1 != log.size()) return {fate::refused};
    // The header of a later batch says that this one was durable, wherever it stands now.
    auto const behind = text_of(now.subspan(std::min(hit->offset, now.size())));
    for (auto b = s.batches.end(); b-- != hit;) {
        auto const header =
            bytes_view{s.bytes}.subspan(b->offset, quorate::log_stores::batch_header_size);
        if (hit->header.position < b->header.durable &&
            behind.find(text_of(header)) != std::string_view::npos)
            return {fate::refused};
    }
    return {fate::cut, static_cast<std::size_t>(std::count_if(
                           hit, s.batches.end(), [](auto const& b) { return b.has_records; }))};
}

}  // namespace test

#endif
