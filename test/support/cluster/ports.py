# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Loopback ports that no other test can take, also while their server is down."""
import contextlib
import random
import socket

# Outgoing connections get higher ports. Otherwise a node that dials a dead peer could get that
# peer's port, and connect to itself. The directories in test/data/released name ports above 29000.
PORTS = range(20000, 29000)


def try_to_reserve(first: int, count: int = 1) -> bool:
    """Reserves consecutive ports until the script ends, if all are free.

    SO_REUSEADDR is set only after binding. So a second reservation fails, here and in
    kv_client's free_ports.hpp, but a server, which sets it before binding, can listen."""
    with contextlib.suppress(OSError), contextlib.ExitStack() as stack:
        holders = [stack.enter_context(socket.socket()) for _ in range(count)]
        for port, holder in enumerate(holders, first):
            holder.bind(("127.0.0.1", port))
            holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        for holder in holders:
            holder.detach()
        return True
    return False


def reserve_port(count: int = 1) -> int:
    """Reserves any consecutive ports, and returns the first."""
    for _ in range(1000):
        first = random.SystemRandom().choice(PORTS)  # leaves a test's seeded sequence alone
        if try_to_reserve(first, count):
            return first
    raise AssertionError(f"there is no free port in {PORTS}")


def reserve_address() -> str:
    return f"127.0.0.1:{reserve_port()}"


def endpoint(address: str) -> tuple[str, int]:
    host, _, port = address.rpartition(":")
    return host, int(port)


def is_listening(address: str) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(endpoint(address)) == 0
