#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Busy groups with small states take snapshots without creating any file but log segments.

After every replica has cut its log, all hosts are killed, and no acknowledged write is lost."""
import argparse
import pathlib

from cluster import until
from hosts import PATIENCE, Host, ask_all, check_writes, start_all, three_hosts, wait_for_rest

WRITES_IN_FLIGHT = 256


def files_of_groups(hosts: list[Host]) -> set[pathlib.Path]:
    """All but the segments and the type records, which the groups of a host share."""
    return {path for host in hosts for path in host.dir.rglob("*")
            if path.suffix != ".wal" and path.name not in ("command_types", "result_types")}


def run(hosts: list[Host], groups: int) -> None:
    start_all(hosts)
    before = files_of_groups(hosts)
    hosts[0].call("create", groups)
    wait_for_rest(hosts, groups)

    def are_compacted_after_a_write() -> bool:
        hosts[0].call("write_all", WRITES_IN_FLIGHT)
        return all(count == groups for count in ask_all(hosts, "compacted"))
    until("every replica to cut its log", are_compacted_after_a_write, PATIENCE, 0.2)
    wait_for_rest(hosts, groups)
    for host in hosts:
        host.kill()
    if created := sorted(map(str, files_of_groups(hosts) - before)):
        raise AssertionError(f"the groups have created {len(created)} files, such as {created[:3]}")
    start_all(hosts)
    check_writes(hosts, groups)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program group_server")
    parser.add_argument("--groups", type=int, default=20)
    given = parser.parse_args()
    with three_hosts(given.server, snapshot_log_bytes=512) as hosts:
        for host in hosts:
            host.flags.append(f"outcomes={host.outcomes}")
        run(hosts, given.groups)


if __name__ == "__main__":
    main()
