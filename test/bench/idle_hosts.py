#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures the TCP payload that idle hosts with a catalog send (README.md). Needs `ss`."""
import argparse
import re
import statistics
import sys
import time

sys.path.append(f"{sys.path[0]}/../support")
from cluster import SHARD_SERVER, Cluster, run, until

GROUPS = 120


def bytes_sent(cluster: Cluster) -> dict[int, int]:
    sockets = re.findall(r"pid=(\d+),.*bytes_sent:(\d+)", run("ss", "-tinpOH"))
    return {host.id: sum(int(sent) for pid, sent in sockets if int(pid) == host.process.pid)
            for host in cluster}


def measure(program: str, hosts: int, slower: int) -> None:
    with Cluster(program, ids=range(1, hosts + 1), program=SHARD_SERVER) as cluster:
        for host in cluster:
            host.start("--found", cluster.members(*range(1, hosts + 1)), "--create", f"1-{GROUPS}",
                       "--zone", f"zone{host.id % 3}", "--stable-after", 2000 * slower,
                       "--election-timeout", 1000 * slower)
        cluster[1].await_open()
        until("the placement", lambda: cluster[1].get("/v1/catalog")["phase"] == "settled" and all(
            (s := host.status())["resting"] == s["groups"] for host in cluster), 300, pause=1)
        leader = cluster[1].get("/v1/catalog")["leader"]
        before, began = bytes_sent(cluster), time.monotonic()
        time.sleep(10 * slower)
        after, seconds = bytes_sent(cluster), (time.monotonic() - began) / slower
        rates = {n: (after[n] - before[n]) / seconds / 1000 for n in after}
        print(f"{hosts} hosts: the catalog's leader sends {rates.pop(leader):.1f} kB/s, "
              f"and the median host {statistics.median(rates.values()):.1f} kB/s", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("hosts", type=int, nargs="+")
    parser.add_argument("--slower", type=int, default=1,
                        help="multiplies the timers, for a small machine, and the printed rates")
    given = parser.parse_args()
    for hosts in given.hosts:
        measure(given.server, hosts, given.slower)


if __name__ == "__main__":
    main()
