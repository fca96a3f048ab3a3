// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_LONG_LOG_HPP
#define QUORATE_TEST_BENCH_LONG_LOG_HPP

#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>
#include "measure.hpp"
#include "nodes.hpp"

/// The time to start from a log without a snapshot, and from a tenth of that log. Each start is
/// measured with an empty and a full page cache, beside a loop that only reads the files.
namespace quorate_bench::long_log {

/// One node that takes no snapshot unless it is told to.
class lone_node {
public:
    explicit lone_node(std::string const& directory) {
        quorate::node_options o;
        o.id = {1};
        o.store.directory = directory;
        o.disk = disk_.get_executor();
        o.nobody_else = true;
        o.snapshot_log_bytes = std::uint64_t{1} << 50U;
        node_.emplace(context_.get_executor(), std::move(o));
    }
    /// Until it has applied its log.
    void start() {
        std::vector<quorate::first_member> const alone{{{1}, "127.0.0.1:0"}};
        run([&](auto done) { node_->async_bootstrap(alone, done); });
        run([&](auto done) { node_->async_wait(quorate::until::in_office, done); });
    }
    void write(std::uint64_t count, std::size_t bytes) {
        std::string const command(bytes, 'x');
        std::uint64_t begun = 0;
        std::uint64_t ended = 0;
        std::function<void()> one = [&] {
            if (begun == count) return;
            ++begun;
            node_->async_propose(command, [&](error_code ec, std::uint64_t) {
                check(!ec, "a write failed");
                ++ended;
                one();
            });
        };
        for (int i = 0; i < 1024; ++i) one();
        while (ended < count) context_.run_one();
    }
    void take_snapshot() {
        run([&](auto done) { node_->async_take_snapshot(done); });
    }
    void stop() {
        run([&](auto done) { node_->async_stop(done); });
    }

private:
    template <class Operation>
    void run(Operation begin) {
        std::optional<error_code> end;
        begin([&](error_code ec, auto const&...) { end = ec; });
        while (!end) context_.run_one();
        check(!*end, end->message());
    }

    boost::asio::io_context context_{1};
    boost::asio::thread_pool disk_{2};
    std::optional<quorate::node<sink>> node_;
};

inline double peak_mib() {
    ::rusage used{};
    ::getrusage(RUSAGE_SELF, &used);
    return static_cast<double>(used.ru_maxrss) / 1024;
}

/// A counter of /proc/self/io, in MiB.
inline double io_mib(std::string const& counter) {
    std::ifstream in{"/proc/self/io"};
    std::string name;
    for (double bytes = 0; in >> name >> bytes;)
        if (name == counter) return bytes / (1U << 20U);
    return 0;
}

/// Calls f(descriptor) for each file, in the order of the log.
template <class F>
void for_each_file(std::string const& directory, F f) {
    std::set<std::filesystem::path> paths;
    for (auto const& entry : std::filesystem::directory_iterator{directory})
        if (entry.is_regular_file()) paths.insert(entry.path());
    for (auto const& path : paths) {
        int const file = ::open(path.c_str(), O_RDONLY);
        check(file >= 0, path.string() + ": cannot be opened");
        f(file);
        ::close(file);
    }
}

inline void drop_from_cache(std::string const& directory) {
    for_each_file(directory, [](int file) { ::posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED); });
}

/// The seconds that it takes to read each file once, and to do nothing else.
inline double read_files(std::string const& directory) {
    std::vector<char> buffer(256U << 10U);
    return seconds([&] {
        for_each_file(directory, [&](int file) {
            while (::read(file, buffer.data(), buffer.size()) > 0) continue;
        });
    });
}

struct start_costs {
    double start = 0;       ///< seconds
    double reading = 0;     ///< seconds of `read_files`
    double memory_mib = 0;  ///< the peak
    double read_mib = 0;    ///< through system calls
    double device_mib = 0;  ///< from the device
};

inline start_costs measure_start(std::string const& directory, bool is_cold) {
    if (is_cold) drop_from_cache(directory);
    double const reading = read_files(directory);
    if (is_cold) drop_from_cache(directory);
    return in_fresh_process([&] {
        lone_node node{directory};
        double const took = seconds([&] { node.start(); });
        node.stop();
        return start_costs{took, reading, peak_mib(), io_mib("rchar:"), io_mib("read_bytes:")};
    });
}

/// The start with the median time of three, and the median time of reading.
inline start_costs median_start(std::string const& directory, bool is_cold) {
    std::array<start_costs, 3> runs;
    for (auto& each : runs) each = measure_start(directory, is_cold);
    std::ranges::sort(runs, {}, &start_costs::reading);
    double const reading = runs[1].reading;
    std::ranges::sort(runs, {}, &start_costs::start);
    runs[1].reading = reading;
    return runs[1];
}

inline constexpr std::array<char const*, 2> caches{"cold", "warm"};

/// Prints what a log of this size costs, and returns the starts in the order of `caches`.
inline std::array<start_costs, 2> measure(settings const& how, std::uint64_t mib) {
    run_directory const directory{how.directory};
    auto const count = (mib << 20U) / (quorate::entry_header_size + how.payload_bytes);
    auto const [writing, writing_mib] = in_fresh_process([&] {
        lone_node node{directory.path()};
        node.start();
        double const took = seconds([&] { node.write(count, how.payload_bytes); });
        node.stop();
        return std::array{took, peak_mib()};
    });
    std::array const starts{median_start(directory.path(), true),
                            median_start(directory.path(), false)};
    double const compacting = in_fresh_process([&] {
        lone_node node{directory.path()};
        node.start();
        double const took = seconds([&] {
            for (int i = 0; i < 2; ++i) node.write(1, 1), node.take_snapshot();
            node.write(1, 1);
        });
        node.stop();
        return took;
    });
    auto const size = static_cast<double>(mib);
    std::printf("%.1f GiB of log: %.0f writes/s in %.0f MiB of memory, compacted in %.3f s\n",
                size / 1024, static_cast<double>(count) / writing, writing_mib, compacting);
    for (std::size_t i = 0; i < starts.size(); ++i) {
        auto const& s = starts[i];
        std::printf(
            "  %s start: %.2f s (only reading: %.2f s) in %.0f MiB; reads the log %.2f "
            "times, from the device %.2f times\n",
            caches[i], s.start, s.reading, s.memory_mib, s.read_mib / size, s.device_mib / size);
    }
    std::fflush(stdout);
    return starts;
}

/// Ten times the size should take at most this many times as long.
inline constexpr double aim = 11;

inline void run(settings const& how, std::uint64_t mib) {
    auto const small = measure(how, mib / 10);
    auto const large = measure(how, mib);
    std::string shortfalls;
    for (std::size_t i = 0; i < caches.size(); ++i) {
        double const ratio = large[i].start / small[i].start;
        double const floor = large[i].reading / small[i].reading;
        std::printf(
            "Ten times the log, %s start: %.1f times as long (aim: at most %.0f; only "
            "reading: %.1f)\n",
            caches[i], ratio, aim, floor);
        if (ratio <= aim) continue;
        shortfalls += std::string{"  the "} + caches[i] + " start";
        shortfalls += aim < floor ? ", and so is only reading the files\n" : "\n";
    }
    // The margin is for the bytes that the files have in addition to the entries.
    double const read_mib = std::max(large[0].read_mib, large[1].read_mib);
    if (1.1 * static_cast<double>(mib) < read_mib)
        shortfalls += "  a start reads the log more than once\n";
    std::printf("Short of its target:\n%s",
                shortfalls.empty() ? "  nothing\n" : shortfalls.c_str());
}

}  // namespace quorate_bench::long_log

#endif
