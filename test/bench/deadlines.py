#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures the replicated clock and deadlines, in under five minutes (README.md).

BIN has the program bench_deadlines. Each cluster has three processes, which sync their logs. Exits
with 3 if a figure is out of bounds (bounds.py). Needs Linux, and an otherwise idle system."""
import argparse
import contextlib
import pathlib
import statistics
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence

sys.path.append(f"{sys.path[0]}/../support")
sys.path.append(f"{sys.path[0]}/../servers/groups")
import bounds
from cluster import until
from groups import REST_PERIOD, Parts, cpu_seconds
from hosts import Host, ask_all, each, start_all, three_hosts, total, wait_for_rest

Figures = dict[str, float]

SAMPLES = 1000  # deadlines, for one distribution of delays
ROUND_SECONDS = 0.4
HOUR = 3600
STAMP_PERIOD = HOUR / 10  # seconds between two idle stamps, when the deadline is an hour away
FIRED_PER_SECOND_MIN = 20_000  # a leader that takes the deadline for stuck fires 1,024 a second


def arm(host: Host, count: int, first: float, step: float = 0, pause: float = 0) -> None:
    """Asks for deadlines from the time.monotonic() `first` on. The caller reads the answer."""
    host.tell("arm", count, *(round(seconds * 1e9) for seconds in (pause, first, step)))


def arm_all(hosts: Sequence[Host], due: float) -> None:
    """Gives each group one deadline."""
    for host, count in zip(hosts, each(hosts, "leading"), strict=True):
        arm(host, count, due)
    for host in hosts:
        host.answer()


def sleep_until(instant: float) -> None:
    time.sleep(max(0, instant - time.monotonic()))


def fired(hosts: Sequence[Host]) -> int:
    """The deadlines that the slowest of these has handled."""
    return int(min(answer["count"] for answer in ask_all(hosts, "fired")))


def leader_of(nodes: Sequence[Host]) -> Host:
    until("a leader", lambda: total(nodes, "leading") == 1, pause=0.05)
    return nodes[each(nodes, "leading").index(1)]


def rate(answer: Figures) -> float:
    return answer["writes"] / answer["seconds"]


def load(nodes: Sequence[Host], width: int, seconds: float) -> tuple[float, float]:
    """Returns the writes per second, and the microseconds of CPU time for each."""
    leader = leader_of(nodes)
    before = cpu_seconds(nodes)
    leader.call("load", width)
    time.sleep(seconds)
    answer = leader.call("finish")
    return rate(answer), (cpu_seconds(nodes) - before) * 1e6 / answer["writes"]


class Bench(Parts):
    def __init__(self, given: argparse.Namespace) -> None:
        super().__init__()
        self.given = given

    @contextlib.contextmanager
    def cluster(self, kind: str) -> Iterator[list[Host]]:
        program = str(self.given.bin / "bench_deadlines")
        with three_hosts(program, self.given.dir) as hosts:
            for host in hosts:
                host.flags.append(kind)
            start_all(hosts)
            yield hosts

    @contextlib.contextmanager
    def resting(self, groups: int) -> Iterator[list[Host]]:
        with self.cluster("host") as hosts:
            hosts[0].call("create", groups)
            wait_for_rest(hosts, groups)
            yield hosts

    def delay(self) -> None:
        with self.cluster("timed") as nodes:
            leader = leader_of(nodes)
            self.report_delay("an idle node", leader, SAMPLES)
            leader.call("load", 64)
            self.report_delay("a node with 64 writes in flight", leader, SAMPLES)
        with self.resting(3 * SAMPLES) as hosts:
            self.report_delay("resting groups", hosts[0], each(hosts, "leading")[0])

    def report_delay(self, what: str, leader: Host, count: int) -> None:
        """All deadlines are set before the first is due, so those writes fire none."""
        pause, step = 0.0015, 0.0037
        first = time.monotonic() + count * pause + 1.5  # by then the groups rest again
        before = fired([leader])
        arm(leader, count, first, step, pause)
        commit = leader.answer()
        sleep_until(first + count * step)
        until("all deadlines", lambda: fired([leader]) == before + count, 30)
        late = leader.call("delays")
        self.report(f"{what}: a deadline fires after {late['p50_ms']:.2f} / {late['p99_ms']:.2f} "
                    f"ms (p50 / p99; {late['min_ms']:.2f} to {late['max_ms']:.2f}); a commit takes "
                    f"{commit['p50_ms']:.2f} / {commit['p99_ms']:.2f} ms",
                    bounds.is_prompt(late, commit),
                    f"never early, and {bounds.MEDIAN_DELAY} / {bounds.P99_DELAY} ms later")

    def writes(self) -> None:
        with self.cluster("timed") as timed, self.cluster("untimed") as untimed:
            leader = leader_of(timed)
            arm(leader, 1, time.monotonic() + HOUR)
            leader.answer()
            for nodes in timed, untimed:  # fresh memory and fresh files are slower
                load(nodes, 256, 1.5)
            for width, rounds in (64, self.given.rounds), (1, (self.given.rounds + 1) // 2):
                ours: list[tuple[float, float]] = []
                theirs: list[tuple[float, float]] = []
                sides = [(timed, ours), (untimed, theirs)]
                for _ in range(rounds):
                    for nodes, results in sides:
                        results.append(load(nodes, width, ROUND_SECONDS))
                    sides.reverse()
                self.report_writes(width, ours, theirs)

    def report_writes(self, width: int, timed: list[tuple[float, float]],
                      untimed: list[tuple[float, float]]) -> None:
        ratios = [a[0] / b[0] for a, b in zip(timed, untimed, strict=True)]
        ratio = statistics.median(ratios)
        medians = [map(statistics.median, zip(*side, strict=True)) for side in (timed, untimed)]
        texts = [f"{writes:,.0f} writes/s ({cpu:.1f} us of CPU each)" for writes, cpu in medians]
        self.report(f"{width} in flight: timed {texts[0]}, untimed {texts[1]}; ratio {ratio:.2f} "
                    f"({min(ratios):.2f} to {max(ratios):.2f} in {len(ratios)} rounds)",
                    width == 1 or bounds.TIMED_RATE.allows(ratio), str(bounds.TIMED_RATE))

    def idle_groups(self) -> None:
        """No idle stamp is due within six minutes. So the second minute gets its share of stamps
        from extra deadlines, which are spread evenly so that no two share a sync."""
        groups = self.given.groups
        with self.resting(groups) as hosts:
            arm_all(hosts, time.monotonic() + HOUR)
            wait_for_rest(hosts, groups)
            quiet, quiet_stamps = self.idle_minute(hosts)
            share = REST_PERIOD / STAMP_PERIOD
            first = time.monotonic() + 4
            counts = [round(share * leading + 0.5) for leading in each(hosts, "leading")]
            step = (REST_PERIOD - 4) / max(counts)  # a later deadline would get two stamps
            for i, (host, count) in enumerate(zip(hosts, counts, strict=True)):
                arm(host, count, first + step * i / len(hosts), step)
                host.answer()
            wait_for_rest(hosts, groups)
            busy, stamps = self.idle_minute(hosts)
        if stamps - quiet_stamps < share * groups:
            raise AssertionError(f"the two minutes had {quiet_stamps} and {stamps} stamps")
        cost = (busy - quiet) / (stamps - quiet_stamps)
        self.report(f"{groups:,} groups, {quiet_stamps} stamps in a minute: "
                    f"{quiet / REST_PERIOD:.2%} of a core at the busiest host")
        self.report(f"{stamps:,} stamps in a minute, as with deadlines an hour away: "
                    f"{busy / REST_PERIOD:.2%}", bounds.IDLE_CPU.allows(busy / REST_PERIOD),
                    f"{bounds.IDLE_CPU} of a core")
        self.report(f"a stamp takes {cost * 1e6:.0f} us; in the last ten minutes, with a stamp per "
                    f"group and minute, that would be {(quiet + cost * groups) / REST_PERIOD:.2%}")

    @staticmethod
    def idle_minute(hosts: Sequence[Host]) -> tuple[float, int]:
        """Returns the CPU seconds of the busiest host, and the number of new entries."""
        entries = each(hosts, "entries")[0]
        before = [host.cpu_seconds() for host in hosts]
        time.sleep(REST_PERIOD)
        used = max(host.cpu_seconds() - b for host, b in zip(hosts, before, strict=True))
        return used, each(hosts, "entries")[0] - entries

    def due_groups(self) -> None:
        groups = self.given.groups
        with self.resting(groups) as hosts:
            terms = total(hosts, "terms")
            due = time.monotonic() + 2 + groups / 2500
            arm_all(hosts, due)
            wait_for_rest(hosts, groups)
            assert time.monotonic() <= due, "the groups did not rest in time; the system is busy"
            sleep_until(due)
            until("all deadlines", lambda: fired(hosts) == groups, 60, pause=0.2)
            wait_for_rest(hosts, groups)
            rested = time.monotonic() - due
            delays = ask_all(hosts, "delays")
            terms = total(hosts, "terms") - terms
        self.report(f"{groups:,} resting groups are due together: all fire within "
                    f"{max(d['max_ms'] for d in delays) / 1000:.2f} s, and rest after "
                    f"{rested:.1f} s; {terms} new terms in all replicas",
                    terms == 0 and min(d["min_ms"] for d in delays) >= 0,
                    "no election, and never early")

    def million(self) -> None:
        many = self.given.pending
        with self.cluster("timed") as nodes:
            leader = leader_of(nodes)
            terms = leader.call("status")["terms"]
            few_rate = rate(leader.call("fill", 200_000, 1000))
            empty = leader.resident_bytes()
            leader.call("fill", many, many)
            size = (leader.resident_bytes() - empty) / many
            many_rate = rate(leader.call("fill", 200_000, many))
            self.report(f"writes that set a deadline, 256 in flight: {few_rate:,.0f}/s with 1,000 "
                        f"pending, {many_rate:,.0f}/s with {many:,}; {size:.0f} bytes for each")
            leader.call("skip")
            began, entries = time.monotonic(), leader.call("status")["entries"]
            with contextlib.suppress(AssertionError):  # the report says how many are left
                until("all", lambda: fired(nodes) == many, 1 + many / FIRED_PER_SECOND_MIN,
                      pause=0.05)
            took, count = time.monotonic() - began, fired(nodes)
            stamps = leader.call("status")["entries"] - entries
            terms = max(each(nodes, "terms")) - terms
            self.report(f"all are due together: {count:,} fire in {took:.1f} s, with {stamps:,} "
                        f"stamps; {terms} new terms",
                        count == many and terms == 0,
                        f"all, at {FIRED_PER_SECOND_MIN:,} a second or more, and no election")
            for count in 1000, many:
                times = leader.call("operations", count)
                self.report(f"the container alone with {count:,} deadlines, ns for each: "
                            + ", ".join(f"{name} {ns:,.0f}" for name, ns in times.items()))


PARTS = ["delay", "writes", "idle_groups", "due_groups", "million"]


def at_least_1000(text: str) -> int:
    if int(text) < 1000:
        raise argparse.ArgumentTypeError("it must be at least 1000")
    return int(text)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=pathlib.Path, metavar="BIN")
    parser.add_argument("--dir", default=tempfile.gettempdir(), help="the directory for the logs")
    parser.add_argument("--only", nargs="+", choices=PARTS, default=PARTS)
    parser.add_argument("--rounds", type=int, choices=range(1, 1000), default=21, metavar="N",
                        help="of the part writes")
    parser.add_argument("--groups", type=at_least_1000, default=10_000)
    parser.add_argument("--pending", type=at_least_1000, default=1_000_000,
                        help="the deadlines of the part million")
    bench = Bench(parser.parse_args())
    bench.run(bench.given.only)
    sys.exit(3 if bench.shortfalls else 0)


if __name__ == "__main__":
    main()
