// error: needs must be `static quorate::right needs
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#define QUORATE_SEPARATE_SERVICE
#include <quorate/service/detail/machine/table_of.hpp>

struct shelf {
    using command = int;
    quorate::service::right needs(command const&) const;
};
auto const needed = quorate::service::right_for<shelf>(1);
