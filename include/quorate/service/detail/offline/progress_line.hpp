// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_OFFLINE_PROGRESS_LINE_HPP
#define QUORATE_SERVICE_DETAIL_OFFLINE_PROGRESS_LINE_HPP

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <cstdio>
#include <mutex>
#include <quorate/work_progress.hpp>
#include <system_error>
#include <thread>
#ifdef _WIN32
#include <io.h>
#else
#include <unistd.h>
#endif

namespace quorate::inline v1::service {

/// While it exists, shows the progress of some work on stderr twice a second, if that is a
/// terminal. It has its own thread. The `work_progress` must outlive it.
class progress_line {
public:
    explicit progress_line(work_progress const& p) {
        if (!is_terminal()) return;
        try {
            thread_ = std::thread{[this, &p] { run(p); }};
        } catch (std::system_error const&) {
            // The work continues without the line.
        }
    }
    progress_line(progress_line const&) = delete;
    progress_line& operator=(progress_line const&) = delete;
    ~progress_line() {
        if (!thread_.joinable()) return;
        {
            std::lock_guard const lock{guard_};
            is_over_ = true;
        }
        end_.notify_one();
        thread_.join();
    }

private:
    static bool is_terminal() {
#ifdef _WIN32
        return ::_isatty(2) != 0;
#else
        return ::isatty(STDERR_FILENO) != 0;
#endif
    }
    void run(work_progress const& p) {
        std::unique_lock lock{guard_};
        bool shown = false;
        while (!end_.wait_for(lock, std::chrono::milliseconds{500}, [&] { return is_over_; })) {
            std::uint64_t const of = p.of;
            std::uint64_t const done = p.bytes;
            std::fprintf(stderr, "\r\033[K%llu MiB", in_mib(done));
            if (of != 0) std::fprintf(stderr, " of %llu", in_mib(of));
            shown = true;
        }
        if (shown) std::fputs("\r\033[K", stderr);
    }
    static unsigned long long in_mib(std::uint64_t bytes) { return bytes >> 20U; }

    std::thread thread_;
    std::mutex guard_;
    std::condition_variable end_;
    bool is_over_ = false;
};

}  // namespace quorate::inline v1::service

#endif
