#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Measures three kv servers with many keys, many clients or large values, and compares each load
with a tenth of it.

  test/bench/kv_growth.py BIN [fill] [keys] [clients] [values]

BIN has release builds of kv and bench_kv_floor. The parts are:

  fill      the time to write a million keys, and ten million
  keys      SET and GET with these keys, a snapshot, and a restart
  clients   SET and GET with a thousand clients, and ten thousand
  values    SET and GET of 102 KiB, and 1 MiB

Each part ends with ratios: how many times as long ten times the size takes. The floor is that ratio
for bench_kv_floor, which only allocates the values and writes a log. A ratio falls short if it
exceeds the aim. The list of shortfalls notes where the floor does too.

It needs Debian's redis-tools, 10 GB of memory and 20 GB of disk space, and starts new servers for
each size."""
import argparse
import contextlib
import dataclasses
import pathlib
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator

sys.path.append(f"{sys.path[0]}/../support")
from cluster import Cluster, until
from kv_load import Load, medians
from snapshots import Client, info

AIM = 11
# For each part: its larger load, and the field of which the smaller load has a tenth.
PARTS = {
    "fill": (Load("set", keys=10_000_000), "keys"),
    "keys": (Load("set", at_once=16, keys=10_000_000), "keys"),
    "clients": (Load("set", clients=10_000), "clients"),
    "values": (Load("set", clients=16, keys=256, value_bytes=1 << 20), "value_bytes"),
}
FLOOR = "floor"
FLOOR_WITH_SNAPSHOTS = "floor with snapshots"
FILL_BYTES = 100_000  # of the values in one MSET
FILLS_IN_FLIGHT = 8

Times = dict[str, float]  # seconds, by what took them


def fill(at: str, load: Load) -> None:
    """Writes each key that redis-benchmark may draw, about 100 KB with each MSET."""
    value = b"x" * load.value_bytes
    pair = b"$16\r\nkey:%%012d\r\n$%d\r\n%s\r\n" % (len(value), value)
    step = max(1, FILL_BYTES // load.value_bytes)
    client, in_flight = Client(at), 0
    for first in range(0, load.keys, step):
        keys = range(first, min(first + step, load.keys))
        head = b"*%d\r\n$4\r\nMSET\r\n" % (1 + 2 * len(keys))
        client.socket.sendall(head + b"".join([pair % key for key in keys]))
        in_flight += 1
        if in_flight == FILLS_IN_FLIGHT:
            client.expect_ok()
            in_flight -= 1
    for _ in range(in_flight):
        client.expect_ok()


def wait_for_snapshots(nodes: Cluster) -> None:
    until("the snapshots that writes have begun",
          lambda: all(info(n).get("rdb_bgsave_in_progress") == "0" for n in nodes), 300)


def measure_snapshot_and_restart(nodes: Cluster) -> Times:
    leader = nodes.leader()
    follower = next(n for n in nodes if n is not leader)
    client = Client(follower.redis_at)
    begin = time.monotonic()
    client.socket.sendall(b"SAVE\r\n")
    client.expect_ok()
    took = time.monotonic() - begin
    print(f"  a snapshot of {int(info(follower)['snapshot_bytes']) >> 20} MiB takes {took:.1f} s")
    follower.stop()
    commit = int(info(leader)["commit"])
    begin = time.monotonic()
    follower.start()
    until("the restart", lambda: int(info(follower).get("applied", 0)) >= commit, 300, pause=0.05)
    restart = time.monotonic() - begin
    print(f"  a restart from it takes {restart:.1f} s, "
          f"and the server then has {info(follower)['used_memory_human']}iB")
    return {"a snapshot": took, "a restart": restart}


def measure_requests(nodes: Cluster, load: Load, options: argparse.Namespace) -> Times:
    """Returns the time in which each client gets one reply."""
    leader = nodes.leader()
    leader.forget_peak()
    times = {}
    for command in ("get", "set"):
        each = dataclasses.replace(load, command=command)
        f = medians(each.measure(leader.redis_at, options.seconds) for _ in range(options.rounds))
        print(f"  {each.name()} {f.per_second:9,.0f} per second, p50 {f.p50_ms:.2f} ms, "
              f"p99 {f.p99_ms:.2f} ms; the leader has at most {leader.peak_mib()} MiB")
        times[command.upper()] = load.clients / f.per_second
    wait_for_snapshots(nodes)
    return times


@contextlib.contextmanager
def new_servers(options: argparse.Namespace) -> Iterator[Cluster]:
    with Cluster(options.bin / "kv", parent=options.dir) as nodes:
        yield nodes.bootstrap()


def measure_floor(load: Load, batch: int, overwrites: int, options: argparse.Namespace) -> Times:
    """Returns the time of the fill, or of one overwrite if there are any."""
    def run(*flags: str) -> float:
        with tempfile.TemporaryDirectory(prefix="quorate-growth.", dir=options.dir) as data:
            words = [options.bin / "bench_kv_floor", data, load.keys, load.value_bytes, batch,
                     overwrites, *flags]
            return float(subprocess.run(list(map(str, words)), stdout=subprocess.PIPE, check=True,
                                        timeout=600).stdout) / max(1, overwrites)
    return {FLOOR: run(), FLOOR_WITH_SNAPSHOTS: run("--snapshots")}


def measure_fill(load: Load, options: argparse.Namespace) -> Times:
    with new_servers(options) as nodes:
        at = nodes.leader().redis_at
        begin = time.monotonic()
        fill(at, load)
        times = {"filling": time.monotonic() - begin}
    times |= measure_floor(load, FILLS_IN_FLIGHT * FILL_BYTES // load.value_bytes, 0, options)
    print(f"{load.keys:,} keys:", ", ".join(f"{what} {s:.2f} s" for what, s in times.items()))
    return times


def measure_load(part: str, load: Load, options: argparse.Namespace) -> Times:
    print(f"{load.keys:,} keys of {load.value_bytes:,} bytes, {load.clients:,} clients:")
    with new_servers(options) as nodes:
        fill(nodes.leader().redis_at, load)
        wait_for_snapshots(nodes)
        times = measure_requests(nodes, load, options)
        if part == "keys":
            times |= measure_snapshot_and_restart(nodes)
    if part == "values":
        overwrites = max(load.clients, int(options.seconds * load.clients / times["SET"]))
        times |= median_times([measure_floor(load, load.clients, overwrites, options)
                               for _ in range(options.rounds)])
    return times


def median_times(rounds: list[Times]) -> Times:
    return {what: statistics.median(times[what] for times in rounds) for what in rounds[0]}


def measure_ratios(part: str, options: argparse.Namespace) -> dict[str, float]:
    load, field = PARTS[part]
    size = max(10, round(getattr(load, field) * options.scale))
    loads = [dataclasses.replace(load, **{field: n}) for n in (round(size / 10), size)]
    if part == "fill":
        rounds = [[measure_fill(each, options) for each in loads] for _ in range(options.rounds)]
        small, large = (median_times(list(times)) for times in zip(*rounds, strict=True))
    else:
        small, large = (measure_load(part, each, options) for each in loads)
    return {what: large[what] / small[what] for what in small}


def print_ratios(part: str, ratios: dict[str, float]) -> list[str]:
    """Returns the lines of those that fall short."""
    floors = {what: ratios[what] for what in (FLOOR, FLOOR_WITH_SNAPSHOTS) if what in ratios}
    shortfalls = []
    for what, ratio in ratios.items():
        if what in floors:
            continue
        own_floors = {} if what == "GET" else floors
        line = (f"Ten times the {PARTS[part][1].replace('_', ' ')}: {what} takes {ratio:.1f} times "
                f"as long (aim {AIM}" + "".join(f", {k} {v:.1f}" for k, v in own_floors.items())
                + ")")
        print(line)
        if ratio > AIM:
            note = "; the floor misses the aim too" if own_floors.get(FLOOR, 0) > AIM else ""
            shortfalls.append("  " + line + note)
    return shortfalls


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("what", nargs="*", help="the parts to run; default: all")
    parser.add_argument("--dir", help="the data directory; default: a temporary one")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--seconds", type=float, default=1.5, help="the length of a measurement")
    parser.add_argument("--scale", type=float, default=1,
                        help="multiplies the sizes that are compared; 0.1 gives a quick run")
    options = parser.parse_args()
    if options.rounds < 1 or options.seconds <= 0 or options.scale <= 0:
        parser.error("--rounds, --seconds and --scale must be positive")
    if unknown := set(options.what) - set(PARTS):
        parser.error(f"{unknown.pop()} is none of {', '.join(PARTS)}")
    # The servers and redis-benchmark inherit the limit, and need a descriptor for each client.
    most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
    shortfalls = []
    for part in options.what or PARTS:
        shortfalls += print_ratios(part, measure_ratios(part, options))
    print("\nShort of its target:", *shortfalls or ["  nothing"], sep="\n")


if __name__ == "__main__":
    main()
