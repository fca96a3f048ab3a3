// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Machines whose `apply` finishes later.
#include <array>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/turn_done.hpp>
#include <quorate/with_time.hpp>
#include <span>
#include <utility>
#include <variant>
#include <vector>
#include "embedded_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_deferred_apply)

using namespace quorate_test;

struct batch {
    std::function<void()> work;
    quorate::turn_done done;

    void operator()() const { work(), done(); }
};

/// It hands each batch to the test, and must not be called until that is applied.
struct handing {
    using command = std::variant<std::int64_t, quorate::with_time, quorate::release<2>>;
    using result = std::int64_t;

    void apply(std::span<command> commands, std::span<result> results, quorate::turn_done done) {
        BOOST_TEST(!std::exchange(is_applying, true));
        auto const work = [=, this] {
            for (std::size_t i = 0; i != commands.size(); ++i)
                results[i] = total += std::get<0>(commands[i]);
            is_applying = false;
        };
        take({work, std::move(done)});
    }
    void use_time(quorate::cluster_time /*now*/) const { BOOST_TEST(!is_applying); }
    std::int64_t value() const {
        BOOST_TEST(!is_applying);
        return total;
    }
    void save(quorate::writer& out) const { out(value()); }
    void load(quorate::reader& in) { in(total); }
    handing fresh() const { return {take}; }

    std::function<void(batch)> take;
    std::shared_ptr<int> life{};
    std::int64_t total = 0;
    bool is_applying = false;
};

/// One node that has handed over a write of 5.
struct one_pending {
    one_pending() {
        c.launch_all();
        BOOST_REQUIRE(c.has_caught_up(1));
        c[1].async_propose(handing::command{5}, written.handler());
        BOOST_REQUIRE(c.until([&] { return !batches.empty(); }));
    }
    handing make() {
        auto const life = std::make_shared<int>();
        machine = life;
        return {[this](batch b) { batches.push_back(std::move(b)); }, life};
    }

    std::vector<batch> batches;
    std::weak_ptr<int> machine;
    outcome_of_call<std::int64_t> written;
    embedded_cluster<handing> c{[this](std::uint64_t) { return make(); }, 1};
};

BOOST_FIXTURE_TEST_CASE(queries_and_snapshots_wait_and_a_second_call_does_nothing, one_pending) {
    outcome_of_call<std::int64_t> answer;
    outcome_of_call<quorate::snapshot_report> taken;
    c[1].async_read([](handing const& m) { return m.value(); }, answer.handler());
    c[1].async_take_snapshot(taken.handler());
    c.pass(500ms);
    BOOST_TEST(written.calls + answer.calls + taken.calls == 0);

    batches[0]();
    c.settle();
    BOOST_TEST(written.value == 5);
    BOOST_TEST(answer.value == 5);
    BOOST_TEST(taken.calls == 1);

    c[1].async_propose(handing::command{1}, written.handler());
    BOOST_REQUIRE(c.until([&] { return batches.size() == 2; }));
    batches[0].done();
    batches[0].done.fail("too late");
    c.settle();
    BOOST_TEST(written.calls == 1);
    batches[1]();
    c.settle();
    BOOST_TEST(written.value == 6);
}

BOOST_FIXTURE_TEST_CASE(completions_that_are_kept_never_end_a_later_batch, one_pending) {
    for (int count = 1; count != 30; ++count) {
        batches.back()();
        c[1].async_propose(handing::command{1}, written.handler());
        BOOST_REQUIRE(c.until([&] { return count < std::ssize(batches); }));
        for (auto const& old : std::span{batches}.first(batches.size() - 1)) old.done.fail("late");
        c.settle();
        BOOST_REQUIRE(written.calls == count && written.value == 4 + count);
    }
}

BOOST_AUTO_TEST_CASE(a_follower_reports_an_overdue_completion_once) {
    std::vector<batch> held;
    embedded_cluster<handing> c{[&](std::uint64_t id) {
        return handing{[&, id](batch const& b) { id == 3 ? held.push_back(b) : b(); }};
    }};
    c.launch_all();
    for (int round = 0; round != 2; ++round) {
        c.lines.clear();
        c.write(1);
        c.pass(500ms);
        BOOST_TEST(!c.was_told("turn_done"));
        BOOST_REQUIRE(c.until([&] { return c.was_told("has not called its turn_done"); }));
        c.lines.clear();
        c.pass(2s);
        BOOST_TEST(!c.was_told("turn_done"));
        held.back()();
    }
}

BOOST_AUTO_TEST_CASE(a_failure_or_a_dropped_completion_stops_the_node_and_loses_nothing) {
    for (bool const drops : {false, true}) {
        one_pending p;
        if (!drops) p.batches[0].done.fail("the database is locked");
        p.batches.clear();
        BOOST_TEST(p.c.stops_with(1, drops ? "without a call" : "the database is locked"));
        BOOST_TEST(p.written.ec == errc::outcome_unknown);

        p.c.machine_of = [](std::uint64_t) { return handing{[](batch const& b) { b(); }}; };
        p.c.launch(1);
        BOOST_TEST(p.c.write(1) == 6);
    }
}

BOOST_FIXTURE_TEST_CASE(a_stop_ends_without_the_completion_which_keeps_the_machine, one_pending) {
    outcome_of_call<void> stopped;
    c[1].async_stop(stopped.handler());
    c.pass(100ms);
    BOOST_TEST(stopped.calls == 0);
    BOOST_REQUIRE(c.until([&] { return stopped.calls != 0; }));
    BOOST_TEST(written.ec == errc::outcome_unknown);
    c.halt(1);
    BOOST_REQUIRE(!machine.expired());
    batches[0]();
    c.settle();
    BOOST_TEST(machine.expired());
    BOOST_TEST(written.calls == 1);
}

BOOST_AUTO_TEST_CASE(a_completion_may_outlive_the_execution_context) {
    auto p = std::make_unique<one_pending>();
    auto const late = p->batches[0];
    auto const machine = p->machine;
    p.reset();
    BOOST_REQUIRE(!machine.expired());
    late();
    BOOST_TEST(machine.expired());
}

BOOST_AUTO_TEST_CASE(workers_finish_batches_of_a_node_and_of_a_rehearsal) {
    boost::asio::thread_pool workers{2};
    auto const make = [&] {
        return handing{[&](batch b) { boost::asio::post(workers, std::move(b)); }};
    };
    embedded_cluster<handing> c{[&](std::uint64_t) { return make(); }, 1};
    c.launch_all();
    BOOST_REQUIRE(c.has_caught_up(1));
    auto const keeps_running = boost::asio::make_work_guard(c.context);
    c.context.restart();
    outcome_of_call<std::int64_t> written;
    for (int count = 3; count <= 300; count += 3) {
        for (int i = 0; i != 3; ++i) c[1].async_propose(handing::command{1}, written.handler());
        while (written.calls != count) BOOST_REQUIRE(c.context.run_one_for(60s) != 0);
        BOOST_REQUIRE(written.value == count);
    }
    c.halt(1);
    auto const [rehearsed, bad] = quorate::rehearse<handing>(decltype(c)::options(1, c), 50, make);
    BOOST_TEST(bad.text == "");
    BOOST_TEST(300U <= rehearsed.results.size());
    workers.join();
}

BOOST_AUTO_TEST_CASE(sessions_keep_a_late_result_and_pass_it_on_in_snapshots) {
    using machine = quorate::sessions<handing>;
    embedded_cluster<machine> c{{}};
    c.machine_of = [&](std::uint64_t) {
        auto const post = [&](batch b) { boost::asio::post(c.context, std::move(b)); };
        return machine{handing{post}};
    };
    c.launch_all();
    quorate::once<handing::command> const order{c.write(quorate::open_session{1}).session, 1, 7, 1};
    std::array<outcome_of_call<quorate::proposal_result<machine>>, 3> tries;
    for (auto& each : tries) c[c.leader()].async_propose(machine::command{order}, each.handler());
    c.leave_out(3, handing::command{1});
    for (auto const& each : tries) BOOST_TEST(each.value.what == 7);

    c.launch(3);
    BOOST_TEST(c.write(order).what == 7);
    BOOST_TEST(c.read(3, [](machine const& m) { return m.machine().value(); }) == 9);
}

template <class>
struct holder {
    void drop() { done = {}; }
    quorate::turn_done done;
};

BOOST_AUTO_TEST_CASE(a_completion_that_a_template_overwrites_counts_as_dropped) {
    quorate::machines::apply_signal::pointer const signal{new quorate::machines::apply_signal};
    holder<int> h{quorate::turn_done{signal}};
    h.drop();
    BOOST_REQUIRE(signal->is_finished());
    BOOST_CHECK(signal->wait().code == quorate::errc::machine_failed);
}

BOOST_AUTO_TEST_SUITE_END()
