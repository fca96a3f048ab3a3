// error: a durable machine with quorate::with_time must store the time
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/with_time.hpp>
#include <variant>

struct machine {
    using command = std::variant<int, quorate::with_time>;
    void apply(int);
    void use_time(quorate::cluster_time);
    void commit(quorate::machine_position const&);
    quorate::machine_position position() const;
    machine fresh() const;
};
quorate::adapted<machine> adapted;
