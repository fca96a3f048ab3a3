#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Three hosts lose no acknowledged write while they are killed, paused and lose power.

Each host writes to random groups all the time. Logs and snapshot intervals are small, so the
shared logs are cleaned and snapshots are sent. In the end all replicas of a group must be equal,
and have each acknowledged write at its position, no rejected write, and no write twice.

For power cuts each host has ext4 on a loop device, which needs root. Without it they are kills."""
import argparse
import operator
import random
import time
from collections.abc import Callable, Sequence

from cluster import LoopDisk, can_cut_power, cut_power, paused, until
from hosts import PATIENCE, Host, ask_all, check_writes, each, start_all, three_hosts, wait_for_rest

WRITES_IN_FLIGHT = 64  # at each host


class Trial:
    def __init__(self, hosts: list[Host], disks: list[LoopDisk], groups: int) -> None:
        self.hosts = hosts
        self.disks = disks
        self.groups = groups

    def others(self, victims: Sequence[Host]) -> list[Host]:
        return [host for host in self.hosts if host not in victims]

    def await_writes(self, hosts: Sequence[Host], count: int) -> None:
        """Until each of these hosts has acknowledged so many more."""
        goals = [now + count for now in each(hosts, "acknowledged")]
        until("acknowledged writes",
              lambda: all(map(operator.ge, each(hosts, "acknowledged"), goals)), PATIENCE)

    def outage(self, victims: Sequence[Host]) -> None:
        """The time only varies the fault: links go down after one second."""
        time.sleep(random.uniform(0, 2.5))
        if len(victims) == 1:
            self.await_writes(self.others(victims), WRITES_IN_FLIGHT)

    def restart(self, victims: Sequence[Host]) -> None:
        start_all(victims)
        ask_all(victims, "load_all", WRITES_IN_FLIGHT)

    def kill(self, victims: Sequence[Host]) -> None:
        for host in victims:
            host.kill()
        self.outage(victims)
        self.restart(victims)

    def pause(self, victims: Sequence[Host]) -> None:
        with paused(*victims):
            self.outage(victims)

    def cut_power(self, victims: Sequence[Host]) -> None:
        cut_power(victims, self.disks)
        self.outage(victims)
        self.restart(victims)

    def run(self, seconds: float) -> None:
        start_all(self.hosts)
        self.hosts[0].call("create", self.groups)
        wait_for_rest(self.hosts, self.groups)
        ask_all(self.hosts, "load_all", WRITES_IN_FLIGHT)
        until("the cleaning of each log", lambda: all(each(self.hosts, "moved_bytes")), PATIENCE)
        end = time.monotonic() + seconds
        plan: list[tuple[Callable[[Sequence[Host]], None], int]] = [
            (self.kill, 1), (self.pause, 1), (self.cut_power, 1), (self.cut_power, 3)]
        while plan or time.monotonic() < end:
            fault, count = plan.pop(0) if plan else (
                random.choice([self.kill, self.pause, self.cut_power]), random.choice([1, 1, 2, 3]))
            victims = random.sample(self.hosts, count)
            print(fault.__name__, *sorted(host.id for host in victims), flush=True)
            fault(victims)
            self.await_writes(self.hosts, self.groups)
        ask_all(self.hosts, "finish")
        # A write with an unknown outcome is committed by now, or never will be.
        wait_for_rest(self.hosts, self.groups)
        check_writes(self.hosts, self.groups)
        if not any(any(host.dir.glob("snapshots/*")) for host in self.hosts):
            raise AssertionError("no replica has saved a snapshot file")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program group_server")
    parser.add_argument("--groups", type=int, default=50)
    parser.add_argument("--seconds", type=float, default=0,
                        help="add random faults to the first four, until so much time has passed")
    given = parser.parse_args()
    has_disks = can_cut_power()
    with three_hosts(given.server, log_slack_bytes=64 << 10, segment_bytes=1 << 20,
                     snapshot_log_bytes=4 << 10) as hosts:
        hosts[0].flags.append("small_state_bytes_max=0")  # the others keep states in the log
        for host in hosts:
            host.flags.append(f"outcomes={host.outcomes}")
        disks = [LoopDisk(host) for host in hosts if has_disks]
        Trial(hosts, disks, given.groups).run(given.seconds)


if __name__ == "__main__":
    main()
