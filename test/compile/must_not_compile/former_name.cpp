// error: is deprecated: use bootstrapped
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/node/start.hpp>

// It compiles, and the compiler says what to write now. Here the warning is an error.
#pragma GCC diagnostic push
#pragma GCC diagnostic error "-Wdeprecated-declarations"
constexpr auto kind = quorate::start_kind::founded;
#pragma GCC diagnostic pop
