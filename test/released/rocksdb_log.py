#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""usage: rocksdb_log.py COMPILER [LIBRARY]

Compiles rocksdb_log.cpp with today's headers and with those of each release that has
log_stores::rocksdb. All programs make the same random changes, and print the log that they find.
What a release prints about its own log is the oracle. LIBRARY is that of RocksDB."""
import itertools
import pathlib
import sys
from collections.abc import Iterable

sys.path.append(f"{sys.path[0]}/../support")
from cluster import ROOT, expect, released_tree, run, temporary_folder

NEWEST = "fb26f50a"
RELEASES = "9c4148f", "7067f30f", "7400c5e0", "d70280c1", NEWEST
STARTS = 12


def build(tree: pathlib.Path, *flags: str) -> pathlib.Path:
    compiler, library = [*sys.argv[1:], "-lrocksdb"][:2]
    program = temporary_folder() / "rocksdb_log"
    run(compiler, "-std=c++20", "-w", *flags, "-I", tree / "include",
        ROOT / "test/released/rocksdb_log.cpp", library, "-pthread", "-o", program)
    return program


def history(programs: Iterable[pathlib.Path], today: pathlib.Path) -> tuple[list[str], list[str]]:
    """Each start is made by the next program. Returns the logs that they find, and the rows that
    they leave. Listing the rows repairs a database, so only every third start is followed by it."""
    directory = temporary_folder() / "log"
    logs, rows = [], []
    for seed, program in zip([*range(1, STARTS), 0], programs, strict=False):
        logs.append(run(program, directory, seed))
        if seed % 3 == 0:
            rows.append(run(today, directory, "rows"))
    return logs, rows


def main() -> None:
    today = build(ROOT)
    for release in RELEASES:
        old = build(released_tree(release, "include"), "-DRELEASED")
        logs, rows = history(itertools.repeat(old), today)
        for part in " entry ", " configuration ", " cluster 6 ":
            expect(any(part in log for log in logs), f"no log has{part}")
        for upgrade in 1, 2, STARTS - 1:
            programs = itertools.chain([old] * upgrade, itertools.repeat(today))
            expect(history(programs, today)[0] == logs, f"{release}, upgraded at {upgrade}")
        if release == NEWEST:
            for order in [today], [today, old], [old, today]:
                expect(history(itertools.cycle(order), today) == (logs, rows), order)
        print(f"rocksdb_log: the logs of {release} open whole", flush=True)
    print(f"rocksdb_log: {NEWEST} opens today's logs, and the rows are equal")


if __name__ == "__main__":
    main()
