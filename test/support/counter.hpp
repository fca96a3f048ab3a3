// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_COUNTER_HPP
#define QUORATE_TEST_SUPPORT_COUNTER_HPP

#include <cstdint>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>

namespace quorate_test {

/// A state machine without a mistake, for programs in test/compile/must_not_compile that make
/// another one.
struct counter {
    using command = std::int64_t;
    using result = std::int64_t;
    result apply(command delta) { return value += delta; }
    void save(quorate::writer&) const {}
    void load(quorate::reader&) {}
    std::int64_t value = 0;
};

}  // namespace quorate_test

#endif
