// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_BENCH_FLOOR_HPP
#define QUORATE_TEST_BENCH_FLOOR_HPP

#include <unistd.h>
#include <array>
#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>
#include <chrono>
#include <cstddef>
#include <future>
#include <quorate/log_stores/detail/linux_uring.hpp>
#include <string>
#include <thread>
#include <vector>
#include "skeleton.hpp"

/// What one disk operation, one message and one other thread cost on this machine, one at a time.
namespace quorate_bench::floor {

template <class F>
point repeat(std::chrono::milliseconds how_long, F f) {
    std::vector<double> latencies;
    auto const begin = steady::now();
    for (auto now = begin; now - begin < how_long;) {
        f();
        auto const after = steady::now();
        latencies.push_back(microseconds(after - now));
        now = after;
    }
    return summary(1, latencies, microseconds(steady::now() - begin) / 1e6);
}

/// An append and an fdatasync, to a file that was written before.
inline point sync(std::string const& directory, std::size_t bytes,
                  std::chrono::milliseconds how_long) {
    skeleton::file log{directory};
    std::string const record(bytes, 'x');
    return repeat(how_long, [&] { log.append(record.data(), record.size()); });
}

/// The same bytes as a direct write of one page, for which this thread waits. Nothing if the file
/// system refuses.
inline std::vector<point> direct_write(std::string const& directory, std::size_t bytes,
                                       std::chrono::milliseconds how_long) {
    skeleton::file const log{directory};
    quorate::log_stores::posix::uring_queue queue;
    alignas(4096) static std::array<std::byte, 4096> page{};
    std::uint64_t at = 0;
    auto const write = [&] {
        at = (at + bytes) % (16U << 20U);
        return queue.submit(log.descriptor(), at - at % page.size(), page, -1) &&
               queue.collect() == std::ssize(page);
    };
    if (!queue.open() || ::fcntl(log.descriptor(), F_SETFL, O_DIRECT) != 0 ||
        ::posix_fadvise(log.descriptor(), 0, 0, POSIX_FADV_DONTNEED) != 0 || !write())
        return {};
    bool all_taken = true;
    auto const measured = repeat(how_long, [&] { all_taken = write() && all_taken; });
    return all_taken ? std::vector{measured} : std::vector<point>{};
}

/// There and back between two threads that block in recv.
inline point round_trip(std::size_t bytes, std::chrono::milliseconds how_long) {
    auto const [here, there] = skeleton::connect();
    auto const receive = [bytes](int socket, std::vector<char>& to) {
        to.resize(bytes);
        return ::recv(socket, to.data(), bytes, MSG_WAITALL) == static_cast<::ssize_t>(bytes);
    };
    std::thread echo{[&receive, socket = there] {
        std::vector<char> record;
        while (receive(socket, record) && skeleton::send_all(socket, record.data(), record.size()))
            continue;
    }};
    std::vector<char> record(bytes, 'x');
    auto const measured = repeat(how_long, [&, socket = here] {
        check(skeleton::send_all(socket, record.data(), bytes) && receive(socket, record),
              "the connection broke");
    });
    ::shutdown(here, SHUT_RDWR);
    echo.join();
    return measured;
}

/// A function is handed to another thread, and this one waits until it has run.
inline point hand_over(std::chrono::milliseconds how_long) {
    boost::asio::thread_pool other{1};
    return repeat(how_long, [&] {
        std::promise<void> ran;
        boost::asio::post(other, [&] { ran.set_value(); });
        ran.get_future().wait();
    });
}

}  // namespace quorate_bench::floor

#endif
