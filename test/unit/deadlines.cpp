// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/deadlines.hpp>
#include <random>
#include <string>
#include <support/seeds.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(deadlines)

using namespace std::chrono_literals;
using quorate::cluster_time;

namespace {

using names = quorate::deadlines<std::string>;
using model = std::map<std::string, cluster_time>;
using keys = std::vector<std::string>;

auto earliest_in(model const& all) {
    return std::ranges::min_element(all, {}, &model::value_type::second);
}
keys take_due(model& all, cluster_time now, std::size_t most) {
    keys due;
    while (due.size() < most && !all.empty() && earliest_in(all)->second <= now)
        due.push_back(all.extract(earliest_in(all)).key());
    return due;
}
template <class T>
std::vector<std::byte> bytes_of(T const& value) {
    quorate::writer out;
    out(value);
    return {out.view().begin(), out.view().end()};
}
std::optional<names> decoded(quorate::bytes_view bytes) {
    quorate::reader in{bytes};
    return names::decode(in);
}
names sample() {
    names all;
    all.set("c", cluster_time{1s});
    all.set("a", cluster_time{2s});
    all.set("b", cluster_time{1s});
    return all;
}

/// Each node of a tree needs a key, so an operation that constructs no key allocates no node.
struct counted_key {
    static inline int copies = 0;
    static inline int comparisons = 0;

    explicit counted_key(int n) : number{n} {}
    counted_key(counted_key const& other) : number{other.number} { ++copies; }
    counted_key& operator=(counted_key const&) = default;
    bool operator<(counted_key const& other) const {
        ++comparisons;
        return number < other.number;
    }

    int number;
};

}  // namespace

BOOST_AUTO_TEST_CASE(random_operations_agree_with_a_map) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    for (auto seed = only; seed < (only ? only + 1 : test::stories(20)); ++seed) {
        BOOST_TEST_INFO_SCOPE("QUORATE_SEED=" << seed);
        std::mt19937_64 random{seed};
        names all;
        model expected;
        for (int step = 0; step != 300; ++step) {
            std::string const key(20, static_cast<char>('a' + random() % 12));
            cluster_time const at{std::chrono::seconds{random() % 8} - 2s};
            auto const most = static_cast<std::size_t>(random() % 4);
            switch (random() % 8) {
                case 0: BOOST_REQUIRE(all.cancel(key) == (expected.erase(key) == 1)); break;
                case 1:
                    BOOST_REQUIRE(all.take_due(at, most) == take_due(expected, at, most));
                    break;
                case 2: all = decoded(bytes_of(all)).value_or(names{}); break;
                default: all.set(key, expected[key] = at);
            }
            BOOST_REQUIRE(bytes_of(all) == bytes_of(expected));
            BOOST_REQUIRE(all.size() == expected.size() && all.empty() == expected.empty());
            BOOST_REQUIRE(expected.contains(key) ? all.find(key) == expected[key] : !all.find(key));
            BOOST_REQUIRE(all.empty() ? !all.earliest()
                                      : all.earliest() == earliest_in(expected)->second);
        }
    }
}

BOOST_AUTO_TEST_CASE(one_call_takes_1024_keys_by_default) {
    quorate::deadlines<int> all;
    for (int key = 0; key != 1030; ++key) all.set(key, {});
    BOOST_TEST(all.take_due(cluster_time{-1ns}).empty());
    BOOST_TEST(all.take_due({}).size() == 1024U);
    BOOST_TEST(all.take_due({}).front() == 1024);
    BOOST_TEST(all.empty());
}

BOOST_AUTO_TEST_CASE(a_copy_is_equal_and_shares_nothing) {
    auto original = sample();
    auto copy = original;
    BOOST_CHECK(copy == original);
    original.set("a", {});
    BOOST_CHECK(copy != original);
    original = {};
    copy.set("b", cluster_time{3s});
    auto moved = std::move(copy);
    BOOST_CHECK(moved.take_due(cluster_time::max()) == (keys{"c", "a", "b"}));
}

BOOST_AUTO_TEST_CASE(damaged_bytes_are_refused_or_give_a_consistent_value) {
    auto const whole = bytes_of(sample());
    for (std::size_t size = 0; size != whole.size(); ++size)
        BOOST_TEST(!decoded(quorate::bytes_view{whole}.first(size)).has_value());

    using entries = std::vector<std::pair<std::string, cluster_time>>;
    BOOST_TEST(decoded(bytes_of(entries{{"a", {}}, {"b", {}}})).has_value());
    BOOST_TEST(!decoded(bytes_of(entries{{"b", {}}, {"a", {}}})).has_value());
    BOOST_TEST(!decoded(bytes_of(entries{{"a", {}}, {"a", cluster_time{1s}}})).has_value());

    for (std::size_t bit = 0; bit != 8 * whole.size(); ++bit) {
        auto bytes = whole;
        bytes[bit / 8] ^= std::byte{1} << bit % 8;
        auto all = decoded(bytes).value_or(names{});
        auto const size = all.size();
        BOOST_REQUIRE(all.take_due(cluster_time::max()).size() == size && all.empty());
    }
}

BOOST_AUTO_TEST_CASE(moving_a_deadline_makes_no_node_and_few_comparisons) {
    quorate::deadlines<counted_key> all;
    for (int key = 0; key != 4096; ++key) all.set(counted_key{key}, {});
    counted_key::copies = counted_key::comparisons = 0;
    all.set(counted_key{2000}, cluster_time{1s});
    all.set(counted_key{2000}, {});
    BOOST_TEST(counted_key::copies == 0);
    BOOST_TEST(counted_key::comparisons < 150);
}

BOOST_AUTO_TEST_SUITE_END()
