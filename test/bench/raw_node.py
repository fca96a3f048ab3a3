#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Compares raw_node with etcd/raft and raft-rs; doc/speed.md has the method.

Each program takes IN_FLIGHT and SECONDS. In each turn its leader proposes IN_FLIGHT commands, and
each of its three nodes does its pending work once. After a warm-up of half that time, it measures
for SECONDS of CPU time. It prints the commits per CPU second, the number of commands, and each
node's state. A command begins and ends with its number, and adds both, times its position, to the
state.

The exit status is 3 if raw_node is slower than bounds.py allows, and 77 if the tools for the peers
are missing."""
import argparse
import os
import pathlib
import shutil
import statistics
import subprocess
import sys

import bounds

HERE = pathlib.Path(__file__).resolve().parent
CODECS = ("prost", "protobuf")
# More threads would only add to the CPU time of Go's collector. mimalloc keeps its free pages.
SETTINGS = {"GOMAXPROCS": "1", "MIMALLOC_PURGE_DELAY": "-1"}


def build_peers(folder: pathlib.Path) -> None:
    if not all(map(shutil.which, ("go", "cargo", "protoc"))):
        print("the peers need Go 1.23 or later, a current Cargo, and protoc")
        sys.exit(77)
    subprocess.run(["go", "build", "-buildvcs=false", "-o", folder / "etcd_raft"],
                   cwd=HERE / "etcd_raft", check=True)
    for codec in CODECS:
        subprocess.run(["cargo", "build", "--quiet", "--release", "--locked", "--features",
                        f"{codec}-codec", "--target-dir", folder / "cargo"],
                       cwd=HERE / "raft_rs", check=True)
        shutil.copy(folder / "cargo/release/raft_rs", folder / f"raft_rs_{codec}")


def measure(command: list[str], width: int, seconds: float) -> float:
    rate, count, *states = subprocess.check_output(
        [*command, str(width), str(seconds)], env=os.environ | SETTINGS, text=True,
        timeout=60 + 30 * seconds).split()
    n = int(count)
    expected = n * (n + 1) * (2 * n + 1) // 3 % 2**64  # twice the sum of the squares
    if states != 3 * [str(expected)]:
        sys.exit(f"{command[-1]}: the states after {n} commands are {states}, not {expected}")
    return float(rate)


def compare(commands: dict[str, list[str]], width: int, rounds: int, seconds: float) -> float:
    """Returns the ratio of raw_node's rate to that of raft-rs."""
    names = list(commands)
    rates: dict[str, list[float]] = {name: [] for name in names}
    for _ in range(rounds):
        for name in names:
            rates[name].append(measure(commands[name], width, seconds))
        names.append(names.pop(0))
    print(f"{width} in flight: commits per CPU second, median (range)")
    for name, each in rates.items():
        print(f"  {name:22}{statistics.median(each):11,.0f} ({min(each):,.0f} to {max(each):,.0f})")
    ratio = bounds.ratio_to_raft_rs(rates)
    to_best = min(bounds.median_ratio(rates["raw_node"], theirs)
                  for name, theirs in rates.items() if name != "raw_node")
    print(f"  raw_node is {ratio:.2f} times as fast as raft-rs, and {to_best:.2f} times as fast as "
          "the best peer", flush=True)
    return ratio


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="bench_raw_node of a release build")
    parser.add_argument("--peers", type=pathlib.Path, help="a folder with peers that are built")
    parser.add_argument("--rounds", type=int, default=21)
    parser.add_argument("--seconds", type=float, default=0.5)
    given = parser.parse_args()
    peers = given.peers or HERE.parents[1] / "build/bench/raw_peers"
    if not given.peers:
        build_peers(peers)
    commands = {
        "raw_node": [given.program],
        **{f"etcd/raft, GOGC={n}": ["env", f"GOGC={n}", f"{peers}/etcd_raft"] for n in (400, 800)},
        **{f"raft-rs, {codec}": [f"{peers}/raft_rs_{codec}"] for codec in CODECS}}
    missed = [f"{ratio:.2f} with {width} in flight ({bound})"
              for width, bound in bounds.RAW_RATE.items()
              if not bound.allows(ratio := compare(commands, width, given.rounds, given.seconds))]
    if missed:
        print("raw_node has become slower relative to raft-rs:", ", ".join(missed))
        sys.exit(3)


main()
