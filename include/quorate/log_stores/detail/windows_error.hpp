// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_WINDOWS_ERROR_HPP
#define QUORATE_LOG_STORES_DETAIL_WINDOWS_ERROR_HPP

// Otherwise windows.h would bring an old winsock.h, behind which Asio does not compile, and macros
// with the names of std::min and std::max. The program keeps its own choice.
#pragma push_macro("WIN32_LEAN_AND_MEAN")
#pragma push_macro("NOMINMAX")
#undef WIN32_LEAN_AND_MEAN
#undef NOMINMAX
#define WIN32_LEAN_AND_MEAN
#define NOMINMAX
#include <windows.h>
#pragma pop_macro("NOMINMAX")
#pragma pop_macro("WIN32_LEAN_AND_MEAN")
#include <boost/system/system_category.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <string>

namespace quorate::inline v1::log_stores {

/// Why Windows refused to do `what` with a file or pipe of that name.
inline failure windows_error(std::string const& name, char const* what, ::DWORD error) {
    bool const full = error == ERROR_DISK_FULL || error == ERROR_HANDLE_DISK_FULL ||
                      error == ERROR_DISK_QUOTA_EXCEEDED;
    auto const why = error == ERROR_NO_UNICODE_TRANSLATION
                         ? "the path must be UTF-8"
                         : boost::system::system_category().message(static_cast<int>(error));
    return {full ? errc::store_full : errc::store_io,
            codecs::concat({name, ": cannot ", what, ": ", why})};
}

}  // namespace quorate::inline v1::log_stores

#endif
