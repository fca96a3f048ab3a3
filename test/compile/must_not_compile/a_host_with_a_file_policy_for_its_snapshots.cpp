// error: a host ignores the file policy of snapshot_store
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <quorate/hosting/detail/check_options.hpp>

struct cipher : quorate::log_stores::system_files {};
struct policies : quorate::default_policies {
    using snapshot_store = quorate::snapshot_stores::files<cipher>;
};
auto const refusal = quorate::hosting::check_options(quorate::host_options<policies>{});
