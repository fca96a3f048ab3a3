// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// How fast three nodes are on this machine, beside a skeleton that does the same without Raft, and
// beside what one disk operation and one message cost. Absolute figures move from machine to
// machine and from hour to hour. So all of them are measured in turn, several times over; the table
// has the medians, and what falls short of its target is listed with the ratio. Then comes the same
// as JSON.
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>
#include "core_alone.hpp"
#include "floor.hpp"
#include "nodes.hpp"
#include "peer.hpp"
#include "skeleton.hpp"
#include "slow_syncs.hpp"

namespace {

using namespace quorate_bench;

constexpr std::string_view usage =
    "bench [--rounds N] [--seconds PER_POINT] [--dir ON_THE_DISK_TO_MEASURE] [--payload BYTES]\n"
    "      [--only PART_OF_A_NAME,...] [--widths IN_FLIGHT,...] [--sync-delay MICROSECONDS]\n";

struct subject {
    char const* name;
    std::function<std::vector<point>(settings const&)> run;

    bool matches(std::string_view part) const {
        return std::string_view{name}.find(part) != std::string_view::npos;
    }
};

/// An entry of the log has a header beside the payload.
std::size_t entry_bytes(settings const& how) {
    return quorate::entry_header_size + how.payload_bytes;
}

std::vector<point> run_skeleton(settings const& how, std::string const& directory,
                                bool has_duties = false) {
    std::vector<point> points;
    for (auto const width : how.widths)
        points.push_back(in_fresh_process([&] {
            return skeleton::run({width, entry_bytes(how), how.per_point, directory, has_duties});
        }));
    return points;
}

template <bool OneByOne>
std::vector<point> run_cores(settings const& how) {
    std::vector<point> points;
    for (auto const width : how.widths)
        points.push_back(core_alone::run(width, OneByOne, how.per_point / 5));
    return points;
}

/// A context with several threads. They write the log, too, unless there is a pool for that.
template <bool HasPool>
std::vector<point> run_with_threads(settings how) {
    how.threads = 2;
    how.has_disk_pool = HasPool;
    return processes<quorate::default_policies>(how);
}

/// A threaded_node. The load's handlers run on a context with two threads, or on the node's thread.
template <bool HandlersOnContext>
std::vector<point> run_threaded_node(settings how) {
    how.threads = HandlersOnContext ? 2 : 1;
    how.has_own_thread = true;
    return processes<quorate::default_policies>(how);
}

std::vector<point> run_without_direct_writes(settings how) {
    how.direct_writes = false;
    return processes<quorate::default_policies>(how);
}

std::vector<point> run_with_inline_writes(settings how) {
    how.inline_writes = true;
    return processes<quorate::default_policies>(how);
}

struct with_a_lease : in_memory {
    using quorum = quorate::leased<quorate::majority>;
    using clock = quorate::clocks::boottime;
};
/// Reads at the leader, with the other nodes so many milliseconds away, there and back.
template <class Policies, int Distance>
std::vector<point> run_apart(settings how) {
    how.round_trip = std::chrono::milliseconds{Distance};
    how.widths = {1, 64};
    return processes<Policies, operation::read>(how);
}

std::vector<point> run_peer(settings const& how) {
    std::vector<point> points;
    if (!cowsql::is_built() || slow_syncs::delay.count() != 0) return points;
    for (auto const width : how.widths) {
        auto const measured = cowsql::run<point>(how, "closed " + std::to_string(width));
        check(measured.has_value(), "cowsql/raft gave no figures");
        points.push_back(*measured);
    }
    return points;
}

constexpr char const* durable = "3 nodes, WAL";
constexpr char const* durable_inline = "3 nodes, inline writes";
constexpr char const* memory = "3 nodes, memory store";
constexpr char const* threads = "WAL, 2 threads and a pool";
constexpr char const* no_pool = "WAL, 2 threads, no pool";
constexpr char const* threaded = "threaded_node";
constexpr char const* threaded_and_two = "threaded_node and 2 threads";
constexpr char const* one = "3 nodes in one thread";
constexpr char const* durable_skeleton = "skeleton with fdatasync";
constexpr char const* dutiful_skeleton = "skeleton with a log's duties";
constexpr char const* memory_skeleton = "skeleton without a disk";
constexpr char const* peer = cowsql::name;

std::vector<subject> const subjects{
    {"one fdatasync",
     [](settings const& how) {
         return std::vector{floor::sync(how.directory, entry_bytes(how), how.per_point)};
     }},
    {"one direct write",
     [](settings const& how) {
         return floor::direct_write(how.directory, entry_bytes(how), how.per_point);
     }},
    {"one round trip",
     [](settings const& how) {
         return std::vector{floor::round_trip(entry_bytes(how), how.per_point)};
     }},
    {"to a thread and back",
     [](settings const& how) { return std::vector{floor::hand_over(how.per_point)}; }},
    {memory_skeleton, [](settings const& how) { return run_skeleton(how, ""); }},
    {memory, processes<in_memory>},
    {durable_skeleton, [](settings const& how) { return run_skeleton(how, how.directory); }},
    {dutiful_skeleton, [](settings const& how) { return run_skeleton(how, how.directory, true); }},
    {durable, processes<quorate::default_policies>},
    {durable_inline, run_with_inline_writes},
    {"3 nodes, no direct writes", run_without_direct_writes},
    {peer, run_peer},
    {threads, run_with_threads<true>},
    {no_pool, run_with_threads<false>},
    {threaded, run_threaded_node<false>},
    {threaded_and_two, run_threaded_node<true>},
    {"reads at the leader", processes<in_memory, operation::read>},
    {"reads at a follower", processes<in_memory, operation::read, 2>},
    {"reads, nodes 1 ms apart", run_apart<in_memory, 1>},
    {"the same with a lease", run_apart<with_a_lease, 1>},
    {"reads, nodes 50 ms apart", run_apart<in_memory, 50>},
    {"with a lease, 50 ms apart", run_apart<with_a_lease, 50>},
    {one, one_thread<>},
    {"3 cores, proposals one by one", run_cores<true>},
    {"3 cores, proposals together", run_cores<false>},
};

using results = std::map<std::string, std::map<std::uint32_t, point>>;

/// A figure of subject `name` must be at least, or at most, `times` that of subject `of`.
struct target {
    char const* name;
    std::uint32_t width;
    double point::*figure;
    bool at_least;
    double times;
    char const* of;
};
constexpr std::uint32_t every_width = 0;
constexpr target targets[] = {
    {durable, 1, &point::p50, false, 1.05, durable_skeleton},
    {durable_inline, 1, &point::p50, false, 1, peer},
    {durable, 1, &point::per_second, true, 0.95, durable_skeleton},
    {durable_inline, 1, &point::per_second, true, 1.1, peer},
    {durable, every_width, &point::p99, false, 1.5, durable_skeleton},
    {durable, every_width, &point::p99, false, 1.5, dutiful_skeleton},
    {durable, every_width, &point::per_second, true, 0.85, dutiful_skeleton},
    {durable, 64, &point::per_second, true, 0.85, durable_skeleton},
    {durable, 256, &point::per_second, true, 0.85, durable_skeleton},
    {durable, 1024, &point::per_second, true, 0.85, durable_skeleton},
    {memory, 256, &point::per_second, true, 0.5, memory_skeleton},
    {threads, 256, &point::per_second, true, 0.95, durable},
    {threads, 256, &point::p99, false, 1.5, durable},
    {threaded, 256, &point::per_second, true, 0.95, durable},
    {threaded_and_two, 256, &point::per_second, true, 0.95, durable},
};
constexpr double tail_max = 2.5;  ///< p99, in medians, at every width

char const* name_of(double point::*figure) {
    if (figure == &point::per_second) return "the rate";
    return figure == &point::p50 ? "p50" : "p99";
}

void print_shortfalls(results const& all) {
    std::printf("\nShort of its target:\n");
    int count = 0;
    for (auto const& t : targets) {
        if (!all.contains(t.name) || !all.contains(t.of)) continue;
        for (auto const& [width, p] : all.at(t.name)) {
            if (t.width != every_width && t.width != width) continue;
            auto const ratio = p.*t.figure / (all.at(t.of).at(width).*t.figure);
            if (t.at_least ? t.times <= ratio : ratio <= t.times) continue;
            ++count;
            std::printf("  %s, W=%u: %s is %.2f times that of the %s; the target is %s %.2f\n",
                        t.name, width, name_of(t.figure), ratio, t.of,
                        t.at_least ? "at least" : "at most", t.times);
        }
    }
    for (char const* const name : {durable, memory, one}) {
        if (!all.contains(name)) continue;
        for (auto const& [width, p] : all.at(name))
            if (tail_max * p.p50 < p.p99)
                ++count, std::printf("  %s, W=%u: p99 is %.1f times p50; the target is %.1f\n",
                                     name, width, p.p99 / p.p50, tail_max);
    }
    if (count == 0) std::printf("  nothing\n");
}

/// Calls f(name, point) for all, in the order of the subjects.
template <class F>
void for_each(results const& all, F f) {
    for (auto const& s : subjects)
        if (all.contains(s.name))
            for (auto const& [width, p] : all.at(s.name)) f(s.name, p);
}

void print(results const& all) {
    std::printf("%-29s %5s %11s %8s %8s %8s %8s\n", "", "W", "per second", "p50 us", "p99 us",
                "p99.9 us", "max us");
    for_each(all, [](char const* name, point const& p) {
        std::printf("%-29s %5u %11.0f %8.2f %8.1f %8.1f %8.1f", name, p.width, p.per_second, p.p50,
                    p.p99, p.p999, p.most);
        std::printf(p.failed != 0 ? "  %u failed\n" : "\n", p.failed);
    });
    std::printf("\nWhat one operation takes of all nodes:\n%-29s %5s %7s %8s %6s %6s %6s %7s %6s\n",
                "", "W", "CPU us", "switches", "calls", "sends", "syncs", "bytes", "new");
    for_each(all, [](char const* name, point const& p) {
        if (p.each.cpu == 0) return;
        auto const& e = p.each;
        std::printf("%-29s %5u %7.2f %8.3f %6.3f %6.3f %6.3f %7.0f %6.2f\n", name, p.width, e.cpu,
                    e.switches, e.calls, e.sends, e.syncs, e.written, e.allocations);
    });
    print_shortfalls(all);
}

void print_json(results const& all) {
    char const* comma = "";
    std::printf("\n[");
    for_each(all, [&](char const* name, point const& p) {
        std::printf(
            "%s\n  {\"what\": \"%s\", \"in_flight\": %u, \"per_second\": %.0f, \"p50_us\": %.2f, "
            "\"p99_us\": %.1f, \"p999_us\": %.1f, \"max_us\": %.1f, \"failed\": %u}",
            std::exchange(comma, ","), name, p.width, p.per_second, p.p50, p.p99, p.p999, p.most,
            p.failed);
    });
    std::printf("\n]\n");
}

}  // namespace

int main(int argc, char** argv) {
    settings how;
    int rounds = 7;
    std::vector<std::string_view> only{""};
    for (int i = 1; i < argc; ++i) {
        std::string_view const word = argv[i];
        if (word == "--help" || i + 1 == argc)
            return std::fputs(usage.data(), stdout), word == "--help" ? 0 : 2;
        if (word == "--rounds") rounds = std::max(1, std::atoi(argv[++i]));
        else if (word == "--dir") how.directory = argv[++i];
        else if (word == "--payload") how.payload_bytes = std::strtoul(argv[++i], nullptr, 10);
        else if (word == "--only") only = split(argv[++i]);
        else if (word == "--widths") how.widths = parse_counts(word, argv[++i]);
        else if (word == "--seconds") how.per_point = parse_seconds(word, argv[++i]);
        else if (word == "--sync-delay") slow_syncs::set_delay(word, argv[++i]);
        else return std::fputs(usage.data(), stdout), 2;
    }
    for (auto const part : only)
        check(std::ranges::any_of(subjects, [&](subject const& s) { return s.matches(part); }),
              "--only: no subject has \"" + std::string{part} + "\" in its name");
    std::map<std::string, std::map<std::uint32_t, std::vector<point>>> runs;
    for (int round = 1; round <= rounds; ++round)
        for (auto const& s : subjects) {
            if (std::ranges::none_of(only, [&](auto part) { return s.matches(part); })) continue;
            std::fprintf(stderr, "\r\033[Kround %d of %d: %s", round, rounds, s.name);
            for (auto const& p : s.run(how)) runs[s.name][p.width].push_back(p);
        }
    std::fprintf(stderr, "\r\033[K");
    results all;
    for (auto& [name, points] : runs)
        for (auto& [width, all_of_it] : points) all[name][width] = median(std::move(all_of_it));
    print(all);
    print_json(all);
    return 0;
}
