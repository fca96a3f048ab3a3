// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_COMMANDS_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_COMMANDS_HPP

#include <string_view>
#include "arguments.hpp"
#include "ending.hpp"
#include "link.hpp"

namespace quoratectl {

inline constexpr std::string_view advise_words =
    "ADVISE [ZONE name id,id,...]... [CLIENTS id,id,...] [SURVIVE n NODES|ZONES]... "
    "[WITNESS id,id,...]";

/// Runs one of the commands that both tools have. Precondition: `o.words` is not empty.
ending run_command(options const& o, server_link const& link);

}  // namespace quoratectl

#endif
