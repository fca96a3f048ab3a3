#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures a server's CPU time for each write, while watches wait for other keys.

BIN has stock and bench_keyed_stock, which is the same service with watch keys. Three servers run
side by side, and get ten writes a second in turns. The time is that of all threads of the
server, in the kernel too, and includes its timers. Their part is measured without writes, and shown
separately. Fails unless a write beside keyed watches takes at most 1.25 times as long as a write
without watches. Needs Linux."""
import argparse
import contextlib
import pathlib
import resource
import statistics
import sys
import time

from cluster import ADD, LEFT, Client, Server, until

RATIO_MAX = 1.25
WRITES = 30  # in a round
PAUSE = 0.1  # seconds after each write


def milliseconds_per_write(server: Server) -> float:
    before = server.cpu_seconds()
    with contextlib.closing(Client(server.at)) as client:
        for _ in range(WRITES):
            assert client.write(*ADD) == "applied"
            time.sleep(PAUSE)
    return (server.cpu_seconds() - before) * 1000 / WRITES


def milliseconds_per_pause(servers: list[Server]) -> list[float]:
    before = [server.cpu_seconds() for server in servers]
    time.sleep(WRITES * PAUSE)
    return [(s.cpu_seconds() - b) * 1000 / WRITES for s, b in zip(servers, before, strict=True)]


def means(rounds: list[list[float]]) -> list[float]:
    """A median would hide the work that a server does only every few rounds."""
    return [statistics.mean(column) for column in zip(*rounds, strict=True)]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("--watches", type=int, default=9000)
    parser.add_argument("--rounds", type=int, default=5)
    o = parser.parse_args()
    files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    if files_max < 2 * o.watches + 1000:
        sys.exit(f"raise the hard limit of open files to {2 * o.watches + 1000}")
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    loads = [("no watches", "stock", 0), (f"{o.watches} watches without keys", "stock", o.watches),
             (f"{o.watches} watches with keys", "bench_keyed_stock", o.watches)]
    with contextlib.ExitStack() as stack:
        servers, last_watches = [], []
        for _, program, count in loads:
            server = stack.enter_context(Server(o.bin / program)).start_alone()
            servers.append(server)
            route = "/v1/queries/left?unlike=" + server.ask(*LEFT)[1]["tag"]
            for i in range(count):
                watch = server.send(route, {"article": str(i)}, prefer="wait=3600")
                stack.callback(watch.close)
                if i == count - 1:
                    last_watches.append((server, watch))
            until("all watches wait",
                  lambda s=server, n=count: s.metric("quorate_service_watches") == n)
        totals = means([[milliseconds_per_write(s) for s in servers] for _ in range(o.rounds)])
        timers = means([milliseconds_per_pause(servers) for _ in range(o.rounds)])
        for server, watch in last_watches:  # they must still notice their own keys
            server.ask(ADD[0], {"article": str(o.watches - 1), "count": 7})
            assert watch.finish()[1]["result"] == 7
    print(f"{'ms of CPU for each write':28} {'in all':>8} {'timers':>8} {'the write':>10}")
    for (name, _, _), total, idle in zip(loads, totals, timers, strict=True):
        print(f"{name:28} {total:8.2f} {idle:8.2f} {total - idle:10.2f}")
    ratio = totals[-1] / totals[0]
    print(f"beside keyed watches, a write takes {ratio:.2f} times as long as without watches")
    sys.exit(0 if ratio <= RATIO_MAX else f"the ratio must be at most {RATIO_MAX}")


if __name__ == "__main__":
    main()
