// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// (rule: restored-is-another-cluster)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <quorate/backups/file.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/membership/detail/successor.hpp>
#include <string>
#include <utility>
#include "three_nodes.hpp"

/// A backup becomes a file, and the file a new cluster, while the old one goes on.
BOOST_AUTO_TEST_SUITE(node_restore)

using namespace real_nodes;

namespace {

using policies = quorate::default_policies;

struct later_counter : counter {
    static constexpr std::uint32_t snapshot_version = 1;
};

struct with_backup : three_nodes {
    with_backup() {
        start();
        write(*nodes[0], 7);
        std::optional<node_type::backup> got;
        quorate::backups::async_take(*nodes[1], [&](error_code ec, node_type::backup b) {
            BOOST_TEST(!ec);
            got = std::move(b);
        });
        BOOST_REQUIRE(run_until([&] { return got.has_value(); }));
        auto const bad = quorate::backups::write(*got, file, progress);
        BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    }
    void write(node_type& n, std::int64_t delta) {
        bool done = false;
        n.async_propose(delta, [&](error_code ec, std::int64_t) { done = !ec; });
        BOOST_REQUIRE(run_until([&] { return done; }));
    }
    std::int64_t value_at(node_type& n) {
        std::optional<std::int64_t> seen;
        n.async_read([](counter const& c) { return c.value; },
                     [&](error_code ec, std::int64_t v) { seen = ec ? -1 : v; });
        run_until([&] { return seen.has_value(); });
        return seen.value_or(-2);
    }
    template <class Machine = counter>
    auto restore(std::string const& into, quorate::node_id id = {9},
                 quorate::backups::restore_options const& how = {}) {
        quorate::node_options<policies> o;
        o.id = id;
        o.store.directory = directory.path() + "/" + into;
        return quorate::backups::restore<Machine>(file, o, quorate::majority::of(id.value),
                                                  "127.0.0.1:1", progress, how);
    }

    std::string file = directory.path() + "/backup";
    quorate::work_progress progress;
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_backup_becomes_a_cluster_of_its_own_beside_the_old_one, with_backup) {
    write(*nodes[0], 100);
    auto const [report, bad] = restore("9");
    BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    BOOST_TEST((report.old_cluster == nodes[0]->status().cluster));
    BOOST_TEST(quorate::membership::is_successor(report.new_cluster, report.old_cluster));
    make(9);
    auto& restored = *nodes.back();
    restored.async_open([](error_code ec, quorate::start_report r) { BOOST_TEST(!ec, r.text); });
    BOOST_REQUIRE(run_until([&] { return restored.status().is_leader(); }));
    BOOST_TEST((restored.status().cluster == report.new_cluster));
    BOOST_TEST(value_at(restored) == 7);
    write(restored, 1);
    BOOST_TEST(value_at(restored) == 8);
    BOOST_TEST(value_at(*nodes[0]) == 107);
}

BOOST_FIXTURE_TEST_CASE(a_restore_repeats_no_fencing_token, with_backup) {
    for (int i = 0; i < 3; ++i) write(*nodes[0], 1);
    auto const old = nodes[0]->status();
    BOOST_TEST(
        (restore("9", {9}, {~std::uint64_t{0}}).second.code == quorate::errc::option_invalid));
    auto const [report, bad] = restore("9");
    BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    BOOST_TEST(report.old_quorum_system == "majority of (1,2,3)");
    make(9);
    auto& restored = *nodes.back();
    restored.async_open([](error_code ec, quorate::start_report r) { BOOST_TEST(!ec, r.text); });
    std::optional<quorate::office> first;
    BOOST_REQUIRE(run_until([&] { return restored.status().is_leader(); }));
    restored.async_lead([&](error_code, quorate::office o) { first = o; });
    BOOST_REQUIRE(run_until([&] { return first.has_value(); }));
    BOOST_TEST(old.commit.value < first.value_or(quorate::office{}).fence.at.value);
    BOOST_TEST(old.term.value + 1000 < first.value_or(quorate::office{}).term.value);
    BOOST_TEST(value_at(restored) == 7);
}

BOOST_AUTO_TEST_CASE(skipped_terms_are_counted_in_elections_of_either_term_policy) {
    using namespace quorate;
    auto const head = [](std::string_view terms, term last) {
        membership::configuration<majority> const c{
            {majority::of(1), {{{{1}, {1, 1}}, "a:1", {1}, {}}}}, std::nullopt, {2}, false, {}};
        writer payload;
        membership::encode(payload, c, terms);
        snapshot_head h;
        h.base = {{last, {40}}, {{{last, {1}}, shared_bytes::copy_of(payload.view())}}};
        return h;
    };
    auto const first = distinct_terms::next({}, {1});
    auto latest = distinct_terms::next(first, {member_number_max});  // of the same round
    for (int election = 0; election < 5; ++election)
        latest = distinct_terms::next(latest, {member_number_max});
    auto const from = head(distinct_terms::name, first);
    for (auto const at : {backups::skipped_to<distinct_terms>(from, {2}, 5, 0),
                          backups::skipped_to<sequential_terms>(from, {2}, 5, 0)})
        BOOST_TEST(latest.value < at.value_or(log_id{}).term.value);
    BOOST_TEST(!backups::skipped_to<distinct_terms>(from, {2}, std::uint64_t{1} << 39U, 0));
    constexpr std::uint64_t many = 1'000'000'000'000;
    BOOST_TEST((backups::skipped_to<sequential_terms>(head(sequential_terms::name, {7}), {2}, many,
                                                      0) == log_id{{many + 8}, {many + 40}}));
}

BOOST_FIXTURE_TEST_CASE(a_directory_comes_whole_or_not_at_all, with_backup) {
    namespace fs = std::filesystem;
    auto const path = [&](char const* name) { return fs::path{directory.path()} / name; };
    BOOST_TEST((restore("1").second.code == quorate::errc::option_invalid));  // that of node 1
    fs::create_directories(path("9.restoring/left by a crash"));
    fs::create_directories(path("9"));  // empty
    BOOST_TEST(!restore("9").second);
    BOOST_TEST(!fs::exists(path("9.restoring")));
    BOOST_TEST((restore("9").second.code == quorate::errc::option_invalid));

    auto const end = static_cast<std::streamoff>(fs::file_size(file));
    // In the head, in the only chunk, and in the foot.
    for (std::streamoff const at : {std::streamoff{30}, end - 32, end - 5}) {
        fs::copy_file(file, path("whole"), fs::copy_options::overwrite_existing);
        std::fstream{file, std::ios::in | std::ios::out | std::ios::binary}.seekp(at).put('\x5A');
        auto const [report, bad] = restore("10");
        BOOST_TEST((bad.code == quorate::errc::store_corrupt), bad.text);
        BOOST_TEST(!fs::exists(path("10")));
        BOOST_TEST(!fs::exists(path("10.restoring")));
        fs::copy_file(path("whole"), file, fs::copy_options::overwrite_existing);
    }
}

BOOST_FIXTURE_TEST_CASE(two_at_once_do_not_disturb_each_other, with_backup) {
    auto const unfinished = directory.path() + "/9.restoring";
    std::filesystem::create_directory(unfinished);
    {
        quorate::log_stores::system_files files;
        quorate::log_stores::system_files::file first;
        BOOST_REQUIRE(!files.lock(unfinished + ".lock", first));
        auto const bad = restore("9").second;
        BOOST_TEST((bad.code == quorate::errc::store_locked));
        BOOST_TEST(bad.text.find("the directory is in use") != std::string::npos, bad.text);
        BOOST_TEST(std::filesystem::exists(unfinished));
    }
    BOOST_TEST(!restore("9").second);
    BOOST_TEST(!std::filesystem::exists(unfinished + ".lock"));
}

BOOST_FIXTURE_TEST_CASE(a_lock_that_cannot_be_opened_is_held_by_nobody, with_backup) {
    std::filesystem::create_directory(directory.path() + "/9.restoring.lock");
    auto const bad = restore("9").second;
    BOOST_TEST((bad.code == quorate::errc::store_io));
    BOOST_TEST(bad.text.find("9.restoring.lock: ") != std::string::npos, bad.text);
}

// The node would not start, and the operator would think that he has a cluster.
BOOST_FIXTURE_TEST_CASE(a_state_that_the_machine_does_not_read_is_refused_at_once, with_backup) {
    auto const bad = restore<later_counter>("9").second;
    BOOST_TEST((bad.code == quorate::errc::store_version));
    BOOST_TEST(bad.text.find("restore it with the program that wrote it") != std::string::npos,
               bad.text);
    BOOST_TEST(!std::filesystem::exists(directory.path() + "/9"));
}

BOOST_FIXTURE_TEST_CASE(a_backup_goes_on_where_it_was_cut_off, with_backup) {
    namespace fs = std::filesystem;
    quorate::backups::file whole{{}, file};
    BOOST_REQUIRE(!whole.open());
    auto const again = file + "2";
    progress.must_end = true;
    BOOST_TEST(
        (quorate::backups::write(whole, again, progress).code == quorate::errc::not_running));
    BOOST_TEST(fs::exists(again + ".part"));
    BOOST_TEST(!fs::exists(again));
    progress.must_end = false;
    {
        quorate::log_stores::system_files files;
        quorate::log_stores::system_files::file other;  // another program writes it
        BOOST_REQUIRE(!files.lock(again + ".lock", other));
        BOOST_TEST(
            (quorate::backups::write(whole, again, progress).code == quorate::errc::store_locked));
    }
    BOOST_TEST(!quorate::backups::write(whole, again, progress));
    BOOST_TEST(!fs::exists(again + ".part"));
    BOOST_TEST(!fs::exists(again + ".lock"));
    quorate::backups::file second{{}, again};
    BOOST_REQUIRE(!second.open());
    BOOST_TEST((second.id() == whole.id()));
    BOOST_TEST(second.head().taken_at == whole.head().taken_at);
    BOOST_TEST(
        (quorate::backups::write(whole, again, progress).code == quorate::errc::option_invalid));
}

BOOST_AUTO_TEST_SUITE_END()
