#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""An operator learns beforehand that a host's data would not fit on the others.

Usage: forecast.py SHARD_SERVER QUORATECTL"""
import shutil
import sys

from catalog import Fleet
from cluster import SmallDisk, expect, isolate, skip_all, until
from operation import in_parallel, new_trial, put


def prepare(f: Fleet) -> SmallDisk:
    """Hosts 1 to 3 have a group. Returns the disk of host 4, which shares the zone of host 1."""
    disks = [SmallDisk(server, 512) for server in f.trial.cluster]
    f.start(1, 2, 3)
    f.await_ready()
    f.ctl("create 1")
    in_parallel(f.trial.running, [(1, letter * 100_000) for letter in "abcd"], put)
    until("the warning", lambda: "1 replica needs a further host" in f.ctl("plan drain 1"))
    f.start(4)
    f.await_ready()
    until("room on host 4", lambda: "WARNING" not in f.ctl("plan drain 1"))
    f.ctl("autopilot wait")
    return disks[3]


def expect_forecast(f: Fleet, disk: SmallDisk) -> None:
    # After the loss of host 2 or 3, the repair would need host 4 too.
    until("every host to export the lack", lambda: all(
        'quorate_catalog_undrainable_hosts{lacking="space"} 3' in str(s.ask("/metrics"))
        for s in f.trial.running))
    plan = f.json("plan drain 1", 1)
    expect(plan["outcome"] == "rejected" and plan["space"]["missing_bytes"] > 0, plan)
    f.ctl("autopilot", "NO: the others lack")
    f.http("/", None, 200, "would not fit on the others")

    def is_exact() -> bool:
        space = f.servers[4].get("/v1/catalog")["hosts"][3]["space"]
        return (space["used_bytes"], space["free_bytes"]) == shutil.disk_usage(disk.path)[1:]
    until("the sizes of the file system", is_exact)


def main() -> None:
    if not isolate():
        skip_all("small file systems need root")
    with new_trial(sys.argv[1], sys.argv[2], 4, 1) as trial:
        f = Fleet(trial)
        disk = prepare(f)
        with disk.filled(free_mib=200):
            expect_forecast(f, disk)
            f.ctl("drain 1 --wait 1", "has not finished", 1)
            text = f.json("autopilot wait", 1)
            expect("needs an operator" in str(text) and "--wait" not in str(text), text)
        f.ctl("drain 1", "can be stopped")


if __name__ == "__main__":
    main()
