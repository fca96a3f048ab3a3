// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_NOTES_REPLICATION_HPP
#define QUORATE_EXAMPLE_NOTES_REPLICATION_HPP

#include <settings.pb.h>
#include <string>
#include "store.hpp"

namespace notes {

/// Starts a node on the store, and calls `serve`. The process exits with 1 if the node fails.
void serve_replicated(std::string const& port, store& data, Settings const& settings);

}  // namespace notes

#endif
