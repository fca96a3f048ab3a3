// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Each way in which a state is stored or copied keeps the time (rule: snapshots-have-the-time).
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/backups/file.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/with_time.hpp>
#include <span>
#include <support/lease_table.hpp>
#include <support/temporary_directory.hpp>
#include <utility>
#include <variant>
#include <vector>
#include "node_cluster.hpp"
#include "timed_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_time_states)

using namespace quorate_test;
using quorate::cluster_time;
using grant = lease_table::grant;
using times = std::vector<cluster_time>;

namespace {

struct database {
    quorate::machine_position at;
    cluster_time now;
    times notes;
    std::map<std::uint32_t, std::vector<std::byte>> session_records;
};

/// A durable machine that takes batches. It notes the time of each command.
class diary {
public:
    struct note {};
    using command = std::variant<note, quorate::with_time>;
    using result = cluster_time;

    diary() = default;
    explicit diary(database* stored) : stored_{stored}, state_{*stored} {}
    diary fresh() const {
        diary empty;
        empty.stored_ = stored_;
        return empty;
    }

    /// Sessions call this one.
    result apply(command const& /*command*/, quorate::context const& at) {
        return state_.notes.emplace_back(at.now);
    }
    void apply(std::span<command> commands, std::span<result> results) {
        for (auto& r : results) r = state_.notes.emplace_back(state_.now);
        for (auto const& c : commands) BOOST_TEST(std::holds_alternative<note>(c));
    }
    void use_time(cluster_time now) { state_.now = now; }
    cluster_time saved_time() const { return state_.now; }

    void commit(quorate::machine_position const& to) {
        state_.at = to;
        *stored_ = state_;
    }
    quorate::machine_position position() const { return state_.at; }
    void put_session_record(std::uint32_t key, quorate::bytes_view value) {
        state_.session_records[key].assign(value.begin(), value.end());
    }
    std::vector<std::byte> session_record(std::uint32_t key) const {
        auto const found = state_.session_records.find(key);
        return found == state_.session_records.end() ? std::vector<std::byte>{} : found->second;
    }
    void save(quorate::writer& out) const { out(state_.notes); }
    void load(quorate::reader& in) { in(state_.notes); }

private:
    database* stored_ = nullptr;
    database state_;
};

template <class Machine>
void check_restarts() {
    database stored;
    basic_timed_cluster<Machine> c{1,
                                   [&](test_options&, Machine& m) { m = Machine{diary{&stored}}; }};
    auto const note_after = [&](quorate::duration pause) {
        c.run_for(pause);
        c.propose(typename Machine::command{diary::note{}});
    };
    auto const restart = [&] {
        c.restart(1);
        c.await_leader();
    };
    note_after(0s);
    note_after(5s);
    restart();
    note_after(2s);
    times expected{cluster_time{}, cluster_time{5s}, cluster_time{7s}};
    BOOST_CHECK(stored.notes == expected);

    stored = {};  // all entries are applied again, in one turn
    restart();
    BOOST_CHECK(stored.notes == expected);

    c.take_snapshot(1);
    stored = {};
    restart();  // from the snapshot
    restart();  // from the database
    note_after(1s);
    expected.emplace_back(8s);
    BOOST_CHECK(stored.notes == expected);
}

template <class Machine>
std::vector<std::byte> bytes_of(Machine const& m) {
    quorate::writer out;
    m.save(out);
    return {out.view().begin(), out.view().end()};
}

/// Leases that begin at different times; half of them end.
template <class Cluster>
void use_leases(Cluster& c) {
    for (std::uint32_t key = 0; key != 4; ++key) {
        c[c.leader()].async_propose(grant{key, key % 2 == 0 ? 300s : 1s}, [](auto...) {});
        c.run_for(1234ms);
    }
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_durable_machine_that_takes_batches_keeps_its_time_through_restarts) {
    check_restarts<diary>();
}

BOOST_AUTO_TEST_CASE(a_durable_machine_in_sessions_keeps_its_time_through_restarts) {
    check_restarts<quorate::sessions<diary>>();
}

BOOST_AUTO_TEST_CASE(a_restored_cluster_continues_from_the_time_of_its_backup) {
    namespace backups = quorate::backups;
    timed_cluster c{1};
    c.time();
    c.run_for(20s);
    c.propose(grant{7, 10s});
    wal_test::temporary_directory const directory;
    auto const path = directory.path() + "/backup";
    quorate::work_progress progress;
    backups::async_take(c[1], [&](error_code ec, timed_cluster::node_type::backup taken) {
        BOOST_TEST((!ec && !backups::write(taken, path, progress)));
    });
    c.run_for(30s);
    BOOST_TEST(c.state().ended.size() == 1U);
    c.destroy(1);
    c.wipe(1);

    backups::file backup{{}, path};
    BOOST_REQUIRE(!backup.open());
    BOOST_TEST(!backups::state_versions::of<lease_table>().accept(backup.head().version));
    auto const pending = quorate::driver::lone_start<quorate::majority>::awaiting(
        {1}, quorate::driver::awaits_voters::always);
    auto const [node, bad] = backups::plan<quorate::sequential_terms>(
        backup.head(), {{1}, {9, 9}}, {7, 7}, pending, c.address(1));
    BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    auto& disk = c.disk(1);
    BOOST_REQUIRE(!backups::write_state(node, backup, disk.snapshots, progress));
    BOOST_REQUIRE(!disk.kept.open({quorate::open_mode::create_if_missing, {1}, {9, 9}}).second);
    backups::stage_restored(node, disk.kept);
    BOOST_REQUIRE(!quorate::driver::sync_and_close(disk.kept));
    c.restart(1);
    c.await_leader();
    c.run_for(60s);  // nobody could renew the lease meanwhile
    BOOST_REQUIRE(c[1].status().pending.has_value());
    c[1].async_membership([&](error_code, auto const& report) {
        auto wanted = report.wanted();
        wanted.source = quorate::system_source::given;
        c[1].async_change_membership(wanted, [](error_code ec, auto const&) { BOOST_TEST(!ec); });
    });
    c.settle();
    // Like any outage, the wait counts as one election timeout at most.
    BOOST_CHECK(cluster_time{20s} <= c.time() && c.time() <= cluster_time{21s});
    c.run_for(11s);
    BOOST_CHECK(c.state().ended.at(7) == cluster_time{30s});
}

// The copy begins with a read, which includes the time because the node names the adapter.
BOOST_AUTO_TEST_CASE(changes_bring_an_adapted_copy_to_the_same_state) {
    using machine = quorate::adapted<lease_table>;
    basic_timed_cluster<machine> c;
    use_leases(c);
    auto copy = c.state();
    auto position = c[c.leader()].seen();
    BOOST_CHECK(copy.clock().now() != cluster_time{});
    use_leases(c);
    while (position.at.value < c.last_index()) {
        outcome_of_call<quorate::changes<machine>> changes;
        c[c.follower()].async_changes(position, changes.handler());
        c.settle();
        BOOST_REQUIRE(changes.calls == 1 && !changes.ec);
        for (auto const& change : changes.value.commands) {
            copy.use_level(change.level);
            copy.apply(change.what, change.at);
        }
        position = changes.value.upto;
    }
    BOOST_TEST(copy.machine().deadline_calls == 4U);
    BOOST_CHECK(bytes_of(copy) == bytes_of(c.state()));
}

BOOST_AUTO_TEST_CASE(a_rehearsal_reaches_the_state_of_the_node) {
    timed_cluster c{1};
    for (int i = 0; i != 2; ++i) {
        use_leases(c);
        c.take_snapshot(1);
    }
    use_leases(c);
    auto const time = c.time();
    quorate::writer state;
    state(time, c.state());
    c.destroy(1);
    c.settle();
    auto const [rehearsed, bad] = quorate::rehearse<lease_table>(timed_cluster::options(1, c));
    BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    BOOST_TEST(!rehearsed.unlike_saved);
    BOOST_REQUIRE(rehearsed.states.size() == 2U);
    BOOST_TEST(rehearsed.states.back().result == quorate::codecs::crc32c(0, state.view()));
}

BOOST_AUTO_TEST_SUITE_END()
