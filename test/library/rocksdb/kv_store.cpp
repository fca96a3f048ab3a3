// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <sys/resource.h>
#include <boost/test/unit_test.hpp>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <programs/kv/store.hpp>
#include <quorate/testing/durable_machine_suite.hpp>
#include <quorate/testing/state_machine_suite.hpp>
#include <stdexcept>
#include <string>
#include <support/directory_contents.hpp>
#include <support/temporary_directory.hpp>
#include <utility>
#include <vector>

/// The key-value store over RocksDB, held against the kits.
BOOST_AUTO_TEST_SUITE(rocksdb_kv_store)

namespace {

/// The first one that the kits' cluster gives.
quorate::session_id const session{{1, 1}, 1U << 20U};
std::vector<kv::store::command> const commands{
    kv::set_value{.key = "a", .value = "1", .when = {}, .get = false},
    kv::set_value{.key = "b", .value = std::string(5000, 'b'), .when = {}, .get = false},
    kv::add_number{"a", 41},
    kv::append_text{"b", "tail"},
    kv::append_text{"c", "new"},
    kv::delete_keys{{"c", "missing"}},
    kv::set_value{.key = "a", .value = "2", .when = kv::set_if::missing, .get = true},
    kv::add_number{"b", 1},  // no number
    kv::set_value{.key = "", .value = "", .when = {}, .get = false},
    kv::delete_keys{{"a"}},
    kv::add_number{"a", -7},
    kv::timed{1000, kv::set_for{{"ends", "v"}, {kv::lifetime_kind::lasts, 50}}},
    kv::timed{1010, kv::set_for{{"a", "v"}, {kv::lifetime_kind::lasts, 10}}},
    kv::timed{1010, kv::append_text{"a", "w"}},
    kv::transaction{1015, 2, {{"a", true, 3}}, {kv::look{{"GET", "a"}}, kv::take_value{"b"}}},
    kv::timed{1020, kv::limit_life{"ends", {}, kv::life_if::ending}},
    kv::timed{1030, kv::drop_ended{}},
    kv::timed{900, kv::set_many{{{"a", "1"}, {"b", "2"}}, true}},
    kv::begin_session{1035},
    kv::numbered{session, 1, 7, kv::timed{1036, kv::add_number{"a", 1}}},
    kv::timed{1040, kv::delete_all{}},
    kv::numbered{session, 1, 7, kv::timed{1041, kv::add_number{"a", 1}}},
    kv::begin_session{1042},
    kv::numbered{session, 2, 8, kv::timed{1043, kv::add_number{"a", 1}}},
    kv::timed{1044, kv::set_value{"last", "1"}}};

/// Each state machine gets a directory of its own, and each image, too.
struct place {
    std::string next() { return root.path() + "/" + std::to_string(++count); }
    kv::store open() { return kv::store{kv::rocks_values{root.path() + "/live", writes}}; }
    kv::store image() {
        auto const copy = next();
        quorate_test::copy_at_one_instant(root.path() + "/live", copy);
        return kv::store{kv::rocks_values{copy}};
    }
    rocksdb::WriteOptions writes = kv::without_wal();
    wal_test::temporary_directory root{};
    int count = 0;
};

/// A kill then keeps the last commit. test/library/power_failures tests the usual settings.
place with_wal() { return {.writes = {}}; }

std::vector<std::byte> saved(kv::store const& s) {
    quorate::writer out;
    s.save(out);
    return {out.view().begin(), out.view().end()};
}

}  // namespace

BOOST_AUTO_TEST_CASE(it_is_a_state_machine) {
    place p;
    auto const make = [&] { return kv::store{kv::rocks_values{p.next()}}; };
    quorate::testing::state_machine_scope const few{.prefixes_max = 4, .draws = 20, .seed = 1};
    for (auto const& finding : quorate::testing::state_machine_suite(make, commands, few))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(a_kill_at_any_moment_leaves_a_whole_state) {
    for (auto const& finding : quorate::testing::durable_machine_suite(with_wal(), commands))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(old_states_take_no_space) {
    place p;
    auto m = p.open();
    for (std::uint64_t i = 1; i <= 3; ++i) {
        m.apply(kv::set_value{.key = "k", .value = std::string(1000, 'x'), .when = {}, .get = {}});
        m.commit({{1, 1}, {{1}, {i}}});
        auto other = m.fresh();
        quorate::writer out;
        m.save(out);
        quorate::reader in{out.view()};
        other.load(in);
        other.commit({{1, 1}, {{1}, {i}}});
        std::swap(m, other);
    }
    auto const live = std::filesystem::directory_iterator{p.root.path() + "/live"};
    // The lock, the file that names the state, and the state.
    BOOST_TEST(std::distance(begin(live), end(live)) == 3);
    BOOST_TEST(m.find("k").size() == 1000U);
}

BOOST_AUTO_TEST_CASE(a_state_stays_if_the_file_that_names_it_cannot_be_read) {
    place p;
    {
        auto m = p.open();
        m.apply(commands[0]);
        m.commit({{1, 1}, {{1}, {1}}});
    }
    auto const name = p.root.path() + "/live/newest";
    std::filesystem::rename(name, name + ".kept");
    std::filesystem::create_directory(name);
    BOOST_CHECK_THROW(p.open(), std::runtime_error);
    std::filesystem::remove(name);
    std::filesystem::rename(name + ".kept", name);
    BOOST_TEST(*p.open().find("a") == "1");
}

// The search for the next key that ends goes on where the last one stopped.
BOOST_AUTO_TEST_CASE(a_full_disk_is_an_error_and_no_end_of_the_process) {
    place p;
    kv::rocks_values values{p.next()};
    ::rlimit before{};
    BOOST_REQUIRE(::getrlimit(RLIMIT_FSIZE, &before) == 0);
    auto const old = std::signal(SIGXFSZ, SIG_IGN);
    ::rlimit const little{8192, before.rlim_max};
    BOOST_REQUIRE(::setrlimit(RLIMIT_FSIZE, &little) == 0);
    bool is_refused = false;
    try {
        for (std::uint32_t i = 0; i < 200; ++i) {  // more than RocksDB's write buffers hold
            values.put(std::to_string(i), {{{}, std::string(1U << 20U, 'x')}, 0, 1});
            values.commit({}, {}, {});
        }
    } catch (std::runtime_error const&) {
        is_refused = true;
    }
    ::setrlimit(RLIMIT_FSIZE, &before);
    std::signal(SIGXFSZ, old);
    BOOST_TEST(is_refused);
}

BOOST_AUTO_TEST_CASE(a_key_that_ends_before_the_next_one_is_dropped) {
    place p;
    auto m = p.open();
    auto const set = [&](char const* key, std::int64_t end) {
        m.apply(kv::timed{1, kv::set_for{{key, "v"}, {kv::lifetime_kind::ends, end}}});
    };
    set("late", 100);
    BOOST_TEST(m.apply(kv::timed{50, kv::drop_ended{}}).number == 0);
    set("early", 60);
    BOOST_TEST(m.apply(kv::timed{70, kv::drop_ended{}}).number == 1);
    BOOST_TEST(m.apply(kv::timed{100, kv::drop_ended{}}).number == 1);
    BOOST_TEST(m.size() == 0U);
}

// Thousands of such changes fit into one transaction. What they write is held in memory until it is
// committed, and then stands in the log of the database.
BOOST_AUTO_TEST_CASE(small_changes_of_a_large_value_do_not_repeat_it) {
    auto p = with_wal();
    auto m = p.open();
    std::string const large(1U << 20U, 'x');
    m.apply(kv::timed{1000, kv::set_many{{{"k", large}, {"other", large}}}});
    kv::transaction many{.time = 1000, .protocol = 2, .watched = {}, .steps = {}};
    for (int i = 1; i <= 50; ++i) {
        many.steps.emplace_back(kv::append_text{"k", std::to_string(i % 10)});
        many.steps.emplace_back(kv::limit_life{"k", {kv::lifetime_kind::ends, 5000 + i}});
        many.steps.emplace_back(kv::append_text{"other", "y"});
    }
    m.apply(many);
    auto const uncommitted = saved(m);
    m.commit({{1, 1}, {{1}, {2}}});

    auto const again = p.image();
    auto const found = again.keys().find("k");
    BOOST_TEST(found.value.size() == (1U << 20U) + 50);
    BOOST_TEST((*found.value).ends_with("x12345678901234567890123456789012345678901234567890"));
    BOOST_TEST(found.deadline == 5050);
    BOOST_TEST(found.revision == 2U);
    BOOST_TEST(again.find("other").size() == (1U << 20U) + 50);
    BOOST_TEST((saved(again) == uncommitted));

    std::uintmax_t written = 0;
    for (auto const& entry : std::filesystem::directory_iterator{p.root.path() + "/live/1"})
        if (entry.path().extension() == ".log") written += entry.file_size();
    BOOST_TEST(written < 10U << 20U);
}

BOOST_AUTO_TEST_SUITE_END()
