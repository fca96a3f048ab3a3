// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_MEASURE_HPP
#define QUORATE_TEST_BENCH_MEASURE_HPP

#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

/// What the benchmarks have in common: time, percentiles, and processes of their own.
namespace quorate_bench {

using steady = std::chrono::steady_clock;

inline void check(bool good, std::string const& what) {
    if (good) return;
    std::fprintf(stderr, "bench: %s\n", what.c_str());
    std::exit(1);
}

/// The comma-separated parts of a flag's value.
inline std::vector<std::string_view> split(std::string_view list) {
    std::vector<std::string_view> parts;
    for (auto comma = list.find(','); comma != list.npos; comma = list.find(',')) {
        parts.push_back(list.substr(0, comma));
        list.remove_prefix(comma + 1);
    }
    parts.push_back(list);
    return parts;
}
inline std::vector<std::uint32_t> parse_counts(std::string_view flag, std::string_view list) {
    std::vector<std::uint32_t> counts;
    for (auto const part : split(list)) {
        auto& count = counts.emplace_back();
        auto const* const end = part.data() + part.size();
        check(
            std::from_chars(part.data(), end, count).ptr == end && 0 < count && count <= 10'000'000,
            std::string{flag} + " needs numbers from 1 to 10000000, separated by commas");
    }
    return counts;
}
inline std::chrono::milliseconds parse_seconds(std::string_view flag, char const* value) {
    double const count = std::atof(value);
    check(0.001 <= count && count <= 3600,
          std::string{flag} + " needs a number from 0.001 to 3600");
    return std::chrono::milliseconds{static_cast<int>(1000 * count)};
}

inline double microseconds(steady::duration d) {
    return std::chrono::duration<double, std::micro>(d).count();
}

/// How long `f` takes, in seconds.
template <class F>
double seconds(F f) {
    auto const begin = steady::now();
    f();
    return microseconds(steady::now() - begin) / 1e6;
}

/// What `f` gives in a process of its own: memory that was used before would come without page
/// faults, and what `f` leaves behind ends with it.
template <class F>
auto in_fresh_process(F f) {
    using result = decltype(f());
    static_assert(std::is_trivially_copyable_v<result>);
    std::array<int, 2> ends{};
    check(::pipe(ends.data()) == 0, "no pipe");
    auto const child = ::fork();
    check(child >= 0, "no process");
    result given{};
    if (child == 0) {
        given = f();
        check(::write(ends[1], &given, sizeof given) == sizeof given, "no answer");
        ::_exit(0);
    }
    ::close(ends[1]);
    check(::read(ends[0], &given, sizeof given) == sizeof given, "no answer");
    ::close(ends[0]);
    ::waitpid(child, nullptr, 0);
    return given;
}

/// What processes take of the machine; of a measurement, for one operation.
struct costs {
    double cpu = 0;       ///< microseconds of a processor
    double switches = 0;  ///< a thread was taken off a processor
    double waits = 0;     ///< of these: because it had nothing to do
    double calls = 0;     ///< of the system, but for locks and memory
    double sends = 0;     ///< of these: to a socket
    double syncs = 0;     ///< of these: fdatasync, or a direct write
    double direct_syncs = 0;
    double written = 0;  ///< bytes, to files
    double allocations = 0;

    static constexpr double costs::*figures[] = {
        &costs::cpu,   &costs::switches, &costs::waits,   &costs::direct_syncs, &costs::calls,
        &costs::sends, &costs::syncs,    &costs::written, &costs::allocations};
    /// Of one of `count` operations that took what lies between the two.
    static costs of_one(costs const& before, costs const& after, double count) {
        costs one;
        for (auto const figure : figures) one.*figure = (after.*figure - before.*figure) / count;
        return one;
    }
};

/// One line of the table: a rate, how long one operation took, and what it took.
struct point {
    std::uint32_t width = 1;  ///< so many operations were under way at any time
    std::uint32_t failed = 0;
    double per_second = 0;
    double p50 = 0;  ///< microseconds, as the next three
    double p99 = 0;
    double p999 = 0;
    double most = 0;
    costs each{};
};

/// `latencies` in microseconds, of what ended within so many seconds.
inline point summary(std::uint32_t width, std::vector<double>& latencies, double seconds) {
    if (latencies.empty()) return {.width = width};
    std::ranges::sort(latencies);
    auto const at = [&](double part) {
        return latencies[static_cast<std::size_t>(part *
                                                  static_cast<double>(latencies.size() - 1))];
    };
    auto const rate = static_cast<double>(latencies.size()) / seconds;
    return {.width = width,
            .per_second = rate,
            .p50 = at(0.5),
            .p99 = at(0.99),
            .p999 = at(0.999),
            .most = at(1)};
}

/// Of each figure the median.
inline point median(std::vector<point> runs) {
    point middle = runs.front();
    auto const take = [&](auto figure) {
        std::ranges::nth_element(runs, runs.begin() + std::ssize(runs) / 2, {}, figure);
        return figure(runs[runs.size() / 2]);
    };
    for (auto const f : {&point::per_second, &point::p50, &point::p99, &point::p999, &point::most})
        middle.*f = take([f](point const& p) { return p.*f; });
    for (auto const f : costs::figures)
        middle.each.*f = take([f](point const& p) { return p.each.*f; });
    for (point const& p : runs) middle.failed = std::max(middle.failed, p.failed);
    return middle;
}

}  // namespace quorate_bench

#endif
