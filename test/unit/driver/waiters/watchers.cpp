// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/driver/calls/operation.hpp>
#include <quorate/driver/entry_batch.hpp>
#include <quorate/driver/waiters/watchers.hpp>
#include <quorate/entry.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/error_category.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_waiters_watchers)

using namespace quorate;

namespace {

/// What watchers ask of a core: its log, whose entries from `changed_at` on are of another term.
struct log_like {
    log_index changed_at{100};
    static log_index commit() { return {}; }
    static member_id leader() { return {}; }
    static log_id base() { return {}; }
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

}  // namespace

// (rule: apply-what-the-log-holds)
// (rule: watchers-hold-nothing)
BOOST_AUTO_TEST_CASE(who_watches_is_told_what_is_applied_and_still_in_the_log) {
    BOOST_TEST((told({}, 9) == 5U));
    BOOST_TEST((told({}, 3) == 3U));
    BOOST_TEST((told({{3}}, 9) == 2U));
    BOOST_TEST(!told({{1}}, 9).has_value());
}

BOOST_AUTO_TEST_SUITE_END()
