// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <atomic>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <mutex>
#include <quorate/backups/restore_host.hpp>
#include <quorate/backups/salvage_group.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/backups/take_all.hpp>
#include <stdexcept>
#include <string>
#include <thread>
#include "fleet.hpp"
#include "small_disk.hpp"

/// Replicas whose state machines have a database with `sync_commits`.
BOOST_AUTO_TEST_SUITE(host_databases)

using namespace host_test;
namespace fs = std::filesystem;

namespace {

/// The databases of one host. They are in memory, so that a test can cut the power.
struct storage {
    struct state {
        machine_position at;
        numbers values;
    };
    std::mutex guard;
    std::map<std::string, state> committed;  ///< by directory
    std::map<std::string, state> synced;
    std::atomic<int> saves = 0;
    std::atomic<int> slow_mebibytes = 0;   ///< that each save adds, at two per second
    std::atomic<std::size_t> padding = 0;  ///< bytes that each state has besides
    std::atomic<int> interrupted_loads = 0;
    std::atomic<bool> interrupts_loads = false;  ///< right after their commit
    std::atomic<bool> fails_syncs = false;
    std::atomic<bool> fails_saves = false;
};
std::map<std::uint64_t, std::shared_ptr<storage>> storages;

class stored_numbers {
public:
    using command = numbers::command;
    using result = void;

    stored_numbers(std::uint64_t host, std::string directory)
        : storage_{storages.at(host)}, directory_{std::move(directory)} {
        fs::create_directories(directory_ + "/inner");
        std::ofstream{directory_ + "/inner/file"} << "data";
        std::lock_guard const lock{storage_->guard};
        now_ = storage_->committed[directory_];
    }
    stored_numbers fresh() const {
        auto empty = *this;
        empty.now_ = {};
        return empty;
    }
    void apply(command n) { now_.values.apply(n); }
    void commit(machine_position const& p) {
        std::lock_guard const lock{storage_->guard};
        now_.at = p;
        storage_->committed[directory_] = last_ = now_;
        if (!std::exchange(is_loaded_, false) || !storage_->interrupts_loads) return;
        ++storage_->interrupted_loads;
        throw std::runtime_error{"interrupted"};
    }
    machine_position position() const { return now_.at; }
    std::uint64_t sync_commits() const {
        if (storage_->fails_syncs) throw std::runtime_error{"the disk has failed"};
        std::lock_guard const lock{storage_->guard};
        storage_->synced[directory_] = storage_->committed[directory_] =
            last_.at.at.index ? last_ : storage_->committed[directory_];
        return 4321 + storage_->padding;
    }

    struct frozen {
        storage* of;
        numbers values;
        void save(writer& out) const {
            ++of->saves;
            if (of->fails_saves) throw std::runtime_error{"the disk is full"};
            values.save(out);
            for (int i = 0; i < of->slow_mebibytes; ++i) {
                std::this_thread::sleep_for(500ms);
                out.text(std::string(1U << 20U, 'x'));
            }
            if (of->padding != 0) out.text(std::string(of->padding, 'x'));
            out.text("");
        }
    };
    frozen freeze() const { return {storage_.get(), now_.values}; }
    void save(writer& out) const { freeze().save(out); }
    void load(reader& in) {
        now_.values.load(in);
        while (!in.text().empty()) continue;
        is_loaded_ = true;
    }
    std::size_t count() const { return now_.values.all.size(); }

private:
    std::shared_ptr<storage> storage_;
    std::string directory_;
    storage::state now_;
    storage::state last_;  ///< that this machine has committed; under the storage's guard
    bool is_loaded_ = false;
};

constexpr group_id group{7};

struct databases : fleet<default_policies, stored_numbers> {
    explicit databases(std::vector<std::uint64_t> const& ids) {
        for (std::uint64_t id = 1; id <= 3; ++id) storages[id] = std::make_shared<storage>();
        configure = [](auto& o) {
            o.node.snapshot_log_bytes = 200;
            o.group_log_bytes_max = o.node.entry_bytes_max = 4096;
        };
        open_all(3);
        auto list = members(ids);
        list.front().priority = 1;
        BOOST_REQUIRE(!create(1, group, list));
        // A log is compacted to the sync before the last. A replica that applied all writes before
        // its first sync would have no reason for a second.
        for (auto const id : ids) BOOST_REQUIRE(eventually([&] { return has_synced(id); }));
        write_more(30);
        for (auto const id : ids) BOOST_REQUIRE(eventually([&] { return base_at(id) != 0; }));
    }
    void write_more(int count) {
        for (int i = 0; i < count; ++i) BOOST_REQUIRE(write(1, group, ++written));
    }
    bool has_synced(std::uint64_t id) {
        auto const node = at(id).find(group);
        return node && node->status().snapshots.bytes != 0;
    }
    std::uint64_t base_at(std::uint64_t id) {
        auto const node = at(id).find(group);
        return node ? node->status().base.value : 0;
    }
    std::size_t count_at(std::uint64_t id) {
        std::size_t count = 0;
        auto const look = [&](stored_numbers const& m) { count = m.count(); };
        BOOST_REQUIRE(
            until_done(id, group, [&](auto& n, auto h) { n.async_read(look, std::move(h)); }));
        return count;
    }
    fs::path only_directory(std::uint64_t id, std::string const& folder) {
        fs::directory_iterator const first{directory_of(id) + folder};
        BOOST_REQUIRE(first != fs::directory_iterator{});
        return first->path();
    }
    bool loses_snapshots(std::uint64_t id) {
        return eventually([path = only_directory(id, "/snapshots")] { return fs::is_empty(path); });
    }
    static int saves() { return storages[1]->saves + storages[2]->saves + storages[3]->saves; }

    std::uint64_t written = 0;
};

}  // namespace

// (rule: sync-precedes-compaction)
BOOST_AUTO_TEST_CASE(the_log_keeps_what_the_database_has_not_synced) {
    databases f{{1}};
    for (int const count : {1, 4, 9}) {
        f.write_more(count);
        BOOST_REQUIRE(!f.stop(1));
        storages[1]->committed = storages[1]->synced;
        BOOST_REQUIRE(!f.open(1));
        BOOST_REQUIRE(f.at(1).status().stopped == 0U);
        BOOST_TEST(f.count_at(1) == f.written);
    }
    BOOST_TEST(f.saves() == 0);
    BOOST_TEST(eventually([&] { return f.at(1).find(group)->status().snapshots.bytes == 4321; }));

    BOOST_REQUIRE(!f.stop(1));
    storages[1]->committed.clear();
    BOOST_REQUIRE(!f.open(1));
    BOOST_REQUIRE(f.at(1).status().stopped == 1U);
    BOOST_TEST(f.at(1).status().troubles.at(0).text.find("put the database back") !=
               std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_failed_sync_stops_the_replica) {
    databases f{{1, 2, 3}};
    storages[3]->fails_syncs = true;
    f.write_more(20);
    BOOST_REQUIRE(eventually([&] { return f.at(3).status().stopped == 1; }));
    BOOST_TEST(f.at(3).find(group)->status().failure.text.ends_with("the disk has failed"));
}

// (rule: databases-follow-replicas)
BOOST_AUTO_TEST_CASE(a_database_is_closed_and_deleted_with_its_replica) {
    databases f{{1, 2}};
    auto const old = f.only_directory(2, "/machines");
    fs::create_directory_symlink(f.directory_of(3), old / "inner/link");
    auto const kept_by_a_caller = f.at(2).find(group);
    BOOST_REQUIRE(f.change(group, {1}));
    BOOST_REQUIRE(eventually([&] { return !fs::exists(old); }));
    BOOST_TEST(storages[2].use_count() == 1);
    BOOST_TEST(!fs::is_empty(f.directory_of(3)));

    // The save takes longer than a membership change waits without progress.
    storages[1]->slow_mebibytes = 14;
    wanted_membership<majority> const both{.members = {{{1}, {}}, {{2}, f.at(2).local_address()}},
                                           .quorum = majority::of(f.members({1, 2}))};
    BOOST_REQUIRE(eventually([&] { return f.at(2).groups().empty(); }));
    BOOST_REQUIRE(!completed(
        [&](auto h) { f.at(1).find(group)->async_change_membership(both, std::move(h)); }));
    BOOST_TEST(f.count_at(2) == f.written);
    BOOST_TEST(f.saves() == 1);
    BOOST_TEST((f.loses_snapshots(1) && f.loses_snapshots(2)));

    auto const current = f.only_directory(2, "/machines");
    BOOST_REQUIRE(!f.stop(2));
    BOOST_REQUIRE(fs::create_directories(old / "inner"));  // as after a crash during the deletion
    BOOST_REQUIRE(!f.open(2));
    BOOST_TEST(eventually([&] { return !fs::exists(old); }));
    BOOST_TEST(fs::exists(current / "inner/file"));
}

BOOST_AUTO_TEST_CASE(a_member_gets_a_snapshot_only_if_the_log_had_no_room_for_it) {
    databases f{{1, 2, 3}};
    BOOST_REQUIRE(eventually([&] { return f.leader(group) == 1; }));
    BOOST_TEST(f.count_at(3) == f.written);
    auto const before = f.saves();
    BOOST_REQUIRE(!f.stop(3));
    f.write_more(25);
    BOOST_REQUIRE(!f.open(3));
    BOOST_TEST(f.count_at(3) == f.written);
    BOOST_TEST(f.saves() == before);

    BOOST_REQUIRE(!f.stop(3));
    f.write_more(200);
    storages[3]->interrupts_loads = true;
    BOOST_REQUIRE(!f.open(3));
    BOOST_REQUIRE(eventually([] { return storages[3]->interrupted_loads != 0; }));
    BOOST_REQUIRE(!f.stop(3));  // its database is now ahead of its log
    storages[3]->interrupts_loads = false;
    BOOST_REQUIRE(!f.open(3));
    BOOST_REQUIRE(f.at(3).status().stopped == 0U);
    BOOST_TEST(f.count_at(3) == f.written);
}

BOOST_AUTO_TEST_CASE(a_snapshot_stays_only_while_a_backup_reads_it) {
    databases f{{1}};
    auto const node = f.at(1).find(group);
    {
        auto source = backups::async_take(*node, boost::asio::use_future).get();
        BOOST_REQUIRE(eventually([&] { return !node->status().snapshots.newest; }));
        BOOST_TEST(f.count_at(1) == f.written);
        snapshot_chunk chunk;
        BOOST_TEST(!source.read(0, chunk));
    }
    BOOST_TEST(f.loses_snapshots(1));
}

BOOST_AUTO_TEST_CASE(a_failed_snapshot_is_repeated_only_if_it_is_still_needed) {
    databases f{{1}};
    auto const node = f.at(1).find(group);
    auto const back_up = [&](auto h) { backups::async_take(*node, std::move(h)); };
    storages[1]->fails_saves = true;
    BOOST_TEST(!!completed(back_up));
    BOOST_TEST(eventually([&] { return !node->status().snapshots.failure || 1 < f.saves(); }));
    BOOST_TEST(f.saves() == 1);
    storages[1]->fails_saves = false;
    BOOST_TEST(!completed(back_up));
}

BOOST_AUTO_TEST_CASE(a_member_that_cannot_load_its_snapshot_does_not_keep_the_host_full) {
    databases f{{1}};
    f.configure = [](auto& o) {
        o.node.core = {.election_timeout = 100ms, .heartbeat_interval = 20ms};
        o.node.snapshot_log_bytes = 200;
        o.live_bytes_max = 4096;
    };
    BOOST_REQUIRE((!f.stop(1) && !f.open(1)));
    f.write_more(1);
    storages[2]->interrupts_loads = true;
    wanted_membership<majority> const with_learner{
        .members = {{{1}, f.at(1).local_address()}, {{2}, f.at(2).local_address()}},
        .quorum = majority{node_id{1}}};
    BOOST_REQUIRE(f.until_done(
        1, group, [&](auto& n, auto h) { n.async_change_membership(with_learner, std::move(h)); }));
    BOOST_REQUIRE(eventually([] { return storages[2]->interrupted_loads != 0; }));
    f.write_more(150);
}

BOOST_AUTO_TEST_CASE(a_salvage_begins_with_the_database) {
    databases f{{1}};
    auto const node = f.at(1).find(group);
    BOOST_TEST(!!completed([&](auto h) { node->async_propose(numbers::poison, std::move(h)); }));
    auto const database = f.only_directory(1, "/machines").string();
    BOOST_REQUIRE((!f.stop(1) && !f.stop(2)));
    host_options<> options{.id = {1}, .name = "tests", .directory = f.directory_of(1)};
    auto const backup = f.directory.path() + "/backup";
    work_progress progress;
    auto const failing = next(storages[1]->committed.at(database).at.at.index);
    BOOST_TEST(
        backups::salvage_group<stored_numbers>(options, group, backup, {failing}, progress, [&] {
            return stored_numbers{1, database};
        }).second.text == "");
    fs::remove_all(options.directory);
    BOOST_REQUIRE(!backups::restore_host<stored_numbers>(backup, options, majority{options.id},
                                                         "127.0.0.1:1", progress)
                       .second);
    BOOST_REQUIRE(!f.open(1));
    BOOST_TEST(f.count_at(1) == f.written);
}

#ifdef __linux__
// (rule: copies-reserve-their-bytes)
BOOST_AUTO_TEST_CASE(a_backup_of_all_groups_needs_room_for_one) {
    fleet<default_policies, stored_numbers> f;
    small_disk const small{f.directory.path() + "/small"};
    if (!small.is_mounted()) return;
    storages[1] = std::make_shared<storage>();
    storages[1]->padding = 3U << 20U;
    f.configure = [&](auto& o) {
        o.directory = small.data();
        o.node.core = {.election_timeout = 200ms, .heartbeat_interval = 20ms};
    };
    f.open_all(1);
    for (std::uint64_t g = 1; g <= 8; ++g) BOOST_REQUIRE(!f.create(1, {g}, f.members({1})));
    for (std::uint64_t g = 1; g <= 8; ++g)
        BOOST_REQUIRE(eventually([&] { return f.at(1).find({g})->status().snapshots.bytes != 0; }));
    auto const back_up_with = [&](std::uint64_t mebibytes) {
        small.leave_free(mebibytes);
        BOOST_REQUIRE(eventually([&] {
            return (f.at(1).status().disk.available_bytes + (1U << 19U)) >> 20U == mebibytes;
        }));
        auto const to = f.directory.path() + "/backup" + std::to_string(mebibytes);
        return completed([&](auto h) {
            backups::async_take_all(f.at(1), to, backups::take_all_options{}, std::move(h));
        });
    };
    BOOST_TEST(message_of(back_up_with(4)).find("the disk lacks 2 MiB") != std::string::npos);
    BOOST_TEST(storages[1]->saves == 0);
    BOOST_TEST(back_up_with(7) == error_code{});
    BOOST_TEST(storages[1]->saves == 8);
}
#endif

BOOST_AUTO_TEST_SUITE_END()
