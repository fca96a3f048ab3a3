// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_RIGHT_HPP
#define QUORATE_RIGHT_HPP

#include <quorate/service/detail/port/right.hpp>

namespace quorate::inline v1 {

/// What a client of a service may do: `read`, `write` or `admin`; no client has `program`. A state
/// machine can reserve commands by `static quorate::right needs(command const&)`, or by such an
/// overload for each alternative; the default is `write` (doc/serve.md).
using right = service::right;

}  // namespace quorate::inline v1

#endif
