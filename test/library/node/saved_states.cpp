// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A state that was saved loads again, and only as the type that it had.
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <quorate/backups/restore.hpp>
#include <quorate/context.hpp>
#include <quorate/driver/detail/snapshots/state_types.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/detail/shared_state.hpp>
#include <quorate/node.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/since.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <variant>
#include <vector>
#include "mixed_cluster.hpp"
#include "node_cluster.hpp"
#include "program.hpp"
#include "witness_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_saved_states)

using namespace quorate_test;

namespace {

struct deposit {
    std::int64_t amount = 0;
};
struct withdraw {
    std::int64_t amount = 0;
};

template <class State, class... Command>
struct account {
    using command = std::variant<Command...>;
    using result = std::int64_t;
    result apply(command const& c) {
        if (auto const* const d = std::get_if<deposit>(&c)) state.balance += d->amount;
        return state.balance;
    }
    State state{};
};
struct balance_first {
    std::int64_t balance, limit;
};
struct limit_first {
    std::int64_t limit, balance;
};
enum class tier : std::uint8_t { gold = 1 };
bool is_known(tier t) { return t == tier::gold; }
struct with_tier {
    std::int64_t balance, limit;
    quorate::since<2, tier> level;
};
using original = account<balance_first, deposit, withdraw>;
using swapped_fields = account<limit_first, deposit, withdraw>;
using swapped_commands = account<balance_first, withdraw, deposit>;
using tiered = account<with_tier, deposit, withdraw, quorate::release<2>>;

/// It saves the same bytes without a record of their types, as earlier releases did.
struct untyped : original {
    void save(quorate::writer& out) const { out(state); }
    void load(quorate::reader& in) { in(state); }
};

/// Its `load` appends, which is right for a fresh machine only.
template <class... Marker>
struct journal {
    using command = std::variant<deposit, Marker...>;
    using result = std::int64_t;
    static constexpr std::uint64_t trial_load_bytes = 1U << 20U;

    result apply(command const& c) {
        amounts.push_back(std::get<0>(c).amount);
        if constexpr (sizeof...(Marker) != 0) *last = amounts.back();
        return static_cast<result>(amounts.size());
    }
    void save(quorate::writer& out) const {
        out(amounts);
        if constexpr (sizeof...(Marker) != 0) out(last);
    }
    void load(quorate::reader& in) {
        std::vector<std::int64_t> more;
        in(more);
        amounts.insert(amounts.end(), more.begin(), more.end());
        if constexpr (sizeof...(Marker) != 0) in(last);
        if (*last == 13) in.fail();
    }

    std::vector<std::int64_t> amounts;
    quorate::since<2, std::int64_t> last;
};
using new_journal = journal<quorate::release<2>>;

struct fresh_journal : new_journal {
    static fresh_journal fresh() { return {}; }
};

/// It cannot load what it saves from release 2 on.
struct forgetful_journal : new_journal {
    void save(quorate::writer& out) const {
        new_journal::save(out);
        out(last);
    }
    void load(quorate::reader& in) { new_journal::load(in); }
};

struct outside_store {
    std::int64_t balance = 0;
    int loads = 0;
};
outside_store the_store;
/// All its copies share one state.
struct store_adapter {
    using command = deposit;
    using result = std::int64_t;
    result apply(deposit d) const { return store->balance += d.amount; }
    void save(quorate::writer& out) const { out(store->balance); }
    void load(quorate::reader& in) const {
        in(store->balance);
        ++store->loads;
    }
    store_adapter fresh() const { return *this; }
    outside_store* store = &the_store;
};
struct adapter_of_globals {
    static void load(quorate::reader& /*in*/) {}
};
static_assert(quorate::machines::may_share_state<adapter_of_globals>);
static_assert(!quorate::machines::may_share_state<quorate_test::counter>);

/// Starts a node with another program, while the cluster's own one is stopped.
template <class Machine, class Cluster>
quorate::node<Machine, test_policies> start_instead(Cluster& c, std::uint64_t id) {
    quorate::node<Machine, test_policies> other{c.context.get_executor(), c.options_of(id)};
    other.async_open([](error_code, quorate::start_report const&) {});
    c.pass(5s);
    return other;
}

struct accounts : basic_witness_cluster<test_policies, original> {
    accounts() {
        witnesses.clear();
        start();
    }
    void cut_log(std::uint64_t id) {
        for (int i = 0; i != 3; ++i) {
            write(deposit{1});
            take_snapshot(id);
        }
    }
};

}  // namespace

// (rule: stored-bytes-keep-their-type)
BOOST_FIXTURE_TEST_CASE(a_transfer_to_a_program_with_other_fields_is_refused, accounts) {
    stop(3);
    cut_log(1);
    {
        auto const wrong = start_instead<swapped_fields>(*this, 3);
        BOOST_TEST(count_lines(3, "state.limit has moved") != 0);
        BOOST_TEST(count_lines(3, "got a snapshot") == 0);
    }
    open(3);
    await_protection();
    BOOST_TEST(try_write(3, original::command{deposit{1}}).value == 4);
}

// (rule: stored-bytes-keep-their-type) These starts find no record of the types.
BOOST_FIXTURE_TEST_CASE(peers_whose_commands_have_changed_places_refuse_each_other, accounts) {
    stop(3);
    auto const before = (*this)[1].status().commit;
    write(deposit{5});
    auto const wrong = start_instead<swapped_commands>(*this, 3);
    BOOST_TEST(wrong.status().last_index.value <= before.value);
    BOOST_TEST(count_lines(1, "deposit") != 0);
}

// (rule: stored-bytes-keep-their-type)
BOOST_AUTO_TEST_CASE(a_restore_and_a_rehearsal_refuse_other_fields) {
    wal_test::temporary_directory const folder;
    quorate::node_options o;
    o.id = {1};
    o.store.directory = folder.path() + "/data";
    {
        program<original> first{o.store.directory};
        first.write(deposit{250});
        first.snapshot();
    }
    BOOST_TEST(mentions(quorate::rehearse<swapped_fields>(o).second.text, "state.limit has moved"));
    BOOST_TEST(mentions(quorate::rehearse<swapped_commands>(o).second.text, "withdraw has moved"));
    BOOST_TEST(quorate::rehearse<original>(o).second.text == "");

    std::filesystem::directory_iterator const backup{o.store.directory + "/snapshots"};
    o.store.directory = folder.path() + "/restored";
    quorate::work_progress progress;
    auto const refused = quorate::backups::restore<swapped_fields>(
        backup->path().string(), o, quorate::majority::of(1), "a:1", progress);
    BOOST_TEST(mentions(refused.second.text, "state.limit has moved"));
    BOOST_TEST(!std::filesystem::exists(o.store.directory));
}

// An earlier release cannot read the record.
BOOST_AUTO_TEST_CASE(snapshots_record_the_types_only_after_an_upgrade) {
    auto const traits = quorate::driver::traits_of<original>();
    quorate::snapshot_head head;
    auto const swapped = quorate::driver::traits_of<swapped_fields>();
    describe_state(traits, 2, head);
    BOOST_TEST(head.state_types.empty());
    BOOST_TEST(!check_state_types(swapped, head));
    describe_state(traits, traits.level_known(), head);
    BOOST_TEST(check_state_types(swapped, head).code == errc::wrong_policies);
}

BOOST_AUTO_TEST_CASE(an_upgrade_records_the_types_without_further_writes) {
    wal_test::temporary_directory const folder;
    program<untyped>{folder.path()}.write(deposit{250});
    auto const index = program<untyped>{folder.path()}.snapshot();
    {
        program<original> upgraded{folder.path()};
        upgraded.raise_level();
        upgraded.await_compaction(index);
    }
    BOOST_TEST(program<swapped_fields>{folder.path()}.reports("state.limit has moved"));
}

// (rule: upgrades-reset-new-fields)
BOOST_AUTO_TEST_CASE(an_upgrade_loads_into_a_fresh_machine) {
    mixed_cluster<journal<>, fresh_journal> c;
    for (auto const id : all_ids) c.update(id);
    BOOST_TEST(c.write(c.at(1), new_journal::command{deposit{5}}) == 1);
    c.upgrade(2);
    BOOST_TEST(c.write(c.at(1), new_journal::command{deposit{6}}) == 2);
}

// (rule: saved-states-load)
BOOST_AUTO_TEST_CASE(a_new_enum_field_loads_although_zero_is_no_known_value) {
    wal_test::temporary_directory const folder;
    program<original>{folder.path()}.write(deposit{250});
    {
        program<tiered> next{folder.path()};
        next.raise_level();
        auto const index = next.snapshot();
        next.write(deposit{1});
        next.snapshot();
        next.await_compaction(index);
    }
    BOOST_TEST(program<tiered>{folder.path()}.write(deposit{1}) == 252);
}

// (rule: saved-states-load)
BOOST_AUTO_TEST_CASE(a_snapshot_that_does_not_load_replaces_neither_the_last_one_nor_the_log) {
    basic_witness_cluster<test_policies, new_journal> c;
    c.witnesses.clear();
    c.start();
    c.write(deposit{1});
    c.take_snapshot(1);
    for (int i = 0; i != 3; ++i) {
        c.write(deposit{13});
        outcome_of_call<quorate::snapshot_report> taken;
        c[1].async_take_snapshot(taken.handler());
        BOOST_TEST(!!c.await(taken).ec);
    }
    BOOST_TEST(c.count_lines(1, "cannot load what it has just saved") != 0);
    c.open(1);
    c.await_protection();
    BOOST_TEST(c.try_write(1, new_journal::command{deposit{2}}).value == 5);
}

// Commands are applied during a trial load, so it would undo them.
BOOST_AUTO_TEST_CASE(a_snapshot_is_not_loaded_on_trial_into_the_store_of_the_running_machine) {
    wal_test::temporary_directory const folder;
    program<store_adapter> p{folder.path()};
    p.write(deposit{5});
    p.snapshot();
    BOOST_TEST(the_store.loads == 0);
}

// (rule: saved-states-load)
BOOST_AUTO_TEST_CASE(a_rehearsal_upgrades_saves_and_loads) {
    basic_witness_cluster<test_policies, journal<>> c{1};
    c.witnesses.clear();
    c.start(1);
    c.write(deposit{5});
    c.stop(1);
    BOOST_TEST(quorate::rehearse<new_journal>(c.options_of(1)).second.text == "");
    BOOST_TEST(mentions(quorate::rehearse<forgetful_journal>(c.options_of(1)).second.text,
                        "do not upgrade"));
}

BOOST_AUTO_TEST_SUITE_END()
