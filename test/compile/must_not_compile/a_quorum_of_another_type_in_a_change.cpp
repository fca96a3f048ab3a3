// error: quorum: this value is not of the quorum system type that the policies name
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>

void change(quorate::wanted_membership<quorate::flexible>& wanted) {
    wanted.quorum = quorate::majority::of(wanted.members);
}
