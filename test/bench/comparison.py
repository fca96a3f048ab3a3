# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""What the benchmarks share that run a service beside an earlier release and etcd."""
import argparse
import base64
import contextlib
import pathlib
import statistics
import sys
import tempfile
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import NoReturn, TypeVar

from bounds import Bound
from cluster import Client, Json, skip
from groups import Parts, take_turns
from service import Clusters

T = TypeVar("T")


def post(client: Client, path: str, body: object) -> Json:
    status, answer = client.send(path, body).receive()
    assert status == 200, f"{path}: status {status}: {answer}"
    return answer


def encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()


def spread(values: Sequence[float], digits: int = 2) -> str:
    return (f"{statistics.median(values):,.{digits}f} ({min(values):,.{digits}f} to "
            f"{max(values):,.{digits}f})")


def ratios(ours: Sequence[float], theirs: Sequence[float]) -> list[float]:
    return [a / b if b else float("inf") for a, b in zip(ours, theirs, strict=True)]


class Comparison(Parts):
    """Its subjects are "quorate", and if they are given, "baseline" and "etcd"."""

    def __init__(self, parser: argparse.ArgumentParser, parts: Sequence[str]) -> None:
        super().__init__()
        parser.add_argument("bin", type=pathlib.Path, metavar="BIN")
        parser.add_argument("--baseline", type=pathlib.Path, metavar="BIN",
                            help="the programs of d70280c1")
        parser.add_argument("--etcd", help="the etcd binary; without it, etcd is left out")
        parser.add_argument("--dir", default=tempfile.gettempdir(), help="for the logs")
        parser.add_argument("--rounds", type=int, choices=range(1, 1000), default=7, metavar="N")
        parser.add_argument("--only", nargs="+", choices=parts, default=parts)
        self.given = parser.parse_args()
        self.releases = {"quorate": self.given.bin}
        if self.given.baseline:
            self.releases["baseline"] = self.given.baseline
        self.leaders: dict[str, Callable[[], str]] = {}

    def main(self) -> NoReturn:
        self.run(self.given.only)
        sys.exit(3 if self.shortfalls else 0)

    def judge(self, what: str, found: list[float], bound: Bound) -> None:
        self.report(f"{what}: {spread(found)}", bound.allows(statistics.median(found)), str(bound))

    @contextlib.contextmanager
    def clusters(self, program: str) -> Iterator[None]:
        """Runs three servers of each subject."""
        with Clusters(self.given.dir) as clusters:
            self.leaders = {name: clusters.of_quorate(bin / program)
                            for name, bin in self.releases.items()}
            if self.given.etcd:
                self.leaders["etcd"] = clusters.of_etcd(self.given.etcd)
            else:
                skip("etcd: name its binary with --etcd")
            yield

    def in_turns(self, measure: Callable[[str, str], T]) -> dict[str, list[T]]:
        """Calls `measure(subject, address of its leader)` in each round."""
        return self.take_turns(self.leaders, lambda name: measure(name, self.leaders[name]()))

    def take_turns(self, subjects: Iterable[str],
                   measure: Callable[[str], T]) -> dict[str, list[T]]:
        return take_turns(subjects, self.given.rounds, measure)
