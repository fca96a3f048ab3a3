// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// What crc32c.hpp needs of the <intrin.h> of Visual C++.
#include <cpuid.h>
#include <nmmintrin.h>
#include <wmmintrin.h>

#undef __cpuid
#define __cpuid(r, leaf) __cpuid_count(leaf, 0, (r)[0], (r)[1], (r)[2], (r)[3])
