// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/codecs/detail/type_text.hpp>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(codecs_type_text)

using quorate::codecs::type_text;

namespace {

enum class color : std::uint16_t {};
struct order {
    std::int32_t amount = 0;
    std::vector<std::string> notes;
    std::optional<color> paint;
};
struct percent {
    static constexpr std::string_view name = "percent";
    static void encode(quorate::writer&) {}
    static std::optional<percent> decode(quorate::reader&) { return percent{}; }
};

}  // namespace

BOOST_AUTO_TEST_CASE(the_text_shows_the_structure) {
    using choice = std::variant<std::monostate, bool, std::array<char, 3>, percent>;
    using table = std::map<std::uint64_t, std::set<double>>;
    BOOST_TEST(type_text<order>() == "{i32, vector<string>, optional<enum16>}");
    BOOST_TEST(type_text<choice>() == "variant<{}, bool, array<byte, 3>, hook \"percent\">");
    BOOST_TEST(type_text<table>() == "map<u64, set<f64>>");
    BOOST_TEST(type_text<std::chrono::sys_time<std::chrono::milliseconds>>() ==
               "time_point<system_clock, duration<i64, 1/1000 s>>");
}

BOOST_AUTO_TEST_SUITE_END()
