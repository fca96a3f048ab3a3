// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_LARGE_STORE_TABLE_HPP
#define QUORATE_EXAMPLE_LARGE_STORE_TABLE_HPP

#include <cstdint>
#include <optional>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <variant>

namespace large_store {

/// What a client needs to know of a group's state machine.
struct table {
    struct put {
        std::string key;
        std::string value;
    };
    struct erase {
        std::string key;
    };
    struct get {
        std::string key;
    };
    using command = std::variant<put, erase>;
    using query = std::variant<get>;

    void apply(put const&);
    void apply(erase const&);
    std::optional<std::string> answer(get const&) const;
};

/// Stored keys depend on this number and on the hash below, so neither may ever change.
inline constexpr std::uint64_t groups = 64;

/// The 64-bit FNV-1a hash, with its upper half folded into the lower. Unlike `std::hash`, it is the
/// same in every program.
inline quorate::group_id group_of(std::string_view key) {
    std::uint64_t hash = 0xCBF2'9CE4'8422'2325;
    for (char const c : key) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100'0000'01B3;
    return {1 + (hash ^ (hash >> 32U)) % groups};
}

}  // namespace large_store

#endif
