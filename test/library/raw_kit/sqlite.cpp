// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <sqlite3.h>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <future>
#include <map>
#include <memory>
#include <quorate/testing/raw_node_suite.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <support/seeds.hpp>
#include <support/temporary_directory.hpp>
#include <utility>

// The suite must also judge syncs that another library makes, on another thread.
BOOST_AUTO_TEST_SUITE(raw_kit_sqlite)

using namespace quorate;

/// Has no snapshots. A worker commits one batch of records while the loop collects the next.
class database_server {
public:
    static inline char const* pragmas = "";
    static inline bool reports_next_batch = false;

    explicit database_server(testing::raw_environment& env)
        : env_{env}, raft_{env.options(), recover(), 0, env.now()} {
        (void)raft_.bootstrap({majority::of(1, 2, 3)}, 0, env.now());
    }
    auto& node() { return raft_; }
    void receive(bytes_view message) { raft_.receive(message, env_.now()); }
    void write(std::uint64_t number) {
        (void)raft_.propose(std::as_bytes(std::span{&number, 1}), 0, env_.now());
    }
    std::string state() const { return state_; }
    void turn() {
        raft_.tick(env_.now());
        if (raft_.flush(*this)) return;
        if (worker_.valid()) {
            auto const key = worker_.get();
            raft_.durable(reports_next_batch ? all_.rbegin()->first : key, env_.now());
        }
        if (batch_.empty()) return;
        worker_ = std::async(std::launch::async,
                             [this, batch = std::exchange(batch_, {})] { return commit(batch); });
    }

    void send(node_id to, bytes_view message) { env_.send(to, message); }
    void store(std::uint64_t key, bytes_view record) {
        all_[key] = batch_[key] = shared_bytes::copy_of(record);
    }
    void load(std::uint64_t first, std::uint64_t last) {
        for (auto key = first; key <= last; ++key) raft_.loaded(key, all_.at(key).view());
    }
    void apply(log_index, bytes_view command) { state_ += static_cast<char>(command[0]); }
    void completed(std::uint64_t, failure const&) {}

private:
    using records = std::map<std::uint64_t, shared_bytes>;

    int check(int code) const {
        if (code == SQLITE_OK || code == SQLITE_ROW || code == SQLITE_DONE) return code;
        throw std::runtime_error{sqlite3_errstr(code)};
    }
    void execute(char const* sql) {
        check(sqlite3_exec(db_.get(), sql, nullptr, nullptr, nullptr));
    }
    auto prepare(char const* sql) {
        sqlite3_stmt* statement = nullptr;
        check(sqlite3_prepare_v2(db_.get(), sql, -1, &statement, nullptr));
        return std::unique_ptr<sqlite3_stmt, int (*)(sqlite3_stmt*)>{statement, sqlite3_finalize};
    }

    std::uint64_t commit(records const& batch) {
        execute("BEGIN");
        for (auto const& [key, record] : batch) {
            auto const row = prepare("INSERT INTO log VALUES (?, ?)");
            sqlite3_bind_int64(row.get(), 1, static_cast<sqlite3_int64>(key));
            sqlite3_bind_blob64(row.get(), 2, record.data(), record.size(), nullptr);
            check(sqlite3_step(row.get()));
        }
        execute("COMMIT");
        return batch.rbegin()->first;
    }

    raw_recovery recover() {
        sqlite3* db = nullptr;
        check(sqlite3_open((env_.directory() + "/db").c_str(), &db));
        db_.reset(db);
        execute(pragmas);
        execute("CREATE TABLE IF NOT EXISTS log (key INTEGER PRIMARY KEY, record BLOB)");
        raw_recovery recovered;
        auto const row = prepare("SELECT key, record FROM log ORDER BY key");
        while (check(sqlite3_step(row.get())) == SQLITE_ROW) {
            auto const key = static_cast<std::uint64_t>(sqlite3_column_int64(row.get(), 0));
            all_[key] = shared_bytes::copy_of(
                bytes_view{static_cast<std::byte const*>(sqlite3_column_blob(row.get(), 1)),
                           static_cast<std::size_t>(sqlite3_column_bytes(row.get(), 1))});
            recovered.add(key, all_[key].view());
        }
        return recovered;
    }

    testing::raw_environment& env_;
    std::unique_ptr<sqlite3, int (*)(sqlite3*)> db_{nullptr, sqlite3_close};
    records all_;
    records batch_;
    std::string state_;
    raw_node<> raft_;
    std::future<std::uint64_t> worker_;
};

std::string finding_of(char const* pragmas, bool reports_next_batch = false) {
    wal_test::temporary_directory const directory{wal_test::memory_directory()};
    database_server::pragmas = pragmas;
    database_server::reports_next_batch = reports_next_batch;
    auto const findings = testing::raw_node_suite<database_server>(
        directory.path(), {.seeds = test::from_environment("QUORATE_SEEDS", 20)});
    return findings.empty() ? "" : findings.front();
}

constexpr auto safe = "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; PRAGMA wal_checkpoint";

BOOST_AUTO_TEST_CASE(the_settings_of_the_manual_pass) { BOOST_TEST(finding_of(safe) == ""); }

BOOST_AUTO_TEST_CASE(weaker_settings_and_a_wrong_key_are_found) {
    auto const expect = [](std::string const& found, char const* words) {
        BOOST_CHECK_MESSAGE(found.find(words) != std::string::npos, words << ": " << found);
    };
    expect(finding_of("PRAGMA journal_mode=WAL; PRAGMA synchronous=NORMAL"), "as durable");
    expect(finding_of("PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL"), "an earlier start");
    expect(finding_of(safe, true), "as durable");
}

BOOST_AUTO_TEST_SUITE_END()
