// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_DEFAULT_PARTS_HPP
#define QUORATE_NODE_DETAIL_DEFAULT_PARTS_HPP

#include <quorate/clocks/steady.hpp>
#include <quorate/entropy.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/snapshot_stores/files_or_memory.hpp>
#include <quorate/transports/tcp.hpp>

/// The parts that node/policies.hpp names. Where the engine is compiled elsewhere, that declares
/// them only.

#endif
