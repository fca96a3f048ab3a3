// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <quorate/codecs/detail/outline.hpp>
#include <quorate/codecs/detail/type_rows.hpp>
#include <quorate/cow_map.hpp>
#include <quorate/deadlines.hpp>
#include <quorate/json.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/testing/detail/saved_state.hpp>
#include <random>
#include <ranges>
#include <stdexcept>
#include <string>
#include <string_view>
#include <support/seeds.hpp>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(cow_maps)

using quorate::adapted;
using quorate::cow_map;
using quorate::testing::saved_bytes;

using texts = cow_map<std::uint32_t, std::string>;
static_assert(std::ranges::bidirectional_range<texts> &&
              std::ranges::bidirectional_range<texts const> && std::regular<texts>);

quorate::codecs::recording frozen(auto const& value) {
    return quorate::machines::record_state({}, value);
}
std::vector<std::byte> encoding(auto const& value) {
    quorate::writer out;
    out(value);
    return {out.view().begin(), out.view().end()};
}

/// One random use of either kind of map. Returns what the caller has seen.
template <class Map>
std::string use(Map& m, std::uint64_t dice) {
    auto const a = static_cast<std::uint32_t>(dice >> 8U) % 60;
    auto const b = static_cast<std::uint32_t>(dice >> 24U) % 60;
    auto const text = std::to_string(dice);
    auto const shown = [&](auto at) { return at == m.cend() ? "end" : at->second; };
    auto const added = [&](auto r) { return shown(r.first) + (r.second ? "+" : ""); };
    switch (dice % 20) {
        case 0: return m[a] = m[b];
        case 1: return added(m.emplace(a, text));
        case 2: return added(m.insert({a, text}));
        case 3: return added(m.insert_or_assign(a, m[b]));
        case 4: return shown(m.emplace_hint(m.upper_bound(b + 30), a, text));
        case 5: return std::to_string(m.erase(a));
        case 6: return shown(m.erase(m.lower_bound(a), m.upper_bound(a + b % 4)));
        case 7: return m.contains(a) ? m.at(a) += "x" : "";
        case 8: return m.empty() ? "" : m.rbegin()->second = text;
        case 9: return shown(m.equal_range(a).second) + std::to_string(m.count(b));
        case 10: return std::to_string(erase_if(m, [&](auto& e) { return e.first % 30 == a; }));
        case 11: std::swap(m[a], m[b]); break;
        case 12:
            for (auto at = m.find(a); at != m.end();)
                if (at->first % 9 == b) m.erase(at++);
                else (at++)->second += "y";
            break;
        case 13: {
            m.try_emplace(a, text);
            auto const& held = std::as_const(m).at(a);
            auto const at = m.find(a);
            m[a + 1] = m[a] += "z";
            return held + shown(std::next(at));
        }
        case 14:
            if (a == 0) m.clear();
            if (a == 1) m = {{b, text}};
            if (a == 2) Map(m).swap(m);
            if (a == 3) m = std::exchange(m, {});
            break;
        case 15: return added(m.insert_or_assign(a, "literal"));
        default: m[a] = text;
    }
    return {};
}

BOOST_AUTO_TEST_CASE(it_equals_std_map_and_so_does_each_frozen_version) {
    auto const first = test::from_environment("QUORATE_SEED", 1);
    for (auto seed = first; seed < first + test::stories(20); ++seed) {
        std::mt19937_64 random{seed};
        texts map;
        std::map<std::uint32_t, std::string> model;
        std::deque<std::pair<quorate::codecs::recording, std::vector<std::byte>>> versions;
        for (int step = 0; step < 1000; ++step) {
            auto const dice = random();
            bool is_right =
                use(map, dice) == use(model, dice) && std::ranges::equal(std::as_const(map), model);
            if (random() % 25 == 0) versions.emplace_back(frozen(map), encoding(model));
            if (!versions.empty() && random() % 10 == 0) {
                is_right = is_right && saved_bytes(versions[0].first) == versions[0].second;
                if (random() % 2 == 0) versions.pop_front();
            }
            BOOST_REQUIRE_MESSAGE(is_right, "QUORATE_SEED=" << seed << ", step " << step);
        }
    }
}

template <template <class...> class Map>
struct shop {
    struct item {
        std::uint32_t count = 0;
        quorate::since<2, std::uint32_t> price{};
    };
    struct add {
        std::string name;
    };
    using command = std::variant<add, quorate::with_time, quorate::release<2>>;
    void apply(add const& a) {
        items[a.name] = {++total, 5U};
        shelves[total % 2][a.name] = total;
        expiry.set(a.name, {});
    }

    std::uint32_t total = 0;
    Map<std::string, item> items;
    quorate::deadlines<std::string> expiry;
    Map<std::uint32_t, Map<std::string, std::uint32_t>> shelves;
};
static_assert(quorate::freezable_machine<quorate::sessions<shop<cow_map>>> &&
              !quorate::freezable_machine<adapted<shop<std::map>>>);
static_assert(quorate::fingerprint<shop<cow_map>>() == quorate::fingerprint<shop<std::map>>());

BOOST_AUTO_TEST_CASE(an_aggregate_freezes_and_has_the_bytes_of_std_map_at_each_level) {
    for (std::uint32_t const level : {1U, 2U, 3U}) {
        adapted<shop<cow_map>> ours;
        adapted<shop<std::map>> model;
        ours.use_level(level);
        model.use_level(level);
        for (auto const* const name : {"nail", "bolt", "screw"}) {
            ours.apply(shop<cow_map>::add{name}, {});
            model.apply(shop<std::map>::add{name}, {});
        }
        auto const expected = saved_bytes(model);
        auto const state = ours.freeze();
        for (auto const* const name : {"nail", "nut"}) ours.apply(shop<cow_map>::add{name}, {});
        quorate::reader in{expected};
        ours.load(in, decltype(model)::snapshot_version_at(level));
        BOOST_TEST((in.done() && saved_bytes(ours) == expected));
        ours = {};
        BOOST_TEST((saved_bytes(state) == expected));
    }
}

BOOST_AUTO_TEST_CASE(it_has_the_json_and_the_recorded_types_of_std_map) {
    using ours = cow_map<std::string, std::uint32_t>;
    using model = std::map<std::string, std::uint32_t>;
    ours map;
    BOOST_TEST(!quorate::from_json(R"({"b":2,"a":1})", map));
    BOOST_TEST(quorate::to_json(map) == quorate::to_json(model{{"a", 1}, {"b", 2}}));
    BOOST_TEST(quorate::json_schema<ours>() == quorate::json_schema<model>());
    using quorate::codecs::outline_of;
    BOOST_TEST((encoding(rows_of(outline_of<shop<cow_map>>::value, 2)) ==
                encoding(rows_of(outline_of<shop<std::map>>::value, 2))));
}

/// Counts its encodings, and cannot be copied.
struct probe {
    static constexpr bool is_self_contained = true;
    static inline int encoded = 0;
    static inline bool throws = false;

    void encode(quorate::writer& out) const {
        if (throws) throw std::runtime_error{"encode"};
        ++encoded;
        out(*value);
    }
    static std::optional<probe> decode(quorate::reader&) { return {}; }
    std::unique_ptr<int> value = std::make_unique<int>();
};

class tenants {
public:
    using command = int;
    using result = void;
    static constexpr bool saves_cow_maps = true;
    void apply(int key) { ++*rows_[key % 2][key].value; }
    void save(quorate::writer& out) const { out(rows_); }
    void load(quorate::reader& in) { in(rows_); }

private:
    cow_map<int, cow_map<int, probe>> rows_;
};

BOOST_AUTO_TEST_CASE(freezing_encodes_no_element_and_a_write_only_its_own) {
    quorate::machines::plain_form<tenants> machine;
    for (int key = 0; key < 1000; ++key) machine.apply(key, {});
    auto const expected = saved_bytes(machine);
    probe::encoded = 0;
    std::optional state{machine.freeze()};
    BOOST_TEST(probe::encoded == 0);
    for (int const key : {7, 7, 8}) machine.apply(key, {});
    BOOST_TEST(probe::encoded == 2);
    BOOST_TEST((saved_bytes(*state) == expected));
    state.reset();
    machine.apply(9, {});
    BOOST_TEST(probe::encoded == 1000);
}

BOOST_AUTO_TEST_CASE(an_exception_changes_neither_the_map_nor_its_frozen_version) {
    cow_map<int, probe> map;
    for (int const key : {1, 3}) *map[key].value = key;
    auto const expected = encoding(map);
    auto const state = frozen(map);
    probe::throws = true;
    BOOST_CHECK_THROW(map[1], std::runtime_error);
    BOOST_CHECK_THROW(map[2], std::runtime_error);
    BOOST_CHECK_THROW(map.erase(3), std::runtime_error);
    BOOST_CHECK_THROW(map.at(2), std::out_of_range);
    probe::throws = false;
    BOOST_TEST((encoding(map) == expected && saved_bytes(frozen(map)) == expected));
    BOOST_TEST((saved_bytes(state) == expected));
}

BOOST_AUTO_TEST_CASE(the_key_may_be_a_part_of_a_value_that_is_moved) {
    cow_map<std::string, std::pair<std::string, int>> map;
    std::pair<std::string, int> user{"ada", 1};
    auto const& name = user.first;
    auto const inserted = map.insert_or_assign(name, std::move(user)).first;
    BOOST_TEST(inserted->first == "ada");
}

BOOST_AUTO_TEST_CASE(new_elements_and_a_cleared_map_are_not_copied) {
    cow_map<int, probe> map;
    map.try_emplace(9);
    auto const expected = encoding(map);
    auto const state = frozen(map);
    probe::encoded = 0;
    for (int const key : {1, 2, 1}) ++*map[key].value;
    map.erase(2);
    map.clear();
    BOOST_TEST(probe::encoded == 0);
    BOOST_TEST((saved_bytes(state) == expected));
}

struct shallow {
    void encode(quorate::writer& out) const { out(*value); }
    static std::optional<shallow> decode(quorate::reader&) { return {}; }
    std::shared_ptr<int> value = std::make_shared<int>();
};

BOOST_AUTO_TEST_CASE(values_that_share_data_are_encoded_at_once) {
    std::pair<shallow, cow_map<int, std::optional<shallow>>> both;
    both.second[1] = both.first;
    auto const expected = encoding(both);
    auto const state = frozen(both);
    ++*both.first.value;
    BOOST_TEST((saved_bytes(state) == expected));
}

enum class color : std::uint8_t { red, unknown };
bool is_known(color c) { return c == color::red; }

// (rule: saved-states-load)
BOOST_AUTO_TEST_CASE(a_frozen_version_reports_an_invalid_value) {
    cow_map<int, color> map{{1, color::unknown}};
    auto const state = frozen(map);
    for (int round = 0; round < 2; ++round) {
        quorate::writer out;
        state.save(out);
        BOOST_TEST(quorate::codecs::field_access::notes(out).has_invalid);
        map[1] = color::red;
    }
}

BOOST_AUTO_TEST_CASE(it_takes_other_comparators_and_is_empty_after_a_move) {
    std::vector<cow_map<std::string, int, std::greater<>>> maps(2);
    maps[0] = {{"a", 1}, {"b", 2}};
    auto const at = maps[0].find(std::string_view{"b"});
    maps[1] = std::move(maps[0]);
    BOOST_TEST((at == maps[1].begin() && !maps[0].contains("b")));
    BOOST_TEST((saved_bytes(frozen(maps)) == encoding(maps)));
    maps[0].clear();
    BOOST_TEST(++maps[0]["c"] == 1);
}

BOOST_AUTO_TEST_CASE(its_comparator_orders_the_constant_iterators) {
    cow_map<std::string, int, std::greater<>> const map{{"a", 1}, {"c", 3}, {"b", 2}};
    BOOST_TEST(map.key_comp()(map.cbegin()->first, "b"));
    std::string keys;
    for (auto i = map.crbegin(); i != map.crend(); ++i) keys += i->first;
    BOOST_TEST(keys == "abc");
}

BOOST_AUTO_TEST_SUITE_END()
