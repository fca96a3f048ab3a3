#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Hosts of large_store find a damaged table file, and replace it unless it is the last copy."""
import argparse
import base64
import os

from cluster import Server, expect, until
from hosts import PATIENCE
from large_store import GROUPS
from operation import Trial, new_trial
from served import await_placement, found

KEYS = 6
VALUES = [base64.b64encode(os.urandom(96 << 10)).decode() for _ in range(KEYS + 1)]


def put(host: Server, group: int, key: int) -> None:
    status, answer = host.post(f"/v1/groups/{group}/commands/put",
                               {"key": str(key), "value": VALUES[key]})
    expect(status == 200, answer)


def has(host: Server, group: int, key: int) -> bool:
    answer = host.post(f"/v1/groups/{group}/queries/get", {"key": str(key)})[1]
    return bool(answer.get("result") == VALUES[key])


def damage(host: Server, group: int) -> None:
    """Overwrites a part of key 1. A stop writes all rows to table files; a start checks them."""
    host.stop()
    part = VALUES[1][1000:1032].encode()
    tables = [t for t in host.dir.glob(f"machines/{group}-*/*.sst") if part in t.read_bytes()]
    expect(bool(tables), "no table file has key 1")
    for table in tables:
        table.write_bytes(table.read_bytes().replace(part, bytes(len(part))))
    host.start().await_open()


def await_trouble(host: Server, text: str) -> None:
    until(text, lambda: text in str(host.get("/v1/catalog").get("troubles")), PATIENCE)


def last_copy(trial: Trial) -> None:
    host = trial.servers[1]
    damage(host, 1)
    await_trouble(host, "host 1 has a damaged replica, which is kept")
    expect("storage is damaged" in str(host.status()["troubles"]), host.status())
    put(host, 1, KEYS)
    expect([key for key in range(KEYS + 1) if not has(host, 1, key)] == [1], "the intact keys")
    trial.start(2)
    trial.start(3)
    trial.cluster.try_ctl("--wait", 5, "replicas", "1-2", 3, at=[1])  # group 1 cannot grow
    await_trouble(host, "host 1: no snapshot was made")


def rebuild(trial: Trial) -> None:
    host = trial.servers[3]
    until("three voters", lambda: str(host.get("/v1/groups/2/members")).count("'votes': True") == 3,
          PATIENCE)
    expect(has(host, 2, KEYS - 1), "a new replica lacks a key")
    old = next(host.dir.glob("machines/2-*"))
    damage(host, 2)
    until("a new replica",
          lambda: not old.exists() and host.get("/v1/groups/2/status").get("ready"), PATIENCE)
    expect(all(has(host, 2, key) for key in range(KEYS)), "the new replica lacks a key")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for program in "large_store", "quoratectl":
        parser.add_argument(program)
    given = parser.parse_args()
    with new_trial(given.large_store, given.quoratectl, 3, GROUPS) as trial:
        found(trial, [1], "--replicas=1", "--group-snapshot-log=16K", "--check-rate=1G")
        trial.start(1)
        await_placement(trial.servers[1], GROUPS, replicas=1, hosts=1)
        for key in range(KEYS):
            for group in 1, 2:
                put(trial.servers[1], group, key)
        last_copy(trial)
        rebuild(trial)


if __name__ == "__main__":
    main()
