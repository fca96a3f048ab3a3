// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What the world around a server does to its process: signals, a log that nobody reads, and limits.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#include <array>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <ctime>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>
#include "servers.hpp"

BOOST_AUTO_TEST_SUITE(process_outliving)

namespace {

using namespace process;

bool writes(redis_connection& client) {
    auto const r = client.call({"SET", "k", "v"});
    return r && r->text == "OK";
}

/// The pipe into which a server writes its log.
class log_pipe {
public:
    explicit log_pipe(std::string const& path) {
        BOOST_REQUIRE(::mkfifo(path.c_str(), 0600) == 0);
        reader_ = ::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC);
        BOOST_REQUIRE(::fcntl(reader_, F_SETPIPE_SZ, 8192) == 8192);
    }
    log_pipe(log_pipe const&) = delete;
    log_pipe& operator=(log_pipe const&) = delete;
    ~log_pipe() { end(); }
    void end() {
        if (reader_ >= 0) ::close(std::exchange(reader_, -1));
    }
    std::string read() {
        std::array<char, 8192> text;
        auto const size = ::read(reader_, text.data(), text.size());
        return {text.data(), size < 0 ? 0 : static_cast<std::size_t>(size)};
    }

private:
    int reader_ = -1;
};

/// What the process has taken of the processors, also if it has ended.
double processor_seconds(pid_t pid) {
    ::clockid_t clock{};
    ::timespec time{};
    BOOST_REQUIRE(::clock_getcpuclockid(pid, &clock) == 0);
    BOOST_REQUIRE(::clock_gettime(clock, &time) == 0);
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
}

/// Each snapshot writes a line to the log.
void save(redis_connection& client) {
    BOOST_TEST(writes(client));
    BOOST_TEST(client.call({"SAVE"}).value().text == "OK");
}

}  // namespace

BOOST_AUTO_TEST_CASE(only_a_stop_ends_a_server) {
    cluster c{1};
    c.start_all();
    auto client = c.connect(1);
    std::vector<int> all{SIGHUP,    SIGPIPE, SIGXFSZ, SIGXCPU, SIGUSR1,   SIGUSR2, SIGALRM,
                         SIGVTALRM, SIGPROF, SIGIO,   SIGPWR,  SIGSTKFLT, SIGTTIN, SIGTTOU};
    for (int number = SIGRTMIN; number <= SIGRTMAX; ++number) all.push_back(number);
    for (int const number : all) {
        c[1].signal(number);
        BOOST_TEST(writes(client), "signal " << number);
    }
    c[1].signal(SIGTERM);
    BOOST_TEST(c[1].wait().value_or(-1) == 0);
}

BOOST_AUTO_TEST_CASE(a_server_goes_on_when_the_reader_of_its_log_hangs_or_has_ended) {
    cluster c{1};
    log_pipe pipe{c.path("pipe")};
    c[1] = child{c.command(1), c.path("pipe")};
    auto client = c.connect(1);
    BOOST_REQUIRE(eventually([&] { return writes(client); }));
    for (int i = 0; i < 100; ++i) save(client);
    BOOST_TEST(pipe.read().find("kv: clients at ") != std::string::npos);
    save(client);
    auto more = pipe.read();
    auto const gap = more.find(" log lines were dropped");
    BOOST_TEST_REQUIRE(gap != std::string::npos, more);
    more.erase(0, gap);
    BOOST_TEST(more.find("saved a snapshot") != std::string::npos, more);
    pipe.end();
    save(client);
    save(client);
    c[1].signal(SIGTERM);
    BOOST_TEST(c[1].wait().value_or(-1) == 0);
}

// ulimit -f: the call fails as on a full disk, and so does the node.
BOOST_AUTO_TEST_CASE(a_file_that_may_not_grow_stops_the_node_and_not_the_process) {
    cluster c{1};
    auto words = c.command(1);
    words.insert(words.begin(), {"/bin/sh", "-c", "ulimit -f 4096; exec \"$@\"", "sh"});
    c[1] = child{words, c.path("log1")};
    auto client = c.connect(1);
    std::string const value(1U << 20U, 'x');
    BOOST_TEST(eventually([&] {
        client.call({"SET", "k", value});
        return c.field(1, "state") == "stopped";
    }));
    BOOST_TEST(c.field(1, "note").find("File too large") != std::string::npos, c.info(1));
    BOOST_TEST(client.call({"GET", "k"}).value().is_error("TRYAGAIN this node has stopped: "));
}

// Otherwise the next files of the server would take the numbers of the streams, and the lines of
// its log would go into its data.
BOOST_AUTO_TEST_CASE(closed_streams_do_not_lead_the_log_into_the_data) {
    cluster c{1};
    for (int round = 0; round < 2; ++round) {
        auto words = c.command(1);
        words.insert(words.begin(), {"/bin/sh", "-c", "exec \"$@\" <&- >&- 2>&-", "sh"});
        c[1] = child{words, c.path("log1")};
        auto client = c.connect(1);
        BOOST_REQUIRE(eventually([&] { return writes(client); }));
        save(client);
        c[1].signal(SIGTERM);
        BOOST_TEST(c[1].wait().value_or(-1) == 0);
    }
    for (auto const& file : std::filesystem::recursive_directory_iterator{c.directory(1)})
        if (file.is_regular_file())
            BOOST_TEST(file_text(file.path().string()).find("kv: ") == std::string::npos,
                       file.path());
}

BOOST_AUTO_TEST_CASE(a_server_that_gets_some_of_its_threads_says_so_and_ends) {
    cluster c{1};
    if (::geteuid() != 0) {
        BOOST_TEST_MESSAGE("skipped: only root can start a server as a user without processes");
        return;
    }
    constexpr int nobody_else = 54321;
    std::filesystem::create_directory(c.directory(1));
    BOOST_REQUIRE(::chown(c.directory(1).c_str(), nobody_else, nobody_else) == 0);
    ::chmod(std::filesystem::path{c.directory(1)}.parent_path().c_str(), 0755);
    std::vector<std::pair<std::string, std::string>> few{{QUORATE_KV_BINARY, "2"},
                                                         {QUORATE_KV_BINARY, "3"}};
#ifdef QUORATE_KV_ROCKSDB_BINARY
    few.insert(few.end(), {{QUORATE_KV_ROCKSDB_BINARY, "4"}, {QUORATE_KV_ROCKSDB_BINARY, "18"}});
#endif
    for (auto const& [program, threads] : few) {
        auto words = c.command(1);
        words[0] = program;
        words.insert(words.begin(), {"/usr/bin/setpriv", "--reuid=54321", "--regid=54321",
                                     "--clear-groups", "prlimit", "--nproc=" + threads});
        auto const e = run(c, words);
        BOOST_TEST(e.code == 1);
        BOOST_TEST(e.says("could start only "), e.text);
        BOOST_TEST(e.lines() == 1);
    }
}

// It would take seconds for millions of them, and an upgrade of the cluster would wait.
BOOST_AUTO_TEST_CASE(a_stop_does_not_free_the_keys_one_by_one) {
    cluster c{1};
    c.start_all();
    auto client = c.connect(1);
    for (int i = 0; i < 100; ++i) {
        std::vector<std::string> words{"MSET"};
        for (int j = 0; j < 1000; ++j)
            words.insert(words.end(), {std::to_string(1000 * i + j), "x"});
        BOOST_REQUIRE(client.call(words).value().text == "OK");
    }
    auto const load = processor_seconds(c[1].pid());
    c[1].signal(SIGTERM);
    BOOST_REQUIRE(eventually([&] { return c[1].is_over(); }));
    auto const stop = processor_seconds(c[1].pid()) - load;
    BOOST_TEST_MESSAGE("to make the keys took " << load << " s, to stop " << stop << " s");
    BOOST_TEST(stop < load / 10);
}

BOOST_AUTO_TEST_CASE(every_descriptor_that_a_server_opens_is_close_on_exec) {
    namespace fs = std::filesystem;
    cluster c{2};
    c.options = {"--metrics", "127.0.0.1:0"};
    c.start_all();
    auto client = c.connect(c.leader());
    BOOST_TEST(writes(client));
    fs::path const server = "/proc/" + std::to_string(c[c.leader()].pid());
    int checked = 0;
    for (auto const& entry : fs::directory_iterator{server / "fd"}) {
        auto const number = entry.path().filename();
        std::error_code closed;
        auto const target = fs::read_symlink(entry.path(), closed);
        bool const is_inherited = std::stoi(number) <= STDERR_FILENO ||
                                  target == fs::read_symlink("/proc/self/fd" / number, closed);
        auto const info = file_text(server / "fdinfo" / number);
        auto const flags = info.find("flags:");
        if (is_inherited || flags == std::string::npos) continue;
        ++checked;
        BOOST_TEST((std::stoi(info.substr(flags + 6), nullptr, 8) & O_CLOEXEC) != 0, target);
    }
    BOOST_TEST(checked >= 6);  // three ports, a client, and a peer in both directions
}

BOOST_AUTO_TEST_SUITE_END()
