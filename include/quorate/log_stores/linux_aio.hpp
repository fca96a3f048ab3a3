// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_LINUX_AIO_HPP
#define QUORATE_LOG_STORES_LINUX_AIO_HPP

#include <quorate/log_stores/linux_uring.hpp>

#ifdef __linux__
namespace quorate::inline v1::log_stores::posix {
using aio_queue [[deprecated("use uring_queue from quorate/log_stores/linux_uring.hpp")]] =
    uring_queue;
}  // namespace quorate::inline v1::log_stores::posix
#endif

#endif
