// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Nodes without a `disk` executor (rule: programs-keep-their-threads).

#include <algorithm>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory_resource>
#include <mutex>
#include <optional>
#include <quorate.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/cow_map.hpp>
#include <quorate/deadlines.hpp>
#include <quorate/machines/sessions.hpp>
#include <set>
#include <string>
#include <support/temporary_directory.hpp>
#include <system_error>
#include <thread>
#include <vector>

BOOST_AUTO_TEST_SUITE(node_snapshot_thread)

namespace {

namespace asio = boost::asio;
using quorate::error_code;

constexpr std::uint32_t state_bytes = 8U << 20U;

struct plain {
    using command = std::uint32_t;
    void apply(std::uint32_t size) { bytes.resize(size, 7); }
    std::vector<std::uint8_t> bytes;
};

/// The threads that have called the functions of the machines below.
struct callers {
    static inline std::mutex guard;
    static inline std::set<std::thread::id> threads;
    static bool note() {
        std::lock_guard const lock{guard};
        threads.insert(std::this_thread::get_id());
        return true;
    }
};

struct with_save {
    using command = std::uint32_t;
    void apply(std::uint32_t size) { bytes.resize(size, 7); }
    void save(quorate::writer& out) const { out(callers::note(), bytes); }
    void load(quorate::reader& in) {
        bool noted = callers::note();
        in(noted, bytes);
    }
    std::vector<std::uint8_t> bytes;
};

struct noting {
    bool noted = callers::note();
};
/// The trial load constructs its value.
struct with_initializer {
    using command = std::uint32_t;
    static constexpr std::uint64_t trial_load_bytes = 1024;
    void apply(std::uint32_t /*size*/) { value.emplace(noting{true}); }
    std::optional<noting> value;
};

/// The frozen state is the last owner of the elements of a map that is cleared during a save.
struct with_destructor {
    struct element {  // NOLINT(cppcoreguidelines-special-member-functions): it must be an aggregate
        ~element() { callers::note(); }
        std::vector<std::uint8_t> bytes;
    };
    using command = std::uint32_t;
    void apply(std::uint32_t size) {
        if (size == 0) elements = {};
        else elements[1].bytes.resize(size);
    }
    quorate::cow_map<int, element> elements;
};

struct hooked {
    void encode(quorate::writer& out) const;
    static std::optional<hooked> decode(quorate::reader& in);
};
enum class checked : std::uint8_t { only };
[[maybe_unused]] bool is_known(checked value) { return value == checked::only; }

template <class Field, class Result = int>
struct holder {
    using command = int;
    Result apply(int /*command*/) { return {}; }
    Field field;
};
struct with_digest {
    using command = int;
    void apply(int by) { sum += static_cast<std::uint64_t>(by); }
    std::uint64_t state_digest() const { return sum; }
    std::uint64_t sum = 0;
};
struct with_freeze {
    using command = int;
    void apply(int by) { sum += by; }
    with_freeze freeze() const { return *this; }
    int sum = 0;
};

template <class Machine, class Own = Machine>
constexpr bool leaves_the_executor =
    quorate::driver::is_saved_by_library<quorate::machines::plain_form<Machine>, Own>();

static_assert(leaves_the_executor<plain>);
static_assert(leaves_the_executor<quorate::sessions<plain>, plain>);
static_assert(leaves_the_executor<holder<quorate::cow_map<int, std::string>>>);
static_assert(leaves_the_executor<holder<quorate::deadlines<int>>>);
static_assert(leaves_the_executor<with_destructor>);
static_assert(!leaves_the_executor<with_save>);
static_assert(!leaves_the_executor<holder<std::pmr::vector<int>>>);
static_assert(!leaves_the_executor<with_digest>);
static_assert(!leaves_the_executor<with_freeze>);
static_assert(!leaves_the_executor<holder<std::map<int, std::vector<hooked>>>>);
static_assert(!leaves_the_executor<holder<std::vector<checked>>>);
static_assert(!leaves_the_executor<quorate::sessions<holder<int, hooked>>, holder<int, hooked>>);

/// A node whose context runs only on the test's thread, and only when the test says so.
template <class Machine>
struct lone_node {
    explicit lone_node(std::string const& directory, int hint = 1)
        : context{hint}, node{context.get_executor(), options_in(directory)} {
        node.async_start({{{1}, "127.0.0.1:0"}}, asio::detached);
        run([&](auto done) { node.async_wait(quorate::until::leading, done); });
    }
    static quorate::node_options<quorate::default_policies> options_in(std::string const& path) {
        quorate::node_options options;
        options.id = {1};
        options.store.directory = path;
        options.nobody_else = true;
        return options;
    }
    /// Runs the context until the operation has succeeded.
    template <class Begin>
    void run(Begin begin) {
        std::optional<error_code> result;
        begin([&result](error_code ec, auto&&...) { result = ec; });
        while (!result) BOOST_REQUIRE(context.run_one_for(std::chrono::seconds{60}) != 0U);
        BOOST_REQUIRE_MESSAGE(!*result, result->message());
    }
    void fill() {
        run([&](auto done) { node.async_propose(state_bytes, done); });
    }
    void back_up() {
        run([&](auto done) { quorate::backups::async_take(node, done); });
    }

    asio::io_context context;
    quorate::node<Machine> node;
};

struct fixture {
    wal_test::temporary_directory directory;
    std::string path = directory.path() + "/node";

    /// Whether a file among the snapshots is at least so large.
    bool has_file(std::uintmax_t size) const {
        std::error_code ec;
        for (auto const& file : std::filesystem::directory_iterator{path + "/snapshots", ec})
            if (auto const bytes = file.file_size(ec); !ec && size <= bytes) return true;
        return false;
    }
};

template <class Condition>
bool comes_true(Condition holds) {
    auto const limit = std::chrono::steady_clock::now() + std::chrono::seconds{60};
    while (!holds() && std::chrono::steady_clock::now() < limit) std::this_thread::yield();
    return holds();
}

#ifdef __linux__
/// The IDs of this process's threads, without the kernel's workers for io_uring.
std::set<std::string> threads() {
    std::set<std::string> ids;
    for (auto const& task : std::filesystem::directory_iterator{"/proc/self/task"}) {
        std::string name;
        if (std::ifstream{task.path() / "comm"} >> name && !name.starts_with("iou-"))
            ids.insert(task.path().filename());
    }
    return ids;
}
std::size_t count_new(std::set<std::string> const& before) {
    return static_cast<std::size_t>(
        std::ranges::count_if(threads(), [&](auto const& id) { return !before.contains(id); }));
}
#endif

}  // namespace

#ifdef __linux__
BOOST_FIXTURE_TEST_CASE(fields_are_saved_by_threads_that_end_with_the_node, fixture) {
    std::thread{[] {}}.join();  // a sanitizer starts its own thread with the first one
    auto const before = threads();
    lone_node<plain> lone{path};
    lone.fill();
    BOOST_TEST(count_new(before) == 0U);

    lone.run([&](auto done) {
        lone.node.async_take_snapshot(done);
        while (count_new(before) == 0 && !has_file(0)) lone.context.run_one();
        BOOST_TEST(count_new(before) == 1U);
        BOOST_TEST(comes_true([&] { return has_file(state_bytes); }));  // while the context rests
    });
    lone.back_up();
    BOOST_TEST(count_new(before) == 2U);

    lone.run([&](auto done) { lone.node.async_stop(done); });
    BOOST_TEST(comes_true([&] { return count_new(before) == 0; }));
}

BOOST_FIXTURE_TEST_CASE(a_context_without_locks_gets_no_thread, fixture) {
    auto const before = threads();
    lone_node<plain> lone{path, BOOST_ASIO_CONCURRENCY_HINT_UNSAFE};
    lone.fill();
    lone.back_up();
    BOOST_TEST(has_file(state_bytes));
    BOOST_TEST(count_new(before) == 0U);
}
#endif

BOOST_FIXTURE_TEST_CASE(the_programs_own_functions_stay_on_its_executor, fixture) {
    auto const check = [&]<class Machine>(lone_node<Machine>&& lone) {
        lone.fill();
        callers::threads.clear();
        lone.back_up();
        BOOST_TEST((callers::threads == std::set{std::this_thread::get_id()}));
    };
    check(lone_node<with_save>{path + "1"});
    check(lone_node<with_initializer>{path + "2"});
}

BOOST_FIXTURE_TEST_CASE(a_frozen_state_is_destroyed_on_the_executor, fixture) {
    lone_node<with_destructor> lone{path};
    callers::threads.clear();
    for (int steps = 0; steps <= 4; ++steps) {
        lone.fill();
        lone.run([&](auto done) {
            lone.node.async_take_snapshot(done);
            for (int i = 0; i < steps; ++i) lone.context.run_one();
            lone.node.async_propose(0U, asio::detached);
        });
    }
    BOOST_TEST((callers::threads == std::set{std::this_thread::get_id()}));
}

BOOST_FIXTURE_TEST_CASE(a_context_may_be_destroyed_after_any_step_of_a_snapshot, fixture) {
    for (int steps = 1; steps <= 6; ++steps) {
        lone_node<plain> lone{path};
        lone.run([&](auto done) {
            lone.node.async_read(
                [steps](plain const& m) {
                    BOOST_TEST(m.bytes.size() == (steps == 1 ? 0 : state_bytes));
                },
                done);
        });
        lone.fill();
        lone.node.async_take_snapshot(asio::detached);
        for (int i = 0; i < steps; ++i) lone.context.run_one();
    }
}

BOOST_AUTO_TEST_SUITE_END()
