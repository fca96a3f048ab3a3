// error: state_machine: load\(reader&, std::uint32_t\) needs a static .* snapshot_version
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <cstdint>
#include <quorate/state_machine.hpp>

struct counter {
    using command = std::int64_t;
    using result = std::int64_t;
    result apply(command delta) { return value += delta; }
    void save(quorate::writer&) const {}
    void load(quorate::reader&) {}
    void load(quorate::reader&, std::uint32_t) {}
    std::int64_t value = 0;
};
static_assert(quorate::check_state_machine<counter>());
