// error: level_at_first must be static constexpr
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate/driver/detail/machine/machine_traits.hpp>

struct counter {
    using command = int;
    void apply(command) {}
    std::uint32_t level_at_first = 1;
};
auto const level = quorate::driver::level_at_first<counter>();
