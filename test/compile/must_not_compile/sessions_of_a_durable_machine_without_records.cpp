// error: sessions: a durable machine must store the sessions, too
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/machines/sessions.hpp>

struct database {
    using command = int;
    using result = int;
    result apply(command);
    void save(quorate::writer&) const;
    void load(quorate::reader&);
    void commit(quorate::machine_position const&);
    quorate::machine_position position() const;
    database fresh() const;
};
static_assert(sizeof(quorate::sessions<database>) != 0);
