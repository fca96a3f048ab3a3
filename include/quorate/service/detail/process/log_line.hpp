// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_LOG_LINE_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_LOG_LINE_HPP

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <quorate/service/detail/process/log_format.hpp>
#include <quorate/service/process/flag.hpp>
#include <string>
#include <string_view>
#include <utility>
#ifdef _WIN32
#include <io.h>
#else
#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>
#endif

namespace quorate::inline v1::service {

/// Whether the descriptor leads to systemd's journal. A process may inherit JOURNAL_STREAM although
/// its output was redirected, so the variable must name this very file.
inline bool is_journal_stream([[maybe_unused]] int descriptor) {
#ifdef _WIN32
    return false;
#else
    auto const* const named = std::getenv("JOURNAL_STREAM");
    struct ::stat file {};
    return named && ::fstat(descriptor, &file) == 0 &&
           named == std::to_string(file.st_dev) + ":" + std::to_string(file.st_ino);
#endif
}

/// Writes log lines to a descriptor that it does not own. Not thread-safe.
///
/// The reader of a log may have exited, may be stopped, or may have a full disk. The server does
/// not wait for it. The line that was not taken is kept, and so are up to 4 MiB of errors. Other
/// lines are dropped, and their number is logged later. Windows cannot poll a descriptor, so there
/// a full pipe blocks.
class log_stream {
public:
    log_stream(int descriptor, std::string const& program)
        : descriptor_{descriptor}, format_{program, false, is_journal_stream(descriptor)} {}

    void use_json(bool is_json) { format_.is_json = is_json; }
    void write(std::string_view text, events::severity level = events::severity::info) {
        flush();
        if (unwritten_.size() > (level == events::severity::error ? error_bytes_max : 0))
            ++dropped_;
        else append(text, level);
    }
    /// Writes as much of what was kept as the reader takes.
    void flush() {
        put();
        if (!unwritten_.empty() || dropped_ == 0) return;
        append(std::to_string(std::exchange(dropped_, 0)) +
                   " log lines were dropped because the log was not read or its disk was full: "
                   "check what collects this process's output",
               events::severity::warning);
    }

private:
    static constexpr std::size_t error_bytes_max = std::size_t{4} << 20U;
    /// A pipe that polls as writable accepts this much without blocking.
#ifdef __APPLE__
    static constexpr std::size_t piece_max = 512;
#else
    static constexpr std::size_t piece_max = 4096;
#endif

    void append(std::string_view text, events::severity level) {
        unwritten_ += format_.line(std::chrono::system_clock::now(), level, text);
        put();
    }
    /// Each write ends with its line, so that the lines of two streams in one pipe do not mix.
    void put() {
        std::string_view rest = unwritten_;
        while (!rest.empty()) {
            auto const piece = rest.substr(0, rest.find('\n') + 1).substr(0, piece_max);
#ifdef _WIN32
            auto const size =
                ::_write(descriptor_, piece.data(), static_cast<unsigned>(piece.size()));
#else
            ::pollfd ready{descriptor_, POLLOUT, 0};
            if (::poll(&ready, 1, 0) != 1) break;
            auto const size = ::write(descriptor_, piece.data(), piece.size());
#endif
            if (size <= 0) break;
            rest.remove_prefix(static_cast<std::size_t>(size));
        }
        unwritten_.erase(0, unwritten_.size() - rest.size());
    }

    int descriptor_;
    log_format format_;
    std::string unwritten_;
    std::uint64_t dropped_ = 0;
};

/// The log of a server process. Not thread-safe.
class server_log {
public:
    explicit server_log(std::string const& program) : out_{1, program}, errors_{2, program} {}

    void use_json(bool is_json) {
        out_.use_json(is_json);
        errors_.use_json(is_json);
    }
    /// Writes a line about normal operation to stdout.
    void info(std::string_view line) { out_.write(line); }
    /// Writes a line that an operator should read to stderr.
    void warn(std::string_view line) { write(line, events::severity::warning); }
    /// Writes to stderr why the server or a replica cannot run.
    void error(std::string_view line) { write(line, events::severity::error); }
    /// Writes a line of any severity to stderr.
    void write(std::string_view line, events::severity level) { errors_.write(line, level); }
    /// Retries the lines that the reader has not taken. Call it periodically.
    void flush() {
        out_.flush();
        errors_.flush();
    }

private:
    log_stream out_;
    log_stream errors_;
};

/// `--log-format`. `is_json` must outlive the flag.
inline flag log_format_flag(bool& is_json) {
    return {"--log-format", "FORMAT",
            "text, which is the default, or json for one JSON object per log line",
            [&is_json](std::string const& name, std::string const& value) {
                is_json = value == "json";
                return is_json || value == "text" ? "" : name + ": give text or json";
            }};
}

/// For a command that exits: writes the line to stderr, which may block. Returns the exit code 1.
inline int print_error(std::string const& program, std::string const& line) {
    std::fprintf(stderr, "%s: %s\n", program.c_str(), line.c_str());
    return 1;
}

}  // namespace quorate::inline v1::service

#endif
