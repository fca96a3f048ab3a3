#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Compares the write rate of a lone node on log_stores::rocksdb with that of fb26f50a.

The two programs take turns, each on a new log. The exit status is 3 if the median of the ratios is
lower than bounds.py allows."""
import argparse
import functools
import itertools
import pathlib
import shutil
import statistics
import sys
import tempfile

sys.path.append(f"{sys.path[0]}/../support")
import bounds
from cluster import ROOT, released_tree, run, temporary_folder
from comparison import ratios, spread
from groups import take_turns

RELEASE = "fb26f50a"


def build(tree: pathlib.Path, program: pathlib.Path) -> None:
    run("g++", "-std=c++20", "-O2", "-DNDEBUG", "-w", "-I", tree / "include",
        ROOT / "test/bench/rocksdb_log.cpp", "-lrocksdb", "-pthread", "-o", program, seconds=3600)


def rate(parent: str, in_flight: int, size: int, program: pathlib.Path) -> float:
    folder = temporary_folder(parent)
    printed = run(program, folder / "log", in_flight, size, 1)
    shutil.rmtree(folder)
    return float(next(line for line in printed.splitlines() if line[:1].isdigit()))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=pathlib.Path, metavar="BIN", help="for the two programs")
    parser.add_argument("--no-build", action="store_true", help="they are there already")
    parser.add_argument("--dir", default=tempfile.gettempdir(), help="for the logs")
    parser.add_argument("--rounds", type=int, choices=range(1, 1000), default=9, metavar="N")
    given = parser.parse_args()
    today, old = (given.bin.resolve() / f"rocksdb_log_{name}" for name in ("today", RELEASE))
    if not given.no_build:
        given.bin.mkdir(parents=True, exist_ok=True)
        build(released_tree(RELEASE, "include"), old)
        build(ROOT, today)
    is_slower = False
    for in_flight, size in itertools.product((1, 64), (16, 1500)):
        rates = take_turns((today, old), given.rounds,
                           functools.partial(rate, given.dir, in_flight, size))
        found = ratios(rates[today], rates[old])
        print(f"{in_flight} in flight, {size} bytes: {spread(rates[today], 0)} writes/s, "
              f"{spread(found)} of {RELEASE}; the bound is {bounds.ROCKSDB_LOG_RATE}", flush=True)
        is_slower |= not bounds.ROCKSDB_LOG_RATE.allows(statistics.median(found))
    return 3 if is_slower else 0


if __name__ == "__main__":
    sys.exit(main())
