// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_CALLBACK_HPP
#define QUORATE_SERVICE_DETAIL_PORT_CALLBACK_HPP

#include <functional>

namespace quorate::inline v1::service {

template <class... Arguments>
using callback = std::function<void(Arguments...)>;

}  // namespace quorate::inline v1::service

#endif
