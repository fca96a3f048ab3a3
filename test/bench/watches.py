#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures a server's CPU time for each write, while watches wait for other keys.

BIN has stock and bench_keyed_stock, which is the same service with watch keys. Three servers run
side by side, and get ten writes a second in turns. The time is that of all threads of the
server, in the kernel too, and includes its timers. Their part is measured without writes, and shown
separately. Fails unless a write beside keyed watches takes less than 1 ms in all. Needs Linux."""
import argparse
import contextlib
import functools
import http.client
import pathlib
import resource
import statistics
import sys
import tempfile
import time
import urllib.request

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "servers/stock"))
from servers import Server, receive, until  # noqa: E402

WRITES = 30  # in a round
PAUSE = 0.1  # seconds after each write


def cpu_seconds(server: Server) -> float:
    threads = pathlib.Path(f"/proc/{server.process.pid}/task").glob("*/schedstat")
    return sum(int(thread.read_text().split()[0]) for thread in threads) / 1e9


def has_watches(server: Server, count: int) -> bool:
    with urllib.request.urlopen(f"http://{server.at}/metrics", timeout=60) as response:
        return f"\nquorate_service_watches {count}\n" in response.read().decode()


def milliseconds_per_write(server: Server) -> float:
    before = cpu_seconds(server)
    with contextlib.closing(http.client.HTTPConnection(server.at, timeout=60)) as connection:
        for _ in range(WRITES):
            connection.request("POST", "/v1/commands/add", b'{"article": "other", "count": 1}',
                               {"Content-Type": "application/json"})
            assert b'"applied"' in connection.getresponse().read()
            time.sleep(PAUSE)
    return (cpu_seconds(server) - before) * 1000 / WRITES


def milliseconds_per_pause(servers: list[Server]) -> list[float]:
    before = [cpu_seconds(server) for server in servers]
    time.sleep(WRITES * PAUSE)
    return [(cpu_seconds(s) - b) * 1000 / WRITES for s, b in zip(servers, before, strict=True)]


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
            folder = pathlib.Path(stack.enter_context(tempfile.TemporaryDirectory()))
            server = Server([str(o.bin.resolve() / program)], folder)
            stack.callback(server.close)
            servers.append(server)
            route = "queries/left?unlike=" + server.ask("queries/left", {"article": ""})[1]["tag"]
            for i in range(count):
                watch = server.send(route, {"article": str(i)}, prefer="wait=3600")
                stack.callback(watch.close)
                if i == count - 1:
                    last_watches.append((server, watch))
            until("all watches wait", functools.partial(has_watches, server, count))
        totals = means([[milliseconds_per_write(s) for s in servers] for _ in range(o.rounds)])
        timers = means([milliseconds_per_pause(servers) for _ in range(o.rounds)])
        for server, watch in last_watches:  # they must still notice their own keys
            server.ask("commands/add", {"article": str(o.watches - 1), "count": 7})
            assert receive(watch)[1]["result"] == 7
    print(f"{'ms of CPU for each write':28} {'in all':>8} {'timers':>8} {'the write':>10}")
    for (name, _, _), total, idle in zip(loads, totals, timers, strict=True):
        print(f"{name:28} {total:8.2f} {idle:8.2f} {total - idle:10.2f}")
    sys.exit(0 if totals[-1] < 1 else "a write beside keyed watches must take less than 1 ms")


if __name__ == "__main__":
    main()
