// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_SIZE_TEXT_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_SIZE_TEXT_HPP

#include <cstdint>
#include <quorate/detail/divide_up.hpp>
#include <string>

namespace quorate::inline v1::service {

/// Rounds up to whole KiB, or to whole MiB, GiB or TiB from ten of them.
inline std::string size_text(std::uint64_t bytes) {
    auto count = codecs::divide_up(bytes, 1024);
    for (auto const* const unit : {" KiB", " MiB", " GiB"}) {
        if (count < 10240) return std::to_string(count) + unit;
        count = codecs::divide_up(count, 1024);
    }
    return std::to_string(count) + " TiB";
}

}  // namespace quorate::inline v1::service

#endif
