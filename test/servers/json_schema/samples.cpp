// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The side of test/servers/json_schema/check.py that runs the mapping, for the type `everything`.
//
//   json_samples write COUNT   the three schemas; then COUNT values, each in both ways of writing
//   json_samples judge         for each line of the input, "ok" or why it is refused
//   json_samples rewrite       the whole input as it is written again, or why it is refused

#include <cstdint>
#include <iostream>
#include <iterator>
#include <quorate/json.hpp>
#include <string>
#include <string_view>
#include <support/json_samples.hpp>

using namespace quorate;
using test::json::everything;

int main(int argc, char** argv) {
    std::string_view const verb = argc > 1 ? argv[1] : "";
    everything value;
    if (verb == "write" && argc == 3) {
        using enum json_schema_for;
        for (auto const use : {input, output, output_text_integers})
            std::cout << json_schema<everything>(use) << '\n';
        for (std::uint64_t seed = 1; seed <= std::stoull(argv[2]); ++seed) {
            value = test::json::sample(seed);
            std::cout << to_json(value) << '\n' << to_json(value, json_integers::text) << '\n';
        }
    } else if (verb == "judge") {
        for (std::string line; std::getline(std::cin, line);) {
            auto const bad = from_json(line, value);
            std::cout << (bad ? bad.text : "ok") << '\n';
        }
    } else if (verb == "rewrite") {
        auto const bad = from_json(std::string{std::istreambuf_iterator{std::cin}, {}}, value);
        std::cout << (bad ? bad.text : to_json(value)) << '\n';
        return bad ? 1 : 0;
    } else {
        std::cerr << "usage: json_samples write COUNT | judge | rewrite\n";
        return 2;
    }
}
