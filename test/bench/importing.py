#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Imports a RocksDB database of example/notes into two empty nodes, while a client writes.

Each round also copies the database's files to two directories at once, with cp and sync. All
directories are on one disk, and the database is in the page cache. Speeds are relative to that
copy. Memory is a node's peak, less that of notes_before when it has opened the same database."""
import argparse
import os
import pathlib
import random
import shutil
import statistics
import sys
import time
from collections.abc import Callable

sys.path.append(f"{sys.path[0]}/../support")
sys.path.append(f"{sys.path[0]}/../servers/notes")
from bounds import IMPORT_SPEED, import_speed
from cluster import Load, spawn, until
from notes import NotesCluster, NotesServer

MEMORY_MIB_MAX = 128


def note(number: int) -> tuple[str, bytes]:
    return f"{number:08}", random.Random(number).randbytes(2**19)


def fill(server: NotesServer, mib: int) -> int:
    """Returns the MiB of memory that the program needs with this database."""
    server.start_unreplicated()
    for number in range(2 * mib):
        server.append(*note(number))
    for _ in range(2):  # the first restart still replays RocksDB's log
        server.kill()
        server.start_unreplicated()
    memory = server.peak_mib()
    server.kill()
    return memory


def copy_seconds(database: pathlib.Path, c: NotesCluster) -> float:
    os.sync()
    began = time.monotonic()
    copies = [spawn("sh", "-c", 'cp -r --reflink=never "$0" "$1" && sync "$1"/* "$1"', database,
                    c.folder / name) for name in ("copy1", "copy2")]
    assert not any(copy.wait() for copy in copies)
    return time.monotonic() - began


def time_when(what: str, condition: Callable[[], object], pause: float) -> float:
    until(what, condition, seconds=1200, pause=pause)
    return time.monotonic()


def write(server: NotesServer, seconds: list[float]) -> None:
    began = time.monotonic()
    server.append(f"new {len(seconds)}", bytes(256))
    seconds.append(time.monotonic() - began)


def measure(c: NotesCluster, database: pathlib.Path, mib: int, own_mib: int) -> dict[str, float]:
    shutil.copytree(database, c[1].dir / "db", copy_function=lambda source, target: (
        os.link if source.endswith(".sst") else shutil.copy)(source, target))
    copied = copy_seconds(database, c)
    c.list_members(spares=(2, 3))
    for server in c:
        server.start()

    def have_begun_staging(*ids: int) -> bool:
        return all((c[id].dir / "staging").exists() for id in ids)

    def have_applied(*ids: int) -> bool:
        return all(c[id].status()["applied"] > 1 for id in ids)

    # The autopilot first waits for a fixed time, which does not count.
    began = time_when("the import begins", lambda: have_begun_staging(1), 0.005)
    saved = time_when("the importer has saved",
                      lambda: any(c[1].dir.glob("raft/snapshots/*.snp")), 0.005)
    time_when("the importer leads", lambda: have_applied(1), 0.02)
    writes: list[float] = []
    with Load([lambda: write(c[1], writes)], pause=0.01):
        sent = time_when("the others have received", lambda: have_begun_staging(2, 3), 0.02)
        commit = c[1].status()["commit"]
        loaded = time_when("the others have caught up", lambda: all(
            c[id].status()["applied"] >= commit for id in (2, 3)), 0.05)
    figures = {
        "copy, s": copied, "save, s": saved - began, "transfer, s": sent - saved,
        "load, s": loaded - sent, "speed with the save": copied / (loaded - began),
        "speed for the bound": import_speed(mib, copied, loaded - began), "writes": len(writes),
        "median write, ms": 1000 * statistics.median(writes),
        "longest write, ms": 1000 * max(writes),
        **{f"CPU of {s.id}, s": s.cpu_seconds() for s in c},
        **{f"memory of {s.id}, MiB": s.peak_mib() - own_mib for s in c}}
    for server in c:
        assert all(server.read(name) == text for name, text in map(note, range(0, 2 * mib, 32)))
        assert server.read(f"new {len(writes) - 1}") == bytes(256)
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("bin", type=pathlib.Path, help="has notes_before and notes_after")
    parser.add_argument("--mib", type=int, default=2048, help="the disk needs six times as much")
    parser.add_argument("--rounds", type=int, default=5)
    given = parser.parse_args()
    binary = given.bin / "notes_after"
    rounds = []
    with NotesServer(binary) as original:
        own_mib = fill(original, given.mib)
        for _ in range(given.rounds):
            with NotesCluster(binary, "import_from: 1 snapshot_bytes_per_second: 0") as c:
                rounds.append(measure(c, original.dir / "db", given.mib, own_mib))
    medians = {name: statistics.median(r[name] for r in rounds) for name in rounds[0]}
    print(f"{given.mib} MiB; notes_before needs {own_mib} MiB; the median, and then each round")
    for name, median in medians.items():
        print(f"{name:24}{median:8.2f} |", *(f"{r[name]:8.2f}" for r in rounds))
    if any(r[name] > MEMORY_MIB_MAX for r in rounds for name in r if name.startswith("memory")):
        sys.exit(f"a node needs over {MEMORY_MIB_MAX} MiB")
    if not IMPORT_SPEED.allows(medians["speed for the bound"]):
        sys.exit(f"the speed for the bound must be {IMPORT_SPEED}")


main()
