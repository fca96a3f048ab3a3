# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Puts a load on a server that speaks the Redis protocol, with Debian's redis-benchmark."""
import csv
import dataclasses
import statistics
import subprocess
from collections.abc import Iterable
from typing import NamedTuple

from cluster import endpoint


class Figures(NamedTuple):
    per_second: float
    p50_ms: float
    p99_ms: float


@dataclasses.dataclass(frozen=True)
class Load:
    command: str  # "set" or "get"
    at_once: int = 1  # requests that each client has under way
    clients: int = 64
    keys: int = 100_000  # each request draws one of so many keys
    value_bytes: int = 100

    def name(self) -> str:
        return f"{self.command.upper()}, {self.at_once:2} at once"

    def run(self, at: str, requests: int) -> Figures:
        """Sends so many requests. An error reply ends the program."""
        words = ["redis-benchmark", "--csv", "-p", endpoint(at)[1], "-t", self.command,
                 "-n", requests, "-c", self.clients, "-P", self.at_once, "-r", self.keys,
                 "-d", self.value_bytes]
        out = subprocess.run(list(map(str, words)), stdout=subprocess.PIPE, text=True, check=True,
                             timeout=600).stdout
        row = next(csv.DictReader(out.splitlines()))
        return Figures(*(float(row[name]) for name in ("rps", "p50_latency_ms", "p99_latency_ms")))

    def measure(self, at: str, seconds: float) -> Figures:
        """Runs for about so long; a short run before it finds the rate."""
        least = 4 * self.clients * self.at_once
        trial = self.run(at, max(least, min(20_000, (16 << 20) // self.value_bytes)))
        return self.run(at, max(least, int(trial.per_second * seconds)))


def medians(rounds: Iterable[Figures]) -> Figures:
    return Figures(*map(statistics.median, zip(*rounds, strict=True)))
