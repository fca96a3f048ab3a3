// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_RECORD_HPP
#define QUORATE_RAW_DETAIL_RECORD_HPP

#include <algorithm>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/raw/detail/frame.hpp>
#include <quorate/term_policy.hpp>
#include <string>
#include <utility>

/// What a raw node stores (doc/contributing/formats/raw_node.md).
namespace quorate::inline v1::raw {

/// No stored key, index or start number is higher, so that none can overflow.
inline constexpr std::uint64_t counter_max = std::uint64_t{1} << 62U;

/// All that a node stores, except for its entries.
struct hard_state {
    std::string name;  ///< of the cluster
    member_id self;
    cluster_id cluster;
    start_number start;
    /// Random for each start. Otherwise a start could repeat a lost record exactly, and the records
    /// after that one would fit the chain again (rule: cut-tail-stays-cut).
    std::uint64_t nonce = 0;
    quorate::ballot ballot;
    log_index joined;
    log_base base;
    std::uint64_t first_key = 0;  ///< earlier records are obsolete
};

/// A record is one atomic step of the store: the log keeps its entries up to `kept`, and `count`
/// entries follow them (rule: truncation-is-a-record). It has the hard state if that has changed.
struct record_head {
    std::uint64_t key = 0;
    std::uint32_t previous = 0;  ///< the checksum of the record before
    std::uint64_t store = 0;     ///< the low half of the store's UUID
    log_index commit;
    log_index kept;
    std::uint32_t count = 0;
    std::uint64_t durable_key = 0;  ///< when the record was made

    log_index last() const { return kept + count; }
};

struct record {
    record_head head;
    std::optional<hard_state> state;
    entry_run entries;
    std::uint32_t checksum = 0;
};

struct snapshot_header {
    cluster_id cluster;
    quorate::term term;  ///< in which its writer knew that `base.at` is committed
    log_base base;
};

[[gnu::cold]] inline void write_base(writer& out, log_base const& base) {
    out.number(base.at.term);
    out.number(base.at.index);
    out.u8(static_cast<std::uint8_t>(base.configurations.size()));
    for (auto const& c : base.configurations) {
        out.number(c.at.term);
        out.number(c.at.index);
        out.u32(static_cast<std::uint32_t>(c.payload.size()));
        out.bytes(c.payload.view());
    }
}

[[gnu::cold]] inline log_base read_base(reader& in) {
    log_base base{{in.number<term>(), in.number<log_index>()}, {}};
    for (auto count = in.u8(); count != 0 && in.ok(); --count) {
        log_id const at{in.number<term>(), in.number<log_index>()};
        base.configurations.push_back({at, shared_bytes::copy_of(in.bytes(in.u32()))});
    }
    if (!base.is_lawful() || counter_max < base.at.index.value) in.fail();
    return base;
}

[[gnu::cold]] inline void write_state(writer& out, hard_state const& s) {
    out.text(s.name);
    write_fields(out, s.self, s.cluster.high, s.cluster.low, s.start, s.nonce, s.ballot.term,
                 s.ballot.voted_for, s.joined);
    write_base(out, s.base);
    out.u64(s.first_key);
}

[[gnu::cold]] inline hard_state read_state(reader& in) {
    hard_state s{.name = std::string{in.text()},
                 .self = read_member(in),
                 .cluster = in.uuid<cluster_id>(),
                 .start = in.number<start_number>(),
                 .nonce = in.u64(),
                 .ballot = {in.number<term>(), read_member(in)},
                 .joined = in.number<log_index>(),
                 .base = read_base(in),
                 .first_key = in.u64()};
    bool const is_in_range =
        s.ballot.term <= term_max && std::max(s.start.value, s.joined.value) <= counter_max;
    if (!is_in_range || !s.self || !s.self.store || is_witness(s.self.store)) in.fail();
    return s;
}

/// Returns the record's checksum. `state` may be null.
inline std::uint32_t write_record(writer& out, record_head const& head, hard_state const* state,
                                  entry_runs const& entries) {
    auto const offset =
        begin_frame(out, frame_type::record, head.key, head.previous, head.store, head.commit,
                    head.kept, head.count, head.durable_key, state != nullptr);
    if (state) write_state(out, *state);
    for (auto const& run : entries) out.bytes(run.bytes.view());
    return end_frame(out, offset);
}

inline record_head read_head(reader& in) {
    return {.key = in.u64(),
            .previous = in.u32(),
            .store = in.u64(),
            .commit = in.number<log_index>(),
            .kept = in.number<log_index>(),
            .count = in.u32(),
            .durable_key = in.u64()};
}

[[gnu::cold]] inline failure bad_record(std::uint64_t key, char const* problem) {
    return {errc::store_corrupt,
            codecs::concat({"record ", key, " ", problem,
                            "; empty this node's storage, and replace the member"})};
}

[[gnu::cold]] inline failure unknown_format(errc code, char const* what, std::uint8_t version) {
    return {code, codecs::concat({what, " has format ", version, "; run a newer program here"})};
}

/// Accepts any bytes. Errors: store_corrupt, store_version.
inline failure read_record(std::uint64_t key, bytes_view bytes, record& out) {
    auto const whole = open_frame(bytes, frame_type::record);
    if (!whole) return bad_record(key, "is damaged");
    if (whole->version != format_version)
        return unknown_format(errc::store_version, "a record", whole->version);
    reader in{whole->body};
    auto const& head = out.head = read_head(in);
    auto const has_state = in.u8();
    if (has_state == 1) out.state = read_state(in);
    auto entries = check_run(next(head.kept), head.count, shared_bytes::copy_of(in.rest()));
    bool const is_in_range = head.key != 0 && std::max(head.key, head.kept.value) <= counter_max;
    if (!in.ok() || has_state > 1 || !entries || !is_in_range)
        return bad_record(key, "is malformed");
    if (head.key != key) return bad_record(key, "was stored under another key");
    out.entries = std::move(*entries);
    out.checksum = whole->checksum;
    return {};
}

[[gnu::cold]] inline void write_snapshot_header(writer& out, snapshot_header const& header) {
    auto const offset = begin_frame(out, frame_type::snapshot);
    out.uuid(header.cluster);
    out.number(header.term);
    write_base(out, header.base);
    end_frame(out, offset);
}

/// Accepts any bytes. Errors: store_corrupt, store_version.
[[gnu::cold]] inline failure read_snapshot_header(bytes_view bytes, snapshot_header& out) {
    auto const whole = open_frame(bytes, frame_type::snapshot);
    if (whole && whole->version != format_version)
        return unknown_format(errc::store_version, "the snapshot's header", whole->version);
    reader in{whole ? whole->body : bytes_view{}};
    out = {in.uuid<cluster_id>(), in.number<term>(), read_base(in)};
    auto const at = out.base.at;
    if (in.done() && out.cluster && at.index && at.term <= out.term && out.term <= term_max)
        return {};
    return {errc::store_corrupt,
            "the snapshot's header is damaged; copy the snapshot of another member"};
}

}  // namespace quorate::inline v1::raw

#endif
