// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_JSON_SAMPLES_HPP
#define QUORATE_TEST_SUPPORT_JSON_SAMPLES_HPP

#include <array>
#include <bit>
#include <boost/describe/enum.hpp>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <fuzz/order.hpp>
#include <limits>
#include <map>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

/// A type with every form of the JSON mapping, and seeded values of it.
namespace test::json {

enum class size : std::int64_t { small = -1, large = 1 };  // any number is a value of it
BOOST_DESCRIBE_ENUM(size, small, large)
enum class side : std::int8_t { left = -1, right = 1, unnamed = 2, retired = 3 };
BOOST_DESCRIBE_ENUM(side, left, right, retired)
constexpr bool is_known(side s) {
    return s == side::left || s == side::right || s == side::unnamed;
}

struct clear {
    static constexpr std::string_view json_name = "clear-all";
};
/// It has the name of `fuzz::put`, and other fields.
struct put {
    std::uint64_t count = 0;
    std::optional<std::int8_t> step = 1;
};

struct everything {
    fuzz::order order;
    std::vector<std::variant<clear, put, size, std::optional<side>, std::vector<double>>> steps;
    std::pair<std::chrono::milliseconds, std::chrono::duration<float, std::ratio<1, 3>>> waits;
    std::chrono::sys_seconds at;
    std::array<std::uint8_t, 4> digest{};
    std::tuple<> nothing;
};

/// Draws values, with many at the edges of their types. It does not use the JSON mapping.
class sampler {
public:
    explicit sampler(std::uint64_t seed) : state_{seed} {}

    template <class T>
    T draw() {
        using enum quorate::codecs::kind;
        constexpr auto is = quorate::codecs::shape<T>::is;
        T value{};
        if constexpr (is == boolean) value = below(2) == 0;
        else if constexpr (is == integer) value = static_cast<T>(bits(sizeof(T) * 8));
        else if constexpr (is == floating) value = draw_floating<T>();
        else if constexpr (is == enumeration) value = draw_enum<T>();
        else if constexpr (is == string) value = draw_text();
        else if constexpr (is == hook) value = T{static_cast<std::uint8_t>(below(101))};
        else if constexpr (is == duration) value = T{draw<typename T::rep>()};
        else if constexpr (is == time_point) value = T{draw<typename T::duration>()};
        else if constexpr (is == product)
            quorate::codecs::with_parts(value,
                                        [&]<class... P>(P&... p) { ((p = draw<P>()), ...); });
        else if constexpr (is == array)
            for (auto& element : value) element = draw<typename T::value_type>();
        else if constexpr (is == optional) {
            if (below(3) != 0) value.emplace(draw<typename T::value_type>());
        } else if constexpr (is == variant) draw_alternative(value);
        else
            for (auto n = below(4); n != 0; --n)
                if constexpr (is == map) {
                    auto& mapped = value[draw<typename T::key_type>()];
                    mapped = draw<typename T::mapped_type>();
                } else if constexpr (is == set) value.insert(draw<typename T::value_type>());
                else value.push_back(draw<typename T::value_type>());
        return value;
    }

private:
    std::uint64_t next() { return quorate::codecs::splitmix64(state_); }
    std::uint64_t below(std::uint64_t n) { return next() % n; }
    std::uint64_t bits(std::size_t width) {
        auto const top = std::uint64_t{1} << (width - 1);
        std::array<std::uint64_t, 8> const all{0,       1,         ~0ULL,  top,
                                               top - 1, below(99), next(), next()};
        return all[below(all.size())];
    }
    template <class T>
    T draw_floating() {
        using limits = std::numeric_limits<T>;
        auto const any = std::bit_cast<T>(static_cast<quorate::codecs::unsigned_of<T>>(next()));
        std::array const edges{-T{},
                               T{100},
                               limits::max(),
                               limits::denorm_min(),
                               limits::infinity(),
                               -limits::infinity(),
                               limits::quiet_NaN()};
        return std::isnan(any) || below(2) == 0 ? edges[below(edges.size())] : any;
    }
    template <class T>
    T draw_enum() {
        for (;;) {
            auto const value = T{draw<std::underlying_type_t<T>>()};
            if constexpr (requires { is_known(value); }) {
                if (!is_known(value)) continue;
            }
            return value;
        }
    }
    std::string draw_text() {
        using namespace std::string_view_literals;
        constexpr std::array pieces{
            "a"sv,    "base64"sv,       "\""sv,       "\\"sv,           "\0"sv,
            "\r\n"sv, "\x7F"sv,         "\xC2\x85"sv, "\xEF\xBB\xBF"sv, "\xF0\x9F\x98\x80"sv,
            "1"sv,    "\xEF\xBF\xBF"sv, "\xFF"sv,     "\xED\xA0\x80"sv};
        std::string text;
        for (auto n = below(4); n != 0; --n) text += pieces[below(pieces.size())];
        return text;
    }
    template <class... T>
    void draw_alternative(std::variant<T...>& value) {
        auto index = below(sizeof...(T));
        static_cast<void>(((index-- == 0 && (value.template emplace<T>(draw<T>()), true)) || ...));
    }

    std::uint64_t state_;
};

inline everything sample(std::uint64_t seed) { return sampler{seed}.draw<everything>(); }

}  // namespace test::json

#endif
