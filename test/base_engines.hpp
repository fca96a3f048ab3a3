// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The part of the base that only clang gets (base.hpp). These headers have the sources of
// quorate::compiled and its siblings. Their include guards leave those libraries empty, so that the
// base has the only copy.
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
