// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_PROCESS_LOG_LINE_HPP
#define QUORATE_SERVICE_PROCESS_LOG_LINE_HPP

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>
#ifdef _WIN32
#include <io.h>
#else
#include <poll.h>
#include <unistd.h>
#endif

namespace quorate::inline v1::service {

/// Writes lines with the program's name to a descriptor that it does not own. Not thread-safe.
///
/// The reader of a log may have exited, may be stopped, or may have a full disk. The server does
/// not wait for it: lines that cannot be written are dropped, and their number is logged before the
/// next one. Windows cannot poll a descriptor, so there a full pipe blocks.
class log_stream {
public:
    log_stream(int descriptor, std::string const& program)
        : descriptor_{descriptor}, prefix_{program + ": "} {}

    void write(std::string_view text) {
        if (missing_ != 0) {
            auto const gap = std::to_string(missing_);
            if (put(prefix_ + "the log lacks " + gap + " lines here, which nobody took\n"))
                missing_ = 0;
        }
        if (missing_ != 0 || !put(std::string{prefix_}.append(text) + "\n")) ++missing_;
    }

private:
    /// A pipe that polls as writable accepts this much without blocking.
#ifdef __APPLE__
    static constexpr std::size_t piece_max = 512;
#else
    static constexpr std::size_t piece_max = 4096;
#endif

    bool put(std::string_view line) const {
        while (!line.empty()) {
            auto const piece = line.substr(0, piece_max);
#ifdef _WIN32
            auto const size =
                ::_write(descriptor_, piece.data(), static_cast<unsigned>(piece.size()));
#else
            ::pollfd ready{descriptor_, POLLOUT, 0};
            if (::poll(&ready, 1, 0) != 1) return false;
            auto const size = ::write(descriptor_, piece.data(), piece.size());
#endif
            if (size <= 0) return false;
            line.remove_prefix(static_cast<std::size_t>(size));
        }
        return true;
    }

    int descriptor_;
    std::string prefix_;
    std::uint64_t missing_ = 0;
};

/// The log of a server process. Not thread-safe.
class server_log {
public:
    explicit server_log(std::string const& program) : out_{1, program}, errors_{2, program} {}

    /// Writes a line about normal operation to stdout.
    void info(std::string_view line) { out_.write(line); }
    /// Writes a line that an operator should read to stderr.
    void warn(std::string_view line) { errors_.write(line); }

private:
    log_stream out_;
    log_stream errors_;
};

/// For a command that exits: writes the line to stderr, which may block. Returns the exit code 1.
inline int print_error(std::string const& program, std::string const& line) {
    std::fprintf(stderr, "%s: %s\n", program.c_str(), line.c_str());
    return 1;
}

}  // namespace quorate::inline v1::service

#endif
