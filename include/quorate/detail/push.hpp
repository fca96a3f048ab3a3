// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Hides the macros of other libraries that have the same names as something in quorate, until
// pop.hpp restores them: `min` of windows.h, `slots` of Qt, `check` of Apple. A public header has
// its code and its includes between the two, so the pairs nest, and neither file has an include
// guard. test/tools/macros.py writes the list.

// With this macro, Asio would let windows.h define `min` and `max` after they were hidden.
#if defined(_WIN32) && defined(BOOST_ASIO_NO_NOMINMAX)
#include <winsock2.h>
#endif

#pragma push_macro("I")
#undef I
#pragma push_macro("Status")
#undef Status
#pragma push_macro("check")
#undef check
#pragma push_macro("emit")
#undef emit
#pragma push_macro("max")
#undef max
#pragma push_macro("min")
#undef min
#pragma push_macro("require")
#undef require
#pragma push_macro("slots")
#undef slots
#pragma push_macro("verify")
#undef verify

// Visual C++ ignores attributes that it does not know, with a warning.
#if defined(_MSC_VER) && defined(__clang__)
#pragma clang diagnostic push
#pragma clang diagnostic ignored "-Wunknown-attributes"
#elif defined(_MSC_VER)
#pragma warning(push)
#pragma warning(disable : 5030)
#endif
