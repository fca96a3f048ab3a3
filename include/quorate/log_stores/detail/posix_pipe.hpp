// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_POSIX_PIPE_HPP
#define QUORATE_LOG_STORES_DETAIL_POSIX_PIPE_HPP

#include <sys/stat.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/posix_calls.hpp>
#include <quorate/shared_bytes.hpp>
#include <span>
#include <string>
#include <system_error>
#include <utility>

namespace quorate::inline v1::log_stores {

/// A descriptor that somebody else has opened and closes, and that need not be able to seek: a
/// pipe, a socket, the standard input. Every call blocks.
class posix_pipe {
public:
    /// `name` is for the texts of failures.
    posix_pipe(int descriptor, std::string name)
        : descriptor_{descriptor}, name_{std::move(name)} {}

    std::string const& name() const { return name_; }

    /// Reads into.size() bytes, or fewer if no more come; `got` says how many.
    failure read(std::span<std::byte> into, std::size_t& got) {
        got = 0;
        while (got < into.size()) {
            auto const n = ::read(descriptor_, into.data() + got,
                                  std::min(into.size() - got, posix::call_bytes_max));
            if (n < 0 && errno == EINTR) continue;
            if (n < 0) return refused("read", errno);
            if (n == 0) break;
            got += static_cast<std::size_t>(n);
        }
        return {};
    }
    /// Writes all of these bytes. A process that does not ignore SIGPIPE ends if the reader did.
    failure write(bytes_view bytes) {
        while (!bytes.empty()) {
            auto const n =
                ::write(descriptor_, bytes.data(), std::min(bytes.size(), posix::call_bytes_max));
            if (n < 0 && errno == EINTR) continue;
            if (n < 0 && errno == EPIPE)
                return {errc::store_io, name_ + ": the reader closed the pipe too early"};
            if (n < 0) return refused("write", errno);
            bytes = bytes.subspan(static_cast<std::size_t>(n));
        }
        return {};
    }
    /// Makes the bytes durable if they are in a file. A pipe has nothing to sync.
    failure sync() {
        if (posix::sync_all(descriptor_) == 0) return {};
        int const error = errno;
        // For a file, EROFS means that the file system has given up after an error of the disk.
        struct ::stat s {};
        bool const is_file = ::fstat(descriptor_, &s) != 0 || S_ISREG(s.st_mode);
        if (!is_file && (error == EINVAL || error == ENOTSUP || error == EROFS)) return {};
        return refused("sync", error);
    }

private:
    failure refused(char const* what, int error) const {
        auto const full = error == ENOSPC || error == EDQUOT;
        return {full ? errc::store_full : errc::store_io,
                codecs::concat(
                    {name_, ": cannot ", what, ": ", std::generic_category().message(error)})};
    }

    int descriptor_;
    std::string name_;
};

}  // namespace quorate::inline v1::log_stores

#endif
