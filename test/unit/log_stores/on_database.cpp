// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <quorate/log_stores/on_database.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/testing/log_store_crash_suite.hpp>
#include <quorate/testing/log_store_suite.hpp>
#include <random>
#include <stdexcept>
#include <string>
#include <string_view>
#include <support/log_facts.hpp>
#include <support/map_db.hpp>
#include <support/store_calls.hpp>
#include <support/temporary_directory.hpp>
#include <system_error>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(log_stores_on_database)

using namespace quorate;
using namespace quorate::testing;
using namespace wal_test;
using map_log = quorate::log_stores::on_database<map_db>;

static_assert(check_log_store<map_log>() && quorate::log_stores::log_maintainer<map_log> &&
              quorate::log_stores::commit_keeper<map_log> &&
              quorate::log_stores::measuring_log<map_log>);

namespace {

struct checked_db : map_db {
    using map_db::map_db;
    static constexpr bool has_checksums = true;
};

struct world {
    std::uint64_t piece = 2;
    temporary_directory parent{memory_directory()};
    std::string path = parent.path() + "/log";
    map_rows state{};

    template <class Db = map_db>
    quorate::log_stores::on_database<Db> store() {
        return quorate::log_stores::on_database<Db>{{path, 0, &state, piece}};
    }
    static void crash() {}

    /// Writes a log that has every kind of row.
    void fill() {
        auto s = store();
        BOOST_REQUIRE(!s.open(make_it).second);
        s.bind_cluster({5, 6});
        s.save_ballot({{2}, {{2}, {2, 1}}});
        s.save_joined({2});
        s.append(make_run(1, 1, 5, 3));
        s.compact_to(make_base({{1}, {2}}, 3));
        BOOST_REQUIRE(!wal_test::sync(s));
    }
    std::size_t entry_rows() const {
        return static_cast<std::size_t>(
            std::distance(state.rows.begin(), state.rows.lower_bound("a")));
    }
};

/// Stages one random change in the store and in its model.
void change_randomly(map_log& s, log_facts& model, std::mt19937& random) {
    auto const inside = model.base.index + random() % (model.entries.size() + 1);
    auto const kind = random() % 8;
    if (kind == 0) {
        s.truncate_after(inside);
        model.truncate_after(inside);
    } else if (kind <= 2 && model.base.index < inside && 2 <= inside.value) {
        auto const base = make_base(model.id_at(inside));
        s.compact_to(base);
        model.compact_to(base);
    } else if (kind == 3) {
        auto const base = make_base({model.ballot.term, {2 + random() % 40}});
        s.reset_to(base);
        model.reset_to(base);
    } else {
        ++model.ballot.term.value;
        s.save_ballot(model.ballot);
        auto const count = static_cast<std::uint32_t>(1 + random() % 5);
        auto const run = make_run(model.ballot.term.value, next(model.last()).value, count, 4);
        s.append(run);
        model.append(run);
    }
}

}  // namespace

BOOST_AUTO_TEST_CASE(it_does_what_every_log_store_must) {
    for (std::uint64_t const memory_bytes_max : {0U, 1U << 20U}) {
        std::deque<world> worlds;
        auto const findings = log_store_suite([&] {
            auto& w = worlds.emplace_back();
            return map_log{{w.path, memory_bytes_max, &w.state}};
        });
        for (auto const& finding : findings) BOOST_ERROR(finding);
    }
    for (auto const& finding : log_store_restart_suite([] { return world{}; }))
        BOOST_ERROR(finding);
}

// The restarts leave compacted rows behind, which later resets and appends meet.
BOOST_AUTO_TEST_CASE(random_changes_leave_the_log_of_a_model_and_no_other_rows) {
    for (std::uint32_t seed = 0; seed < 30; ++seed) {
        BOOST_TEST_INFO_SCOPE("seed " << seed);
        std::mt19937 random{seed};
        world w{seed % 3};
        log_facts model;
        model.ballot.term = {1};
        for (int start = 0; start < 20; ++start) {
            auto s = w.store();
            auto [log, bad] = s.open(make_it);
            BOOST_REQUIRE_MESSAGE(!bad, bad.text);
            if (start != 0) BOOST_REQUIRE(facts_of(s, log, bad) == model);
            s.save_ballot(model.ballot);
            for (auto syncs = 1 + random() % 3; syncs != 0; --syncs) {
                for (auto n = random() % 4; n != 0; --n) change_randomly(s, model, random);
                BOOST_REQUIRE(!wal_test::sync(s));
            }
            if (start % 4 != 3) continue;
            while (s.is_maintenance_due()) BOOST_REQUIRE(!s.maintain());
            BOOST_REQUIRE_EQUAL(w.entry_rows(), model.entries.size());
        }
    }
}

BOOST_AUTO_TEST_CASE(compacted_entries_are_erased_in_pieces_also_after_a_restart) {
    world w{10};
    {
        auto s = w.store();
        BOOST_REQUIRE(!s.open(make_it).second);
        s.append(make_run(1, 1, 100, 3));
        BOOST_REQUIRE(!wal_test::sync(s));
        s.compact_to(make_base({{1}, {95}}));
        BOOST_REQUIRE(!wal_test::sync(s));
        BOOST_TEST(w.entry_rows() == 90U);
    }
    auto s = w.store();
    BOOST_TEST(s.open(open_it).first.base.index.value == 95U);
    BOOST_REQUIRE(!s.maintain());
    BOOST_TEST(w.state.most_erased == 10U);
    s.append(make_run(1, 101, 30, 3));
    BOOST_REQUIRE(!wal_test::sync(s));
    BOOST_TEST(w.state.most_erased == 30U, "erasing keeps up with the appends");
    while (s.is_maintenance_due()) BOOST_REQUIRE(!s.maintain());
    BOOST_TEST(w.entry_rows() == 35U);
}

// (rule: damage-is-no-torn-tail)
BOOST_AUTO_TEST_CASE(each_flipped_bit_and_each_missing_row_is_damage) {
    world w;
    w.fill();
    auto const whole = w.state.rows;
    BOOST_TEST(whole.size() == 11U);
    auto const check = [&](std::string const& key, std::string const& new_key,
                           std::string const& value) {
        w.state.rows = whole;
        w.state.rows.erase(key);
        if (!new_key.empty()) w.state.rows[new_key] = value;
        auto const f = w.store().open(make_it).second;
        if (f.code != errc::store_corrupt) BOOST_ERROR("row " << key << ": " << f.text);
    };
    auto const flipped = [](std::string bytes, std::size_t bit) {
        bytes[bit / 8] = static_cast<char>(bytes[bit / 8] ^ (1 << (bit % 8)));
        return bytes;
    };
    for (auto const& [key, value] : whole) {
        check(key, {}, {});
        for (std::size_t bit = 0; bit < 8 * key.size(); ++bit) check(key, flipped(key, bit), value);
        for (std::size_t bit = 0; bit < 8 * value.size(); ++bit)
            check(key, key, flipped(value, bit));
    }
}

BOOST_AUTO_TEST_CASE(an_entry_that_vanishes_from_an_open_log_is_a_failure) {
    world w;
    w.fill();
    auto s = w.store();
    BOOST_REQUIRE(!s.open(open_it).second);
    w.state.rows.erase(std::string(7, '\0') + '\5');
    entry_runs out;
    BOOST_TEST(says(s.read({5}, 9, 999, out), errc::store_corrupt, "missing or damaged entries"));
}

BOOST_AUTO_TEST_CASE(has_checksums_can_be_declared_later_but_not_withdrawn) {
    world sealed;
    sealed.fill();
    BOOST_TEST(!sealed.store<checked_db>().open(open_it).second);
    BOOST_TEST(!sealed.store().open(open_it).second);

    world plain;
    BOOST_TEST(!plain.store<checked_db>().open(make_it).second);
    BOOST_TEST(!plain.state.rows.contains("seal"));
    BOOST_TEST(says(plain.store().open(open_it).second, errc::store_corrupt, "declare it again"));
    BOOST_TEST(!plain.store<checked_db>().open(open_it).second);
}

// (rule: failed-sync-is-final)
BOOST_AUTO_TEST_CASE(each_error_of_a_write_is_named_and_final) {
    auto const full = std::make_error_code(std::errc::no_space_on_device);
    std::vector<std::pair<std::function<failure()>, errc>> const errors{
        {[]() -> failure { throw std::runtime_error{"cause"}; }, errc::store_io},
        {[&]() -> failure {
             throw std::system_error{full, "cause"};
         },
         errc::store_full},
        {[]() -> failure {
             throw failure{errc::store_corrupt, "cause"};
         },
         errc::store_corrupt},
        {[]() -> failure {
             throw failure{errc::ok, "cause"};
         },
         errc::store_io},
        {[] {
             return failure{errc::store_full, "cause"};
         },
         errc::store_full},
        {[] {
             return failure{errc::store_shortage, "cause"};
         },
         errc::store_io}};
    for (auto const& error : errors) {
        world w;
        w.fill();
        auto s = w.store();
        BOOST_REQUIRE(!s.open(open_it).second);
        int calls = 0;
        w.state.before_call = [&](std::string_view) { return ++calls ? error.first() : failure{}; };
        s.append(make_run(1, 6, 1, 3));
        s.save_commit({4});
        auto const f = wal_test::sync(s);
        BOOST_TEST(says(f, error.second, "log: cause"));
        entry_runs out;
        BOOST_TEST((s.sync() == f && s.maintain() == f && s.read({3}, 1, 1, out) == f));
        s.close();
        BOOST_TEST((s.open(open_it).second == f));
        BOOST_TEST(calls == 1);
    }
}

// (rule: shortage-is-no-damage)
BOOST_AUTO_TEST_CASE(a_scan_can_be_repeated_after_a_shortage) {
    world w;
    w.fill();
    auto s = w.store();
    BOOST_REQUIRE(!s.open(open_it).second);
    w.state.before_call = [](std::string_view) { return failure{errc::store_shortage, "cause"}; };
    entry_runs out;
    BOOST_TEST(says(s.read({3}, 9, 999, out), errc::store_shortage, "cause"));
    w.state.before_call = {};
    BOOST_REQUIRE(!s.read({3}, 9, 999, out));
    BOOST_TEST(out.at(0).count == 3U);
}

BOOST_AUTO_TEST_CASE(an_index_whose_key_would_be_that_of_a_fact_is_refused) {
    world w;
    auto s = w.store();
    BOOST_REQUIRE(!s.open(make_it).second);
    s.reset_to(make_base({{1}, {std::uint64_t{7} << 60U}}));
    BOOST_TEST(says(wal_test::sync(s), errc::store_io, "is too large for a database"));
}

BOOST_AUTO_TEST_CASE(the_database_gets_a_locked_folder_of_its_own) {
    world w;
    BOOST_TEST(says(map_log{{}}.open(make_it).second, errc::option_invalid, "store.directory"));
    std::filesystem::create_directory(w.path);
    BOOST_TEST(says(w.store().open(open_it).second, errc::store_not_found, "no log was found"));
    BOOST_TEST(std::filesystem::is_empty(w.path));

    auto s = w.store();
    BOOST_REQUIRE(!s.open(make_it).second);
    BOOST_TEST(std::filesystem::equivalent(w.state.directory, w.path + "/log_database"));
    BOOST_TEST(says(w.store().open(open_it).second, errc::store_locked, "lock held"));
}

BOOST_AUTO_TEST_CASE(a_failed_open_removes_only_a_folder_that_it_has_made) {
    auto const refuse = [](std::string_view) { return failure{errc::store_io, "cause"}; };
    world w;
    w.state.before_call = refuse;
    BOOST_TEST(says(w.store().open(make_it).second, errc::store_io, "cause"));
    BOOST_TEST(says(w.store().open(open_it).second, errc::store_not_found, "no log was found"));
    w.state.before_call = {};
    w.fill();
    w.state.before_call = refuse;
    BOOST_TEST(says(w.store().open(make_it).second, errc::store_io, "cause"));
    w.state.before_call = {};
    BOOST_TEST(w.store().open(open_it).first.last.value == 5U);
}

BOOST_AUTO_TEST_CASE(no_store_starts_an_empty_log_beside_that_of_another) {
    using wal_log = quorate::log_stores::wal<>;
    world of_database;
    world of_wal;
    world of_rocksdb;
    of_database.fill();
    BOOST_REQUIRE(!wal_log{{.directory = of_wal.path}}.open(make_it).second);
    std::filesystem::create_directory(of_rocksdb.path);
    for (char const* name : {"/CURRENT", "/quorate.lock"})
        BOOST_REQUIRE(std::ofstream{of_rocksdb.path + name}.is_open());

    for (auto const& request : {make_it, open_it}) {
        auto const open_wal = [&](world const& w) {
            return wal_log{{.directory = w.path}}.open(request).second;
        };
        BOOST_TEST(says(open_wal(of_database), errc::store_foreign, "log_stores::on_database,"));
        BOOST_TEST(says(open_wal(of_rocksdb), errc::store_foreign, "log_stores::rocksdb,"));
        BOOST_TEST(says(of_wal.store().open(request).second, errc::store_foreign, "::wal,"));
        BOOST_TEST(says(of_rocksdb.store().open(request).second, errc::store_foreign, "rocksdb,"));
    }
    BOOST_TEST(of_database.store().open(open_it).first.last.value == 5U);
    BOOST_TEST(!wal_log{{.directory = of_wal.path}}.open(open_it).second);

    std::filesystem::remove(of_rocksdb.path + "/quorate.lock");  // now a state machine's database
    BOOST_TEST(!wal_log{{.directory = of_rocksdb.path}}.open(make_it).second);
}

BOOST_AUTO_TEST_SUITE_END()
