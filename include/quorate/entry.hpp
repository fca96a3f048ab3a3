// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_ENTRY_HPP
#define QUORATE_ENTRY_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <boost/container/small_vector.hpp>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <vector>

namespace quorate::inline v1 {

/// A configuration entry: its payload, still encoded, and its log id. Who keeps it longer than the
/// entry could not learn the term any more, and nodes compare configurations by these ids.
struct stored_configuration {
    log_id at;
    shared_bytes payload;
};

/// What a log begins behind. It has all that must not be lost with the entries before
/// (rule: base-keeps-its-configuration).
struct log_base {
    log_id at;  ///< the last entry that the log does not hold any more
    /// The newest configuration at or below `at`. If that is a change half done, the one before the
    /// change stands in front of it: who gives the change up needs to know who was there. Empty
    /// only if `at` is {0, 0}.
    std::vector<stored_configuration> configurations;

    /// Has it the configurations that it must have (rule: base-keeps-its-configuration)? In a log
    /// neither index nor term falls.
    bool is_lawful() const {
        auto const& c = configurations;
        if (c.empty() || c.size() > 2) return c.empty() && at == log_id{};
        auto const& oldest = c.front().at;
        auto const& newest = c.back().at;
        bool const ascend = c.size() == 1 || oldest.index < newest.index;
        return oldest.index && ascend && newest.index <= at.index && oldest.term <= newest.term &&
               newest.term <= at.term;
    }
};

}  // namespace quorate::inline v1

namespace quorate::inline v1::codecs {

/// The two halves of `seal_entry`: the header but for its checksum, and then the checksum.
inline void write_entry_fields(std::byte* out, log_id id, entry_kind kind,
                               std::size_t payload_size) {
    store_little(out + 4, static_cast<std::uint32_t>(payload_size));
    store_little(out + 8, id.term.value);
    store_little(out + 16, id.index.value);
    store_little(out + 24, static_cast<std::uint64_t>(kind));
}
inline void write_entry_checksum(std::byte* out, std::size_t payload_size) {
    store_little(out, codecs::crc32c(0, {out + 4, entry_header_size - 4 + payload_size}));
}

/// Writes header and checksum to `out`, in front of a payload that already lies at `out +
/// entry_header_size`. Precondition: payload_size <= entry_payload_max.
inline void seal_entry(std::byte* out, log_id id, entry_kind kind, std::size_t payload_size) {
    write_entry_fields(out, id, kind, payload_size);
    write_entry_checksum(out, payload_size);
}

/// Whether a header stands at the front of `bytes` whose length and kind are in range.
inline bool has_entry_header(bytes_view bytes) {
    return entry_header_size <= bytes.size() &&
           load_little<std::uint64_t>(bytes.data() + 24) <=
               std::numeric_limits<std::uint8_t>::max() &&
           load_little<std::uint32_t>(bytes.data() + 4) <= entry_payload_max;
}
/// The size of the entry at the front of `bytes`; 0 unless it is whole, of a known kind and
/// unharmed.
inline std::size_t checked_entry_size(bytes_view bytes) {
    if (!has_entry_header(bytes)) return 0;
    auto const h = load_entry_header(bytes.data());
    if (!is_known(h.kind) || bytes.size() < h.encoded_size()) return 0;
    auto const size = h.encoded_size();
    return codecs::crc32c(0, bytes.subspan(4, size - 4)) == h.crc ? size : 0;
}

/// Reads the fields of the header at the front of `bytes`. Nothing if there are too few bytes for
/// it, or the length or the kind is out of range. Neither the checksum nor the payload is looked
/// at.
inline std::optional<entry_header> peek_entry(bytes_view bytes) {
    if (!has_entry_header(bytes)) return std::nullopt;
    return load_entry_header(bytes.data());
}

}  // namespace quorate::inline v1::codecs

namespace quorate::inline v1 {

/// Decodes the entry at the front of `bytes`. Total: nothing unless the entry is whole, of a known
/// kind and unharmed.
inline std::optional<entry_view> decode_entry(bytes_view bytes) {
    if (codecs::checked_entry_size(bytes) == 0) return std::nullopt;
    auto const h = codecs::load_entry_header(bytes.data());
    return entry_view{h, bytes.subspan(entry_header_size, h.length)};
}

/// Runs that follow each other: what one request carries, or one load from a store gives.
using entry_runs = boost::container::small_vector<entry_run, 2>;

/// Entries [skip, skip + count) of a run, sharing its bytes. Precondition: they lie inside.
/// O(entries walked).
inline entry_run sub_run(entry_run const& run, std::uint32_t skip, std::uint32_t count) {
    auto const walk = [&](std::size_t from, std::uint32_t n) {
        for (; n != 0; --n)
            from += codecs::load_entry_header(run.bytes.data() + from).encoded_size();
        return from;
    };
    auto const begin = walk(0, skip);
    auto const end = skip + count == run.count ? run.bytes.size() : walk(begin, count);
    return {run.first + skip, count, run.bytes.slice(begin, end - begin)};
}

/// Checks bytes from a peer or a disk and makes a run of them: every entry whole, known and
/// unharmed, indices consecutive from `first`, exactly `count` of them and nothing behind.
inline std::optional<entry_run> check_run(log_index first, std::uint32_t count,
                                          shared_bytes bytes) {
    auto rest = bytes.view();
    for (std::uint32_t i = 0; i < count; ++i) {
        auto const size = codecs::checked_entry_size(rest);
        if (size == 0 || codecs::load_entry_header(rest.data()).index != first + i)
            return std::nullopt;
        rest = rest.subspan(size);
    }
    if (!rest.empty()) return std::nullopt;
    return entry_run{first, count, std::move(bytes)};
}

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
