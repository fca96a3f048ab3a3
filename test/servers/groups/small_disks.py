#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Four hosts of large_store have disks that are 70% full, and one is killed. Its replicas do not
fit on the others, and all groups still take writes. A fifth host then gets them without a command.

Each host has a tmpfs, which needs root or user namespaces, and 2 GB of memory in all."""
import argparse
import collections
import shutil

from cluster import Load, SmallDisk, expect, isolate, run, skip_all, until
from hosts import PATIENCE
from large_store import GROUPS, KEYS_PER_MIB
from operation import Trial, Writes, check, in_parallel, new_trial, put, timed
from served import await_placement, found

FIRST_HOSTS = (1, 2, 3, 4)
KEYS = 256 * KEYS_PER_MIB
RESERVE_MIB = 24
LIVE_MIB = 16
PORTION = LIVE_MIB // 8 * KEYS_PER_MIB


class SpaceWatch(Load):
    """Fails if a file system has less free space than the reserve."""

    def __init__(self, disks: dict[int, SmallDisk]) -> None:
        def sample() -> None:
            for number, disk in disks.items():
                free = shutil.disk_usage(disk.path).free >> 20
                self.least_mib[number] = min(self.least_mib.get(number, free), free)
                expect(free >= RESERVE_MIB, f"host {number} has only {free} MiB free")
        self.least_mib: dict[int, int] = {}
        super().__init__([sample])


def report(disks: dict[int, SmallDisk]) -> None:
    usage = [shutil.disk_usage(disk.path) for disk in disks.values()]
    print(f"          disks of {usage[0].total >> 20} MiB, used:",
          *(f"{each.used / each.total:.0%}" for each in usage), flush=True)


def fill(trial: Trial, disks: dict[int, SmallDisk], client: str) -> None:
    for number in FIRST_HOSTS:
        trial.start(number)
    await_placement(trial.running[0], GROUPS, replicas=3, hosts=4)
    # A host compacts from three quarters of its limit on. An unpaced client on a fast machine would
    # reach the limit before that has an effect, and be refused.
    for first in range(0, KEYS, PORTION):
        run(client, trial.running[0].at, "fill", first, first + PORTION, seconds=PATIENCE)
        until("compacted logs", lambda: all(
            server.status()["log"]["live_bytes"] <= (LIVE_MIB << 20) * 3 // 4
            for server in trial.running), PATIENCE)
    run(client, trial.running[0].at, "verify", 0, KEYS, seconds=PATIENCE)
    used_mib = sum(server.disk_mib() for server in trial.running) / len(trial.running)
    for disk in disks.values():
        disk.resize(round(used_mib / 0.7))
    report(disks)


def groups_with_three_voters(trial: Trial) -> int:
    """Asks the replicas of the running hosts, not the catalog."""
    voters = collections.Counter(
        replica["group"] for server in trial.running
        for replica in server.get("/v1/groups")["groups"]
        if any(m["id"] == server.id and m["votes"] for m in replica.get("members", [])))
    return sum(count == 3 for count in voters.values())


def write_to_each_group(trial: Trial, key: str) -> None:
    writes = [(group, key) for group in range(1, GROUPS + 1)]
    in_parallel(trial.running, writes, put)
    trial.writes += writes


def lose_and_replace_host(trial: Trial, disks: dict[int, SmallDisk]) -> None:
    """A write that is rejected for lack of space fails the test."""
    first = trial.servers[1]
    with SpaceWatch(disks) as space, Writes(trial.running, GROUPS, trial.writes) as load:
        def waits_for_room() -> bool:
            space.check()
            load.await_writes()
            now = first.get("/v1/catalog")
            return bool(now.get("needs_operator") and now["groups"]["without_room"])

        with timed("kill host 4, and repair what fits"):
            trial.running.pop().kill()
            until("the autopilot waits for room", waits_for_room, PATIENCE)
        complete = groups_with_three_voters(trial)
        print(f"          {complete} groups have three voters:", first.get("/v1/catalog")["text"])
        expect(complete < GROUPS, "the disks are too large for this test")
        write_to_each_group(trial, "degraded")
        report(disks)

        with timed("add host 5, and repair the rest"):
            trial.start(5)
            until("the end of all moves",
                  lambda: first.get("/v1/catalog")["phase"] in ("waiting", "settled") and
                  groups_with_three_voters(trial) == GROUPS, PATIENCE)
        write_to_each_group(trial, "repaired")
        report(disks)
    print(f"          {len(trial.writes)} writes; the least free MiB: {space.least_mib}")
    for server in trial.running:
        expect("it rejects" not in server.output(), f"{server} was full")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for program in "large_store", "large_store_client", "quoratectl":
        parser.add_argument(program)
    given = parser.parse_args()
    if not isolate():
        skip_all("small disks: namespaces need root, unshare and ip")
    with new_trial(given.large_store, given.quoratectl, 5, GROUPS) as trial:
        disks = {server.id: SmallDisk(server, 2000) for server in trial.cluster}
        # The logs are short, so that the data decides how full a disk is.
        found(trial, FIRST_HOSTS, "--dead-after=10000", f"--disk-reserve={RESERVE_MIB}",
              "--log-slack=1M", f"--max-live-bytes={LIVE_MIB}M")
        with timed("fill four hosts"):
            fill(trial, disks, given.large_store_client)
        lose_and_replace_host(trial, disks)
        # Without a second one of the first hosts, most groups need their new replicas.
        trial.ctl("autopilot pause", [1])
        trial.running.pop(0).kill()
        with timed("kill host 1, and read everything"):
            run(given.large_store_client, trial.servers[5].at, "verify", 0, KEYS, seconds=PATIENCE)
            in_parallel(trial.running, trial.writes, check)


if __name__ == "__main__":
    main()
