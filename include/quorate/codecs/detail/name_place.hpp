// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_DETAIL_NAME_PLACE_HPP
#define QUORATE_CODECS_DETAIL_NAME_PLACE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/reader.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::codecs {

/// Where a name is, among the parts of its struct, variant or enum.
struct name_place {
    /// A hash of the name, of the part's structure and of its parent's place.
    std::uint32_t key = 0;
    std::uint8_t position = 0;
    std::string path{};  ///< for messages; it may be empty

    /// Ignores the path.
    friend bool operator==(name_place const& a, name_place const& b) {
        return a.key == b.key && a.position == b.position;
    }
};

/// The size of one place in a handshake.
inline constexpr std::size_t name_place_bytes = 5;

/// The inverse of `type_names::encoded`. Total.
[[gnu::cold]] inline std::vector<name_place> decode_places(std::string_view bytes) {
    std::vector<name_place> out;
    for (reader in{std::as_bytes(std::span{bytes})}; name_place_bytes <= in.remaining();)
        out.push_back({in.u32(), in.u8()});
    return out;
}

/// One of `own` that `other` has at another position; null if there is none. A name that only one
/// side has was changed or added, which moves no bytes.
[[gnu::cold]] inline name_place const* find_moved(std::span<name_place const> own,
                                                  std::span<name_place const> other) {
    auto const has = [](std::span<name_place const> all, name_place const& one) {
        return std::find(all.begin(), all.end(), one) != all.end();
    };
    for (auto const& mine : own) {
        if (has(other, mine)) continue;
        for (auto const& theirs : other)
            if (theirs.key == mine.key && !has(own, theirs)) return &mine;
    }
    return nullptr;
}

}  // namespace quorate::inline v1::codecs

#endif
