// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_SYSTEM_FILES_HPP
#define QUORATE_LOG_STORES_SYSTEM_FILES_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#ifdef _WIN32
#include <quorate/log_stores/detail/windows_files.hpp>
#else
#include <quorate/log_stores/posix_files.hpp>
#endif

namespace quorate::inline v1::log_stores {

/// The file policy of the system that the program is compiled for.
#ifdef _WIN32
using system_files = windows_files;
#else
using system_files = posix_files;
#endif

}  // namespace quorate::inline v1::log_stores

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
