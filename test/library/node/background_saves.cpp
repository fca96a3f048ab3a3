// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <future>
#include <map>
#include <quorate/cow_map.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/testing/detail/saved_state.hpp>
#include <random>
#include <string>
#include <utility>

// What a node's threads share without its strand. These tests are mainly for ThreadSanitizer.
BOOST_AUTO_TEST_SUITE(node_background_saves)

using quorate::testing::saved_bytes;

template <template <class...> class Map>
struct folders {
    using command = std::uint64_t;
    void apply(command dice) {
        auto const folder = (dice >> 16U) % 50;
        auto const file = (dice >> 32U) % 30;
        if (dice % 5003 == 0) all = {};
        else if (dice % 101 == 0) all.erase(folder);
        else if (dice % 3 == 0) all[folder].erase(file);
        else all[folder][file] = std::to_string(dice);
    }
    Map<std::uint64_t, Map<std::uint64_t, std::string>> all;
};

BOOST_AUTO_TEST_CASE(another_thread_saves_and_drops_a_cow_map_while_commands_change_it) {
    std::mt19937_64 random{1};
    quorate::adapted<folders<quorate::cow_map>> machine;
    quorate::adapted<folders<std::map>> model;
    for (int round = 0; round < 30; ++round) {
        auto const expected = saved_bytes(model);
        // NOLINTNEXTLINE(performance-unnecessary-value-param): that thread must destroy the state
        auto const save = [](auto state) { return saved_bytes(state); };
        auto saved = std::async(std::launch::async, save, machine.freeze());
        do {
            for (int i = 0; i < 500; ++i) {
                auto const dice = random();
                machine.apply(dice, {});
                model.apply(dice, {});
            }
        } while (saved.wait_for(std::chrono::seconds{0}) != std::future_status::ready);
        BOOST_REQUIRE((saved.get() == expected));
    }
}

BOOST_AUTO_TEST_CASE(threads_reuse_each_others_large_buffers) {
    auto const fill = [](std::byte mark) {
        bool is_intact = true;
        quorate::shared_bytes held;
        for (int i = 0; i < 2000; ++i) {
            auto next = quorate::shared_bytes::allocate(300'000);
            *next.mutable_data() = mark;
            is_intact = is_intact && (held.empty() || *held.data() == mark);
            held = std::move(next);
        }
        return is_intact;
    };
    auto other = std::async(std::launch::async, fill, std::byte{1});
    BOOST_TEST(fill(std::byte{2}));
    BOOST_TEST(other.get());
}

BOOST_AUTO_TEST_SUITE_END()
