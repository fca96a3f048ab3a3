// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The precompiled header of the examples and tests (programs.cmake). It hides missing includes, so
// CI also compiles every file without it.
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

// These headers have the sources of quorate::compiled and its siblings. Their include guards leave
// those libraries empty, so that the base has the only copy.
#ifdef QUORATE_BASE_HAS_CODE
#include <quorate.hpp>
#include <quorate/admin_server.hpp>
#include <quorate/client.hpp>
#include <quorate/client_src.hpp>
#include <quorate/clocks/manual.hpp>
#include <quorate/host.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/server.hpp>
#include <quorate/service/serve_src.hpp>
#include <quorate/service/src.hpp>
#include <quorate/src.hpp>
#include <quorate/transports/in_process.hpp>
// The macro asks for the whole host. It comes last, so that the other headers keep all definitions.
#define QUORATE_SEPARATE_HOST
#include <quorate/host_src.hpp>
#undef QUORATE_SEPARATE_HOST
#endif
