#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Fills three hosts of large_store, adds a fourth under load, and verifies every value.

Prints the peak memory and disk space of the hosts. From 4,096 MiB on, a host's resident memory
must stay below a tenth of the data."""
import argparse
import re

from cluster import Server, execute, expect, until
from disk_space import DiskWatch
from hosts import PATIENCE
from operation import Trial, new_trial, timed
from served import await_placement, exits, found

GROUPS = 64
KEYS_PER_MIB = 128


def written_mib(server: Server) -> int:
    return int(re.findall(r"(?m)^write_bytes: (\d+)", server.proc("io").read_text())[0]) >> 20


class Run:
    def __init__(self, trial: Trial, program: str, mib: int, disks: DiskWatch) -> None:
        self.trial = trial
        self.program = program
        self.mib = mib
        self.disks = disks
        self.keys = mib * KEYS_PER_MIB
        self.patience = PATIENCE + mib

    def client(self, line: str, code: int = 0) -> str:
        done = execute(self.program, self.trial.running[0].at, *line.split(), seconds=self.patience)
        expect(done.returncode == code, done)
        return done.stdout

    def report(self) -> None:
        for server in self.trial.running:
            resident = server.peak_mib()
            print(f"          host {server.id}, in MiB: peak memory {resident}, "
                  f"disk {server.disk_mib()} (peak {self.disks.peak[server.id]}), "
                  f"written {written_mib(server)}", flush=True)
            expect(self.mib < 4096 or resident <= self.mib / 10, "too much memory")

    def fill(self) -> None:
        for number in 1, 2, 3:
            self.trial.start(number)
        await_placement(self.trial.running[0], GROUPS, replicas=3, hosts=3)
        self.client("put a b")
        expect(self.client("get a") == "b\n", "get")
        self.client("erase a")
        self.client("get a", 1)
        self.client("verify 0 1", 1)
        with timed(f"write {self.mib} MiB"):
            self.client(f"fill 0 {self.keys}")
        with timed("read them"):
            self.client(f"verify 0 {self.keys}")
        self.report()

    def add_host(self) -> None:
        with timed("add a host, while a sixteenth more is written"):
            self.trial.start(4)
            until("the first move", lambda: self.trial.servers[4].status()["groups"] > 0, PATIENCE)
            self.client(f"fill {self.keys} {self.keys * 17 // 16}")
            self.keys = self.keys * 17 // 16
            await_placement(self.trial.running[0], GROUPS, 3, 4, self.patience)
        expect(self.trial.servers[4].status()["groups"] >= 43, "host 4 lacks its share")

        def is_tidy(server: Server) -> bool:
            return (len(list(server.glob("machines/*"))) == server.status()["groups"] and
                    not list(server.glob("snapshots/*/*")))
        until("old files to be deleted", lambda: all(map(is_tidy, self.trial.running)), PATIENCE)
        self.report()

    def crash(self) -> None:
        while self.trial.running:
            self.trial.running.pop().kill()
        with timed("restart the hosts 2 to 4 after a kill"):
            for number in 4, 3, 2:
                self.trial.start(number)
        with timed("read everything"):
            self.client(f"verify 0 {self.keys}")
        self.report()

    def restore(self) -> None:
        """Host 1 is down, and the backup comes from the others."""
        first, root = self.trial.servers[1], self.trial.root
        group = next(first.glob("machines/*")).name.split("-")[0]
        exits(first, f"--salvage {root}/salvaged --groups {group}", 0, "next: ")
        exits(first, "--rehearse", 1, "sync_commits")
        with timed("backup"):
            self.trial.ctl("backup backup", [4], 0, f"{GROUPS} groups")
        self.report()
        while self.trial.running:
            self.trial.running.pop().kill()
        for server in self.trial.servers.values():
            server.wipe()
        with timed("restore on three hosts, and replicate"):
            for number in 1, 2, 3:
                exits(self.trial.servers[number], f"--restore {root}/backup", 0, "next: ")
                self.trial.start(number)
            await_placement(first, GROUPS, 3, 3, self.patience)
        self.client(f"verify 0 {self.keys}")
        self.report()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for program in "large_store", "large_store_client", "quoratectl":
        parser.add_argument(program)
    parser.add_argument("--mib", type=int, default=8, help="the size of the values together")
    parser.add_argument("--restore", action="store_true", help="also back up and restore")
    given = parser.parse_args()
    with (new_trial(given.large_store, given.quoratectl, 4, GROUPS) as trial,
          DiskWatch(trial) as disks):
        # Little data must also leave the logs, or no move would need a snapshot.
        small = ["--group-snapshot-log=16K", "--max-moves=16"] if given.mib < 256 else []
        found(trial, [1, 2, 3], *small)
        run = Run(trial, given.large_store_client, given.mib, disks)
        run.fill()
        run.add_host()
        run.crash()
        if given.restore:
            run.restore()


if __name__ == "__main__":
    main()
