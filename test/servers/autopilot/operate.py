#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Watches and controls the autopilot, zones and spares of real servers.

  operate.py STOCK QUORATECTL"""
import json
import sys
from typing import Any

from cluster import IDS, Cluster, until

STOCK, QUORATECTL = sys.argv[1:3]
ZONES = {1: "east", 2: "west", 3: "north"}


class Operator:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster

    def run(self, command: str, *expected: str, code: int = 0) -> str:
        output = self.cluster.ctl(*command.split(), at=IDS, code=code)
        assert all(part in output for part in expected), output
        return output

    def show(self, command: str) -> dict[str, Any]:
        return dict(json.loads(self.run(f"{command} --json")))

    def places(self) -> dict[int, tuple[str | None, str]]:
        roles = {(True, False): "voter", (False, True): "spare", (False, False): "learner"}
        return {m["id"]: (m["zone"], roles[m["votes"], m["spare"]])
                for m in self.show("members")["members"]}

    def follower(self) -> int:
        leader = self.show("autopilot")["leader"]
        return next(i for i in IDS if i != leader)


def enable_zones(cluster: Cluster, op: Operator) -> None:
    """(rule: zones-need-their-level)"""
    op.run("autopilot", "autopilot: off", "runs no autopilot")
    op.run("zone 1 east", "quoratectl upgrade", code=1)
    op.run("autopilot pause", "quoratectl upgrade", code=1)
    cluster.add_flags("--autopilot", "--stable-after", "1500", "--dead-after", "3600000")
    for i in IDS:
        cluster[i].restart("--zone", ZONES[i])
        assert "OLD PROGRAM" not in op.run("members")
    until("the autopilot is blocked", lambda: op.show("autopilot")["state"] == "blocked")
    until("the leader knows all levels", lambda: all(
        m["level_known"] for m in op.show("members")["members"]))
    op.run("upgrade", "enabled zones, spares and the autopilot")
    until("the zones are stored", lambda: len(op.show("autopilot")["zones_survived"]) == 3)
    op.run("plan priority 1 1", "any one of these zones may fail: east, west, north")
    assert "east" not in op.run("plan zone all 1,2,3 priority 1 1", "MUST NOT fail: all")
    op.run("advise survive 1 zones", "of any 1 zone")
    status, answer = cluster[op.follower()].ask("/v1/autopilot")
    assert (status, answer["error"]) == (503, "not_leader"), answer


def edit_a_spare(cluster: Cluster, op: Operator) -> None:
    assert op.show("autopilot pause")["outcome"] == "applied"
    op.run("autopilot", "autopilot: paused")
    cluster.add(4).start("--join").await_open()
    voters = {i: (ZONES[i], "voter") for i in IDS}
    for command, place in ((f"add 4 {cluster[4].peer} spare", (None, "spare")),
                           ("zone 4 south", ("south", "spare")),
                           ("promote 4", ("south", "voter")),
                           ("demote 4", ("south", "learner")),
                           ("spare 4", ("south", "spare")),
                           ("zone 4 none", (None, "spare")),
                           ("demote 4", (None, "learner")),
                           ("spare 4", (None, "spare"))):
        op.run(command)
        assert op.places() == {**voters, 4: place}, command
    assert op.show("members")["autopilot_paused"]


def readmit_only_after_resuming(cluster: Cluster, op: Operator) -> None:
    lost = op.follower()
    cluster[lost].wipe()
    cluster[lost].start("--join", "--zone", ZONES[lost])
    until("the readmission is planned", lambda: "would readmit" in op.show("autopilot")["text"])
    op.run("autopilot", "new disk", "may fail now: NONE")
    assert "autopilot readmits" not in op.run("members", f"replace {lost}")
    op.run("autopilot resume")
    until("it is readmitted", lambda: "readmit" in (op.show("autopilot")["last_change"] or ""))
    until("all is well", lambda: op.show("autopilot")["failures_survived"] == 1)
    assert op.places()[lost] == (ZONES[lost], "voter")
    dead = op.follower()
    cluster[dead].kill()
    until("the replacement is planned", lambda: op.show("autopilot")["next"] == "replace")
    op.run("autopilot", "autopilot: waiting", f"it will give the place of node {dead}")
    # The autopilot notices a refused connection before the leader misses the heartbeats.
    until("the member is down", lambda: "the autopilot replaces it" in op.run("members"))


def main() -> None:
    with Cluster(STOCK, quoratectl=QUORATECTL) as cluster:
        cluster.bootstrap()
        for step in (enable_zones, edit_a_spare, readmit_only_after_resuming):
            step(cluster, Operator(cluster))


if __name__ == "__main__":
    main()
