#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures three hosts with thousands of groups: idle, busy, overloaded, and after a host's death.

Each process has a replica of every group, the default options and two threads for the disk. Writes
are durable and have 256 bytes. CPU time is that of all processes, including the callers."""
import argparse
import collections
import contextlib
import pathlib
import signal
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence

sys.dont_write_bytecode = True
sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "groups"))
from hosts import (  # noqa: E402
    Failure, Host, ask_all, each, start_all, three_hosts, total, wait_for_rest, wait_until)

MANY = 10_000
REST_PERIOD = 60  # seconds between two heartbeats of a resting leader
WRITES_IN_FLIGHT = 256
LOAD_SECONDS = 10
OFFERED = 90_000  # writes a second, several times what two cores can serve
RECOVERY_SECONDS = 15


def seconds_of(action: Callable[[], object]) -> float:
    began = time.monotonic()
    action()
    return time.monotonic() - began


def cpu_seconds(hosts: Sequence[Host]) -> float:
    return sum(host.cpu_seconds() for host in hosts)


def sockets(hosts: Sequence[Host]) -> set[str]:
    return {name for host in hosts for name in host.descriptors() if name.startswith("socket:")}


def finish(hosts: Sequence[Host]) -> collections.Counter[str]:
    return sum(map(collections.Counter, ask_all(hosts, "finish")), collections.Counter())


def described(outcomes: collections.Counter[str]) -> str:
    return ", ".join(f"{count:,} {name}" for name, count in outcomes.most_common())


class Bench:
    def __init__(self, server: str, directory: str) -> None:
        self.server = server
        self.directory = directory
        self.shortfalls: list[str] = []

    def report(self, line: str, is_on_target: bool = True, target: str = "") -> None:
        print(f"  {line}", flush=True)
        if not is_on_target:
            self.shortfalls.append(f"{line} (target: {target})")

    @contextlib.contextmanager
    def empty_hosts(self, **options: int) -> Iterator[list[Host]]:
        with (tempfile.TemporaryDirectory(prefix="quorate-bench.", dir=self.directory) as root,
              three_hosts(self.server, pathlib.Path(root), **options) as hosts):
            start_all(hosts)
            yield hosts

    @contextlib.contextmanager
    def resting(self, groups: int, **options: int) -> Iterator[list[Host]]:
        with self.empty_hosts(**options) as hosts:
            hosts[0].ask("create", groups)
            wait_for_rest(hosts, groups)
            yield hosts

    def idle(self) -> None:
        def measure(hosts: list[Host], what: str, seconds_max: float) -> None:
            before = cpu_seconds(hosts)
            time.sleep(REST_PERIOD)
            used = cpu_seconds(hosts) - before
            self.report(f"{what}: {used:.2f} s of CPU a minute, {used / REST_PERIOD:.1%} of a core",
                        used <= seconds_max, f"{seconds_max} s")

        with self.resting(MANY) as hosts:
            measure(hosts, f"{MANY:,} idle groups", 0.02 * REST_PERIOD)
        with self.resting(1000) as hosts:
            measure(hosts, "1,000 idle groups", 1)
            hosts.pop(0).kill()
            wait_until(lambda: total(hosts, "leading") == 1000, "leaders")
            wait_for_rest(hosts, 1000)
            measure(hosts, "1,000 idle groups, one host down", 1)
            hosts.pop(0).kill()
            wait_until(lambda: total(hosts, "leaderless") == 1000, "the end of all leaderships")
            measure(hosts, "1,000 idle groups, two hosts down", 1)

    def spread(self) -> None:
        with self.resting(3000) as hosts:
            leading = each(hosts, "leading")
            self.report(f"3,000 groups that one host has created: the hosts lead {leading}",
                        all(900 <= count <= 1100 for count in leading), "1,000, within a tenth")

    def life_cycle(self) -> None:
        with self.empty_hosts() as hosts:
            def report_rest(what: str, took: float) -> None:
                later = seconds_of(lambda: wait_for_rest(hosts, MANY))
                self.report(f"{what}: {took:.1f} s; all rest after {took + later:.1f} s")

            empty = sum(host.resident_bytes() for host in hosts)
            took = seconds_of(lambda: hosts[0].ask("create", MANY))
            report_rest(f"creating {MANY:,} groups", took)
            size = (sum(host.resident_bytes() for host in hosts) - empty) / (3 * MANY)
            self.report(f"{size / 1024:.1f} KiB for each idle replica, "
                        f"{max(len(host.descriptors()) for host in hosts)} descriptors for a host")
            took = seconds_of(lambda: hosts[2].ask("stop"))
            self.report(f"stopping one host: {took:.1f} s; "
                        f"the others then lead {total(hosts[:2], 'leading'):,} groups")
            hosts[2].kill()
            wait_for_rest(hosts[:2], MANY)
            report_rest("reopening it", seconds_of(lambda: start_all(hosts[2:])))
            for host in hosts:
                host.kill()
            report_rest("reopening all after SIGKILL", seconds_of(lambda: start_all(hosts)))

    def failover(self) -> None:
        for how in signal.SIGKILL, signal.SIGSTOP:
            self.fail_over(how)

    def fail_over(self, how: signal.Signals) -> None:
        with self.resting(MANY) as (victim, *others):
            last = victim.ask("led")[-1]  # the last one to hear of the lost link
            began = time.monotonic()
            victim.process.send_signal(how)
            others[0].ask("write", last)
            took = time.monotonic() - began
            self.report(f"{how.name}: a group of that leader commits after {took:.1f} s",
                        took <= 3, "3 s")
            wait_until(lambda: total(others, "leading") == MANY, "leaders")
            took = time.monotonic() - began
            self.report(f"{how.name}: all {MANY:,} groups have leaders after {took:.1f} s",
                        took <= 10, "10 s")

    def busy(self) -> None:
        for groups in 1, 1000, MANY:
            with self.resting(groups) as hosts:
                leaders = [host for host in hosts if host.ask("led")]
                before, began = cpu_seconds(hosts), time.monotonic()
                ask_all(leaders, "load_led", WRITES_IN_FLIGHT // len(leaders))
                time.sleep(LOAD_SECONDS)
                outcomes = finish(hosts)
                commits = outcomes.pop("acknowledged")
                self.report(f"{groups:,} busy: {commits / (time.monotonic() - began):,.0f} commits "
                            f"a second, {(cpu_seconds(hosts) - before) / commits * 1e6:.1f} us of "
                            f"CPU each; failed: {described(outcomes) or 'none'}",
                            not outcomes, "no write fails")

    def overload(self) -> None:
        for groups in MANY, 3000:  # all of the latter may be awake
            with self.resting(groups) as hosts:
                self.overloads(hosts, groups, has_targets=True)

    def overload_without_bound(self) -> None:
        with self.resting(MANY, awake_groups_max=10**9, pending_writes_max=10**9) as hosts:
            self.overloads(hosts, MANY, has_targets=False)

    def overloads(self, hosts: list[Host], groups: int, has_targets: bool) -> None:
        loads = [("one host writes all at once", hosts[:1], ("burst", groups)),
                 ("each host writes all at once", hosts, ("burst", groups)),
                 (f"{OFFERED:,} writes a second for {LOAD_SECONDS} s", hosts,
                  ("offer", OFFERED // 3, LOAD_SECONDS))]
        for what, callers, command in loads:
            terms, connections = hosts[0].ask("terms"), sockets(hosts)
            began = time.monotonic()
            ask_all(callers, *command)
            try:
                wait_for_rest(hosts, groups, RECOVERY_SECONDS)
                outcomes = finish(callers)
                end = f"{described(outcomes)}; all rest after {time.monotonic() - began:.1f} s"
                is_served = set(outcomes) <= {"acknowledged", "queue_full"}
            except Failure:
                end = (f"{RECOVERY_SECONDS} s later {total(hosts, 'in_flight'):,} writes are "
                       f"pending and {total(hosts, 'leaderless'):,} replicas have no leader")
                is_served = False
            terms = hosts[0].ask("terms") - terms
            closed = len(connections - sockets(hosts))
            self.report(f"{groups:,} groups, {what}: {end}; {terms:,} new terms, "
                        f"{closed} sockets closed",
                        (is_served and terms <= groups // 100 and closed == 0) or not has_targets,
                        "no error but queue_full, no lost link, elections in at most 1% of groups")


PARTS = ["overload", "overload_without_bound", "failover", "spread", "life_cycle", "busy", "idle"]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program group_server")
    parser.add_argument("--dir", default=tempfile.gettempdir(), help="where the logs are written")
    parser.add_argument("--only", nargs="+", choices=PARTS, default=PARTS)
    given = parser.parse_args()
    bench = Bench(given.server, given.dir)
    for part in given.only:
        print(f"{part.replace('_', ' ')}:", flush=True)
        try:
            getattr(bench, part)()
        except Failure as failure:
            bench.report(f"{part}: {failure}", False, "it ends")
    print("Short of its target:", *(bench.shortfalls or ["nothing"]), sep="\n  ")


if __name__ == "__main__":
    main()
