# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""programs.py QUORUM_LAB [COUNT]: the best strategies of random systems of up to nine nodes,
against a linear program that shares nothing with the library's. It has a variable for every
resilient set, not only the useful ones, finds them by trying each failure, and is solved by HiGHS.
"""
import collections
import dataclasses
import functools
import itertools
import random
import shlex
import sys

import numpy as np
from problems import NAMES, Problem, ask, figure
from scipy.optimize import linprog

MEASURES = ("load", "latency", "network")
TOLERANCE = 1e-6


@dataclasses.dataclass
class Gate:
    threshold: int
    parts: list[tuple["Gate | int", int]]  # each with its weight

    def text(self) -> str:
        parts = (f"{NAMES[p] if isinstance(p, int) else p.text()}:{w}" for p, w in self.parts)
        return f"{self.threshold} of ({', '.join(parts)})"

    def dual(self) -> "Gate":
        parts = [(p if isinstance(p, int) else p.dual(), w) for p, w in self.parts]
        return Gate(sum(w for _, w in parts) + 1 - self.threshold, parts)

    def decides(self, sets: np.ndarray) -> np.ndarray:
        held = sum(w * (sets >> p & 1 if isinstance(p, int) else p.decides(sets))
                   for p, w in self.parts)
        return held >= self.threshold


def random_gate(rng: random.Random, nodes: list[int], depth: int = 0) -> Gate:
    """Each node stands in it; some stand in two places, and some parts have weights."""
    groups = collections.defaultdict(list)
    count = rng.randint(1, len(nodes))
    for node in nodes:
        groups[rng.randrange(count) if depth < 2 else node].append(node)
    parts: list[Gate | int] = []
    for group in groups.values():
        if len(group) > 1 and rng.random() < 0.3:
            group = sorted({*group, rng.choice(nodes)})
        parts.append(group[0] if len(group) == 1 else random_gate(rng, group, depth + 1))
    heaviest = rng.choice([1, 1, 3])
    weights = [rng.randint(1, heaviest) for _ in parts]
    threshold = rng.choice([rng.randint(1, sum(weights)), sum(weights) // 2 + 1])
    return Gate(threshold, list(zip(parts, weights, strict=True)))


def random_problem(rng: random.Random, count: int) -> Problem:
    def values(least: float) -> list[float]:
        draw = rng.choice([lambda: 1.0, lambda: float(rng.randint(1, 3)),
                           lambda: rng.uniform(1, 10), lambda: 10 ** rng.uniform(0, 3)])
        return [least * draw() for _ in range(count)]

    fractions = (rng.choice([0.0, 0.5, 1.0, rng.random(), rng.random()])
                 for _ in range(rng.choice([1, 1, 2, 4])))
    return Problem(values(rng.choice([100, 1000])), values(100), values(1),
                   {fraction: rng.uniform(0.1, 1) for fraction in fractions},
                   rng.choice(MEASURES), {}, rng.choice([0, 0, 0, 0, 1, 1, 2]))


def columns(gate: Gate, p: Problem) -> tuple[np.ndarray, np.ndarray]:
    """Of each resilient set: which nodes it has, as a column, and when its answers decide."""
    count = len(p.latencies)
    sets = np.arange(1 << count)
    decides = gate.decides(sets)
    resilient = decides.copy()
    for down in itertools.combinations(range(count), min(p.resilience, count)):
        resilient &= decides[sets & ~sum(1 << node for node in down)]
    sets = sets[resilient]
    latency = np.zeros(len(sets))
    for time in sorted(p.latencies, reverse=True):
        answered = sum(1 << node for node in range(count) if p.latencies[node] <= time)
        latency[decides[sets & answered]] = time
    return np.array([sets >> node & 1 for node in range(count)]), latency


def optimum(elect: Gate, commit: Gate, p: Problem) -> float | None:
    (reads, read_times), (writes, write_times) = columns(elect, p), columns(commit, p)
    if len(read_times) == 0 or len(write_times) == 0:
        return None
    weights = np.array(list(p.reads.values())) / sum(p.reads.values())
    mean = float(weights @ list(p.reads))
    unit = max(p.read_capacities + p.write_capacities)  # loads are multiples of 1 / unit
    no_load = np.zeros(len(weights))
    costs = {"load": np.r_[0 * read_times, 0 * write_times, weights],
             "latency": np.r_[mean * read_times, (1 - mean) * write_times, no_load],
             "network": np.r_[mean * reads.sum(0), (1 - mean) * writes.sum(0), no_load]}
    scale = {"load": unit, "latency": 1, "network": 1}
    rows = [np.r_[fraction * unit / p.read_capacities[node] * reads[node],
                  (1 - fraction) * unit / p.write_capacities[node] * writes[node], -busiest]
            for fraction, busiest in zip(p.reads, np.eye(len(weights)), strict=True)
            for node in range(len(p.latencies))]
    bounds = [0.0] * len(rows) + [most * scale[m] for m, most in p.limits.items()]
    rows += [costs[m] for m in p.limits]
    sums = [np.r_[0 * read_times + i, 0 * write_times + 1 - i, no_load] for i in (0, 1)]
    solved = linprog(costs[p.minimize], rows, bounds, sums, [1, 1],
                     options={"primal_feasibility_tolerance": 1e-9,
                              "dual_feasibility_tolerance": 1e-9})
    if solved.status not in (0, 2):
        raise RuntimeError(solved.message)
    return solved.fun / scale[p.minimize] if solved.status == 0 else None


def compare(lab: str, seed: int) -> tuple[float | None, list[str]]:
    """The relative difference, or nothing if both sides find no strategy; and the command."""
    rng = random.Random(seed)
    nodes = list(range(rng.choice([1, 2, 3, 4, 5, 5, 6, 6, 7, 7, 8, 8, 9, 9, 9])))
    elect = random_gate(rng, nodes)
    commit = elect.dual()
    if rng.random() < 0.2:  # it commits with fewer sets than it might
        commit = Gate(2, [(commit, 1), (random_gate(rng, nodes), 1)])
    p = random_problem(rng, len(nodes))
    best = functools.partial(optimum, elect, commit)
    # A limit lies near the least that its measure can be, so it often binds, or cannot be kept.
    least = {m: best(dataclasses.replace(p, minimize=m))
             for m in MEASURES if m != p.minimize and rng.random() < 0.35}
    p.limits = {m: max(value * rng.uniform(0.95, 1.5), 1 if m == "network" else 0)
                for m, value in least.items() if value}
    words = ["strategy", f"commit {commit.text()} elect {elect.text()}", *p.options()]
    expected, lines = best(p), ask(lab, words)
    if expected is None or lines is None:
        return (None if expected is None and lines is None else 1.0), words
    beyond = [figure(lines, m) / most - 1 for m, most in p.limits.items()]
    return max([abs(figure(lines, p.minimize) / expected - 1), *beyond]), words


def main() -> int:
    count = int(sys.argv[2]) if len(sys.argv) > 2 else 10_000
    differences, seed = [], 0
    while len(differences) < count:  # those without a strategy come on top
        seed += 1
        difference, words = compare(sys.argv[1], seed)
        if difference is not None:
            differences.append(difference)
            if difference > TOLERANCE:
                print(f"seed {seed}: differs by {difference:.1e}: quorum_lab {shlex.join(words)}")
    failed = sum(difference > TOLERANCE for difference in differences)
    print(f"programs: {count} strategies, {failed} differ; the largest relative difference is "
          f"{max(differences):.1e}; for {seed - count} more systems both sides find no strategy")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
