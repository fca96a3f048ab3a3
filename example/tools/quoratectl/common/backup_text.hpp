// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_BACKUP_TEXT_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_BACKUP_TEXT_HPP

#include <array>
#include <cstdint>
#include <ctime>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quoratectl {

/// Such as "2026-12-21 18:30:00 UTC".
inline std::string utc_text(std::uint64_t unix_seconds) {
    auto const time = static_cast<std::time_t>(unix_seconds);
    std::tm parts{};
    std::array<char, 64> text{};
    if (!::gmtime_r(&time, &parts)) return "an impossible time";
    return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M:%S UTC", &parts)};
}

/// What a backup is of, in a line.
inline std::string backup_text(quorate::snapshot_head const& head, quorate::snapshot_id const& id) {
    return std::to_string(id.digest.bytes) + " bytes of state, as of entry " +
           std::to_string(id.at.index.value) + " of cluster " + quorate::to_text(head.cluster) +
           ", taken " + utc_text(head.taken_at) + ", digest " + std::to_string(id.digest.checksum);
}

}  // namespace quoratectl

#endif
