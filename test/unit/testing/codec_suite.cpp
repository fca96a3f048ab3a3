// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <new>
#include <optional>
#include <programs/kv/store.hpp>
#include <quorate/sim/detail/registers.hpp>
#include <quorate/testing/codec_suite.hpp>
#include <stdexcept>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>
#include "findings.hpp"

BOOST_AUTO_TEST_SUITE(testing_codec_suite)

using namespace quorate;
using quorate::testing::codec_suite;

namespace {

enum class wrong {
    nothing,
    forgets,        // a field does not come back
    leaves_out,     // a field is not even written
    moody,          // bytes that differ from time to time
    optional_tail,  // reads what is left, if anything
    eats_the_rest,  // whatever is behind
    throws,
    believes_lengths,
    shrinks,  // gives values that come back as others
    cannot_read_back,
    wants_the_end,
    depends_on_offset,
    needs_one_piece,
    points_into_input,
};

std::uint64_t taken = 0;

/// A text and a number from 0 to 99, with one thing wrong at a time.
struct flawed {
    // If this were a template parameter, the suite would be compiled ten times.
    static inline wrong what = wrong::nothing;
    std::string text;
    std::uint8_t number = 0;
    std::byte const* input = nullptr;

    void encode(writer& out) const {
        static std::uint8_t mood = 0;
        bool const is_shifted = what == wrong::depends_on_offset && 1 < out.size();
        out.text(is_shifted ? text + " " : text);
        if (input) return out.bytes({input, 1});
        if (what == wrong::moody) out.u8(static_cast<std::uint8_t>(++mood % 100));
        else out.u8(what == wrong::leaves_out ? std::uint8_t{} : number);
    }
    static std::optional<flawed> decode(reader& in) {
        flawed f;
        auto const size = in.u32();
        if (what == wrong::believes_lengths) taken += size;
        if (what == wrong::throws && size > in.remaining()) throw std::length_error{"too long"};
        if (what == wrong::needs_one_piece && in.rest().size() < size) return std::nullopt;
        auto const part = in.bytes(size);
        f.text.assign(reinterpret_cast<char const*>(part.data()), part.size());
        if (what == wrong::optional_tail && in.ok() && in.remaining() == 0) return f;
        if (what == wrong::points_into_input && !in.rest().empty()) f.input = in.rest().data();
        f.number = in.u8();
        if (what == wrong::wants_the_end && !in.done()) return std::nullopt;
        if (what == wrong::eats_the_rest) static_cast<void>(in.bytes(in.remaining()));
        if (what == wrong::forgets) f.number = 0;
        if (what == wrong::cannot_read_back && f.number == 7) return std::nullopt;
        if (what == wrong::shrinks && f.number > 99)
            return flawed{f.text, static_cast<std::uint8_t>(f.number - 1)};
        return f.number > 99 ? std::nullopt : std::optional{f};
    }
    bool operator==(flawed const& o) const { return text == o.text && number == o.number; }
};

std::vector<std::string> findings_of(wrong what) {
    flawed::what = what;
    std::vector<flawed> const values{{"", 0}, {"a few letters", 7}, {std::string(300, 'x'), 99}};
    return codec_suite(values, {}, [] { return taken; });
}
bool finds(wrong what, char const* expected) {
    auto const all = findings_of(what);
    for (auto const& f : all) BOOST_TEST_MESSAGE(f);
    return expected ? std::ranges::find(all, expected) != all.end() : all.empty();
}

struct everything {
    node_id who;
    incarnation store;
    std::vector<std::pair<std::string, std::int16_t>> lines;
    std::optional<double> price;
    std::variant<std::monostate, std::string, bool> then;
    std::map<std::string, std::vector<bool>> tags;
    std::tuple<bool, std::int64_t, float> rest;
    bool operator==(everything const&) const = default;
};

}  // namespace

BOOST_AUTO_TEST_CASE(what_the_library_encodes_passes) {
    std::vector<everything> const values{
        {},
        {{3},
         {7, 8},
         {{"nut", 2}, {"", -1}},
         1.5,
         "text",
         {{"a", {true, false}}, {"b", {}}},
         {true, -9, 0.25F}},
        {{1}, {0, 1}, {}, {}, true, {}, {false, std::numeric_limits<std::int64_t>::min(), 0}}};
    for (auto const& finding : codec_suite(values)) BOOST_ERROR(finding);
    std::vector<sim::registers::command> const registers{{}, {3, 7, 9, "filler"}};
    for (auto const& finding : codec_suite(registers)) BOOST_ERROR(finding);
    std::vector<kv::store::command> const commands{
        kv::set_value{"key", "value", kv::set_if::missing, true}, kv::delete_keys{{"a", "b", ""}},
        kv::add_number{"n", -1}, kv::append_text{"key", "tail"}};
    for (auto const& finding : codec_suite(commands)) BOOST_ERROR(finding);
    std::vector<kv::result> const results{{}, {kv::result_kind::integer, 5, "t"}};
    for (auto const& finding : codec_suite(results)) BOOST_ERROR(finding);
    for (auto const& finding : codec_suite(std::vector<std::int64_t>{0, -1, 5}))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(no_values_are_no_pass) {
    auto const findings = codec_suite<flawed>({});
    BOOST_TEST(findings == std::vector<std::string>{"values: pass at least one sample value"});
}

BOOST_AUTO_TEST_CASE(each_flaw_is_found_and_named) {
    BOOST_TEST(finds(wrong::nothing, nullptr));
    BOOST_TEST(
        finds(wrong::forgets, "round trip: the decoded value must encode to the same bytes"));
    BOOST_TEST(finds(wrong::leaves_out, "round trip: the decoded value must equal the original"));
    BOOST_TEST(finds(wrong::moody, "encode: equal values must give equal bytes"));
    BOOST_TEST(finds(wrong::optional_tail, "decode: must reject a truncated value"));
    BOOST_TEST(finds(wrong::eats_the_rest, "decode: must reject extra bytes after a value"));
    BOOST_TEST(finds(wrong::throws, "decode: must reject invalid bytes without throwing"));
    BOOST_TEST(finds(wrong::believes_lengths,
                     "decode: must not allocate more memory than the input's size justifies"));
    BOOST_TEST(
        finds(wrong::shrinks, "decode: every value that it returns must survive a round trip"));
    BOOST_TEST(
        finds(wrong::cannot_read_back, "decode: must accept and consume all that encode wrote"));
    quorate_test::expect_finding(findings_of(wrong::wants_the_end), "between other values");
    quorate_test::expect_finding(findings_of(wrong::depends_on_offset), "between other values");
    quorate_test::expect_finding(findings_of(wrong::needs_one_piece), "in pieces");
    quorate_test::expect_finding(findings_of(wrong::points_into_input), "must not point into");
}

BOOST_AUTO_TEST_SUITE_END()
