// error: quorate::with_time more than once
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/with_time.hpp>
#include <variant>

struct machine {
    using command = std::variant<int, quorate::with_time, quorate::with_time>;
    void apply(int);
};
quorate::adapted<machine> adapted;
