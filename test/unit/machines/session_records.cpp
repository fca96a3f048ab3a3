// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/known_types.hpp>
#include <quorate/machines/session_records.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/testing/durable_machine_suite.hpp>
#include <stdexcept>
#include <support/durable_counter.hpp>
#include <vector>

// Whole nodes that crash with such a machine are in node/durable_machine.cpp.
BOOST_AUTO_TEST_SUITE(machines_session_records)

using namespace quorate;
using quorate_test::durable_counter;

namespace {

using machine = sessions<durable_counter>;
static_assert(check_state_machine<machine>() && durable_machine<machine>);

struct place {
    quorate_test::machine_disk disk;
    quorate_test::machine_disk copy;

    machine open() { return machine{durable_counter{&disk}}; }
    machine image() { return machine{durable_counter{&(copy = disk)}}; }
};

/// Sessions that open, write, repeat writes and close.
std::vector<machine::command> commands() {
    std::vector<machine::command> all;
    for (std::uint64_t slot = 0; slot < 4; ++slot) {
        session_id const s{{1, 1}, (1U << 20U) + slot};
        all.emplace_back(open_owned_session{{slot}, 1});
        for (std::uint64_t k = 2; k <= 12; ++k)
            all.emplace_back(once_in_window<std::int64_t>{s, k / 2, k / 4, 1, {slot}, 1});
        if (slot == 3) all.emplace_back(close_session{s, {slot}});
    }
    all.emplace_back(limit_sessions{9});
    return all;
}

}  // namespace

// The suite kills the machine after each command, commit, load and exchange, and compares what
// `save` writes, which includes the sessions (rule: sessions-commit-with-the-state).
BOOST_AUTO_TEST_CASE(a_kill_at_any_point_leaves_the_sessions_of_the_last_commit) {
    place p;
    for (auto const& finding : testing::durable_machine_suite(p, commands())) BOOST_ERROR(finding);
    BOOST_TEST(p.open().machine().value() >= 24);
}

BOOST_AUTO_TEST_CASE(a_database_from_before_sessions_has_none) {
    place p;
    machine_position const at{{1, 2}, {{1}, {5}}};
    durable_counter plain{&p.disk};
    plain.apply(7);
    plain.commit(at);
    auto m = p.open();
    BOOST_TEST((m.position() == at));
    m.use_level(1);
    BOOST_TEST(m.apply(1, {}).what == 8);
    // The level may rise before the wrapper's first commit.
    m.use_level(levels::with_sessions | 1U);
    BOOST_TEST(m.apply(1, {}).what == 9);
}

BOOST_AUTO_TEST_CASE(the_loss_of_all_records_is_noticed_at_a_level_with_sessions) {
    place p;
    machine_position const at{{1, 2}, {{1}, {5}}};
    p.open().commit(at);
    auto whole = p.open();
    whole.use_level(levels::with_sessions | 1U);
    BOOST_TEST(whole.apply(1, {}).what == 1);

    p.disk.states.rbegin()->second.session_records.clear();
    auto m = p.open();
    m.use_level(levels::with_sessions | 1U);
    writer out;
    BOOST_CHECK_THROW(m.apply(1, {}), std::runtime_error);
    BOOST_CHECK_THROW(m.save(out), std::runtime_error);
    BOOST_CHECK_THROW(m.commit(at), std::runtime_error);
    BOOST_TEST(p.disk.states.rbegin()->second.session_records.empty());
}

BOOST_AUTO_TEST_CASE(an_altered_bit_in_a_record_is_noticed) {
    place p;
    auto m = p.open();
    m.apply(open_session{1}, {{1, 1}, {}});
    m.commit({{1, 2}, {{1}, {5}}});
    for (auto& record : p.disk.states.rbegin()->second.session_records)
        for (auto& byte : record.second) {
            byte ^= std::byte{1};
            BOOST_CHECK_THROW(p.open().position(), std::runtime_error);
            byte ^= std::byte{1};
        }
    BOOST_CHECK_NO_THROW(p.open().position());
}

BOOST_AUTO_TEST_CASE(a_missing_or_cut_record_is_noticed) {
    place p;
    auto m = p.open();
    for (auto const& c : commands()) m.apply(c, {{1, 1}, {}});
    m.commit({{1, 2}, {{1}, {5}}});
    auto& records = p.disk.states.rbegin()->second.session_records;
    auto const whole = records;
    BOOST_REQUIRE(whole.size() == 5U);
    for (auto const& [key, record] : whole)
        for (auto const size : {std::size_t{0}, record.size() - 1, record.size() + 1}) {
            records = whole;
            records[key].resize(size);
            BOOST_CHECK_THROW(p.open().position(), std::runtime_error);
        }
}

BOOST_AUTO_TEST_SUITE_END()
