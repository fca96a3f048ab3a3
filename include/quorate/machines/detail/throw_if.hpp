// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_THROW_IF_HPP
#define QUORATE_MACHINES_DETAIL_THROW_IF_HPP

#include <boost/throw_exception.hpp>
#include <quorate/failure.hpp>
#include <stdexcept>

namespace quorate::inline v1::machines {

/// Reports a failure in the way that a state machine does.
inline void throw_if(failure const& bad) {
    if (bad) boost::throw_exception(std::runtime_error{bad.text});
}

}  // namespace quorate::inline v1::machines

#endif
