#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Copies some parts of the library, and the parts that they need (doc/vendoring.md)."""
import argparse
import functools
import pathlib
import shutil
import sys
from collections.abc import Iterable
from typing import NamedTuple

from repository import INCLUDE, ROOT, direct_includes, headers_matching, is_public, reachable


class Part(NamedTuple):
    contents: str
    entries: str  # paths below include/quorate/; a folder or a pattern means its public headers
    needs: str = ""
    macro: str = ""  # enables it in the single header


# If several paths match a header, the one with the most letters decides.
PARTS = {
    "protocol": Part(
        "quorum systems, and the core that both kinds of node share",
        "quorums/ membership/ codecs/ core/detail/raft.hpp certificate_status.hpp cluster_time.hpp "
        "context.hpp entr*.hpp errc.hpp failure.hpp fwd.hpp known_types.hpp message.hpp "
        "options*.hpp peer_identity.hpp quorum_system.hpp shared_bytes.hpp since.hpp space.hpp "
        "system_entropy.hpp term_policy.hpp time.hpp types.hpp user.hpp version.hpp "
        "work_progress.hpp"),
    "node": Part("node, threaded_node, stores, transports, TLS, observers, sessions", "**/*",
                 "protocol"),
    "raw_node": Part("raw_node, without Asio", "raw_node.hpp raw/", "protocol",
                     "QUORATE_WITH_RAW_NODE"),
    "analysis": Part("availability and load of quorum systems", "analysis/ membership/survival.hpp",
                     "node"),
    "backups": Part("taking and restoring backups", "backups/", "node"),
    "host_status": Part(
        "status and metrics of hosts, which services also report",
        "hosting/status.hpp hosting/group_set.hpp hosting/preferred_leader.hpp "
        "hosting/detail/diagnosis.hpp hosting/detail/placement.hpp observers/host_metrics.hpp",
        "node", "QUORATE_WITH_HOST_VALUES"),
    "host": Part("host: many groups in one process",
                 "host.hpp hosting/ backups/*group*.hpp backups/*host*.hpp backups/take_all.hpp "
                 "transports/shared.hpp", "backups host_status", "QUORATE_WITH_HOST"),
    "client": Part("client", "client*.hpp service/client/", "host_status", "QUORATE_WITH_SERVICE"),
    "service": Part("serve, server, admin_server, JSON",
                    "service/ service/detail/process/operator_ports.hpp serve.hpp serve_tls.hpp "
                    "server.hpp admin_server.hpp json.hpp right.hpp with_tls.hpp",
                    "analysis backups client", "QUORATE_WITH_SERVICE"),
    "hosted": Part("the compiled form of host", "host_src.hpp", "host service",
                   "QUORATE_WITH_HOST_ENGINE"),
    "catalog": Part("catalog: the directory and the autopilot of hosts",
                    "catalog.hpp catalog_src.hpp cataloging/ observers/catalog_metrics.hpp",
                    "host"),
    "serve_groups": Part("serve_groups, and the catalog's routes",
                         "serve_groups*.hpp catalog_routes.hpp service/groups/", "catalog service",
                         "QUORATE_WITH_SERVE"),
    "laws": Part("checkers of safety, linearizability and quorum systems",
                 "testing/quorum_suite.hpp testing/detail/laws/ testing/detail/linearizability.hpp",
                 "protocol", "QUORATE_WITH_TESTING"),
    "raw_kit": Part("the kit for a raw node's storage and loop",
                    "testing/raw_node_suite.hpp testing/crash_directory.hpp", "laws raw_node",
                    "QUORATE_WITH_TESTING"),
    "kits": Part("conformance kits for policies and state machines", "testing/", "laws node",
                 "QUORATE_WITH_TESTING"),
    "simulator": Part("simulated clusters", "sim/", "kits", "QUORATE_WITH_TESTING"),
    "fleet": Part("what a simulation of hosts needs", "", "host simulator"),
}


@functools.cache
def entry_headers() -> dict[str, str]:
    """The part of each public header, and of the internal ones that PARTS names."""
    paths = [(path, name) for name, part in PARTS.items() for path in part.entries.split()]
    paths.sort(key=lambda entry: sum(map(str.isalpha, entry[0])))
    return {header: name for path, name in paths for header in headers_matching(path)
            if is_public(header) or not is_public(path)}


def with_needs(names: Iterable[str]) -> set[str]:
    return set(reachable(names, lambda name: PARTS[name].needs.split()))


def headers_of(names: set[str]) -> set[str]:
    """The entry headers of these parts, and all that they include."""
    entries = [header for header, name in entry_headers().items() if name in names]
    return set(reachable(entries, direct_includes))


def own_headers(name: str) -> set[str]:
    """The headers that a part adds to those of the parts before it."""
    return headers_of({name}) - headers_of(set(list(PARTS)[:list(PARTS).index(name)]))


def parse_names(text: str) -> list[str]:
    """Reads an argument such as `node,backups`."""
    names = text.split(",")
    for name in names:
        if name not in PARTS:
            raise argparse.ArgumentTypeError(
                f"there is no part '{name}'; choose from {', '.join(PARTS)}, and separate "
                "several parts by commas")
    return names


def copy(names: list[str], directory: pathlib.Path) -> None:
    """Copies these parts, the parts that they need, and the license."""
    for header in headers_of(with_needs(names)):
        (directory / header).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(INCLUDE / header, directory / header)
    shutil.copy(ROOT / "LICENSE", directory)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    action = parser.add_mutually_exclusive_group(required=True)
    action.add_argument("--list", action="store_true", help="print the parts")
    action.add_argument("--copy", nargs=2, metavar=("PART,...", "DIRECTORY"),
                        help="copy these parts into a new directory")
    options = parser.parse_args()
    if options.list:
        for name, part in PARTS.items():
            needs = f"; needs {', '.join(part.needs.split())}" if part.needs else ""
            print(f"  {name:13} {part.contents}{needs}")
        return 0
    try:
        names, directory = parse_names(options.copy[0]), pathlib.Path(options.copy[1])
        if any(directory.glob("*")):
            parser.error(f"{directory} is not empty; remove it, so that no old header remains")
        copy(names, directory)
    except (argparse.ArgumentTypeError, OSError) as error:
        parser.error(str(error))
    return 0


if __name__ == "__main__":
    sys.exit(main())
