// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/driver/engine.hpp>
#include <quorate/service/detail/process/process_main.hpp>
#include "quorum.hpp"

template class quorate::driver::engine<kv::policies>;

template int quorate::service::process_main<kv::policies>(
    int, char**, process_options&, server_program const&,
    quorum_choice<kv::policies::quorum> const&);
