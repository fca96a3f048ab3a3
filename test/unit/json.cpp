// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <bit>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <optional>
#include <quorate/json.hpp>
#include <quorate/service/detail/json/schema.hpp>
#include <set>
#include <string>
#include <string_view>
#include <support/json_samples.hpp>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(json)

using namespace quorate;
using test::json::side;
using test::json::size;

struct line {
    std::string item;
    std::uint32_t count = 0;
};
struct take {
    std::vector<line> items;
    std::optional<std::string> note;
};
struct reset {
    static constexpr std::string_view json_name = "reset-all";
};
using command = std::variant<take, reset>;

/// What is written for the value that the text is read as, or else why it is refused.
template <class T>
std::string read(std::string_view text, json_limits const& limits = {}) {
    T value{};
    auto const bad = from_json(text, value, limits);
    if (!bad) return to_json(value);
    return (bad.code == errc::request_invalid ? "" : "too large: ") + bad.text;
}
/// The value is written as this text, and the text is read as this value.
template <class T>
bool maps(T const& value, std::string_view text, json_integers integers = json_integers::numbers) {
    T back{};
    auto const bad = from_json(text, back);
    auto const written = to_json(value, integers);
    if (bad || written != text) BOOST_ERROR(written << " for " << text << " " << bad.text);
    return encode_value(back) == encode_value(value);
}

BOOST_AUTO_TEST_CASE(the_example_of_the_manual) {
    command wanted;
    quorate::failure const bad =
        quorate::from_json(R"({"take": {"items": [{"item": "nail", "count": 3}]}})", wanted);
    std::string const text = quorate::to_json(wanted);
    // {"take":{"items":[{"item":"nail","count":3}],"note":null}}
    BOOST_TEST(!bad);
    BOOST_TEST(text == R"({"take":{"items":[{"item":"nail","count":3}],"note":null}})");
}

BOOST_AUTO_TEST_CASE(objects_are_strict) {
    BOOST_TEST(read<line>(R"({"count":1,"item":"a"})") == R"({"item":"a","count":1})");
    BOOST_TEST(read<line>(R"({"item":"a"})") == "count: is missing");
    BOOST_TEST(read<line>(R"({"item":"a","count":1,"item":"b"})") == "item: is given twice");
    BOOST_TEST(read<line>(R"({"item":"a","Count":1})") ==
               "the body: unknown field 'Count'; expected one of item, count");
    BOOST_TEST(read<line>(R"({"item":null})") ==
               R"(item: expected a string or {"base64": "..."}, got null)");
    BOOST_TEST(read<line>("[1]") == "the body: expected an object, got an array of 1 element");
    BOOST_TEST(read<reset>(R"({"a":1})") == "the body: unknown field 'a'; expected no fields");
}

BOOST_AUTO_TEST_CASE(an_error_names_the_path_and_leaves_the_value_unchanged) {
    command value{reset{}};
    auto const bad =
        from_json(R"({"take":{"items":[{"item":"a","count":1},{"item":"b","count":-1}]}})", value);
    BOOST_TEST(
        bad.text ==
        "take.items[1].count: expected an integer from 0 to 4294967295, got the number '-1'");
    BOOST_TEST(value.index() == 1U);
}

BOOST_AUTO_TEST_CASE(text_of_the_user_is_bounded_and_harmless_in_an_error) {
    BOOST_TEST(read<bool>("\"" + std::string(127, 'x') + "\xC3\xA4 and more\"") ==
               "the body: expected true or false, got the string '" + std::string(127, 'x') +
                   "\\xc3'");
    BOOST_TEST((read<std::map<std::string, bool>>(R"({"a\n\u202e":1})")) ==
               R"(['a\n\xe2\x80\xae' (with a line end)]: expected true or false, )"
               "got the number '1'");
}

BOOST_AUTO_TEST_CASE(optionals) {
    using twice = std::optional<std::optional<int>>;
    BOOST_TEST(maps(twice{}, "null"));
    BOOST_TEST(maps(twice{std::in_place}, "[null]"));
    BOOST_TEST(maps(twice{5}, "[5]"));
    BOOST_TEST(read<twice>("5") ==
               "the body: expected null or an array of 1 element, got the number '5'");
    // Absent is null, whatever the default of the field is.
    BOOST_TEST(read<test::json::put>(R"({"count":1})") == R"({"count":1,"step":null})");
}

BOOST_AUTO_TEST_CASE(variants) {
    BOOST_TEST(maps(command{reset{}}, R"({"reset-all":{}})"));
    BOOST_TEST(read<command>(R"({"reset":{}})") ==
               "the body: unknown alternative 'reset'; expected one of take, reset-all");
    std::string const expected =
        "the body: expected an object with exactly one of the fields take, reset-all, got ";
    BOOST_TEST(read<command>(R"("reset-all")") == expected + "the string 'reset-all'");
    BOOST_TEST(read<command>("{}") == expected + "an object with 0 fields");
    BOOST_TEST(read<command>(R"({"reset-all":{},"take":{}})") ==
               expected + "an object with 2 fields");
}

template <class T>
struct boxed {
    struct inner {};
    T json_name;  // only a field
};
namespace {
struct hidden {
    int größe;
    struct {
        bool x_1;
    } unnamed;
};
}  // namespace

BOOST_AUTO_TEST_CASE(names) {
    struct local {
        int first;
    };
    using all = std::variant<std::monostate, bool, long long, std::string, std::vector<std::byte>,
                             std::map<std::string, std::vector<double>>, std::chrono::seconds,
                             node_id, cluster_id, side, fuzz::percent, boxed<std::vector<double>>,
                             boxed<int>::inner, hidden, decltype(hidden::unnamed), local>;
    BOOST_TEST(read<all>(R"({"?":1})") ==
               "the body: unknown alternative '?'; expected one of monostate, bool, int64, string, "
               "bytes, map_of_string_and_list_of_double, seconds, node_id, cluster_id, side, "
               "percent, boxed, inner, hidden, object, local");
    BOOST_TEST(maps(hidden{1, {true}}, R"({"größe":1,"unnamed":{"x_1":true}})"));
    BOOST_TEST(maps(local{2}, R"({"first":2})"));
    BOOST_TEST(maps(boxed<std::vector<double>>{}, R"({"json_name":[]})"));
    // As Visual C++ spells types.
    static_assert(service::unqualified_name("struct a::put<class b<int> > ") == "put");
    static_assert(service::unqualified_name("struct a::<unnamed-type-x>").empty());
}

BOOST_AUTO_TEST_CASE(integers_are_exact) {
    BOOST_TEST(maps(std::uint64_t{UINT64_MAX}, "18446744073709551615"));
    BOOST_TEST(maps(std::int64_t{INT64_MIN}, "-9223372036854775808"));
    BOOST_TEST(maps(std::int64_t{INT64_MIN}, R"("-9223372036854775808")", json_integers::text));
    BOOST_TEST(maps(-7, "-7", json_integers::text));
    BOOST_TEST(maps('\xFF', "255"));
    BOOST_TEST(maps(std::int8_t{-128}, "-128"));
    BOOST_TEST(read<std::int64_t>("9007199254740993.0") == "9007199254740993");
    BOOST_TEST(read<std::uint64_t>("1e19") == "10000000000000000000");
    BOOST_TEST(read<std::uint64_t>("1500E-2") == "15");
    BOOST_TEST(read<std::uint64_t>("-0") == "0");
    for (auto const* const text :
         {"18446744073709551616", "2e19", "1e20", "-1", "1.5", "1e-1", R"("")", R"("01")",
          R"("+1")", R"("1 ")", R"("1,000")", R"("1.0")", R"("-0")", R"("0x1")", "true", "null"})
        BOOST_TEST(read<std::uint64_t>(text).starts_with(
                       "the body: expected an integer from 0 to 18446744073709551615, got "),
                   text);
    for (auto const* const text : {"128", "-129", R"("128")"})
        BOOST_TEST(read<std::int8_t>(text).starts_with(
                       "the body: expected an integer from -128 to 127, got "),
                   text);
    BOOST_TEST(read<bool>(R"("true")") ==
               "the body: expected true or false, got the string 'true'");
}

BOOST_AUTO_TEST_CASE(floating_point) {
    using limits = std::numeric_limits<double>;
    BOOST_TEST(maps(0.1, "0.1"));
    BOOST_TEST(maps(0.1F, "0.1"));
    BOOST_TEST(maps(-0.0, "-0.0"));
    BOOST_TEST(maps(limits::denorm_min(), "5e-324"));
    BOOST_TEST(maps(limits::quiet_NaN(), R"("NaN")"));
    BOOST_TEST(maps(limits::infinity(), R"("Infinity")"));
    BOOST_TEST(maps(-std::numeric_limits<float>::infinity(), R"("-Infinity")"));
    BOOST_TEST(read<double>("1e-999") == "0");
#ifndef _WIN32  // under Wine, strtof itself goes by way of a double
    // By way of a double, this would be rounded twice, to 1.
    BOOST_TEST(read<float>("1.00000005960464477539062500001") == "1.0000001");
    BOOST_TEST(read<float>("3.4028235677973366e38") == "3.4028235e+38");
#endif
    BOOST_TEST(read<float>("1e39") == R"(the body: expected a number that fits a float, "NaN", )"
                                      R"("Infinity" or "-Infinity", got the number '1e39')");
    BOOST_TEST(json_schema<float>().find(R"("maximum":3.4028235677973366e38)") !=
               std::string::npos);
    BOOST_TEST(read<float>("3.4028235677973367e38").starts_with("the body: expected a number"));
    for (auto const* const text : {"1e309", R"("1.5")", R"("nan")", "null"})
        BOOST_TEST(read<double>(text).starts_with("the body: expected a number that fits"), text);
}

BOOST_AUTO_TEST_CASE(random_doubles_come_back_bit_for_bit) {
    std::vector<double> values;
    for (std::uint64_t seed = 1; values.size() < 100'000;)
        if (auto const bits = codecs::splitmix64(seed); (bits >> 52U & 0x7FFU) != 0x7FF)
            values.push_back(std::bit_cast<double>(bits));
    std::vector<double> back;
    BOOST_TEST(from_json(to_json(values), back).text == "");
    BOOST_TEST((encode_value(back) == encode_value(values)));
}

BOOST_AUTO_TEST_CASE(enums) {
    BOOST_TEST(maps(side::left, R"("left")"));
    BOOST_TEST(maps(side::unnamed, "2"));
    BOOST_TEST(maps(size{-7}, R"("-7")", json_integers::text));
    BOOST_TEST(maps(fuzz::color::green, "2"));
    BOOST_TEST(read<side>("-1") == R"("left")");
    BOOST_TEST(read<side>(R"("Left")") ==
               "the body: expected one of left, right, got the string 'Left'");
    BOOST_TEST(read<side>(R"("retired")") ==
               "the body: expected a known value of side, got the string 'retired'");
    BOOST_TEST(read<fuzz::color>("3") ==
               "the body: expected a known value of color, got the number '3'");
}

BOOST_AUTO_TEST_CASE(strings_and_bytes) {
    using two = std::array<std::uint8_t, 2>;
    BOOST_TEST(maps(std::string{"\0\"\xC3\xA4", 4}, R"("\u0000\"ä")"));
    BOOST_TEST(maps(std::string{"a\xFF"}, R"({"base64":"Yf8="})"));
    BOOST_TEST(maps(std::vector{std::byte{'a'}}, R"({"base64":"YQ=="})"));
    BOOST_TEST(maps(two{1, 2}, R"({"base64":"AQI="})"));
    BOOST_TEST(maps(std::array<char, 0>{}, R"({"base64":""})"));
    BOOST_TEST(read<std::string>(R"("\ud83d\ude00")") == "\"\xF0\x9F\x98\x80\"");
    for (auto const* const text : {R"("\ud83d")", R"("\ude00 ")", R"("\ud83d\u0041")"})
        BOOST_TEST(read<std::string>(text).ends_with("; this is half of a surrogate pair"), text);
    BOOST_TEST(read<two>(R"({"base64":"AQ=="})") == "the body: expected 2 bytes, got 1");
    BOOST_TEST(read<two>(R"("AQI=")") ==
               R"(the body: expected {"base64": "..."}, got the string 'AQI=')");
    for (std::string const text :
         {R"("YQ")", R"("YR==")", R"("-_-_")", R"("YQ==\n")", "1234", "[]"})
        BOOST_TEST(read<std::string>(R"({"base64":)" + text + "}")
                       .starts_with("the body: expected standard base64 with padding"),
                   text);
}

BOOST_AUTO_TEST_CASE(a_hook_gets_its_bytes_and_must_take_all) {
    BOOST_TEST(maps(fuzz::percent{100}, R"({"base64":"ZA=="})"));
    for (auto const* const text :
         {R"({"base64":"ZQ=="})", R"({"base64":"ZAA="})", R"({"base64":""})"})
        BOOST_TEST(read<fuzz::percent>(text) == "the body: the bytes are not a valid percent");
}

BOOST_AUTO_TEST_CASE(maps_and_sets) {
    using by_text = std::map<std::string, bool>;
    using by_number = std::map<int, bool>;
    BOOST_TEST(maps(by_text{{"", true}, {"base64", false}}, R"({"":true,"base64":false})"));
    BOOST_TEST(
        maps(by_text{{"a", true}, {"\xFF", false}}, R"([["a",true],[{"base64":"/w=="},false]])"));
    BOOST_TEST(maps(by_number{{1, true}}, "[[1,true]]"));
    BOOST_TEST(read<by_text>(R"({"a":true,"\u0061":true})") == "['a']: the key is given twice");
    BOOST_TEST(read<by_number>(R"([[1,true],["1",true]])") == "[1]: the key is given twice");
    BOOST_TEST(read<by_number>("[[1,true],[2,3]]") ==
               "[1][1]: expected true or false, got the number '3'");
    BOOST_TEST(read<by_number>("[[1]]") ==
               "[0]: expected an array of 2 elements, got an array of 1 element");
    BOOST_TEST(read<by_number>(R"({"1":true})") ==
               "the body: expected an array of [key, value] pairs, got an object with 1 field");
    BOOST_TEST(read<std::set<int>>("[2,1]") == "[1,2]");
    BOOST_TEST(read<std::set<int>>("[2,1,2]") == "[2]: equals an earlier element of the set");
}

BOOST_AUTO_TEST_CASE(tuples_arrays_times_and_ids) {
    BOOST_TEST(maps(std::tuple{true, 2}, "[true,2]"));
    BOOST_TEST(maps(std::array{true, false}, "[true,false]"));
    BOOST_TEST(maps(std::vector{true, false}, "[true,false]"));
    BOOST_TEST((read<std::tuple<bool, int>>("[true,2,3]")) ==
               "the body: expected an array of 2 elements, got an array of 3 elements");
    BOOST_TEST((read<std::array<bool, 2>>("[]")) ==
               "the body: expected an array of 2 elements, got an array of 0 elements");
    BOOST_TEST(maps(std::chrono::milliseconds{-5}, "-5"));
    BOOST_TEST(maps(std::chrono::sys_seconds{std::chrono::seconds{9}}, "9"));
    BOOST_TEST(maps(node_id{3}, R"("3")", json_integers::text));
    BOOST_TEST(maps(cluster_id{1, 0xAB}, R"("000000000000000100000000000000ab")"));
    BOOST_TEST(maps(cluster_id{}, R"("00000000000000000000000000000000")"));
    BOOST_TEST(read<cluster_id>(R"("ab")") ==
               "the body: expected a string of 32 hexadecimal digits, got the string 'ab'");
}

BOOST_AUTO_TEST_CASE(seeded_values_come_back) {
    for (std::uint64_t seed = 1; seed <= 500; ++seed)
        for (auto const integers : {json_integers::numbers, json_integers::text}) {
            auto const value = test::json::sample(seed);
            BOOST_REQUIRE_MESSAGE(maps(value, to_json(value, integers), integers), "seed " << seed);
        }
}

BOOST_AUTO_TEST_CASE(bodies_as_people_send_them) {
    BOOST_TEST(
        read<line>("\xEF\xBB\xBF{\r\n\t\"item\" : \"a\\/\",\r\n\"count\": 2.0\r\n}\r\n\r\n") ==
        R"({"item":"a/","count":2})");
    std::pair<std::string, std::string> const refused[] = {
        {"", "is not valid JSON: it ends too early"},
        {R"({"item":"a")", "is not valid JSON: it ends too early"},
        {R"({"item":"a",})", "is not valid JSON: look at byte 13, '}'; remove the comma before it"},
        {"[NaN]",
         "is not valid JSON: look at byte 2, 'NaN]'; write NaN and the infinities as strings"},
        {"// a", "is not valid JSON: look at byte 1, '// a'; JSON has no comments"},
        {"{'a'", "is not valid JSON: look at byte 2, ''a''; JSON has only double quotes"},
        {"{}\n{}", "is not valid JSON: look at byte 4, '{}'"},
        {"{item:1}",
         "is not valid JSON: look at byte 2, 'item:1}'; names need double quotes, which a shell "
         "may remove"},
        {"```json\r\n{}",
         "is not valid JSON: look at byte 1, '```json'; remove the Markdown code fence"},
        {"item=a", "is not valid JSON: look at byte 1, 'item=a'; send a JSON object, not a form"},
        {"\xEF\xBB\xBF{\"count\":+1}",
         "is not valid JSON: look at byte 13 in the field 'count', '+1}'"},
        {{"{\0}\0", 4}, "is UTF-16: send it as UTF-8"},
        {{"\0{\0}", 4}, "is UTF-16: send it as UTF-8"},
        {{"\x1F\x8B\x08\0", 4}, "is compressed with gzip: send it uncompressed"},
        {"{\xE2\x80\x9Ci",
         "is not valid JSON: look at byte 2, '\xE2\x80\x9Ci' (with a typographic quote, not \")"},
        {"{\"item\":\"\xE4\"}", "is not valid JSON: byte 10 is not UTF-8; send it as UTF-8"},
        {{"\xFF\xFE{\0}\0", 6}, "is UTF-16: send it as UTF-8"}};
    for (auto const& [text, why] : refused) BOOST_TEST(read<line>(text) == "the body " + why);
}

BOOST_AUTO_TEST_CASE(limits_of_the_text) {
    using list = std::vector<bool>;
    BOOST_TEST(read<list>("[true]", {.text_bytes_max = 6, .tokens_max = 3}) == "[true]");
    BOOST_TEST(read<list>("[true] ", {.text_bytes_max = 6}) ==
               "too large: the body has 7 bytes, and the limit is 6: send it in parts");
    BOOST_TEST(read<list>("[true]", {.tokens_max = 2}) ==
               "too large: the body has more than 2 values, keys and brackets: send it in parts");
    BOOST_TEST(
        read<list>(std::string(32, '[') + std::string(32, ']')).starts_with("[0]: expected"));
    BOOST_TEST(read<list>(std::string(33, '[')) == "the body is nested deeper than 32 levels");
    BOOST_TEST(read<list>(std::string(100'000, '[')) == "the body is nested deeper than 32 levels");
}

BOOST_AUTO_TEST_CASE(the_memory_of_the_value_is_limited) {
    using large = std::optional<std::array<char, 999>>;
    auto const refusal = [](std::string const& path, int bytes) {
        return "too large: " + path + ": the value would take more than " + std::to_string(bytes) +
               " bytes of memory: send it in parts";
    };
    BOOST_TEST(read<std::vector<large>>("[null,null]", {.value_bytes_max = 2000}) == "[null,null]");
    BOOST_TEST(read<std::vector<large>>("[null,null]", {.value_bytes_max = 1999}) ==
               refusal("the body", 1999));
    BOOST_TEST((read<std::map<int, large>>("[[1,null]]", {.value_bytes_max = 999})) ==
               refusal("the body", 999));
    BOOST_TEST(read<std::set<int>>("[1]", {.value_bytes_max = 40}) == refusal("the body", 40));
    BOOST_TEST((read<std::array<std::string, 2>>(R"(["ab","cd"])", {.value_bytes_max = 3})) ==
               refusal("[1]", 3));
}

BOOST_AUTO_TEST_CASE(the_memory_of_a_default_is_released) {
    struct spacious {
        std::vector<double> numbers = std::vector<double>(1000);
        std::string text = std::string(1000, ' ');
    } const value;
    std::vector<spacious> read_values;
    BOOST_TEST_REQUIRE(!from_json(R"([{"numbers":[],"text":""}])", read_values));
    BOOST_TEST(read_values[0].numbers.capacity() < value.numbers.size());
    BOOST_TEST(read_values[0].text.capacity() < value.text.size());
}

BOOST_AUTO_TEST_CASE(a_later_field_may_be_absent_and_a_user_always_is) {
    struct order {
        quorate::since<2, int> count{5};
        quorate::user by{"ann"};
    };
    order read;
    BOOST_TEST(!from_json("{}", read));
    BOOST_TEST(to_json(read) == "{}");
    BOOST_TEST(!from_json(R"({"count":7})", read));
    BOOST_TEST(to_json(read) == R"({"count":7})");
    auto const output = json_schema<order>(json_schema_for::output);
    BOOST_TEST(output.find(R"(int32-output"}},"required":[]}})") != std::string::npos, output);

    using marked = std::variant<bool, quorate::release<2>, quorate::release<3>, int>;
    marked c;
    BOOST_TEST(from_json(R"({"":{}})", c).text ==
               "the body: unknown alternative ''; expected one of bool, int32");
    BOOST_TEST(json_schema<marked>().find(R"("")") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_deque_is_read_as_a_vector_is_and_its_memory_counts) {
    std::deque<std::deque<char>> texts;
    BOOST_TEST(!from_json(R"([{"base64":"YWI="}])", texts));
    BOOST_TEST((texts == std::deque<std::deque<char>>{{'a', 'b'}}));
    BOOST_TEST(to_json(texts) == R"([{"base64":"YWI="}])");
    std::vector<std::deque<int>> lists;
    BOOST_TEST((from_json("[[],[],[]]", lists, {.value_bytes_max = 10'000}).code ==
                errc::request_too_large));
}

// test/servers/json_schema checks the meaning of schemas, with an independent validator.
BOOST_AUTO_TEST_CASE(a_schema_is_a_document_with_its_components) {
    struct flags {
        std::optional<bool> on;
    };
    BOOST_TEST(json_schema<flags>() ==
               R"({"$schema":"https://json-schema.org/draft/2020-12/schema",)"
               R"("allOf":[{"$ref":"#/$defs/flags"}],"$defs":{"flags":{"type":"object",)"
               R"("properties":{"on":{"anyOf":[{"type":"null"},{"type":"boolean"}]}},)"
               R"("required":[],"additionalProperties":false}}})");
    BOOST_TEST(service::integer_pattern({0, 255}) ==
               "^(0|255|[1-9][0-9]{0,1}|[1-1][0-9]{2}|2[0-4][0-9]{1}|25[0-4][0-9]{0})$");
}

BOOST_AUTO_TEST_CASE(different_schemas_get_different_names) {
    using enum json_schema_for;
    using service::json_type_of;
    service::json_components all{"#/components/schemas/"};
    auto const reference = [](std::string const& name) {
        return R"({"$ref":"#/components/schemas/)" + name + "\"}";
    };
    BOOST_TEST(all.schema(json_type_of<fuzz::put>, input) == reference("put"));
    BOOST_TEST(all.schema(json_type_of<test::json::put>, input) == reference("put-2"));
    BOOST_TEST(all.schema(json_type_of<fuzz::put>, input) == reference("put"));
    BOOST_TEST(all.schema(json_type_of<fuzz::put>, output) == reference("put-output"));
    BOOST_TEST(all.schema(json_type_of<long long>, output_text_integers) ==
               reference("int64-output-text"));
}

BOOST_AUTO_TEST_SUITE_END()
