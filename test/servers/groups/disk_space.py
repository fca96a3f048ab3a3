#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Overwrites the state of one shard_server again and again, and compares the peak of its disk space
with the formula in doc/groups_sizing.md."""
import argparse
import sys

sys.path.append(f"{sys.path[0]}/../../support")
from cluster import Load, expect
from operation import GroupClient, Trial, in_parallel, new_trial

VALUE_KIB = 16


class DiskWatch(Load):
    """Samples the size of each host's directory."""

    def __init__(self, trial: Trial, pause: float = 1) -> None:
        def sample() -> None:
            for number, server in trial.servers.items():
                self.peak[number] = max(self.peak[number], server.disk_mib())
        self.peak = dict.fromkeys(trial.servers, 0)
        super().__init__([sample], pause)


def measure(trial: Trial, keys: int, live_mib: int) -> None:
    def write(client: GroupClient, group: int, key: str) -> None:
        client.post(group, "commands/put", key=key, value="x" * (VALUE_KIB << 10))
    host = trial.servers[1]
    host.start(f"--max-live-bytes={live_mib}M").await_open()
    trial.ctl(f"create {trial.all} on 1", [1])
    rows = [(group, str(key)) for key in range(keys) for group in range(1, trial.groups + 1)]
    with DiskWatch(trial, 0.1) as disks:
        in_parallel([host], rows * 12, write)
    state = len(rows) * VALUE_KIB / 1024
    live = min(2.5 * state + trial.groups / 8, live_mib)
    bound = 2 * state + 4 * state / trial.groups + 3 * live + 112
    print(f"{trial.groups} groups, {state:.0f} MiB of state, at most {live_mib} MiB live: "
          f"peak {disks.peak[1]} MiB, formula {bound:.0f} MiB", flush=True)
    expect(disks.peak[1] <= bound, "the formula is too low")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("quoratectl")
    given = parser.parse_args()
    for groups, keys, live_mib in (40, 65, 4096), (64, 256, 4096), (64, 256, 128), (1000, 2, 4096):
        with new_trial(given.server, given.quoratectl, 1, groups) as trial:
            measure(trial, keys, live_mib)


if __name__ == "__main__":
    main()
