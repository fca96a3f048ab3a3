#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""A rolling upgrade of three hosts under load, from shard_server to newer_shard_server.

quoratectl raises the levels of the groups only after every host runs the new program. Then the new
command works, and no acknowledged write is lost."""
import argparse
import signal
import sys

sys.dont_write_bytecode = True
from hosts import Failure, wait_until  # noqa: E402
from operation import (  # noqa: E402
    Client, Load, Server, Trial, check, expect, in_parallel, new_trial)

GROUPS = 100
ALL = (1, 2, 3)


def of_groups(server: Server, field: str) -> set[int]:
    return {group[field] for group in server.status("/v1/groups")["groups"]}


def restart(server: Server, program: str) -> None:
    expect(server.end(signal.SIGTERM) == 0, f"host {server.number} did not stop cleanly")
    server.command[0] = program
    server.start()


def erase(trial: Trial, group: int) -> None:
    with Client(trial.running) as client:
        client.post(group, "commands/erase", key="first")
        expect(client.post(group, "queries/get", key="first") is None, "the row is still there")


def upgrade(trial: Trial, newer: str) -> set[int]:
    """Returns the new level."""
    first = trial.servers[1]
    before = of_groups(first, "level")
    restart(first, newer)
    restart(trial.servers[2], newer)
    trial.ctl("upgrade", ALL, 1, "run different versions: update all hosts first")
    trial.ctl("--group 1 transfer 1", ALL)  # for one group, the check is left to its leader
    trial.ctl("--group 1 upgrade", ALL, 1, "the old program still runs on node 3 (")
    trial.ctl("--group 1 transfer 3", ALL)  # an old leader has nothing to enable, but must refuse
    trial.ctl("--group 1 upgrade", ALL, 1, "the old program still runs on node 3 (")
    expect(of_groups(first, "level") == before, "a level rose while a host ran the old program")

    restart(trial.servers[3], newer)
    trial.ctl('--group 1 propose erase {"key":"first"}', ALL, 1, "level")
    trial.ctl("plan upgrade", ALL, 0, f"{GROUPS} groups would be upgraded")
    expect(of_groups(first, "level") == before, "a dry run has raised a level")
    trial.ctl("upgrade", ALL, 0, f"upgraded {GROUPS} groups\n  groups 1-{GROUPS}: enabled 1 new")
    known = of_groups(first, "level_known")
    expect(len(known) == 1 and known != before, (known, before))
    return known


def run(trial: Trial, newer: str) -> None:
    trial.create()
    writes: list[tuple[int, str]] = []
    with Load(trial.running, GROUPS, writes) as load:
        load.await_writes()
        level = upgrade(trial, newer)
        load.await_writes()
    for group in range(1, GROUPS + 1):
        erase(trial, group)

    for server in trial.running:
        server.end()
    for server in trial.running:
        server.start()
    in_parallel(trial.running, writes, check)
    wait_until(lambda: all(of_groups(server, "level") == level for server in trial.running),
               "the new level at all hosts after a restart")
    trial.ctl("upgrade", [1], 0, f"upgraded 0 groups; {GROUPS} needed no change")
    print(f"{GROUPS} groups were upgraded, and all {len(writes)} acknowledged writes were read")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for program in ("shard_server", "newer_shard_server", "quoratectl"):
        parser.add_argument(program)
    given = parser.parse_args()
    with new_trial(given.shard_server, given.quoratectl, len(ALL), GROUPS) as trial:
        run(trial, given.newer_shard_server)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"FAILED: {failure}")
