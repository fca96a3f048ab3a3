#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Compares three kv servers with one unreplicated Redis that syncs each write.

  test/bench/redis.py BIN [--before BIN]   BIN has a release build of kv

It needs Debian's redis-tools. 64 clients write and read 100 bytes, each with 1 and then 16 requests
in flight. The servers are measured in turn, several times. The table shows the medians, and results
that miss their target are listed with the ratio."""
import argparse
import contextlib
import pathlib
import shutil
import sys

sys.path.append(f"{sys.path[0]}/../support")
from cluster import Cluster, Process, endpoint, reserve_address, temporary_folder
from kv_load import Load, medians

LOADS = [Load(command, at_once) for command in ("set", "get") for at_once in (1, 16)]
TARGETS = {"set": 0.75, "get": 0.9}  # the least rate of kv, as a share of that of Redis


def start_redis(binary, data, at_end):
    """Gives a function that returns the address.

    Debian's package redis-server would start a service. It has only a link to this program of
    redis-tools, which is the server if it is called by that name."""
    program = shutil.which("redis-server") or shutil.which("redis-check-rdb")
    if not program or not shutil.which("redis-benchmark"):
        sys.exit("Redis is missing: install Debian's package redis-tools")
    at = reserve_address()
    at_end.enter_context(Process(data / "log")).launch(
        ["redis-server", "--bind", "127.0.0.1", "--port", endpoint(at)[1], "--dir", data,
         "--appendonly", "yes", "--appendfsync", "always", "--save", ""],
        executable=program).await_log("Ready to accept connections")
    return lambda: at


def start_kv(binary, data, at_end):
    """Gives a function that returns the address of the leader."""
    nodes = at_end.enter_context(Cluster(binary / "kv", folder=data)).bootstrap()
    return lambda: nodes.leader().redis_at


def measure(finders, rounds, seconds):
    """The medians, by load and then by server."""
    found = {load: {name: [] for name in finders} for load in LOADS}
    for _ in range(rounds):
        for load in LOADS:
            for name, find in finders.items():
                found[load][name].append(load.measure(find(), seconds))
    return {load: {name: medians(each) for name, each in of_load.items()}
            for load, of_load in found.items()}


def share_of_redis(by_server, name):
    return by_server[name].per_second / by_server["Redis"].per_second


def print_table(results):
    print(f"{'':24} per second    p50 ms    p99 ms  of Redis")
    for load, by_server in results.items():
        for name, f in by_server.items():
            print(f"{load.name()}  {name:7} {f.per_second:10,.0f} {f.p50_ms:9.2f} {f.p99_ms:9.2f} "
                  f"{share_of_redis(by_server, name):9.2f}")


def print_shortfalls(results):
    lines = [f"  kv, {load.name()}: the rate is {share:.2f} times that of Redis; "
             f"the target is at least {TARGETS[load.command]:.2f}"
             for load, by_server in results.items()
             if (share := share_of_redis(by_server, "kv")) < TARGETS[load.command]]
    print("\nShort of its target:", *lines or ["  nothing"], sep="\n")


def main():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("--before", type=pathlib.Path, help="another build to compare with")
    parser.add_argument("--dir", help="the data directory; default: a temporary one")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--seconds", type=float, default=2, help="the length of a measurement")
    options = parser.parse_args()
    servers = {"Redis": (start_redis, options.bin), "before": (start_kv, options.before),
               "kv": (start_kv, options.bin)}
    with contextlib.ExitStack() as at_end:
        finders = {}
        for name, (start, binary) in servers.items():
            if binary:
                finders[name] = start(binary, temporary_folder(options.dir), at_end)
        results = measure(finders, options.rounds, options.seconds)
    print_table(results)
    print_shortfalls(results)


if __name__ == "__main__":
    main()
