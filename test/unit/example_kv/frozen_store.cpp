// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <atomic>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <programs/kv/store.hpp>
#include <quorate/testing/state_machine_suite.hpp>
#include <random>
#include <string>
#include <thread>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(example_kv_frozen_store)

namespace {

template <class Saved>
std::vector<std::byte> bytes_of(Saved const& s) {
    quorate::writer out;
    s.save(out);
    return {out.view().begin(), out.view().end()};
}

/// All kinds of commands, on few keys, so that they meet.
kv::operation draw_operation(std::mt19937& dice, unsigned keys) {
    auto const key = [&] { return "key " + std::to_string(dice() % keys); };
    kv::lifetime const life{kv::lifetime_kind::lasts, static_cast<std::int64_t>(dice() % 50)};
    switch (dice() % 16) {
        case 8: return kv::set_for{{key(), "ends"}, life};
        case 9: return kv::limit_life{key(), life};
        case 10: return kv::limit_life{key(), {}, kv::life_if::ending};
        case 11: return kv::set_many{{{key(), "1"}, {key(), "2"}}, dice() % 2 == 0};
        case 12: return kv::take_value{key()};
        case 13: return kv::drop_ended{};
        case 14: return dice() % 100 == 0 ? kv::operation{kv::delete_all{}} : kv::drop_ended{};
        case 0: return kv::delete_keys{{key(), key()}};
        case 1: return kv::add_number{key(), 1};
        case 2:
        case 3: return kv::append_text{key(), "and a tail"};
        case 4: return kv::set_value{key(), "7", kv::set_if::missing, true};
        default: return kv::set_value{key(), std::string(dice() % 100, 'v')};
    }
}
/// Clocks differ: times go back now and then.
kv::store::command draw(std::mt19937& dice, unsigned keys) {
    static std::int64_t time = 1000;
    time += static_cast<std::int64_t>(dice() % 4);
    auto const now = time - static_cast<std::int64_t>(dice() % 20);
    if (dice() % 4 != 0) return kv::timed{now, draw_operation(dice, keys)};
    auto const number = dice() % 8;
    quorate::session_id const session{{1, 1}, (1 << 20) + number % 3};
    if (dice() % 8 == 0) return kv::begin_session{now};
    if (dice() % 4 == 0)
        return kv::numbered{session, number, number, kv::timed{now, draw_operation(dice, keys)}};
    kv::transaction t{now, 2, {}, {}};
    if (dice() % 2 == 0) t.watched.push_back({"key 1", dice() % 2 == 0, dice() % 100});
    t.steps = {draw_operation(dice, keys), kv::look{{"GET", "key 1"}}, kv::answered{"+OK\r\n"},
               draw_operation(dice, keys)};
    return t;
}

}  // namespace

BOOST_AUTO_TEST_CASE(it_is_a_state_machine) {
    std::mt19937 dice{1};
    std::vector<kv::store::command> commands;
    for (int i = 0; i < 300; ++i) commands.push_back(draw(dice, 40));
    for (auto const& finding :
         quorate::testing::state_machine_suite([] { return kv::store{}; }, commands))
        BOOST_ERROR(finding);
}

// The sanitizer for threads sees whether the two touch the same memory. The flag is relaxed and
// the thread is joined late, since they would otherwise order what the store has to order itself.
BOOST_AUTO_TEST_CASE(a_thread_saves_it_while_commands_are_applied) {
    std::mt19937 dice{2};
    kv::store store;
    for (int i = 0; i < 5000; ++i) store.apply(draw(dice, 1000));
    for (int round = 0; round < 5; ++round) {
        auto const then = bytes_of(store);
        std::vector<std::byte> saved;
        std::atomic<bool> done = false;
        std::thread saver{[&, frozen = store.freeze()]() mutable {
            saved = bytes_of(frozen);
            frozen = {};
            done.store(true, std::memory_order_relaxed);
        }};
        while (!done.load(std::memory_order_relaxed)) store.apply(draw(dice, 1000));
        for (int i = 0; i < 5000; ++i) store.apply(draw(dice, 1000));
        saver.join();
        BOOST_TEST((saved == then));
    }
}

BOOST_AUTO_TEST_CASE(a_load_believes_no_number_and_takes_no_key_twice) {
    auto const load = [](kv::store& s, std::uint64_t count, std::vector<std::string> texts) {
        quorate::writer out;
        out.u64(0);  // time and revision
        out.u64(0);
        out.u64(count);
        for (std::size_t i = 0; i < texts.size(); i += 2) {
            out.text(texts[i]);
            out.text(texts[i + 1]);
            out.u64(0);  // deadline and revision
            out.u32(0);
        }
        quorate::reader in{out.view()};
        s.load(in, 1);
        return in.done();
    };
    kv::store store;
    BOOST_TEST(!load(store, ~std::uint64_t{0}, {"a", "1", "b", "2"}));
    BOOST_TEST(!load(store, 2, {"a", "1", "a", "2"}));
    BOOST_TEST(load(store, 2, {"a", "1", "b", "2"}));
    BOOST_TEST(store.size() == 2U);
    BOOST_TEST(*store.find("b") == "2");
}

BOOST_AUTO_TEST_SUITE_END()
