#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Four hosts under load repair themselves: one is killed for good, one is wiped, and two are added.

No command is given. The hosts' own lists of replicas, and not the catalog, show that each group has
three replicas and each host its share. Then the catalog loses its quorum, and writes go on.
With --idle, it instead measures the CPU time of three hosts whose groups rest."""
import argparse
import collections
import time

from catalog import Fleet, send
from cluster import expect, until
from cluster.calibration import echo_server_seconds
from hosts import PATIENCE
from operation import Trial, Writes, check, in_parallel, new_trial, put, timed

REPAIR_SECONDS = 120
SHARE_TOLERANCE = 0.1
IDLE_MINUTE_MAX = 1  # the CPU time of each host, in echo servers
IDLE_KIB_MAX = 16  # among 100,000 groups


class Hosts(Fleet):
    def __init__(self, trial: Trial, flags: list[str]) -> None:
        super().__init__(trial)
        self.flags = flags

    def flags_of(self, number: int) -> list[str]:
        return self.flags

    def catalog(self) -> dict:
        return self.trial.running[0].get("/v1/catalog")

    def replicas(self) -> dict[int, dict[int, dict]]:
        """What each running host lists, by group and host."""
        found = collections.defaultdict(dict)
        for server in self.trial.running:
            after = 0
            while page := server.get(f"/v1/groups?after={after}&limit=1000")["groups"]:
                for replica in page:
                    found[replica["group"]][server.id] = replica
                after = page[-1]["group"]
        return found

    def is_repaired(self) -> bool:
        if sum(s.status()["groups"] for s in self.trial.running) != 3 * self.trial.groups:
            return False
        return all(len(hosts) == 3 and not r["trouble"]
                   and [m["id"] for m in r["members"] if m["votes"]] == sorted(hosts)
                   for hosts in self.replicas().values() for r in hosts.values())

    def shares(self) -> tuple[list[int], list[int]]:
        all_hosts = [s.status() for s in self.trial.running]
        return [s["groups"] for s in all_hosts], [s["leading"] for s in all_hosts]

    def is_balanced(self) -> bool:
        share = self.trial.groups / len(self.trial.running)
        return all(abs(count / (factor * share) - 1) <= SHARE_TOLERANCE
                   for factor, counts in zip((3, 1), self.shares(), strict=True)
                   for count in counts)

    def await_repair(self, what: str, delay: int = 0) -> None:
        due = time.monotonic() + delay
        until(what, lambda: self.is_balanced() and self.is_repaired(), delay + REPAIR_SECONDS, 1)
        took = time.monotonic() - due
        until("the autopilot to settle",
              lambda: self.catalog()["phase"] == "settled" and self.is_balanced(), PATIENCE)
        replicas, leaders = self.shares()
        counts = self.catalog()
        print(f"{took:6.1f} s  {what}: replicas {replicas}, leaders {leaders}; this leader has "
              f"made {counts['moves_done']} changes, and {counts['moves_failed']} failed",
              flush=True)


def lose_the_catalog(f: Hosts) -> None:
    victims = [h["id"] for h in f.catalog()["hosts"] if h["catalog"]][:2]
    spared = [g for g, hosts in f.replicas().items() if not set(victims) <= set(hosts)]
    expect(len(spared) > f.trial.groups / 4, f"only {len(spared)} groups keep their quorum")
    f.kill(*victims)
    f.await_phase("leaderless")
    restarted = f.trial.running[0].id
    f.kill(restarted)
    f.start(restarted)
    f.await_ready()
    writes = [(group, "without a catalog") for group in spared]
    with timed(f"{len(spared)} groups are written and read while the catalog has no quorum"):
        in_parallel(f.trial.running, writes, put)
        in_parallel(f.trial.running, writes, check)
    expect(f.catalog()["phase"] == "leaderless", f.catalog())
    f.trial.writes += writes
    f.start(*victims)


def repair(f: Hosts, dead_after: int) -> None:
    trial = f.trial
    f.start(1, 2, 3, 4)
    f.await_repair("creation")
    f.write(range(1, trial.groups + 1))
    with Writes(trial.running, trial.groups, trial.writes) as load:
        load.await_writes()
        f.kill(f.catalog()["leader"])
        f.await_repair("after dead_after for the catalog's leader", dead_after)
        wiped = f.catalog()["leader"]
        f.kill(wiped)
        f.servers[wiped].wipe()
        f.start(wiped)
        expect(send(f.servers[wiped].at, "/ready")[0] == 503, "the wiped host is ready at once")
        f.await_repair("after the next leader was wiped")
        for number in 5, 6:
            f.start(number)
            f.await_repair(f"after host {number} was added")
        load.await_writes()
    lose_the_catalog(f)
    with timed(f"all {len(trial.writes)} acknowledged writes are there"):
        in_parallel(trial.running, trial.writes, check)


def idle(f: Hosts, seconds: int) -> None:
    servers = f.trial.running
    with timed(f"{f.trial.groups} groups are created and settled"):
        f.start(1, 2, 3)
        until("the groups", lambda: f.catalog()["phase"] == "settled", 1200, 1)
    until("rest", lambda: all(s.status()["resting"] == f.trial.groups for s in servers), PATIENCE,
          pause=1)
    before = [s.cpu_seconds() for s in servers]
    time.sleep(seconds)  # the interval that is measured
    cores = [(s.cpu_seconds() - b) / seconds for s, b in zip(servers, before, strict=True)]
    for server, used in zip(servers, cores, strict=True):
        kib = server.resident_bytes() / 1024 / f.trial.groups
        print(f"host {server.id}: {used:.1%} of a core, {kib:.1f} KiB for each group")
        expect(kib < IDLE_KIB_MAX, "idle groups take too much memory")
    f.ctl("catalog backup records")
    size = (f.trial.root / "records").stat().st_size
    print(f"host {f.catalog()['leader']} leads the catalog, which has {size} bytes")
    expect(size < 1000, "the catalog does not store the groups as one range")
    expect(max(cores) * 60 < IDLE_MINUTE_MAX * echo_server_seconds(),
           "idle groups take too much CPU time")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("quoratectl")
    parser.add_argument("--groups", type=int, default=150)
    parser.add_argument("--stable-after", type=int, default=2, metavar="SECONDS")
    parser.add_argument("--dead-after", type=int, default=5, metavar="SECONDS")
    parser.add_argument("--idle", type=int, metavar="SECONDS")
    given = parser.parse_args()
    with new_trial(given.server, given.quoratectl, 6, given.groups) as trial:
        f = Hosts(trial, ["--create", trial.all, "--stable-after", str(1000 * given.stable_after),
                          "--dead-after", str(1000 * given.dead_after)])
        try:
            if given.idle:
                idle(f, given.idle)
            else:
                repair(f, given.dead_after)
        except AssertionError:
            if trial.running:
                print(f.catalog(), f.shares())
            raise


if __name__ == "__main__":
    main()
