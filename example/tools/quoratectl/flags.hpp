// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_FLAGS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_FLAGS_HPP

#include <quorate/service/process/flags.hpp>
#include "common/arguments.hpp"

namespace quoratectl {

/// All flags of quoratectl. `o` must outlive the table.
inline service::flag_table flags_of(options& o) {
    auto t = shared_flags(o);
    t.group(connection_heading);
    t.add("--token-file", "FILE",
          "read the access token from FILE (default: the value of $QUORATE_TOKEN)", own_value(o));
    t.add("--trust-network", "",
          "without TLS, also send the token to addresses that are not in --at", own_switch(o));
    t.group(options_heading);
    t.add("--at-least", "POSITION",
          "let any server answer a query once it has reached this position", own_value(o));
    t.add("--within", "TIME",
          "let the answer to a query be this old; a bare number is milliseconds", own_value(o));
    t.add("--watch", "", "also print each new answer to a query", own_switch(o));
    t.add("--group", "ID", "send a command for nodes to this group of the hosts", own_value(o));
    t.add("--parallel", "N",
          "change N groups at a time, unless a catalog does the work (default: 32)",
          service::bounded_into(o.parallel, 1, 256));
    t.add_version(o.version);
    return t;
}

}  // namespace quoratectl

#endif
