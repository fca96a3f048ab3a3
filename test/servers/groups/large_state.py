#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""With default options, a group whose state far exceeds group_log_bytes_max keeps a bounded log.

The group takes writes, survives a crash, and moves to another host."""
import argparse

from cluster import Server, expect
from operation import GroupClient, Trial, new_trial, timed

VALUE_BYTES = 1 << 19
LIVE_BYTES_MAX = 258 << 20  # group_log_bytes_max, and one command beyond it


def value_of(row: int) -> str:
    return str(row).ljust(VALUE_BYTES, "x")


def check_rows(server: Server, rows: int) -> None:
    """Also checks that the group takes a write."""
    with GroupClient([server]) as client:
        client.post(1, "commands/put", key="0", value=value_of(0))
        expect(client.post(1, "queries/count") == rows, "rows are missing")
        for row in range(0, rows, 97):
            expect(client.post(1, "queries/get", key=str(row)) == value_of(row), f"row {row}")


def run(trial: Trial, rows: int) -> None:
    first, second = trial.servers[1], trial.servers[2]
    trial.start(1)
    trial.ctl("create 1 on 1", [1])
    longest = 0
    with timed(f"{rows} writes"), GroupClient([first]) as client:
        for row in range(rows):
            client.post(1, "commands/put", key=str(row), value=value_of(row))
            longest = max(longest, first.status()["log"]["live_bytes"])
            expect(longest <= LIVE_BYTES_MAX, f"the log has {longest} bytes")
    print(f"the longest log had {longest >> 20} MiB")
    with timed("a restart"):
        first.kill()
        first.start().await_open()
        check_rows(first, rows)
    with timed("a move"):
        trial.start(2)
        trial.ctl("move 1 1 2", [1, 2])
        first.stop()
        check_rows(second, rows)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("tool", help="the program quoratectl")
    parser.add_argument("--mebibytes", type=int, default=2048, help="the size of the state")
    given = parser.parse_args()
    with new_trial(given.server, given.tool, hosts=2, groups=1) as trial:
        run(trial, (given.mebibytes << 20) // VALUE_BYTES)


if __name__ == "__main__":
    main()
