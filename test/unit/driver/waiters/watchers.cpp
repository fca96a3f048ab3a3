// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/disk/store_lane.hpp>
#include <quorate/driver/detail/waiters/watchers.hpp>
#include <quorate/entry.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/error_category.hpp>
#include <quorate/log_stores/memory.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_waiters_watchers)

using namespace quorate;

namespace {

/// What watchers ask of a core: its log, whose entries from `changed_at` on are of another term.
struct log_like {
    log_index changed_at{100};
    log_index compacted_to{};
    static log_index commit() { return {}; }
    static member_id leader() { return {}; }
    log_id base() const { return {{1}, compacted_to}; }
    static log_base base_at(log_index at) { return {{{1}, at}, {}}; }
    std::optional<term> term_at(log_index i) const { return term{i < changed_at ? 1U : 2U}; }
};

/// The last entry that a watcher is told of five that the disk read; nothing if it goes on waiting.
std::optional<std::uint64_t> told(log_like const& log, std::uint64_t applied) {
    boost::asio::io_context context;
    std::optional<std::uint64_t> last;
    auto const handler = [&](error_code ec, driver::applied_entries const& got) {
        if (!ec) last = got.upto.at.value;
    };
    driver::watchers all;
    driver::requests::changes wants{{{1, 1}, {0}}};
    wants.op = driver::make_operation<error_code, driver::applied_entries>(handler,
                                                                           context.get_executor());
    all.add(std::move(wants), log, {});
    std::vector<bytes_view> const payloads(5);
    all.on_read(1, log, {1, 1}, {applied},
                {driver::seal_run({{1}, {1}}, entry_kind::command, payloads)});
    all.end_all(driver::as_error_code(errc::not_running));
    context.run();
    return last;
}

/// A watcher at index 5 that wants a confirmation after one second.
struct confirming {
    confirming() {
        driver::requests::changes wants{{{1, 1}, {5}}};
        wants.confirm_after = std::chrono::seconds{1};
        wants.op = driver::make_operation<error_code, driver::applied_entries>(
            [this](error_code ec, driver::applied_entries const&) { result = ec; },
            context.get_executor());
        all.add(std::move(wants), log_like{}, {});
    }
    /// The leader is asked at this time, and answers with this read index.
    void ask(int second, log_index answer) {
        all.begin_batch(instant{std::chrono::seconds{second}});
        all.question(1);
        all.released({1, errc::ok, answer});
    }

    boost::asio::io_context context;
    driver::watchers all;
    error_code result;
};

}  // namespace

// (rule: apply-what-the-log-holds)
// (rule: watchers-hold-nothing)
BOOST_AUTO_TEST_CASE(who_watches_is_told_what_is_applied_and_still_in_the_log) {
    BOOST_TEST((told({}, 9) == 5U));
    BOOST_TEST((told({}, 3) == 3U));
    BOOST_TEST((told({{3}}, 9) == 2U));
    BOOST_TEST(!told({{1}}, 9).has_value());
}

// (rule: watchers-hold-nothing)
BOOST_FIXTURE_TEST_CASE(a_watcher_fails_when_its_next_entry_is_compacted, confirming) {
    driver::store_lane<log_stores::memory> disk{{}};
    all.settle(log_like{.compacted_to = {5}}, {1, 1}, {5}, disk);
    BOOST_TEST(!all.empty());
    all.settle(log_like{.compacted_to = {6}}, {1, 1}, {5}, disk);
    context.poll();
    BOOST_TEST((result == errc::log_cut));
}

// (rule: nothing-new-is-confirmed)
BOOST_FIXTURE_TEST_CASE(only_a_question_after_the_wait_confirms_that_nothing_is_new, confirming) {
    ask(0, {5});
    BOOST_TEST(!all.empty());
    ask(1, {5});
    BOOST_TEST(all.empty());
}

// (rule: nothing-new-is-confirmed)
BOOST_FIXTURE_TEST_CASE(a_watcher_goes_on_waiting_if_the_leader_has_more, confirming) {
    ask(1, {6});
    BOOST_TEST(!all.empty());
}

// An upgrade can change the answers of a service, although no command has run.
BOOST_AUTO_TEST_CASE(a_configuration_wakes_only_the_watcher_that_wants_it) {
    auto const wakes = [](bool wants_configurations, entry_kind kind) {
        boost::asio::io_context context;
        driver::watchers all;
        driver::requests::changes wants{{{1, 1}, {5}}};
        wants.confirm_after = std::chrono::seconds{1};
        wants.wants_configurations = wants_configurations;
        wants.op = driver::make_operation<error_code, driver::applied_entries>(
            [](error_code, driver::applied_entries const&) {}, context.get_executor());
        all.add(std::move(wants), log_like{}, {});
        std::vector<bytes_view> const payloads(1);
        all.on_read(1, log_like{}, {1, 1}, {6}, {driver::seal_run({{1}, {6}}, kind, payloads)});
        return all.empty();
    };
    BOOST_TEST(wakes(true, entry_kind::configuration));
    BOOST_TEST(!wakes(true, entry_kind::blank));
    BOOST_TEST(!wakes(false, entry_kind::configuration));
    BOOST_TEST(wakes(false, entry_kind::command));
}

BOOST_AUTO_TEST_SUITE_END()
