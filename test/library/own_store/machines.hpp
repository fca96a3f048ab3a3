// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_OWN_STORE_MACHINES_HPP
#define QUORATE_TEST_OWN_STORE_MACHINES_HPP

#include <sqlite3.h>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <quorate/codec.hpp>
#include <quorate/snapshot_files.hpp>
#include <quorate/state_machine.hpp>
#include <sstream>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

/// A program's SQLite database with one number, and the forms of a state machine that points to it.
namespace own_store {

namespace fs = std::filesystem;

class database {
public:
    explicit database(fs::path home) : home_{std::move(home)} { open(); }
    database(database const&) = delete;
    database& operator=(database const&) = delete;
    ~database() { sqlite3_close(db_); }

    fs::path const& home() const { return home_; }
    /// Returns the last value that the statements give.
    std::string execute(std::string const& sql) {
        std::string last;
        auto const take = [](void* to, int /*columns*/, char** values, char** /*names*/) {
            *static_cast<std::string*>(to) = *values;
            return 0;
        };
        if (sqlite3_exec(db_, sql.c_str(), take, &last, nullptr) != SQLITE_OK)
            throw std::runtime_error{sqlite3_errmsg(db_)};
        return last;
    }
    std::string get(std::string const& key) {
        return execute("SELECT value FROM data WHERE key = '" + key + "'");
    }
    void put(std::string const& key, std::string const& value) {
        execute("REPLACE INTO data VALUES('" + key + "', '" + value + "')");
    }
    std::int64_t total() { return std::stoll("0" + get("total")); }
    void add(std::int64_t amount) { put("total", std::to_string(total() + amount)); }
    void begin() {
        if (sqlite3_get_autocommit(db_) != 0) execute("BEGIN");
    }
    void commit() {
        if (sqlite3_get_autocommit(db_) == 0) execute("COMMIT");
    }
    void throw_if_failing() const {
        if (fails) throw std::runtime_error{"the database is busy"};
    }
    void replace_with(fs::path const& folder) {
        sqlite3_close(std::exchange(db_, nullptr));
        fs::remove_all(home_ / "db");
        fs::rename(folder, home_ / "db");
        open();
    }

    int loads = 0;
    bool fails = false;

private:
    void open() {
        fs::create_directories(home_ / "db");
        sqlite3_open((home_ / "db/data").c_str(), &db_);
        // Each commit is durable, so sync_commits and sync_with_token have nothing more to sync.
        execute(
            "PRAGMA synchronous = EXTRA; CREATE TABLE IF NOT EXISTS data(key PRIMARY KEY, value)");
    }

    fs::path home_;
    sqlite3* db_ = nullptr;
};

/// Commits each command itself.
struct reloading {
    using command = std::int64_t;
    static constexpr bool loads_in_place = true;

    void apply(command amount) const {
        store->add(amount);
        store->commit();
        store->throw_if_failing();
    }
    bool has_data() const { return store->total() != 0; }

    database* store = nullptr;
};

struct resuming : reloading {
    static constexpr bool resumes_after_stop = true;

    void sync_with_token(std::string const& token) const { store->put("token", token); }
    std::string stored_token() const { return store->get("token"); }
};

struct durable : reloading {
    void apply(command amount) const {
        store->begin();
        store->add(amount);
    }
    void commit(quorate::machine_position const& position) const {
        store->throw_if_failing();
        std::ostringstream text;
        for (auto const b : quorate::encode_value(position)) text << std::to_integer<int>(b) << ' ';
        store->put("position", text.str());
        store->commit();
    }
    quorate::machine_position position() const {
        std::istringstream text{store->get("position")};
        std::vector<std::byte> bytes;
        for (int b = 0; text >> b;) bytes.push_back(static_cast<std::byte>(b));
        return quorate::decode_value<quorate::machine_position>(bytes).value_or(
            quorate::machine_position{});
    }
    static std::uint64_t sync_commits() { return 4096; }
};

template <class Base>
struct saving_rows : Base {
    void save(quorate::writer& out) const { out(this->store->total()); }
    void load(quorate::reader& in) const {
        std::int64_t total = 0;
        in(total);
        this->store->put("total", std::to_string(total));
        this->store->commit();
        ++this->store->loads;
    }
};

template <class Base>
struct saving_files : Base {
    fs::path staging_directory() const { return this->store->home() / "staging"; }
    void save_files(fs::path const& folder) const {
        fs::create_directory(folder);
        fs::copy_file(this->store->home() / "db/data", folder / "data");
    }
    void load_files(fs::path const& folder) const {
        this->store->replace_with(folder);
        ++this->store->loads;
    }
};

}  // namespace own_store

#endif
