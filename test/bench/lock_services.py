#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Compares the locks of example/programs/locks with those of an earlier release and of etcd.

BIN has the program locks. Each client is a Python process that uses HTTP and JSON, at the leader.
Each release of quorate gets its own lock.py. Exits with 3 if a figure is out of bounds."""
import argparse
import contextlib
import ctypes
import functools
import multiprocessing
import os
import runpy
import signal
import statistics
import sys
import time
import uuid
from collections.abc import Callable, Iterator, Sequence
from multiprocessing.process import BaseProcess
from typing import Any

sys.path.append(f"{sys.path[0]}/../support")
sys.path.append(f"{sys.path[0]}/../../example/programs/locks")
from bounds import HANDOVERS
from cluster import PATIENCE, Client, released_tree, until
from comparison import Comparison, encoded, post, ratios, spread
from lock import Lock

SHORT_LEASE = 2  # seconds; the least that etcd grants with its default timeouts
LONG_LEASE = 3600  # no renewal and no expiry disturbs a measurement
WARM_UP_SECONDS = 0.4
ROUND_SECONDS = 1
DEATHS = 16
DEATH_STEP = 0.125  # seconds between two deaths; together they cover four of etcd's expiry scans

forking = multiprocessing.get_context("fork")


class Connection:
    def __init__(self, address: str) -> None:
        self.server = Client(address)

    def post(self, path: str, **fields: object) -> Any:  # noqa: ANN401
        return post(self.server, path, fields)


class EtcdLock(Connection):
    """Uses the lock API through etcd's JSON gateway. One lease serves all its claims."""

    def __init__(self, address: str, name: str, lease: int) -> None:
        super().__init__(address)
        granted = self.post("/v3/lease/grant", TTL=lease)
        assert int(granted["TTL"]) == lease, f"etcd has granted {granted['TTL']} s, not {lease} s"
        self.name, self.lease, self.key = encoded(name), granted["ID"], ""

    def acquire(self) -> None:
        self.key = self.post("/v3/lock/lock", name=self.name, lease=self.lease)["key"]

    def renew(self) -> None:
        if "TTL" not in self.post("/v3/lease/keepalive", ID=self.lease)["result"]:
            raise AssertionError("a lease has ended before its renewal")

    def release(self) -> None:
        self.post("/v3/lock/unlock", key=self.key)


MakeLock = Callable[[str, int], Lock | EtcdLock]  # takes name and lease


@functools.cache
def released_lock() -> type[Lock]:
    path = "example/locks/lock.py"
    return runpy.run_path(str(released_tree("d70280c1", path) / path))["Lock"]


def maker(subject: str, address: str) -> MakeLock:
    if subject == "etcd":
        return functools.partial(EtcdLock, address)
    return functools.partial(Lock if subject == "quorate" else released_lock(), [address])


@contextlib.contextmanager
def running(work: Callable[[int], None], count: int) -> Iterator[Sequence[BaseProcess]]:
    """Calls each `work(i)` in its own process, which is killed at the end."""
    clients = [forking.Process(target=work, args=(i,)) for i in range(count)]
    try:
        for client in clients:
            client.start()
        yield clients
    finally:
        for client in clients:
            if client.is_alive():
                client.kill()


def handovers_per_second(make: MakeLock, contenders: int) -> float:
    """Each client releases the lock at once. Taking it twice in a row is no hand-over."""
    name = uuid.uuid4().hex
    holder, handovers = forking.RawValue(ctypes.c_int, -1), forking.RawValue(ctypes.c_int, 0)
    started = forking.Semaphore(0)
    go, is_over = forking.Event(), forking.RawValue(ctypes.c_bool, False)

    def contend(i: int) -> None:
        own = make(f"{name}-{i}", LONG_LEASE)  # the first requests of a forked process are slow
        own.acquire()
        own.release()
        lock = make(name, LONG_LEASE)
        started.release()
        go.wait()
        while not is_over.value:
            lock.acquire()
            handovers.value += holder.value != i
            holder.value = i
            lock.release()

    with running(contend, contenders) as clients:
        assert all(started.acquire(timeout=PATIENCE) for _ in clients), "a client has not started"
        go.set()
        until("the first hand-overs", lambda: handovers.value > contenders // 8)
        time.sleep(WARM_UP_SECONDS)
        before, began = handovers.value, time.monotonic()
        time.sleep(ROUND_SECONDS)
        rate = (handovers.value - before) / (time.monotonic() - began)
        is_over.value = True
        until("the queue is empty", lambda: not any(client.is_alive() for client in clients))
        assert all(client.exitcode == 0 for client in clients), "a client has failed"
    return float(rate)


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
        if isinstance(lock, EtcdLock):
            lock.renew()
        else:
            lock.acquire()  # it resumes the claim
        died[i] = time.monotonic()
        os.kill(os.getpid(), signal.SIGKILL)

    def wait(i: int) -> None:
        lock = make(f"{prefix}-{i}", LONG_LEASE)
        is_held[i].wait()
        lock.acquire()
        taken[i] = time.monotonic()
        lock.release()

    with running(lambda i: hold(i) if i < DEATHS else wait(i - DEATHS), 2 * DEATHS):
        until("each waiter has its lock", lambda: all(taken), pause=0.1)
    assert all(died), "a holder has failed"
    return [b - a for a, b in zip(died, taken, strict=True)]


class Bench(Comparison):
    def handovers(self) -> None:
        with self.clusters("locks"):
            for count, bound in HANDOVERS.items():
                rates = self.in_turns(
                    lambda subject, at, n=count: handovers_per_second(maker(subject, at), n))
                for subject, found in rates.items():
                    self.report(f"{subject}, {count} clients: {spread(found, 0)} a second")
                for other in list(rates)[1:]:
                    found = ratios(rates["quorate"], rates[other])
                    self.report(f"hand-overs of quorate / {other}, {count} clients: "
                                f"{spread(found)}",
                                other != "etcd" or bound.allows(statistics.median(found)),
                                str(bound))

    def takeover(self) -> None:
        with self.clusters("locks"):
            for subject, leader in self.leaders.items():
                times = takeover_seconds(maker(subject, leader()))
                self.report(f"{subject}, from kill -9 of a holder with a lease of {SHORT_LEASE} s "
                            f"to the next holder: {spread(times, 3)} s")


if __name__ == "__main__":
    Bench(argparse.ArgumentParser(description=__doc__), ["handovers", "takeover"]).main()
