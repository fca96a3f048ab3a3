// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Two servers and a witness at work.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/backups/take.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/node/session.hpp>
#include <string>
#include <support/durable_counter.hpp>
#include <support/lease_table.hpp>
#include <variant>
#include <vector>
#include "witness_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_witness)

using namespace quorate_test;
using quorate::parcel;
namespace messages = quorate::messages;

namespace {

/// As a command and as a state, these are the bytes "XXXXXXXX".
constexpr std::int64_t marker = 0x5858'5858'5858'5858;

bool has_marker(quorate::bytes_view bytes) {
    return !std::ranges::search_n(bytes, 8, std::byte{'X'}).empty();
}
bool has_marker(quorate::entry_runs const& runs) {
    return std::ranges::any_of(runs, [](auto const& run) { return has_marker(run.bytes.view()); });
}
bool log_has_marker(test_disk const& disk) {
    quorate::entry_runs runs;
    disk.kept.load(next(disk.kept.base().index), 1024, 1U << 20U, runs);
    return has_marker(runs);
}

void check_refusal(error_code const& ec) {
    BOOST_TEST(ec == errc::not_leader);
    BOOST_TEST(mentions(quorate::message_of(ec), "this node is a witness, which has no data"));
}

/// Makes the leader compact all entries that it has now.
template <class Cluster>
void compact(Cluster& c) {
    for (int i = 0; i != 2; ++i) {
        c.write(0);
        c.take_snapshot(1);
    }
}

/// Its state takes many chunks.
struct large_counter : counter {
    void save(quorate::writer& out) const { out(value, std::string(1000, 'X')); }
    void load(quorate::reader& in) {
        std::string padding;
        in(value, padding);
    }
};

}  // namespace

// (rule: witness-serves-nothing; rule: witness-never-leads)
BOOST_AUTO_TEST_CASE(a_witness_refuses_every_caller) {
    witness_cluster c;
    c.start();
    c.write(1);
    c.await_protection();
    check_refusal(c.try_write(3, std::int64_t{1}).ec);

    auto const query = [](counter const&) -> std::int64_t {
        BOOST_ERROR("a query ran at the witness");
        return 0;
    };
    outcome_of_call<std::int64_t> reads[4], retried;
    c[3].async_read(query, reads[0].handler());
    c[3].async_read(query, quorate::at_least{}, reads[1].handler());
    c[3].async_read(query, quorate::at_least{c[1].seen()}, reads[2].handler());
    c[3].async_read(query, quorate::within{1h}, reads[3].handler());
    for (auto const& read : reads) check_refusal(c.await(read).ec);
    quorate::async_propose_until(c[3], 1, 1h, retried.handler());
    check_refusal(c.await(retried).ec);

    outcome_of_call<quorate::changes<counter>> watches[2];
    c[3].async_changes({}, watches[0].handler());
    c[3].async_changes({}, quorate::confirm_after{1s}, watches[1].handler());
    for (auto const& watch : watches) check_refusal(c.await(watch).ec);
    error_code backup;
    quorate::backups::async_take(c[3], [&](error_code ec, auto const&) { backup = ec; });
    c.settle();
    check_refusal(backup);
    BOOST_TEST(c[3].status().pending_writes + c[3].status().pending_reads == 0U);

    outcome_of_call<void> transfer;
    c[1].async_transfer_leadership({3}, transfer.handler());
    BOOST_TEST(c.await(transfer).ec == errc::unknown_node);
    BOOST_TEST(mentions(quorate::message_of(transfer.ec), "is a witness, which never leads"));

    outcome_of_call<quorate::office> leads;
    c[3].async_lead(leads.handler());
    c.stop(1);
    BOOST_TEST(c.write(0) == 1);
    c.stop(2);
    c.pass(10s);
    BOOST_TEST(leads.calls == 0);
    c.stop(3);
    BOOST_TEST(leads.ec == errc::not_running);
}

// (rule: witness-keeps-positions)
BOOST_AUTO_TEST_CASE(no_command_and_no_state_reaches_a_witness) {
    int marked[4] = {};  // parcels with the marker, by receiver
    witness_cluster c;
    c.setup = [&](auto& o) {
        o.transport.on_send = [&](parcel& p) {
            if (has_marker(p.entries) || has_marker(p.body.view())) ++marked[p.message.to.id.value];
        };
    };
    c.start();
    c.write(marker);
    c.stop(2);
    c.disk(1).forgets_memory = true;
    c.write(-marker);
    c.write(marker);
    c.open(2);
    c.await_protection();
    BOOST_TEST(log_has_marker(c.disk(2)));
    BOOST_TEST(!log_has_marker(c.disk(3)));

    c.stop(3);
    compact(c);
    c.open(3);
    c.await_protection();
    BOOST_TEST(c.count_lines(3, "got a snapshot") == 1);
    BOOST_TEST(c[1].status().snapshots.bytes == 8U);
    BOOST_REQUIRE(c.disk(3).snapshots.list().size() == 1U);
    BOOST_TEST(c.disk(3).snapshots.list().front().digest.bytes == 0U);
    BOOST_TEST(marked[2] >= 2);
    BOOST_TEST(marked[3] == 0);

    // It starts from that snapshot, and its vote elects node 2.
    c.open(3);
    c.stop(1);
    BOOST_TEST(c.write(0) == marker);
}

// (rule: witness-keeps-positions)
BOOST_AUTO_TEST_CASE(a_witness_stops_if_a_command_arrives) {
    bool sends_commands = false;
    witness_cluster c;
    c.setup = [&](auto& o) {
        o.transport.on_send = [&](parcel& p) {
            if (!sends_commands || p.message.to.id.value != 3 || p.entries.empty()) return;
            auto const first = p.entries.front().first;
            p.entries.clear();
            c.disk(1).kept.load(first, 1, 1024, p.entries);
        };
    };
    c.start();
    sends_commands = true;
    c.write(marker);
    c.await([&] { return c[3].status().state == quorate::run_state::stopped; });
    BOOST_TEST(c[3].status().failure.code == errc::wrong_version);
    BOOST_TEST(mentions(c[3].status().failure.text, "node 1 sent a command to this witness"));
    BOOST_TEST(!log_has_marker(c.disk(3)));
}

// (rule: states-are-compared; rule: witness-serves-nothing)
BOOST_AUTO_TEST_CASE(a_witness_compacts_its_own_log_and_reports_no_state) {
    int reports[4] = {};
    witness_cluster c;
    c.setup = [&](auto& o) {
        o.snapshot_log_bytes = 8192;
        o.transport.on_send = [&](parcel& p) {
            auto const* const reply = std::get_if<messages::heartbeat_reply>(&p.message.body);
            if (reply && reply->state.at) ++reports[p.message.from.id.value];
        };
    };
    c.start();
    for (int i = 0; i != 40; ++i) {
        c.write(1);
        c.await_protection();
    }
    BOOST_TEST(c[3].status().base.value != 0U);
    BOOST_TEST(c.count_lines(3, "got a snapshot") == 0);
    for (std::uint64_t id = 1; id <= 3; ++id) c.take_snapshot(id);
    c.pass(1s);
    BOOST_TEST(reports[2] != 0);
    BOOST_TEST(reports[3] == 0);
    BOOST_TEST(c[1].status().snapshots.differences == 0U);
}

// The new server 4 needs six seconds for the state.
BOOST_AUTO_TEST_CASE(a_witness_neither_waits_for_the_senders_turn_nor_takes_one) {
    for (bool const is_server_first : {false, true}) {
        basic_witness_cluster<test_policies, large_counter> c{4};
        c.setup = [](auto& o) {
            o.snapshot_receivers_max = 1;
            o.snapshot_bytes_per_second = 160;
        };
        c.start();
        c.stop(3);
        compact(c);
        c.join(4);
        auto w = c.look(1).wanted();
        w.members.push_back({{4}, c.address(4)});
        auto const is_installed = [&] { return c.count_lines(3, "got a snapshot") != 0; };
        if (!is_server_first) {
            c.open(3);
            c.await(is_installed);
            BOOST_TEST(c[1].status().snapshots.sends.empty());
            auto const installed = c[3].status().base;
            c.pass(200ms);
            compact(c);
            BOOST_TEST((installed < c[1].status().base));
        }
        BOOST_REQUIRE(!c.try_change(1, w).ec);
        c.await([&] { return c[4].status().snapshots.done != 0; });
        if (is_server_first) c.open(3);
        c.await(is_installed);
        BOOST_TEST(c[4].status().snapshots.done < 500U);
        BOOST_TEST(c[1].status().snapshots.sends.size() == 1U);
    }
}

// (rule: witness-serves-nothing)
BOOST_AUTO_TEST_CASE(a_witness_works_with_any_machine_and_never_calls_it) {
    using machine = quorate::sessions<durable_counter>;
    machine_disk database;
    database.states[1] = {{{7, 7}, {{9}, {99}}}, 5};  // a server would refuse this foreign state
    witness_cluster c;
    c.start();
    c.write(1);
    c.await_protection();
    c.take_snapshot(3);
    c.stop(3);
    compact(c);
    {
        quorate::node<machine, test_policies> witness{c.context.get_executor(), c.options_of(3),
                                                      machine{durable_counter{&database}}};
        witness_cluster::start_outcome opened;
        witness.async_open(opened.handler());
        BOOST_REQUIRE_MESSAGE(!c.await(opened).ec, opened.value.text);
        c.stop(2);
        BOOST_TEST(c.write(1) == 2);
        BOOST_TEST(c.count_lines(3, "got a snapshot") == 1);
        outcome_of_call<quorate::snapshot_report> taken;
        witness.async_take_snapshot(taken.handler());
        BOOST_TEST(!c.await(taken).ec);

        quorate::session session{witness};
        outcome_of_call<std::int64_t> written;
        session.async_propose(1, 1h, written.handler());
        check_refusal(c.await(written).ec);
    }
    c.open(3);
    BOOST_TEST(c.write(1) == 3);
    BOOST_TEST((database.applied.empty() && database.loads == 0 && database.states.size() == 1));
}

// (rule: protected-is-proven)
BOOST_AUTO_TEST_CASE(the_leader_reports_when_the_cluster_is_exposed) {
    witness_cluster c;
    c.start();
    c.stop(3);
    c.write(1);
    c.pass(3s);
    BOOST_TEST(!c.look(1).exposed_for);
    c.open(3);

    c.stop(2);
    auto const stopped = c.clock.now();
    c.write(1);
    c.pass(3s);
    BOOST_TEST(c.read(1) == 2);
    BOOST_TEST((c[1].status().exposed && !c[3].status().exposed));
    BOOST_TEST((c.look(1).exposed_for == c.clock.now() - stopped));
    BOOST_TEST(!c.look(3).exposed_for);
    BOOST_TEST(c.count_lines(1, "the cluster is exposed") == 1);
    BOOST_TEST(c.count_lines(1, "exposed: yes") == 1);

    c.open(2);
    c.await_protection();
    BOOST_TEST(!c.look(1).exposed_for);
    BOOST_TEST(c.count_lines(1, "the cluster is protected again") == 1);
    BOOST_TEST(c.count_lines(1, "exposed: no") == 1);

    // A leader that stops withdraws its event, but does not claim protection.
    c.stop(2);
    c.stop(1);
    BOOST_TEST(c.count_lines(1, "exposed: no") == 2);
    BOOST_TEST(c.count_lines(1, "the cluster is protected again") == 1);
}

// (rule: protected-is-proven)
BOOST_AUTO_TEST_CASE(a_new_leader_is_exposed_until_the_other_server_has_its_log) {
    bool drops_entries = false;
    witness_cluster c;
    c.setup = [&](auto& o) {
        o.transport.on_send = [&](parcel& p) {
            if (drops_entries && p.message.to.id.value == 2) p.entries.clear();
        };
    };
    c.start();
    c.stop(2);
    c.write(1);
    drops_entries = true;
    c.stop(1);
    c.open(2);
    c.open(1);
    c.await([&] { return c.leader() != 0; });
    BOOST_TEST(c.leader() == 1U);
    for (int i = 0; i != 300; ++i) {
        BOOST_REQUIRE(c[1].status().exposed);
        c.pass(10ms);
    }
    drops_entries = false;
    c.await_protection();
    BOOST_TEST(c.read(2) == 1);
}

// (rule: witness-keeps-positions)
BOOST_AUTO_TEST_CASE(a_stale_server_waits_for_the_other_one_and_says_why) {
    witness_cluster c;
    c.start();
    c.stop(2);
    c.write(9);
    c.stop(1);
    c.open(2);
    c.pass(20s);
    BOOST_TEST(c.leader() == 0U);
    for (std::uint64_t const id : {2U, 3U}) {
        BOOST_TEST(mentions(c[id].status().text, "to answer: node 1 at node-1; the others are a"));
        BOOST_TEST(mentions(c[id].status().text, "may have the only copy of the newest writes"));
    }
    c.stop(3);
    c.pass(6s);
    BOOST_TEST(c[2].status().text.ends_with("node 1 at node-1, node 3 at node-3"));
    c.open(1);
    c.await_protection();
    BOOST_TEST(c.read(2) == 9);
}

// (rule: outages-stop-the-time)
BOOST_AUTO_TEST_CASE(deadlines_fire_while_only_the_witness_answers) {
    for (bool const is_silent : {false, true}) {
        basic_witness_cluster<test_policies, lease_table> c;
        c.start();
        auto const granted = c.try_write(1, lease_table::grant{1, 10s}).value;
        if (is_silent) c.isolate(2);
        else c.stop(2);
        auto const has_ended = [&] {
            outcome_of_call<bool> ended;
            c[1].async_read([](lease_table const& t) { return t.ended.contains(1); },
                            ended.handler());
            BOOST_REQUIRE(!c.await(ended).ec);
            return ended.value;
        };
        c.pass(9900ms);
        BOOST_TEST(!has_ended());
        c.pass(200ms);
        BOOST_TEST(has_ended());
        auto const passed = c.try_write(1, lease_table::read_time{}).value - granted;
        BOOST_TEST((10s <= passed && passed <= 10100ms));
    }
}

// (rule: lost-log-has-no-vote)
BOOST_AUTO_TEST_CASE(a_damaged_log_is_repaired_on_a_server_while_exposed_and_on_a_witness) {
    for (std::uint64_t const id : {2U, 3U}) {
        witness_cluster c;
        c.start();
        for (int i = 0; i != 5; ++i) c.write(marker / 8);
        c.await_protection();
        c.stop(id);
        c.disk(id).kept.truncate_after({3});
        c.disk(id).kept.save_joined(quorate::in_repair);
        auto const sum = c.write(1);
        BOOST_TEST(c[1].status().exposed == (id == 2));
        c.open(id);
        c.await([&] { return c.count_lines(id, "has recovered the log entries") == 1; });
        c.await_protection();
        c.stop(1);
        BOOST_TEST(c.write(0) == sum);
    }
}

// (rule: full-disks-are-spared; rule: lean-after-proof-or-timeout)
BOOST_AUTO_TEST_CASE(a_full_follower_exposes_the_cluster_and_a_full_witness_is_spared) {
    witness_cluster c;
    c.start();
    auto const leave_free = [&](std::uint64_t id, std::uint64_t mebibytes) {
        c.disk(id).space = {mebibytes << 20U, std::uint64_t{10'000} << 20U};
        c.pass(1500ms);
    };
    for (std::uint64_t const id : {2U, 3U}) {
        leave_free(id, 200);
        auto const held = c[id].status().last_index;
        auto const before = c.clock.now();
        c.write(1);
        BOOST_TEST((c.clock.now() == before));
        c.pass(1s);
        BOOST_TEST(c[1].status().exposed == (id == 2));
        BOOST_TEST((c[id].status().last_index == held));
        leave_free(id, 9000);
        c.await_protection();
    }
    leave_free(2, 200);
    leave_free(3, 200);
    BOOST_TEST(c.try_write(1, std::int64_t{1}).ec == errc::store_full);
}

/// Only server 1 has five committed writes. It is down, and an old copy of the witness has elected
/// server 2 (rule: committed-entries-stay).
struct rolled_back_witness : witness_cluster {
    rolled_back_witness() {
        start();
        write(1);
        await_protection();
        auto const old_copy = disk(3).kept;
        stop(2);
        for (int i = 0; i < 5; ++i) write(10);
        pass(1s);
        stop(1);
        stop(3);
        last = disk(1).kept.id_at(disk(1).kept.last());
        disk(3).kept = old_copy;
        open(2);
        open(3);
        await([this] { return leader() == 2; });
    }
    void check_that_server_1_keeps_its_log() {
        open(1);
        await([this] { return (*this)[1].status().state != quorate::run_state::running; });
        BOOST_TEST(mentions((*this)[1].status().failure.text, "committed"));
        BOOST_CHECK(disk(1).kept.id_at(last.index) == last);
    }

    quorate::log_id last;
};

BOOST_FIXTURE_TEST_CASE(entries_do_not_replace_committed_writes, rolled_back_witness) {
    check_that_server_1_keeps_its_log();
}

BOOST_FIXTURE_TEST_CASE(a_snapshot_does_not_replace_committed_writes, rolled_back_witness) {
    for (int i = 0; i < 10; ++i) write(100);
    open(2);  // the snapshot's own term then begins after the lost writes
    for (int i = 0; i < 3; ++i) {
        write(100);
        take_snapshot(2);
    }
    await([this] { return last.index < (*this)[2].status().base; });
    check_that_server_1_keeps_its_log();
}

BOOST_AUTO_TEST_SUITE_END()
