// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_ERA_HPP
#define QUORATE_MEMBERSHIP_DETAIL_ERA_HPP

#include <cstdint>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>

namespace quorate::inline v1::membership {

/// What a configuration says of the entries behind it, besides who decides. An entry belongs to the
/// cluster in which it was written: after the loss of a quorum the survivor applies old entries
/// again, in a cluster with another UUID (rule: entries-keep-their-cluster).
struct era {
    cluster_id cluster;  ///< none in a configuration of protocol version 2
    /// How many alternatives of the machine's command type may be used; 0: the types of all nodes
    /// are the same. No later configuration has a lower one
    /// (rule: levels-never-fall).
    std::uint32_t level = 0;
    friend bool operator==(era const&, era const&) = default;
};

/// The payload of a configuration entry begins with its format. The first one has no era, and is
/// written until the cluster has one.
inline constexpr std::uint8_t plain_format = 2;
inline constexpr std::uint8_t era_format = 3;
/// Like `era_format`, but the era may be empty. It is written while a member is a witness, so that
/// an older program refuses the log (rule: role-is-for-life).
inline constexpr std::uint8_t witness_format = 4;
/// Like `era_format`, with placements after each list of members. It is written while there is a
/// zone or a spare, or the autopilot is paused (rule: zones-need-their-level).
inline constexpr std::uint8_t placement_format = 5;
/// Is added to any of these formats if each half ends with its rule's digest and its sole voter.
inline constexpr std::uint8_t extended_format = 0x40;

/// The format of a configuration entry, without `extended_format`.
inline std::uint8_t read_format(reader& in) {
    return static_cast<std::uint8_t>(in.u8() & ~unsigned{extended_format});
}

constexpr std::uint8_t format_of(era const& e, bool has_witness, bool has_placements) {
    if (has_placements) return placement_format;
    return has_witness ? witness_format : e.level == 0 ? plain_format : era_format;
}
inline void encode(writer& out, era const& e, bool has_witness = false, bool has_placements = false,
                   bool is_extended = false) {
    auto const format = format_of(e, has_witness, has_placements);
    out.u8(is_extended ? static_cast<std::uint8_t>(format | extended_format) : format);
    if (e.level == 0 && !has_witness) return;
    out.uuid(e.level == 0 ? cluster_id{} : e.cluster);
    out.u32(e.level);
}
/// The reader fails at another format.
inline era decode_era(reader& in) {
    era e;
    auto const format = read_format(in);
    if (format == plain_format) return e;
    e.cluster = in.uuid<cluster_id>();
    e.level = in.u32();
    bool const is_set = e.cluster && e.level != 0;
    bool const needs_level = format == era_format || format == placement_format;
    if (format == witness_format ? !is_set && e != era{} : !needs_level || !is_set) in.fail();
    return e;
}
/// That of a configuration entry; none if the bytes begin like no such entry.
inline era era_of(bytes_view configuration) {
    reader in{configuration};
    auto const e = decode_era(in);
    return in.ok() ? e : era{};
}

}  // namespace quorate::inline v1::membership

#endif
