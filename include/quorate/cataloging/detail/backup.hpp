// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CATALOGING_DETAIL_BACKUP_HPP
#define QUORATE_CATALOGING_DETAIL_BACKUP_HPP

#include <algorithm>
#include <cstdint>
#include <quorate/cataloging/detail/records.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/failure.hpp>
#include <span>
#include <string_view>
#include <vector>

namespace quorate::inline v1::cataloging {

inline constexpr std::string_view backup_magic = "quorate catalog";
inline constexpr std::uint32_t backup_version = 1;

/// `hosts` is the UUID that follows from `host_options::name`.
inline byte_string encode_backup(records const& all, cluster_id hosts) {
    writer out;
    out.bytes(std::as_bytes(std::span{backup_magic}));
    out(backup_version, hosts, all);
    out.u32(codecs::crc32c(0, out.view()));
    return {out.view().begin(), out.view().end()};
}

/// The part of old records that cannot do harm in a new catalog (rule: new-catalogs-survey-first).
/// Since the backup, a group that was being created may have been destroyed, a group may have got
/// more replicas, and a host that was gone may have returned.
inline std::vector<edit> lasting_part(records const& old) {
    std::vector<edit> all{old.replaced.begin(), old.replaced.end()};
    for (auto const& [id, h] : old.hosts)
        if (h.state != host_state::gone) all.emplace_back(edits::host{id, h});
    old.groups.for_each(group_set::all().ranges(), [&](group_range range, group_record const* r) {
        if (r && r->state != group_state::creating)
            all.emplace_back(edits::groups{range, {r->state, r->base, r->replicas}});
    });
    // A live group may still lack its first entry, and no request would create it again.
    for (auto const& [group, entry] : old.first_entries)
        all.emplace_back(edits::first{group, entry});
    return all;
}

/// Gives the edits with which a restored catalog begins. Accepts any bytes.
inline failure decode_backup(bytes_view bytes, cluster_id hosts, std::vector<edit>& out) {
    reader in{bytes};
    if (!std::ranges::equal(in.bytes(backup_magic.size()), std::as_bytes(std::span{backup_magic})))
        return {errc::store_corrupt,
                "this is not a backup of a catalog; give a file from 'quoratectl catalog backup'"};
    failure damaged{errc::store_corrupt,
                    "the catalog's backup is damaged or incomplete; use another one, or rebuild "
                    "the catalog without a backup"};
    if (reader{bytes.last(4)}.u32() != codecs::crc32c(0, bytes.first(bytes.size() - 4)))
        return damaged;
    if (in.u32() != backup_version)
        return {errc::store_version,
                "the catalog's backup has a newer format; run a newer program"};
    if (in.uuid<cluster_id>() != hosts)
        return {errc::store_foreign,
                "the catalog's backup is from hosts of another name; check the file"};
    records old;
    in(old);
    if (!in.ok() || in.remaining() != 4) return damaged;
    out = lasting_part(old);
    return {};
}

}  // namespace quorate::inline v1::cataloging

#endif
