// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The time from `kill -9` of the leader to the next acknowledged write. Three processes run with
// the default options and their logs on disk. After each kill, both survivors submit a write, and
// the first acknowledgement counts. The killed node then restarts and catches up.
// With --load N, the leader keeps N writes in flight until it is killed.
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_future.hpp>
#include <boost/system/system_error.hpp>
#include <charconv>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <functional>
#include <quorate.hpp>
#include <quorate/node/retry.hpp>
#include <random>
#include <stdexcept>
#include <string>
#include <string_view>
#include <support/counter.hpp>
#include <support/reserved_address.hpp>
#include <thread>
#include <vector>

namespace failover_bench {

namespace asio = boost::asio;
using namespace std::chrono_literals;
using clock = std::chrono::steady_clock;

/// Throws instead of exiting, so that the nodes are stopped and their directory is removed.
void check(bool good, std::string const& what) {
    if (!good) throw std::runtime_error{what};
}

struct settings {
    std::filesystem::path directory = std::filesystem::temp_directory_path();
    std::size_t kills = 200;
    std::size_t heap_mib = 0;
    std::size_t load = 0;  ///< writes in flight at the leader
    bool fast_failover = true;
};

/// A node's report of an acknowledged write.
struct report {
    clock::time_point at;
    std::uint64_t term = 0;
    std::uint64_t leader = 0;
};

/// What the parent tells a node to do. Only a write is answered.
enum class order : char { write, hold_heap, free_heap, start_load, stop_load };

/// A read completes only after the log is replayed. It is repeated if an election interrupts it.
void wait_for_replay(quorate::node<quorate_test::counter>& node) {
    for (unsigned attempt = 0;; ++attempt) {
        try {
            return node.async_read([](quorate_test::counter const&) {}, asio::use_future).get();
        } catch (boost::system::system_error const& error) {
            auto const pause = quorate::pause_before_retry(
                error.code(), quorate::repeatable::counts_once, attempt);
            if (!pause) throw;
            std::this_thread::sleep_for(*pause);
        }
    }
}

/// Runs a node, which obeys the orders that it reads from `parent`. An exception must not
/// reach the code of the parent, from which this process was forked.
[[noreturn]] void run_node(settings const& s, std::vector<quorate::first_member> const& members,
                           std::uint64_t id, int parent) noexcept {
    // The kernel frees this memory before it closes the sockets of a killed process.
    std::vector<char> heap;
    [[maybe_unused]] char const* volatile keeps_heap = nullptr;
    asio::io_context context{1};
    asio::thread_pool disk{2};
    quorate::node_options options;
    options.id = {id};
    options.store.directory = (s.directory / std::to_string(id)).string();
    options.transport.listen = members[id - 1].address;
    options.core.fast_failover = s.fast_failover;
    options.disk = disk.get_executor();
    quorate::node<quorate_test::counter> node{context.get_executor(), options};
    auto started = id == 1 ? node.async_bootstrap(members, asio::use_future)
                           : node.async_join(asio::use_future);
    std::thread{[&] { context.run(); }}.detach();
    started.get();
    node.async_wait(quorate::until::leader_known, asio::use_future).get();
    wait_for_replay(node);  // otherwise the next pause would include the replay
    // Each completion starts the next write, until one fails or its load is stopped.
    std::atomic<unsigned> current_load{0};
    std::function<void(unsigned)> keep_writing = [&](unsigned load) {
        node.async_propose(1, [&, load](quorate::error_code ec, std::int64_t) {
            if (!ec && load == current_load) keep_writing(load);
        });
    };
    for (order what{}; ::read(parent, &what, 1) == 1;) {
        if (what == order::hold_heap) heap.resize(s.heap_mib << 20U, 1);
        if (what == order::free_heap) heap = std::vector<char>{};
        keeps_heap = heap.data();
        if (what == order::start_load)
            for (std::size_t i = 0; i < s.load; ++i) keep_writing(current_load);
        if (what == order::stop_load) ++current_load;
        if (what != order::write) continue;
        quorate::async_propose_until(node, 1, 60s, quorate::repeatable::counts_once,
                                     asio::use_future)
            .get();
        report r{clock::now()};
        auto const status = node.status();
        r.term = status.term.value;
        r.leader = status.leader.value;
        if (::write(parent, &r, sizeof r) != sizeof r) break;
    }
    ::_exit(0);
}

/// Three child processes, with the ids 1 to 3. This process has no threads, so it may fork.
class cluster {
public:
    explicit cluster(settings const& s) : settings_{s} {
        for (std::uint64_t id = 1; id <= 3; ++id)
            members_.push_back({{id}, quorate_test::reserved_address()});
        for (std::uint64_t id = 1; id <= 3; ++id) start(id);
    }
    cluster(cluster const&) = delete;
    cluster& operator=(cluster const&) = delete;
    ~cluster() {
        for (std::uint64_t id = 1; id <= 3; ++id) kill(id), reap(id);
    }

    void start(std::uint64_t id) {
        std::array<int, 2> ends{};
        check(::socketpair(AF_UNIX, SOCK_SEQPACKET, 0, ends.data()) == 0, "no socket pair");
        auto const pid = ::fork();
        check(pid >= 0, "cannot start a process");
        if (pid == 0) {
            ::prctl(PR_SET_PDEATHSIG, SIGKILL);
            run_node(settings_, members_, id, ends[1]);
        }
        ::close(ends[1]);
        children_[id - 1] = {pid, ends[0]};
    }
    void kill(std::uint64_t id) {
        if (children_[id - 1].pid != 0) ::kill(children_[id - 1].pid, SIGKILL);
    }
    void reap(std::uint64_t id) {
        if (children_[id - 1].pid == 0) return;
        ::waitpid(children_[id - 1].pid, nullptr, 0);
        ::close(children_[id - 1].socket);
        children_[id - 1] = {};
    }

    /// Lets only `holder` have the heap, and waits until it does.
    void give_heap(std::uint64_t holder) {
        for (std::uint64_t id = 1; id <= 3; ++id)
            tell(id, id == holder ? order::hold_heap : order::free_heap);
        write();
    }

    /// Lets only `writer` generate the load.
    void give_load(std::uint64_t writer) {
        for (std::uint64_t id = 1; id <= 3; ++id) {
            tell(id, order::stop_load);
            if (id == writer) tell(id, order::start_load);
        }
    }

    /// Writes at all nodes except `down`, and waits for all. Returns the first acknowledgement.
    report write(std::uint64_t down = 0) {
        for (std::uint64_t id = 1; id <= 3; ++id)
            if (id != down) tell(id, order::write);
        report first{clock::time_point::max()};
        for (std::uint64_t id = 1; id <= 3; ++id) {
            if (id == down) continue;
            ::pollfd wanted{children_[id - 1].socket, POLLIN, 0};
            report r;
            check(::poll(&wanted, 1, 120'000) == 1 && ::read(wanted.fd, &r, sizeof r) == sizeof r,
                  "node " + std::to_string(id) + " acknowledged no write");
            if (r.at < first.at) first = r;
        }
        return first;
    }

private:
    struct child {
        ::pid_t pid = 0;
        int socket = -1;
    };

    void tell(std::uint64_t id, order what) {
        check(::send(children_[id - 1].socket, &what, 1, MSG_NOSIGNAL) == 1, "a node failed");
    }

    settings settings_;
    std::vector<quorate::first_member> members_;
    std::array<child, 3> children_;
};

/// The pause after each kill, in milliseconds, ascending.
std::vector<double> measure(settings const& s) {
    cluster nodes{s};
    std::minstd_rand dice{std::random_device{}()};
    std::vector<double> pauses;
    while (pauses.size() < s.kills) {
        auto const victim = nodes.write().leader;
        nodes.give_heap(victim);
        nodes.give_load(victim);
        // Kills fall anywhere between two heartbeats.
        std::this_thread::sleep_for(100ms + std::chrono::microseconds{dice() % 100'000});
        auto const before = nodes.write();
        if (victim == 0 || before.leader != victim) continue;
        auto const killed_at = clock::now();
        nodes.kill(before.leader);
        // A dying process may still acknowledge a write.
        auto after = nodes.write(before.leader);
        while (after.term == before.term) after = nodes.write(before.leader);
        pauses.push_back(std::chrono::duration<double, std::milli>{after.at - killed_at}.count());
        nodes.reap(before.leader);
        nodes.start(before.leader);
    }
    std::ranges::sort(pauses);
    return pauses;
}

void print(settings const& s, std::vector<double> const& pauses) {
    auto const percentile = [&](std::size_t p) { return pauses[(pauses.size() * p - 1) / 100]; };
    std::printf(
        "%4zu kills, heap %4zu MiB, load %4zu, fast failover %-3s: p50 %.0f ms, p99 %.0f ms, "
        "max %.0f ms\n",
        pauses.size(), s.heap_mib, s.load, s.fast_failover ? "on" : "off", percentile(50),
        percentile(99), pauses.back());
    bool const has_target = s.fast_failover && s.heap_mib == 0;
    if (has_target && (percentile(50) > 60 || percentile(99) > 150))
        std::printf(
            "Short of its target: with %zu writes in flight, failover should take 60 ms "
            "(p50) and 150 ms (p99)\n",
            s.load);
}

bool parse(std::string_view text, std::size_t least, std::size_t& out) {
    auto const [end, ec] = std::from_chars(text.data(), text.data() + text.size(), out);
    return ec == std::errc{} && end == text.data() + text.size() && least <= out &&
           out <= 1'000'000;
}

}  // namespace failover_bench

int main(int argc, char** argv) {
    failover_bench::settings s;
    for (int i = 1; i < argc; ++i) {
        std::string_view const word = argv[i];
        bool const has_value = i + 1 < argc;
        bool is_valid = true;
        if (word == "--no-fast-failover") s.fast_failover = false;
        else if (word == "--dir" && has_value) s.directory = argv[++i];
        else if (word == "--kills" && has_value)
            is_valid = failover_bench::parse(argv[++i], 1, s.kills);
        else if (word == "--heap" && has_value)
            is_valid = failover_bench::parse(argv[++i], 0, s.heap_mib);
        else if (word == "--load" && has_value)
            is_valid = failover_bench::parse(argv[++i], 0, s.load);
        else is_valid = false;
        if (is_valid) continue;
        std::printf(
            "failover [--dir DIRECTORY] [--kills N] [--heap MIB] [--load IN_FLIGHT]\n"
            "         [--no-fast-failover]\n");
        return word == "--help" ? 0 : 2;
    }
    s.directory /= "quorate-failover-" + std::to_string(::getpid());
    int status = 0;
    try {
        failover_bench::print(s, failover_bench::measure(s));
    } catch (std::exception const& error) {
        std::fprintf(stderr, "bench: %s\n", error.what());
        status = 1;
    }
    std::filesystem::remove_all(s.directory);
    return status;
}
