// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_RECORDS_HPP
#define QUORATE_HOSTING_DETAIL_RECORDS_HPP

#include <algorithm>
#include <cassert>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/hosting/detail/pending_change.hpp>
#include <quorate/hosting/detail/thread_share.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/small_states.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

/// The records in the entries of a host's log. doc/contributing/formats/host.md describes the
/// format.
namespace quorate::inline v1::hosting::records {

inline constexpr std::uint32_t version = 1;
/// The same records in the log of a witness. A program that knows no witnesses refuses this
/// version, and so cannot take blanks for commands (rule: role-is-for-life).
inline constexpr std::uint32_t witness_version = 2;
/// The label also names the thread. Release d70280c1 refuses it (rule: threads-agree).
inline constexpr std::uint32_t threads_version = 3;

/// The largest command, in bytes, for which an entry of the shared log has room.
inline constexpr std::size_t command_bytes_max = entry_payload_max - (1U << 20U);

enum class kind : std::uint8_t {
    start = 1,
    begin,
    end,
    gone,
    ballot,
    joined,
    cluster,
    entries,
    truncate,
    compact,
    reset,
    state,
    catalog,
    typed_state,  ///< a `state` with snapshot_head::state_types, which earlier releases cannot read
};

/// The host was opened. This is the only record of group 0.
struct start {};
/// An image of the group begins.
struct begin {
    incarnation store;
};
/// The image is complete, and replaces what the group had.
struct end {};
/// The group was dropped.
struct gone {};

// These, `ballot` and `cluster_id` are the staging calls of log_store.hpp.
struct joined {
    log_index at;
};
struct commit {
    std::uint32_t packed = 0;  ///< see `pack_commit`; not 0
    log_index joined;          ///< repeats the group's last `joined`
};
struct entries {
    log_index first;
    std::uint32_t count = 0;
    bytes_view bytes;  ///< not checked yet; valid as long as the input of `decode`
};
struct truncate {
    log_index last;
};
struct compact {
    log_base to;
};
struct reset {
    log_base to;
};
/// The snapshot that the base of the next record, `compact` or `reset`, depends on.
using state = snapshot_stores::small_state;

/// The host obeys the catalog that runs in this group. It replaces any earlier record of its kind.
struct catalog {
    group_id group;        ///< none in a log without this record
    shared_bytes binding;  ///< an encoded `cataloging::binding`
};

struct record {
    group_id group;
    std::variant<start, begin, end, gone, ballot, joined, cluster_id, entries, truncate, compact,
                 reset, state, pending_change, catalog, commit>
        content;
};

inline void put_head(writer& out, group_id group, kind k) {
    out.number(group);
    out.u8(static_cast<std::uint8_t>(k));
}
inline void put_id(writer& out, log_id id) {
    out.number(id.term);
    out.number(id.index);
}
inline void put_base(writer& out, log_base const& base) {
    put_id(out, base.at);
    out.u8(static_cast<std::uint8_t>(base.configurations.size()));
    for (auto const& c : base.configurations) {
        put_id(out, c.at);
        out.u32(static_cast<std::uint32_t>(c.payload.size()));
        out.bytes(c.payload.view());
    }
}

inline void encode(writer& out, group_id group, start) { put_head(out, group, kind::start); }
inline void encode(writer& out, group_id group, begin const& r) {
    put_head(out, group, kind::begin);
    out.uuid(r.store);
}
inline void encode(writer& out, group_id group, end) { put_head(out, group, kind::end); }
inline void encode(writer& out, group_id group, gone) { put_head(out, group, kind::gone); }
inline void encode(writer& out, group_id group, ballot const& r) {
    put_head(out, group, kind::ballot);
    out.number(r.term);
    out.number(r.voted_for.id);
    out.uuid(r.voted_for.store);
}
inline void encode(writer& out, group_id group, joined r) {
    put_head(out, group, kind::joined);
    out.number(r.at);
}
/// Writes a `joined` with an index that no log reaches, and then the true one. Earlier releases
/// keep only the second, so a host can return to them.
inline void encode(writer& out, group_id group, commit r) {
    encode(out, group, joined{{in_repair.value - r.packed}});
    encode(out, group, joined{r.joined});
}
inline void encode(writer& out, group_id group, cluster_id const& r) {
    put_head(out, group, kind::cluster);
    out.uuid(r);
}
/// Writes one `entries` record. Precondition: there is a run, and the runs are consecutive.
inline void encode(writer& out, group_id group, entry_runs const& runs) {
    assert(!runs.empty());
    std::size_t size = 0;
    for (auto const& run : runs) size += run.bytes.size();
    put_head(out, group, kind::entries);
    out.number(runs.front().first);
    out.u32(static_cast<std::uint32_t>(runs.back().last() - runs.front().first + 1));
    out.u32(static_cast<std::uint32_t>(size));
    for (auto const& run : runs) out.bytes(run.bytes.view());
}
inline void encode(writer& out, group_id group, truncate r) {
    put_head(out, group, kind::truncate);
    out.number(r.last);
}
inline void encode(writer& out, group_id group, compact const& r) {
    put_head(out, group, kind::compact);
    put_base(out, r.to);
}
inline void encode(writer& out, group_id group, reset const& r) {
    put_head(out, group, kind::reset);
    put_base(out, r.to);
}
inline void encode(writer& out, group_id group, state r) {
    put_head(out, group, r.head().state_types.empty() ? kind::state : kind::typed_state);
    r.head().encode(out);
    out.u32(static_cast<std::uint32_t>(r.id().digest.bytes));
    snapshot_chunk c;
    for (std::uint32_t n = 0; n < r.id().digest.chunks && !r.read(n, c); ++n) out.bytes(c.bytes);
}
inline void encode(writer& out, group_id group, catalog const& r) {
    put_head(out, group, kind::catalog);
    out.u32(static_cast<std::uint32_t>(r.binding.size()));
    out.bytes(r.binding.view());
}

/// No entry has term 0, so no snapshot has this base.
inline constexpr log_id pending_change_base{{0}, {1}};

/// Writes a `state` that `start` discards. That pair is the stored form of a `pending_change`.
inline void encode(writer& out, group_id group, pending_change const& r) {
    writer payload;
    payload.u8(static_cast<std::uint8_t>(r.what));
    payload.u32(r.list);
    for (auto const& h : r.hosts) {
        payload.number(h.id);
        payload.text(h.address);
    }
    snapshot_head head;
    head.base = {pending_change_base,
                 {{pending_change_base, shared_bytes::copy_of(payload.view())}}};
    put_head(out, group, kind::state);
    head.encode(out);
    out.u32(0);
    encode(out, {}, start{});
}

inline log_id get_id(reader& in) { return {in.number<term>(), in.number<log_index>()}; }
inline log_base get_base(reader& in) {
    log_base base{get_id(in), {}};
    auto const count = in.u8();
    if (2 < count) in.fail();
    for (int i = 0; i < count && in.ok(); ++i)
        base.configurations.push_back({get_id(in), shared_bytes::copy_of(in.bytes(in.u32()))});
    if (!base.is_lawful()) in.fail();
    return base;
}
inline state get_state(reader& in) {
    auto const head = snapshot_head::decode(in);
    snapshot_stores::memory::draft to;
    if (!head || snapshot_stores::memory{}.begin(*head, to)) return in.fail(), state{};
    for (auto rest = in.bytes(in.u32()); in.ok() && !rest.empty();) {
        auto const piece = rest.first(std::min<std::size_t>(rest.size(), head->chunk_bytes));
        if (to.write({to.chunks(), codecs::crc32c(0, piece), piece})) in.fail();
        rest = rest.subspan(piece.size());
    }
    return to.written();
}

/// Reads the `start` that follows the state with this base.
inline pending_change get_pending_change(reader& in, log_base const& base) {
    if (in.number<group_id>() || static_cast<kind>(in.u8()) != kind::start) in.fail();
    reader payload{base.configurations.empty() ? bytes_view{}
                                               : base.configurations.front().payload.view()};
    pending_change r{static_cast<pending_change::kind>(payload.u8()), payload.u32()};
    while (payload.ok() && payload.remaining() != 0 && r.hosts.size() < pending_change::hosts_max)
        r.hosts.push_back({payload.number<node_id>(), std::string{payload.text()}});
    if (!payload.done() || pending_change::kind::destruction < r.what) in.fail();
    return r;
}

/// Reads the content of a `joined`, or the rest of the `commit` that begins like one.
inline void get_joined(reader& in, record& out) {
    auto const at = in.number<log_index>();
    auto const packed = static_cast<std::uint32_t>(in_repair.value - at.value);
    if (packed == 0 || packed != in_repair.value - at.value) {
        out.content = joined{at};
        return;
    }
    if (in.number<group_id>() != out.group || static_cast<kind>(in.u8()) != kind::joined) in.fail();
    out.content = commit{packed, in.number<log_index>()};
}

/// Reads the next record. Total: it fails with store_version for a kind that a newer program may
/// write, and with store_corrupt for anything else that is no record.
inline failure decode(reader& in, record& out) {
    out.group = in.number<group_id>();
    auto const k = static_cast<kind>(in.u8());
    if (kind::typed_state < k)
        return {errc::store_version,
                codecs::concat({"a record has the unknown kind ", static_cast<std::uint8_t>(k)})};
    auto& c = out.content;
    switch (k) {
        case kind::start: c = start{}; break;
        case kind::begin: c = begin{in.uuid<incarnation>()}; break;
        case kind::end: c = end{}; break;
        case kind::gone: c = gone{}; break;
        case kind::ballot:
            c = ballot{in.number<term>(), {in.number<node_id>(), in.uuid<incarnation>()}};
            break;
        case kind::joined: get_joined(in, out); break;
        case kind::cluster: c = in.uuid<cluster_id>(); break;
        case kind::entries:
            c = entries{in.number<log_index>(), in.u32(), in.bytes(in.u32())};
            break;
        case kind::truncate: c = truncate{in.number<log_index>()}; break;
        case kind::compact: c = compact{get_base(in)}; break;
        case kind::reset: c = reset{get_base(in)}; break;
        case kind::state:
        case kind::typed_state: c = get_state(in); break;
        case kind::catalog:
            c = catalog{out.group, shared_bytes::copy_of(in.bytes(in.u32()))};
            break;
        default: in.fail();
    }
    if (auto const* const s = std::get_if<state>(&c); s && in.ok()) {
        if (s->head().state_types.empty() != (k == kind::state)) in.fail();
        else if (k == kind::state && s->id().at == pending_change_base)
            c = get_pending_change(in, s->head().base);
    }
    if (!in.ok() || (k == kind::start) == static_cast<bool>(out.group))
        return {errc::store_corrupt, "a record is malformed"};
    return {};
}

inline constexpr std::string_view label_magic = "\xFFquorate host";

/// The *label* of a host's log: the payload of its only configuration, which no node can decode.
inline shared_bytes encode_label(node_id host, bool is_witness = false, thread_share thread = {}) {
    writer out;
    out.bytes(std::as_bytes(std::span{label_magic}));
    if (thread.count == 1) out.u32(is_witness ? witness_version : version);
    else out.u32(threads_version);
    out.number(host);
    if (thread.count != 1) {
        out.u32(thread.count);
        out.u32(thread.index);
    }
    return shared_bytes::copy_of(out.view());
}
/// Gives the id of the host, or store_corrupt or store_version. Total.
inline std::pair<node_id, failure> decode_label(bytes_view payload,
                                                thread_share* thread = nullptr) {
    reader in{payload};
    for (char const c : label_magic)
        if (in.u8() != static_cast<std::uint8_t>(c)) in.fail();
    auto const found = in.u32();
    if (in.ok() && (found < version || threads_version < found))
        return {{},
                {errc::store_version, codecs::concat({"the records have version ", found,
                                                      ", but this program reads versions ", version,
                                                      " to ", threads_version})}};
    auto const host = in.number<node_id>();
    thread_share stored;
    if (found == threads_version) {
        stored.count = in.u32();
        stored.index = in.u32();
    }
    if (thread) *thread = stored;
    if (!in.done() || stored.count <= stored.index)
        return {{}, {errc::store_corrupt, "the log's first record is malformed"}};
    return {host, {}};
}

}  // namespace quorate::inline v1::hosting::records

#endif
