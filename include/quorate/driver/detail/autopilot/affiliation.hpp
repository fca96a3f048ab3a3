// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_AUTOPILOT_AFFILIATION_HPP
#define QUORATE_DRIVER_DETAIL_AUTOPILOT_AFFILIATION_HPP

#include <cstdint>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/peer_identity.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <vector>

namespace quorate::inline v1::driver {

/// What a server with an automatic start says in handshakes about where it belongs
/// (doc/contributing/formats/wire.md). All fields are empty for other nodes.
struct affiliation {
    /// Identifies the backup from which its cluster was restored. Without a cluster, the server
    /// itself was restored or recovered, and does not serve yet. Otherwise 0.
    std::uint64_t origin = 0;
    cluster_id sought{};                ///< the cluster that it would join
    std::vector<std::uint32_t> list{};  ///< `list_entry` of each listed server
    node_id unlisted_founder{};         ///< the one unlisted server that it lets found a cluster

    bool lists(std::uint32_t entry) const {
        for (auto const each : list)
            if (each == entry) return true;
        return false;
    }
};

[[gnu::cold]] inline std::uint32_t list_entry(node_id id, std::string const& address) {
    auto const text = codecs::concat({id.value, "=", address});
    return codecs::crc32c(0, std::as_bytes(std::span{text}));
}

inline std::string string_of(bytes_view bytes) {
    return {reinterpret_cast<char const*>(bytes.data()), bytes.size()};
}

[[gnu::cold]] inline std::string encoded(affiliation const& a) {
    writer out;
    out.u64(a.origin);
    out.uuid(a.sought);
    out.u8(static_cast<std::uint8_t>(a.list.size()));
    for (auto const entry : a.list) out.u32(entry);
    out.number(a.unlisted_founder);
    return string_of(out.view());
}

/// Total. Bytes after the known fields are ignored.
[[gnu::cold]] inline affiliation affiliation_of(peer_identity const& peer) {
    reader in{std::as_bytes(std::span{*peer.affiliation})};
    affiliation a{in.u64(), in.uuid<cluster_id>()};
    for (auto count = in.u8(); count != 0 && in.ok(); --count) a.list.push_back(in.u32());
    a.unlisted_founder = in.number<node_id>();
    if (!in.ok()) return {};
    return a;
}

/// Begins the `first_members` of a server that waits with data. A custom transport may drop the
/// affiliation, but no node bootstraps while the lists differ.
inline constexpr char const* restored_prefix = "restored: ";

/// Whether this peer has data from a restore or a recovery, and no cluster yet.
inline bool waits_with_data(peer_identity const& peer) {
    return !peer.cluster && peer.first_members.starts_with(restored_prefix);
}

}  // namespace quorate::inline v1::driver

#endif
