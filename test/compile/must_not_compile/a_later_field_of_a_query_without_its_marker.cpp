// error: has a since<N> field, but command has no marker
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/service/detail/machine/interface.hpp>
#include <variant>

struct machine {
    struct total {
        quorate::since<2, bool> rounded{};
    };
    using command = std::variant<int>;
    using query = total;
    void apply(int);
    int answer(total const&) const;
};
static_assert(quorate::service::check_interface<machine>());
