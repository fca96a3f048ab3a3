#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Four hosts of large_store lose power during writes and moves, and lose no acknowledged write.

No replica may lose its database or its vote, although the autopilot would hide that. In the end a
deleted database is replaced, and one host recovers its groups without any snapshot.

For power cuts each host has ext4 on a loop device, which needs root. Without it they are kills."""
import argparse
import contextlib
import random
import shutil
import subprocess
import time
from collections.abc import Iterator, Sequence

from cluster import LoopDisk, Server, can_cut_power, cut_power, expect, spawn, until
from hosts import PATIENCE
from large_store import GROUPS
from operation import Trial, Writes, check, in_parallel, new_trial
from served import await_placement, exits, found

HOSTS = (1, 2, 3, 4)


@contextlib.contextmanager
def in_background(command: Sequence[str]) -> Iterator[None]:
    with spawn(*command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as process:
        try:
            yield
        finally:
            process.kill()


def expect_no_damage(server: Server) -> None:
    status = server.status()
    expect(status["stopped"] == 0, status["troubles"])
    for line in server.output().splitlines():
        expect(" error " not in line and "the log was reset" not in line, line)


def power_cuts(trial: Trial, disks: list[LoopDisk], client: str, rounds: int) -> None:
    """The pauses only vary the faults."""
    with_snapshots = 0
    # On a slow disk, the hosts reach their small --max-live-bytes for a moment.
    with Writes(trial.running, GROUPS, trial.writes, retried=["host_full"]) as load:
        for number in range(rounds):
            drained = HOSTS[number // 2 % len(HOSTS)]
            trial.ctl("activate 1,2,3,4", HOSTS)
            victims = random.sample(trial.running, (4, 1, 2)[number % 3])
            # The large values push the checked writes out of the logs.
            with (in_background([client, random.choice(trial.running).at, "fill", "0", "8000"]),
                  in_background(trial.command(f"drain {drained}", HOSTS))):
                load.await_writes()
                time.sleep(random.uniform(2, 8))
                print("cut_power", *sorted(server.id for server in victims), flush=True)
                cut_power(victims, disks)
                time.sleep(random.uniform(0, 3))
            with_snapshots += any(any(s.glob("snapshots/*/*")) for s in victims)
            for server in victims:
                server.start().await_open()
            for server in trial.running:
                expect_no_damage(server)
            load.await_writes()
    trial.ctl("activate 1,2,3,4", HOSTS)
    trial.ctl("autopilot wait", HOSTS)
    in_parallel(trial.running, trial.writes, check)
    print(f"{len(trial.writes)} writes checked; {with_snapshots} cuts met a snapshot", flush=True)
    expect(with_snapshots > 0, "no power cut has met a snapshot")


def lost_database(trial: Trial) -> None:
    host = trial.servers[1]
    host.kill()
    shutil.rmtree(next(host.glob("machines/*")))
    host.start().await_open()
    expect(host.status()["stopped"] == 1, "a replica runs without its database")
    until("the replacement of that replica", lambda: host.status()["stopped"] == 0, PATIENCE)
    await_placement(host, GROUPS, replicas=3, hosts=4)


def recovery(trial: Trial) -> None:
    host = trial.servers[1]
    until("the snapshots' deletion", lambda: not any(host.glob("snapshots/*/*")),
          PATIENCE)
    own = {int(path.name.split("-")[0]) for path in host.glob("machines/*")}
    for server in trial.running:
        server.kill()
    exits(host, "--lost 2 --lost 3 --lost 4 --recover", 0, f"{len(own)} groups recovered")
    host.start().await_open()
    trial.ctl("catalog rebuild gone 2,3,4 force", [1])
    until("its groups to lead", lambda: host.status()["leading"] == len(own), PATIENCE)
    trial.ctl("open", [1], 0, f"opened {len(own)} groups")  # they would wait for more hosts
    in_parallel([host], [write for write in trial.writes if write[0] in own], check)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for program in "large_store", "large_store_client", "quoratectl":
        parser.add_argument(program)
    parser.add_argument("--rounds", type=int, default=24, help="the number of power cuts")
    given = parser.parse_args()
    has_disks = can_cut_power()
    with new_trial(given.large_store, given.quoratectl, len(HOSTS), GROUPS) as trial:
        disks = [LoopDisk(server) for server in trial.cluster if has_disks]
        found(trial, HOSTS, "--group-snapshot-log=16K", "--max-live-bytes=4M", "--dead-after=30000")
        for number in HOSTS:
            trial.start(number)
        await_placement(trial.running[0], GROUPS, replicas=3, hosts=4)
        power_cuts(trial, disks, given.large_store_client, given.rounds)
        lost_database(trial)
        recovery(trial)


if __name__ == "__main__":
    main()
