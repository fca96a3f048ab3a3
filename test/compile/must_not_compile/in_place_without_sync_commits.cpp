// error: a durable machine that loads in place needs
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/state_machine.hpp>

struct machine {
    using command = int;
    static constexpr bool loads_in_place = true;
    void apply(int);
    void save(quorate::writer&) const;
    void load(quorate::reader&);
    void commit(quorate::machine_position const&);
    quorate::machine_position position() const;
};
static_assert(quorate::check_state_machine<machine>());
