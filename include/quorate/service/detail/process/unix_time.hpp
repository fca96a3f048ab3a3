// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_UNIX_TIME_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_UNIX_TIME_HPP

#include <chrono>
#include <cstdint>

namespace quorate::inline v1::service {

inline std::int64_t unix_milliseconds() {
    using namespace std::chrono;
    return duration_cast<milliseconds>(system_clock::now().time_since_epoch()).count();
}
inline std::int64_t unix_seconds() { return unix_milliseconds() / 1000; }

}  // namespace quorate::inline v1::service

#endif
