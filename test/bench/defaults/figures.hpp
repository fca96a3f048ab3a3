// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_DEFAULTS_FIGURES_HPP
#define QUORATE_TEST_BENCH_DEFAULTS_FIGURES_HPP

#include <algorithm>
#include <boost/asio/post.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <future>
#include <quorate/codec.hpp>
#include <quorate/entry_run.hpp>
#include <string>
#include <thread>
#include <utility>
#include <vector>
#include "../closed_loop.hpp"
#include "../measure.hpp"
#include "store.hpp"

/// The loads of the programs here. A `Target` is a node or a client.
namespace quorate_bench::defaults {

inline constexpr double rate_seconds = 0.75;
inline constexpr std::size_t small_write_bytes = 256;

/// Prints a line for defaults.py. Times are in seconds.
inline void print(std::string const& name, double value) {
    std::printf("%s %.9g\n", name.c_str(), value);
    static_cast<void>(std::fflush(stdout));
}

inline store::command text_of(std::size_t bytes) { return store::text{std::string(bytes, 'x')}; }

/// Keeps `width` writes in flight for as long as `has_next()`, which is called after each.
template <class Target>
void keep_writing(Target& target, std::uint32_t width, std::size_t bytes,
                  std::function<bool()> const& has_next) {
    auto const command = text_of(bytes);
    std::promise<void> end;
    auto const ended = end.get_future();
    auto running = width;
    std::function<void()> const write = [&] {
        target.async_propose(command, [&](boost::system::error_code error, auto const&) {
            if (error) check(false, error.message());
            if (has_next()) write();
            else if (--running == 0) std::promise{std::move(end)}.set_value();
        });
    };
    asio::post(target.get_executor(), [&] {
        for (std::uint32_t i = 0; i < width; ++i) write();
    });
    ended.wait();
}

template <class Target>
void print_write_rates(Target& target) {
    for (std::uint32_t const width : {1U, 64U}) {
        stopwatch watch{rate_seconds};
        keep_writing(target, width, small_write_bytes, [&] {
            auto sent = steady::now();
            return watch.next(sent);
        });
        print("rate_" + std::to_string(width), watch.result(width).per_second);
    }
}

/// Appends `count` commands of 100 bytes, and prints the size of their entries.
/// Precondition: there are at least 1,024.
template <class Target>
void fill_log(Target& target, std::uint32_t count) {
    constexpr std::uint32_t width = 1024;
    constexpr std::size_t bytes = 100;
    auto begun = width;
    keep_writing(target, width, bytes, [&] { return begun++ < count; });
    auto const encoded = quorate::encode_value(text_of(bytes)).size();
    print("bytes", static_cast<double>(count * (quorate::entry_header_size + encoded)));
}

/// Prints the two longest of the writes during `take_snapshot()` and the next quarter second.
inline void print_longest_writes(std::function<void()> const& write,
                                 std::function<void()> const& take_snapshot) {
    using std::chrono::milliseconds;
    write();
    auto done = std::async(std::launch::async, [&] {
        take_snapshot();
        std::this_thread::sleep_for(milliseconds{250});
    });
    std::vector<double> times;
    while (done.wait_for(milliseconds{1}) != std::future_status::ready || times.size() < 2)
        times.push_back(seconds(write));
    done.get();
    std::ranges::sort(times, std::greater{});
    print("pause", times[0]);
    print("other_write", times[1]);
}

}  // namespace quorate_bench::defaults

#endif
