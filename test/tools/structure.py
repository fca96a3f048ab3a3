# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The table of the library's parts, which all checks and the vendoring tools read.

A part consists of layers. Each header belongs to one layer, and may include only that layer and the
layers that it needs. What a part or a bundle needs follows from its layers. After a change, run
`test/tools/parts.py --write` and `test/tools/reference_page.py --write`, which update the manual.

Lists are separated by blanks. Paths are below include/quorate/, and each must match a header. If
several match, a file takes precedence over a pattern, and a pattern over the deepest folder."""
import enum
import functools
import sys
from typing import NamedTuple

from repository import header_texts, headers_matching, matching

TABLE = "test/tools/structure.py"


class Ban(enum.Enum):
    """What no header may use, unless its part allows it. See tidy.py, layers.py and macros.py."""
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


class Layer(NamedTuple):
    paths: str
    needs: str = ""  # other layers, of this part or an earlier one; not transitive
    bundle: str = "node"  # a key of BUNDLES


class Part(NamedTuple):
    """The paths of the optional fields select only among the part's own headers."""
    summary: str
    supported: str  # its main supported headers; public_names.txt has all, with their names
    layers: dict[str, Layer]
    allows: dict[Ban, str] = {}
    namespaces: dict[str, str] = {}  # namespace -> the headers that use it instead of their folder
    asserts: str = ""  # headers in which each stated precondition is asserted


class Bundle(NamedTuple):
    """What users select with `parts.py --copy` and `amalgamate.py --only`."""
    contents: str
    macro: str = ""  # enables it in the single header
    also: str = ""  # bundles that its copy has, although its headers do not need them


# Lists of layers that many others need.
COMMON = "values codecs decisions entropy typed_codecs contracts"
MEMBERSHIP = "values codecs decisions quorums membership"
POLICIES = "log_stores snapshot_stores transports clocks observers"
CALLS = f"{COMMON} quorums membership status node_values calls"
NODE = f"{CALLS} driver_steps driver node"
HOST = (f"{NODE} {POLICIES} host_status host_metrics shared_log shared_snapshots shared_transport "
        "hosting")
CLIENT = f"{NODE} {POLICIES} machines threaded_node host_status host_metrics client"
SERVICE = f"{CLIENT} analysis piloting backups service"
CATALOG = "catalog_status catalog_metrics cataloging"

PARTS = {
    "common": Part(
        "values, codecs and contracts", "codec.hpp state_machine.hpp",
        {"values": Layer("certificate_status.hpp cluster_time.hpp context.hpp entry.hpp "
                         "entry_run.hpp errc.hpp failure.hpp fwd.hpp "
                         "known_types.hpp message.hpp detail/optional_members.hpp options.hpp "
                         "options_of.hpp peer_identity.hpp shared_bytes.hpp since.hpp space.hpp "
                         "system_entropy.hpp time.hpp types.hpp user.hpp version.hpp "
                         "work_progress.hpp macros/ codecs/crc32c.hpp detail/little_endian.hpp "
                         "detail/block_cache.hpp detail/splitmix64.hpp detail/on_demand.hpp "
                         "codecs/detail/added_fields.hpp detail/prefetch.hpp detail/ring.hpp", "",
                         "protocol"),
         "codecs": Layer("detail/concat.hpp codecs/detail/field_filter.hpp detail/match.hpp "
                         "detail/printable.hpp codecs/reader.hpp codecs/uuid_text.hpp "
                         "codecs/writer.hpp", "values", "protocol"),
         "typed_codecs": Layer("codecs/", COMMON),
         "entropy": Layer("entropy.hpp", "values", "protocol"),
         # The only contracts that the protocol knows.
         "decisions": Layer("detail/quorum_kind.hpp quorum_system.hpp term_policy.hpp", "values codecs",
                            "protocol"),
         "contracts": Layer("clock.hpp codec.hpp machines/detail/command_guards.hpp cow_map.hpp deadlines.hpp "
                            "log_store.hpp log_stores/files.hpp observer.hpp snapshot_store.hpp "
                            "log_stores/database.hpp log_stores/detail/database_calls.hpp "
                            "state_machine.hpp transport.hpp with_time.hpp timing/ "
                            "machines/adapted.hpp machines/detail/check_types.hpp machines/detail/markers.hpp "
                            "machines/result_types.hpp machines/detail/shared_state.hpp "
                            "machines/detail/signatures.hpp turn_done.hpp error_category.hpp "
                            "machines/detail/deferred_batches.hpp machines/detail/throw_if.hpp "
                            "machines/detail/returned_value.hpp "
                            "machines/detail/tagged_result.hpp machines/detail/user_fields.hpp", COMMON)},
        allows={Ban.VIRTUAL: "error_category.hpp", Ban.ENTROPY: "entropy.hpp",
                Ban.MACROS: "detail/optional_members.hpp version.hpp"},
        namespaces={"clocks": "time.hpp", "codecs": "codec.hpp entry.hpp entry_run.hpp",
                    "events": "observer.hpp", "levels": "known_types.hpp",
                    "log_stores": "log_store.hpp", "messages": "message.hpp",
                    "machines": "machines/detail/command_guards.hpp state_machine.hpp turn_done.hpp",
                    "optional_members": "detail/optional_members.hpp", "option_checks": "fwd.hpp",
                    "quorums": "detail/quorum_kind.hpp quorum_system.hpp",
                    "snapshot_stores": "options_of.hpp snapshot_store.hpp",
                    "timing": "cluster_time.hpp",
                    "transports": "transport.hpp"},
        asserts="core/"),
    "raft": Part(
        "the protocol, without I/O", "quorums/majority.hpp",
        {"quorums": Layer("quorums/", "values codecs decisions", "protocol"),
         "membership": Layer("membership/", MEMBERSHIP, "protocol"),
         "core": Layer("core/", MEMBERSHIP, "protocol"),
         # The pure parts of stores, transports and the driver, which a raw node also uses.
         "log_memory": Layer("log_stores/detail/log_outline.hpp log_stores/detail/memory_tail.hpp", "values",
                             "protocol"),
         "wire": Layer("transports/detail/wire.hpp transports/detail/frame_size.hpp", "values codecs",
                       "protocol"),
         "driver_steps": Layer("core/detail/contradiction_text.hpp core/detail/entry_batch.hpp "
                               "core/detail/rule_guard.hpp",
                               f"{MEMBERSHIP} core", "protocol"),
         "status": Layer("node/status.hpp node/autopilot_status.hpp node/detail/program_version.hpp",
                         "values codecs membership")},
        namespaces={"announcements": "node/detail/program_version.hpp"},
        asserts="core/ driver/"),
    "raw_node": Part(
        "Raft for any event loop", "raw_node.hpp",
        {"raw": Layer("raw_node.hpp raw/",
                      f"{MEMBERSHIP} entropy core log_memory wire driver_steps", "raw_node")},
        namespaces={"raw": "raw_node.hpp"}, asserts="raw/"),
    "policies": Part(
        "disks, networks and clocks", "log_stores/wal.hpp transports/tcp.hpp",
        {"log_stores": Layer("log_stores/", f"{COMMON} log_memory"),
         "snapshot_stores": Layer("snapshot_stores/", f"{COMMON} log_stores"),
         "transports": Layer("transports/", f"{COMMON} wire"),
         "clocks": Layer("clocks/", COMMON),
         "observers": Layer("observers/", f"{COMMON} status")},
        allows={Ban.REAL_TIME: "clocks/ observers/ transports/",
                Ban.THREADS: "transports/detail/name_lookup.hpp", Ban.SYSTEM: "log_stores/ transports/",
                Ban.WINDOWS: "log_stores/windows_*", Ban.OPENSSL: "transports/tls*",
                Ban.ROCKSDB: "log_stores/rocksdb.hpp"}),
    "node": Part(
        "one replica and its driver", "node.hpp threaded_node.hpp",
        {"machines": Layer("machines/", COMMON),
         "folders": Layer("snapshot_files.hpp machines/detail/folder_stamps.hpp "
                          "machines/detail/staged_folder.hpp",
                          f"{COMMON} log_stores snapshot_stores"),
         # What both a node's user and its driver name.
         "node_values": Layer("node/detail/announced_address.hpp node/blocking_executor.hpp "
                              "node/changes.hpp node/check_contracts.hpp node/check_policies.hpp "
                              "node/detail/default_parts.hpp node/detail/file_policies.hpp "
                              "node/lost_quorum_report.hpp node/office.hpp "
                              "node/options.hpp node/policies.hpp node/position.hpp "
                              "node/quorum_of.hpp node/detail/rule.hpp node/start.hpp node/until.hpp",
                              f"{MEMBERSHIP} {COMMON} core status {POLICIES}"),
         # Every file that uses a node compiles this, so it does not know the engine.
         "calls": Layer("driver/calls/ driver/machine/ driver/detail/members/rule_keeper.hpp "
                        "piloting/detail/rule_follower.hpp", CALLS),
         "driver": Layer("driver/", f"{CALLS} core driver_steps"),
         "node": Layer("admission.hpp node.hpp rule_policies.hpp rules_src.hpp src.hpp node/",
                       f"{NODE} core clocks machines"),
         "threaded_node": Layer("threaded_node.hpp node/detail/context_thread.hpp",
                                f"{NODE} transports"),
         "umbrella": Layer("quorate.hpp", f"{NODE} {POLICIES}")},
        allows={Ban.REAL_TIME: "driver/detail/recovery/lone_start.hpp machines/sessions.hpp",
                Ban.SYSTEM: "driver/detail/disk/sync_signal.hpp",
                Ban.THREADS: "service/ driver/detail/snapshots/snapshot_threads.hpp", Ban.TYPE_ERASURE: "service/"},
        namespaces={"announcements": "node/detail/announced_address.hpp", "machines": "snapshot_files.hpp",
                    "option_checks": "node/detail/file_policies.hpp node/options.hpp",
                    "rehearsals": "node/rehearsal.hpp",
                    "retries": "node/retry.hpp node/session.hpp",
                    "driver": "node/lost_quorum.hpp", "ruling": "node/rule*.hpp",
                    "until": "node/office.hpp node/until.hpp"},
        asserts="driver/"),
    "analysis": Part(
        "evaluates quorum systems", "analysis/analyze.hpp",
        {"analysis": Layer("analysis/ membership/survival.hpp", MEMBERSHIP, "analysis")}),
    "autopilot": Part(
        "manages a cluster's members", "autopilot.hpp",
        {"piloting": Layer("autopilot.hpp piloting/", f"{CALLS} node")},
        allows={Ban.TYPE_ERASURE: "autopilot.hpp piloting/"}, asserts="piloting/"),
    "backups": Part(
        "takes and restores backups", "backups/take.hpp backups/restore.hpp",
        {"backups": Layer("backups/", f"{NODE} core log_stores snapshot_stores machines",
                          "backups")}),
    "host": Part(
        "many groups in one process", "host.hpp",
        {"host_status": Layer("hosting/status.hpp hosting/detail/log_figures.hpp hosting/detail/diagnosis.hpp "
                              "hosting/preferred_leader.hpp hosting/group_set.hpp "
                              "hosting/detail/placement.hpp", "values codecs membership status",
                              "host_status"),
         "host_metrics": Layer("observers/host_metrics.hpp",
                               f"{COMMON} status observers host_status", "host_status"),
         "shared_log": Layer("hosting/detail/shared_log_store.hpp", COMMON, "host"),
         "shared_snapshots": Layer("hosting/detail/shared_snapshots.hpp hosting/detail/lazy_files.hpp",
                                   f"{COMMON} snapshot_stores", "host"),
         "shared_transport": Layer("transports/shared.hpp", COMMON, "host"),
         "hosting": Layer("host.hpp hosting/", f"{HOST} core", "host"),
         "host_backups": Layer("backups/*host*.hpp backups/take_all.hpp "
                               "hosting/detail/take_all_steps.hpp backups/*group*.hpp",
                               f"{NODE} log_stores snapshot_stores backups host_status shared_log "
                               "shared_snapshots hosting", "host")},
        allows={Ban.TYPE_ERASURE: "host.hpp hosting/"}),
    "catalog": Part(
        "places groups on hosts", "catalog.hpp",
        {"catalog_status": Layer("cataloging/status.hpp",
                                 "values codecs membership status host_status", "catalog"),
         "catalog_metrics": Layer("observers/catalog_metrics.hpp",
                                  f"{COMMON} observers catalog_status", "catalog"),
         "cataloging": Layer("catalog.hpp catalog_src.hpp cataloging/",
                             f"{HOST} core piloting {CATALOG}", "catalog")},
        allows={Ban.TYPE_ERASURE: "catalog.hpp catalog_src.hpp cataloging/"},
        asserts="cataloging/"),
    "client": Part(
        "calls a service", "client.hpp",
        {"client": Layer("client*.hpp parse_members.hpp service/client/ service/text/ "
                         "service/detail/machine/interface.hpp "
                         "service/detail/port/any_tls.hpp service/detail/port/client_stream.hpp "
                         "service/detail/port/tls_functions.hpp service/detail/stream/frames.hpp "
                         "service/detail/stream/messages.hpp service/detail/stream/read_mode.hpp",
                         CLIENT, "client")},
        allows={Ban.TYPE_ERASURE: "client.hpp client_tls.hpp service/", Ban.SYSTEM: "service/",
                Ban.TIMERS: "service/port/", Ban.REAL_TIME: "service/port/"}),
    "service": Part(
        "a node as a network service", "serve.hpp server.hpp",
        {"service": Layer("service/ serve.hpp serve_tls.hpp server.hpp admin_server.hpp json.hpp "
                          "right.hpp with_tls.hpp while_leading.hpp", SERVICE, "service"),
         # It instantiates what each of these layers has for hosts.
         "compiled_host": Layer("host_src.hpp", "node_values driver backups hosting host_backups "
                                                "service", "hosted")},
        allows={Ban.TYPE_ERASURE: "host_src.hpp server.hpp with_tls.hpp service/",
                Ban.SYSTEM: "service/", Ban.TIMERS: "service/", Ban.REAL_TIME: "service/",
                Ban.THREADS: "service/process/"}),
    "serve_groups": Part(
        "a host as a network service", "serve_groups.hpp",
        {"catalog_routes": Layer("catalog_routes.hpp service/catalog/ service/planning/",
                                 f"{SERVICE} {CATALOG}", "serve_groups"),
         "served_host": Layer("serve_groups*.hpp service/groups/",
                              f"{SERVICE} {HOST} host_backups {CATALOG} catalog_routes",
                              "serve_groups")},
        allows={Ban.TYPE_ERASURE: "catalog_routes.hpp service/", Ban.TIMERS: "service/catalog/",
                Ban.REAL_TIME: "service/groups/"}),
    "testing": Part(
        "conformance kits", "testing/log_store_suite.hpp",
        {"laws": Layer("testing/laws/ testing/detail/finding_list.hpp testing/detail/linearizability.hpp "
                       "testing/quorum_suite.hpp", "values codecs decisions quorums", "laws"),
         "testing": Layer("testing/", f"{COMMON} quorums status laws", "kits"),
         "raw_kit": Layer("testing/raw_*.hpp testing/crash_directory.hpp", "values codecs raw laws",
                          "raw_kit")},
        allows={Ban.SLEEP: "testing/clock_suite.hpp", Ban.REAL_TIME: "testing/transport_suite.hpp",
                Ban.UNORDERED: "testing/detail/linearizability.hpp",
                Ban.SYSTEM: "testing/detail/file_size_limit.hpp"}),
    "sim": Part(
        "the simulator", "sim/cluster.hpp sim/campaign.hpp",
        {"sim": Layer("sim/", f"{NODE} {POLICIES} core machines piloting laws testing",
                      "simulator"),
         "fleet": Layer("sim/fleet*.hpp", f"{HOST} core machines piloting laws testing sim",
                        "fleet")},
        allows={Ban.TYPE_ERASURE: "example/tools/simulate/fleet.hpp"}),
}

# The job of each folder of include/quorate/, for its README.
FOLDERS = {
    "core": "the Raft protocol, without I/O",
    "quorums": "quorum systems, and checks of their safety",
    "membership": "configurations, and plans to change them",
    "analysis": "availability and load of quorum systems",
    "raw": "connects the core to a program's own loop",
    "driver": "connects the core to disk, network and state machine",
    "node": "a node's options, status and helpers",
    "machines": "sessions and other wrappers of state machines",
    "timing": "the replicated clock",
    "codecs": "serialization",
    "log_stores": "where the log is stored",
    "snapshot_stores": "where snapshots are stored",
    "transports": "TCP, TLS and other connections",
    "clocks": "sources of time",
    "observers": "logging and metrics",
    "backups": "taking and restoring backups",
    "piloting": "the autopilot",
    "hosting": "many groups in one process",
    "cataloging": "the catalog, which places groups on hosts",
    "service": "servers, clients and HTTP",
    "testing": "conformance kits",
    "sim": "the simulator",
    "macros": "hides foreign macros from the headers",
}

# Released manuals use these names, so they stay, although they do not follow the parts.
BUNDLES = {
    "protocol": Bundle("quorum systems, and the core that both kinds of node share"),
    "raw_node": Bundle("`raw_node`, without Asio", "QUORATE_WITH_RAW_NODE"),
    "node": Bundle("`node`, `threaded_node`, stores, transports, TLS, observers, sessions"),
    "analysis": Bundle("availability and load of quorum systems", also="node"),
    "backups": Bundle("taking and restoring backups"),
    "host_status": Bundle("status and metrics of hosts, which services also report",
                          "QUORATE_WITH_HOST_VALUES"),
    "host": Bundle("`host`: many groups in one process", "QUORATE_WITH_HOST"),
    "client": Bundle("`client`", "QUORATE_WITH_SERVICE"),
    "service": Bundle("`serve`, `server`, `admin_server`, JSON", "QUORATE_WITH_SERVICE"),
    "hosted": Bundle("the compiled form of `host`", "QUORATE_WITH_HOST_ENGINE"),
    "catalog": Bundle("`catalog`: the directory and the autopilot of hosts"),
    "serve_groups": Bundle("`serve_groups`, the catalog's routes, and the tool's planner",
                           "QUORATE_WITH_SERVE"),
    "laws": Bundle("checkers of safety, linearizability and quorum systems",
                   "QUORATE_WITH_TESTING"),
    "raw_kit": Bundle("the kit for a raw node's storage and loop", "QUORATE_WITH_TESTING"),
    "kits": Bundle("conformance kits for policies and state machines", "QUORATE_WITH_TESTING"),
    "simulator": Bundle("simulated clusters", "QUORATE_WITH_TESTING"),
    "fleet": Bundle("simulated clusters of hosts", "QUORATE_WITH_TESTING"),
}

LAYERS = {name: layer for part in PARTS.values() for name, layer in part.layers.items()}
PART_OF = {layer: name for name, part in PARTS.items() for layer in part.layers}


def check_table() -> None:
    known: set[str] = set()
    for part in PARTS.values():
        for name, layer in part.layers.items():
            if name in known:
                sys.exit(f"{TABLE}: two parts have a layer {name}")
            if unknown := set(layer.needs.split()) - known - set(part.layers):
                sys.exit(f"{TABLE}: {name} needs {min(unknown)}, which is not a layer of its part "
                         "or of an earlier part")
            if layer.bundle not in BUNDLES:
                sys.exit(f"{TABLE}: there is no bundle {layer.bundle}")
        known.update(part.layers)


@functools.cache
def header_layers() -> dict[str, str]:
    """The layer of each header, by its path in an #include. Exits if the table is wrong."""
    check_table()
    claims: dict[str, dict[tuple[bool, bool, int], str]] = {header: {} for header in header_texts()}
    for name, layer in LAYERS.items():
        for path in layer.paths.split():
            precedence = not path.endswith("/"), "*" not in path, path.count("/")
            for header in headers_matching(path):
                if (other := claims[header].setdefault(precedence, name)) != name:
                    sys.exit(f"{TABLE}: {header} is in both {other} and {name}")
    if unclaimed := [header for header, layers in claims.items() if not layers]:
        sys.exit(f"no part has {', '.join(unclaimed)}: add the file or its folder to {TABLE}")
    return {header: layers[max(layers)] for header, layers in claims.items()}


def select(part: str, paths: str) -> list[str]:
    """The headers of a part that these paths match."""
    own = [header for header, layer in header_layers().items() if PART_OF[layer] == part]
    return matching(paths.split(), own, f"header of the part {part}", "quorate/")


@functools.cache
def exempt_from(ban: Ban) -> set[str]:
    return {header for name, part in PARTS.items()
            for header in select(name, part.allows.get(ban, ""))}


@functools.cache
def asserting_headers() -> set[str]:
    return {header for name, part in PARTS.items() for header in select(name, part.asserts)}


def header_namespaces() -> dict[str, str]:
    """The namespace in `quorate` for each header's internal names."""
    folders = {header: header.removeprefix("quorate/").split("/")[0] for header in header_texts()}
    return folders | {header: namespace for name, part in PARTS.items()
                      for namespace, paths in part.namespaces.items()
                      for header in select(name, paths)}


def needs_between(group_of: dict[str, str]) -> dict[str, set[str]]:
    """What each group of layers, such as a part or a bundle, needs of the other groups."""
    check_table()
    needs: dict[str, set[str]] = {group: set() for group in group_of.values()}
    for name, group in group_of.items():
        needs[group] |= {group_of[other] for other in LAYERS[name].needs.split()} - {group}
    return needs
