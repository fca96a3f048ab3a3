// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/core/detail/raft.hpp>
#include <quorate/driver/detail/waiters/waiters.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_waiters_waiters)

using namespace quorate;

namespace {

struct machine {
    using command = std::int64_t;
    using result = std::int64_t;
    result apply(command c) { return c; }
    void save(writer&) const {}
    void load(reader&) {}
};

struct policies : default_policies {
    using log_store = log_stores::memory;
};

node_options<policies> room_for_two_reads() {
    node_options<policies> options;
    options.leader_wait = {};
    options.reads_max = 2;
    return options;
}

/// What waiters look at in a core.
struct office_of {
    quorate::role role = quorate::role::follower;
    quorate::term term;
    member_id known;
    log_index committed;
    quorate::role current_role() const { return role; }
    quorate::term current_term() const { return term; }
    member_id leader() const { return known; }
    member_id self() const { return {{1}, {1, 1}}; }
    log_index commit() const { return committed; }
};

constexpr member_id other{{2}, {2, 2}};

struct fixture {
    struct no_endpoint {
        no_endpoint& host() { return *this; }
        static void on_writes_begun(std::size_t /*count*/) {}
        static bool has_full_member() { return false; }
        static disk_level own_disk_level() { return disk_level::ample; }
        static disk_level disk_level_of(node_id) { return disk_level::ample; }
        bool has_room = true;
        bool takes_writes = true;
        bool send(parcel&&) { return false; }
        cluster_id cluster() const { return {1, 1}; }
        bool reaches(member_id) const { return false; }
        bool may_wake() const { return has_room; }
        bool may_write() const { return takes_writes; }
        static bool take_urgent_turn(bool) { return true; }
        static instant take_retry_time() { return {}; }
    };

    boost::asio::io_context context;
    no_endpoint endpoint;
    node_options<policies> options = room_for_two_reads();
    driver::store_lane<log_stores::memory> disk{options.store};
    driver::machine_lane<policies> lane{driver::hosted_machine::host(machine{}), disk, options};
    node_status status;
    driver::waiters<policies, no_endpoint> waiters{endpoint, disk, lane, options, status};
    std::optional<errc> ended[4];

    fixture() { waiters.begin_batch({}); }

    driver::pending_read read(std::size_t n) {
        auto handler = [this, n](error_code const& why, void const*) {
            ended[n] = static_cast<errc>(why.value());
        };
        return {driver::make_operation<error_code, void const*>(std::move(handler),
                                                                context.get_executor()),
                n};
    }
    /// A read that may run at an index.
    void released(std::size_t n, log_index at) {
        std::vector<driver::pending_read> batch;
        batch.push_back(read(n));
        auto const token = waiters.take(batch);
        BOOST_REQUIRE(token.has_value());
        waiters.reads().released({*token, errc::ok, at});
    }
    /// Starts a batch at this time.
    void at(int millisecond) {
        instant const now{std::chrono::milliseconds{millisecond}};
        waiters.begin_batch(now);
        waiters.reads().ask_at(now);
    }
    /// Asks the leader for a read, and returns the token of the question.
    std::uint64_t ask(std::size_t n) {
        std::vector<driver::pending_read> batch;
        batch.push_back(read(n));
        return waiters.reads().add(batch);
    }
    /// Whether a read with this condition is taken without a new question to the leader.
    bool takes(std::size_t n, driver::read_condition const& condition) {
        std::vector<driver::pending_read> batch;
        batch.push_back(read(n));
        batch.back().condition = std::make_unique<driver::read_condition>(condition);
        waiters.reads().take_conditional(batch, condition.seen.cluster, {});
        return batch.empty();
    }
    bool takes_aged(std::size_t n, int milliseconds) {
        return takes(n, {{}, std::chrono::milliseconds{milliseconds}});
    }
    /// How many reads run when the log is applied up to an index.
    std::size_t ready_at(log_index applied) {
        driver::read_waiters::batch_type ready;
        waiters.reads().take_ready(applied, ready);
        return ready.size();
    }
    void run() {
        context.restart();
        context.poll();  // what waits is work: run() would wait for it
    }
};

}  // namespace

// On an idle cluster it would wait for ever: the entry may be a blank one that nobody else has.
BOOST_AUTO_TEST_CASE(
    a_read_that_waits_for_more_than_is_committed_ends_with_the_leader_that_released_it) {
    for (bool const leader_lost : {false, true}) {
        fixture d;
        d.waiters.on_office_changed(office_of{.term = {3}, .known = other, .committed = {4}});
        d.released(0, {5});
        d.released(1, {4});
        d.waiters.on_office_changed(
            office_of{.term = {3}, .known = leader_lost ? member_id{} : other, .committed = {4}});
        d.run();
        BOOST_TEST(
            (d.ended[0] == (leader_lost ? std::optional{errc::leadership_lost} : std::nullopt)));
        BOOST_TEST(!d.ended[1].has_value());  // its entry is committed here: it will be applied
        driver::read_waiters::batch_type ready;
        d.waiters.reads().take_ready({4}, ready);
        BOOST_TEST(ready.size() == 1U);
    }
}

BOOST_AUTO_TEST_CASE(a_node_without_a_cluster_calls_no_position_foreign) {
    fixture d;
    for (std::size_t const n : {0U, 1U}) {
        std::vector<driver::pending_read> batch;
        batch.push_back(d.read(n));
        batch.back().condition =
            std::make_unique<driver::read_condition>(driver::read_condition{{{7, 7}, {1}}, {}});
        d.waiters.reads().take_conditional(batch, {n, n}, {});
    }
    d.run();
    BOOST_TEST((d.ended[0] == errc::no_leader));
    BOOST_TEST((d.ended[1] == errc::wrong_cluster));
}

BOOST_AUTO_TEST_CASE(reads_beyond_the_bound_are_rejected_and_the_first_ones_kept) {
    fixture d;
    std::vector<driver::pending_read> batch;
    for (std::size_t n = 0; n < 3; ++n) batch.push_back(d.read(n));
    BOOST_TEST(d.waiters.take(batch).has_value());
    d.run();
    BOOST_TEST(!d.ended[0].has_value());
    BOOST_TEST(!d.ended[1].has_value());
    BOOST_TEST((d.ended[2] == errc::queue_full));
    batch.clear();
    batch.push_back(d.read(3));
    BOOST_TEST(!d.waiters.take(batch).has_value());
    d.run();
    BOOST_TEST((d.ended[3] == errc::queue_full));
}

// (rule: age-counts-from-the-question)
BOOST_AUTO_TEST_CASE(what_was_asked_at_the_same_time_may_be_older) {
    fixture d;
    d.at(1000);
    d.released(0, {4});
    BOOST_TEST(!d.takes_aged(1, 0));
    BOOST_TEST(d.takes_aged(2, 1));
}

// (rule: age-counts-from-the-question)
BOOST_AUTO_TEST_CASE(a_slow_answer_is_as_old_as_its_question) {
    fixture d;
    d.at(1000);
    auto const token = d.ask(0);
    d.at(1500);
    BOOST_TEST(!d.takes_aged(1, 500));
    BOOST_TEST(d.takes_aged(1, 501));  // it shares the question in flight
    d.waiters.reads().released({token, errc::ok, {4}});
    BOOST_TEST(!d.takes_aged(2, 500));
    BOOST_TEST(d.takes_aged(2, 501));
}

BOOST_AUTO_TEST_CASE(a_question_that_failed_confirms_no_state) {
    fixture d;
    d.at(1000);
    d.waiters.reads().released({d.ask(0), errc::leadership_lost, {}});
    BOOST_TEST(!d.takes_aged(1, 500));
}

BOOST_AUTO_TEST_CASE(a_read_by_age_waits_for_the_confirmed_index) {
    fixture d;
    d.at(1000);
    d.released(0, {4});
    d.ask(1);  // so the next read cannot join the batch of the first
    BOOST_REQUIRE(d.takes_aged(2, 500));
    BOOST_TEST(d.ready_at({3}) == 0U);
    BOOST_TEST(d.ready_at({4}) == 2U);
}

// No other node may have that entry, and an idle cluster would never reach its index.
BOOST_AUTO_TEST_CASE(an_uncommitted_index_is_forgotten_with_its_leader) {
    for (std::uint64_t const commit : {3U, 4U}) {
        fixture d;
        d.at(1000);
        d.released(0, {4});
        d.waiters.reads().lose_leader({commit});
        BOOST_TEST(d.takes_aged(1, 500) == (commit == 4));
    }
}

BOOST_AUTO_TEST_CASE(a_read_by_position_runs_when_that_entry_is_applied) {
    fixture d;
    BOOST_REQUIRE(d.takes(0, {{{1, 1}, {4}}, {}}));
    BOOST_TEST(d.ready_at({3}) == 0U);
    BOOST_TEST(d.ready_at({4}) == 1U);
}

BOOST_AUTO_TEST_CASE(a_read_by_position_is_cancelled_in_any_order_of_ids) {
    for (auto const& ids : {std::vector<std::size_t>{0, 1, 3}, std::vector<std::size_t>{3, 0, 1}}) {
        fixture d;
        for (auto const id : ids) BOOST_REQUIRE(d.takes(id, {{{1, 1}, {4}}, {}}));
        BOOST_TEST(!d.waiters.reads().cancel(2));
        BOOST_TEST(d.waiters.reads().cancel(3));
        BOOST_TEST(!d.waiters.reads().cancel(3));
        BOOST_TEST(d.waiters.reads().cancel(1));
        BOOST_TEST(d.ready_at({4}) == 1U);
    }
}

BOOST_AUTO_TEST_CASE(what_is_cancelled_is_found_wherever_it_waits) {
    fixture d;
    driver::gathered g;
    g.reads.push_back(d.read(0));
    d.released(1, {9});
    BOOST_TEST(d.waiters.cancel(g, {0}));
    BOOST_TEST(d.waiters.cancel(g, {1}));
    BOOST_TEST(!d.waiters.cancel(g, {1}));  // it is over
    BOOST_TEST(!d.waiters.cancel(g, {3}));
    d.run();
    BOOST_TEST((d.ended[0] == errc::cancelled));
    BOOST_TEST((d.ended[1] == errc::cancelled));
}

// (rule: snapshot-within-the-log)
BOOST_FIXTURE_TEST_CASE(entries_from_the_disk_wait_while_a_snapshot_waits_for_a_sync, fixture) {
    struct lagging_disk {
        log_index stable{3};
        log_index stable_index() const { return stable; }
        static log_index commit() { return {6}; }
        static log_index last_index() { return {6}; }
        static std::optional<term> term_at(log_index) { return term{1}; }
    } raft;
    auto const begin = [&] { return lane.begin(raft, &waiters.reads(), false, {}, {}); };
    lane.start_at({5}, {});
    BOOST_REQUIRE(!begin());  // it asks the disk for entry 6
    lane.stay_within_disk(true);
    BOOST_REQUIRE(!lane.on_read({6}, {testing::make_run(1, 6, 1, 0, entry_kind::blank)}));
    BOOST_REQUIRE(!begin());

    raft.stable = {6};
    BOOST_REQUIRE(begin());
    lane.run();
    BOOST_TEST(!lane.end(&waiters.reads()));
    BOOST_TEST(lane.applied().value == 6U);
}

namespace {

/// The pump of a node that is paused, and has no leader.
struct paused_pump {
    static disk_level note_disk_levels() { return disk_level::low; }
    core::raft<majority, sequential_terms, true> node{{}, {}, 1, {}};
    int wakes = 0;

    auto const* raft() const { return &node; }
    bool works() const { return true; }
    failure bad() const { return {}; }
    void ask_index(std::uint64_t) { BOOST_ERROR("there is no leader to ask"); }
    errc append(auto, auto) { return errc::no_leader; }
    static void want_commits(int) {}
    void wake() {
        core::effects out;
        node.wake({}, out);
        ++wakes;
    }
};

}  // namespace

// (rule: callers-wake-or-are-refused)
BOOST_AUTO_TEST_CASE(a_caller_that_needs_a_leader_wakes_the_node_if_the_transport_has_room) {
    fixture d;
    d.options.leader_wait = std::chrono::seconds{5};
    paused_pump pump;
    auto const submit = [&](std::size_t n, bool by_position) {
        driver::gathered calls;
        calls.reads.push_back(d.read(n));
        calls.has_conditions = by_position;
        if (by_position)
            calls.reads.back().condition = std::make_unique<driver::read_condition>(
                driver::read_condition{{d.endpoint.cluster(), {1}}, {}});
        d.waiters.on_requests(calls, pump);
        d.run();
    };
    d.endpoint.has_room = false;
    submit(0, true);
    submit(1, false);
    BOOST_TEST(!d.ended[0]);
    BOOST_TEST((d.ended[1] == errc::queue_full));
    BOOST_TEST(d.waiters.budget().take_rejected() == 1U);
    BOOST_TEST(!pump.node.is_awake());

    d.endpoint.has_room = true;
    submit(2, false);
    BOOST_TEST(!d.ended[2]);
    BOOST_TEST(pump.node.is_awake());

    // The waiting read wakes the node in every later batch.
    d.endpoint.has_room = false;
    driver::gathered nothing;
    d.waiters.on_requests(nothing, pump);
    BOOST_TEST(pump.wakes == 2);
}

// (rule: host-bounds-pending-writes)
BOOST_AUTO_TEST_CASE(a_transport_that_takes_no_writes_still_takes_reads) {
    fixture d;
    d.options.leader_wait = std::chrono::seconds{5};
    d.endpoint.takes_writes = false;
    auto handler = [&d](error_code const& why, driver::write_result) {
        d.ended[0] = static_cast<errc>(why.value());
    };
    auto& budget = d.waiters.budget();
    BOOST_REQUIRE(budget.take_for_caller(0));
    driver::gathered calls;
    calls.writes.push_back({{driver::make_operation<error_code, driver::write_result>(
        handler, d.context.get_executor())}});
    calls.reads.push_back(d.read(1));
    paused_pump pump;
    d.waiters.on_requests(calls, pump);
    d.run();
    BOOST_TEST((d.ended[0] == errc::queue_full));
    BOOST_TEST(!d.ended[1]);
    BOOST_TEST(budget.count() == 0U);
    BOOST_TEST(budget.take_rejected() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
