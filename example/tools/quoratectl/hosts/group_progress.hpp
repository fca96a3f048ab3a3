// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_GROUP_PROGRESS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_GROUP_PROGRESS_HPP

#include <unistd.h>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>
#include "../common/seen_server.hpp"

namespace quoratectl {

/// Shows on the standard error how many groups are done: in a line that is updated on a terminal,
/// and otherwise at the start and after each quarter. The lines contain no text of a server.
class group_progress {
public:
    /// `is_quiet`: prints nothing unless there is a terminal.
    group_progress(std::string_view participle, bool is_quiet)
        : verb_{participle}, is_quiet_{is_quiet} {}
    group_progress(group_progress const&) = delete;
    group_progress& operator=(group_progress const&) = delete;
    ~group_progress() {
        if (shown_at_ != steady::time_point{}) std::fputs("\r\033[K", stderr);
    }

    void show(std::uint64_t done, std::uint64_t all) {
        constexpr std::uint64_t worth_lines = 8;
        auto const line = verb_ + " " + std::to_string(done) + " of " + count_text(all);
        if (is_terminal_) {
            if (steady::now() < shown_at_ + std::chrono::milliseconds{100}) return;
            shown_at_ = steady::now();
            std::fprintf(stderr, "\r\033[K%s", line.c_str());
        } else if (!is_quiet_ && all >= worth_lines && done < all && done * 4 / all >= quarters_) {
            quarters_ = done * 4 / all + 1;
            std::fprintf(stderr, "quoratectl: %s\n", line.c_str());
        }
    }

private:
    std::string verb_;
    bool is_quiet_;
    bool is_terminal_ = ::isatty(STDERR_FILENO) == 1;
    steady::time_point shown_at_{};
    std::uint64_t quarters_ = 0;
};

}  // namespace quoratectl

#endif
