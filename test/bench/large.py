#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures snapshots of a large state, and large commands, in about two minutes (README.md).

BIN has the programs stock, bench_cow_stock and bench_service. Exits with 3 if a figure is out of
bounds (bounds.py). Needs Linux, and a system that runs nothing else."""
import argparse
import concurrent.futures
import contextlib
import statistics
import sys
import time

sys.path.append(f"{sys.path[0]}/../support")
from bounds import SNAPSHOT_PAUSE, Bound
from cluster import ADD, SERVE, Client, Cluster, Server, run, temporary_folder
from comparison import Comparison, ratios

ROUND_SECONDS = 2
STREAM_RATIO = Bound(least=1.4)  # these two apply only with --baseline
HTTP_RATIO = Bound(least=0.95)


def longest_write_ms(server: Server) -> float:
    """Of one client that keeps writing while the server takes a snapshot."""
    longest = 0.0
    with (contextlib.closing(Client(server.at)) as client,
          concurrent.futures.ThreadPoolExecutor() as pool):
        assert client.write(*ADD) == "applied"
        snapshot = pool.submit(server.post, "/v1/snapshots")
        while not snapshot.done():
            began = time.monotonic()
            assert client.write(*ADD) == "applied"
            longest = max(longest, time.monotonic() - began)
            time.sleep(0.001)  # leaves the CPUs to the server
        assert snapshot.result()[0] == 200, snapshot.result()
    return longest * 1000


def medians(rounds: list[list[float]]) -> list[float]:
    return [statistics.median(figure) for figure in zip(*rounds, strict=True)]


def rate_of(*load: object) -> float:
    return float(run(*load).split()[0])


def usage(cluster: Cluster) -> tuple[float, float, float]:
    """The applied entries, and the CPU milliseconds and page faults of all servers."""
    return (cluster.settle().status()["applied"],
            sum(server.cpu_seconds() for server in cluster) * 1000,
            sum(int(server.proc("stat").read_text().split()[9]) for server in cluster))


class Bench(Comparison):
    def fill_and_save(self, program: str) -> list[float]:
        with Server(self.given.bin / program, program=SERVE,
                    folder=temporary_folder(self.given.dir)) as server:
            rate = rate_of(self.given.bin / "bench_service", "fill", server.start_alone().at, 1024,
                           self.given.keys)
            figures = [longest_write_ms(server), rate, server.resident_bytes() / 2**20]
            server.wipe()
        return figures

    def state(self) -> None:
        rounds = self.take_turns(["stock", "bench_cow_stock"], self.fill_and_save)
        plain, cow = map(medians, rounds.values())
        for name, (pause, rate, mib) in ("std::map", plain), ("cow_map", cow):
            self.report(f"{name}, {self.given.keys:,} keys: the longest write during a snapshot "
                        f"takes {pause:.1f} ms; filled at {rate:,.0f} keys/s; {mib:.0f} MiB")
        self.report(f"cow_map has 1/{plain[0] / cow[0]:.0f} of the pause, {cow[1] / plain[1]:.2f} "
                    f"of the fill rate, and {cow[2] / plain[2]:.2f} of the memory",
                    SNAPSHOT_PAUSE.allows(plain[0] / cow[0]),
                    f"1/{SNAPSHOT_PAUSE.least} of the pause")

    def compare(self, kind: str, bound: Bound) -> None:
        def measure(name: str) -> list[float]:
            cluster, client = clusters[name], self.given.bin / "bench_service"
            if name == "baseline":
                client = self.given.baseline_client or client
            before = usage(cluster)
            rate = rate_of(client, kind, cluster.leader().at, 4, ROUND_SECONDS)
            count, cpu, faults = (b - a for a, b in zip(before, usage(cluster), strict=True))
            return [rate, cpu / count, faults / count]

        with contextlib.ExitStack() as stack:
            clusters = {name: stack.enter_context(Cluster(bin / "stock", parent=self.given.dir))
                        for name, bin in self.releases.items()}
            for name, cluster in clusters.items():
                cluster.bootstrap()
                measure(name)  # fresh memory and fresh files are slower
            rounds = self.take_turns(clusters, measure)
        for name, figures in rounds.items():
            rate, cpu, faults = medians(figures)
            self.report(f"{name}, 4 in flight: {rate:.0f} commands/s; three servers take "
                        f"{cpu:.1f} ms of CPU and {faults:.0f} page faults for each")
        if self.given.baseline:
            self.judge(f"{kind} of quorate / baseline",
                       ratios(*([rate for rate, _, _ in r] for r in rounds.values())), bound)

    def stream(self) -> None:
        self.compare("stream-large", STREAM_RATIO)

    def http(self) -> None:
        self.compare("http-large", HTTP_RATIO)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--keys", type=int, default=1_000_000, help="of the part state")
    parser.add_argument("--baseline-client", metavar="FILE",
                        help="bench_service, compiled with the baseline's headers; without it, the "
                             "baseline's servers get the current client")
    Bench(parser, ["state", "stream", "http"]).main()


if __name__ == "__main__":
    main()
