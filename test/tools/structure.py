# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The order of the library's folders, and the exceptions to its bans.

Paths are below include/quorate/ and separated by blanks. Each must match a header."""
import enum
import functools
import sys

from repository import direct_includes, headers_matching

TABLE = "test/tools/structure.py"

# A header may include those of its own line and of the lines above. A file that is named itself
# belongs to that line, whatever its folder. Any other header of the root counts as the last line
# that it includes.
LAYERS = [
    "detail/",
    "codecs/",
    "quorums/",
    "membership/",
    "analysis/ membership/survival.hpp",
    "core/",
    "clocks/ log_stores/ snapshot_stores/ transports/",
    "raw/ raw_node.hpp",
    "machines/",
    "driver/ node/ observers/ piloting/",
    "backups/",
    "hosting/ backups/*group*.hpp backups/*host*.hpp backups/take_all.hpp "
    "observers/host_metrics.hpp transports/shared.hpp",
    "cataloging/ observers/catalog_metrics.hpp",
    "service/",
    "testing/",
    "sim/",
]

# Headers in which each stated precondition is asserted.
ASSERTING = "cataloging/ core/ detail/ring.hpp driver/ piloting/ raw/"


class Ban(enum.Enum):
    """What no header may use, unless EXCEPTIONS allows it. See tidy.py, layers.py and macros.py."""
    VIRTUAL = "virtual functions"
    TYPE_ERASURE = "type erasure"
    TIMERS = "real timers"
    REAL_TIME = "real time"
    THREADS = "threads"
    SLEEP = "sleeping"
    ENTROPY = "real entropy"
    UNORDERED = "unordered containers"
    MACROS = "lasting macros"
    SYSTEM = "system calls"
    WINDOWS = "macros of windows.h"
    OPENSSL = "OpenSSL"
    ROCKSDB = "RocksDB"


EXCEPTIONS = {
    Ban.VIRTUAL: "error_category.hpp",
    Ban.TYPE_ERASURE: "autopilot.hpp catalog*.hpp cataloging/ client*.hpp host*.hpp hosting/ "
                      "node/detail/context_thread.hpp piloting/ server.hpp service/ with_tls.hpp",
    Ban.TIMERS: "node/detail/leader_supervisor.hpp service/",
    Ban.REAL_TIME: "clocks/ driver/detail/recovery/lone_start.hpp machines/sessions.hpp observers/ "
                   "service/ testing/transport_suite.hpp transports/",
    Ban.THREADS: "driver/detail/snapshots/snapshot_threads.hpp node/detail/context_thread.hpp "
                 "service/detail/offline/ service/detail/process/ "
                 "transports/detail/name_lookup.hpp",
    Ban.SLEEP: "testing/clock_suite.hpp",
    Ban.ENTROPY: "entropy.hpp",
    Ban.UNORDERED: "testing/detail/linearizability.hpp",
    Ban.MACROS: "detail/optional_members.hpp version.hpp",
    Ban.SYSTEM: "driver/detail/disk/sync_signal.hpp log_stores/detail/ log_stores/posix_files.hpp "
                "service/ testing/detail/file_size_limit.hpp transports/",
    Ban.WINDOWS: "log_stores/detail/windows_*",
    Ban.OPENSSL: "transports/**/tls*",
    Ban.ROCKSDB: "log_stores/rocksdb.hpp",
}


@functools.cache
def exempt_from(ban: Ban) -> set[str]:
    return set(headers_matching(EXCEPTIONS[ban]))


@functools.cache
def asserting_headers() -> set[str]:
    return set(headers_matching(ASSERTING))


@functools.cache
def listed_layers() -> dict[str, int]:
    """The index in LAYERS of each header that it lists."""
    paths = [(path, index) for index, line in enumerate(LAYERS) for path in line.split()]
    paths.sort(key=lambda entry: not entry[0].endswith("/"))  # files replace their folders
    return {header: index for path, index in paths for header in headers_matching(path)}


@functools.cache
def layer_of(header: str) -> int:
    if header in listed_layers():
        return listed_layers()[header]
    if header.count("/") > 1:
        sys.exit(f"{TABLE}: add the folder of {header} to LAYERS")
    return max(map(layer_of, direct_includes(header)), default=0)
