# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Compares the locks of example/locks with those of etcd, for deadlines.py.

Each client is a Python process that uses HTTP and JSON, at the leader. quorate gets two kinds: the
example's own, which polls while the queue moves, and one that only waits for watches."""
import ctypes
import multiprocessing
import os
import pathlib
import signal
import statistics
import time
import uuid
from base64 import b64encode
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from cluster import Client, skip
from lock import Lock
from service import Clusters

SHORT_LEASE = 2  # seconds; the least that etcd grants with its default timeouts
LONG_LEASE = 60  # outlasts a measurement, so it needs no renewal
CONTENDERS = (2, 16)
ROUNDS = 3
ROUND_SECONDS = 1
DEATHS = 16
DEATH_STEP = 0.125  # seconds between two deaths; together they cover four of etcd's expiry scans
WATCHES_ONLY = "quorate with watches only"

forking = multiprocessing.get_context("fork")


class Connection:
    def __init__(self, address: str) -> None:
        self.server = Client(address)

    def post(self, path: str, **fields: object) -> Any:  # noqa: ANN401
        status, answer = self.server.send(path, fields).receive()
        assert status == 200, f"{path}: status {status}: {answer}"
        return answer


class ExampleLock(Lock):
    def renew(self) -> None:
        self.acquire()  # it resumes the claim


class WatchedLock(Connection):
    def __init__(self, address: str, name: str, lease: int) -> None:
        super().__init__(address)
        self.name, self.lease, self.id = name, lease, ""

    def acquire(self) -> None:
        self.id = uuid.uuid4().hex
        if self.post("/v1/commands/acquire", lock=self.name, id=self.id,
                     lease_ms=1000 * self.lease, value="")["result"]["token"]:
            return
        holder = self.post("/v1/queries/holder", lock=self.name)
        while holder["result"]["id"] != self.id:
            holder = self.post(f"/v1/queries/holder?unlike={holder['tag']}", lock=self.name)
        self.renew()  # a watch may have been delayed, so it does not prove that the lock is held

    def renew(self) -> None:
        if not self.post("/v1/commands/renew", lock=self.name, id=self.id)["result"]:
            raise AssertionError("a lease has ended before its renewal")

    def release(self) -> None:
        self.post("/v1/commands/release", lock=self.name, id=self.id)


class EtcdLock(Connection):
    """Uses the lock API through etcd's JSON gateway. One lease serves all its claims."""

    def __init__(self, address: str, name: str, lease: int) -> None:
        super().__init__(address)
        granted = self.post("/v3/lease/grant", TTL=lease)
        assert int(granted["TTL"]) == lease, f"etcd has granted {granted['TTL']} s, not {lease} s"
        self.name, self.lease, self.key = b64encode(name.encode()).decode(), granted["ID"], ""

    def acquire(self) -> None:
        self.key = self.post("/v3/lock/lock", name=self.name, lease=self.lease)["key"]

    def renew(self) -> None:
        if "TTL" not in self.post("/v3/lease/keepalive", ID=self.lease)["result"]:
            raise AssertionError("a lease has ended before its renewal")

    def release(self) -> None:
        self.post("/v3/lock/unlock", key=self.key)


MakeLock = Callable[[str, int], ExampleLock | WatchedLock | EtcdLock]  # takes name and lease


def run_all(work: Callable[[int], None], exit_codes: Sequence[int]) -> None:
    """Calls `work(i)` in a process for each expected exit code."""
    clients = [forking.Process(target=work, args=(i,)) for i in range(len(exit_codes))]
    try:
        for client in clients:
            client.start()
        end = time.monotonic() + 60
        for client in clients:
            client.join(max(0, end - time.monotonic()))
        if [client.exitcode for client in clients] != list(exit_codes):
            raise AssertionError("a client has failed or hangs")
    finally:
        for client in clients:
            if client.is_alive():
                client.kill()


def handovers_per_second(make: MakeLock, contenders: int) -> float:
    """Each client releases the lock at once. Taking it twice in a row is no hand-over."""
    name = uuid.uuid4().hex
    holder, handovers = forking.RawValue(ctypes.c_int, -1), forking.RawValue(ctypes.c_int, 0)
    begin = time.monotonic() + 0.3

    def contend(i: int) -> None:
        lock = make(name, LONG_LEASE)
        while time.monotonic() < begin + ROUND_SECONDS:
            lock.acquire()
            if holder.value != i and begin <= time.monotonic() < begin + ROUND_SECONDS:
                handovers.value += 1
            holder.value = i
            lock.release()

    run_all(contend, [0] * contenders)
    return float(handovers.value) / ROUND_SECONDS


def takeover_seconds(make: MakeLock) -> list[float]:
    """Each holder is killed just after a renewal, which is the worst case for its waiter."""
    prefix = uuid.uuid4().hex
    is_held = [forking.Event() for _ in range(DEATHS)]
    died, taken = (forking.RawArray(ctypes.c_double, DEATHS) for _ in range(2))

    def hold(i: int) -> None:
        time.sleep(i * DEATH_STEP)
        lock = make(f"{prefix}-{i}", SHORT_LEASE)
        lock.acquire()
        is_held[i].set()
        time.sleep(SHORT_LEASE / 4)
        lock.renew()
        died[i] = time.monotonic()
        os.kill(os.getpid(), signal.SIGKILL)

    def wait(i: int) -> None:
        lock = make(f"{prefix}-{i}", LONG_LEASE)
        is_held[i].wait()
        lock.acquire()
        taken[i] = time.monotonic()
        lock.release()

    run_all(lambda i: hold(i) if i < DEATHS else wait(i - DEATHS),
            [-signal.SIGKILL] * DEATHS + [0] * DEATHS)
    return [b - a for a, b in zip(died, taken, strict=True)]


def compare(locks: pathlib.Path, etcd: str | None, directory: str) -> Iterator[str]:
    """Yields the lines of the report. Both clusters run throughout, and are used in turns."""
    with Clusters(directory) as clusters:
        our_leader = clusters.of_quorate(locks)
        their_leader = clusters.of_etcd(etcd) if etcd else None
        ours = our_leader()
        services: dict[str, MakeLock] = {
            "quorate": lambda n, s: ExampleLock([ours], n, s),
            WATCHES_ONLY: lambda n, s: WatchedLock(ours, n, s)}
        if their_leader:
            theirs = their_leader()
            services["etcd"] = lambda n, s: EtcdLock(theirs, n, s)
            version = Connection(theirs).post("/v3/maintenance/status")["version"]
            yield f"etcd {version}"
        else:
            skip("etcd: name its binary with --etcd")
        for contenders in CONTENDERS:
            rounds = [[handovers_per_second(make, contenders) for make in services.values()]
                      for _ in range(ROUNDS)]
            for name, rates in zip(services, zip(*rounds, strict=True), strict=True):
                yield (f"{name}, {contenders} clients: {statistics.median(rates):,.0f} hand-overs "
                       f"a second ({min(rates):,.0f} to {max(rates):,.0f})")
        del services[WATCHES_ONLY]  # after a long wait, the example's client also uses a watch
        for name, make in services.items():
            times = takeover_seconds(make)
            yield (f"{name}, from kill -9 of a holder with a lease of {SHORT_LEASE} s to the next "
                   f"holder: {statistics.median(times):.3f} s ({min(times):.3f} to "
                   f"{max(times):.3f})")
