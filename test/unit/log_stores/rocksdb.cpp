// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <rocksdb/env.h>
#include <rocksdb/file_system.h>
#include <atomic>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <quorate/log_stores/rocksdb.hpp>
#include <quorate/testing/database_suite.hpp>
#include <quorate/testing/log_store_crash_suite.hpp>
#include <quorate/testing/log_store_suite.hpp>
#include <string>
#include <support/log_facts.hpp>
#include <support/store_calls.hpp>
#include <support/temporary_directory.hpp>
#include <support/two_places.hpp>
#include <utility>

BOOST_AUTO_TEST_SUITE(log_stores_rocksdb)

using namespace quorate;
using namespace quorate::testing;
using namespace wal_test;
using rocksdb_log = log_stores::rocksdb;

namespace {

/// What a sync of a file does: it works, the power goes first, or there is no space.
enum class sync_outcome : std::uint8_t { good, too_late, full };

/// The files of RocksDB on a disk whose power can be cut: of each file only the synced bytes stay.
/// Names are always durable.
class cuttable_files : public ::rocksdb::FileSystemWrapper {
public:
    cuttable_files() : FileSystemWrapper{::rocksdb::FileSystem::Default()} {}

    char const* Name() const override { return "cuttable_files"; }
    ::rocksdb::IOStatus NewWritableFile(std::string const& name,
                                        ::rocksdb::FileOptions const& options,
                                        std::unique_ptr<::rocksdb::FSWritableFile>* result,
                                        ::rocksdb::IODebugContext* context) override {
        auto status = FileSystemWrapper::NewWritableFile(name, options, result, context);
        std::scoped_lock const lock{mutex_};
        auto const synced = synced_[name] = std::make_shared<std::atomic<std::uint64_t>>(0);
        if (status.ok()) *result = std::make_unique<file>(std::move(*result), synced, outcome);
        return status;
    }
    ::rocksdb::IOStatus RenameFile(std::string const& from, std::string const& to,
                                   ::rocksdb::IOOptions const& options,
                                   ::rocksdb::IODebugContext* context) override {
        std::scoped_lock const lock{mutex_};
        if (auto const found = synced_.find(from); found != synced_.end())
            synced_[to] = std::exchange(found->second, nullptr);
        return FileSystemWrapper::RenameFile(from, to, options, context);
    }
    ::rocksdb::IOStatus NewDirectory(std::string const&, ::rocksdb::IOOptions const&,
                                     std::unique_ptr<::rocksdb::FSDirectory>* result,
                                     ::rocksdb::IODebugContext*) override {
        *result = std::make_unique<directory>();
        return {};
    }
    /// Precondition: no store is open.
    void cut_power() {
        for (auto const& [name, synced] : synced_)
            if (synced && std::filesystem::exists(name) &&
                *synced < std::filesystem::file_size(name))
                std::filesystem::resize_file(name, *synced);
    }

    std::atomic<sync_outcome> outcome = sync_outcome::good;

private:
    using size = std::shared_ptr<std::atomic<std::uint64_t>>;

    struct directory : ::rocksdb::FSDirectory {
        ::rocksdb::IOStatus Fsync(::rocksdb::IOOptions const&,
                                  ::rocksdb::IODebugContext*) override {
            return {};
        }
    };
    class file : public ::rocksdb::FSWritableFileOwnerWrapper {
    public:
        file(std::unique_ptr<FSWritableFile> real, size synced,
             std::atomic<sync_outcome> const& outcome)
            : FSWritableFileOwnerWrapper{std::move(real)},
              synced_{std::move(synced)},
              outcome_{outcome} {}
        ::rocksdb::IOStatus Sync(::rocksdb::IOOptions const& options,
                                 ::rocksdb::IODebugContext* context) override {
            if (outcome_ == sync_outcome::full)
                return ::rocksdb::IOStatus::NoSpace("no blocks left");
            if (outcome_ == sync_outcome::good) *synced_ = target()->GetFileSize(options, context);
            return {};
        }
        ::rocksdb::IOStatus Fsync(::rocksdb::IOOptions const& options,
                                  ::rocksdb::IODebugContext* context) override {
            return Sync(options, context);
        }

    private:
        size synced_;
        std::atomic<sync_outcome> const& outcome_;
    };

    std::mutex mutex_;
    std::map<std::string, size> synced_;
};

/// A directory on such a disk, and stores in it.
struct world {
    temporary_directory directory{};
    std::shared_ptr<cuttable_files> files = std::make_shared<cuttable_files>();
    std::unique_ptr<::rocksdb::Env> env = ::rocksdb::NewCompositeEnv(files);

    rocksdb_log::options options() const {
        rocksdb_log::options o{.directory = directory.path() + "/log"};
        o.database.env = env.get();
        o.database.avoid_flush_during_recovery = true;  // the store must not do so
        o.database.allow_fallocate = false;             // these two only take time
        o.database.max_file_opening_threads = 1;
        return o;
    }
    rocksdb_log store() const { return rocksdb_log{options()}; }
    void crash() { files->cut_power(); }
};

}  // namespace

BOOST_AUTO_TEST_CASE(it_does_what_every_log_store_must) {
    for (std::uint64_t const memory_bytes_max : {0U, 1U << 20U}) {
        world w;
        int n = 0;
        auto const findings = log_store_suite([&] {
            auto o = w.options();
            o.directory += "/" + std::to_string(n++);
            o.memory_bytes_max = memory_bytes_max;
            return rocksdb_log{o};
        });
        for (auto const& finding : findings) BOOST_ERROR(finding);
    }
}

BOOST_AUTO_TEST_CASE(its_database_keeps_the_contract) {
    temporary_directory const directory;
    auto const make = [] { return log_stores::rocksdb_database{{}}; };
    for (auto const& finding : database_suite(make, directory.path())) BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(what_was_synced_survives_a_power_cut_behind_every_step) {
    crash_counts counts;
    auto const findings =
        log_store_restart_suite([] { return world{}; }, crash_steps::everything, &counts);
    for (auto const& finding : findings) BOOST_ERROR(finding);
    BOOST_TEST(counts.power_losses > 50U);
}

// (rule: found-is-not-durable)
BOOST_AUTO_TEST_CASE(what_a_start_finds_after_a_kill_survives_a_power_cut) {
    world w;
    {
        auto s = w.store();
        BOOST_REQUIRE(!s.open(make_it).second);
        s.append(make_run(1, 1, 3, 100));
        w.files->outcome = sync_outcome::too_late;  // the process is killed between write and sync
        BOOST_REQUIRE(!sync(s));
    }
    w.files->outcome = sync_outcome::good;
    BOOST_TEST(w.store().open(open_it).first.last.value == 3U);
    w.crash();
    BOOST_TEST(w.store().open(open_it).first.last.value == 3U);
}

// (rule: committed-entries-stay)
BOOST_AUTO_TEST_CASE(the_commit_index_survives_a_power_cut_after_a_sync_or_the_close) {
    world w;
    {
        auto s = w.store();
        BOOST_REQUIRE(!s.open(make_it).second);
        s.append(make_run(1, 1, 3, 100));
        BOOST_REQUIRE(!sync(s));
        s.save_commit({2});
        BOOST_TEST(!s.staged());
        BOOST_REQUIRE(!sync(s));
    }
    w.crash();
    {
        auto s = w.store();
        BOOST_TEST(s.open(open_it).first.commit.value == 2U);
        s.save_commit({3});
        s.close();
    }
    w.crash();
    BOOST_TEST(w.store().open(open_it).first.commit.value == 3U);
}

BOOST_AUTO_TEST_CASE(a_failure_of_sync_is_final) {
    world w;
    auto s = w.store();
    BOOST_REQUIRE(!s.open(make_it).second);
    s.append(make_run(1, 1, 1, 100));
    w.files->outcome = sync_outcome::full;
    auto const f = sync(s);
    BOOST_TEST(says(f, errc::store_full, w.options().directory + ": RocksDB cannot write: "));
    w.files->outcome = sync_outcome::good;
    entry_runs out;
    BOOST_TEST((s.sync() == f));
    BOOST_TEST((s.read({1}, 1, 1, out) == f));
    s.close();
    BOOST_TEST((s.open(open_it).second == f));
    BOOST_TEST(!w.store().open(open_it).second);
}

BOOST_AUTO_TEST_CASE(a_damaged_or_missing_entry_is_named) {
    world w;
    auto s = w.store();
    BOOST_REQUIRE(!s.open(make_it).second);
    s.append(make_run(1, 1, 3, 100));
    BOOST_REQUIRE(!sync(s));
    s.close();
    auto const change = [&](auto change_in) {
        std::unique_ptr<::rocksdb::DB> database;
        auto const o = w.options();
        BOOST_REQUIRE(quorate::log_stores::open_database(o.database, o.directory, database).ok());
        BOOST_REQUIRE(change_in(*database, std::string(7, '\0') + '\2').ok());
    };
    change([](auto& d, auto const& key) { return d.Put({}, key, "not an entry"); });
    BOOST_TEST(says(s.open(open_it).second, errc::store_corrupt, "between log index 1 and 4"));
    change([](auto& d, auto const& key) { return d.Delete({}, key); });
    BOOST_TEST(says(s.open(open_it).second, errc::store_corrupt, "between log index 1 and 3"));
}

BOOST_AUTO_TEST_CASE(a_directory_that_cannot_be_is_named) {
    world w;
    auto const path = w.options().directory;
    BOOST_TEST(says(rocksdb_log{{}}.open(make_it).second, errc::option_invalid, "directory"));
    BOOST_TEST(says(w.store().open(open_it).second, errc::store_not_found, path));
    BOOST_TEST(!std::filesystem::exists(path));
    auto s = w.store();
    BOOST_REQUIRE(!s.open(make_it).second);
    BOOST_TEST(says(w.store().open(open_it).second, errc::store_locked, path));
    s.close();
    auto const f = w.store().open({open_mode::create_if_missing, {2}, {5, 5}}).second;
    BOOST_TEST(says(f, errc::store_foreign, path + ": this data belongs to node 1, not to node 2"));
}

// rule: directory-is-fixed
BOOST_AUTO_TEST_CASE(it_stays_with_its_directory) {
    for (auto const how : two_places::ways) {
        two_places const places{how};
        rocksdb_log s{{.directory = places.name()}};
        places.redirect();
        BOOST_REQUIRE(!s.open(make_it).second);
        BOOST_TEST(std::filesystem::is_empty(places.second()));
        std::filesystem::rename(places.first(), places.first() + ".old");
        s.save_joined({1});
        BOOST_TEST(says(wal_test::sync(s), errc::store_io, "the log was moved or removed"));
    }
}

BOOST_AUTO_TEST_CASE(a_database_of_something_else_stays_as_it_is) {
    world w;
    auto o = w.options();
    o.database.create_if_missing = true;
    std::unique_ptr<::rocksdb::DB> opened;
    BOOST_REQUIRE(quorate::log_stores::open_database(o.database, o.directory, opened).ok());
    BOOST_TEST(opened->Put({}, "mine", "1").ok());
    opened.reset();
    BOOST_TEST(says(w.store().open(make_it).second, errc::store_foreign, "contains no Raft log"));
}

BOOST_AUTO_TEST_SUITE_END()
