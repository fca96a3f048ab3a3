# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""What defaults.py measures, and how its figures are compared with their goals."""
import statistics
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from bounds import Bound
from comparison import ratios, spread

BASELINE = "fb26f50a"
EMBEDDED = ("node", "threaded_node")
INTERFACES = (*EMBEDDED, "client", "http")
SIZES = ("small", "medium", "large")

Rounds = Sequence[Mapping[str, float]]  # each round has its values by name; times are in seconds


class Figure(NamedTuple):
    name: str
    relative_to: str  # BASELINE, or the name of another value of the same round; empty for a count
    goal: Bound | None = None
    unit: str = "ms"


class Scenario(NamedTuple):
    size_unit: str
    sizes: tuple[int, int, int]  # in the order of SIZES; 0 if there is no such size
    interfaces: tuple[str, ...]
    figures: list[Figure]
    program: str = "nodes"  # for the embedded interfaces; the baseline lacks "rules"


SCENARIOS = {
    "elections": Scenario("keys", (30_000, 3_000_000, 30_000_000), (*EMBEDDED, "http"), [
        Figure("elections", "", Bound(most=0))]),
    "snapshot": Scenario("keys", (10_000, 1_000_000, 10_000_000), INTERFACES, [
        Figure("timer", BASELINE, Bound(most=0.05)),
        Figure("pause", BASELINE, Bound(most=0.5)),
        Figure("other_write", BASELINE)]),
    "restart": Scenario("nodes", (0, 3, 30), INTERFACES, [
        Figure("restart", BASELINE, Bound(most=0.15)),
        Figure("stop", BASELINE, Bound(most=0.1))]),
    # HTTP accepts 1 MiB.
    "json": Scenario("bytes", (10_000, 1_000_000, 0), ("http",), [
        Figure("bytes", BASELINE, Bound(most=0.25)),
        Figure("doubles", BASELINE, Bound(most=0.45)),
        Figure("integers", BASELINE, Bound(most=0.7))]),
    "codec": Scenario("numbers", (10_000, 1_000_000, 10_000_000), ("node",), [
        Figure(f"{step}_{kind}", f"copy_{kind}", Bound(most=1.5))
        for kind in ("integers", "doubles", "arrays") for step in ("encode", "decode")], "codec"),
    "backup": Scenario("keys", (10_000, 1_000_000, 10_000_000), (*EMBEDDED, "http"), [
        Figure("backup", "plain_write", Bound(most=2)),
        Figure("copy", "plain_write"),
        Figure("restore", "plain_write", Bound(most=2))]),
    # The second snapshot, after 128 MiB, compacts the log.
    "catch_up": Scenario("commands", (5_000, 500_000, 900_000), (*EMBEDDED, "http"), [
        Figure("catch_up", "plain_write", Bound(most=2))]),
    "writes": Scenario("nodes", (0, 3, 0), INTERFACES, [
        Figure(f"rate_{width}", BASELINE, Bound(least=0.9), "writes/s") for width in (1, 64)]),
    "admin": Scenario("requests", (0, 300, 0), ("http",), [Figure("request", BASELINE)]),
    # A rule can have 16 voters.
    "founding": Scenario("nodes", (0, 3, 15), EMBEDDED, [Figure("start", "bootstrap")], "rules"),
    "members": Scenario("nodes", (0, 3, 15), EMBEDDED, [
        Figure(call, "write") for call in ("add", "replace", "remove", "adopt_rule")], "rules"),
    "leader_wait": Scenario("nodes", (0, 3, 15), EMBEDDED, [
        Figure("waiting_write", "waiting_program")], "rules"),
}


def compare(figure: Figure, ours: Rounds, baseline: Rounds) -> tuple[str, float]:
    """Returns a description, and the number that the goal applies to: the highest count, or the
    median of the ratios within each round. `baseline` is empty if that has not run."""
    def values(rounds: Rounds, name: str = figure.name) -> list[float]:
        return [each[name] for each in rounds]

    def median(rounds: Rounds, name: str = figure.name) -> str:
        value = statistics.median(values(rounds, name)) * (1000 if figure.unit == "ms" else 1)
        return f"{value:,.0f} {figure.unit}" if value >= 100 else f"{value:.3g} {figure.unit}"

    def counts(rounds: Rounds) -> str:
        return f"{sum(values(rounds)):g} in {len(rounds)} rounds"

    def to_limit(rounds: Rounds) -> list[float]:
        return ratios(values(rounds), values(rounds, figure.relative_to))

    if not figure.relative_to:
        return (counts(ours) + (f"; {BASELINE}: {counts(baseline)}" if baseline else ""),
                max(values(ours)))
    if figure.relative_to == BASELINE:
        found = ratios(values(ours), values(baseline))
        text = f"{spread(found)} = {median(ours)} / {median(baseline)} of {BASELINE}"
    else:
        found = to_limit(ours)
        text = (f"{spread(found)} = {median(ours)} / {median(ours, figure.relative_to)} of "
                f"{figure.relative_to}")
        if baseline:
            text += f"; {BASELINE}: {statistics.median(to_limit(baseline)):.2f}"
    return text, statistics.median(found)
