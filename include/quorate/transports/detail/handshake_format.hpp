// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_HANDSHAKE_FORMAT_HPP
#define QUORATE_TRANSPORTS_DETAIL_HANDSHAKE_FORMAT_HPP

#include <algorithm>
#include <boost/endian/conversion.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/detail/name_place.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/quorum_kind.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/transport.hpp>
#include <quorate/transports/detail/frame.hpp>
#include <quorate/transports/detail/lane.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The bytes of a handshake (doc/contributing/formats/wire.md). Their outer form never changes, so
/// that programs of different versions can still tell each other why they refuse. handshake.hpp
/// says how a handshake is judged.
namespace quorate::inline v1::transports {

/// "quorate", then the version of this outer form.
inline constexpr std::uint64_t handshake_magic = 0x01'65'74'61'72'6F'75'71;
/// With this byte begins what speaks TLS, and a handshake of ours with a 'q'.
inline constexpr std::byte tls_begins{22};
/// Magic u64, crc32c u32 of the rest, length u32.
inline constexpr std::size_t handshake_header_size = 16;
/// In bytes. A longer payload is refused before memory is taken for it.
inline constexpr std::size_t handshake_payload_max = 4096;
/// Longer texts and lists are cut when they are written, and refused when they are read.
inline constexpr std::size_t terms_size_max = 63;
inline constexpr std::size_t quorum_kinds_max = 2;
inline constexpr std::size_t peer_address_size_max = 255;
inline constexpr std::size_t refusal_size_max = 1024;
inline constexpr std::size_t first_members_size_max = 1023;
inline constexpr std::size_t cluster_name_size_max = 127;
inline constexpr std::size_t affiliation_size_max = 512;
/// A longer rule is left out.
inline constexpr std::size_t rule_size_max = 1024;
/// A hello with a rule announces this as its newest version. Its connection still has the frames of
/// `protocol_version`.
inline constexpr std::uint32_t rule_version = 7;

struct version_range {
    std::uint32_t least = protocol_version;
    std::uint32_t most = protocol_version;
    friend bool operator==(version_range const&, version_range const&) = default;
};
/// The newest version that this program and another one know. Precondition: there is one.
constexpr std::uint16_t common_version(version_range const& other) {
    return static_cast<std::uint16_t>(std::min<std::uint32_t>(other.most, protocol_version));
}

/// What each side says about itself. The dialler also says which node it wants to reach.
struct hello {
    version_range versions;
    std::uint64_t group = 0;
    node_id expected;  ///< the node that the dialler wants to reach; none in an answer
    local_identity sender;
    /// The dialler only wants to know who answers. No connection comes of it.
    bool only_asks = false;
    lane carries = lane::messages;  ///< what the dialler will send
};

/// The answer to a hello: either refused, or the other side's own hello.
struct hello_reply {
    failure refusal;
    hello identity;
};

enum class handshake_kind : std::uint8_t {
    hello = 1,
    accepted = 2,
    refused = 3,
    question = 4,
    hello_for_snapshots = 5,
};

[[gnu::cold]] inline void write_hello(writer& out, hello const& h) {
    bool const has_rule = !h.sender.rule.empty() && h.sender.rule.size() <= rule_size_max;
    out.u32(h.versions.least);
    out.u32(has_rule ? std::max(h.versions.most, rule_version) : h.versions.most);
    out.u64(h.group);
    out.number(h.expected);
    out.number(h.sender.self.id);
    out.uuid(h.sender.self.store);
    out.number(h.sender.start);
    out.uuid(h.sender.cluster);
    out.u64(h.sender.fingerprint);
    out.text(std::string_view{h.sender.address}.substr(0, peer_address_size_max));
    out.text(std::string_view{h.sender.terms}.substr(0, terms_size_max));
    out.text(std::string_view{h.sender.quorum}.substr(0, quorums::quorum_name_size_max));
    auto const kinds = std::min(h.sender.quorum_kinds.size(), quorum_kinds_max);
    out.u32(static_cast<std::uint32_t>(kinds));
    for (std::size_t i = 0; i < kinds; ++i)
        out.text(
            std::string_view{h.sender.quorum_kinds[i]}.substr(0, quorums::quorum_name_size_max));
    out.number(h.sender.configuration.term);
    out.number(h.sender.configuration.index);
    out.text(std::string_view{h.sender.first_members}.substr(0, first_members_size_max));
    out.u32(h.sender.level);
    for (known_types const& known : {h.sender.commands, h.sender.results}) {
        out.u32(known.level);
        out.u64(known.fingerprint);
    }
    out.text(std::string_view{h.sender.announced.client}.substr(0, announced_addresses::size_max));
    out.text(std::string_view{h.sender.announced.admin}.substr(0, announced_addresses::size_max));
    std::string_view const version = h.sender.announced.version;
    out.text(version.substr(0, announced_addresses::version_size_max));
    auto const& a = h.sender.announced;
    out.text(std::string_view{a.zone}.substr(0, announced_addresses::zone_size_max));
    out.u8(a.autopilot ? 1 : 0);
    out.number(a.leader);
    out.text(std::string_view{a.leader_address}.substr(0, peer_address_size_max));
    constexpr auto unit = codecs::name_place_bytes;
    auto const name = std::string_view{h.sender.cluster_name}.substr(0, cluster_name_size_max);
    auto const affiliation = std::string_view{h.sender.affiliation}.substr(0, affiliation_size_max);
    bool const sends_rule =
        has_rule && out.size() + 16 + name.size() + affiliation.size() + h.sender.rule.size() <=
                        handshake_payload_max;
    auto const rest =
        name.size() + affiliation.size() + (sends_rule ? 4 + h.sender.rule.size() : 0);
    auto const used = out.size() + 4 + (rest == 0 ? 0 : 8 + rest);
    auto const room = handshake_payload_max - std::min(handshake_payload_max, used);
    out.text(std::string_view{h.sender.names}.substr(0, room / unit * unit));
    if (rest == 0) return;
    out.text(name);
    out.text(affiliation);
    if (sends_rule) out.text(h.sender.rule);
}

inline std::string read_text(reader& in, std::size_t size_max) {
    auto const text = in.text();
    if (text.size() > size_max) in.fail();
    return std::string{in.ok() ? text : std::string_view{}};
}

/// Leaves `in` as it is unless a cluster's name or an affiliation follows.
inline void read_belonging(reader& in, local_identity& sender, bool may_have_rule) {
    reader rest = in;
    auto name = read_text(rest, cluster_name_size_max);
    auto affiliation = read_text(rest, affiliation_size_max);
    if (reader last = rest; may_have_rule) sender.rule = read_text(last, rule_size_max);
    if (!rest.ok() || (name.empty() && affiliation.empty())) return;
    sender.cluster_name = std::move(name);
    sender.affiliation = std::move(affiliation);
    in = rest;
}

[[gnu::cold]] inline hello read_hello(reader& in) {
    hello h;
    h.versions.least = in.u32();
    h.versions.most = in.u32();
    h.group = in.u64();
    h.expected = in.number<node_id>();
    h.sender.self.id = in.number<node_id>();
    h.sender.self.store = in.uuid<incarnation>();
    h.sender.start = in.number<start_number>();
    h.sender.cluster = in.uuid<cluster_id>();
    h.sender.fingerprint = in.u64();
    h.sender.address = read_text(in, peer_address_size_max);
    h.sender.terms = read_text(in, terms_size_max);
    h.sender.quorum = read_text(in, quorums::quorum_name_size_max);
    auto const kinds = in.u32();
    if (kinds > quorum_kinds_max) in.fail();
    for (std::uint32_t i = 0; i < kinds && in.ok(); ++i)
        h.sender.quorum_kinds.push_back(read_text(in, quorums::quorum_name_size_max));
    h.sender.configuration.term = in.number<term>();
    h.sender.configuration.index = in.number<log_index>();
    h.sender.first_members = read_text(in, first_members_size_max);
    if (h.versions.least > h.versions.most || !h.sender.self) in.fail();
    // Every version begins with these fields, which is enough for `judge` to name the remedy.
    if (h.versions.most < protocol_version) return h;
    h.sender.level = in.u32();
    for (known_types* known : {&h.sender.commands, &h.sender.results}) {
        known->level = in.u32();
        known->fingerprint = in.u64();
    }
    auto& a = h.sender.announced;
    a.client = read_text(in, announced_addresses::size_max);
    a.admin = read_text(in, announced_addresses::size_max);
    a.version = read_text(in, announced_addresses::version_size_max);
    a.zone = read_text(in, announced_addresses::zone_size_max);
    auto const autopilot = in.u8();
    if (autopilot > 1) in.fail();
    a.autopilot = autopilot == 1;
    a.leader = in.number<node_id>();
    a.leader_address = read_text(in, peer_address_size_max);
    h.sender.names = read_text(in, handshake_payload_max);
    if (h.sender.names.size() % codecs::name_place_bytes != 0) in.fail();
    read_belonging(in, h.sender, rule_version <= h.versions.most);
    // A later version may say more behind this. An older one can accept or refuse without knowing
    // what that is.
    if (h.versions.most <= protocol_version && in.remaining() != 0) in.fail();
    return h;
}

inline std::vector<std::byte> seal_handshake(writer const& payload) {
    writer body;
    body.u32(static_cast<std::uint32_t>(payload.size()));
    body.bytes(payload.view());
    writer out;
    out.u64(handshake_magic);
    out.u32(codecs::crc32c(0, body.view()));
    out.bytes(body.view());
    return {out.view().begin(), out.view().end()};
}

inline std::vector<std::byte> encode(hello const& h) {
    writer out;
    auto kind = h.only_asks ? handshake_kind::question : handshake_kind::hello;
    if (h.carries == lane::snapshots) kind = handshake_kind::hello_for_snapshots;
    out.u8(static_cast<std::uint8_t>(kind));
    write_hello(out, h);
    return seal_handshake(out);
}

inline std::vector<std::byte> encode(hello_reply const& r) {
    writer out;
    out.u8(
        static_cast<std::uint8_t>(r.refusal ? handshake_kind::refused : handshake_kind::accepted));
    if (r.refusal) {
        out.u8(static_cast<std::uint8_t>(r.refusal.code));
        out.text(std::string_view{r.refusal.text}.substr(0, refusal_size_max));
    } else {
        write_hello(out, r.identity);
    }
    return seal_handshake(out);
}

/// How many bytes follow this header, and ok; or 0, and what is wrong with it.
inline std::pair<std::size_t, errc> handshake_size(bytes_view header) {
    reader in{header};
    auto const magic = in.u64();
    in.u32();
    auto const size = in.u32();
    if (!in.done() || magic != handshake_magic) return {0, errc::frame_corrupt};
    if (size > handshake_payload_max) return {0, errc::frame_too_large};
    return {size, errc::ok};
}

/// The payload of a whole handshake message. Total: nothing if length or checksum are wrong.
inline std::optional<bytes_view> open_handshake(bytes_view whole) {
    if (whole.size() < handshake_header_size) return std::nullopt;
    auto const [size, code] = handshake_size(whole.first(handshake_header_size));
    if (code != errc::ok || whole.size() != handshake_header_size + size) return std::nullopt;
    auto const crc =
        boost::endian::load_little_u32(reinterpret_cast<unsigned char const*>(whole.data()) + 8);
    if (codecs::crc32c(0, whole.subspan(12)) != crc) return std::nullopt;
    return whole.subspan(handshake_header_size);
}

/// Total: nothing unless these bytes are a whole hello.
inline std::optional<hello> decode_hello(bytes_view whole) {
    auto const payload = open_handshake(whole);
    if (!payload) return std::nullopt;
    reader in{*payload};
    auto const kind = static_cast<handshake_kind>(in.u8());
    bool const for_snapshots = kind == handshake_kind::hello_for_snapshots;
    if (kind != handshake_kind::hello && kind != handshake_kind::question && !for_snapshots)
        return std::nullopt;
    auto h = read_hello(in);
    h.only_asks = kind == handshake_kind::question;
    if (for_snapshots) h.carries = lane::snapshots;
    return in.ok() ? std::optional{std::move(h)} : std::nullopt;
}

/// Total: nothing unless these bytes are a whole answer. A code that this version does not know
/// reads as `frame_corrupt`; the text still says what it was.
[[gnu::cold]] inline std::optional<hello_reply> decode_hello_reply(bytes_view whole) {
    auto const payload = open_handshake(whole);
    if (!payload) return std::nullopt;
    reader in{*payload};
    hello_reply r;
    auto const kind = in.u8();
    if (kind == static_cast<std::uint8_t>(handshake_kind::refused)) {
        auto const code = in.u8();
        bool const known = code != 0 && code <= static_cast<std::uint8_t>(wire::newest_error);
        r.refusal.code = known ? static_cast<errc>(code) : errc::frame_corrupt;
        r.refusal.text = read_text(in, refusal_size_max);
        if (in.remaining() != 0) in.fail();
    } else if (kind == static_cast<std::uint8_t>(handshake_kind::accepted)) {
        r.identity = read_hello(in);
    } else {
        in.fail();
    }
    return in.ok() ? std::optional{std::move(r)} : std::nullopt;
}

}  // namespace quorate::inline v1::transports

#endif
