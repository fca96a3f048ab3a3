// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CLIENT_SRC_HPP
#define QUORATE_CLIENT_SRC_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

/// The protocol and the connections of every `client`, with or without TLS, for a program that
/// compiles them once: it includes this header in one file, and defines QUORATE_SEPARATE_CLIENT in
/// all. The CMake target `quorate::client` does that (doc/client.md). It needs neither OpenSSL nor
/// Boost.JSON.
#include <quorate/service/detail/client/runner.hpp>

template class quorate::service::basic_client_engine<>;

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
