// error: needs a quorate::node of its own
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/host.hpp>

struct machine {
    using command = int;
    static constexpr bool loads_in_place = true;
    void apply(int);
    void save(quorate::writer&) const;
    void load(quorate::reader&);
};
quorate::host<machine> make(quorate::host<machine>::executor_type const& e) { return {e, {}}; }
