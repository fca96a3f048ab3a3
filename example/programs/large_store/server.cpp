// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// One host of a sharded store whose data may be far larger than memory (doc/existing_programs.md).
#include <quorate/serve_groups.hpp>
#include "rocks_table.hpp"

int main(int argc, char** argv) {
    using large_store::rocks_table;
    auto const create_groups = [](auto&, quorate::catalog_options& catalog, auto&) {
        catalog.first_groups = quorate::group_set::of({1, large_store::groups});
    };
    return quorate::serve_groups<rocks_table>(
        argc, argv,
        {.summary = "a sharded key-value store on RocksDB",
         .defaults = {"--max-live-bytes=128M", "--group-snapshot-log=512K", "--max-moves=4"},
         .configure = create_groups},
        [](quorate::replica_info const& replica) { return rocks_table{replica.directory}; });
}
