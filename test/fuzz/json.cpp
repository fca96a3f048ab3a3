// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// JSON comes from clients. What is read is a value that the codec accepts, and it is written and
// read again as the same value. A refusal is one bounded line.
//
// Input: the text.

#include <cstddef>
#include <cstdint>
#include <fuzz/require.hpp>
#include <quorate/detail/utf8.hpp>
#include <quorate/json.hpp>
#include <string_view>
#include <support/json_samples.hpp>

using namespace quorate;
using fuzz::require;
using test::json::everything;

namespace {

template <class T>
bool check(std::string_view text) {
    T value{};
    if (auto const bad = from_json(text, value)) {
        require(bad.code == errc::request_invalid, "a small text is too large");
        require(!bad.text.empty() && bad.text.size() < 2048, "a refusal is empty or long");
        require(codecs::printable_utf8(bad.text) == bad.text, "a refusal is not one plain line");
        return false;
    }
    auto const bytes = encode_value(value);
    require(decode_value<T>(bytes).has_value(), "the codec refuses a value that was read");
    for (auto const integers : {json_integers::numbers, json_integers::text}) {
        T again{};
        require(!from_json(to_json(value, integers), again), "what was written is refused");
        require(encode_value(again) == bytes, "what was written is read as another value");
    }
    return true;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(std::uint8_t const* data, std::size_t size) {
    std::string_view const text{reinterpret_cast<char const*>(data), size};
    // Changes to the text of a small part leave it valid more often.
    if (check<everything>(text) || check<decltype(everything::steps)>(text) ||
        check<decltype(fuzz::order::tags)>(text))
        fuzz::went_deep();
    return 0;
}
