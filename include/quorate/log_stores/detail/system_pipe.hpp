// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_SYSTEM_PIPE_HPP
#define QUORATE_LOG_STORES_DETAIL_SYSTEM_PIPE_HPP

#ifdef _WIN32
#include <quorate/log_stores/detail/windows_pipe.hpp>
#else
#include <quorate/log_stores/detail/posix_pipe.hpp>
#endif

namespace quorate::inline v1::log_stores {

/// What somebody else has opened, on the system that the program is compiled for.
#ifdef _WIN32
using system_pipe = windows_pipe;
#else
using system_pipe = posix_pipe;
#endif

}  // namespace quorate::inline v1::log_stores

#endif
