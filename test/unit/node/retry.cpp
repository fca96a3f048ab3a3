// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/error.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/node/retry.hpp>
#include <set>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(node_retry)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

/// Ends each write with the next of these errors.
struct moody {
    using command = int;
    using result = int;
    using default_token = void;
    using executor_type = boost::asio::io_context::executor_type;
    boost::asio::io_context& context;
    std::vector<errc> moods;
    std::vector<int> got{};

    auto get_executor() { return context.get_executor(); }
    template <class Handler>
    void async_propose(int c, Handler handler) {
        auto const mood = moods.at(got.size());
        got.push_back(c);
        boost::asio::post(context, [handler = std::move(handler), mood, c]() mutable {
            std::move(handler)(mood == errc::ok ? error_code{} : make_error_code(mood), c + 1);
        });
    }
};

/// How it ends, and with what.
std::pair<error_code, int> end_of(moody& node, duration patience,
                                  repeatable kind = repeatable::counts_twice) {
    std::pair<error_code, int> told{errc::not_running, 0};
    async_propose_until(node, 7, patience, kind, [&](error_code ec, int given) {
        told = {ec, given};
    });
    node.context.restart();
    node.context.run();
    return told;
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_error_says_whether_a_retry_is_worth_it) {
    std::set<errc> const worth{
        errc::session_busy,         errc::queue_full,       errc::no_leader,
        errc::not_leader,           errc::leadership_lost,  errc::leader_not_ready,
        errc::transfer_in_progress, errc::no_configuration, errc::change_in_progress};
    for (int n = 0; n <= static_cast<int>(errc::level_too_low); ++n) {
        auto const e = static_cast<errc>(n);
        auto const why = e == errc::ok ? error_code{} : make_error_code(e);
        BOOST_TEST(pause_before_retry(why).has_value() == worth.contains(e), to_string(e));
        bool const once = worth.contains(e) || e == errc::outcome_unknown;
        BOOST_TEST(pause_before_retry(why, repeatable::counts_once).has_value() == once);
    }
    BOOST_TEST(!pause_before_retry(boost::asio::error::eof).has_value());
    auto last = duration{};
    for (unsigned attempt = 0; attempt < 100; ++attempt) {
        auto const pause = *pause_before_retry(errc::no_leader, repeatable::counts_twice, attempt);
        BOOST_TEST((last <= pause && pause <= 1s));
        last = pause;
    }
    BOOST_TEST((last == 1s));
}

BOOST_AUTO_TEST_CASE(a_write_is_repeated_as_long_as_that_may_help) {
    boost::asio::io_context context;
    moody twice{context, {errc::queue_full, errc::queue_full, errc::ok}};
    BOOST_TEST((end_of(twice, 10s) == std::pair{error_code{}, 8}));
    BOOST_TEST((twice.got == std::vector{7, 7, 7}));

    moody impatient{context, {errc::queue_full, errc::ok}};
    BOOST_TEST((end_of(impatient, 1ms).first == errc::queue_full));
    BOOST_TEST(impatient.got.size() == 1U);

    moody useless{context, {errc::command_too_large}};
    BOOST_TEST((end_of(useless, 10s).first == errc::command_too_large));

    // It may have been executed.
    moody unsure{context, {errc::outcome_unknown, errc::ok}};
    BOOST_TEST((end_of(unsure, 10s).first == errc::outcome_unknown));
    BOOST_TEST(unsure.got.size() == 1U);
    // The last try was refused, and the first one may have been executed all the same.
    moody doubtful{context, {errc::outcome_unknown, errc::command_refused}};
    BOOST_TEST((end_of(doubtful, 10s, repeatable::counts_once).first == errc::outcome_unknown));
    moody once{context, {errc::outcome_unknown, errc::ok}};
    BOOST_TEST(!end_of(once, 10s, repeatable::counts_once).first);
}

BOOST_AUTO_TEST_CASE(the_longest_patience_of_every_unit_waits) {
    boost::asio::io_context context;
    auto const check = [&](auto patience, errc expected) {
        moody node{context, {errc::queue_full, errc::ok}};
        error_code told = errc::not_running;
        async_propose_until(node, 7, patience, [&](error_code ec, int) { told = ec; });
        context.restart();
        context.run();
        BOOST_TEST(told.value() == static_cast<int>(expected));
    };
    check(duration::max(), errc::ok);
    check(std::chrono::seconds::max(), errc::ok);
    check(std::chrono::hours::min(), errc::queue_full);
}

// No handler may block here: the write must end without its timer expiring.
BOOST_AUTO_TEST_CASE(a_cancellation_ends_a_pause_at_once) {
    boost::asio::io_context context;
    moody node{context, {errc::no_leader, errc::ok}};
    boost::asio::cancellation_signal signal;
    error_code told;
    async_propose_until(
        node, 7, 10s,
        boost::asio::bind_cancellation_slot(signal.slot(), [&](error_code ec, int) { told = ec; }));
    context.run_one();  // the first try fails
    signal.emit(boost::asio::cancellation_type::terminal);
    context.poll();
    BOOST_TEST((told == errc::cancelled));
    BOOST_TEST(node.got.size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
