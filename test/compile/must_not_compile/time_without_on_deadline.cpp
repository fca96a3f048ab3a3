// error: next_deadline needs a public void on_deadline
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/with_time.hpp>
#include <variant>

struct machine {
    using command = std::variant<int, quorate::with_time>;
    void apply(int);
    quorate::cluster_time next_deadline() const;
};
quorate::adapted<machine> adapted;
