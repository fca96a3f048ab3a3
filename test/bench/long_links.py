#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures latencies and rates over delayed links, with default options (doc/speed.md).

BIN has stock, shard_server and quoratectl. Needs Linux, root and iproute2; etcd must be 3.6 or
later. Exits with 3 if a figure is out of bounds (bounds.py)."""
import argparse
import asyncio
import contextlib
import functools
import json
import statistics
import sys
import time
from collections.abc import Callable, Iterable, Iterator

sys.path.append(f"{sys.path[0]}/../support")
from bounds import DISTANT_HOST, DISTANT_SNAPSHOT, DISTANT_SPEED
from cluster import (ADD, Client, Cluster, Network, Server, endpoint, isolate, skip, skip_all,
                     until)
from comparison import Comparison, ratios, spread
from distant_clusters import Etcd, Stock

Subject = Stock | Etcd
Rounds = dict[str, list[float]]  # by subject

ROUND_TRIP = 100  # ms, between three nodes
REGIONS = {1: "eu", 2: "eu", 3: "us", 4: "us", 5: "asia"}  # the five nodes of doc/choosing.md
DISTANCES = {"eu us": 80, "asia eu": 160, "asia us": 120}  # ms; 1 within a region
SYSTEMS = {  # with the nearest commit quorum of the leader
    "Majority": ("3 of (a,b,c,d,e)", {1, 2, 3}),
    "Commit 2, elect 4": ("commit 2 of (a,b,c,d,e) elect 4 of (a,b,c,d,e)", {1, 2}),
    "Two of three regions": ("2 of (2 of (a,b), 2 of (c,d), e)", {1, 2, 3, 4})}
REQUESTS = {"Write at the leader": ("write", 1), "Read at the leader": ("read", 1),
            "Read at a follower": ("read", 3)}
STATE_VALUES, STATE_VALUE_BYTES = 256, 500_000
BULK_WIDTH, BULK_BYTES, BULK_SECONDS = 512, 16_000, 4


def between_regions(a: int, b: int) -> float:
    return DISTANCES.get(" ".join(sorted([REGIONS[a], REGIONS[b]])), 1)


def milliseconds(c: Subject, request: str) -> float:
    """The median of three requests, which leaves out the time to connect."""
    operation, id = REQUESTS[request]
    times = []
    with contextlib.closing(Client(c[id].at)) as client:
        for _ in range(3):
            began = time.monotonic()
            getattr(c, operation)(client)
            times.append(1000 * (time.monotonic() - began))
    return statistics.median(times)


def snapshot_rate(c: Subject, network: Network) -> float:
    """In MB/s, from a tenth to nine tenths of the state, without the server's start and load."""
    with contextlib.closing(Client(c[1].at)) as client:
        c.compact(client)
    goal, before = c.applied(c[1]), network.bytes_delivered(1, 3)
    size = STATE_VALUES * STATE_VALUE_BYTES

    def arrival(part: float) -> float:
        until("the snapshot arrives", lambda: network.bytes_delivered(1, 3) - before >= part * size,
              pause=0.01)
        return time.monotonic()
    c[3].start()
    began, ended = arrival(0.1), arrival(0.9)
    until("the snapshot is loaded", lambda: c.applied(c[3]) >= goal)
    c[3].kill()
    sent = network.bytes_delivered(1, 3) - before
    if isinstance(c, Stock):  # etcd also sends the free pages of its database
        assert sent < 1.1 * size, f"{sent} bytes were sent for a state of {size}"
    return 0.8 * size / (ended - began) / 1e6


def bulk_rate(leader: Callable[[], Server], path: str, fields: object) -> float:
    """In MB/s. The first half of the time does not count, because TCP starts slowly."""
    at, body = leader().at, json.dumps(fields)
    request = (f"POST {path} HTTP/1.1\r\nHost: {at}\r\nContent-Type: application/json\r\n"
               f"Content-Length: {len(body)}\r\n\r\n{body}").encode()
    end = time.monotonic() + BULK_SECONDS

    async def write() -> int:
        reader, writer = await asyncio.open_connection(*endpoint(at))
        count = 0
        while time.monotonic() < end:
            writer.write(request)
            head = await reader.readuntil(b"\r\n\r\n")
            answer = await reader.readexactly(int(head.split(b"Content-Length:")[1].split()[0]))
            assert head.startswith(b"HTTP/1.1 200"), head + answer
            count += 0 < end - time.monotonic() < BULK_SECONDS / 2
        writer.close()
        return count

    async def write_all() -> int:
        return sum(await asyncio.gather(*(write() for _ in range(BULK_WIDTH))))
    writes = asyncio.run(asyncio.wait_for(write_all(), 60))
    assert writes, "no write was answered in the measured time"
    return writes * BULK_BYTES / (BULK_SECONDS / 2) / 1e6


def group_leader(hosts: Cluster) -> Server:
    return until("the group has a leader", lambda: next(
        (host for host in hosts if host.get("/v1/groups/1/status").get("role") == "leader"), None))


class Bench(Comparison):
    def __init__(self) -> None:
        super().__init__(argparse.ArgumentParser(description=__doc__),
                         ["systems", "latency", "snapshot", "bulk"])
        if not Network.is_possible() or not isolate():
            skip_all("delayed links, which need /dev/net/tun and network namespaces; run as root")
        if not self.given.etcd:
            skip("etcd: name its binary with --etcd")
        self.network = Network(len(REGIONS))

    @contextlib.contextmanager
    def started(self, size: int, with_etcd: bool = True) -> Iterator[dict[str, Subject]]:
        """The links have no delay yet."""
        self.network.set_round_trips(lambda *_: 0)
        subjects: dict[str, Subject] = {name: Stock(programs, size, self.given.dir)
                                        for name, programs in self.releases.items()}
        if with_etcd and self.given.etcd:
            subjects["etcd"] = Etcd(self.given.etcd, size, self.given.dir)
        with contextlib.ExitStack() as stack:
            for c in subjects.values():
                stack.enter_context(c).start_in(self.network)
            yield subjects

    def compare(self, title: str, names: Iterable[str], measure: Callable[[str], float]) -> Rounds:
        rounds = self.take_turns(names, measure)
        for name, values in rounds.items():
            self.report(f"{title}, {name}: {spread(values, 1)}")
        return rounds

    def time_request(self, subjects: dict[str, Subject], request: str) -> Rounds:
        return self.compare(f"{request} in ms", subjects,
                            lambda name: milliseconds(subjects[name], request))

    def systems(self) -> None:
        """The limit is one round trip from the request's node to a commit quorum."""
        points = []
        with self.started(len(REGIONS)) as subjects:
            self.network.set_round_trips(between_regions)
            for title, (system, quorum) in SYSTEMS.items():
                self.report(f"{title}:")
                if title != "Majority":
                    subjects.pop("etcd", None)
                    for c in subjects.values():
                        c.ctl("system", system)
                for request, (_, id) in REQUESTS.items():
                    rounds = self.time_request(subjects, request)
                    points.append({
                        "what": title, "request": request,
                        "limit": max(between_regions(id, member) for member in quorum),
                        **{name: statistics.median(times) for name, times in rounds.items()}})
        print("[\n  " + ",\n  ".join(map(json.dumps, points)) + "\n]")  # for report.py

    def latency(self) -> None:
        with self.started(3) as subjects:
            self.network.set_round_trips(lambda *_: ROUND_TRIP)
            for request in REQUESTS:
                times = self.time_request(subjects, request)["quorate"]
                self.judge(f"round trip / {request.lower()}", [ROUND_TRIP / t for t in times],
                           DISTANT_SPEED)

    def snapshot(self) -> None:
        with self.started(3) as subjects:
            for c in subjects.values():
                c[3].kill()
                with contextlib.closing(Client(c[1].at)) as client:
                    for key in range(STATE_VALUES):
                        c.write(client, str(key), STATE_VALUE_BYTES)
            self.network.set_round_trips(lambda *link: ROUND_TRIP if 3 in link else 0)
            rounds = self.compare("MB/s", subjects,
                                  lambda name: snapshot_rate(subjects[name], self.network))
        if "etcd" in rounds:
            self.judge("snapshot of quorate / etcd", ratios(rounds["quorate"], rounds["etcd"]),
                       DISTANT_SNAPSHOT)

    def bulk(self) -> None:
        value = "x" * BULK_BYTES
        loads = {}
        with self.started(3, with_etcd=False) as subjects:
            for name, nodes in subjects.items():
                hosts = nodes.enter_context(Cluster(
                    self.releases[name] / "shard_server", "--trust-network", parent=self.given.dir))
                self.network.place(hosts)
                for host in hosts:
                    host.start("--found", hosts.members(), "--create", 1, "--stable-after", 2000)
                hosts.await_ready()
                loads[f"{name} node"] = nodes.leader, ADD[0], {"article": value, "count": 1}
                loads[f"{name} host"] = (functools.partial(group_leader, hosts),
                                         "/v1/groups/1/commands/put", {"key": "a", "value": value})
            self.network.set_round_trips(lambda *_: ROUND_TRIP)
            rounds = self.compare("MB/s", loads, lambda name: bulk_rate(*loads[name]))
        self.judge("writes of a host / a node",
                   ratios(rounds["quorate host"], rounds["quorate node"]), DISTANT_HOST)


if __name__ == "__main__":
    Bench().main()
