// error: sessions: the wrapped machine must not use bits 8 and 9 of the level
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate/machines/sessions.hpp>

struct counter {
    using command = int;
    using result = int;
    result apply(command);
    void save(quorate::writer&) const;
    void load(quorate::reader&);
};
struct wrapper : counter {
    using wrapped = counter;
    static constexpr std::uint32_t level_bit = 1U << 9U;
    static constexpr std::uint32_t version_bit = 1U << 29U;
    static std::uint32_t level_of(quorate::bytes_view);
};
static_assert(sizeof(quorate::sessions<wrapper>) != 0);
