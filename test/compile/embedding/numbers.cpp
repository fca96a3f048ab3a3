// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What depends on exact arithmetic, on the processor or on the sign of `char`.
#include <cstdio>
#include <cstdlib>
#include <quorate/analysis/deployment.hpp>
#include <quorate/analysis/detail/double_double.hpp>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <quorate/quorums/weighted.hpp>
#include <span>
#include <string>

int main() {
    using namespace quorate;
    int failed = 0;
    auto const expect = [&](bool holds, char const* what) {
        if (!holds) std::printf("wrong: %s\n", what);
        failed += holds ? 0 : 1;
    };
    // The compiler does not know these numbers.
    auto const read = [](char const* text) { return std::strtod(text, nullptr); };

    analysis::double_double const one = read("1");
    analysis::double_double const tiny = read("0x1p-80");
    analysis::double_double const above_one = read("0x1.00000001p0");
    expect(static_cast<double>(one + tiny - one) == 0x1p-80, "a sum keeps its rounding error");
    expect(static_cast<double>(above_one * above_one - read("0x1.00000002p0")) == 0x1p-64,
           "a product keeps its rounding error");
    expect(!analysis::is_within(read("nan"), 0, 1), "NaN is refused");
    expect(!analysis::is_within(read("inf"), 0, 1), "infinity is refused");

    std::string const text(1000, '\xE9');
    auto const bytes = std::as_bytes(std::span{text});
    expect(codecs::crc32c(0, bytes) == ~codecs::crc32c_portable(~0U, bytes), "the checksum");
    expect(threshold_tree::of("\xEF\xBB\xBF 1 of (a)").members().size() == 1, "a byte order mark");
    static_assert(weighted::of({{1, 3}, {2, 1}}).total() == 4);
    return failed == 0 ? 0 : 1;
}
