// error: apply for batches gets no context
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/with_time.hpp>
#include <span>
#include <variant>

struct machine {
    using command = std::variant<int, quorate::with_time>;
    using result = void;
    void apply(command const&, quorate::context const&);
    void apply(std::span<command>);
};
quorate::adapted<machine> adapted;
