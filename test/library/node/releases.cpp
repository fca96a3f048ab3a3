// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Old and new programs of one service run in one cluster, which is then upgraded.
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <quorate/context.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/node/retry.hpp>
#include <quorate/node/session.hpp>
#include <string>
#include <support/job_queues.hpp>
#include <utility>
#include <variant>
#include <vector>
#include "mixed_cluster.hpp"
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_releases)

using namespace quorate_test;
using job_queues::first;
using job_queues::second;
using job_queues::third;
using quorate::sessions;

namespace {

constexpr std::uint32_t with_windows =
    quorate::levels::with_sessions | quorate::levels::with_session_window;
constexpr std::uint32_t level_1 = 2 | with_windows;
constexpr std::uint32_t level_2 = 5 | with_windows;
constexpr std::uint32_t level_3 = 7 | with_windows;

/// What a test does inside a node's next `save`. Each function is called once.
struct save_hooks {
    std::function<void()> in_reset;
    std::function<void()> in_snapshot;
    bool has_reset = false;
};

/// The third release. Snapshots save what it freezes, so only a reset calls its own `save`.
struct hooked_queue : third {
    static constexpr bool loads_in_place = false;
    struct frozen {
        void save(quorate::writer& out) const {
            if (hooks->in_snapshot) std::exchange(hooks->in_snapshot, {})();
            state.save(out);
        }
        third state;
        save_hooks* hooks;
    };
    hooked_queue fresh() const { return {{}, hooks}; }
    frozen freeze() const { return {static_cast<third const&>(*this), hooks}; }
    void save(quorate::writer& out) const {
        hooks->has_reset = true;
        if (hooks->in_reset) std::exchange(hooks->in_reset, {})();
        third::save(out);
    }

    save_hooks* hooks = nullptr;
};

struct queue_state {
    std::vector<std::byte> saved;  ///< with the sessions
    std::size_t jobs = 0;
    std::uint64_t submitted = 0;
    std::uint64_t seen = 0;
};

struct queues : mixed_cluster<sessions<first>, sessions<hooked_queue>> {
    using machine = sessions<hooked_queue>;

    save_hooks& hooks(std::uint64_t id) { return all_hooks.at(id - 1); }
    void update(std::uint64_t id) {
        mixed_cluster::update(id, machine{hooked_queue{{}, &hooks(id)}});
    }
    void update_all() {
        for (auto const id : all_ids) update(id);
    }
    void begin_read(std::uint64_t id, outcome_of_call<queue_state>& read) {
        auto const query = [](machine const& m) {
            quorate::writer out;
            m.freeze().save(out);
            auto const& q = m.machine();
            return queue_state{
                {out.view().begin(), out.view().end()}, q.jobs.size(), q.submitted, q.seen};
        };
        at(id).async_read(query, read.handler());
    }
    queue_state state_at(std::uint64_t id) {
        outcome_of_call<queue_state> read;
        begin_read(id, read);
        BOOST_TEST(!await(read).ec);
        return read.value;
    }
    /// Checks that all replicas are equal.
    queue_state common_state() {
        auto state = state_at(1);
        BOOST_TEST((state_at(2).saved == state.saved));
        BOOST_TEST((state_at(3).saved == state.saved));
        return state;
    }
    /// Writes two jobs with a new field, and cuts the log after the first.
    void cut_log(std::uint64_t id) {
        for (int i = 0; i != 2; ++i) {
            write(at(id), third::submit{"b", 4});
            take_snapshot(at(id));
        }
    }

    std::array<save_hooks, 3> all_hooks;
};

/// All nodes have the new program, and one job has set the new fields of their states.
struct updated_queues : queues {
    updated_queues() {
        update_all();
        write(at(leader()), third::submit{"a"});
        catch_up();
    }
};

template <class Machine, class Command>
auto numbered(quorate::session_id session, std::uint64_t number, Command c) {
    return quorate::once_in_window<typename Machine::command>{session, number, 1, std::move(c)};
}

struct tick {};
struct ticks {};

struct old_clock {
    using command = std::variant<tick>;
    using result = void;
    void apply(command const& /*command*/) { ++count; }
    void save(quorate::writer& out) const { out(count); }
    void load(quorate::reader& in) { in(count); }
    std::uint64_t count = 0;
};
struct new_clock {
    using command = std::variant<tick, quorate::release<2>, ticks>;
    using result = void;
    void apply(tick /*command*/) { ++count; }
    std::uint64_t apply(ticks /*command*/) const { return count; }
    std::uint64_t count = 0;
};
using clocks = mixed_cluster<old_clock, new_clock>;

struct database {
    quorate::machine_position at;
    std::uint32_t last_id = 0;
    quorate::since<2, std::uint32_t> submitted{};
    std::map<std::uint32_t, std::vector<std::byte>> session_records;
};

/// The second release, in a database. It only counts the jobs.
class durable_queue {
public:
    using command = second::command;
    using result = second::result;

    explicit durable_queue(database* stored = nullptr) : stored_{stored} {
        if (stored_) now_ = *stored_;
    }
    durable_queue fresh() const {
        durable_queue empty;
        empty.stored_ = stored_;
        return empty;
    }
    second::receipt apply(second::submit const& /*command*/, quorate::context const& at) {
        if (2 <= at.release) ++*now_.submitted;
        return {++now_.last_id, 7};
    }
    static job_queues::empty apply(second::claim /*command*/) { return {}; }
    std::uint64_t apply(second::count /*command*/) const { return now_.submitted; }
    static void apply(second::clear /*command*/) {}

    void commit(quorate::machine_position const& to) {
        now_.at = to;
        *stored_ = now_;
    }
    quorate::machine_position position() const { return now_.at; }
    void put_session_record(std::uint32_t key, quorate::bytes_view value) {
        now_.session_records[key].assign(value.begin(), value.end());
    }
    std::vector<std::byte> session_record(std::uint32_t key) const {
        auto const found = now_.session_records.find(key);
        return found == now_.session_records.end() ? std::vector<std::byte>{} : found->second;
    }
    void save(quorate::writer& out) const { out(now_.last_id, now_.submitted); }
    void load(quorate::reader& in) { in(now_.last_id, now_.submitted); }

private:
    database* stored_;
    database now_;
};

}  // namespace

// (rule: shared-results-keep-their-bytes) (rule: results-have-the-release)
BOOST_FIXTURE_TEST_CASE(each_command_has_its_result_whichever_program_leads, queues) {
    auto const early = follower();
    update(early);
    BOOST_REQUIRE(has(leader()));
    BOOST_TEST(write(at(early), third::submit{"a"}).what.id == 1U);
    BOOST_TEST(std::get<third::job>(write(at(early), third::claim{}).what).payload == "a");

    update_all();
    auto const late = follower();
    roll_back(late);
    BOOST_REQUIRE(!has(leader()));
    BOOST_TEST(std::get<first::receipt>(write((*this)[late], first::submit{"b"}).what).id == 2U);
    BOOST_TEST(*write(at(leader()), third::submit{"c"}).what.queued == 0U);

    update(late);
    upgrade(level_3);
    for (auto const id : all_ids) {
        BOOST_TEST((write(at(id), third::clear{}).outcome == quorate::session_outcome::executed));
        BOOST_TEST(*write(at(id), third::submit{"d", 4}).what.queued == 1U);
        BOOST_TEST(write(at(id), third::count{}).what == 5 * id);
        BOOST_TEST(write(at(id), third::where{}).what.release == 3U);
    }
}

BOOST_FIXTURE_TEST_CASE(a_machine_without_results_gains_a_marker_and_a_result, clocks) {
    auto const early = follower();
    update(early);
    BOOST_REQUIRE(has(leader()));
    BOOST_TEST(!propose(at(early), tick{}).ec);

    for (auto const id : all_ids) update(id);
    auto const late = follower();
    roll_back(late);
    BOOST_REQUIRE(!has(leader()));
    BOOST_TEST(!propose((*this)[late], tick{}).ec);

    update(late);
    upgrade(3);
    for (auto const id : all_ids) {
        BOOST_TEST(!propose(at(id), tick{}).ec);
        BOOST_TEST(write(at(id), ticks{}) == 2 + id);
    }
    outcome_of_call<void> ticked;
    quorate::async_propose_until(at(follower()), tick{}, 1h, ticked.handler());
    BOOST_TEST(!await(ticked).ec);
    outcome_of_call<std::uint64_t> counted;
    quorate::async_propose_until(at(follower()), ticks{}, 1h, counted.handler());
    BOOST_TEST(await(counted).value == 6U);
}

BOOST_FIXTURE_TEST_CASE(a_session_gives_each_result_and_outlasts_a_rejection, updated_queues) {
    quorate::session session{at(follower())};
    auto const submit = [&](std::uint32_t priority) {
        outcome_of_call<third::receipt> done;
        session.async_propose(third::submit{"b", priority}, 1h, done.handler());
        return await(done);
    };
    BOOST_TEST(submit(0).value.id == 2U);
    BOOST_TEST((submit(4).ec == errc::level_too_low));
    upgrade(level_2);
    BOOST_TEST(*submit(4).value.queued == 3U);
    outcome_of_call<void> cleared;
    session.async_propose(third::clear{}, 1h, cleared.handler());
    BOOST_TEST(!await(cleared).ec);
    BOOST_TEST(common_state().jobs == 0U);
}

// (rule: new-fields-need-their-level)
BOOST_FIXTURE_TEST_CASE(no_new_field_reaches_the_log_early_and_no_marker_ever, queues) {
    auto const early = follower();
    update(early);
    auto end = status(leader()).last_index;
    BOOST_TEST((propose(at(early), third::submit{"a", 4}).ec == errc::level_too_low));
    BOOST_TEST((status(leader()).last_index == end));

    update_all();
    end = status(leader()).last_index;
    for (auto const id : all_ids)
        BOOST_TEST((propose(at(id), third::submit{"a", 4}).ec == errc::level_too_low));
    BOOST_TEST((status(leader()).last_index == end));

    upgrade(level_2);
    end = status(leader()).last_index;
    for (auto const id : all_ids) {
        BOOST_TEST((propose(at(id), quorate::release<2>{}).ec == errc::command_not_decodable));
        BOOST_TEST((propose(at(id), third::where{}).ec == errc::level_too_low));
    }
    BOOST_TEST((status(leader()).last_index == end));
}

// (rule: values-name-their-release)
BOOST_FIXTURE_TEST_CASE(a_command_from_before_the_upgrade_may_follow_it, updated_queues) {
    auto const ahead = leader();
    auto const away = follower();
    isolate(away);
    settle();
    outcome_of_call<quorate::proposal_result<machine, third::submit>> done;
    at(away).async_propose(third::submit{"b"}, done.handler());
    begin_upgrade(ahead, level_2);
    BOOST_TEST(write(at(ahead), third::count{}).what == 0U);
    BOOST_TEST(done.calls == 0);
    reconnect(away);
    BOOST_TEST(!await(done).ec);
    BOOST_TEST(*done.value.what.queued == 2U);
    BOOST_TEST(common_state().submitted == 1U);
}

BOOST_FIXTURE_TEST_CASE(an_upgrade_that_is_truncated_takes_its_commands_along, updated_queues) {
    auto const deposed = leader();
    auto const other = follower();
    request_upgrade(deposed, level_2);
    isolate(deposed);
    settle();
    BOOST_TEST(status(deposed).level == level_2);
    outcome_of_call<quorate::proposal_result<machine, third::submit>> lost;
    at(deposed).async_propose(third::submit{"lost", 4}, lost.handler());
    settle();
    BOOST_TEST((status(deposed).last_index == next(status(deposed).configured_at)));

    await([&] { return status(other).leader && status(other).leader.value != deposed; });
    BOOST_TEST(write(at(other), third::submit{"b"}).what.id == 2U);
    reconnect(deposed);
    catch_up();
    BOOST_TEST(bool{await(lost).ec});
    BOOST_TEST(status(deposed).level == level_1);
    BOOST_TEST(!hooks(deposed).has_reset);
    BOOST_TEST((propose(at(deposed), third::submit{"c", 4}).ec == errc::level_too_low));
    BOOST_TEST(*write(at(deposed), third::submit{"c"}).what.queued == 0U);

    roll_back(deposed);
    update(deposed);
    upgrade(level_2);
    BOOST_TEST(common_state().jobs == 3U);
}

// (rule: upgrades-reset-new-fields)
BOOST_FIXTURE_TEST_CASE(one_upgrade_resets_the_fields_of_two_releases, queues) {
    for (auto const id : all_ids) {
        write((*this)[id], first::submit{"a"});
        catch_up();
        take_snapshot((*this)[id]);
    }
    update_all();
    for (auto const id : all_ids) BOOST_TEST(state_at(id).seen == 3 - id);
    upgrade(level_3);
    write(at(1), third::submit{"b", 4});
    auto const state = common_state();
    BOOST_TEST(state.jobs == 4U);
    BOOST_TEST(state.submitted == 5U);
    BOOST_TEST(state.seen == 1U);
}

// (rule: state-has-the-release) (rule: digests-ignore-the-user)
// (rule: kept-results-keep-their-release)
BOOST_FIXTURE_TEST_CASE(a_retry_gets_its_result_across_upgrades_and_restarts, queues) {
    auto const session = write((*this)[1], quorate::open_session{}).session;
    auto const before = numbered<first>(session, 1, first::submit{"a"});
    write((*this)[1], before);
    update_all();
    for (auto const id : all_ids) take_snapshot(at(id));
    roll_back(1);
    BOOST_TEST(std::get<first::receipt>(write((*this)[1], before).what).id == 1U);
    update(1);
    upgrade(level_2);

    auto const retried = numbered<third>(session, 1, third::submit{"a", 0, quorate::user{"ann"}});
    auto const after = numbered<third>(session, 2, third::submit{"b", 4});
    write(at(1), after);
    catch_up();
    for (auto const id : all_ids) take_snapshot(at(id));
    update_all();
    for (auto const id : all_ids) {
        auto const old_result = std::get<third::result>(write(at(id), retried).what);
        BOOST_TEST(std::get<third::receipt>(old_result).id == 1U);
        BOOST_TEST(*std::get<third::receipt>(old_result).queued == 0U);
        auto const new_result = std::get<third::result>(write(at(id), after).what);
        BOOST_TEST(*std::get<third::receipt>(new_result).queued == 2U);
    }
    auto const state = common_state();
    BOOST_TEST(state.jobs == 2U);
    BOOST_TEST(state.submitted == 5U);
}

// (rule: resets-leave-the-strand)
BOOST_FIXTURE_TEST_CASE(a_slow_reset_causes_no_election_and_calls_wait_for_it, updated_queues) {
    auto const before = status(leader());
    std::map<std::uint64_t, outcome_of_call<quorate::proposal_result<machine, third::count>>>
        writes;
    std::map<std::uint64_t, outcome_of_call<queue_state>> reads;
    auto const election_timeout = options(1, *this).core.election_timeout;
    auto const while_all_reset = [&] {
        pass(10 * election_timeout);
        for (auto const id : all_ids) {
            at(id).async_propose(third::count{}, writes[id].handler());
            begin_read(id, reads[id]);
        }
        pass(2 * election_timeout);  // less than forward_timeout
        for (auto const id : all_ids) {
            auto const now = status(id);
            BOOST_TEST((now.term == before.term && now.leader == before.id));
            BOOST_TEST(now.commit.value == before.commit.value + 4);  // the upgrade and the writes
            BOOST_TEST((now.applied == before.applied));
            BOOST_TEST(writes[id].calls + reads[id].calls == 0);
        }
    };
    int blocked = 0;
    for (auto const id : all_ids)
        hooks(id).in_reset = [&] {
            BOOST_TEST_REQUIRE(is_on_disk_executor());
            if (++blocked == 3) while_all_reset();
            else await([&] { return blocked == 3; });
        };
    upgrade(level_2);
    BOOST_TEST(blocked == 3);
    for (auto const id : all_ids) {
        BOOST_TEST((!await(writes[id]).ec && writes[id].value.what == 0));
        BOOST_TEST((!await(reads[id]).ec && reads[id].value.submitted == 0));
        BOOST_TEST((status(id).term == before.term));
    }
}

// (rule: resets-leave-the-strand)
BOOST_FIXTURE_TEST_CASE(a_reset_waits_for_the_save_of_a_frozen_state, updated_queues) {
    auto const saving = follower();
    hooks(saving).in_snapshot = [&] {
        begin_upgrade(leader(), level_2);
        pass(1s);
        BOOST_TEST((status(saving).commit == status(saving).configured_at));
        BOOST_TEST(hooks(leader()).has_reset);
        BOOST_TEST(!hooks(saving).has_reset);
    };
    take_snapshot(at(saving));
    catch_up();
    BOOST_TEST(hooks(saving).has_reset);
    BOOST_TEST(common_state().submitted == 0U);
    update(saving);
    BOOST_TEST(common_state().jobs == 1U);
}

// (rule: state-has-the-release)
BOOST_FIXTURE_TEST_CASE(a_follower_gets_a_snapshot_in_place_of_the_upgrade, updated_queues) {
    auto const ahead = leader();
    auto const away = follower();
    isolate(away);
    begin_upgrade(ahead, level_2);
    cut_log(ahead);
    reconnect(away);
    catch_up();
    BOOST_TEST(!hooks(away).has_reset);
    BOOST_TEST(common_state().submitted == 10U);
    BOOST_TEST(*write(at(away), third::submit{"c", 4}).what.queued == 4U);
}

BOOST_FIXTURE_TEST_CASE(a_snapshot_replaces_a_reset_that_still_waits, updated_queues) {
    auto const ahead = leader();
    auto const saving = follower();
    hooks(saving).in_snapshot = [&] {
        begin_upgrade(ahead, level_2);
        await([&] { return status(saving).commit == status(ahead).configured_at; });
        isolate(saving);
        cut_log(ahead);
        reconnect(saving);
        catch_up();
    };
    take_snapshot(at(saving));
    BOOST_TEST(!hooks(saving).has_reset);
    BOOST_TEST(common_state().submitted == 10U);
}

BOOST_FIXTURE_TEST_CASE(a_node_stops_when_its_reset_has_ended, updated_queues) {
    auto const stopping = follower();
    outcome_of_call<queue_state> read;
    outcome_of_call<void> stopped;
    hooks(stopping).in_reset = [&] {
        begin_read(stopping, read);
        settle();
        at(stopping).async_stop(stopped.handler());
        pass(1s);
        BOOST_TEST(stopped.calls == 0);
    };
    begin_upgrade(leader(), level_2);
    BOOST_TEST(!await(stopped).ec);
    BOOST_TEST((await(read).ec == errc::not_running));
    update(stopping);
    BOOST_TEST(common_state().submitted == 0U);
}

BOOST_FIXTURE_TEST_CASE(a_node_may_be_destroyed_during_its_reset, updated_queues) {
    auto const destroyed = follower();
    hooks(destroyed).in_reset = [&] { stop(destroyed); };
    begin_upgrade(leader(), level_2);
    await([&] { return !hooks(destroyed).in_reset; });
    update(destroyed);
    BOOST_TEST(common_state().submitted == 0U);
}

// (rule: kept-results-keep-their-release)
BOOST_AUTO_TEST_CASE(a_durable_machine_keeps_its_session_rows_across_the_upgrade) {
    std::array<database, 3> databases;
    mixed_cluster<sessions<first>, sessions<durable_queue>> c;
    auto const restart = [&](std::uint64_t id) {
        c.stop(id);
        c.update(id, sessions<durable_queue>{durable_queue{&databases.at(id - 1)}});
    };
    auto const submit = [&](quorate::session_id session) {
        auto const done = c.write(c.at(1), numbered<second>(session, 1, second::submit{"a"}));
        return std::get<second::receipt>(std::get<second::result>(done.what));
    };
    auto const old_session = c.write(c[1], quorate::open_session{}).session;
    auto const new_session = c.write(c[1], quorate::open_session{}).session;
    for (auto const id : all_ids) restart(id);
    BOOST_TEST(*submit(old_session).queued == 0U);
    c.upgrade(level_2);
    BOOST_TEST(*submit(new_session).queued == 7U);

    for (auto const id : all_ids) restart(id);
    BOOST_TEST(*submit(old_session).queued == 0U);
    BOOST_TEST(*submit(new_session).queued == 7U);
    BOOST_TEST(c.write(c.at(1), second::count{}).what == 1U);
    c.catch_up();
    constexpr std::size_t answer_offset = 56;  // in a row (doc/contributing/formats/sessions.md)
    for (auto const& stored : databases) {
        BOOST_TEST(stored.last_id == 2U);
        BOOST_TEST(*stored.submitted == 1U);
        BOOST_TEST((stored.session_records.at(1).at(answer_offset) == std::byte{1}));
        BOOST_TEST((stored.session_records.at(2).at(answer_offset) == std::byte{2}));
    }
}

BOOST_AUTO_TEST_SUITE_END()
