// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <memory>
#include <programs/large_store/rocks_table.hpp>
#include <quorate/testing/durable_machine_suite.hpp>
#include <random>
#include <stdexcept>
#include <string>
#include <support/directory_contents.hpp>
#include <support/temporary_directory.hpp>
#include <thread>
#include <vector>

BOOST_AUTO_TEST_SUITE(rocksdb_large_store)

using large_store::rocks_table;
using large_store::table;

namespace {

void write(rocks_table& m, auto const& command) {
    m.apply(command);
    m.commit({{1, 1}, {{1}, {1}}});
}

bool eventually(auto holds) {
    for (int polls = 0; polls < 3000; ++polls) {
        if (holds()) return true;
        std::this_thread::sleep_for(std::chrono::milliseconds{10});
    }
    return false;
}

struct place {
    rocks_table open() const { return rocks_table{live, writes}; }
    rocks_table image() {
        auto const copy = root.path() + "/" + std::to_string(++images);
        quorate_test::copy_at_one_instant(live, copy);
        return rocks_table{copy};
    }
    /// Leaves `count` rows of 64 KiB in table files.
    void fill(int count) const {
        std::mt19937 random{1};  // NOLINT(cert-msc32-c,cert-msc51-cpp): any noise will do
        std::string value(64U << 10U, ' ');
        for (char& c : value) c = static_cast<char>(random());
        {
            auto m = open();
            for (int n = 0; n < count; ++n) write(m, table::put{std::to_string(n), value});
        }
        open();
    }
    void damage_a_row() const {
        for (auto const& file : std::filesystem::directory_iterator{live})
            if (file.path().extension() == ".sst")
                std::fstream{file.path()}.seekp(100'000) << "damage";
    }
    std::uint64_t bytes(std::string const& extension) const {
        std::uint64_t sum = 0;
        for (auto const& file : std::filesystem::directory_iterator{live}) {
            std::error_code is_deleted;
            auto const size = file.file_size(is_deleted);
            if (!is_deleted && file.path().extension() == extension) sum += size;
        }
        return sum;
    }
    bool shrinks_to(std::uint64_t mebibytes) const {
        return eventually([&] { return bytes(".sst") <= mebibytes << 20U; });
    }

    rocksdb::WriteOptions writes = large_store::without_wal();
    wal_test::temporary_directory root{};
    std::string live = root.path() + "/live";
    int images = 0;
};

/// A kill then keeps the last commit. test/library/power_failures tests the usual settings.
place with_wal() { return {.writes = {}}; }

}  // namespace

BOOST_AUTO_TEST_CASE(a_kill_at_any_moment_leaves_a_whole_state) {
    for (auto const& finding : quorate::testing::durable_machine_suite(
             with_wal(), std::vector<table::command>{table::put{"a", "1"}, table::put{"\xFF", ""},
                                                     table::put{"", "3"}, table::erase{"a"}}))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(a_query_sees_commands_before_their_commit) {
    place const p;
    auto m = p.open();
    m.apply(table::put{"a", "1"});
    BOOST_TEST(m.answer({"a"}).value_or("") == "1");
}

BOOST_AUTO_TEST_CASE(the_rows_of_an_unfinished_load_do_not_return) {
    auto p = with_wal();
    auto m = p.open();
    m.apply(table::put{"a", "1"});
    m.commit({{1, 1}, {{1}, {1}}});
    quorate::writer out;
    m.save(out);
    auto unfinished = m.fresh();
    quorate::reader in{out.view()};
    unfinished.load(in);
    auto after_crash = p.image().fresh();
    after_crash.commit({{1, 1}, {{1}, {2}}});
    BOOST_TEST(!after_crash.answer({"a"}));
}

BOOST_AUTO_TEST_CASE(the_size_is_that_of_a_snapshot_even_if_the_files_are_compressed) {
    place const p;
    auto m = p.open();
    for (std::uint64_t n = 1; n <= 8; ++n) {
        m.apply(table::put{std::to_string(n), std::string(1U << 20U, 'x')});
        m.commit({{1, 1}, {{1}, {n}}});
    }
    BOOST_TEST(m.sync_commits() >= 8U << 20U);
}

BOOST_AUTO_TEST_CASE(a_read_a_save_and_a_check_each_report_damage) {
    place const p;
    p.fill(8);
    {
        auto const m = p.open();
        for (int pass = 0; pass < 2; ++pass) {
            BOOST_TEST(m.check_storage() == p.bytes(".sst"));
            BOOST_TEST(m.check_storage() == 0U);
        }
        BOOST_TEST(m.storage_damage() == "");
    }
    p.damage_a_row();
    for (int way = 0; way < 3; ++way) {
        std::filesystem::remove(p.live + "/DAMAGED");
        auto const m = p.open();
        BOOST_TEST(m.storage_damage() == "");
        quorate::writer out;
        if (way == 0) BOOST_CHECK_THROW(m.answer({"1"}), std::runtime_error);
        if (way == 1) BOOST_CHECK_THROW(m.freeze().save(out), std::runtime_error);
        if (way == 2) m.check_storage();
        BOOST_TEST(m.storage_damage().starts_with("Corruption"));
    }
    BOOST_TEST(p.open().storage_damage().starts_with("Corruption"));
}

BOOST_AUTO_TEST_CASE(writes_go_on_after_a_compaction_has_met_damage) {
    place const p;
    p.fill(8);
    p.damage_a_row();
    auto m = p.open();
    for (int n = 0; n < 50; ++n) write(m, table::put{"2", std::string(1U << 20U, 'x')});
    BOOST_TEST(m.storage_damage() != "");
    write(m, table::erase{"1"});
    BOOST_TEST((m.sync_commits() != 0 && !m.answer({"1"}) && m.answer({"7"})));
}

BOOST_AUTO_TEST_CASE(deletions_free_their_space) {
    place const p;
    p.fill(128);
    auto m = p.open();
    BOOST_TEST((m.sync_commits() >> 20U) == 8U);
    for (int n = 17; n < 128; ++n) m.apply(table::erase{std::to_string(n)});
    write(m, table::erase{"missing"});
    BOOST_TEST((m.sync_commits() >> 20U) == 1U);
    BOOST_TEST(p.shrinks_to(2));
}

BOOST_AUTO_TEST_CASE(deletions_before_a_restart_free_their_space) {
    place const p;
    p.fill(20);  // with eight files, RocksDB would compact by itself
    {
        auto m = p.open();
        for (int n = 0; n < 15; ++n) write(m, table::erase{std::to_string(n)});
    }
    auto const m = p.open();
    m.sync_commits();
    BOOST_TEST(p.shrinks_to(1));
}

BOOST_AUTO_TEST_CASE(a_load_frees_the_old_state) {
    place const p;
    p.fill(56);
    auto m = p.open();
    quorate::writer out;
    m.save(out);
    auto loaded = m.fresh();
    quorate::reader in{out.view()};
    loaded.load(in);
    write(loaded, table::erase{"0"});
    m = std::move(loaded);
    BOOST_TEST(p.shrinks_to(4));
    BOOST_TEST(m.answer({"55"}).has_value());
}

BOOST_AUTO_TEST_CASE(the_hash_never_changes) {
    // The FNV-1a hash of "a" is 0xAF63DC4C8601EC8C, and that of "foobar" is 0x85944171F73967E8.
    BOOST_TEST(large_store::group_of("a").value == 1U);
    BOOST_TEST(large_store::group_of("foobar").value == 26U);
}

BOOST_AUTO_TEST_SUITE_END()
