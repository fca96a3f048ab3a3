// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_DETAIL_REFUSE_HPP
#define QUORATE_QUORUMS_DETAIL_REFUSE_HPP

#include <cstdio>
#include <cstdlib>

namespace quorate::inline v1::quorums {

/// What misuse at run time ends in: an exception, or the end of a program that is compiled without
/// exceptions.
template <class Exception>
[[noreturn]] void refuse(Exception const& reason) {
#ifdef __cpp_exceptions
    throw reason;
#else
    std::fprintf(stderr, "%s\n", reason.what());
    std::abort();
#endif
}

}  // namespace quorate::inline v1::quorums

#endif
