// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_NOTES_SERVER_HPP
#define QUORATE_EXAMPLE_NOTES_SERVER_HPP

#include <notes.pb.h>
#include <functional>
#include <string>

namespace notes {

/// Runs on libuv's worker threads, and may block. An exception becomes the reply's error.
using handler = std::function<Reply(Request const&)>;

/// Serves clients at this port of 127.0.0.1 until the process ends. Throws if it cannot listen.
void serve(std::string const& port, handler handle);

}  // namespace notes

#endif
