// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_TLS_ADVICE_HPP
#define QUORATE_TRANSPORTS_DETAIL_TLS_ADVICE_HPP

#include <string_view>

namespace quorate::inline v1::transports::tls_detail {

/// Ends the refusal of a renewed certificate that is valid, but has other names. `safe-to-stop`
/// recognizes such a refusal by this text, also from another release, so it must not change.
inline constexpr std::string_view restart_advice = ", or restart the server to change its names";

}  // namespace quorate::inline v1::transports::tls_detail

#endif
