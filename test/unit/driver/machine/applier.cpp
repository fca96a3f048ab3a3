// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/driver/detail/machine/applier.hpp>
#include <quorate/machines/adapted.hpp>
#include <quorate/membership/detail/era.hpp>
#include <quorate/since.hpp>
#include <quorate/state_machine.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_machine_applier)

using namespace quorate;
using std::chrono::milliseconds;

namespace {

/// Its clock moves as the machine works.
struct clock_of {
    instant* time;
    instant now() const { return *time; }
};

/// Each command takes 5 ms.
struct slow {
    using command = std::int64_t;
    using result = std::int64_t;
    static constexpr bool loads_in_place = false;
    instant* time;
    std::int64_t value = 0;
    static bool admissible(command c) { return c != 7; }
    result apply(command c) {
        if (c < 0) throw std::runtime_error{"below zero"};
        *time += milliseconds{5};
        return value += c;
    }
    void save(writer& /*out*/) const {}
    void load(reader& /*in*/) {}
};

struct fixture {
    boost::asio::io_context context;
    instant time{};
    driver::applier<slow> machine{slow{&time}};
    driver::machine_turn turn;
    entry_run run_of_all;
    std::vector<std::int64_t> results;
    int answered = 0;

    /// These commands are the entries from 1 on.
    void give(std::vector<std::int64_t> const& commands) {
        std::vector<writer> encoded(commands.size());
        std::vector<bytes_view> views;
        for (std::size_t i = 0; i < commands.size(); ++i) {
            encode_value(encoded[i], commands[i]);
            views.push_back(encoded[i].view());
        }
        run_of_all = driver::seal_run({{1}, {1}}, entry_kind::command, views);
        turn.runs = {&run_of_all, 1};
        turn.last = run_of_all.last();
    }
    void read() {
        auto handler = [this](error_code const&, void const*) { ++answered; };
        turn.reads.push_back(
            {driver::make_operation<error_code, void const*>(handler, context.get_executor()), 0});
    }
    void run(milliseconds lasts) {
        turn.since = time;
        turn.until = time + lasts;
        clock_of clock{&time};
        machine.run(turn, clock);
        auto const gave = machine.results();
        auto const* const first = reinterpret_cast<std::int64_t const*>(gave.first);
        results.insert(results.end(), first, first + gave.at.size());
        machine.forget_results();
        context.restart();
        context.poll();
    }
};

}  // namespace

// Z72: the node answers nobody while the machine runs in its place, so a turn ends by the clock.
BOOST_FIXTURE_TEST_CASE(a_turn_ends_when_its_time_is_over, fixture) {
    give({1, 2, 3, 4, 5});
    read();
    run(milliseconds{8});
    BOOST_TEST(turn.applied.value == 2u);
    BOOST_TEST(answered == 0);
    run(milliseconds{0});  // one entry at least: otherwise it would never end
    BOOST_TEST(turn.applied.value == 3u);
    run(milliseconds{100});
    BOOST_TEST(turn.applied.value == 5u);
    BOOST_TEST(answered == 1);
    BOOST_TEST(results == (std::vector<std::int64_t>{1, 3, 6, 10, 15}),
               boost::test_tools::per_element());
}

// Otherwise there would always be another command first.
BOOST_FIXTURE_TEST_CASE(reads_have_time_of_their_own_behind_a_slow_command, fixture) {
    give({1});
    read();
    read();
    run(milliseconds{1});
    BOOST_TEST(turn.applied.value == 1u);
    BOOST_TEST(answered == 2);
}

BOOST_FIXTURE_TEST_CASE(nothing_is_applied_behind_a_command_that_threw, fixture) {
    give({1, -1, 3});
    read();
    run(milliseconds{100});
    BOOST_TEST(turn.applied.value == 1u);
    BOOST_TEST((turn.bad.code == errc::machine_failed));
    BOOST_TEST(
        turn.bad.text.starts_with(
            "the state machine threw while it applied the command at index 2, of term 1 and "),
        turn.bad.text);
    BOOST_TEST(turn.bad.text.ends_with(" bytes: below zero"));
    BOOST_TEST(answered == 0);
}

// As on a follower, and on a node that has just become the leader.
BOOST_FIXTURE_TEST_CASE(results_are_kept_only_for_callers, fixture) {
    give({1, 2, 3, 4});
    turn.has_callers = false;
    run(milliseconds{8});
    BOOST_TEST(turn.applied.value == 2u);
    BOOST_TEST(results.empty());
    turn.has_callers = true;
    run(milliseconds{100});
    BOOST_TEST(results == (std::vector<std::int64_t>{6, 10}), boost::test_tools::per_element());
}

namespace {

/// Keeps what it was given.
struct album {
    using command = std::pair<std::optional<std::string>, std::vector<std::string>>;
    using result = void;
    std::vector<command>* given;
    void apply(command const& c) { given->push_back(c); }
    void save(writer& /*out*/) const {}
    void load(reader& /*in*/) {}
};

}  // namespace

// The memory of a command serves the next one.
BOOST_AUTO_TEST_CASE(nothing_of_a_command_is_left_in_the_next_one) {
    std::vector<album::command> const sent{
        {"a long text that no string holds in place", {"one", "two"}},
        {std::nullopt, {}},
        {"short", {std::string(100'000, 'x')}},
        {std::nullopt, {"", "three"}}};
    std::vector<album::command> given;
    driver::applier<album> machine{album{&given}};
    driver::machine_turn turn;
    std::vector<std::vector<std::byte>> encoded;
    for (auto const& c : sent) encoded.push_back(encode_value(c));
    std::vector<bytes_view> const views{encoded.begin(), encoded.end()};
    auto const run = driver::seal_run({{1}, {1}}, entry_kind::command, views);
    turn.runs = {&run, 1};
    turn.last = run.last();
    instant time{};
    turn.until = time + milliseconds{1};
    clock_of clock{&time};
    machine.run(turn, clock);
    BOOST_TEST((given == sent));
}

// A look at the clock costs more than a small command.
BOOST_AUTO_TEST_CASE(fast_steps_go_with_few_looks_at_the_clock) {
    struct counting {
        instant time{};
        int looks = 0;
        instant now() { return ++looks, time; }
    } clock;
    driver::paced_steps steps{instant{}, instant{} + milliseconds{10}, 16};
    for (int i = 0; i < 1000; ++i) BOOST_REQUIRE(steps.next(clock));
    BOOST_TEST(clock.looks < 1000 / 12);
    // They become slow: 1 ms each. What is left before the next look is the most that goes beyond.
    auto count = 0;
    for (; steps.next(clock); ++count) clock.time += milliseconds{1};
    BOOST_TEST(count < 16 + 10);
}

namespace {

/// Takes all commands that are due by one call.
struct batching {
    using command = std::int64_t;
    using result = bool;  // its std::vector would give no span
    std::vector<std::size_t>* calls = nullptr;
    std::int64_t value = 0;
    result apply(command c) { return value += c, value % 2 != 0; }
    void apply(std::span<command> commands, std::span<result> results) {
        calls->push_back(commands.size());
        for (std::size_t i = 0; i < commands.size(); ++i) {
            if (commands[i] < 0) throw std::runtime_error{"below zero"};
            results[i] = apply(commands[i]);
        }
    }
    void save(writer& /*out*/) const {}
    void load(reader& /*in*/) {}
};
static_assert(batching_machine<batching> && !batching_machine<slow>);

struct batch_fixture {
    instant time{};
    std::vector<std::size_t> calls;
    driver::applier<batching> machine{batching{&calls}};
    driver::machine_turn turn;
    entry_run run_of_all;
    std::vector<std::uint64_t> told;

    void run(std::vector<std::vector<std::byte>> const& commands) {
        std::vector<bytes_view> const views{commands.begin(), commands.end()};
        run_of_all = driver::seal_run({{1}, {1}}, entry_kind::command, views);
        turn.runs = {&run_of_all, 1};
        turn.last = run_of_all.last();
        turn.until = time + milliseconds{1};
        clock_of clock{&time};
        machine.run(turn, clock);
        for (log_index const at : machine.results().at) told.push_back(at.value);
        machine.forget_results();
    }
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_machine_that_takes_batches_gets_all_that_is_due, batch_fixture) {
    run(std::vector(100, encode_value(std::int64_t{1})));
    BOOST_TEST(calls == std::vector<std::size_t>{100}, boost::test_tools::per_element());
    BOOST_TEST(turn.applied.value == 100u);
    BOOST_TEST(told.size() == 100u);
}

// Otherwise callers would hear "done" of commands that a transaction has rolled back.
BOOST_FIXTURE_TEST_CASE(of_a_batch_that_threw_nothing_is_applied, batch_fixture) {
    auto const one = encode_value(std::int64_t{1});
    run({one, one, one, one, encode_value(std::int64_t{-1}), one});
    BOOST_TEST(turn.applied.value == 0u);
    BOOST_TEST(told.empty());
    BOOST_TEST(turn.bad.text ==
               "the state machine threw while it applied the commands at the indices 1 to 6 "
               "together: below zero");
}

BOOST_FIXTURE_TEST_CASE(a_batch_ends_before_what_is_no_command, batch_fixture) {
    auto const one = encode_value(std::int64_t{1});
    run({one, one, one, one, {}, one});
    BOOST_TEST(turn.applied.value == 4u);
    BOOST_TEST(told.size() == 4u);
    BOOST_TEST((turn.bad.code == errc::command_not_decodable));
}

// The leader asks again, since it was another program that asked first.
BOOST_AUTO_TEST_CASE(what_the_machine_does_not_admit_is_no_command_for_the_log) {
    auto const judged = [](std::int64_t command) {
        writer out;
        encode_value(out, command);
        return driver::traits_of<slow>().judge(out.view());
    };
    BOOST_TEST((judged(6) == errc::ok));
    BOOST_TEST((judged(7) == errc::command_refused));
}

namespace {

struct later_counter {
    using command = std::variant<int, release<2>>;
    void apply(int n) { *sum += n; }
    since<2, int> sum{};
};

/// Its log begins at level 1, and a read waits for all of it.
struct upgrade_fixture {
    upgrade_fixture() {
        turn.isolates_resets = true;
        append_level(1);
        auto handler = [](error_code const&, void const*) {};
        turn.reads.push_back(
            {driver::make_operation<error_code, void const*>(handler, context.get_executor()), 0});
    }
    void append(entry_kind kind, bytes_view payload) {
        turn.last = next(turn.last);
        log.push_back(driver::seal_run({{1}, turn.last}, kind, {&payload, 1}));
        turn.runs = log;
    }
    void append_command() { append(entry_kind::command, encode_value(later_counter::command{1})); }
    void append_level(std::uint32_t level) {
        writer out;
        membership::encode(out, membership::era{{1, 1}, level});
        append(entry_kind::configuration, out.view());
    }
    /// Takes a turn that has enough time, and returns the last applied index.
    std::uint64_t run() {
        instant time{};
        turn.until = time + milliseconds{1};
        clock_of clock{&time};
        machine.run(turn, clock);
        machine.forget_results();
        return turn.applied.value;
    }
    int sum() { return machine.machine().machine().sum; }

    boost::asio::io_context context;
    driver::applier<adapted<later_counter>> machine{{}};
    driver::machine_turn turn;
    std::vector<entry_run> log;
};

}  // namespace

// (rule: resets-leave-the-strand)
BOOST_FIXTURE_TEST_CASE(the_entry_that_begins_a_release_has_its_own_turn, upgrade_fixture) {
    append_command();
    append_level(1);
    append_level(2);
    append_command();
    append_level(2);
    BOOST_TEST(run() == 3U);
    BOOST_TEST((turn.is_reset_next && sum() == 1));
    BOOST_TEST(run() == 4U);
    BOOST_TEST((!turn.is_reset_next && sum() == 0));
    BOOST_TEST(run() == 6U);
    BOOST_TEST((!turn.is_reset_next && sum() == 1));
}

// Otherwise a query would run on the disk's executor.
BOOST_FIXTURE_TEST_CASE(no_read_runs_in_the_turn_of_a_reset, upgrade_fixture) {
    append_level(2);
    BOOST_TEST(run() == 1U);
    BOOST_TEST(run() == 2U);
    BOOST_TEST(turn.answered == 0U);
    run();
    BOOST_TEST(turn.answered == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
