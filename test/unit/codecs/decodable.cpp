// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <limits>
#include <map>
#include <optional>
#include <quorate/codecs/detail/decodable.hpp>
#include <quorate/machines/sessions.hpp>
#include <set>
#include <stdexcept>
#include <string>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(codecs_decodable)

using quorate::codecs::always_decodes;
using quorate::codecs::surely_decodes;

namespace {

enum class any_color : std::uint8_t { red = 1 };
enum class color : std::uint8_t { red = 1 };
bool is_known(color c) { return c == color::red; }

/// It writes every number, but refuses 1 and throws at 2.
struct hooked {
    std::uint8_t number = 0;
    void encode(quorate::writer& out) const { out.u8(number); }
    static std::optional<hooked> decode(quorate::reader& in) {
        auto const number = in.u8();
        if (number == 2) throw std::runtime_error{"bad number"};
        return number == 1 ? std::nullopt : std::optional{hooked{number}};
    }
};
/// It takes all remaining bytes, so it decodes only at the end of a command.
struct greedy {
    void encode(quorate::writer& /*out*/) const {}
    static std::optional<greedy> decode(quorate::reader& in) {
        in.bytes(in.remaining());
        return greedy{};
    }
};

struct plain {
    std::string name;
    std::optional<any_color> shade;
    std::map<std::string, std::vector<double>> series;
};
static_assert(always_decodes<plain>() && always_decodes<std::set<int>>());
static_assert(
    always_decodes<std::set<std::pair<int, std::tuple<std::string, int>>, std::less<>>>());
static_assert(!always_decodes<std::set<std::pair<int, double>>>());
static_assert(always_decodes<std::variant<int, color>, true>());
static_assert(!always_decodes<std::variant<int, hooked>, true>());
static_assert(!always_decodes<color>() && !always_decodes<std::array<hooked, 1>>());

template <class T>
bool decodes(T const& value) {
    return quorate::codecs::decodes_again(value, quorate::encode_value(value));
}

}  // namespace

BOOST_AUTO_TEST_CASE(an_unknown_enumerator_is_found_at_any_depth) {
    struct paint {
        int id;
        std::variant<int, std::vector<std::optional<color>>> layers;
        std::map<int, color> spots;
    };
    using layers = std::vector<std::optional<color>>;
    BOOST_TEST(surely_decodes(paint{1, layers{color::red, std::nullopt}, {{1, color::red}}}));
    BOOST_TEST(!decodes(paint{1, layers{color::red, color{}}, {}}));
    BOOST_TEST(!decodes(paint{1, 0, {{1, color{}}}}));
    BOOST_TEST(!decodes(std::set{color{}}));
}

BOOST_AUTO_TEST_CASE(a_hook_is_asked_only_if_the_value_has_one) {
    using command = std::variant<int, hooked>;
    BOOST_TEST(surely_decodes(command{1}));
    BOOST_TEST(decodes(command{hooked{0}}));
    BOOST_TEST(!decodes(command{hooked{1}}));
    BOOST_TEST(!decodes(command{hooked{2}}));
}

BOOST_AUTO_TEST_CASE(a_valueless_variant_does_not_decode) {
    struct part {
        std::string text;
    };
    struct throwing {
        operator part() const { throw std::runtime_error{"no part"}; }
    };
    std::variant<int, part> v;
    BOOST_TEST(surely_decodes(v));
    BOOST_CHECK_THROW(v.emplace<1>(throwing{}), std::runtime_error);
    BOOST_REQUIRE(v.valueless_by_exception());
    BOOST_TEST(!decodes(v));
}

BOOST_AUTO_TEST_CASE(keys_must_ascend_for_the_decoder) {
    struct directed {
        bool descends = false;
        bool operator()(int a, int b) const { return descends ? b < a : a < b; }
    };
    using by_pointer = std::set<int, bool (*)(int, int)>;
    BOOST_TEST(surely_decodes(std::set<double>{1, 2}));
    BOOST_TEST(decodes(std::set<int, directed>{1, 2}));
    BOOST_TEST(!decodes(std::set<int, directed>{{1, 2}, directed{true}}));
    BOOST_TEST(!decodes(by_pointer{{1, 2}, [](int a, int b) { return a < b; }}));
    BOOST_TEST(!decodes(std::map<std::monostate, std::monostate>{{{}, {}}}));

    // Inserting would drop a NaN, which is neither less nor greater than any key.
    std::set<std::vector<double>> changed{{1}, {2}};
    const_cast<double&>(changed.rbegin()->front()) = std::numeric_limits<double>::quiet_NaN();
    BOOST_TEST(!decodes(changed));
}

BOOST_AUTO_TEST_CASE(a_session_command_is_checked_as_a_whole) {
    using own = std::variant<color, greedy>;
    using command = quorate::machines::session_command<own>;
    using once = quorate::once<own>;
    BOOST_TEST(surely_decodes(command{once{{}, 1, color::red}}));
    BOOST_TEST(surely_decodes(command{quorate::open_session{}}));
    BOOST_TEST(surely_decodes(command{quorate::close_session{}}));
    BOOST_TEST(!decodes(command{color{}}));
    BOOST_TEST(!decodes(command{once{{}, 1, color{}}}));
    BOOST_TEST(decodes(command{greedy{}}));
    BOOST_TEST(!decodes(command{once{{}, 1, greedy{}}}));
    command changed{quorate::close_session{}};
    changed.what = quorate::open_session{};
    BOOST_TEST(!decodes(changed));
}

BOOST_AUTO_TEST_SUITE_END()
