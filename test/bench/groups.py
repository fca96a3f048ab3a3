#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures three hosts with thousands of groups: idle, busy, overloaded, and after a host's death.

Each process has a replica of every group, the default options and two threads for the disk. Writes
are durable and have 256 bytes. CPU time and memory are those of all processes, including the
callers. The parts busy, compare_idle and compare_busy give dragonboat the same work."""
import argparse
import collections
import contextlib
import dataclasses
import signal
import statistics
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import TypeVar

sys.path.append(f"{sys.path[0]}/../support")
sys.path.append(f"{sys.path[0]}/../servers/groups")
from cluster import Network, isolate, skip, skip_all, until
from hosts import PATIENCE, Host, ask_all, each, start_all, three_hosts, total, wait_for_rest

Subject = TypeVar("Subject")
T = TypeVar("T")

MANY = 10_000
COMPARED = 1000
CPU_MAX = {1: 1.0, COMPARED: 0.5, MANY: 0.6}  # per write, relative to the baseline
CPU_MICROSECONDS_MAX = {1: 10, COMPARED: 40, MANY: 100}
REST_PERIOD = 60  # seconds between two heartbeats of a resting leader
WRITES_IN_FLIGHT = 256
LOAD_SECONDS = 10
OFFERED = 90_000  # writes a second, several times what two cores can serve
RECOVERY_SECONDS = 15
ELECTION_SECONDS_MAX = 30
REPLICA_KIB_MAX = 12
QUIESCE_SECONDS = 25  # dragonboat stops the heartbeats of a group that was idle for 20 s


@dataclasses.dataclass(frozen=True)
class Figure:
    """Something that is compared. quorate should be at least `aim` times as good as dragonboat."""
    name: str
    aim: float
    is_more_better: bool = False


IDLE_CPU = Figure("idle CPU, s a minute", 10)
MEMORY = Figure("KiB for each idle replica", 20)
CREATE = Figure("creating, until all have leaders, s", 1)
REOPEN = Figure("reopening after SIGKILL, until all have leaders, s", 1)
FAILOVER = Figure("SIGKILL of a host, until all have committed, s", 1)
COMMITS_OF_ONE = Figure("commits a second with one group", 2, is_more_better=True)


@dataclasses.dataclass(frozen=True)
class Library:
    name: str
    server: str
    creators: int  # how many hosts must be told to create a group
    wait_until_idle: Callable[[Sequence[Host], int], None]

    def create(self, hosts: Sequence[Host], groups: int) -> None:
        ask_all(hosts[:self.creators], "create", groups)
        wait_for_leaders(hosts, groups)


@dataclasses.dataclass(frozen=True)
class Load:
    per_second: float
    cpu_microseconds: float  # for each commit
    p99_milliseconds: float
    failed: collections.Counter[str]


def seconds_of(action: Callable[[], object]) -> float:
    began = time.monotonic()
    action()
    return time.monotonic() - began


def cpu_seconds(hosts: Sequence[Host]) -> float:
    return sum(host.cpu_seconds() for host in hosts)


def idle_cpu_seconds(hosts: Sequence[Host]) -> float:
    """In one period, so that each resting leader sends one heartbeat."""
    before = cpu_seconds(hosts)
    time.sleep(REST_PERIOD)
    return cpu_seconds(hosts) - before


def resident_kib(hosts: Sequence[Host]) -> float:
    """The mean of the hosts."""
    return statistics.mean(host.resident_bytes() for host in hosts) / 1024


def wait_for_leaders(hosts: Sequence[Host], groups: int, patience: float = PATIENCE) -> None:
    until(f"all groups of {hosts[0].binary} have leaders",
          lambda: total(hosts, "groups") == len(hosts) * groups
          and total(hosts, "leading") == groups and total(hosts, "leaderless") == 0, patience,
          pause=0.05)


def kill_all(hosts: Sequence[Host]) -> None:
    for host in hosts:
        host.kill()


def sockets(hosts: Sequence[Host]) -> set[str]:
    return {name for host in hosts for name in host.descriptors() if name.startswith("socket:")}


def counts(hosts: Sequence[Host], command: str) -> collections.Counter[str]:
    return sum(map(collections.Counter, ask_all(hosts, command)), collections.Counter())


def p99(histogram: collections.Counter[str]) -> int:
    above = histogram.total() // 100
    for value in sorted(histogram, key=int, reverse=True):
        above -= histogram[value]
        if above < 0:
            return int(value)
    raise AssertionError("no write was acknowledged")


def load(hosts: Sequence[Host], seconds: float) -> Load:
    """Each host writes to the groups that it leads, with its share of the writes in flight."""
    leading = each(hosts, "leading")
    before, began = cpu_seconds(hosts), time.monotonic()
    for host, count in zip(hosts, leading, strict=True):
        host.call("load_led", round(WRITES_IN_FLIGHT * count / max(1, sum(leading))))
    time.sleep(seconds)
    outcomes = counts(hosts, "finish")
    took, used = time.monotonic() - began, cpu_seconds(hosts) - before
    slow = p99(counts(hosts, "latencies"))
    commits = outcomes.pop("acknowledged")
    return Load(commits / took, used / commits * 1e6, slow / 1000, outcomes)


def number(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.3g}"


def described(outcomes: collections.Counter[str]) -> str:
    return ", ".join(f"{count:,} {name}" for name, count in outcomes.most_common())


def take_turns(subjects: Iterable[Subject], rounds: int,
               measure: Callable[[Subject], T]) -> dict[Subject, list[T]]:
    """Calls `measure(subject)` in each round. Every second round reverses the order."""
    results: dict[Subject, list[T]] = {subject: [] for subject in subjects}
    for turn in range(rounds):
        for subject in reversed(results) if turn % 2 else results:
            results[subject].append(measure(subject))
    return results


class Parts:
    """A benchmark whose parts are methods. It collects the figures that miss their targets."""

    def __init__(self) -> None:
        self.shortfalls: list[str] = []

    def report(self, line: str, is_on_target: bool = True, target: str = "") -> None:
        print(f"  {line}", flush=True)
        if not is_on_target:
            self.shortfalls.append(f"{line} (target: {target})" if target else line)

    def run_part(self, part: str) -> None:
        getattr(self, part)()

    def run(self, parts: Sequence[str]) -> None:
        for part in parts:
            print(f"{part.replace('_', ' ')}:", flush=True)
            try:
                self.run_part(part)
            except AssertionError as failure:
                self.report(f"{part}: {failure}", False, "it ends")
        print("Short of its target:", *(self.shortfalls or ["nothing"]), sep="\n  ")


class Bench(Parts):
    def __init__(self, given: argparse.Namespace) -> None:
        super().__init__()
        self.quorate = Library("quorate", given.server, 1, wait_for_rest)
        self.dragonboat = given.dragonboat and Library(
            "dragonboat", given.dragonboat, 3, lambda *_: time.sleep(QUIESCE_SECONDS))
        self.baseline = given.baseline and Library("baseline", given.baseline, 1, wait_for_rest)
        self.directory = given.dir
        self.turns = given.turns
        self.huge_groups = given.huge
        self.busy_groups = given.busy
        self.network: Network | None = None
        if given.round_trip:
            if not Network.is_possible() or not isolate():
                skip_all("--round-trip needs /dev/net/tun and network namespaces; run as root")
            self.network = Network(3)
            self.network.set_round_trips(lambda *_: given.round_trip)

    @contextlib.contextmanager
    def empty_hosts(self, library: Library, **options: int) -> Iterator[list[Host]]:
        with three_hosts(library.server, self.directory, self.network, **options) as hosts:
            start_all(hosts)
            yield hosts

    @contextlib.contextmanager
    def resting(self, groups: int, **options: int) -> Iterator[list[Host]]:
        with self.empty_hosts(self.quorate, **options) as hosts:
            hosts[0].call("create", groups)
            wait_for_rest(hosts, groups)
            yield hosts

    def report_idle(self, hosts: list[Host], what: str, seconds_max: float) -> None:
        used = idle_cpu_seconds(hosts)
        self.report(f"{what}: {used:.2f} s of CPU a minute, {used / REST_PERIOD:.1%} of a core",
                    used <= seconds_max, f"{seconds_max} s")

    def report_rest(self, hosts: list[Host], groups: int, what: str, took: float) -> None:
        later = seconds_of(lambda: wait_for_rest(hosts, groups))
        self.report(f"{what}: {took:.1f} s; all rest after {took + later:.1f} s")

    def create(self, hosts: list[Host], groups: int) -> None:
        empty = resident_kib(hosts)
        took = seconds_of(lambda: hosts[0].call("create", groups))
        self.report_rest(hosts, groups, f"creating {groups:,} groups", took)
        size = (resident_kib(hosts) - empty) / groups
        self.report(f"{size:.1f} KiB for each idle replica, "
                    f"{max(len(host.descriptors()) for host in hosts)} descriptors for a host",
                    size <= REPLICA_KIB_MAX, f"{REPLICA_KIB_MAX} KiB")

    def huge(self) -> None:
        groups = self.huge_groups
        with self.empty_hosts(self.quorate) as hosts:
            self.create(hosts, groups)
            self.report_idle(hosts, f"{groups:,} idle groups", 0.2 * REST_PERIOD)
            kill_all(hosts)
            took = seconds_of(lambda: start_all(hosts))
            self.report(f"opening all hosts after SIGKILL: {took:.1f} s", took < 60, "60 s")
            took += seconds_of(lambda: wait_for_rest(hosts, groups))
            self.report(f"all rest after {took:.1f} s")

    def idle(self) -> None:
        with self.resting(MANY) as hosts:
            self.report_idle(hosts, f"{MANY:,} idle groups", 0.02 * REST_PERIOD)
        with self.resting(1000) as hosts:
            self.report_idle(hosts, "1,000 idle groups", 1)
            hosts.pop(0).kill()
            until("leaders", lambda: total(hosts, "leading") == 1000, PATIENCE)
            wait_for_rest(hosts, 1000)
            self.report_idle(hosts, "1,000 idle groups, one host down", 1)
            hosts.pop(0).kill()
            until("the end of all leaderships", lambda: total(hosts, "leaderless") == 1000,
                  PATIENCE)
            self.report_idle(hosts, "1,000 idle groups, two hosts down", 1)

    def spread(self) -> None:
        with self.resting(3000) as hosts:
            leading = each(hosts, "leading")
            self.report(f"3,000 groups that one host has created: the hosts lead {leading}",
                        all(900 <= count <= 1100 for count in leading), "1,000, within a tenth")

    def life_cycle(self) -> None:
        with self.empty_hosts(self.quorate) as hosts:
            self.create(hosts, MANY)
            took = seconds_of(lambda: hosts[2].call("stop"))
            self.report(f"stopping one host: {took:.1f} s; "
                        f"the others then lead {total(hosts[:2], 'leading'):,} groups")
            hosts[2].kill()
            wait_for_rest(hosts[:2], MANY)
            self.report_rest(hosts, MANY, "reopening it", seconds_of(lambda: start_all(hosts[2:])))
            kill_all(hosts)
            self.report_rest(hosts, MANY, "reopening all after SIGKILL",
                             seconds_of(lambda: start_all(hosts)))

    def failover(self) -> None:
        for how in signal.SIGKILL, signal.SIGSTOP:
            self.fail_over(how)

    def fail_over(self, how: signal.Signals) -> None:
        with self.resting(MANY) as (victim, *others):
            last = victim.call("led")[-1]  # the last one to hear of the lost link
            began = time.monotonic()
            victim.process.send_signal(how)
            others[0].call("write", last)
            took = time.monotonic() - began
            self.report(f"{how.name}: a group of that leader commits after {took:.1f} s",
                        took <= 3, "3 s")
            until("leaders", lambda: total(others, "leading") == MANY, PATIENCE, pause=0.2)
            took = time.monotonic() - began
            self.report(f"{how.name}: all {MANY:,} groups have leaders after {took:.1f} s",
                        took <= 10, "10 s")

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
            terms, connections = hosts[0].call("terms"), sockets(hosts)
            began = time.monotonic()
            ask_all(callers, *command)
            try:
                wait_for_rest(hosts, groups, RECOVERY_SECONDS)
                outcomes = counts(callers, "finish")
                end = f"{described(outcomes)}; all rest after {time.monotonic() - began:.1f} s"
                is_served = set(outcomes) <= {"acknowledged", "queue_full"}
            except AssertionError:
                end = (f"{RECOVERY_SECONDS} s later {total(hosts, 'in_flight'):,} writes are "
                       f"pending and {total(hosts, 'leaderless'):,} replicas have no leader")
                is_served = False
            terms = hosts[0].call("terms") - terms
            closed = len(connections - sockets(hosts))
            self.report(f"{groups:,} groups, {what}: {end}; {terms:,} new terms, "
                        f"{closed} sockets closed",
                        (is_served and terms <= groups // 100 and closed == 0) or not has_targets,
                        "no error but queue_full, no lost link, elections in at most 1% of groups")

    # ---- beside dragonboat

    def busy(self) -> None:
        for groups in self.busy_groups:
            peers = [self.baseline, self.dragonboat if groups == COMPARED else None]
            loads = self.write_in_turns([self.quorate, *filter(None, peers)], groups)
            for peer in filter(None, peers):
                pairs = list(zip(loads[self.quorate], loads[peer], strict=True))
                rate = statistics.median(a.per_second / b.per_second for a, b in pairs)
                cpu = statistics.median(a.cpu_microseconds / b.cpu_microseconds for a, b in pairs)
                line = f"{groups:,} groups / {peer.name}: rate {rate:.2f}, CPU {cpu:.2f}"
                if peer is self.baseline:
                    self.report(line, cpu <= CPU_MAX[groups], f"CPU {CPU_MAX[groups]}")
                else:
                    self.report(line, rate >= 10, "rate 10")
                    gain = statistics.median(b.p99_milliseconds / a.p99_milliseconds
                                             for a, b in pairs)
                    self.report(f"p99: {gain:.2f} times as good", gain >= 5, "5 times")

    def write_in_turns(self, libraries: list[Library], groups: int) -> dict[Library, list[Load]]:
        def measure(library: Library) -> Load:
            with self.empty_hosts(library) as hosts:
                library.create(hosts, groups)
                return self.settle_and_load(library, hosts, groups)

        loads = take_turns(libraries, self.turns, measure)
        for library, found in loads.items():
            figures = [(x.per_second, x.cpu_microseconds, x.p99_milliseconds) for x in found]
            rate, cpu, slow = (statistics.median(x) for x in zip(*figures, strict=True))
            self.report(f"{groups:,} groups, {library.name}: {number(rate)} commits a second, "
                        f"{number(cpu)} us of CPU each, p99 {number(slow)} ms",
                        library is not self.quorate or cpu <= CPU_MICROSECONDS_MAX[groups],
                        f"{CPU_MICROSECONDS_MAX[groups]} us")
        return loads

    def compare_idle(self) -> None:
        self.compare(self.idle_turn, 1)  # a turn takes minutes, and its figures vary little

    def compare_busy(self) -> None:
        self.compare(self.busy_turn, self.turns)

    def compare(self, turn: Callable[[Library], dict[Figure, float]], turns: int) -> None:
        if not self.dragonboat:
            skip("there is no dragonboat server. test/bench/run builds it if Go "
                 "is installed and can download its modules.")
            return
        results = [(turn(self.quorate), turn(self.dragonboat)) for _ in range(turns)]
        self.report(f"{COMPARED:,} groups; medians of {turns} turn(s):")
        for figure in results[0][0]:
            ours, theirs = (statistics.median(one[figure] for one in side)
                            for side in zip(*results, strict=True))
            more, less = (ours, theirs) if figure.is_more_better else (theirs, ours)
            ratio = more / less if less > 0 else float("inf")
            self.report(f"{figure.name}: quorate {number(ours)}, dragonboat {number(theirs)}; "
                        f"{ratio:.2f} times as good", ratio >= figure.aim, f"{figure.aim} times")

    def idle_turn(self, library: Library) -> dict[Figure, float]:
        with self.empty_hosts(library) as hosts:
            empty = resident_kib(hosts)
            library.create(hosts, COMPARED)
            library.wait_until_idle(hosts, COMPARED)
            return {IDLE_CPU: idle_cpu_seconds(hosts),
                    MEMORY: (resident_kib(hosts) - empty) / COMPARED}

    def settle_and_load(self, library: Library, hosts: list[Host], groups: int) -> Load:
        if library is self.dragonboat:
            time.sleep(3)  # leadership may still move
        else:
            wait_for_rest(hosts, groups)
        got = load(hosts, LOAD_SECONDS / 2)
        if got.failed:
            self.report(f"{library.name}: failed writes: {described(got.failed)}",
                        library is not self.quorate, "no write fails")
        return got

    def election_seconds(self, library: Library, hosts: list[Host],
                         wait: Callable[[float], object]) -> float:
        """How long `wait(patience)` takes. On two slow cores, the elections of dragonboat can use
        all CPU time and never end; the result is then infinite."""
        try:
            return seconds_of(lambda: wait(ELECTION_SECONDS_MAX))
        except AssertionError as failure:
            if library is self.quorate or any(host.process.poll() is not None for host in hosts):
                raise
            self.report(f"{library.name}: {failure}")
            return float("inf")

    def busy_turn(self, library: Library) -> dict[Figure, float]:
        with self.empty_hosts(library) as hosts:
            created = seconds_of(lambda: library.create(hosts, COMPARED))
            kill_all(hosts)
            reopened = seconds_of(lambda: start_all(hosts))
            reopened += self.election_seconds(
                library, hosts, lambda patience: wait_for_leaders(hosts, COMPARED, patience))
        with self.empty_hosts(library) as hosts:
            library.create(hosts, COMPARED)
            self.settle_and_load(library, hosts, COMPARED)
            leading = each(hosts, "leading")
            hosts.pop(leading.index(max(leading))).kill()
            hosts[0].tell("write_all")
            failover = self.election_seconds(library, hosts, hosts[0].answer)
        with self.empty_hosts(library) as hosts:
            library.create(hosts, 1)
            one = self.settle_and_load(library, hosts, 1)
        return {CREATE: created, REOPEN: reopened, FAILOVER: failover,
                COMMITS_OF_ONE: one.per_second}


PARTS = ["overload", "overload_without_bound", "failover", "spread", "life_cycle", "busy", "idle",
         "huge", "compare_idle", "compare_busy"]


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError("it must be at least 1")
    return int(text)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program group_server")
    parser.add_argument("--dir", default=tempfile.gettempdir(), help="where the logs are written")
    parser.add_argument("--only", nargs="+", choices=PARTS, default=PARTS)
    parser.add_argument("--dragonboat", help="the program dragonboat_server")
    parser.add_argument("--baseline", help="the program group_server of d70280c1")
    parser.add_argument("--turns", type=positive, default=7, help="of busy and compare_busy")
    parser.add_argument("--huge", type=positive, default=100_000, metavar="GROUPS",
                        help="of the part huge")
    parser.add_argument("--busy", type=int, nargs="+", choices=CPU_MAX, default=list(CPU_MAX),
                        help="the numbers of groups in the part busy")
    parser.add_argument("--round-trip", type=positive, metavar="MS", help="between the hosts")
    given = parser.parse_args()
    bench = Bench(given)
    bench.run(given.only)


if __name__ == "__main__":
    main()
