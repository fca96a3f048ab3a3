// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: receiving-is-progress)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/node/lost_quorum.hpp>
#include <string>
#include <support/snapshot_policies.hpp>
#include <utility>
#include <vector>
#include "node_cluster.hpp"

/// Snapshots in whole nodes: made, begun with, and given to whoever lacks too much of the log.
BOOST_AUTO_TEST_SUITE(node_snapshots)

using namespace quorate_test;
using quorate::snapshot_report;

namespace {

template <class Machine>
struct cluster_with_snapshots : basic_cluster<test_policies, Machine> {
    using base = basic_cluster<test_policies, Machine>;
    using base::base, base::until;

    void write(std::uint64_t at, int count) {
        for (int i = 0; i < count; ++i) {
            outcome_of_call<std::int64_t> one;
            (*this)[at].async_propose(1, one.handler());
            BOOST_REQUIRE(until([&] { return one.calls != 0; }));
            BOOST_REQUIRE(!one.ec);
        }
    }
    snapshot_report take(std::uint64_t at) {
        outcome_of_call<snapshot_report> taken;
        (*this)[at].async_take_snapshot(taken.handler());
        BOOST_REQUIRE(until([&] { return taken.calls != 0; }));
        BOOST_TEST(taken.ec.message() == "Success");
        return taken.value;
    }
    /// Takes so many snapshots, each behind so many writes.
    void write_and_take(std::uint64_t at, int snapshots, int writes) {
        for (int i = 0; i < snapshots; ++i) {
            write(at, writes);
            take(at);
        }
    }
    std::int64_t value_at(std::uint64_t id) {
        outcome_of_call<std::int64_t> read;
        (*this)[id].async_read([](counter const& m) { return m.value; }, read.handler());
        until([&] { return read.calls != 0; });
        return read.calls == 1 && !read.ec ? read.value : -1;
    }
    /// Ends the process of a follower, and gives its id.
    std::uint64_t lose_follower() {
        auto const id = this->follower();
        this->destroy(id);
        this->settle();
        return id;
    }
    void reopen(std::uint64_t id) {
        this->destroy(id);
        this->settle();
        this->make(id);
        (*this)[id].async_open([](error_code, quorate::start_report) {});
    }
};
using with_snapshots = cluster_with_snapshots<counter>;

}  // namespace

BOOST_AUTO_TEST_CASE(the_log_is_cut_to_the_second_newest_and_a_restart_begins_with_the_newest) {
    with_snapshots c{1};
    BOOST_REQUIRE(c.start());
    c.write(1, 3);
    auto const first = c.take(1);
    BOOST_TEST((first.at.index == c[1].status().applied));
    BOOST_TEST(first.bytes == 8U);
    BOOST_TEST((c[1].status().base == quorate::log_index{}));  // there is no other one yet
    BOOST_TEST((c.take(1).at == first.at));                    // nothing new
    c.write(1, 2);
    auto const second = c.take(1);
    BOOST_TEST((first.at < second.at));
    BOOST_TEST((c[1].status().base == first.at.index));
    BOOST_TEST((c[1].status().snapshots.newest == second.at.index));
    c.write(1, 1);
    c.reopen(1);
    BOOST_REQUIRE(c.until([&] { return c.leader() == 1; }));
    BOOST_TEST((c[1].status().base == first.at.index));
    BOOST_TEST(c.value_at(1) == 6);
    c.write(1, 1);
    c.take(1);
    BOOST_TEST((c[1].status().base == second.at.index));
    BOOST_TEST(c.disk(1).snapshots.list().size() == 2U);
}

// The log leaves a mark when it is idle, on another page. So a rare write takes a page of the disk.
BOOST_AUTO_TEST_CASE(rare_writes_count_with_the_page_that_each_of_them_takes) {
    with_snapshots c{1};
    auto o = c.options(1, c);
    o.snapshot_log_bytes = 64U << 10U;
    c.make(1, std::move(o));
    BOOST_REQUIRE(c.bootstrap());
    auto const write_rarely = [&](int times) {
        for (int i = 0; i < times; ++i) {
            c.write(1, 1);
            c.pass(1s);
        }
    };
    write_rarely(12);
    BOOST_TEST(!c[1].status().snapshots.newest);
    write_rarely(8);
    BOOST_TEST(!!c[1].status().snapshots.newest);
}

BOOST_AUTO_TEST_CASE(a_snapshot_right_after_a_start_has_what_was_written_before) {
    with_snapshots c;
    BOOST_REQUIRE(c.start());
    c.write(c.leader(), 3);
    c.pass(1s);
    for (std::uint64_t id = 1; id <= 3; ++id) c.destroy(id);
    c.reopen(1);
    BOOST_REQUIRE(c.until([&] { return c[1].status().state == quorate::run_state::running; }));
    outcome_of_call<snapshot_report> taken;
    c[1].async_take_snapshot(taken.handler());
    c.pass(1s);
    BOOST_TEST(taken.calls == 0);  // without a leader nobody knows what is committed
    c.reopen(2);
    BOOST_REQUIRE(c.until([&] { return taken.calls != 0; }));
    BOOST_TEST((taken.value.at.index >= quorate::log_index{5}));
}

// Otherwise a node that is often restarted would never count to an interval, since the marks of its
// log are not applied again.
BOOST_AUTO_TEST_CASE(a_start_with_a_log_of_two_intervals_makes_a_snapshot) {
    with_snapshots c{1};
    BOOST_REQUIRE(c.start());
    c.write(1, 1);
    for (std::uint64_t const bytes : {(128U << 20U) - 1, 128U << 20U}) {
        c.disk(1).bytes_used = bytes;
        c.reopen(1);
        BOOST_REQUIRE(c.until([&] { return c[1].status().applied > quorate::log_index{1}; }));
        c.pass(1s);
        BOOST_TEST(!!c[1].status().snapshots.newest == (bytes == 128U << 20U));
    }
}

BOOST_AUTO_TEST_CASE(who_was_away_longer_than_the_log_reaches_gets_a_snapshot) {
    with_snapshots c;
    BOOST_REQUIRE(c.start());
    c.write(c.leader(), 3);
    auto const away = c.lose_follower();
    auto const leader = c.leader();
    c.write_and_take(leader, 3, 5);
    BOOST_TEST((c[leader].status().base > quorate::log_index{8}));
    c.reopen(away);
    BOOST_REQUIRE(c.until([&] { return c[away].status().applied == c[leader].status().applied; }));
    BOOST_TEST((c[away].status().base > quorate::log_index{8}));
    BOOST_TEST(c.value_at(away) == 18);
    // It goes on from there, also after a restart.
    c.write(leader, 1);
    c.reopen(away);
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    BOOST_TEST(c.value_at(away) == 19);
    c.write(away, 1);
    BOOST_TEST(c.value_at(leader) == 20);
}

// Its snapshots are of the cluster that it was in before, and so is the one that it sends to the
// others.
BOOST_AUTO_TEST_CASE(a_survivor_of_a_lost_quorum_goes_on_with_its_snapshots) {
    with_snapshots c;
    BOOST_REQUIRE(c.start());
    auto const survivor = c.leader();
    auto const added = c.follower();
    c.write_and_take(survivor, 2, 5);
    c.write(survivor, 1);
    for (std::uint64_t id = 1; id <= c.size(); ++id) c.destroy(id);
    c.settle();
    auto const alone = quorate::majority::of(survivor);
    BOOST_REQUIRE(!quorate::recover_from_lost_quorum<test_policies>(c.options(survivor, c).store,
                                                                    {survivor}, alone, {7, 7})
                       .second);
    c.reopen(survivor);
    BOOST_REQUIRE(c.until([&] { return c.leader() == survivor; }));
    BOOST_TEST(c.value_at(survivor) == 11);

    c.wipe(added);
    c.make(added);
    c[added].async_join([](error_code, quorate::start_report) {});
    quorate::wanted_membership<quorate::majority> both;
    for (auto const id : {std::min(survivor, added), std::max(survivor, added)})
        both.members.push_back({{id}, c.address(id)});
    both.quorum = quorate::majority::of(survivor, added);
    outcome_of_call<quorate::change_report> change;
    c[survivor].async_change_membership(both, change.handler());
    BOOST_REQUIRE(c.until([&] { return change.calls != 0; }));
    BOOST_TEST(!change.ec);
    BOOST_TEST((c[added].status().base != quorate::log_index{}));
    c.reopen(added);
    BOOST_REQUIRE(c.until([&] { return c[added].status().leader.value != 0; }));
    BOOST_TEST(c.value_at(added) == 11);
}

// Nothing is written meanwhile, so no other one would be due for a long time.
BOOST_AUTO_TEST_CASE(a_snapshot_that_cannot_be_read_any_more_is_taken_anew) {
    with_snapshots c;
    BOOST_REQUIRE(c.start());
    auto const away = c.lose_follower();
    auto const leader = c.leader();
    c.write_and_take(leader, 2, 5);
    auto& kept = c.disk(leader).snapshots;
    BOOST_REQUIRE(!kept.remove(kept.list().back()));
    c.reopen(away);
    BOOST_REQUIRE(c.until([&] { return c[away].status().applied == c[leader].status().applied; }));
    BOOST_TEST(c.value_at(away) == 10);
    BOOST_TEST(kept.list().size() == 2U);
}

// Its log begins behind the newest one, so those before are of no use. And it saves nothing itself.
BOOST_AUTO_TEST_CASE(who_falls_behind_again_and_again_keeps_one_snapshot) {
    with_snapshots c;
    BOOST_REQUIRE(c.start());
    auto const away = c.follower();
    for (int round = 0; round < 4; ++round) {
        c.destroy(away);
        c.settle();
        auto const leader = c.leader();
        c.write_and_take(leader, 2, 2);
        auto const newest = c[leader].status().snapshots.newest;
        c.reopen(away);
        BOOST_REQUIRE(c.until([&] { return c[away].status().snapshots.newest == newest; }));
    }
    BOOST_TEST(c.disk(away).snapshots.list().size() == 1U);
    c.reopen(away);
    BOOST_REQUIRE(c.until([&] { return c.all_know_leader(); }));
    BOOST_TEST(c.value_at(away) == 16);
}

BOOST_AUTO_TEST_CASE(observers_hear_of_snapshots) {
    std::vector<std::string> lines;
    with_snapshots c;
    auto const make = [&](std::uint64_t id) {
        auto o = c.options(id, c);
        o.observer.lines = &lines;
        c.make(id, std::move(o));
    };
    for (std::uint64_t id = 1; id <= c.size(); ++id) make(id);
    BOOST_REQUIRE(c.bootstrap());
    auto const away = c.lose_follower();
    c.write_and_take(c.leader(), 2, 1);
    BOOST_TEST(std::ranges::count(lines, "made a snapshot of entry 3") == 1);
    BOOST_TEST(std::ranges::count(lines, "made a snapshot of entry 4") == 1);
    make(away);
    c[away].async_open([](error_code, quorate::start_report) {});
    auto const got = "got a snapshot of entry 4 from " + std::to_string(c.leader());
    BOOST_TEST(c.until([&] { return std::ranges::count(lines, got) == 1; }));
}

namespace {

/// Its state takes more chunks than a member asks for ahead.
struct wide_counter : counter {
    void save(quorate::writer& out) const {
        for (int i = 0; i < 25; ++i) counter::save(out);
    }
    void load(quorate::reader& in) {
        for (int i = 0; i < 25; ++i) counter::load(in);
    }
};

}  // namespace

// The second one waits for longer than a member is patient, and keeps its place.
BOOST_AUTO_TEST_CASE(one_member_after_the_other_gets_a_snapshot) {
    cluster_with_snapshots<wide_counter> c{5};
    for (std::uint64_t id = 1; id <= c.size(); ++id) {
        auto o = c.options(id, c);
        o.snapshot_receivers_max = 1;
        o.snapshot_bytes_per_second = 100;
        c.make(id, std::move(o));
    }
    BOOST_REQUIRE(c.bootstrap());
    auto const leader = c.leader();
    std::vector<std::uint64_t> away;
    for (std::uint64_t id = 1; away.size() < 2; ++id)
        if (id != leader) away.push_back(id);
    for (auto const id : away) c.destroy(id);
    c.settle();
    c.write_and_take(leader, 2, 3);
    for (auto const id : away) c.reopen(id);
    auto const sends = [&] { return c[leader].status().snapshots.sends; };
    BOOST_REQUIRE(c.until([&] { return sends().size() == 2 && sends()[0].done != 0; }));
    auto const first = sends()[0];
    auto const second = sends()[1];
    BOOST_TEST((!first.waits && second.waits));
    BOOST_TEST((first.done == 16U && first.of == 200U));
    c.destroy(first.to.value);
    BOOST_REQUIRE(c.until([&] { return sends().size() == 1; }));
    BOOST_TEST((sends()[0].to == second.to && !sends()[0].waits));
    auto const has_all = [&](quorate::node_id id) {
        return c[id.value].status().applied == c[leader].status().applied;
    };
    BOOST_TEST(c.until([&] { return has_all(second.to); }));
    BOOST_TEST(sends().empty());
    c.reopen(first.to.value);
    BOOST_REQUIRE(c.until([&] { return sends().size() == 1; }));
    c[leader].async_stop([](error_code) {});
    BOOST_TEST(c.until([&] { return c[leader].status().state == quorate::run_state::stopped; }));
    BOOST_TEST(sends().empty());
}

BOOST_AUTO_TEST_CASE(the_status_says_why_there_is_no_snapshot_and_when_it_is_tried_again) {
    with_snapshots c;
    BOOST_REQUIRE(c.start());
    auto const away = c.lose_follower();
    auto const leader = c.leader();
    c.write(leader, 1);
    auto const check = [&](std::uint64_t id, std::string const& why) {
        auto const now = c[id].status().snapshots;
        BOOST_TEST(now.failure.text == why);
        BOOST_TEST((c.clock.now() < now.next_try && now.next_try <= c.clock.now() + 3s));
        c.disk(id).snapshots.refuses = {};
    };
    c.disk(leader).snapshots.refuses = {errc::store_full, "no space"};
    outcome_of_call<snapshot_report> taken;
    c[leader].async_take_snapshot(taken.handler());
    BOOST_REQUIRE(c.until([&] { return taken.calls != 0; }));
    check(leader, "no snapshot was made: no space");
    c.write_and_take(leader, 2, 1);
    BOOST_TEST(!c[leader].status().snapshots.failure);

    c.disk(away).snapshots.refuses = {errc::store_io, "no disk"};
    c.reopen(away);
    BOOST_REQUIRE(c.until([&] { return bool{c[away].status().snapshots.failure}; }));
    check(away, "no snapshot was received: no disk");
    BOOST_REQUIRE(c.until([&] { return c[away].status().applied == c[leader].status().applied; }));
    BOOST_TEST(!c[away].status().snapshots.failure);
}

namespace {

/// Knows how much was written, so that a long log needs few commands.
struct sum_of_sizes {
    using command = std::string;
    using result = std::uint64_t;
    result apply(command const& text) { return bytes += text.size(); }
    void save(quorate::writer& out) const { out.u64(bytes); }
    void load(quorate::reader& in) { bytes = in.u64(); }
    std::uint64_t bytes = 0;
};

/// Its saved state is a little larger than all its commands.
struct ever_growing : sum_of_sizes {
    void save(quorate::writer& out) const { out.text(std::string(bytes + bytes / 16, 'x')); }
    void load(quorate::reader& in) { bytes = in.text().size() * 16 / 17; }
};

struct with_a_long_log : basic_cluster<test_policies, sum_of_sizes> {
    void make_slow(std::uint64_t id) {
        auto o = options(id, *this);
        o.snapshot_log_bytes = mib;
        o.snapshot_bytes_per_second = 10;
        o.observer.lines = &lines;
        make(id, std::move(o));
    }
    void write(std::uint64_t at, std::uint64_t count) {
        for (written += count; count != 0; --count) {
            outcome_of_call<std::uint64_t> one;
            (*this)[at].async_propose(std::string(mib, 'x'), one.handler());
            BOOST_REQUIRE(until([&] { return one.calls != 0; }));
            BOOST_REQUIRE(!one.ec);
        }
    }

    static constexpr std::uint64_t mib = 1U << 20U;
    std::uint64_t written = 0;
    std::vector<std::string> lines;
};

}  // namespace

// (rule: same-points-everywhere)
BOOST_AUTO_TEST_CASE(a_state_that_grows_with_the_log_is_saved_once_each_time_it_doubles) {
    basic_cluster<test_policies, ever_growing> c{1};
    auto o = c.options(1, c);
    o.snapshot_log_bytes = 256U << 10U;
    c.make(1, std::move(o));
    BOOST_REQUIRE(c.bootstrap());
    std::vector<int> saved_after;
    quorate::log_index newest;
    for (int writes = 1; writes <= 40; ++writes) {
        outcome_of_call<std::uint64_t> one;
        c[1].async_propose(std::string(64U << 10U, 'x'), one.handler());
        BOOST_REQUIRE(c.until([&] { return one.calls != 0; }));
        c.pass(10ms);
        auto const now = c[1].status().snapshots.newest;
        if (std::exchange(newest, now) != now) saved_after.push_back(writes);
    }
    BOOST_TEST(saved_after == (std::vector{4, 8, 16, 32}), boost::test_tools::per_element());
}

BOOST_FIXTURE_TEST_CASE(the_log_does_not_wait_for_ever_for_who_receives_a_snapshot_slowly,
                        with_a_long_log) {
    for (std::uint64_t id = 1; id <= size(); ++id) make_slow(id);
    BOOST_REQUIRE(bootstrap());
    auto const away = follower();
    destroy(away);
    settle();
    auto& leads = (*this)[leader()];
    write(leader(), 5);
    make_slow(away);
    auto& slow = (*this)[away];
    slow.async_open([](error_code, quorate::start_report) {});
    BOOST_REQUIRE(until([&] { return slow.status().snapshots.from.value != 0; }));
    auto const held = leads.status().base;
    auto const is_about_it = [&](std::string const& line) {
        return line.starts_with("node " + std::to_string(away) +
                                " is receiving a snapshot too slowly, so the log is compacted ");
    };
    write(leader(), 30);
    BOOST_TEST(std::ranges::count_if(lines, is_about_it) == 0);
    write(leader(), 10);
    BOOST_TEST(std::ranges::count_if(lines, is_about_it) == 1);
    BOOST_TEST((held < leads.status().base));
    // It is offered the next one after a pause, and nothing is written meanwhile.
    BOOST_TEST(until([&] { return slow.status().applied == leads.status().applied; }));
    outcome_of_call<std::uint64_t> read;
    slow.async_read([](sum_of_sizes const& m) { return m.bytes; }, read.handler());
    BOOST_TEST(until([&] { return read.calls != 0; }));
    BOOST_TEST(read.value == written * mib);
}

namespace {

/// A node whose state is 100 numbers, and which is started again while a test runs its disk.
struct large_node {
    using machine = quorate_test::counting_machine;
    using node_type = quorate::node<machine, test_policies>;

    large_node() {
        node.emplace(c.context.get_executor(), cluster::options(1, c), machine{100});
        node->async_bootstrap(c.list(), c.everyone(), [](error_code, quorate::start_report) {});
        BOOST_REQUIRE(c.until([&] { return node->status().applied.value != 0; }));
        outcome_of_call<snapshot_report> taken;
        node->async_take_snapshot(taken.handler());
        BOOST_REQUIRE(c.until([&] { return taken.calls != 0; }));
        BOOST_TEST(taken.value.bytes == 800U);
        node.reset();
        c.settle();
        auto o = cluster::options(1, c);
        o.disk = disk.get_executor();
        o.observer.lines = &lines;
        node.emplace(c.context.get_executor(), std::move(o), machine{100});
        node->async_open(start.handler());
        c.settle();
    }
    ~large_node() { machine::on_load = {}; }
    /// Runs what may block until it is done.
    void use_disk() {
        for (disk.restart(); disk.poll() != 0; disk.restart()) c.settle();
    }

    std::vector<std::string> lines;  // what the node says
    boost::asio::io_context disk;
    cluster c{1};
    std::optional<node_type> node;
    outcome_of_call<quorate::start_report> start;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(who_is_stopped_while_it_loads_its_state_loads_no_further_chunk,
                        large_node) {
    outcome_of_call<void> stop;
    machine::on_load = [&] {
        if (machine::loaded != 7) return;
        node->async_stop(stop.handler());
        c.settle();
    };
    use_disk();
    BOOST_TEST(machine::loaded == 8);  // two numbers are a chunk
    BOOST_TEST(stop.calls == 1);
    BOOST_TEST(start.ec == errc::not_running);
    BOOST_TEST((node->status().state == quorate::run_state::stopped));
}

BOOST_AUTO_TEST_CASE(a_stop_finishes_the_snapshot_whose_state_is_already_written) {
    boost::asio::io_context disk;
    cluster c{1};
    auto const run_until = [&](auto holds) {
        return c.until([&] { return disk.restart(), disk.poll(), holds(); });
    };
    auto o = cluster::options(1, c);
    o.disk = disk.get_executor();
    c.make(1, std::move(o));
    c[1].async_bootstrap(c.list(), c.everyone(), [](error_code, quorate::start_report const&) {});
    BOOST_REQUIRE(run_until([&] { return c[1].status().applied.value != 0; }));
    c[1].async_take_snapshot([](error_code, snapshot_report const&) {});
    c.settle();

    outcome_of_call<void> stop;
    c[1].async_stop(stop.handler());
    disk.restart();
    disk.poll();  // writes the state; the node learns of that after the request to stop
    BOOST_REQUIRE(c.disk(1).snapshots.list().empty());
    BOOST_REQUIRE(run_until([&] { return stop.calls != 0; }));
    BOOST_TEST(c.disk(1).snapshots.list().size() == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_long_start_says_how_far_it_is, large_node) {
    machine::on_load = [&] {
        if (machine::loaded % 25 != 0) return;
        auto const status = node->status();
        BOOST_TEST((status.state == quorate::run_state::starting));
        BOOST_TEST(status.opened_bytes == 16U * static_cast<unsigned>((machine::loaded + 1) / 2));
        BOOST_TEST(status.opening_bytes == 800U);
        c.pass(3s);
    };
    use_disk();
    std::vector<std::string> const told{"opened 400 of 800", "opened 800 of 800"};
    auto const is_other = [](std::string const& line) { return !line.starts_with("opened "); };
    std::erase_if(lines, is_other);
    BOOST_TEST(lines == told, boost::test_tools::per_element());
    BOOST_TEST(c.until([&] { return node->status().is_leader(); }));
}

BOOST_AUTO_TEST_CASE(a_log_whose_snapshots_are_gone_is_refused_by_name) {
    with_snapshots c{1};
    BOOST_REQUIRE(c.start());
    for (int i = 0; i < 2; ++i) {
        c.write(1, 2);
        c.take(1);
    }
    c.destroy(1);
    c.settle();
    c.disk(1).snapshots = {};
    c.make(1);
    outcome_of_call<quorate::start_report> start;
    c[1].async_open(start.handler());
    BOOST_REQUIRE(c.until([&] { return start.calls != 0; }));
    BOOST_TEST(start.ec == errc::store_corrupt);
    BOOST_TEST(start.value.text.find("the log is compacted up to entry") == 0U);
}

// Its executor is slow, so that the next turn is always ready when one ends.
BOOST_AUTO_TEST_CASE(a_machine_that_always_has_work_is_saved_all_the_same) {
    boost::asio::io_context slow;
    with_snapshots c{1};
    auto o = cluster::options(1, c);
    o.machine = slow.get_executor();
    c.make(1, o);
    c[1].async_bootstrap(c.list(), c.everyone(), [](error_code, quorate::start_report) {});
    auto const turn = [&] {
        slow.restart();
        slow.poll();
        c.settle();
    };
    auto const write = [&] {
        c[1].async_propose(1, [](error_code, std::int64_t) {});
        c.settle();
    };
    BOOST_REQUIRE(c.until([&] { return turn(), c[1].status().is_leader(); }));
    write();
    outcome_of_call<snapshot_report> taken;
    c[1].async_take_snapshot(taken.handler());
    for (int i = 0; i < 20 && taken.calls == 0; ++i) write(), turn();
    BOOST_TEST(taken.calls == 1);
    c.destroy(1);
    turn();
}

BOOST_AUTO_TEST_SUITE_END()
