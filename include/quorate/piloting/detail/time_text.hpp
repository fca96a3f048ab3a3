// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_PILOTING_DETAIL_TIME_TEXT_HPP
#define QUORATE_PILOTING_DETAIL_TIME_TEXT_HPP

#include <chrono>
#include <quorate/detail/concat.hpp>
#include <quorate/time.hpp>
#include <string>

namespace quorate::inline v1::piloting {

/// Such as "300 ms", "45 s" or "5 min", rounded down.
inline std::string time_text(duration d) {
    using namespace std::chrono_literals;
    if (d < 1s) return codecs::concat({d / 1ms, " ms"});
    if (d < 2min) return codecs::concat({d / 1s, " s"});
    return d < 2h ? codecs::concat({d / 1min, " min"}) : codecs::concat({d / 1h, " h"});
}

}  // namespace quorate::inline v1::piloting

#endif
