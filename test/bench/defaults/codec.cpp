// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Encodes and decodes SIZE numbers, and copies them, for defaults.py.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <quorate/codec.hpp>
#include <string>
#include <vector>
#include "../measure.hpp"

namespace quorate_bench::defaults::codec {

/// Keeps the compiler from dropping the work that has made these bytes.
void keep(void const* bytes) { asm volatile("" : : "r"(bytes) : "memory"); }

/// Prints the best of seven times of each step. All steps allocate their result.
template <class Element>
void measure(char const* name, Element const& element, std::size_t count) {
    using vector = std::vector<Element>;
    vector const values(count, element);
    auto const encoded = quorate::encode_value(values);
    check(quorate::decode_value<vector>(encoded) == values, "the decoded values differ");
    struct step {
        char const* name;
        std::function<void()> run;
        double best = 1e9;
    };
    std::array steps{
        step{"copy", [&] { keep(vector{values}.data()); }},
        step{"encode",
             [&] {
                 quorate::writer out;
                 quorate::encode_value(out, values);
                 keep(out.view().data());
             }},
        step{"decode", [&] { keep(quorate::decode_value<vector>(encoded).value().data()); }}};
    auto const repeats = 1 + (1U << 22U) / encoded.size();
    for (int round = 0; round < 7; ++round)
        for (auto& s : steps)
            s.best = std::min(s.best, seconds([&] {
                                  for (std::size_t i = 0; i < repeats; ++i) s.run();
                              }));
    for (auto const& s : steps)
        std::printf("%s_%s %.9g\n", s.name, name, s.best / static_cast<double>(repeats));
}

}  // namespace quorate_bench::defaults::codec

int main(int argc, char** argv) {
    using quorate_bench::defaults::codec::measure;
    quorate_bench::check(argc == 2, "the argument is: SIZE");
    auto const size = std::stoul(argv[1]);
    measure("integers", 123'456, size);
    measure("doubles", 0.25, size);
    measure("arrays", std::array<std::uint8_t, 32>{1, 2, 3}, size / 4);
}
