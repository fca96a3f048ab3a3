// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The checksum as Visual C++ compiles it. Other headers come first, while the compiler still has
// its own name.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/shared_bytes.hpp>
#include <vector>

#ifdef AS_VISUAL_CPP
#include <intrin.h>
#undef __GNUC__
#undef __clang__
#undef __x86_64__
#define _MSC_VER 1940
#define _M_X64 100
#endif
#include <quorate/codecs/crc32c.hpp>

int main() {
    using namespace quorate::codecs;
    if (crc_three_from() == 0) return 1;
    std::vector<std::byte> bytes;
    for (std::size_t size = 0; size < 2000; ++size) {
        if (crc32c(0, bytes) != ~crc32c_portable(~0U, bytes)) return 1;
        bytes.push_back(static_cast<std::byte>(size * 37));
    }
    return 0;
}
