#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures three kv servers with many keys, many clients or large values, and compares each load
with a tenth of it.

  test/bench/kv_growth.py BIN [keys] [clients] [values]   BIN has release builds of kv and kv_client

It needs Debian's redis-tools, 10 GB of memory and 20 GB of disk space, and starts new servers for
each size. It prints the medians of SET and GET and the leader's memory. For keys, it also prints
how long a snapshot and a restart take."""
import argparse
import dataclasses
import pathlib
import resource
import tempfile
import time

from kv_load import Load, medians
from snapshots import Client, Server, leader_of, start_three, until

SIZES = {
    "keys": [Load("set", at_once=16, keys=n) for n in (1_000_000, 10_000_000)],
    "clients": [Load("set", clients=n) for n in (1_000, 10_000)],
    "values": [Load("set", clients=16, keys=256, value_bytes=n) for n in (104_858, 1 << 20)],
}


def fill(port: str, load: Load) -> None:
    """Writes each key that redis-benchmark may draw, about 100 KB with each MSET."""
    value = b"x" * load.value_bytes
    pair = b"$16\r\nkey:%%012d\r\n$%d\r\n%s\r\n" % (len(value), value)
    step = max(1, 100_000 // load.value_bytes)
    client, under_way = Client(port), 0
    for first in range(0, load.keys, step):
        keys = range(first, min(first + step, load.keys))
        head = b"*%d\r\n$4\r\nMSET\r\n" % (1 + 2 * len(keys))
        client.socket.sendall(head + b"".join([pair % key for key in keys]))
        under_way += 1
        if under_way == 8:
            client.expect_ok()
            under_way -= 1
    for _ in range(under_way):
        client.expect_ok()


def wait_for_snapshots(nodes: list[Server]) -> None:
    until(lambda: all(n.info().get("rdb_bgsave_in_progress") == "0" for n in nodes), 300,
          "the snapshots that writes have begun")


def print_snapshot_and_restart(nodes: list[Server]) -> None:
    leader = leader_of(nodes)
    follower = next(n for n in nodes if n is not leader)
    client = Client(follower.client)
    begin = time.monotonic()
    client.socket.sendall(b"SAVE\r\n")
    client.expect_ok()
    took = time.monotonic() - begin
    print(f"  a snapshot of {int(follower.info()['snapshot_bytes']) >> 20} MiB takes {took:.1f} s")
    follower.stop()
    commit = int(leader.info()["commit"])
    begin = time.monotonic()
    follower.start()
    until(lambda: int(follower.info().get("applied", 0)) >= commit, 300, "the restart")
    print(f"  a restart from it takes {time.monotonic() - begin:.1f} s, "
          f"and the server then has {follower.info()['used_memory_human']}iB")


def print_loads(nodes: list[Server], load: Load, options: argparse.Namespace) -> None:
    leader = leader_of(nodes)
    leader.forget_peak()
    for command in ("get", "set"):
        each = dataclasses.replace(load, command=command)
        f = medians(each.measure(leader.client, options.seconds) for _ in range(options.rounds))
        print(f"  {each.name()} {f.per_second:9,.0f} per second, p50 {f.p50_ms:.2f} ms, "
              f"p99 {f.p99_ms:.2f} ms; the leader has at most {leader.peak_mib()} MiB")
    wait_for_snapshots(nodes)


def measure(what: str, load: Load, options: argparse.Namespace) -> None:
    print(f"{load.keys:,} keys of {load.value_bytes:,} bytes, {load.clients:,} clients:")
    with tempfile.TemporaryDirectory(prefix="quorate-growth.", dir=options.dir) as data:
        nodes = start_three(options.bin.resolve(), pathlib.Path(data))
        try:
            begin = time.monotonic()
            fill(leader_of(nodes).client, load)
            print(f"  written in {time.monotonic() - begin:.1f} s")
            wait_for_snapshots(nodes)
            print_loads(nodes, load, options)
            if what == "keys":
                print_snapshot_and_restart(nodes)
        finally:
            for node in nodes:
                node.stop()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("what", nargs="*", help="keys, clients or values; default: all")
    parser.add_argument("--dir", help="the data directory; default: a temporary one")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=1.5, help="the length of a measurement")
    options = parser.parse_args()
    if unknown := set(options.what) - set(SIZES):
        parser.error(f"{unknown.pop()} is none of {', '.join(SIZES)}")
    # The servers and redis-benchmark inherit the limit, and need a descriptor for each client.
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    for what in options.what or SIZES:
        for load in SIZES[what]:
            measure(what, load, options)


if __name__ == "__main__":
    main()
