// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A replicated SQLite database, served over HTTP (README.md).
#include <sqlite3.h>
#include <algorithm>
#include <cstdlib>
#include <quorate/serve.hpp>
#include <string>
#include "database.hpp"

int main(int argc, char** argv) {
    // SQL's modifiers 'localtime' and 'utc' must mean the same on every node.
    ::setenv("TZ", "UTC0", 1);  // NOLINT(concurrency-mt-unsafe): there is no other thread yet
    // NOLINTNEXTLINE(concurrency-mt-unsafe): there is no other thread yet
    bool const has_tmpdir = std::getenv("SQLITE_TMPDIR") != nullptr;
    std::string directory;
    return quorate::serve<sql::database>(
        argc, argv,
        [&](quorate::service::process_options const& flags) {
            directory = flags.directory + "/sqlite";
            // Large statements need temporary files, and no other place may be writable.
            if (!has_tmpdir) sqlite3_temp_directory = directory.data();
            return sql::database{directory};
        },
        {.summary = "a replicated SQLite database",
         .configure = [](auto& node, quorate::server_options& port) {
             // SQL runs on the threads for the disk, so a slow statement delays no heartbeat.
             node.machine = node.disk;
             // A NULL parameter has one byte in a command, and about 48 in memory.
             port.limits.command_bytes_max =
                 std::min(port.limits.command_bytes_max, port.limits.body_bytes_max);
         }});
}
