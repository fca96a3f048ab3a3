#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Today's programs open the directories and backups that stock and shard_server of 7400c5e0 wrote.

Each directory is opened from its newest snapshot file, and again from the one before. In every case
the server must then accept a write, and keep it through a crash."""
import argparse
import contextlib
import http.client
import json
import pathlib
import shutil
import sys
from collections.abc import Callable
from typing import Any

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "servers/groups"))
from hosts import PATIENCE, Failure, wait_until  # noqa: E402
from operation import Server, StockServer, Trial, expect, new_trial  # noqa: E402

STORED = pathlib.Path(__file__).resolve().parents[1] / "data/released/7400c5e0"
GROUPS = range(1, 12)
DESTROYED_GROUP = 12
LARGE_GROUP = 3  # its snapshots are files
SMALL_GROUP = 4  # its snapshot is a record of the host's log


def post(server: Server, route: str, body: object, **fields: object) -> Any:  # noqa: ANN401
    """Returns the result, or the name of the error. Repeats a request while there is no leader."""
    headers = {f"Quorate-{name}": str(value) for name, value in fields.items()}
    answers = []

    def is_answered() -> bool:
        with contextlib.closing(http.client.HTTPConnection(server.at, timeout=PATIENCE)) as link:
            link.request("POST", f"/v1/{route}", json.dumps(body).encode(),
                         headers | {"Content-Type": "application/json"})
            response = link.getresponse()
            answers.append(json.load(response))
            return response.status != 503
    wait_until(is_answered, f"an answer to {route}", pause=0.02)
    return answers[-1].get("error") or answers[-1]["result"]


def expect_equal(found: object, wanted: object, what: str) -> None:
    expect(found == wanted, f"{what} is {found!r:.300}, not {wanted!r:.300}")


def rows(name: str) -> list[list[str]]:
    return [line.split("\t") for line in (STORED / name).read_text("utf-8").splitlines()]


def copy_directory(name: str, server: Server, without: str) -> None:
    shutil.copytree(STORED / name, server.directory, ignore=shutil.ignore_patterns(without))


def crash_and_restart(server: Server) -> None:
    server.end()
    server.start()


# ---- stock

def check_stock(server: Server, snapshot: int) -> None:
    counts = {article: int(count) for article, count in rows("stock.expected")}
    expect_equal(len(counts), 31, "the number of listed articles")
    session = (STORED / "stock.session").read_text().strip()

    def add_once(number: int) -> None:
        """The released server has applied number 1."""
        result = post(server, "commands/add", {"article": "once", "count": 3}, Session=session,
                      Number=number)
        expect_equal(result, True, f"the result of write {number} of the session")

    def check_counts() -> None:
        for article, count in counts.items():
            expect_equal(post(server, "queries/left", {"article": article}), count, article)

    server.start()
    check_counts()
    expect_equal(server.status()["snapshot"]["index"], snapshot, "the index of the snapshot")
    add_once(1)
    check_counts()
    add_once(2)
    counts["once"] += 3
    crash_and_restart(server)
    add_once(2)
    check_counts()


def stock_from_newest_snapshot(trial: Trial, server: Server) -> None:
    copy_directory("stock-1", server, without="")
    check_stock(server, snapshot=34)


def stock_from_older_snapshot(trial: Trial, server: Server) -> None:
    copy_directory("stock-1", server, without="2-34-*.snp")
    check_stock(server, snapshot=17)


def stock_after_a_rehearsal(trial: Trial, server: Server) -> None:
    copy_directory("stock-1", server, without="")
    done = server.run("--rehearse --disk-reserve 0")
    expect(done.returncode == 0 and "and the snapshot at index 34\n" in done.stdout, done)
    check_stock(server, snapshot=34)


def stock_from_backup(trial: Trial, server: Server) -> None:
    backup = shutil.copy(STORED / "stock.backup", trial.root)
    trial.ctl("verify stock.backup", [1], 0, "intact")
    done = server.run(f"--restore {backup}")
    expect(done.returncode == 0, done)
    check_stock(server, snapshot=34)


# ---- shard_server

def check_host(trial: Trial, server: Server, snapshots: dict[int, int]) -> None:
    values = {(int(group), key): value for group, key, value in rows("host.expected")}
    values |= {(LARGE_GROUP, key): "x" * 40_000 for key in "def"}

    def check_groups() -> None:
        for (group, key), value in values.items():
            expect_equal(post(server, f"groups/{group}/queries/get", {"key": key}), value,
                         f"key {key} of group {group}")
        for group in GROUPS:
            expect_equal(post(server, f"groups/{group}/queries/count", {}),
                         sum(each == group for each, _ in values), f"the size of group {group}")
        expect_equal(post(server, f"groups/{DESTROYED_GROUP}/queries/count", {}), "wrong_group",
                     "the answer of the destroyed group")
        expect_equal(trial.layout([1]), [(group, [1], [1]) for group in GROUPS], "the layout")

    check_groups()
    for group, index in snapshots.items():
        expect_equal(server.status(f"/v1/groups/{group}/status")["snapshot"]["index"], index,
                     f"the index of the snapshot of group {group}")
    for group in GROUPS:
        values[group, "new"] = "today"
        post(server, f"groups/{group}/commands/put", {"key": "new", "value": "today"})
    crash_and_restart(server)
    check_groups()


def host_from_newest_snapshot(trial: Trial, server: Server) -> None:
    copy_directory("host-1", server, without="")
    server.start()
    check_host(trial, server, snapshots={LARGE_GROUP: 8, SMALL_GROUP: 5})


def host_from_older_snapshot(trial: Trial, server: Server) -> None:
    copy_directory("host-1", server, without="2-8-*.snp")
    server.start()
    check_host(trial, server, snapshots={LARGE_GROUP: 7, SMALL_GROUP: 5})


def host_from_backup(trial: Trial, server: Server) -> None:
    backup = shutil.copytree(STORED / "host.backup", trial.root / "host.backup")
    trial.ctl("verify host.backup", [1], 0, f"intact: {len(GROUPS)} groups")
    server.start("--restore", str(backup))
    check_host(trial, server, snapshots={LARGE_GROUP: 8, SMALL_GROUP: 6})


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for program in ("stock", "shard_server", "quoratectl"):
        parser.add_argument(program)
    given = parser.parse_args()

    def run(program: str, kind: type[Server], *cases: Callable[[Trial, Server], None]) -> None:
        for case in cases:
            print(case.__name__, flush=True)
            with new_trial(program, given.quoratectl, 1, len(GROUPS), kind) as trial:
                case(trial, trial.servers[1])
    run(given.stock, StockServer, stock_from_newest_snapshot, stock_from_older_snapshot,
        stock_after_a_rehearsal, stock_from_backup)
    run(given.shard_server, Server,
        host_from_newest_snapshot, host_from_older_snapshot, host_from_backup)


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"FAILED: {failure}")
