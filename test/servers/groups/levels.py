#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""A rolling upgrade of three hosts under load, from shard_server to newer_shard_server.

quoratectl raises the levels of the groups only after every host runs the new program. Until then, a
host can go back. The new command and fields work in exactly the groups that were upgraded, their
replicas agree on the new state, and no acknowledged write is lost."""
import argparse
import select

from cluster import Client, Server, expect, until
from hosts import PATIENCE
from operation import GroupClient, Trial, Writes, check, in_parallel, new_trial

GROUPS = 100
ALL = (1, 2, 3)
QUIET = (GROUPS - 1, GROUPS)  # these groups get no load, and are upgraded one after the other


def of_groups(server: Server, field: str) -> set[int]:
    return {group[field] for group in server.get("/v1/groups")["groups"]}


def restart(server: Server, program: str) -> None:
    server.stop()
    server.binary = program
    server.start().await_open()


def send(server: Server, group: int, route: str, **body: object) -> Client:
    return server.send(f"/v1/groups/{group}/{route}", body, prefer=f"wait={2 * PATIENCE}")


def usage(server: Server, group: int) -> dict[str, int]:
    with GroupClient([server]) as client:
        return dict(client.post(group, "queries/usage"))


def watch_usage(server: Server, group: int) -> Client:
    expect(usage(server, group) == {"rows": 1}, "an answer has a new field before the upgrade")
    tag = send(server, group, "queries/usage").finish()[1]["tag"]
    return send(server, group, f"queries/usage?unlike={tag}")


def upgrade_some(trial: Trial) -> None:
    """Upgrades half of the groups. The upgrade alone wakes the watches of a resting group."""
    watches = {group: [watch_usage(server, group) for server in trial.running] for group in QUIET}
    until("the groups to rest",
          lambda: all(server.get(f"/v1/groups/{group}/status")["resting"]
                      for server in trial.running for group in QUIET))
    trial.ctl(f"upgrade 1-{GROUPS // 2 - 1},{QUIET[0]}", ALL, 0, f"upgraded {GROUPS // 2} groups")
    for watch in watches[QUIET[0]]:
        answer = watch.finish()[1]
        expect(answer["result"] == {"rows": 1, "bytes": len("first")}, answer)
    for server in trial.running:
        answer = send(server, QUIET[1], "commands/put", key="first", value="",
                      keep_existing=True).finish()[1]
        expect(answer["error"] == "level_too_low", answer)
    waiting = [watch.connection.sock for watch in watches[QUIET[1]]]
    expect(not select.select(waiting, [], [], 0)[0], "the upgrade of another group woke a watch")
    for watch in watches[QUIET[1]]:
        watch.close()
    trial.ctl(f'--group {QUIET[0]} propose put {{"key":"first","value":"","keep_existing":true}}',
              ALL)
    for server in trial.running:
        restart(server, server.binary)
        expect(len(of_groups(server, "level")) == 2, "the groups do not have two levels")
        found = [usage(server, group) for group in QUIET]
        expect(found == [{"rows": 1, "bytes": len("first"), "puts": 1}, {"rows": 1}], found)


def erase(trial: Trial, group: int) -> None:
    with GroupClient(trial.running) as client:
        expect(client.post(group, "commands/erase", key="first") is True, "no row was erased")
        expect(client.post(group, "queries/get", key="first") is None, "the row is still there")


def upgrade(trial: Trial, newer: str, load: Writes) -> set[int]:
    """Returns the new level."""
    first = trial.servers[1]
    before, older = of_groups(first, "level"), first.binary
    for program in newer, older, newer:  # each program loads what the other has saved
        restart(first, program)
        load.await_writes()
        trial.ctl("--group 1 snapshot", [1])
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
    upgrade_some(trial)
    trial.ctl("upgrade", ALL, 0, f"upgraded {GROUPS // 2} groups; {GROUPS // 2} needed no change")
    known = of_groups(first, "level_known")
    expect(len(known) == 1 and known != before, (known, before))
    return known


def run(trial: Trial, newer: str) -> None:
    trial.create()
    writes: list[tuple[int, str]] = []
    with Writes(trial.running, GROUPS - len(QUIET), writes) as load:
        load.await_writes()
        level = upgrade(trial, newer, load)
        load.await_writes()
    for group in range(1, GROUPS + 1):
        erase(trial, group)
        found = [usage(server, group) for server in trial.running]
        expect(found.count(found[0]) == len(found), f"group {group} has different states: {found}")

    for server in trial.running:
        server.kill()
    for server in trial.running:
        server.start().await_open()
    in_parallel(trial.running, writes, check)
    until("the new level at all hosts after a restart",
          lambda: all(of_groups(server, "level") == level for server in trial.running))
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
    main()
