// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_WINDOWS_PIPE_HPP
#define QUORATE_LOG_STORES_DETAIL_WINDOWS_PIPE_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/detail/windows_error.hpp>
#include <quorate/shared_bytes.hpp>
#include <span>
#include <string>
#include <utility>

namespace quorate::inline v1::log_stores {

/// A handle that somebody else has opened and closes, and that need not be able to seek: a pipe, or
/// GetStdHandle(STD_INPUT_HANDLE). Every call blocks.
class windows_pipe {
public:
    /// `name` is for the texts of failures.
    windows_pipe(::HANDLE handle, std::string name) : handle_{handle}, name_{std::move(name)} {}

    std::string const& name() const { return name_; }

    /// Reads into.size() bytes, or fewer if no more come; `got` says how many.
    failure read(std::span<std::byte> into, std::size_t& got) {
        got = 0;
        while (got < into.size()) {
            ::DWORD n = 0;
            auto const size = static_cast<::DWORD>(std::min(into.size() - got, call_max));
            // A pipe whose writer has ended is broken. That is how it says that no more comes.
            if (!::ReadFile(handle_, into.data() + got, size, &n, nullptr) &&
                ::GetLastError() != ERROR_BROKEN_PIPE)
                return windows_error(name_, "read", ::GetLastError());
            if (n == 0) break;
            got += n;
        }
        return {};
    }
    /// Writes all of these bytes.
    failure write(bytes_view bytes) {
        while (!bytes.empty()) {
            ::DWORD n = 0;
            auto const size = static_cast<::DWORD>(std::min(bytes.size(), call_max));
            if (!::WriteFile(handle_, bytes.data(), size, &n, nullptr)) {
                auto const error = ::GetLastError();
                if (error == ERROR_NO_DATA || error == ERROR_BROKEN_PIPE)
                    return {errc::store_io, name_ + ": the reader closed the pipe too early"};
                return windows_error(name_, "write", error);
            }
            bytes = bytes.subspan(n);
        }
        return {};
    }
    /// Makes the bytes durable if they are in a file. A pipe has nothing to sync, and would wait
    /// here for its reader.
    failure sync() {
        if (::GetFileType(handle_) != FILE_TYPE_DISK || ::FlushFileBuffers(handle_)) return {};
        return windows_error(name_, "sync", ::GetLastError());
    }

private:
    static constexpr std::size_t call_max = 1U << 30U;

    ::HANDLE handle_;
    std::string name_;
};

}  // namespace quorate::inline v1::log_stores

#endif
