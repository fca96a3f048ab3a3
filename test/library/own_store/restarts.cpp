// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A program's SQLite store, through all combinations of the machine's form in one run, the end of
// that run, what happens to the store then, and the form in the next run. Runs are processes.
#include <sys/wait.h>
#include <unistd.h>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <filesystem>
#include <fstream>
#include <functional>
#include <future>
#include <quorate/node.hpp>
#include <quorate/node/policies.hpp>
#include <sstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <support/temporary_directory.hpp>
#include "machines.hpp"

BOOST_AUTO_TEST_SUITE(own_store_restarts)

using namespace own_store;

namespace {

enum class form : std::uint8_t { reloading, durable, resuming };
enum class ending : std::uint8_t { stop, kill, failure };
enum class meanwhile : std::uint8_t {
    nothing,
    deleted,
    older_copy,
    other_data,
    older_release,
    older_durable_release
};
constexpr std::array form_names{"reloading", "durable", "resuming"};
constexpr std::array ending_names{"stop", "kill", "failure"};
constexpr std::array meanwhile_names{"nothing",    "deleted",       "older copy",
                                     "other data", "older release", "older durable release"};

constexpr std::int64_t imported = 100;
constexpr std::int64_t writes_per_run = 3;
constexpr std::int64_t other_total = 5000;

struct silent_log {
    static void write(std::string_view /*line*/, quorate::events::severity /*level*/) {}
};

/// Starts a node, adds `writes` and ends. Returns the error of the start, or an empty string.
template <class Machine>
std::string run_as(database& store, std::int64_t writes, ending end) {
    using boost::asio::use_future;
    boost::asio::io_context context;
    auto const await = [&](auto future) {
        while (future.wait_for(std::chrono::seconds{0}) != std::future_status::ready) {
            context.restart();
            context.run_one();
        }
        return future.get();
    };
    quorate::node_options options;
    options.id = {1};
    options.store.directory = store.home() / "log";
    options.store.segment_bytes = 1U << 20U;
    options.nobody_else = true;
    silent_log log;
    options.observer = quorate::observers::hints::writing_to(log);
    options.leader_wait = std::chrono::seconds{30};
    Machine machine;
    machine.store = &store;
    quorate::node<Machine> node{context.get_executor(), options, machine};
    auto const text = [](auto error, auto const& report) { return error ? report.text : ""; };
    if (auto error = await(node.async_bootstrap({{{1}, "127.0.0.1:0"}}, use_future(text)));
        !error.empty())
        return error;
    await(node.async_lead(use_future));
    for (std::int64_t i = 0; i != writes; ++i) {
        await(node.async_propose(1, use_future));
        if (i == 0) await(node.async_take_snapshot(use_future));
    }
    if (end == ending::kill) static_cast<void>(std::raise(SIGKILL));
    store.fails = end == ending::failure;
    if (store.fails) await(node.async_propose(1, use_future([](auto...) {})));
    await(node.async_stop(use_future([](auto...) {})));
    store.fails = false;
    return {};
}
template <template <class> class Snapshots>
std::string run(form f, database& store, std::int64_t writes, ending end = ending::stop) {
    if (f == form::reloading) return run_as<Snapshots<reloading>>(store, writes, end);
    if (f == form::durable) return run_as<Snapshots<durable>>(store, writes, end);
    return run_as<Snapshots<resuming>>(store, writes, end);
}

/// Calls `body` in a new process, with the store in `home`. Returns how that process has ended.
int in_process(fs::path const& home, std::function<void(database&)> const& body) {
    pid_t const child = fork();
    if (child == 0) {
        static_cast<void>(std::signal(SIGALRM, SIG_DFL));
        alarm(120);
        try {
            database store{home};
            body(store);
        } catch (std::exception const& e) {
            std::ofstream{home / "exception"} << e.what();
            _exit(1);
        }
        _exit(0);
    }
    int status = -1;
    BOOST_REQUIRE(waitpid(child, &status, 0) == child);
    std::string thrown;
    std::getline(std::ifstream{home / "exception"}, thrown);
    BOOST_TEST(thrown == "");
    return status;
}

void replace(fs::path const& from, fs::path const& to) {
    fs::remove_all(to);
    if (fs::exists(from)) fs::copy(from, to, fs::copy_options::recursive);
}

struct row {
    form first;
    ending end;
    meanwhile between;
    form next;

    bool has_older_release() const {
        return between == meanwhile::older_release || between == meanwhile::older_durable_release;
    }
    /// Three runs precede the last one. A failed write is in the log.
    std::int64_t total() const {
        return imported + (writes_per_run * (has_older_release() ? 4 : 3)) +
               (end == ending::failure ? 1 : 0);
    }
    /// Any other machine is known to have only a copy of the cluster's state.
    bool must_refuse() const {
        return between == meanwhile::other_data && first == form::durable && next == form::durable;
    }
    bool must_continue() const {
        if (first != next || first == form::reloading || end == ending::failure) return false;
        if (first == form::resuming) return end == ending::stop && between == meanwhile::nothing;
        return between == meanwhile::nothing || between == meanwhile::older_copy;
    }
    std::string text() const {
        std::ostringstream out;
        out << form_names.at(static_cast<std::size_t>(first)) << ", "
            << ending_names.at(static_cast<std::size_t>(end)) << ", "
            << meanwhile_names.at(static_cast<std::size_t>(between)) << ", "
            << form_names.at(static_cast<std::size_t>(next));
        return out.str();
    }
};

template <template <class> class Snapshots>
struct table {
    static auto writing(form f, ending end = ending::stop) {
        return [=](database& store) {
            if (auto const error = run<Snapshots>(f, store, writes_per_run, end); !error.empty())
                throw std::runtime_error{error};
        };
    }
    static void change_store(fs::path const& home, meanwhile what) {
        if (what == meanwhile::deleted || what == meanwhile::other_data)
            fs::remove_all(home / "db");
        if (what == meanwhile::other_data)
            in_process(home, [](database& store) { store.add(other_total); });
        if (what == meanwhile::older_copy) replace(home / "copy", home / "db");
        if (what != meanwhile::older_release && what != meanwhile::older_durable_release) return;
        // An older release leaves the record as it is.
        replace(home / "log/last_run", home / "record");
        auto const f = what == meanwhile::older_release ? form::reloading : form::durable;
        BOOST_TEST(in_process(home, writing(f)) == 0);
        replace(home / "record", home / "log/last_run");
    }
    /// `home` has had two runs.
    static void check(fs::path const& home, row const& r) {
        auto const last_run = [&](database& store) {
            store.loads = 0;
            auto error = run<Snapshots>(r.next, store, 0);
            if (!error.empty()) error = run<Snapshots>(r.next, store, 0);  // a refusal must last
            std::ofstream{home / "outcome"} << store.total() << ' ' << store.loads << error;
        };
        // After a failure, a program may start another node on its open store.
        bool const stays_open = r.end == ending::failure && r.between == meanwhile::nothing;
        int const status = in_process(home, [&](database& store) {
            writing(r.first, r.end)(store);
            if (stays_open) last_run(store);
        });
        BOOST_TEST(status == (r.end == ending::kill ? SIGKILL : 0));
        change_store(home, r.between);
        if (!stays_open) BOOST_TEST(in_process(home, last_run) == 0);

        std::int64_t total = 0;
        int loads = 0;
        std::string error;
        std::ifstream outcome{home / "outcome"};
        std::getline(outcome >> total >> loads, error);
        BOOST_TEST(total == (r.must_refuse() ? other_total : r.total()));
        if (r.must_refuse()) BOOST_TEST(error.find("replace_data") != std::string::npos);
        else BOOST_TEST(error == "");
        if (r.must_continue()) BOOST_TEST(loads == 0);
    }
    static void check_all() {
        wal_test::temporary_directory const directory{wal_test::memory_directory()};
        fs::path const root{directory.path()};
        in_process(root / "origin", [](database& store) { store.add(imported); });
        BOOST_REQUIRE(in_process(root / "origin", writing(form::durable)) == 0);
        constexpr std::array forms{form::reloading, form::durable, form::resuming};
        for (auto const first : forms) {
            replace(root / "origin", root / "start");
            BOOST_REQUIRE(in_process(root / "start", writing(first)) == 0);
            replace(root / "start/db", root / "start/copy");
            for (auto const end : {ending::stop, ending::kill, ending::failure})
                for (std::size_t between = 0; between != meanwhile_names.size(); ++between)
                    for (auto const next : forms) {
                        row const r{first, end, static_cast<meanwhile>(between), next};
                        replace(root / "start", root / "row");
                        BOOST_TEST_CONTEXT(r.text()) { check(root / "row", r); }
                    }
        }
    }
};

}  // namespace

// (rule: stores-have-a-history)
BOOST_AUTO_TEST_CASE(with_snapshots_of_rows) { table<saving_rows>::check_all(); }
BOOST_AUTO_TEST_CASE(with_snapshots_of_files) { table<saving_files>::check_all(); }

BOOST_AUTO_TEST_SUITE_END()
