// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/decodable.hpp>
#include <quorate/codecs/detail/field_filter.hpp>
#include <quorate/since.hpp>
#include <quorate/testing/codec_suite.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(codecs_field_filter)

using quorate::decode_value;
using quorate::encode_value;
using bytes = std::vector<std::byte>;

namespace {

struct first {
    std::string name;
};
struct second {
    quorate::since<2, std::uint32_t> count{};
    std::string name;
};
struct third {
    quorate::since<2, std::uint32_t> count{};
    std::string name;
    quorate::since<3, std::string> note{};
    friend bool operator==(third const&, third const&) = default;
};

template <class T>
struct holder {
    quorate::since<2, T> field{};
};
template <class T>
int release_of(T value) {
    return std::to_integer<int>(encode_value(holder<T>{std::move(value)}).front());
}

struct hooked {
    second inner;
    void encode(quorate::writer& out) const { out(inner); }
    static std::optional<hooked> decode(quorate::reader& in) {
        hooked h;
        in(h.inner);
        return h;
    }
};

}  // namespace

// (rule: values-name-their-release)
BOOST_AUTO_TEST_CASE(a_value_has_the_bytes_of_the_lowest_release_that_holds_it) {
    BOOST_TEST((encode_value(third{0, "a", ""}) == encode_value(first{"a"})));
    BOOST_TEST((encode_value(third{7, "a", ""}) == encode_value(second{7, "a"})));
    BOOST_TEST((encode_value(second{7, "a"}).front() == std::byte{2}));
    BOOST_TEST((encode_value(third{0, "a", "b"}).front() == std::byte{3}));
    BOOST_TEST((encode_value(hooked{{7, "a"}}) == encode_value(second{7, "a"})));
    BOOST_TEST((encode_value(hooked{{0, "a"}}) == encode_value(first{"a"})));
    BOOST_TEST(quorate::fingerprint<third>() == quorate::fingerprint<first>());
}

// (rule: absent-fields-are-default)
BOOST_AUTO_TEST_CASE(an_absent_field_is_default_also_in_a_used_object) {
    third used{7, "x", "y"};
    BOOST_TEST(decode_value(encode_value(first{"a"}), used));
    BOOST_TEST((used == third{0, "a", ""}));
}

BOOST_AUTO_TEST_CASE(an_initializer_inside_an_absent_field_is_ignored) {
    struct options {
        quorate::since<3, int> limit{5};
    };
    auto const absent = decode_value<holder<options>>(bytes{std::byte{1}});
    BOOST_TEST((absent && *absent->field->limit == 0));
    BOOST_TEST(release_of(options{0}) == 1);
    BOOST_TEST(release_of(options{}) == 3);
}

BOOST_AUTO_TEST_CASE(an_unknown_release_is_refused_even_if_its_bytes_would_decode) {
    auto whole = encode_value(second{7, "a"});
    BOOST_TEST(decode_value<hooked>(whole).has_value());
    for (int const release : {0, 3, 255}) {
        whole.front() = static_cast<std::byte>(release);
        BOOST_TEST(!decode_value<second>(whole));
        BOOST_TEST(!decode_value<hooked>(whole));
    }
    auto old = encode_value(first{"a"});
    old.front() = std::byte{2};
    BOOST_TEST(!decode_value<first>(old));
}

BOOST_AUTO_TEST_CASE(every_value_other_than_the_default_needs_its_release) {
    struct preset {
        int limit = 5;
        std::vector<bool> flags{true};
    };
    using choice = std::variant<int, bool>;
    using table = std::map<int, int>;
    BOOST_TEST(release_of(0.0) == 1);
    BOOST_TEST(release_of(-0.0) == 2);
    BOOST_TEST(release_of(std::optional<int>{}) == 1);
    BOOST_TEST(release_of(std::optional<int>{0}) == 2);
    BOOST_TEST(release_of(choice{0}) == 1);
    BOOST_TEST(release_of(choice{false}) == 2);
    BOOST_TEST(release_of(table{}) == 1);
    BOOST_TEST(release_of(table{{0, 0}}) == 2);
    BOOST_TEST(release_of(std::deque<int>{0}) == 2);
    BOOST_TEST(release_of(std::chrono::seconds{1}) == 2);
    BOOST_TEST(release_of(preset{}) == 1);
    BOOST_TEST(release_of(preset{0, {true}}) == 2);
    BOOST_TEST(release_of(preset{5, {false}}) == 2);
    BOOST_TEST(release_of(hooked{}) == 1);
    BOOST_TEST(release_of(hooked{{0, "a"}}) == 2);
    BOOST_TEST(release_of(third{0, "", "b"}) == 3);
}

BOOST_AUTO_TEST_CASE(a_whole_value_can_be_written_in_pieces_and_after_other_bytes) {
    bytes joined;
    auto const append = [](void* all, quorate::bytes_view piece) {
        auto& to = *static_cast<bytes*>(all);
        to.insert(to.end(), piece.begin(), piece.end());
    };
    quorate::writer pieces{{&joined, append}, 3};
    quorate::writer plain;
    for (auto* const out : {&pieces, &plain}) {
        out->u8(9);
        encode_value(*out, third{7, "a", "b"});
    }
    pieces.flush();
    auto expected = encode_value(third{7, "a", "b"});
    expected.insert(expected.begin(), std::byte{9});
    BOOST_TEST((joined == expected));
    BOOST_TEST(std::ranges::equal(plain.view(), expected));
}

BOOST_AUTO_TEST_CASE(a_marker_never_decodes) {
    using command = std::variant<int, quorate::release<2>>;
    command const marker = quorate::release<2>{};
    BOOST_TEST(!decode_value<command>(encode_value(marker)));
    BOOST_TEST(!quorate::codecs::decodes_again(marker, encode_value(marker)));
}

BOOST_AUTO_TEST_CASE(damaged_bytes_never_crash) {
    using queue = std::deque<third>;
    BOOST_TEST(quorate::testing::codec_suite<queue>({{}, {{7, "a", ""}, {0, "", "b"}}}).empty());
}

BOOST_AUTO_TEST_CASE(a_deque_has_the_bytes_of_a_vector) {
    std::deque<char> const letters{'a', 'b'};
    BOOST_TEST((encode_value(letters) == encode_value(std::vector<char>{'a', 'b'})));
    BOOST_TEST((decode_value<std::deque<char>>(encode_value(letters)) == letters));
    BOOST_TEST(quorate::fingerprint<std::deque<int>>() == quorate::fingerprint<std::vector<int>>());
}

BOOST_AUTO_TEST_SUITE_END()
