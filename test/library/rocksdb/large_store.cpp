// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <filesystem>
#include <large_store/rocks_table.hpp>
#include <memory>
#include <quorate/testing/durable_machine_suite.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(rocksdb_large_store)

using large_store::rocks_table;
using large_store::table;

namespace {

struct place {
    rocks_table open() const { return rocks_table{live}; }
    rocks_table image() {
        auto const copy = root.path() + "/" + std::to_string(++images);
        std::filesystem::copy(live, copy);
        return rocks_table{copy};
    }
    wal_test::temporary_directory root;
    std::string live = root.path() + "/live";
    int images = 0;
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_kill_at_any_moment_leaves_a_whole_state) {
    for (auto const& finding : quorate::testing::durable_machine_suite(
             place{}, std::vector<table::command>{table::put{"a", "1"}, table::put{"\xFF", ""},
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
    place p;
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

BOOST_AUTO_TEST_CASE(the_hash_never_changes) {
    // The FNV-1a hash of "a" is 0xAF63DC4C8601EC8C, and that of "foobar" is 0x85944171F73967E8.
    BOOST_TEST(large_store::group_of("a").value == 1U);
    BOOST_TEST(large_store::group_of("foobar").value == 26U);
}

BOOST_AUTO_TEST_SUITE_END()
