// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What ten times the size costs: 32 members beside 3, commands of 1 MiB beside a tenth of that, and
// a log of 10 GiB beside one of 1 GiB. Each line has a figure for one unit of the size, which stays
// as it is if nothing grows faster than the size.
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/thread_pool.hpp>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "nodes.hpp"

namespace {

using namespace quorate_bench;

template <class Policies>
point median_of_three(settings const& how) {
    std::vector<point> runs(3);
    for (point& p : runs) p = processes<Policies>(how).front();
    return median(std::move(runs));
}

/// `unit`: by how much the processor's time for one write is divided in the last column.
void print_cluster(char const* what, std::size_t size, settings const& how, double unit) {
    auto const print = [&](char const* store, point const& p) {
        std::printf("%8zu %-8s %-7s %5u %11.0f %9.0f %9.0f %10.3f\n", size, what, store, p.width,
                    p.per_second, p.p50, p.p99, p.each.cpu / unit);
        std::fflush(stdout);
    };
    print("disk", median_of_three<quorate::default_policies>(how));
    print("memory", median_of_three<in_memory>(how));
}

void clusters(settings const& usual) {
    std::printf("%25s %5s %11s %9s %9s %10s\n", "", "W", "per second", "p50 us", "p99 us",
                "CPU us/unit");
    for (std::uint32_t const width : {1U, 256U})
        for (std::size_t const members : {3U, 32U}) {
            auto how = usual;
            how.widths = {width};
            how.members = members;
            print_cluster("members", members, how, static_cast<double>(members));
        }
    for (std::size_t const kib : {102U, 1024U}) {
        auto how = usual;
        how.widths = {16};
        how.payload_bytes = kib << 10U;
        print_cluster("KiB", kib, how, static_cast<double>(kib));
    }
}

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

double peak_mib() {
    ::rusage used{};
    ::getrusage(RUSAGE_SELF, &used);
    return static_cast<double>(used.ru_maxrss) / 1024;
}

/// Otherwise the short log would be read from memory, and the long one from the device.
void drop_from_cache(std::string const& directory) {
    for (auto const& entry : std::filesystem::directory_iterator{directory}) {
        int const file = ::open(entry.path().c_str(), O_RDONLY);
        ::posix_fadvise(file, 0, 0, POSIX_FADV_DONTNEED);
        ::close(file);
    }
}

void print_log(settings const& how, std::uint64_t mib) {
    run_directory const directory{how.directory};
    auto const count = (mib << 20U) / (quorate::entry_header_size + how.payload_bytes);
    auto const [writing, writing_mib] = in_fresh_process([&] {
        lone_node node{directory.path()};
        node.start();
        double const took = seconds([&] { node.write(count, how.payload_bytes); });
        node.stop();
        return std::array{took, peak_mib()};
    });
    drop_from_cache(directory.path());
    auto const [starting, starting_mib, cutting] = in_fresh_process([&] {
        lone_node node{directory.path()};
        double const took = seconds([&] { node.start(); });
        double const cut = seconds([&] {
            for (int i = 0; i < 2; ++i) node.write(1, 1), node.take_snapshot();
            node.write(1, 1);
        });
        node.stop();
        return std::array{took, peak_mib(), cut};
    });
    std::printf("%8.1f GiB of log %11.0f %8.0f %9.1f %8.0f %9.3f\n",
                static_cast<double>(mib) / 1024, static_cast<double>(count) / writing, writing_mib,
                starting, starting_mib, cutting);
    std::fflush(stdout);
}

}  // namespace

int main(int argc, char** argv) {
    settings how;
    std::uint64_t log_mib = 10240;
    std::string_view only;
    for (int i = 1; i < argc; ++i) {
        std::string_view const word = argv[i];
        bool const has_value = i + 1 < argc;
        if (word == "--dir" && has_value) how.directory = argv[++i];
        else if (word == "--only" && has_value) only = argv[++i];
        else if (word == "--mib" && has_value) log_mib = std::strtoull(argv[++i], nullptr, 10);
        else {
            std::printf("growth [--dir WHERE_THE_LOGS_GO] [--only clusters|log] [--mib OF_LOG]\n");
            return word == "--help" ? 0 : 2;
        }
    }
    if (only != "log") clusters(how);
    if (only == "clusters") return 0;
    std::printf("%19s %11s %8s %9s %8s %9s\n", "", "writes/s", "MiB", "start, s", "MiB", "cut, s");
    for (auto const mib : {log_mib / 10, log_mib}) print_log(how, mib);
    return 0;
}
