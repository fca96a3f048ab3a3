// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RAW_DETAIL_PACKET_HPP
#define QUORATE_RAW_DETAIL_PACKET_HPP

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/printable.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/message.hpp>
#include <quorate/raw/detail/frame.hpp>
#include <quorate/raw/detail/record.hpp>
#include <quorate/transports/detail/wire.hpp>
#include <span>
#include <string_view>

/// What raw nodes send to each other (doc/contributing/formats/raw_node.md).
namespace quorate::inline v1::raw {

/// Asks which store a node has, or answers that. It binds nobody (rule: bound-by-name).
struct probe {
    member_id from;
    member_id to;             ///< a question has no store here
    start_number start;       ///< the asker's, in both directions
    std::uint64_t round = 0;  ///< likewise
    /// A digest of the members with which the sender bootstraps; 0 if it does not.
    std::uint32_t plan = 0;
    bool excludes = false;  ///< the sender has a configuration without the asker's store
};

/// What replaces a handshake. Every message has it.
struct envelope {
    std::string_view name;       ///< of the cluster
    std::uint32_t policies = 0;  ///< a digest of the names of the quorum and term policies
    cluster_id cluster;          ///< none only in a probe
};

/// A decoded message. It refers to the bytes that it came from.
struct packet {
    raw::envelope envelope;
    std::optional<raw::probe> probe;
    quorate::message message;  ///< unless it is a probe
    bytes_view attachment;     ///< entries or terms, not checked yet
};

inline constexpr std::uint8_t probe_kind = 128;

inline std::size_t begin_packet(writer& out, envelope const& e, std::uint8_t kind) {
    // The first field is the newest version that the sender reads, for upgrades one by one.
    auto const offset = begin_frame(out, frame_type::message, format_version);
    out.text(e.name);
    write_fields(out, e.policies, e.cluster.high, e.cluster.low, kind);
    return offset;
}

[[gnu::cold]] inline void write_packet(writer& out, envelope const& e, probe const& p) {
    auto const offset = begin_packet(out, e, probe_kind);
    write_fields(out, p.from, p.to, p.start, p.round, p.plan, p.excludes);
    end_frame(out, offset);
}

inline void write_packet(writer& out, envelope const& e, message const& m,
                         std::span<entry_run const> entries, bytes_view attachment) {
    auto const offset = begin_packet(out, e, transports::message_kind(m));
    std::array<std::byte, transports::message_size_max> fields{};
    auto const size = transports::encode_message(fields, m);
    out.u32(static_cast<std::uint32_t>(size));
    out.bytes({fields.data(), size});
    for (auto const& run : entries) out.bytes(run.bytes.view());
    out.bytes(attachment);
    end_frame(out, offset);
}

[[gnu::cold]] inline failure bad_packet() {
    return {errc::frame_corrupt,
            "a message is damaged; pass the bytes of one send to one receive, unchanged"};
}

/// Accepts any bytes (rule: impossible-messages-are-dropped). Errors: frame_corrupt, wrong_version.
inline failure read_packet(bytes_view bytes, packet& out) {
    auto const whole = open_frame(bytes, frame_type::message);
    if (!whole) return bad_packet();
    if (whole->version != format_version)
        return unknown_format(errc::wrong_version, "a message", whole->version);
    reader in{whole->body};
    in.u8();
    out.envelope = {in.text(), in.u32(), in.uuid<cluster_id>()};
    if (auto const kind = in.u8(); kind == probe_kind) {
        out.probe = {read_member(in), read_member(in), in.number<start_number>(),
                     in.u64(),        in.u32(),        in.u8() != 0};
        if (!in.done()) return bad_packet();
    } else {
        auto const m = transports::decode_message(kind, in.bytes(in.u32()));
        if (!m || !out.envelope.cluster || m->is_about_forwarding() || m->is_about_chunk())
            return bad_packet();
        out.message = *m;
        out.attachment = in.rest();
    }
    auto const from = out.probe ? out.probe->from : out.message.from;
    return from && from.store && !is_witness(from.store) ? failure{} : bad_packet();
}

[[gnu::cold]] inline failure refusal(errc code, node_id from, std::string_view problem) {
    return {code, codecs::concat({"a message from node ", from.value, " ", problem})};
}

/// Why the node with the envelope `own` must drop this packet; success if it is the receiver.
inline failure check_address(packet const& p, envelope const& own, member_id self) {
    auto const from = p.probe ? p.probe->from.id : p.message.from.id;
    auto const to = p.probe ? p.probe->to : p.message.to;
    if (p.envelope.name != own.name)
        return refusal(errc::wrong_cluster, from,
                       codecs::concat({"is for the cluster \"",
                                       codecs::printable(p.envelope.name.substr(0, 63)),
                                       "\"; check the addresses and the option `cluster`"}));
    if (p.envelope.policies != own.policies)  // (rule: types-agree)
        return refusal(errc::wrong_policies, from,
                       "has another quorum or term policy; use the same types at all members");
    if (to.id != self.id || from == self.id)
        return refusal(errc::node_not_found, from,
                       codecs::concat({"is for node ", to.id.value, "; check the addresses"}));
    if (p.probe) return {};
    if (to.store != self.store)  // (rule: node-is-its-store)
        return refusal(errc::wrong_identity, from,
                       "is for another store with this node's ID; if this node has lost its "
                       "storage, replace the member");
    if (own.cluster && p.envelope.cluster != own.cluster)  // (rule: bound-by-name)
        return refusal(errc::wrong_cluster, from,
                       "is for another cluster with the same name; check the addresses");
    return {};
}

}  // namespace quorate::inline v1::raw

#endif
