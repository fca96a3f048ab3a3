// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_VERSION_HPP
#define QUORATE_VERSION_HPP

/// The version of these headers. QUORATE_VERSION is major * 10000 + minor * 100 + patch, so that
/// `#if QUORATE_VERSION >= 200` asks for 0.2.0 or newer.
#define QUORATE_VERSION 500
#define QUORATE_VERSION_STRING "0.5.0"

/// Everything of quorate is in the inline namespace v1, which user code does not name. Releases are
/// compatible in source, not in binary form: compile all parts of a program with the same one. The
/// linker does not notice if they differ.
namespace quorate::inline v1 {}

#endif
