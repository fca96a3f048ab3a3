// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

#include "raw_clock.hpp"
#include <ctime>

quorate::instant raw_clock::now() const {
    timespec t{};
    clock_gettime(CLOCK_MONOTONIC_RAW, &t);
    return quorate::instant{std::chrono::seconds{t.tv_sec} + std::chrono::nanoseconds{t.tv_nsec}};
}
