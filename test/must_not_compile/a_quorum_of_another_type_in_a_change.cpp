// error: quorum: this value has another type than the quorum system that is needed here
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>

void change(quorate::wanted_membership<quorate::flexible>& wanted) {
    wanted.quorum = quorate::majority::of(wanted.members);
}
