// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_THREE_SEATS_HPP
#define QUORATE_TEST_SUPPORT_THREE_SEATS_HPP

#include <array>
#include <cstdint>
#include <optional>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/majority.hpp>
#include <span>
#include <string_view>

namespace quorate_test {

/// The builds of one program, which differ only in the code of their rule.
enum class build : std::uint8_t {
    original,   ///< two of three
    rewritten,  ///< the same answers from other code
    edited,     ///< also safe: one of the two has the first seat, unless node 4 has the last
    unsafe,     ///< any one
    stuck,      ///< nothing is a quorum
};

/// A program's own type, which has no value with one member. It is stored like a `majority`, so a
/// node with that type can stand for an earlier release, which records nothing about a rule.
template <build Build>
struct three_seats {
    static constexpr std::string_view name = quorate::majority::name;
    std::array<quorate::node_id, 3> seats{};

    static three_seats of(std::uint64_t a, std::uint64_t b, std::uint64_t c) {
        return {{{{a}, {b}, {c}}}};
    }
    std::span<quorate::node_id const> members() const { return seats; }
    bool is_quorum(quorate::slot_set s) const {
        switch (Build) {
            case build::original: return 2 <= s.size();
            case build::rewritten: return (s.bits() & (s.bits() - 1)) != 0;
            case build::edited: return (s.contains(0) || seats[2].value == 4) && 2 <= s.size();
            case build::unsafe: return !s.empty();
            case build::stuck: break;
        }
        return false;
    }
    friend bool operator==(three_seats const&, three_seats const&) = default;

    void encode(quorate::writer& out) const {
        out.u32(3);
        for (auto const id : seats) out.number(id);
    }
    static std::optional<three_seats> decode(quorate::reader& in) {
        auto const list = quorate::id_list::decode(in);
        if (!list || list->size() != 3) return std::nullopt;
        return three_seats{{list->ids()[0], list->ids()[1], list->ids()[2]}};
    }
};

}  // namespace quorate_test

#endif
