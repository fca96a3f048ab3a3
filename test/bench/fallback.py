#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures the time from the start of `quoratectl fall-back` to the first acknowledged write, with
five servers in two sites, default timeouts and no lease. Exits with 3 if it misses the target."""
import argparse
import pathlib
import statistics
import sys
import time

sys.path.append(f"{sys.path[0]}/../support")
from cluster import ADD, Cluster, until

TARGET_SECONDS = 2
TWO_SITES = "commit 2 of (2 of (1,2,3), 1 of (4,5)) elect 3 of (1,2,3,4,5)"


def measure(c: Cluster, is_silent: bool) -> float:
    """The smaller site fails with the leader. The operator comes once the others have noticed."""
    until("both sites vote", lambda: c.try_ctl("system", TWO_SITES).returncode == 0)
    c.lead(c[4])
    c.settle()
    survivors, lost = c.select([1, 2, 3]), c.select([4, 5])
    for server in lost:
        (server.pause if is_silent else server.kill)()
    until("no leader is known", lambda: not any(s.status()["leader"] for s in survivors))
    began = time.monotonic()
    c.ctl("fall-back", "majority of (1,2,3)", at=c.servers)
    until("a write", lambda: any(s.ask(*ADD)[0] == 200 for s in survivors), pause=0.005)
    seconds = time.monotonic() - began
    for server in lost:
        (server.resume if is_silent else server.start)()
    c.await_ready()
    return seconds


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=pathlib.Path, help="the folder of stock and quoratectl")
    parser.add_argument("--dir", help="where the servers store their logs")
    parser.add_argument("--rounds", type=int, default=10)
    options = parser.parse_args()
    longest = 0.0
    with Cluster(options.bin / "stock", ids=range(1, 6), quoratectl=options.bin / "quoratectl",
                 parent=options.dir) as c:
        c.bootstrap()
        for name, is_silent in ("killed", False), ("silent", True):
            times = [measure(c, is_silent) for _ in range(options.rounds)]
            print(f"fallback with a {name} site, {len(times)} rounds: "
                  f"median {statistics.median(times):.2f} s, longest {max(times):.2f} s")
            longest = max(longest, *times)
    if longest <= TARGET_SECONDS:
        return 0
    print(f"Short of its target: the first write took {longest:.2f} s, not {TARGET_SECONDS} s")
    return 3


if __name__ == "__main__":
    sys.exit(main())
