// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_NODE_TRACE_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_NODE_TRACE_HPP

#include <fcntl.h>
#include <cerrno>
#include <cstdint>
#include <quorate/observer.hpp>
#include <quorate/observers/trace.hpp>
#include <quorate/service/detail/process/unix_time.hpp>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>
#ifdef _WIN32
#include <io.h>
#include <sys/stat.h>
#include <quorate/detail/utf8_path.hpp>
#else
#include <unistd.h>
#endif

namespace quorate::inline v1::service {

/// The file of `--trace`. Copies share its descriptor, which stays open until the process ends.
class trace_file {
public:
    trace_file() = default;
    /// Opens the file for appending, unless the path is empty. Throws std::runtime_error.
    explicit trace_file(std::string const& path) {
        if (path.empty()) return;
#ifdef _WIN32
        fd_ = ::_wopen(codecs::to_path(path).c_str(),
                       _O_CREAT | _O_APPEND | _O_WRONLY | _O_BINARY | _O_NOINHERIT,
                       _S_IREAD | _S_IWRITE);
#else
        // A pipe without a reader must not stop the node.
        constexpr int flags = O_CREAT | O_APPEND | O_CLOEXEC | O_NONBLOCK;
        fd_ = ::open(path.c_str(), flags | O_WRONLY, 0600);
        if (fd_ < 0 && errno == ENXIO) fd_ = ::open(path.c_str(), flags | O_RDWR);
#endif
        if (fd_ >= 0) return;
        auto const why = std::generic_category().message(errno);
        throw std::runtime_error{"--trace " + path + ": " + why +
                                 "; name a file that the server can write"};
    }
    explicit operator bool() const { return fd_ >= 0; }
    /// Writes the line in one call, so that a reader sees no partial line. If the disk is full, the
    /// line is dropped.
    void operator()(std::string_view line) const {
#ifdef _WIN32
        ::_write(fd_, line.data(), static_cast<unsigned>(line.size()));
#else
        [[maybe_unused]] auto const written = ::write(fd_, line.data(), line.size());
#endif
    }
    static std::int64_t unix_ms() { return unix_milliseconds(); }

private:
    int fd_ = -1;
};

/// Writes the node's events as lines of JSON, except those of each batch, which would fill the disk
/// and which the metrics count.
struct node_trace : observers::trace<trace_file> {
    using trace::on;
    using trace::trace;
    void on(events::applied const&) = delete;
    void on(events::disk_used const&) = delete;
};

}  // namespace quorate::inline v1::service

#endif
