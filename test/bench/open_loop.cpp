// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Latency at a given rate of writes, for three quorate nodes and three cowsql/raft servers in
// turns. Unlike the clients of bench.cpp, this one does not wait for answers (schedule.hpp), so
// stalls show in the percentiles. Prints a table of the medians, and then the same as JSON.
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <bit>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "nodes.hpp"
#include "peer.hpp"
#include "schedule.hpp"

namespace quorate_bench::open_loop {
namespace {

constexpr char const* usage =
    "bench_open_loop [--rounds N] [--seconds PER_POINT] [--dir ON_THE_DISK_TO_MEASURE]\n"
    "                [--rates PER_SECOND,...]\n";

using node = quorate::node<sink>;

/// Command bytes between two snapshots. This grows with the rate, so that every point has two to
/// four snapshots per second. Log files are no larger, so that compaction frees one each time.
std::uint64_t snapshot_bytes(settings const& how, std::uint32_t rate) {
    return std::max<std::uint64_t>(std::bit_floor(rate * how.payload_bytes / 2), 64U << 10U);
}

/// Offers the load on the leader's thread, and writes the result to a pipe.
class sender {
public:
    sender(node& leader, settings const& how, std::uint32_t rate, int pipe)
        : node_{leader},
          schedule_{{.per_second = rate, .measured = how.per_point}},
          payload_(how.payload_bytes, 'x'),
          pipe_{pipe} {
        node_.async_lead([this](error_code ec, quorate::office const&) {
            check(!ec, "node 1 did not become the leader");
            begin_ = steady::now();
            send();
            observe();
        });
    }

private:
    schedule::duration elapsed() const { return steady::now() - begin_; }

    void send() {
        auto const now = elapsed();
        if (schedule_.is_over(now)) {
            auto const measured = schedule_.result();
            check(::write(pipe_, &measured, sizeof measured) == sizeof measured, "no answer");
            return;
        }
        while (auto const request = schedule_.take_due(now))
            node_.async_propose(payload_, [this, number = *request](error_code ec, std::uint64_t) {
                schedule_.complete(number, !ec, elapsed());
            });
        send_timer_.expires_at(begin_ + schedule_.next_wake(now));
        send_timer_.async_wait([this](error_code) { send(); });
    }
    void observe() {
        auto const status = node_.status();
        schedule_.observe(status.snapshots.newest.value, status.base.value, elapsed());
        observe_timer_.expires_after(std::chrono::milliseconds{20});
        observe_timer_.async_wait([this](error_code) { observe(); });
    }

    node& node_;
    schedule schedule_;
    std::string payload_;
    int pipe_;
    steady::time_point begin_;
    boost::asio::steady_timer send_timer_{node_.get_executor()};
    boost::asio::steady_timer observe_timer_{node_.get_executor()};
};

std::optional<offered_point> run_quorate(settings const& given, std::uint32_t rate) {
    run_directory const directory{given.directory};
    auto how = given;
    how.directory = directory.path();
    auto const addresses = free_addresses(3);
    std::array<int, 2> ends{};
    check(::pipe(ends.data()) == 0, "no pipe");
    std::vector<::pid_t> nodes;
    for (std::uint64_t id = 3; id != 0; --id)  // the leader finds the others listening
        nodes.push_back(node_process<quorate::default_policies>(
            id, addresses, how,
            [&](node::options& o) {
                o.snapshot_log_bytes = snapshot_bytes(how, rate);
                o.store.segment_bytes = std::min(o.store.segment_bytes, o.snapshot_log_bytes);
            },
            [&](node& n) {
                return id == 1 ? std::make_unique<sender>(n, how, rate, ends[1]) : nullptr;
            }));
    ::close(ends[1]);
    offered_point measured;
    ::alarm(60 + static_cast<unsigned>(how.per_point / std::chrono::seconds{1}));
    check(::read(ends[0], &measured, sizeof measured) == sizeof measured, "no answer");
    ::alarm(0);
    ::close(ends[0]);
    for (auto const process : nodes) ::kill(process, SIGKILL);
    for (auto const process : nodes) ::waitpid(process, nullptr, 0);
    return measured;
}

std::optional<offered_point> run_cowsql(settings const& how, std::uint32_t rate) {
    return cowsql::run<offered_point>(
        how, "open " + std::to_string(rate) + " " + std::to_string(snapshot_bytes(how, rate)));
}

/// The median of each figure, except that the lost requests of all rounds are added up.
offered_point median_of(std::vector<offered_point> runs) {
    offered_point middle;
    auto const take = [&](auto... figures) {
        ((std::ranges::sort(runs, {}, figures), middle.*figures = runs[runs.size() / 2].*figures),
         ...);
    };
    using p = offered_point;
    take(&p::p50, &p::p99, &p::p999, &p::most, &p::snapshots, &p::compactions, &p::is_overloaded);
    for (auto const& run : runs) {
        middle.failed += run.failed;
        middle.unanswered += run.unanswered;
    }
    return middle;
}

struct library {
    char const* name;
    /// Returns nothing if the library's program crashed or hung.
    std::optional<offered_point> (*run)(settings const&, std::uint32_t rate);
    std::vector<offered_point> runs{};  ///< at the current rate, without the crashed rounds
};

struct row {
    char const* name;
    std::uint32_t rate;
    offered_point measured;
};

/// The number of rounds at one rate in which a library's program crashed or hung.
struct crash_count {
    char const* name;
    std::uint32_t rate;
    int rounds;
};

struct results {
    std::vector<row> rows;  ///< has no row for a rate at which all rounds crashed
    std::vector<crash_count> crashes;
};

/// Takes all rounds at one rate before the next. A library drops out after its first overload,
/// or after a rate at which all its rounds crashed.
results measure(settings const& how, std::vector<std::uint32_t> const& rates, int rounds) {
    std::vector<library> libraries{{"3 nodes, WAL", run_quorate}};
    if (cowsql::is_built()) libraries.push_back({cowsql::name, run_cowsql});
    results all;
    for (auto const rate : rates) {
        for (int round = 1; round <= rounds; ++round)
            for (auto& l : libraries) {
                std::fprintf(stderr, "\r\033[K%u writes/s, round %d of %d: %s", rate, round, rounds,
                             l.name);
                if (auto const measured = l.run(how, rate)) l.runs.push_back(*measured);
            }
        for (auto const& l : libraries) {
            int const crashed = rounds - static_cast<int>(l.runs.size());
            if (crashed != 0) all.crashes.push_back({l.name, rate, crashed});
            if (!l.runs.empty()) all.rows.push_back({l.name, rate, median_of(l.runs)});
        }
        std::erase_if(libraries, [](library const& l) {
            return l.runs.empty() || median_of(l.runs).is_overloaded;
        });
        for (auto& l : libraries) l.runs.clear();
    }
    std::fprintf(stderr, "\r\033[K");
    return all;
}

void print_table(results const& all, int rounds) {
    auto const& rows = all.rows;
    std::printf("%-21s %9s %8s %8s %8s %8s %9s %11s\n", "", "offered/s", "p50 us", "p99 us",
                "p99.9 us", "max us", "snapshots", "compactions");
    for (auto const& [name, rate, p] : rows) {
        std::printf("%-21s %9u %8.0f %8.0f %8.0f %8.0f %9lu %11lu", name, rate, p.p50, p.p99,
                    p.p999, p.most, p.snapshots, p.compactions);
        if (p.is_overloaded) std::printf("  overloaded");
        if (p.failed + p.unanswered != 0)
            std::printf("  %lu failed, %lu unanswered", p.failed, p.unanswered);
        std::printf("\n");
    }
    for (auto const& crash : all.crashes)
        std::printf("%s, %u writes/s: crashed or hung in %d of %d rounds, which are left out\n",
                    crash.name, crash.rate, crash.rounds, rounds);
    std::printf("\nShort of its target:\n");
    int count = 0;
    for (auto const& [name, rate, p] : rows) {
        if (p.is_overloaded || (p.snapshots != 0 && p.compactions != 0)) continue;
        ++count;
        std::printf("  %s, %u writes/s: measured without a snapshot or compaction\n", name, rate);
    }
    if (count == 0) std::printf("  nothing\n");
}

void print_json(std::vector<row> const& rows) {
    auto const latency = [](double us) {
        return std::isinf(us) ? "null" : std::to_string(std::lround(us));
    };
    char const* comma = "";
    std::printf("\n[");
    for (auto const& [name, rate, p] : rows)
        std::printf(
            "%s\n  {\"what\": \"%s\", \"offered\": %u, \"p50_us\": %s, \"p99_us\": %s, "
            "\"p999_us\": %s, \"failed\": %lu, \"unanswered\": %lu, \"overloaded\": %s}",
            std::exchange(comma, ","), name, rate, latency(p.p50).c_str(), latency(p.p99).c_str(),
            latency(p.p999).c_str(), p.failed, p.unanswered, p.is_overloaded ? "true" : "false");
    std::printf("\n]\n");
}

int run(int argc, char** argv) {
    settings how;
    how.per_point = offered_load{}.measured;
    std::vector<std::uint32_t> rates{2'000,   5'000,   10'000,  20'000,   50'000,
                                     100'000, 200'000, 500'000, 1'000'000};
    int rounds = 3;
    for (int i = 1; i < argc; ++i) {
        std::string_view const flag = argv[i];
        if (flag == "--help" || i + 1 == argc)
            return std::fputs(usage, stdout), flag == "--help" ? 0 : 2;
        char const* const value = argv[++i];
        if (flag == "--rounds") rounds = std::max(1, std::atoi(value));
        else if (flag == "--dir") how.directory = value;
        else if (flag == "--rates") rates = parse_counts(flag, value);
        else if (flag == "--seconds") how.per_point = parse_seconds(flag, value);
        else return std::fputs(usage, stdout), 2;
    }
    std::ranges::sort(rates);
    auto const all = measure(how, rates, rounds);
    print_table(all, rounds);
    print_json(all.rows);
    return 0;
}

}  // namespace
}  // namespace quorate_bench::open_loop

int main(int argc, char** argv) { return quorate_bench::open_loop::run(argc, argv); }
