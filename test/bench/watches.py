#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures how soon watches answer, and what they cost, beside an earlier release and etcd.

BIN has stock, and for the part cpu also bench_keyed_stock, which is stock with watch keys.
Exits with 3 if a figure is out of bounds (bounds.py). Needs Linux.

latency  From sending a write to the leader until its answer arrives, and until its watch's does.
writes   The rate of 64 HTTP connections, while watches wait for other keys, and without them.
cpu      The CPU time of a single server, with its timers, at ten writes a second."""
import argparse
import contextlib
import functools
import itertools
import json
import random
import re
import resource
import selectors
import socket
import statistics
import sys
import time

sys.path.append(f"{sys.path[0]}/../support")
from bounds import KEYED_WATCH_CPU, WATCH_LATENCY, WATCHED_RATE
from cluster import (ADD, LEFT, PATIENCE, Client, Json, Server, ask, endpoint, temporary_folder,
                     until)
from comparison import Comparison, encoded, ratios, spread
from lock_services import running

WRITES = 30  # in a round
PAUSE = 0.1  # seconds after each write of the part cpu
LOADED_WATCHES = 2000


def write_of(subject: str, key: str) -> tuple[str, Json]:
    if subject == "etcd":
        return "/v3/kv/put", {"key": encoded(key), "value": "AA=="}
    return ADD[0], {"article": key, "count": 1}


class Watch(Client):
    """Follows one key. `tag` is that of its value at a quorate server, if the caller knows it."""

    def __init__(self, subject: str, at: str, key: str, tag: str = "") -> None:
        super().__init__(at)
        self.query, self.stream = {"article": key}, None
        if subject == "etcd":
            self.send("/v3/watch", {"create_request": {"key": encoded(key)}})
            self.stream = self.connection.getresponse()
            assert json.loads(self.stream.readline())["result"]["created"]
        else:
            self.wait_for_change(tag or self.send(LEFT[0], self.query).receive()[1]["tag"])

    def wait_for_change(self, tag: str) -> None:
        self.send(f"{LEFT[0]}?unlike={tag}", self.query, prefer="wait=3600")

    def take_event(self) -> None:
        if self.stream:
            assert json.loads(self.stream.readline())["result"]["events"]
        else:
            self.wait_for_change(self.receive()[1]["tag"])


def arrivals(*clients: Client) -> list[float]:
    """When each has something to read. Parsing one answer would delay the next."""
    times = {}
    with selectors.PollSelector() as waiting:
        for client in clients:
            waiting.register(client.connection.sock, selectors.EVENT_READ, client)
        while waiting.get_map():
            ready, now = waiting.select(PATIENCE), time.monotonic()
            assert ready, "an answer is missing"
            for key, _ in ready:
                times[key.data] = now
                waiting.unregister(key.fileobj)
    return [times[client] for client in clients]


def latencies(other_rate: int, subject: str, at: str) -> tuple[float, float]:
    """The median milliseconds of a write and of its watch. A second watch waits for another key."""
    def write_others(_: int) -> None:
        client = Client(at)
        for due in itertools.count(time.monotonic(), 1 / other_rate):
            time.sleep(max(0, due - time.monotonic()))
            assert client.send(*write_of(subject, "other")).receive()[0] == 200

    samples = []
    with (running(write_others, 1 if other_rate else 0) as others,
          contextlib.closing(Watch(subject, at, "quiet")),
          contextlib.closing(Watch(subject, at, "watched")) as watch,
          contextlib.closing(Client(at)) as writer):
        for _ in range(WRITES):
            time.sleep(random.uniform(0.005, 0.025))
            sent = time.monotonic()
            writer.send(*write_of(subject, "watched"))
            samples.append([1000 * (each - sent) for each in arrivals(writer, watch)])
            assert writer.receive()[0] == 200
            watch.take_event()
        assert all(other.is_alive() for other in others), "the other writes have failed"
    write, event = map(statistics.median, zip(*samples, strict=True))
    return write, event


def writes_per_second(subject: str, at: str) -> float:
    """It uses plain sockets, because http.client is slower than the server."""
    route, fields = write_of(subject, "other")
    body = json.dumps(fields)
    request = (f"POST {route} HTTP/1.1\r\nHost: {at}\r\nContent-Type: application/json\r\n"
               f"Content-Length: {len(body)}\r\n\r\n{body}").encode()
    with contextlib.ExitStack() as stack, selectors.DefaultSelector() as waiting:
        for _ in range(64):
            connection = stack.enter_context(socket.create_connection(endpoint(at)))
            waiting.register(connection, selectors.EVENT_READ, connection)
            connection.sendall(request)
        for seconds in 0.2, 0.5:  # the first pass warms up
            count, began = 0, time.monotonic()
            while time.monotonic() < began + seconds:
                for key, _ in waiting.select(seconds):
                    if (answer := key.data.recv(4096)).startswith(b"HTTP"):
                        assert answer.startswith(b"HTTP/1.1 200"), answer
                        count += 1
                        key.data.sendall(request)
        return count / (time.monotonic() - began)


def write_rates(subject: str, at: str) -> tuple[float, float]:
    """Without watches, and with them."""
    alone = writes_per_second(subject, at)
    tag = "" if subject == "etcd" else ask(at, *LEFT)[1]["tag"]
    with contextlib.ExitStack() as stack:
        for i in range(LOADED_WATCHES):
            stack.callback(Watch(subject, at, str(i), tag).close)
        if subject != "etcd":
            until("all watches wait", lambda: re.search(
                rf"(?m)^quorate_service_watches\S* {LOADED_WATCHES}$", ask(at, "/metrics")[1]))
        return alone, writes_per_second(subject, at)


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


def cpu_per_write(o: argparse.Namespace) -> list[tuple[str, float, float]]:
    """For each load, its name, the milliseconds in all, and those of the timers."""
    loads = [("no watches", "stock", 0), (f"{o.watches} watches without keys", "stock", o.watches),
             (f"{o.watches} watches with keys", "bench_keyed_stock", o.watches)]
    with contextlib.ExitStack() as stack:
        servers, last_watches = [], []
        for _, program, count in loads:
            server = Server(o.bin / program, folder=temporary_folder(o.dir))
            stack.enter_context(server).start_alone()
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
    return list(zip([name for name, _, _ in loads], totals, timers, strict=True))


class Bench(Comparison):
    def latency(self) -> None:
        with self.clusters("stock"):
            for rate in 0, 200:
                for subject, rounds in self.in_turns(functools.partial(latencies, rate)).items():
                    writes, events = zip(*rounds, strict=True)
                    found = ratios(events, writes)
                    self.report(
                        f"{subject}, {rate} other writes/s: write {statistics.median(writes):.2f} "
                        f"ms, watch {statistics.median(events):.2f} ms; ratio {spread(found)}",
                        subject != "quorate" or WATCH_LATENCY.allows(statistics.median(found)),
                        str(WATCH_LATENCY))

    def writes(self) -> None:
        with self.clusters("stock"):
            for subject, rounds in self.in_turns(write_rates).items():
                alone, watched = zip(*rounds, strict=True)
                found = ratios(watched, alone)
                self.report(f"{subject}: {statistics.median(alone):,.0f} writes/s, and "
                            f"{statistics.median(watched):,.0f} beside {LOADED_WATCHES:,} watches; "
                            f"ratio {spread(found)}",
                            subject != "quorate" or WATCHED_RATE.allows(statistics.median(found)),
                            str(WATCHED_RATE))

    def cpu(self) -> None:
        rows = cpu_per_write(self.given)
        for name, total, timers in rows:
            self.report(f"{name}: {total:.2f} ms for each write; of that, timers {timers:.2f} ms")
        ratio = rows[-1][1] / rows[0][1]
        self.report(f"beside keyed watches, a write takes {ratio:.2f} times the CPU time",
                    KEYED_WATCH_CPU.allows(ratio), str(KEYED_WATCH_CPU))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--watches", type=int, default=9000, help="of the part cpu")
    bench = Bench(parser, ["latency", "writes", "cpu"])
    files_max = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    if files_max < (needed := 2 * max(bench.given.watches, LOADED_WATCHES) + 1000):
        sys.exit(f"raise the hard limit of open files to {needed}")
    resource.setrlimit(resource.RLIMIT_NOFILE, (files_max, files_max))
    bench.main()


if __name__ == "__main__":
    main()
