// error: markers or with_time; wrap quorate::adapted
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/with_time.hpp>
#include <variant>

struct machine {
    using command = std::variant<int, quorate::with_time>;
    void apply(int);
};
struct wrapper {
    using wrapped = machine;
    using command = machine::command;
    static constexpr std::uint32_t level_bit = 1U << 10U;
    static constexpr std::uint32_t version_bit = 1U << 31U;
};
using inner = quorate::driver::innermost<wrapper>::type;
