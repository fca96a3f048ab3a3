#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Compares three stock servers with three nodes without a server, with kv, etcd and Aeron.

All clusters have their logs on one disk and sync them. bench_service is the client of each, at the
leader. The loads take turns within each round, and a ratio is the median of the rounds' ratios."""
import argparse
import contextlib
import json
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Callable
from typing import NamedTuple

sys.path.append(f"{sys.path[0]}/../support")
import aeron_cluster
from cluster import Cluster, Program, Server, is_listening, skip, temporary_folder, until


class Figures(NamedTuple):
    per_second: float
    p50_us: float
    p99_us: float


Load = tuple[str, int]  # the kind that bench_service knows, and the requests in flight
LOADS: list[Load] = [
    ("nodes", 1), ("stream", 1), ("nodes", 1024), ("stream", 1024), ("nodes", 64), ("stream", 64),
    ("etcd-grpc", 64), ("etcd-http", 64), ("http-write", 64), ("set", 64), ("http-read", 64),
    ("get", 64)]
WIDTHS = [1, 64, 1024]  # at which Aeron is measured
RATIOS: list[tuple[Load, Load, float]] = [  # with the aim
    (("stream", 64), ("nodes", 64), 0.7), (("stream", 1024), ("nodes", 1024), 0.7),
    *((("stream", width), ("aeron", width), 2) for width in WIDTHS),
    (("http-write", 64), ("set", 64), 0.8), (("http-read", 64), ("get", 64), 0.8),
    (("http-write", 64), ("etcd-http", 64), 5), (("stream", 64), ("etcd-http", 64), 20),
    (("stream", 64), ("etcd-grpc", 64), 20)]
ADDED_MS_AIM = 0.1
ETCD = Program("--name n{id} --data-dir {dir} --listen-peer-urls http://{peer} "
               "--initial-advertise-peer-urls http://{peer} --listen-client-urls http://{at} "
               "--advertise-client-urls http://{at}",
               lambda server: is_listening(server.at), has_bootstrap=False)


class Clusters(contextlib.ExitStack):
    """Each function starts three servers, and returns a function that finds their leader."""

    def __init__(self, directory: str) -> None:
        super().__init__()
        self.directory = str(temporary_folder(directory))

    def of_quorate(self, program: pathlib.Path) -> Callable[[], str]:
        # The nodes of bench_service have this interval between snapshots, too.
        c = self.enter_context(Cluster(program, "--snapshot-log", "8", parent=self.directory))
        c.bootstrap()
        return lambda: c.leader().redis_at if program.name == "kv" else c.leader().at

    def of_etcd(self, program: str) -> Callable[[], str]:
        c = self.enter_context(
            Cluster(shutil.which(program) or program, program=ETCD, parent=self.directory))
        c.add_flags("--initial-cluster", ",".join(f"n{s.id}=http://{s.peer}" for s in c))
        c.bootstrap()

        def leads(server: Server) -> bool:
            code, status = server.ask("/v3/maintenance/status", {})
            return code == 200 and status.get("leader") == status["header"]["member_id"]
        return lambda: until("etcd has a leader", lambda: next(filter(leads, c), None)).at


def report(rounds: dict[Load, list[Figures]]) -> None:
    print(f"{'':12}in flight   per second    p50 ms    p99 ms")
    for (kind, width), figures in rounds.items():
        rate, p50, p99 = map(statistics.median, zip(*figures, strict=True))
        print(f"{kind:12}{width:9}{rate:13,.0f}{p50 / 1000:10.3f}{p99 / 1000:10.3f}")
    pairs = zip(rounds["stream", 1], rounds["nodes", 1], strict=True)
    added = statistics.median(a.p50_us - b.p50_us for a, b in pairs) / 1000
    line = f"stream adds {added:.3f} ms to the p50 of one write (aim: at most {ADDED_MS_AIM})"
    print(line)
    shortfalls = ["  " + line] if added > ADDED_MS_AIM else []
    for ours, other, aim in RATIOS:
        if other in rounds:
            ratios = sorted(a.per_second / b.per_second
                            for a, b in zip(rounds[ours], rounds[other], strict=True))
            ratio = statistics.median(ratios)
            line = (f"{ours[0]} / {other[0]} at {ours[1]}: {ratio:.2f} "
                    f"({ratios[0]:.2f} to {ratios[-1]:.2f}; aim: {aim})")
            print(line)
            if ratio < aim:
                shortfalls.append("  " + line)
    print("\nShort of its target:", *shortfalls or ["  nothing"], sep="\n")
    points = [{"what": kind, "in_flight": width,
               **dict(zip(Figures._fields, map(statistics.median, zip(*figures, strict=True)),
                          strict=True))} for (kind, width), figures in rounds.items()]
    print("\n[\n  " + ",\n  ".join(map(json.dumps, points)) + "\n]")  # for report.py


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="has stock, kv and bench_service")
    parser.add_argument("--dir", default=tempfile.gettempdir(), help="the directory for the logs")
    parser.add_argument("--etcd", help="the etcd binary; without it, etcd is left out")
    parser.add_argument("--aeron", metavar="JAR", help="aeron-all; without it, Aeron is left out")
    parser.add_argument("--aeron-idle", choices=["yield", "backoff", "park"], default="yield",
                        help="what its idle threads do; the default is the fastest on two cores")
    parser.add_argument("--rounds", type=int, default=7)
    parser.add_argument("--seconds", default="1.5", help="the length of each load in a round")
    given = parser.parse_args()
    for name in "etcd", "aeron":
        if not getattr(given, name):
            skip(f"the comparison with {name}: --{name} is not given")
    with Clusters(given.dir) as clusters:
        places: dict[str, Callable[[], str]] = {"nodes": lambda: clusters.directory}
        places |= dict.fromkeys(["stream", "http-write", "http-read"],
                                clusters.of_quorate(given.programs / "stock"))
        places |= dict.fromkeys(["set", "get"], clusters.of_quorate(given.programs / "kv"))
        if given.etcd:
            places |= dict.fromkeys(["etcd-http", "etcd-grpc"], clusters.of_etcd(given.etcd))
            print(subprocess.check_output([given.etcd, "--version"], text=True).splitlines()[0])
        rounds: dict[Load, list[Figures]] = {load: [] for load in LOADS if load[0] in places}
        for _ in range(given.rounds):
            for kind, width in (load for load in LOADS if load[0] in places):
                out = subprocess.check_output(
                    [given.programs / "bench_service", kind, places[kind](), str(width),
                     given.seconds], text=True, timeout=120)
                rounds[kind, width].append(Figures(*map(float, out.split())))
            if given.aeron:
                for width, found in aeron_cluster.measure(
                        given.aeron, clusters.directory, WIDTHS, given.seconds,
                        given.aeron_idle).items():
                    rounds.setdefault(("aeron", width), []).append(Figures(*found))
    report(rounds)


if __name__ == "__main__":
    main()
