# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""searches.py QUORUM_LAB [SECONDS]: searches over nine nodes. Each must end within ten seconds of
one core, with a system at least as good as quoracle finds in so many seconds. quoracle's systems
need distinct terms, so quorum_lab searches with those; HiGHS computes the figure of its system
anew."""
import datetime
import os
import re
import sys
import types

import quoracle
from problems import NAMES, Problem, ask, figure
from programs import Gate, optimum

WRITES = [2000.0, 1000.0, 2000.0, 1000.0, 2000.0, 1000.0, 2000.0, 1000.0, 2000.0]
READS = [2 * capacity for capacity in WRITES]
UNEVEN = [500.0, 800.0, 1000.0, 1300.0, 1700.0, 2000.0, 2400.0, 3000.0, 4000.0]
LATENCIES = [1.0, 1.0, 3.0, 4.0, 5.0, 6.0, 8.0, 9.0, 12.0]
# What is asked: a name, the problem, and how many failures the system must survive.
SEARCHES = [
    ("equal nodes, load", Problem([1000.0] * 9, [1000.0] * 9, LATENCIES, {0.9: 1}), 2),
    ("two sizes, load at three fractions",
     Problem(READS, WRITES, LATENCIES, {0.9: 1, 0.5: 2, 0.1: 1}), 1),
    ("nine sizes, load", Problem([3 * c for c in UNEVEN], UNEVEN, LATENCIES, {0.7: 1}), 2),
    ("nine sizes, 1-resilient load",
     Problem([3 * c for c in UNEVEN], UNEVEN, LATENCIES, {0.7: 1}, resilience=1), 1),
    ("two sizes, latency at 4000 a second",
     Problem(READS, WRITES, LATENCIES, {0.5: 1}, "latency", {"load": 1 / 4000}), 1),
]


def processor_time() -> datetime.datetime:
    return datetime.datetime.min + datetime.timedelta(seconds=sum(os.times()[:4]))


def by_quoracle(p: Problem, survive: int, seconds: float) -> tuple[float, str]:
    nodes = [quoracle.Node(NAMES[i], read_capacity=p.read_capacities[i],
                           write_capacity=p.write_capacities[i],
                           latency=datetime.timedelta(seconds=latency))
             for i, latency in enumerate(p.latencies)]
    # Its timeout goes by processor time, so that a busy machine takes nothing from it.
    sys.modules["quoracle.search"].datetime = types.SimpleNamespace(
        timedelta=datetime.timedelta, datetime=types.SimpleNamespace(now=processor_time))
    try:
        system, strategy = quoracle.search(
            nodes, read_fraction=p.reads, optimize=p.minimize, resilience=survive, f=p.resilience,
            load_limit=p.limits.get("load"), timeout=datetime.timedelta(seconds=seconds))
    except ValueError:
        return float("inf"), "none"
    return (strategy.load(p.reads) if p.minimize == "load"
            else strategy.latency(p.reads).total_seconds()), str(system.reads)


def read_gate(words: list[str]) -> Gate:
    """Takes one rule from the front of the words of a system's text."""
    gate = Gate(int(words.pop(0)), [])
    words.pop(0)  # of
    while words.pop(0) != ")":
        part = read_gate(words) if words[0].isdigit() else NAMES.index(words.pop(0))
        gate.parts.append((part, int(words.pop(0)[1:]) if words[0].startswith(":") else 1))
    return gate


def judged(text: str, p: Problem, survive: int) -> float:
    """The figure of a system by HiGHS; infinite unless it survives so many failures."""
    rules = [read_gate(re.findall(r":?\w+|[(),]", rule))
             for rule in text.removeprefix("commit ").split(" elect ")]
    tolerant = Problem(p.read_capacities, p.write_capacities, p.latencies, p.reads,
                       resilience=survive)
    value = optimum(rules[-1], rules[0], tolerant) and optimum(rules[-1], rules[0], p)
    return value or float("inf")


def seconds_of_children() -> float:
    return os.times().children_user + os.times().children_system


def main() -> int:
    seconds = float(sys.argv[2]) if len(sys.argv) > 2 else 60
    failed = 0
    for name, p, survive in SEARCHES:
        before = seconds_of_children()
        lines = ask(sys.argv[1], ["search", "--terms", "distinct", "--survive", str(survive),
                                  *p.options()])
        took = seconds_of_children() - before
        text = next(line for line in lines if " of (" in line)
        ours = figure(lines, p.minimize)
        theirs, their_reads = by_quoracle(p, survive, seconds)
        is_true = abs(judged(text, p, survive) / ours - 1) <= 1e-6
        is_good = is_true and took < 10 and ours <= theirs * (1 + 1e-6)
        failed += not is_good
        print(f"{name}, survives {survive}: {'ok' if is_good else 'FAILED'}\n"
              f"  quorate  {p.minimize} {ours:.6g} in {took:.1f} s: {text}\n"
              f"  quoracle {p.minimize} {theirs:.6g} in {seconds:.0f} s: reads {their_reads}",
              flush=True)
    print(f"searches: {len(SEARCHES)}, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
