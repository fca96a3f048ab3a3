// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <programs/kv/values/value_map.hpp>
#include <random>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(example_kv_value_map)

namespace {

/// By hash and key, which is the order that snapshots and SCAN depend on.
using plain_map = std::map<std::pair<std::uint32_t, std::string>, std::string>;

void put(kv::value_map& map, kv::hashed_key key, std::string_view value = "v") {
    map[key].value = {key.text, value};
}
kv::value_map map_of(int keys) {
    kv::value_map map;
    for (int i = 0; i < keys; ++i) put(map, {std::to_string(i)});
    return map;
}
std::size_t count_keys(kv::value_map const& map) {
    std::size_t count = 0;
    map.visit_from(0, [&](auto, auto const&) { return ++count != 0; });
    return count;
}
/// Whether both have the same from this hash on, in the same order.
bool same(kv::value_map const& map, plain_map const& expected, std::uint32_t from = 0) {
    auto next = expected.lower_bound({from, ""});
    bool is_same = map.size() == expected.size();
    map.visit_from(from, [&](std::string_view key, kv::record const& r) {
        is_same = is_same && next != expected.end() && next->first.second == key &&
                  next++->second == *r.value;
        return is_same;
    });
    return is_same && next == expected.end();
}
/// A leaf that a change has copied has its values in common with the leaf that it was copied from.
std::size_t copied_records(kv::value_map const& map) {
    std::size_t copied = 0;
    map.visit_from(0, [&](auto, kv::record const& r) {
        copied += r.value.is_sole_owner() ? 0 : 1;
        return true;
    });
    return copied;
}

/// The map grows to three levels and shrinks to a few keys, twice. The keys have so many hashes,
/// the largest hash among them.
void compare_with_plain_map(std::uint32_t hashes) {
    constexpr std::uint32_t keys = 2000;
    std::mt19937 dice{hashes};
    auto const draw = [&] {
        auto const n = static_cast<std::uint32_t>(dice() % keys);
        return std::pair{~(n % hashes * 1000), std::to_string(n)};
    };
    kv::value_map map;
    plain_map plain;
    std::vector<std::pair<kv::value_map, plain_map>> copies;
    bool agree = true;
    for (int i = 0; agree && i < 36000; ++i) {
        auto const key = draw();
        if (dice() % 64 < (i / 9000 % 2 == 0 ? 56U : 1U)) {
            put(map, {key.second, key.first}, plain[key] = std::to_string(i));
        } else {
            agree = map.erase({key.second, key.first}) == (plain.erase(key) == 1);
        }
        auto const asked = draw();
        if (i % 16 == 0) map.prefetch(std::array{asked.first, key.first, 0U});
        auto const* const found = map.find({asked.second, asked.first});
        agree = agree && (found ? *found->value : "none") ==
                             (plain.contains(asked) ? plain[asked] : std::string_view{"none"});
        if (i % 1500 != 0) continue;
        copies.emplace_back(map, plain);
        agree = agree && same(map, plain, asked.first) && same(map, plain, asked.first + 1);
    }
    BOOST_TEST(agree);
    for (auto const& [copy, then] : copies) BOOST_TEST(same(copy, then));
    for (auto const& [key, value] : plain) BOOST_TEST(map.erase({key.second, key.first}));
    BOOST_TEST(same(map, {}));
}

}  // namespace

BOOST_AUTO_TEST_CASE(it_is_an_ordered_map_and_its_copies_stay_as_they_were) {
    compare_with_plain_map(2000);
}

BOOST_AUTO_TEST_CASE(many_keys_may_have_one_hash) {
    compare_with_plain_map(1);
    compare_with_plain_map(40);
}

// So the first command behind a freeze is no slower in a large store than in a small one.
BOOST_AUTO_TEST_CASE(a_change_copies_one_leaf) {
    auto const map = map_of(5000);
    BOOST_TEST(copied_records(map) == 0U);
    for (auto const* const key : {"7", "new"}) {
        auto copy = map;
        put(copy, {key});
        BOOST_TEST(copied_records(copy) > 0U);
        BOOST_TEST(copied_records(copy) <= 32U);
    }
}

BOOST_AUTO_TEST_CASE(it_is_visited_only_as_long_as_is_wanted) {
    std::size_t seen = 0;
    map_of(3000).visit_from(0, [&](auto, auto const&) { return ++seen != 1500; });
    BOOST_TEST(seen == 1500U);
}

BOOST_AUTO_TEST_CASE(it_shrinks_by_a_little_more_than_asked_and_its_copies_stay) {
    auto map = map_of(5000);
    auto const copy = map;
    for (std::size_t size = 5000; size != 0; size = map.size()) {
        map.shrink_by(100);
        BOOST_TEST((map.size() <= size - std::min<std::size_t>(size, 100)));
        BOOST_TEST((map.size() + 200 > size));
        BOOST_TEST(count_keys(map) == map.size());
    }
    BOOST_TEST(count_keys(copy) == 5000U);
}

BOOST_AUTO_TEST_SUITE_END()
