// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// How long one command of example/programs/kv takes on a store of 1 GiB, and how long while a
// second thread saves that store. Other programs interrupt both, which counts in the time that has
// passed, but not in that of the processor.
#include <time.h>
#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <programs/kv/store.hpp>
#include <random>
#include <string>
#include <thread>
#include <utility>
#include <vector>

namespace {

using steady = std::chrono::steady_clock;

constexpr std::size_t state_bytes = std::size_t{1} << 30U;
constexpr std::size_t piece_bytes = std::size_t{1} << 20U;

double passed_us() {
    return std::chrono::duration<double, std::micro>(steady::now().time_since_epoch()).count();
}
double processor_us() {
    timespec t{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &t);
    return static_cast<double>(t.tv_sec) * 1e6 + static_cast<double>(t.tv_nsec) / 1e3;
}

struct timings {
    std::vector<double> passed;
    std::vector<double> processor;
};

/// Overwrites values at random, as long as `more()`.
template <class More>
timings write(kv::store& store, std::size_t keys, std::size_t value_bytes, More more) {
    std::mt19937_64 dice{1};
    timings all;
    while (more()) {
        kv::store::command c = kv::timed{
            1, kv::set_value{std::to_string(dice() % keys), std::string(value_bytes, 'w')}};
        auto const begin = std::pair{passed_us(), processor_us()};
        store.apply(std::move(c));
        all.processor.push_back(processor_us() - begin.second);
        all.passed.push_back(passed_us() - begin.first);
    }
    return all;
}

void print(char const* what, timings all) {
    std::printf("  %-16s %8zu commands", what, all.passed.size());
    for (auto* const us : {&all.passed, &all.processor}) {
        std::ranges::sort(*us);
        std::printf("%10.1f %8.1f %8.1f", (*us)[us->size() / 2], (*us)[us->size() * 999 / 1000],
                    us->back());
    }
    std::printf("\n");
}

struct saved {
    double seconds = 0;
    std::uint64_t bytes = 0;
};
saved save(auto const& frozen) {
    saved s;
    auto const begin = passed_us();
    quorate::writer out{{&s.bytes,
                         [](void* sum, quorate::bytes_view piece) {
                             *static_cast<std::uint64_t*>(sum) += piece.size();
                         }},
                        piece_bytes};
    frozen.save(out);
    out.flush();
    s.seconds = (passed_us() - begin) / 1e6;
    return s;
}

void measure(std::size_t value_bytes) {
    auto const keys = state_bytes / value_bytes;
    kv::store store;
    for (std::size_t i = 0; i < keys; ++i)
        store.apply(kv::set_value{std::to_string(i), std::string(value_bytes, 'v')});
    std::printf("%zu values of %zu bytes\n", keys, value_bytes);

    auto const end = steady::now() + std::chrono::seconds{3};
    print("without a save", write(store, keys, value_bytes, [&] { return steady::now() < end; }));

    saved result;
    std::atomic<bool> done = false;
    auto const begin = passed_us();
    auto frozen = store.freeze();
    auto const freeze_us = passed_us() - begin;
    std::thread saver{[&, still = std::move(frozen)]() mutable {
        result = save(still);
        still = {};
        done = true;
    }};
    print("during the save", write(store, keys, value_bytes, [&] { return !done; }));
    saver.join();
    std::printf("  freeze took %.1f us, save %.1f s for %.2f GiB\n", freeze_us, result.seconds,
                static_cast<double>(result.bytes) / static_cast<double>(1U << 30U));
}

}  // namespace

int main() {
    std::printf(
        "microseconds of a command: median, 99.9th percentile, longest; as passed, and of "
        "the processor\n");
    measure(1024);
    measure(100);
}
