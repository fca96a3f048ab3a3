// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <quorate/backups/restore.hpp>
#include <quorate/backups/salvage.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/driver/detail/start/command_scan.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>
#include <variant>
#include <vector>
#include "node_cluster.hpp"
#include "program.hpp"
#include "three_nodes.hpp"

// Releases of a program whose commands differ (rule: types-checked-at-open).
BOOST_AUTO_TEST_SUITE(node_changed_types)

using namespace quorate_test;
namespace fs = std::filesystem;

namespace {

struct put {
    std::int32_t amount = 1;
};
struct put_with_note {
    std::int32_t amount = 1;
    std::string note;
};
/// Decodes from the bytes of a `put`.
struct put_unsigned {
    std::uint32_t amount = 1;
};

/// Counts its commands.
template <class Command, class Result = std::int64_t>
struct tally {
    using command = Command;
    using result = Result;
    result apply(command const&) { return static_cast<result>(++count); }
    void save(quorate::writer& out) const { out(count); }
    void load(quorate::reader& in) { in(count); }
    std::int64_t count = 0;
};
using first = tally<std::variant<put>>;
using added_field = tally<std::variant<put_with_note>>;
using same_size = tally<std::variant<put_unsigned>>;
using appended = tally<std::variant<put, put_with_note>, double>;
using appended_other = tally<std::variant<put, put_unsigned>>;

using with_sessions = quorate::sessions<first>;
using other_result = quorate::sessions<tally<std::variant<put>, std::variant<bool, std::int64_t>>>;

struct looks_for_record : first {
    static inline std::string path;
    static result apply(command const&) { return fs::exists(path) ? 1 : 0; }
};

/// A directory with one command of the first release.
struct written_directory {
    written_directory() { BOOST_REQUIRE(program<first>{path}.write() == 1); }
    /// As a release leaves it that keeps no record.
    void remove_record() const { BOOST_REQUIRE(fs::remove(record)); }
    void compact_all_commands() const {
        auto const index = program<first>{path}.snapshot();
        program<first> again{path};
        again.snapshot();
        again.await_compaction(index);
    }

    wal_test::temporary_directory directory;
    std::string path = directory.path();
    std::string record = path + "/command_types";
};

}  // namespace

BOOST_FIXTURE_TEST_CASE(a_changed_command_is_refused_and_the_first_release_goes_on,
                        written_directory) {
    {
        program<added_field> const wrong{path};
        BOOST_TEST((wrong.error == errc::wrong_policies));
        BOOST_TEST(wrong.reports("command type 0 is {i32, string} in this program"), wrong.text);
        BOOST_TEST(wrong.reports("was written with {i32};"), wrong.text);
    }
    BOOST_TEST((program<same_size>{path}.error == errc::wrong_policies));
    BOOST_TEST(program<tally<put>>{path}.reports("is {i32} (not in a variant) in this program"));
    BOOST_TEST(program<first>{path}.write() == 2);
}

BOOST_FIXTURE_TEST_CASE(it_is_refused_when_no_command_is_left_in_the_log, written_directory) {
    compact_all_commands();
    BOOST_TEST((program<added_field>{path}.error == errc::wrong_policies));
    BOOST_TEST(program<first>{path}.write() == 2);
}

BOOST_AUTO_TEST_CASE(a_command_that_is_no_variant_is_protected_too) {
    wal_test::temporary_directory const directory;
    BOOST_TEST(program<tally<put>>{directory.path()}.write() == 1);
    BOOST_TEST((program<tally<put_unsigned>>{directory.path()}.error == errc::wrong_policies));
    BOOST_TEST(program<tally<put>>{directory.path()}.write() == 2);
}

BOOST_FIXTURE_TEST_CASE(without_a_record_the_commands_in_the_log_decide, written_directory) {
    for (std::int64_t const count : {2, 3}) {
        if (count == 3) program<first>{path}.snapshot();  // no command is left to apply
        remove_record();
        {
            program<added_field> const wrong{path};
            BOOST_TEST((wrong.error == errc::command_not_decodable));
            BOOST_TEST(wrong.reports("as command type 0, which is {i32, string}"), wrong.text);
        }
        BOOST_TEST(program<first>{path}.write() == count);
    }
}

BOOST_FIXTURE_TEST_CASE(a_wrong_release_that_writes_nothing_locks_nobody_out, written_directory) {
    remove_record();
    program<same_size>{path}.snapshot();
    BOOST_TEST(!fs::exists(record));
    BOOST_TEST(program<first>{path}.write() == 2);
    BOOST_TEST((program<same_size>{path}.error == errc::wrong_policies));
}

// A command is applied as soon as it is durable, so the record must be there by then.
BOOST_AUTO_TEST_CASE(the_record_is_written_before_the_first_command_is_durable) {
    wal_test::temporary_directory const directory;
    looks_for_record::path = directory.path() + "/command_types";
    BOOST_TEST(program<looks_for_record>{directory.path()}.write() == 1);
}

BOOST_AUTO_TEST_CASE(a_record_is_due_until_it_has_been_written) {
    wal_test::temporary_directory const directory;
    auto const traits = quorate::driver::traits_of<first>();
    quorate::driver::type_record<quorate::log_stores::system_files> record{
        {}, directory.path(), traits};
    BOOST_REQUIRE(!record.open({1, 1}));
    fs::create_directories(directory.path() + "/command_types.new/in the way");
    BOOST_REQUIRE(record.extend_to(1));
    BOOST_TEST(static_cast<bool>(record.write()));
    BOOST_TEST(record.extend_to(1));
    fs::remove_all(directory.path() + "/command_types.new");
    BOOST_TEST(!record.write());
    BOOST_TEST(fs::exists(directory.path() + "/command_types"));
    BOOST_TEST(!record.extend_to(1));
}

// Earlier releases allowed this, so such directories exist.
BOOST_AUTO_TEST_CASE(a_log_that_went_on_with_another_type_after_a_snapshot_opens) {
    auto const traits = quorate::driver::traits_of<added_field>();
    auto const verdict = [&](std::uint64_t applied) {
        auto const old_bytes = quorate::encode_value(first::command{});
        auto const new_bytes = quorate::encode_value(added_field::command{});
        quorate::bytes_view const payloads[] = {old_bytes, new_bytes};
        quorate::driver::command_scan scan{traits, {applied}};
        for_each_entry(
            quorate::driver::seal_run({{1}, {1}}, quorate::entry_kind::command, payloads),
            [&](quorate::entry_view const& e) { scan.take(e); });
        return scan.verdict().code;
    };
    BOOST_TEST(verdict(1) == errc::ok);
    BOOST_TEST(verdict(0) == errc::command_not_decodable);
}

BOOST_AUTO_TEST_CASE(the_scan_reads_only_what_the_preview_has_not_decoded) {
    using namespace quorate;
    auto const traits = driver::traits_of<added_field>();
    struct small_log {
        std::vector<entry_run> entries;
        std::uint64_t reads = 0;
        failure read(log_index i, std::uint32_t, std::uint64_t, entry_runs& out) {
            ++reads;
            out.push_back(entries.at(i.value - 1));
            return {};
        }
    };
    // `decodes` has a character for each entry. Returns the verdict and the number of reads.
    auto const scan = [&](std::string const& decodes, log_index previewed_from, log_index applied) {
        open_request request;
        driver::command_preview preview;
        preview.attach(request, traits);
        small_log log;
        for (char const c : decodes) {
            auto const bytes =
                c == 'y' ? encode_value(added_field::command{}) : encode_value(first::command{});
            bytes_view const payloads[] = {bytes};
            log_index const i{log.entries.size() + 1};
            log.entries.push_back(driver::seal_run({{1}, i}, entry_kind::command, payloads));
            if (previewed_from <= i)
                for_each_entry(log.entries.back(),
                               [&](auto const& e) { request.preview(request.preview_context, e); });
        }
        work_progress progress;
        auto const bad =
            driver::scan_commands(log, {}, {decodes.size()}, {traits, applied}, preview, progress);
        return std::string{bad ? "refused " : "ok "} + std::to_string(log.reads);
    };
    BOOST_TEST(scan("yyy", {1}, {0}) == "ok 0");
    BOOST_TEST(scan("yyy", {3}, {0}) == "ok 2");
    BOOST_TEST(scan("yyy", {4}, {0}) == "ok 3");
    BOOST_TEST(scan("yny", {1}, {0}) == "refused 2");
    BOOST_TEST(scan("nyy", {2}, {0}) == "refused 2");
    BOOST_TEST(scan("nyy", {2}, {1}) == "ok 4");
}

#ifdef __linux__
BOOST_AUTO_TEST_CASE(the_commands_are_checked_without_reading_the_log_for_that) {
    auto const bytes_read = [] {
        std::string name;
        std::uint64_t bytes = 0;
        std::ifstream{"/proc/self/io"} >> name >> bytes;
        return bytes;
    };
    constexpr std::uint64_t count = 60;
    constexpr std::size_t size = 60'000;
    wal_test::temporary_directory const directory;
    {
        program<added_field> writing{directory.path()};
        for (std::uint64_t i = 0; i < count; ++i)
            writing.write(put_with_note{1, std::string(size, 'x')});
    }
    auto const before = bytes_read();
    BOOST_TEST(program<added_field>{directory.path()}.write() == 61);
    BOOST_TEST(bytes_read() - before < count * size * 5 / 2);  // to check it and to apply it
}
#endif

BOOST_FIXTURE_TEST_CASE(a_damaged_or_foreign_record_counts_as_missing, written_directory) {
    wal_test::temporary_directory const other;
    program<same_size>{other.path()}.write();
    fs::copy_file(other.path() + "/command_types", record, fs::copy_options::overwrite_existing);
    BOOST_TEST(program<first>{path}.write() == 2);
    {
        std::fstream file{record, std::ios::in | std::ios::out | std::ios::binary};
        file.seekp(21) << "damage";  // the first fingerprint
    }
    BOOST_TEST(program<first>{path}.write() == 3);
    fs::resize_file(record, 2);
    BOOST_TEST(program<first>{path}.write() == 4);
    BOOST_TEST((program<same_size>{path}.error == errc::wrong_policies));
}

BOOST_FIXTURE_TEST_CASE(a_record_that_cannot_be_written_stops_nothing_and_is_retried,
                        written_directory) {
    remove_record();
    fs::create_directories(record + ".new/in the way");
    program<first> running{path};
    BOOST_TEST(running.write() == 2);
    BOOST_TEST(!fs::exists(record));
    fs::remove_all(record + ".new");
    running.run_until([&] { return fs::exists(record); });
}

BOOST_FIXTURE_TEST_CASE(compatible_releases_open_and_can_be_rolled_back, written_directory) {
    BOOST_TEST(program<appended>{path}.write() == 2.0);  // it has another result type, too
    BOOST_TEST(program<quorate::sessions<first>>{path}.write().what == 3);
    BOOST_TEST(program<first>{path}.write() == 4);
    {
        // The level never allowed the second alternative, so it may still change.
        program<appended_other> next{path};
        BOOST_TEST(next.write() == 5);
        next.raise_level();
    }
    BOOST_TEST(program<appended>{path}.reports("command type 1 is {i32, string} in this program"));
    BOOST_TEST(program<appended_other>{path}.write() == 6);
}

BOOST_AUTO_TEST_CASE(a_changed_result_is_refused_if_sessions_store_results) {
    wal_test::temporary_directory const directory;
    auto const path = directory.path() + "/data";
    {
        program<with_sessions> old{path};
        auto const session = old.write(quorate::open_session{}).session;
        old.write(quorate::once<first::command>{session, 1, put{}});
        auto const index = old.snapshot();
        old.write(first::command{});
        old.snapshot();
        old.await_compaction(index);
    }
    {
        program<other_result> const wrong{path};
        BOOST_TEST((wrong.error == errc::wrong_policies));
        BOOST_TEST(wrong.reports("the result type is variant<bool, i64> in"), wrong.text);
        BOOST_TEST(wrong.reports("store results of type i64;"), wrong.text);
    }
    // Backups and the directories of earlier releases have no record.
    auto const backup = fs::directory_iterator { path + "/snapshots" } -> path().string();
    quorate::node_options o;
    o.id = {1};
    o.store.directory = directory.path() + "/restored";
    quorate::work_progress progress;
    auto const restore = [&](auto machine) {
        return quorate::backups::restore<decltype(machine)>(backup, o, quorate::majority::of(1),
                                                            "a:1", progress, {},
                                                            [&] { return machine; })
            .second;
    };
    auto const refused = restore(other_result{});
    BOOST_TEST(refused.text.find("the result type has changed") != std::string::npos, refused.text);
    BOOST_TEST(!fs::exists(o.store.directory));
    BOOST_TEST(restore(with_sessions{}).text == "");

    fs::remove(path + "/result_types");
    BOOST_TEST(program<other_result>{path}.reports("the result type has changed"));
    BOOST_TEST(program<with_sessions>{path}.write(first::command{}).what == 3);
}

BOOST_AUTO_TEST_CASE(alternatives_of_the_result_are_recorded_once_the_level_enables_them) {
    constexpr auto sessions = quorate::levels::with_sessions;
    wal_test::temporary_directory const directory;
    auto traits = quorate::driver::traits_of<other_result>();
    traits.commands = quorate::driver::traits_of<appended>().commands;
    traits.command_text = quorate::driver::traits_of<appended>().command_text;
    // Opens the record with these fingerprints of the result, and extends it to the level.
    auto const run = [&](std::vector<std::uint64_t> const& results, std::uint32_t level) {
        traits.results = quorate::known_types::of(results);
        quorate::driver::type_record<quorate::log_stores::system_files> record{
            {}, directory.path(), traits};
        return !record.open({1, 1}) && (!record.extend_to(level) || !record.write());
    };
    BOOST_TEST(run({9, 9}, 1));
    BOOST_TEST(run({1, 8}, 1 | sessions));
    BOOST_TEST(!run({9, 8}, 1 | sessions));
    BOOST_TEST(run({1, 2}, 2 | sessions));
    BOOST_TEST(!run({1, 8}, 2 | sessions));
    BOOST_TEST(run({1}, 2 | sessions));
    BOOST_TEST(run({1, 2, 3}, 1 | sessions));
}

BOOST_FIXTURE_TEST_CASE(a_salvage_skips_only_named_commands_that_do_not_decode, written_directory) {
    quorate::node_options o;
    o.id = {1};
    o.store.directory = path;
    quorate::work_progress progress;
    auto const salvage = [&] {
        return quorate::backups::salvage<added_field>(o, path + "/salvaged", {}, progress,
                                                      [] { return added_field{}; });
    };
    BOOST_TEST((salvage().second.code == errc::wrong_policies));
    fs::remove(record);
    auto const [report, bad] = salvage();
    BOOST_TEST((bad.code == errc::machine_failed), bad.text);
    BOOST_TEST(report.skipped.size() == 1U);
    BOOST_TEST(!fs::exists(path + "/salvaged"));
    BOOST_TEST(program<first>{path}.write() == 2);
}

// No peer of the first release is left that could refuse a handshake. These starts find no record.
BOOST_AUTO_TEST_CASE(a_whole_cluster_that_is_upgraded_at_once_is_refused) {
    basic_cluster<test_policies, first> c;
    BOOST_REQUIRE(c.start());
    auto const write = [&] {
        outcome_of_call<std::int64_t> done;
        c[c.follower()].async_propose(put{}, done.handler());
        c.pass(500ms);
        return done.value;
    };
    BOOST_TEST(write() == 1);
    for (std::uint64_t id = 1; id <= 3; ++id) c.destroy(id);
    c.settle();
    for (std::uint64_t id = 1; id <= 3; ++id) {
        quorate::node<added_field, test_policies> wrong{c.context.get_executor(), c.options(id, c)};
        outcome_of_call<quorate::start_report> opened;
        wrong.async_open(opened.handler());
        c.settle();
        BOOST_TEST((opened.ec == errc::command_not_decodable));
    }
    c.settle();
    BOOST_REQUIRE(c.start());
    BOOST_TEST(write() == 2);
}

BOOST_AUTO_TEST_SUITE_END()
