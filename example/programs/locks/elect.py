#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""usage: elect.py HOST:PORT[,HOST:PORT...] LOCK VALUE [LEASE_MS]
Runs for leader with this value, and prints who leads, as elect.cpp does (README.md)."""
import contextlib
import os
import signal
import sys
import threading

from lock import Lock, Rejected, Service, now


def log(text: str) -> None:
    os.write(1, f"{now():.6f} {text}\n".encode())  # unbuffered, because two threads print


def lead(lock: Lock) -> None:
    """A real leader would pass the token along with each of its writes to another system."""
    shown = 0.0
    while lock.is_held():
        if shown < (until := lock.held_until()):
            log(f"holding token {lock.token} until {(shown := until):.6f}")
        lock.wait_lost(timeout=0.1)


def campaign(servers: list[str], name: str, value: str, lease: float) -> None:
    with Lock(servers, name, lease, value) as lock:
        try:
            while True:
                lead(lock)
                log("lost the lock")
                lock.acquire()
        finally:
            log("releasing")


def observe(servers: list[str], name: str) -> None:
    with contextlib.suppress(Rejected):  # `campaign` reports it
        for leader in Service(servers).holders(name):
            log(f"the leader is {leader['value']}" if leader else "there is no leader")


def main() -> None:
    if len(sys.argv) not in (4, 5):
        sys.exit(__doc__)
    addresses, name, value, lease_ms = (*sys.argv[1:], "10000")[:4]
    for number in signal.SIGINT, signal.SIGTERM:
        signal.signal(number, lambda *_: sys.exit(0))
    threading.Thread(target=observe, args=(addresses.split(","), name), daemon=True).start()
    campaign(addresses.split(","), name, value, int(lease_ms) / 1000)


if __name__ == "__main__":
    try:
        main()
    except (Rejected, ValueError) as failure:
        sys.exit(f"elect.py: {failure}")
