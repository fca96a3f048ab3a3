// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The precompiled header of the examples and tests (programs.cmake). It hides missing includes, so
// a long part compiles every program with g++, whose base has none of quorate's headers.
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <random>

// A file of its own: g++ refuses a precompiled header that names a macro which a target defines.
#ifdef QUORATE_BASE_HAS_CODE
#include "base_engines.hpp"
#endif
