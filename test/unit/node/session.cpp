// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <deque>
#include <quorate/codec.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node/session.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(node_session)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

struct adder {
    using command = int;
    using result = int;
    int apply(int by) { return sum += by; }
    void save(writer& out) const { out(sum); }
    void load(reader& in) { in(sum); }
    int sum = 0;
};

enum class fate { answered, lost_before, lost_behind, late, refused, session_ends };

/// A node of one, which loses commands and answers as it is told.
struct moody {
    using machine_type = sessions<adder>;
    using command = machine_type::command;
    using result = machine_type::result;
    using default_token = void;
    using executor_type = boost::asio::io_context::executor_type;

    boost::asio::io_context context;
    machine_type machine;
    std::deque<fate> fates;
    std::vector<command> late{};  ///< still on their way
    int proposed = 0;
    std::int64_t then = 0;

    auto get_executor() { return context.get_executor(); }
    result apply(command const& c) {
        return machine.apply(*decode_value<command>(encode_value(c)), {{1, 1}, {{1}, {1}}});
    }
    /// Another client takes its place. Precondition: there may be one session only.
    void end_session() {
        BOOST_TEST((apply(open_session{then += 60'000}).outcome == session_outcome::opened));
    }
    template <class Handler>
    void async_propose(command const& c, Handler handler) {
        ++proposed;
        auto const f = fates.empty() ? fate::answered : fates.front();
        if (!fates.empty()) fates.pop_front();
        result r;
        if (f != fate::late && f != fate::lost_before && f != fate::refused) r = apply(c);
        if (f == fate::session_ends) end_session();
        if (f == fate::late) late.push_back(c);
        error_code const ec = f == fate::answered  ? error_code{}
                              : f == fate::refused ? errc::command_refused
                                                   : errc::outcome_unknown;
        boost::asio::post(context, [handler = std::move(handler), ec, r]() mutable {
            std::move(handler)(ec, ec ? result{} : r);
        });
    }
};

struct client {
    moody node{};
    session<moody> writes{node};

    std::pair<error_code, int> add(int by, duration patience = 10s) {
        std::pair<error_code, int> told{errc::not_running, 0};
        writes.async_propose(by, patience, [&](error_code ec, int sum) { told = {ec, sum}; });
        node.context.restart();
        node.context.run();
        return told;
    }
    int sum() const { return node.machine.machine().sum; }
};
using told = std::pair<error_code, int>;

}  // namespace

BOOST_AUTO_TEST_CASE(whatever_is_lost_each_write_runs_once) {
    client c;
    c.node.fates = {fate::lost_behind, fate::answered,  // the opening
                    fate::lost_before, fate::lost_behind, fate::lost_behind};
    BOOST_TEST((c.add(5) == told{{}, 5}));
    BOOST_TEST((c.add(5) == told{{}, 10}));
    BOOST_TEST(c.node.proposed == 7);
    BOOST_TEST(c.sum() == 10);
}

BOOST_AUTO_TEST_CASE(a_session_that_a_restore_has_set_back_is_replaced) {
    client c;
    BOOST_TEST((c.add(1) == told{{}, 1}));
    auto const backup = c.node.machine;
    BOOST_TEST((c.add(10) == told{{}, 11}));
    c.node.machine = backup;
    BOOST_TEST((c.add(100) == told{{}, 101}));
}

// (rule: given-up-never-runs)
BOOST_AUTO_TEST_CASE(a_write_behind_an_unknown_one_first_makes_sure_of_that) {
    client c;
    BOOST_TEST((c.add(1) == told{{}, 1}));
    c.node.fates = {fate::late};
    BOOST_TEST((c.add(10, 0s) == told{errc::outcome_unknown, 0}));
    BOOST_TEST((c.add(100) == told{{}, 101}));
    for (auto const& l : c.node.late) c.node.apply(l);
    BOOST_TEST(c.sum() == 101);
    // Patience is for repeats: this opens a session, and settles the write before, all the same.
    client other;
    BOOST_TEST((other.add(1, -1s) == told{{}, 1}));
    other.node.fates = {fate::lost_before};
    BOOST_TEST((other.add(10, -1s) == told{errc::outcome_unknown, 0}));
    BOOST_TEST((other.add(1, -1s) == told{{}, 2}));
}

// (rule: unknown-stays-unknown)
BOOST_AUTO_TEST_CASE(a_session_that_ends_behind_an_unknown_try_leaves_it_unknown) {
    client c;
    c.node.apply(limit_sessions{1});
    BOOST_TEST((c.add(1) == told{{}, 1}));
    c.node.fates = {fate::session_ends};
    BOOST_TEST((c.add(1) == told{errc::outcome_unknown, 0}));
    BOOST_TEST(c.sum() == 2);
    // Without such a try it goes on in another session.
    BOOST_TEST((c.add(1) == told{{}, 3}));
    c.node.end_session();
    BOOST_TEST((c.add(1) == told{{}, 4}));
}

BOOST_AUTO_TEST_CASE(too_many_sessions_are_an_error_in_time) {
    client c;
    c.node.apply(limit_sessions{1});
    c.node.apply(open_session{});
    BOOST_TEST((c.add(1, 0s) == told{errc::queue_full, 0}));
    BOOST_TEST(c.sum() == 0);
}

BOOST_AUTO_TEST_CASE(one_write_is_under_way_at_a_time) {
    client c;
    std::vector<error_code> ends;
    for (int i = 0; i < 2; ++i)
        c.writes.async_propose(1, 1s, [&](error_code ec, int) { ends.push_back(ec); });
    BOOST_TEST(ends.empty());
    c.node.context.run();
    BOOST_TEST((ends == std::vector<error_code>{errc::session_busy, {}}));
    BOOST_TEST(c.sum() == 1);
    c.node.fates = {fate::refused};
    BOOST_TEST((c.add(1) == told{errc::command_refused, 0}));
    BOOST_TEST((c.add(1) == told{{}, 2}));
}

BOOST_AUTO_TEST_SUITE_END()
