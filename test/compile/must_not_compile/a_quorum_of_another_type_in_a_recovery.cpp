// error: quorum: this value is not of the quorum system type that the policies name
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <quorate/node/lost_quorum.hpp>

void recover() {
    quorate::recover_from_lost_quorum<quorate::default_policies>({}, {1}, quorate::flexible{},
                                                                 {1, 2});
}
