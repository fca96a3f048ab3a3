// error: state_machine: the type must not be const
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <support/counter.hpp>

static_assert(quorate::check_state_machine<quorate_test::counter const>());
