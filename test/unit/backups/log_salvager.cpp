// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <quorate/backups/detail/log_salvager.hpp>
#include <quorate/backups/file.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <support/temporary_directory.hpp>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(backups_log_salvager)

using namespace quorate;

namespace {

/// Adds a number before it throws for 13.
struct summer {
    using command = std::uint32_t;
    using result = std::uint32_t;
    result apply(command n) {
        sum += n;
        if (n == 13) throw std::runtime_error{"unlucky"};
        return sum;
    }
    void save(writer& out) const { out(sum); }
    void load(reader& in) { in(sum); }
    std::uint32_t sum = 0;
};
struct batch_summer : summer {
    using summer::apply;
    void apply(std::span<command> all, std::span<result>) {
        for (auto const n : all) apply(n);
    }
};

/// A log whose entry 1 is a configuration.
template <class Machine>
struct salvage_of {
    explicit salvage_of(std::uint32_t level = driver::traits_of<Machine>().commands.level) {
        writer configuration;
        membership::encode(configuration, membership::era{cluster, level});
        append(entry_kind::configuration, configuration.view());
    }
    void append(entry_kind kind, bytes_view payload) {
        log.append(driver::seal_run({{1}, next(log.last())}, kind, {&payload, 1}));
    }
    void add(typename Machine::command const& c) { append(entry_kind::command, encode_value(c)); }

    /// Loads `state` from the backup, if one was written.
    failure run(std::vector<log_index> const& skip) {
        auto machine = driver::hosted_machine::host(Machine{});
        auto const contents = log.contents();
        snapshot_stores::memory snapshots;
        work_progress progress;
        backups::log_salvager salvager{machine, log, contents, snapshots, progress};
        auto const path = directory.path() + "/backup";
        if (auto f = salvager.run(skip, path)) {
            BOOST_TEST(!std::filesystem::exists(path));
            return f;
        }
        backups::file backup{{}, path};
        if (auto f = backup.open()) return f;
        BOOST_TEST((backup.id().at == log_id{{1}, log.last()}));
        auto const load = [&](reader& in, std::uint32_t version) {
            return driver::load_machine(state, in, version);
        };
        return driver::load_state(backup, load, progress);
    }

    cluster_id cluster{1, 1};
    log_stores::memory log;
    wal_test::temporary_directory directory;
    Machine state;
};

}  // namespace

BOOST_AUTO_TEST_CASE(exactly_the_failing_commands_are_skipped_and_leave_no_trace) {
    salvage_of<batch_summer> s;
    for (std::uint32_t const n : {1U, 13U, 100U, 13U, 1000U}) s.add(n);
    s.append(entry_kind::command, encode_value(true));  // does not decode
    auto const unlisted = s.run({{3}});
    BOOST_TEST((unlisted.code == errc::machine_failed));
    BOOST_TEST(unlisted.text.ends_with("unlucky; list the commands to skip: 3,5,7"), unlisted.text);
    for (std::uint64_t const innocent : {1U, 4U, 8U})
        BOOST_TEST((s.run({{3}, {5}, {7}, {innocent}}).code == errc::option_invalid));
    BOOST_TEST(s.run({{7}, {3}, {5}}).text == "");
    BOOST_TEST(s.state.sum == 1101U);
}

BOOST_AUTO_TEST_CASE(a_program_that_fails_on_every_command_is_not_replayed_for_each) {
    salvage_of<batch_summer> s;
    for (int i = 0; i < 100; ++i) s.add(13);
    BOOST_TEST(s.run({}).text.ends_with(",17,18"));
}

BOOST_AUTO_TEST_CASE(a_program_below_the_level_of_the_log_is_refused) {
    BOOST_TEST((salvage_of<batch_summer>{2}.run({}).code == errc::wrong_policies));
}

BOOST_AUTO_TEST_CASE(a_skipped_write_gives_up_its_number_and_its_session_continues) {
    using write = once_in_window<std::uint32_t>;
    salvage_of<sessions<summer>> s;
    auto const session = sessions<summer>{}.apply(open_session{1}, {s.cluster, {}}).session;
    s.add(open_session{1});
    s.add(write{session, 1, 1, 13U});  // without the fields of a window
    s.add(write{session, 2, 1, 13U});
    s.add(write{session, 3, 1, 5U});
    s.add(write{session, 1, 1, 13U});  // a retry
    BOOST_TEST_REQUIRE(s.run({{3}, {4}}).text == "");
    BOOST_TEST(s.state.machine().sum == 5U);
    BOOST_TEST((s.state.apply(write{session, 2, 1, 13U}, {}).outcome == session_outcome::given_up));
    BOOST_TEST(s.state.apply(write{session, 4, 4, 1U}, {}).what == 6U);
}

BOOST_AUTO_TEST_CASE(a_write_that_sets_a_later_field_can_be_skipped) {
    struct fragile {
        struct add {
            since<2, bool> fails{};
        };
        using command = std::variant<add, release<2>>;
        static void apply(add const& a) {
            if (a.fails) throw std::runtime_error{"unlucky"};
        }
    };
    salvage_of<sessions<fragile>> s;
    auto const session = sessions<fragile>{}.apply(open_session{1}, {s.cluster, {}}).session;
    s.add(open_session{1});
    s.add(once<fragile::command>{session, 1, fragile::add{true}});
    BOOST_TEST(s.run({{3}}).text == "");
}

BOOST_AUTO_TEST_SUITE_END()
