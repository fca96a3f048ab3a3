// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_SERVICE_LAYER_HPP
#define QUORATE_EXAMPLE_KV_SERVICE_LAYER_HPP

#include <quorate/node/detail/text/words.hpp>

namespace kv {

// What is not specific to a key-value server is in include/quorate/service/.
using namespace quorate::service;

}  // namespace kv

#endif
