// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <deque>
#include <map>
#include <memory>
#include <quorate/service/machine/table_of.hpp>
#include <quorate/service/machine/watch_desk.hpp>
#include <string>
#include <support/served_machine.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_machine_watch_desk)

using namespace quorate::service;
using namespace served_test;
using quorate::errc;
using quorate::error_code;
namespace driver = quorate::driver;

namespace {

/// Both desks, at a node whose every step the test takes.
struct desks_at_a_node {
    using machine = quorate::sessions<tally>;

    desks_at_a_node() {
        node_calls node;
        node.write = [this](quorate::bytes_view entry, driver::write_operation op) {
            writes.emplace_back(quorate::decode_value<machine::command>(entry).value(),
                                std::move(op));
            return ++last_id;
        };
        node.read = [this](driver::read_operation op, auto const&) {
            return reads.emplace(++last_id, std::move(op)).first->first;
        };
        node.cancel = [this](std::uint64_t id) {
            ++cancellations;
            if (auto read = reads.extract(id))
                driver::complete(read.mapped(), errc::cancelled, nullptr);
        };
        node.seen = [] { return quorate::log_position{}; };
        node.await_change = [this](auto const&, auto done) -> callback<> {
            changed = std::move(done);
            return [] {};
        };
        calls = std::make_shared<call_desk>(strand, std::move(node), table, limits);
        watches = std::make_shared<watch_desk>(strand, calls, limits);
        client->deliver = [this](pending_request const& request, reply_message const& reply) {
            BOOST_TEST(replies.emplace(request.number, reply.error).second);
        };
    }
    ~desks_at_a_node() {
        watches->close();
        poll();
    }
    void poll() {
        context.restart();
        context.poll();
    }
    void answer_reads() {
        driver::asked_machine const asked{&state, {{1, 1}, {applied}}};
        for (auto& [id, op] : std::exchange(reads, {})) driver::complete(op, error_code{}, &asked);
        poll();
    }
    void end_write(errc why) {
        machine::result result;
        driver::complete(writes.front().second, driver::as_error_code(why),
                         driver::write_result{&result, {}});
        writes.pop_front();
        poll();
    }
    errc watch(std::uint64_t number, std::int64_t known) const {
        auto const query = query_bytes(tally::total{});
        return watches->add({tag_of(bytes_of(encoded(known))), bytes_of(query)}, client, number)
            .code;
    }

    static constexpr machine_table table{{.has_sessions = true},
                                         {},
                                         &prepare_write<machine>,
                                         &read_result<machine>,
                                         &answer_query<machine>};
    quorate::server_limits limits{.memory_bytes_max = 100'000, .watches_max = 3};
    boost::asio::io_context context;
    port_executor strand{context.get_executor()};
    machine state;
    std::uint64_t applied = 1;
    std::uint64_t last_id = 0;
    std::size_t cancellations = 0;
    std::deque<std::pair<machine::command, driver::write_operation>> writes;
    std::map<std::uint64_t, driver::read_operation> reads;
    callback<error_code, quorate::log_position> changed;
    std::shared_ptr<call_desk> calls;
    std::shared_ptr<watch_desk> watches;
    receiver_pointer client = std::make_shared<reply_receiver>();
    std::map<std::uint64_t, errc> replies;
};

using outcomes = std::map<std::uint64_t, errc>;

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_watch_ends_when_its_answer_changes, desks_at_a_node) {
    watch(1, 5);
    watch(2, 0);
    answer_reads();
    BOOST_TEST((replies == outcomes{{1, errc::ok}}));
    state.apply(tally::add{1}, {});
    std::exchange(changed, {})(errc::log_cut, {});  // a snapshot has brought that change
    poll();
    applied = 9;
    answer_reads();
    BOOST_TEST((replies == outcomes{{1, errc::ok}, {2, errc::ok}}));
}

// (rule: watches-need-a-leader)
BOOST_FIXTURE_TEST_CASE(watches_fail_at_a_node_that_is_cut_off, desks_at_a_node) {
    watch(1, 0);
    answer_reads();
    std::exchange(changed, {})({}, {{1, 1}, {1}});
    poll();
    BOOST_TEST(replies.empty());
    std::exchange(changed, {})(errc::no_leader, {});
    poll();
    BOOST_TEST((replies == outcomes{{1, errc::no_leader}}));
}

BOOST_FIXTURE_TEST_CASE(watches_are_bounded_and_give_their_places_back, desks_at_a_node) {
    watch(1, 0);
    BOOST_TEST((watch(1, 0) == errc::request_invalid));
    watch(2, 0);
    watch(3, 0);
    BOOST_TEST((watch(4, 0) == errc::queue_full));
    watches->cancel(*client, 2);  // while its first read is in flight
    answer_reads();
    BOOST_TEST((replies == outcomes{{2, errc::cancelled}}));
    client->is_waiting = [] { return false; };
    watches->sweep();
    BOOST_TEST(replies.size() == 3U);
    BOOST_TEST((watch(4, 0) == errc::ok));
    watches->close();
    BOOST_TEST((replies.at(4) == errc::not_running && watch(5, 0) == errc::not_running));
}

BOOST_FIXTURE_TEST_CASE(one_batch_of_answers_takes_bounded_memory, desks_at_a_node) {
    auto const query = query_bytes(tally::filler{30'000});
    for (std::uint64_t i = 1; i <= 4; ++i) calls->read({{}, bytes_of(query)}, client, i);
    answer_reads();
    calls->read({{}, bytes_of(query)}, client, 5);
    answer_reads();
    BOOST_TEST((replies == outcomes{{1, errc::ok},
                                    {2, errc::ok},
                                    {3, errc::queue_full},
                                    {4, errc::queue_full},
                                    {5, errc::ok}}));
}

BOOST_FIXTURE_TEST_CASE(a_read_ends_when_it_is_cancelled_or_late, desks_at_a_node) {
    auto const query = query_bytes(tally::total{});
    for (std::uint64_t i = 1; i <= 2; ++i) calls->read({{}, bytes_of(query)}, client, i);
    auto const now = std::chrono::steady_clock::now();
    calls->expire(now);
    calls->cancel_reads(*client, 2);
    poll();
    BOOST_TEST((replies == outcomes{{2, errc::cancelled}}));
    calls->expire(now + limits.request_time);
    poll();
    BOOST_TEST(replies.size() == 2U);
}

BOOST_FIXTURE_TEST_CASE(a_read_is_cancelled_at_the_node_only_once, desks_at_a_node) {
    auto const query = query_bytes(tally::total{});
    for (std::uint64_t i = 1; i <= 2; ++i) calls->read({{}, bytes_of(query)}, client, i);
    for (int i = 0; i < 3; ++i) calls->cancel_reads(*client, 2);
    calls->cancel_reads(*client);
    poll();
    BOOST_TEST(cancellations == 2U);
    BOOST_TEST((replies == outcomes{{1, errc::cancelled}, {2, errc::cancelled}}));
}

BOOST_FIXTURE_TEST_CASE(a_watch_that_has_ended_leaves_no_read_at_the_node, desks_at_a_node) {
    watch(1, 0);
    answer_reads();
    watch(2, 0);
    watches->cancel(*client);
    poll();
    BOOST_TEST(reads.empty());
    BOOST_TEST(cancellations == 1U);
}

BOOST_FIXTURE_TEST_CASE(the_owner_is_left_out_only_below_its_level, desks_at_a_node) {
    auto const command = command_bytes(tally::add{1});
    client_write const w{.session = {{1, 1}, 1},
                         .number = 1,
                         .lowest = 1,
                         .owner = {9},
                         .command = bytes_of(command),
                         .may = quorate::right::write};
    calls->write(w, client, 1);
    BOOST_TEST(writes.front().first.window().owner.value == 9U);
    auto const digest = writes.front().first.digest();
    end_write(errc::level_too_low);
    BOOST_REQUIRE(writes.size() == 1);
    BOOST_TEST((!writes.front().first.window().owner && writes.front().first.digest() == digest));
    end_write(errc::ok);
    calls->write(w, client, 2);  // the level has been raised
    end_write(errc::ok);
    calls->write(w, client, 3);
    end_write(errc::level_too_low);  // for its command
    BOOST_TEST((replies == outcomes{{1, errc::ok}, {2, errc::ok}, {3, errc::level_too_low}}));
}

BOOST_AUTO_TEST_SUITE_END()
