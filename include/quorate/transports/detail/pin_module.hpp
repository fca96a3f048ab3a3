// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_PIN_MODULE_HPP
#define QUORATE_TRANSPORTS_DETAIL_PIN_MODULE_HPP

#include <memory>

namespace quorate::inline v1::transports {

/// Keeps the shared library that has this code loaded until the calling thread ends. A detached
/// thread would otherwise return into unmapped code after `dlclose`.
///
/// The C library does that for the destructor of a `thread_local`. Unlike `dlopen`, this needs no
/// further library, and works in a static program. MinGW destroys such objects unreliably.
inline void pin_module() {
#ifndef _WIN32
    [[maybe_unused]] thread_local auto const pin = std::make_unique<char>();
#endif
}

}  // namespace quorate::inline v1::transports

#endif
