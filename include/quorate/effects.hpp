// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EFFECTS_HPP
#define QUORATE_EFFECTS_HPP

#include <quorate/core/effects.hpp>

namespace quorate::inline v1 {
#define QUORATE_FORMER [[deprecated("use the same name in core::, from quorate/core/effects.hpp")]]
using change_end QUORATE_FORMER = core::change_end;
using contradiction QUORATE_FORMER = core::contradiction;
using effects QUORATE_FORMER = core::effects;
using load_request QUORATE_FORMER = core::load_request;
using read_released QUORATE_FORMER = core::read_released;
using sequence QUORATE_FORMER = core::sequence;
using write QUORATE_FORMER = core::numbered_write;
#undef QUORATE_FORMER
namespace writes = core::writes;
}  // namespace quorate::inline v1

#endif
