// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_DEFAULTS_STORE_HPP
#define QUORATE_TEST_BENCH_DEFAULTS_STORE_HPP

#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

namespace quorate_bench::defaults {

/// A state machine that is saved field by field. Only `fill` makes its state grow.
struct store {
    struct text {
        std::string data;
    };
    struct bytes {
        std::vector<std::uint8_t> data;
    };
    struct doubles {
        std::vector<double> data;
    };
    struct integers {
        std::vector<int> data;
    };
    struct fill {
        std::uint32_t keys;
        std::uint32_t value_bytes;
    };
    using command = std::variant<text, bytes, doubles, integers, fill>;

    std::uint64_t apply(text const& c) { return elements += c.data.size(); }
    std::uint64_t apply(bytes const& c) { return elements += c.data.size(); }
    std::uint64_t apply(doubles const& c) { return elements += c.data.size(); }
    std::uint64_t apply(integers const& c) { return elements += c.data.size(); }
    std::uint64_t apply(fill const& c) {
        for (std::uint32_t i = 0; i < c.keys; ++i)
            values.emplace_hint(values.end(), "key" + std::to_string(100'000'000 + values.size()),
                                std::string(c.value_bytes, 'v'));
        return values.size();
    }

    std::uint64_t elements = 0;
    std::map<std::string, std::string> values;
};

}  // namespace quorate_bench::defaults

#endif
