// error: command begins with quorate::with_time
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/with_time.hpp>
#include <variant>

struct machine {
    using command = std::variant<quorate::with_time, int>;
    void apply(int);
};
quorate::adapted<machine> adapted;
