// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Compiles in no time, but only if the build enables C++20 and finds Boost and quorate's folders.
#include <boost/version.hpp>
#include <quorate/version.hpp>

static_assert(__cplusplus >= 202002L && BOOST_VERSION >= 108100);
#if !__has_include(<quorate.hpp>) || !__has_include(<quorate/quorums/majority.hpp>)
#error "some headers of quorate are missing"
#endif

int main() {}
