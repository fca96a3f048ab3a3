// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <optional>
#include <quorate/clocks/manual.hpp>
#include <quorate/hosting/detail/shared_log.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/crash_strikes.hpp>
#include <quorate/testing/log_store_crash_suite.hpp>
#include <quorate/testing/log_store_suite.hpp>
#include <quorate/testing/snapshot_store_suite.hpp>
#include <string>
#include <support/shared_log_rig.hpp>
#include <support/states_trial.hpp>
#include <support/temporary_directory.hpp>
#include <tuple>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(hosting_shared_log)

using namespace quorate;
using namespace std::chrono_literals;
using shared_log_test::group_store;
using shared_log_test::open_rig;
using shared_log_test::policies;
using shared_log_test::rig;
using shared_log_test::shared_log;
using shared_log_test::small_bytes;
using states_trial::count_snapshots;
using states_trial::receive_sample;
using testing::crash_disk;
using testing::crash_files;
using testing::make_run;

namespace {

/// Group 1 as a log store for the kits. Group 2 writes so much with each sync that the log is
/// cleaned all the time, and group 3 is only moved.
class one_of_many {
public:
    static constexpr bool blocking = true;

    explicit one_of_many(crash_files files, std::uint64_t* moved = nullptr)
        : files_{files}, moved_{moved} {}

    std::pair<recovered_log, failure> open(open_request const& request) {
        std::vector<std::string> names;
        if (request.mode == open_mode::must_exist)
            if (auto f = files_.list("d", names)) return {{}, f};
        rig_.emplace(files_, 0);
        auto& log = *rig_->log;
        if (auto f = rig_->open(request.node)) return {{}, f};
        for (std::uint64_t group = 1; group <= 3; ++group)
            if (!log.has({group})) log.create({group}, request.fresh);
        if (auto f = rig_->settle()) return {{}, f};
        static_cast<void>(other_.emplace(log.store_options({2})).open(request));
        auto opened = own_.emplace(log.store_options({1})).open(request);
        opened.first.start.value >>= 32U;
        return opened;
    }
    void close() {
        if (rig_) static_cast<void>(rig_->close());
    }

    void save_ballot(ballot b) { own_->save_ballot(b); }
    void save_joined(log_index i) { own_->save_joined(i); }
    void append(entry_run run) { own_->append(std::move(run)); }
    void truncate_after(log_index i) { own_->truncate_after(i); }
    void compact_to(log_base base) { own_->compact_to(std::move(base)); }
    void reset_to(log_base base) { own_->reset_to(std::move(base)); }
    void bind_cluster(cluster_id c) { own_->bind_cluster(c); }
    bool staged() { return own_->staged(); }
    void begin_sync() {
        is_idle_ = !staged();
        if (!is_idle_) {
            other_->append(make_run(1, 1, 1, 1500));
            other_->truncate_after({0});
        }
        static_cast<void>(rig_->begin_sync(*own_));
    }
    failure sync() {
        rig_->pass(is_idle_ ? 1s : 0s);
        if (moved_) *moved_ += rig_->log->figures().moved_bytes;
        return own_->sync();
    }
    void end_sync() { own_->end_sync(); }
    std::uint32_t load(log_index i, std::uint32_t count, std::uint64_t bytes, entry_runs& out) {
        return own_->load(i, count, bytes, out);
    }
    failure read(log_index i, std::uint32_t count, std::uint64_t bytes, entry_runs& out) {
        return own_->read(i, count, bytes, out);
    }
    void release(log_index i) { own_->release(i); }

private:
    crash_files files_;
    std::uint64_t* moved_;
    std::optional<group_store> own_;
    std::optional<group_store> other_;
    std::optional<rig> rig_;
    bool is_idle_ = false;
};

void lose_power(crash_disk& disk) {
    disk.lose_power([](std::size_t) { return false; });
}
std::map<std::string, std::vector<std::byte>> files_on(crash_disk const& disk) {
    std::map<std::string, std::vector<std::byte>> all;
    for (auto const& path : disk.paths()) all[path] = disk.bytes(path);
    return all;
}
/// Saves a large state, and gives the number of snapshots that were there before.
std::size_t save_snapshot(shared_log& log, group_id group) {
    shared_log::group_snapshots store{log.snapshot_options(group)};
    auto const before = store.open().first.whole.size();
    BOOST_REQUIRE(!save_sample(store, testing::make_sample(5 + before, small_bytes + 1)).second);
    return before;
}

/// Gives the number of snapshot files at the end.
std::size_t pass_crash_kit(std::vector<states_trial::step> steps) {
    states_trial::trial<rig> trial{std::move(steps)};
    testing::strike_everywhere(trial, {.exhaustive_up_to = 2, .draws = 0, .second_crashes = false});
    for (auto const& finding : trial.findings.list()) BOOST_ERROR(finding);
    BOOST_TEST(trial.moved > 0U);
    return trial.files;
}

}  // namespace

struct database {
    void commit(machine_position const&);
    machine_position position() const;
    database fresh() const;
};

BOOST_AUTO_TEST_CASE(a_group_passes_the_suite_while_others_write) {
    std::vector<std::unique_ptr<crash_disk>> disks;
    for (auto const& finding : testing::log_store_suite([&] {
             return one_of_many{crash_files{*disks.emplace_back(std::make_unique<crash_disk>())}};
         }))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(a_group_passes_the_crash_kit_while_others_write_and_all_are_moved) {
    namespace step = testing::crash_steps;
    testing::crash_step const script[] = {step::bind,   step::ballot(1),   step::append(1, 3, 50),
                                          step::sync,   step::truncate(2), step::append(2, 2, 50),
                                          step::sync,   step::joined(2),   step::sync,
                                          step::sync,   step::compact(3),  step::sync,
                                          step::reopen, step::reset(3, 8), step::append(3, 1, 50),
                                          step::sync};
    testing::crash_scope scope;
    scope.script = script;
    scope.exhaustive_up_to = 2;
    scope.draws = 0;
    scope.second_crashes = false;
    std::uint64_t moved = 0;
    auto const make = [&](crash_files files) { return one_of_many{files, &moved}; };
    for (auto const& finding : testing::log_store_crash_suite(make, scope)) BOOST_ERROR(finding);
    BOOST_TEST(moved > 0U);
}

// (rule: one-sync-for-all)
BOOST_AUTO_TEST_CASE(groups_that_write_in_one_round_share_a_sync) {
    crash_disk disk;
    {
        open_rig r{disk};
        for (std::uint64_t group = 1; group <= 20; ++group) r.store_of(group);
        auto const before = r.log->figures().syncs;
        for (auto& [group, store] : r.stores) {
            store.append(make_run(1, 1, 1, 20));
            BOOST_TEST(r.begin_sync(store));
        }
        BOOST_TEST(r.resumed == 0);
        r.run();
        BOOST_TEST(r.resumed == 20);
        BOOST_TEST(r.log->figures().syncs == before + 1);
#ifndef _WIN32  // it has no descriptor that signals the end of a direct write
        BOOST_TEST(r.seen.direct_writes > 0);
#endif
        for (auto& [group, store] : r.stores) BOOST_TEST(!store.sync());
    }
    lose_power(disk);
    open_rig r{disk};
    for (std::uint64_t group = 1; group <= 20; ++group) {
        r.store_of(group);
        BOOST_TEST(r.found.last.value == 1U);
    }
}

BOOST_AUTO_TEST_CASE(a_group_waits_for_the_sync_that_has_its_records_and_no_other) {
    crash_disk disk;
    open_rig r{disk};
    auto& early = r.store_of(1);
    auto& late = r.store_of(2);
    auto& covered = r.store_of(3);
    early.save_joined({1});
    covered.save_joined({1});
    BOOST_TEST(r.begin_sync(early));
    r.io.restart();
    r.io.poll_one();  // the sync begins
    late.save_joined({1});
    BOOST_TEST(r.begin_sync(late));
    while (r.resumed == 0) BOOST_REQUIRE(r.io.poll_one() == 1U);
    BOOST_TEST(r.resumed == 1);
    BOOST_TEST(!r.begin_sync(covered));
    BOOST_TEST(!covered.sync());
    r.run();
    BOOST_TEST(r.resumed == 2);
    BOOST_TEST(!late.sync());
    late.save_joined({2});
    late.begin_sync();
    BOOST_TEST(static_cast<bool>(late.sync()), "nothing is promised without when_durable");
}

BOOST_AUTO_TEST_CASE(syncs_of_more_than_100_ms_count_as_slow) {
    crash_disk disk;
    open_rig r{disk};
    auto& store = r.store_of(1);
    BOOST_TEST(!r.settle());
    std::uint64_t joined = 0;
    auto const slow_after = [&](duration took) {
        store.save_joined({++joined});
        auto const changes = disk.changes;
        BOOST_REQUIRE(r.begin_sync(store));
        r.io.restart();
        while (disk.changes == changes) BOOST_REQUIRE(r.io.poll_one() == 1U);
        r.pass(took);
        BOOST_TEST(!store.sync());
        return r.log->figures().slow_syncs;
    };
    BOOST_TEST(slow_after(100ms) == 0U);
    BOOST_TEST(slow_after(101ms) == 1U);
    BOOST_TEST(slow_after(1ms) == 1U);

    // The mark of a quiet log is not among `syncs`, so it must not be among `slow_syncs`.
    auto const syncs = r.seen.syncs;
    auto const changes = disk.changes;
    r.clock.advance(1s);
    r.io.restart();
    while (disk.changes == changes) BOOST_REQUIRE(r.io.poll_one() == 1U);
    r.pass(1s);
    BOOST_TEST(r.seen.syncs == syncs + 1);
    BOOST_TEST(r.log->figures().slow_syncs == 1U);
}

BOOST_AUTO_TEST_CASE(a_quiet_log_writes_one_mark_and_then_has_no_timer) {
    crash_disk disk;
    open_rig r{disk};
    auto& store = r.store_of(1);
    r.pass(60ms);
    store.save_joined({1});
    BOOST_TEST(!r.sync(store));
    auto const before = r.seen.syncs;
    r.pass(60ms);
    BOOST_TEST(r.seen.syncs == before);
    r.pass(60ms);
    BOOST_TEST(r.seen.syncs == before + 1);
    BOOST_TEST((r.clock.next_deadline() == instant::max()));
    auto const changes = disk.changes;
    BOOST_TEST(!r.sync(store));
    r.pass(1h);
    BOOST_TEST(disk.changes == changes);
}

// (rule: committed-entries-stay)
BOOST_AUTO_TEST_CASE(a_commit_index_is_stored_with_any_write_when_quiet_and_at_the_close) {
    crash_disk disk;
    auto const stored = [&] {
        auto after = disk.clone();
        after.lose_power([](std::size_t) { return false; });
        open_rig again{after};
        again.store_of(1);
        return again.found.joined.value == 1 ? again.found.commit.value : 99;
    };
    open_rig r{disk};
    auto& store = r.store_of(1);
    auto& other = r.store_of(2);
    store.append(make_run(1, 1, 5, 10));
    store.save_joined({1});
    BOOST_REQUIRE(!r.sync(store));
    auto const syncs = r.seen.syncs;
    store.save_commit({2});
    r.run();
    other.save_joined({1});
    BOOST_REQUIRE(!r.sync(other));
    BOOST_TEST(r.seen.syncs == syncs + 1);
    BOOST_TEST(stored() == 2U);
    for (int i = 0; i < 3; ++i) r.pass(1s);
    store.save_commit({3});
    for (int i = 0; i < 3; ++i) r.pass(1s);
    BOOST_TEST((stored() == 3U && r.clock.next_deadline() == instant::max()));
    store.save_commit({5});
    BOOST_TEST(!r.close());
    BOOST_TEST(stored() == 5U);
}

BOOST_AUTO_TEST_CASE(a_group_that_outgrows_its_bound_is_told_so_and_keeps_its_entries) {
    crash_disk disk;
    rig r{crash_files{disk}, 1U << 20U, 1000};
    BOOST_REQUIRE(!r.open());
    auto& large = r.store_of(1);
    auto& small = r.store_of(2);
    large.append(make_run(1, 1, 2, 500));
    small.append(make_run(1, 1, 1, 500));
    BOOST_TEST((large.quota().is_reached() && !small.quota().is_reached()));
    BOOST_TEST(!r.sync(large));
    BOOST_TEST(!r.sync(small));
    BOOST_TEST(r.failures.empty());
}

BOOST_AUTO_TEST_CASE(a_base_that_fits_in_no_entry_stops_its_group_alone) {
    crash_disk disk;
    open_rig r{disk};
    auto& store = r.store_of(1);
    log_id const at{{1}, {5}};
    store.reset_to({at, {{at, shared_bytes::allocate(shared_log::command_bytes_max + 1)}}});
    BOOST_TEST((r.sync(store).code == errc::store_full));
    r.store_of(1);
    BOOST_TEST(r.found.last.value == 0U);
}

BOOST_AUTO_TEST_CASE(a_failure_of_the_disk_ends_all_groups_and_is_reported_once) {
    crash_disk disk;
    open_rig r{disk};
    auto& first = r.store_of(1);
    auto& second = r.store_of(2);
    first.save_joined({1});
    disk.crash_at = disk.changes;
    BOOST_TEST((r.sync(first).code == errc::store_io));
    BOOST_TEST(r.resumed == 1);
    second.save_joined({1});
    BOOST_TEST((r.sync(second).code == errc::store_io));
    BOOST_TEST((r.settle().code == errc::store_io));
    BOOST_TEST(!r.close());
    BOOST_TEST(r.failures.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_shortage_delays_a_sync) {
    crash_disk disk;
    open_rig r{disk};
    auto& store = r.store_of(1);
    store.append(make_run(1, 1, 1, 8000));  // needs a new segment
    disk.fail_at = disk.changes;
    disk.fail_with = errc::store_shortage;
    BOOST_TEST(r.begin_sync(store));
    r.run();
    BOOST_TEST(r.resumed == 0);
    r.pass(10ms);
    BOOST_TEST(r.resumed == 1);
    BOOST_TEST(!store.sync());
    BOOST_TEST(r.seen.notices == 2);
}

BOOST_AUTO_TEST_CASE(start_numbers_rise_with_each_opening_of_a_group_or_its_host) {
    crash_disk disk;
    {
        open_rig r{disk};
        r.store_of(1).save_joined({4});
        BOOST_TEST((r.found.created && r.found.start.value == (1ULL << 32U) + 1));
        r.store_of(1);
        BOOST_TEST((!r.found.created && r.found.start.value == (1ULL << 32U) + 2));
        BOOST_TEST(r.found.joined.value == 4U);
    }
    open_rig r{disk};
    r.store_of(1);
    BOOST_TEST((!r.found.created && r.found.start.value == (2ULL << 32U) + 1));
}

// (rule: lost-log-has-no-vote)
BOOST_AUTO_TEST_CASE(a_group_that_begins_anew_is_in_repair) {
    crash_disk disk;
    auto const base = testing::make_base({{4}, {9}});
    auto const is_anew = [&](recovered_log const& log) {
        return log.joined == in_repair && log.base == base.at && log.last == base.at.index &&
               log.ballot.term == base.at.term && log.terms.empty();
    };
    {
        open_rig r{disk};
        r.store_of(1).append(make_run(1, 1, 12, 20));
        auto& store = r.store_of(1);
        BOOST_TEST(is_anew(store.open({.node = {3}, .fresh = {}, .anew = &base}).first));
        entry_runs runs;
        BOOST_TEST(store.load({10}, 1, 100, runs) == 0U);
        BOOST_TEST(store.staged());
        BOOST_TEST(!r.sync(store));
    }
    lose_power(disk);
    open_rig r{disk};
    r.store_of(1);
    BOOST_TEST(is_anew(r.found));
}

BOOST_AUTO_TEST_CASE(the_log_of_another_id_or_name_is_refused) {
    crash_disk disk;
    BOOST_TEST(!open_rig{disk}.close());
    auto const other_id = rig{crash_files{disk}}.open({4});
    BOOST_TEST((other_id.code == errc::store_foreign));
    BOOST_TEST(other_id.text.starts_with("d: this is the log of host 3, not of host 4"));
    BOOST_TEST((rig{crash_files{disk}}.open({3}, {5, 7}).code == errc::store_foreign));
    BOOST_TEST(!rig{crash_files{disk}}.open());
}

BOOST_AUTO_TEST_CASE(nodes_and_hosts_refuse_each_others_directories_and_leave_them_unchanged) {
    auto const open_as_node = [](crash_disk& disk) {
        policies::log_store wal{
            {.directory = "d", .segment_bytes = 8192, .files = crash_files{disk}}};
        return wal.open({open_mode::create_if_missing, {3}, {1, 1}}).second;
    };
    crash_disk of_host;
    BOOST_TEST(!open_rig{of_host}.close());
    auto before = files_on(of_host);
    auto f = open_as_node(of_host);
    BOOST_TEST((f.code == errc::store_foreign));
    BOOST_TEST(f.text.ends_with(
        "belongs to a host of many groups, not to node 3; check the ID and the directory"));
    BOOST_TEST((files_on(of_host) == before));

    crash_disk of_node;
    BOOST_TEST(!open_as_node(of_node));
    before = files_on(of_node);
    f = rig{crash_files{of_node}}.open();
    BOOST_TEST((f.code == errc::store_foreign));
    BOOST_TEST(f.text.ends_with(
        "belongs to node 3, not to a host of many groups; check the ID and the directory"));
    BOOST_TEST((files_on(of_node) == before));
}

BOOST_AUTO_TEST_CASE(closing_syncs_what_is_staged_and_unlocks_the_directory) {
    crash_disk disk;
    open_rig first{disk};
    first.log->create({1}, {1, 1});
    BOOST_TEST((rig{crash_files{disk}}.open().code == errc::store_locked));
    BOOST_TEST(!first.close());
    BOOST_TEST((first.settle().code == errc::not_running));
    BOOST_TEST(first.failures.empty());
    BOOST_TEST(first.log->use_count() == 1U);
    BOOST_TEST(open_rig{disk}.log->has({1}));
}

BOOST_AUTO_TEST_CASE(the_log_may_be_closed_or_lose_its_context_at_any_step_of_opening) {
    for (int steps = 0; steps < 16; ++steps)
        for (bool const closes : {true, false}) {
            crash_disk disk;
            auto const answers = std::make_shared<int>();
            {
                rig r{crash_files{disk}};
                auto const count = [answers](failure const&) { ++*answers; };
                r.log->async_open({3}, {1, 2}, {5, 6}, count, count);
                for (int i = 0; i < steps; ++i) r.io.poll_one();
                if (closes) BOOST_TEST((!r.close() && *answers == 1));
            }
            BOOST_TEST(answers.use_count() == 1);
            BOOST_TEST(!rig{crash_files{disk}}.open());
        }
}

BOOST_AUTO_TEST_CASE(snapshots_pass_their_suite_and_need_no_directory_before_the_first) {
    for (std::uint64_t const small_max : {0U, 150U, 250U, 1000U}) {
        crash_disk disk;
        rig r{crash_files{disk}, 1U << 20U, 1U << 20U, small_max};
        BOOST_REQUIRE(!r.open());
        std::uint64_t group = 1;
        r.store_of(group);
        auto const before = disk.changes;
        BOOST_TEST(!shared_log::group_snapshots{r.log->snapshot_options({group})}.open().second);
        BOOST_TEST(disk.changes == before);
        for (auto const& finding : testing::snapshot_store_suite([&] {
                 r.store_of(++group);
                 return shared_log::group_snapshots{r.log->snapshot_options({group})};
             }))
            BOOST_ERROR(small_max << ": " << finding);
        BOOST_TEST((count_snapshots(disk) == 0) == (small_max == 1000));
    }
}

// (rule: state-precedes-its-cut)
BOOST_AUTO_TEST_CASE(small_states_pass_the_crash_kit_and_make_no_file) {
    BOOST_TEST(pass_crash_kit({{0}, {small_bytes}, {90}, {small_bytes, true}, {1}, {200}}) == 0U);
}

// (rule: files-follow-files)
BOOST_AUTO_TEST_CASE(a_state_that_grows_and_shrinks_passes_the_crash_kit) {
    BOOST_TEST(pass_crash_kit({{90}, {small_bytes + 1}, {90}, {90}}) == 2U);
    BOOST_TEST(pass_crash_kit({{90, true}, {small_bytes + 1, true}, {90}, {90}}) == 2U);
}

BOOST_AUTO_TEST_CASE(the_next_node_of_a_replica_finds_the_oldest_state_that_its_log_reaches) {
    crash_disk disk;
    open_rig r{disk};
    auto& log = r.store_of(1);
    log.append(make_run(1, 1, 9, 20));
    auto const sample = [](std::uint64_t index) { return testing::make_sample(index, 90); };
    auto of_another_log = sample(5);
    of_another_log.head.base.at.term = {2};
    shared_log::group_snapshots::source lent;
    {
        shared_log::group_snapshots states{r.log->snapshot_options({1})};
        for (auto const& s : {sample(2), of_another_log, sample(6), sample(8), sample(20)})
            BOOST_REQUIRE(!save_sample(states, s).second);
        log.compact_to(testing::make_base({{1}, {4}}));
        BOOST_REQUIRE(!states.pin(sample(8).id(), lent));
    }
    shared_log::group_snapshots states{r.log->snapshot_options({1})};
    BOOST_TEST((states.open().first.whole == std::vector{sample(6).id()}));
    BOOST_TEST(compare(states, sample(6)) == "");
    snapshot_chunk chunk;
    BOOST_TEST((!lent.read(0, chunk) && std::ranges::equal(chunk.bytes, sample(8).state)));
}

// (rule: durable-machines-use-files)
BOOST_AUTO_TEST_CASE(a_durable_machine_gets_a_file_even_for_an_empty_state) {
    crash_disk disk;
    open_rig r{disk};
    r.store_of(1);
    shared_log::group_snapshots states{r.log->snapshot_options({1}, durable_machine<database>)};
    BOOST_TEST(!receive_sample(states, testing::make_sample(5, 0)));
    BOOST_TEST(count_snapshots(disk) == 1U);
}

BOOST_AUTO_TEST_CASE(a_state_that_fails_to_move_to_its_file_leaves_none_and_can_continue) {
    auto const s = testing::make_sample(5, small_bytes + 50);
    for (std::uint64_t change = 0; change < 4; ++change) {
        crash_disk disk;
        open_rig r{disk};
        r.store_of(1);
        auto const before = disk.paths();
        shared_log::group_snapshots states{r.log->snapshot_options({1})};
        shared_log::group_snapshots::draft draft;
        BOOST_REQUIRE(!states.begin(s.head, draft) && !write_chunks(draft, s, 2));
        disk.fail_at = disk.changes + change;
        disk.fail_with = errc::store_shortage;
        BOOST_TEST((draft.write(s.chunk(2)).code == errc::store_shortage));
        BOOST_TEST((disk.paths() == before));
        BOOST_TEST((!write_chunks(draft, s, 3) && !states.finish(draft).second));
        BOOST_TEST(compare(states, s) == "");
    }
}

BOOST_AUTO_TEST_CASE(snapshots_are_removed_only_when_the_drop_is_durable) {
    crash_disk disk;
    {
        open_rig r{disk};
        r.store_of(1);
        BOOST_TEST(save_snapshot(*r.log, {1}) == 0U);
        BOOST_TEST(save_snapshot(*r.log, {1}) == 1U);
        r.log->drop({1});
        disk.fail_at = disk.changes + 1;  // the write is never confirmed
        BOOST_TEST(static_cast<bool>(r.settle()));
        BOOST_TEST(count_snapshots(disk) == 2U);
    }
    lose_power(disk);
    open_rig r{disk};
    r.log->drop({1});
    r.log->create({1}, {9, 9});
    BOOST_TEST(save_snapshot(*r.log, {1}) == 0U);
    BOOST_TEST(!r.close());
    BOOST_TEST(count_snapshots(disk) == 1U);
}

BOOST_AUTO_TEST_CASE(leftovers_of_dropped_replicas_are_removed_with_their_directories) {
    namespace fs = std::filesystem;
    wal_test::temporary_directory const host;
    hosting::replica_directories directories{log_stores::system_files{}, host.path()};
    hosting::image_list images;
    auto const live = std::make_shared<hosting::group_image>(hosting::group_image{{7}, {1, 2}});
    images.put(live);
    std::string const kept[] = {directories.snapshots_of(*live), host.path() + "/snapshots/7-mine"};
    std::string const left[] = {directories.snapshots_of({{7}, {1, 1}}),
                                directories.snapshots_of({{8}, {1, 2}})};
    BOOST_TEST(!directories.drop_leftovers(images));
    for (auto const& path : {kept[0], kept[1], left[0], left[1]}) {
        fs::create_directories(path);
        std::ofstream{path + "/1.snp.tmp"} << "state";
    }
    BOOST_TEST(directories.drop_leftovers(images));
    BOOST_TEST(directories.begin_removal({}));
    directories.remove();
    for (auto const& path : kept) BOOST_TEST(fs::exists(path + "/1.snp.tmp"));
    for (auto const& path : left) BOOST_TEST(!fs::exists(path));
}

BOOST_AUTO_TEST_CASE(snapshots_without_a_log_are_refused_and_kept) {
    crash_disk disk;
    crash_files files{disk};
    crash_files::file listed;  // this disk lists no directories
    BOOST_REQUIRE(!files.make_directory("d/snapshots"));
    BOOST_REQUIRE(!files.open("d/snapshots/7-" + std::string(32, 'a'),
                              log_stores::file_mode::create, listed));
    for (int again = 0; again < 2; ++again)
        BOOST_TEST((rig{files}.open().code == errc::store_corrupt));
}

BOOST_AUTO_TEST_SUITE_END()
