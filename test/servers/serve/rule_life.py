#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Takes a program's quorum rule through its whole life with real servers: a bootstrap, a replaced
disk, changes of the members, an edit that is deployed one by one, a restore and a recovery.

  rule_life.py function|pending|type RULE_SERVER QUORATECTL

'pending' follows the command that a pending cluster prints, in each situation of doc/pending.md.
For 'type', rule_server.cpp must be compiled with OWN_TYPE."""
import json
import re
import shlex
import sys

from cluster import ADD, LEFT, Cluster, Server, until

KIND, BINARY, QUORATECTL = sys.argv[1:4]
FAST = ("--election-timeout", "400")
PILOTED = ("--autopilot", "--stable-after", "600", "--dead-after", "3000")


class Life(Cluster):
    """Counts the acknowledged writes, so that every step can check that none is lost."""
    written = 0

    def place(self, id: int, zone: str = "", release: str = "") -> Server:
        """Prepares a server with an empty directory."""
        server = self.servers.get(id) or self.add(id)
        if server.dir.exists():
            server.wipe()
        server.flags = [*self.flags, *(["--zone", zone] if zone else [])]
        server.environment = {"RULE": release}
        return server

    def join(self, id: int, zone: str = "", release: str = "", role: str = "") -> str:
        server = self.place(id, zone, release).start("--join").await_open()
        return self.ctl("add", id, server.peer, *role.split())

    def view(self) -> dict[str, object]:
        return dict(json.loads(self.ctl("members", "--json")))

    def voters(self) -> list[int]:
        return [m["id"] for m in json.loads(self.ctl("members", "--json"))["members"] if m["votes"]]

    def check(self, system: str, rule: str | None = None) -> None:
        """Waits for this quorum system and this relation to the rule, and makes a write."""
        def is_there() -> bool:
            view = self.leader().get("/v1/members")
            return [view.get(key) for key in ("system", "rule", "change")] == [system, rule, None]
        until(f"the system is {system}, and the rule {rule}", is_there)
        leader = self.settle()
        assert leader.result(*LEFT) == self.written
        leader.result(*ADD)
        self.written += 1

    def await_pending(self, reason: str) -> str:
        """Waits until all running members reject clients for this reason. Returns their error."""
        def rejection(server: Server) -> str | None:
            status, answer = server.ask(*ADD)
            assert status != 200, f"{server} acknowledged a write"
            return answer["text"] if status == 503 and reason in answer["text"] else None
        text = ""
        for server in self.running():
            text = until(f"{server} says: {reason}", lambda: rejection(server))  # noqa: B023
            assert server.ask(*LEFT)[1]["error"] == "voters_pending"
            assert server.ask("/ready", method="GET")[0] == 503
            server.await_healthy()
        return text

    def accept_less(self, reason: str, system: str) -> str:
        """Runs the command in the error of the pending cluster. Returns its output."""
        command = re.search("`quoratectl (.*)`$", self.await_pending(reason))
        assert command
        output = self.ctl(*shlex.split(command[1]))
        self.check(system, "differs")
        return output

    def found(self, *zones: str, release: str = "", flags: tuple[str, ...] = ()) -> None:
        """Starts the servers 1, 2 and 3 with empty disks, and with their list."""
        self.flags += ["--found", self.members(1, 2, 3), *flags]
        for id, zone in enumerate(zones, 1):
            self.place(id, zone, release).start()

    def deploy(self, release: str, system: str, rule: str | None = None) -> None:
        for server in self.running():
            server.environment = {"RULE": release}
            server.restart()
        self.check(system, rule)

    def back_up(self) -> str:
        """Then all servers lose their disks. Returns the file."""
        file = self.folder / f"{self.written}.backup"
        self.ctl("backup", file)
        for server in self.running():
            server.wipe()
        return str(file)

    def recover(self, survivor: Server) -> str:
        self.settle()
        for other in self.others(survivor):
            other.wipe()
        survivor.stop()
        return start_after(survivor, "--recover-lost-quorum", "--yes-lose-data")


def start_after(server: Server, *offline_flags: str) -> str:
    """Returns the output of the offline command."""
    done = server.run(*offline_flags)
    assert done.returncode == 0, done
    server.start().await_healthy()
    return " ".join(done.stdout.split())


def with_west(*east: int, west: int) -> str:
    """The rule's value for two voters in the east and one in the west."""
    return f"2 of ({west}, 1 of ({east[0]}, {east[1]}))"


def function_life(c: Life) -> None:
    refused = c.place(1).run("--bootstrap", c.members())
    assert refused.returncode == 1, refused
    assert "no safe value for the voters {1, 2, 3}" in refused.stdout + refused.stderr, refused

    for id, zone in ((1, "east"), (2, "east"), (3, "west")):
        c.place(id, zone)
    c.bootstrap().check(with_west(1, 2, west=3), "follows")
    assert "follows the program's rule" in c.ctl("members")
    assert "no safe value for the voters {1 in east, 2 in east}" in c.ctl("remove", 3, code=1)

    # The new disk is in a third zone, where every majority has two zones.
    c.lead(c[1])
    c.place(2, "north").start("--join").await_open()
    c.ctl("replace", 2, c[2].peer)
    c.check("majority of (1,2,3)", "follows")
    c.ctl("zone", 2, "east")
    c.check(with_west(1, 2, west=3), "follows")
    c.place(2, "east").start("--join").await_open()
    c.ctl("replace", 2, c[2].peer)

    c.join(4, "east")
    assert c.voters() == [1, 2, 3, 4]
    c.ctl("demote", 2)
    c.check(with_west(1, 4, west=3), "follows")
    c.ctl("promote", 2)
    c.ctl("remove", 4)
    c[4].wipe()
    c.check(with_west(1, 2, west=3), "follows")

    # A majority that an operator has set stays, although the voters allow the rule.
    c.ctl("system", "majority of (1,2)")
    c.ctl("promote", 3)
    c.check("majority of (1,2,3)", "differs")
    c.ctl("rule")

    c.deploy("edited", with_west(1, 2, west=3), "differs")
    for server in c.running():
        server.await_log("differs from the program's rule")
    assert "adopt it with `quoratectl rule`" in c.ctl("members")
    assert "is a learner" in c.join(4, "west", "edited")
    c.ctl("plan", "rule", 1, 3, 4)
    c.ctl("rule")
    edited = f"commit {with_west(1, 2, west=3)} elect 2 of (1, 2, 3)"
    c.check(edited, "follows")

    backup = c.back_up()
    advice = start_after(c.place(1, "east", "edited"), "--restore", backup)
    assert "serves no clients" in advice, advice
    c.await_pending("waits for the nodes {2, 3}")
    c.join(2, "east", "edited")
    c.await_pending("waits for the nodes {3}")
    c.join(3, "west", "edited")
    c.check(edited, "follows")

    c.recover(c[3])
    c.join(1, "east", "edited", "learner")
    c.join(2, "east", "edited")
    c.check(edited, "follows")


def function_with_autopilot(c: Life) -> None:
    zones = {1: "east", 2: "west", 3: "north"}
    c.flags += [*PILOTED, "--found", c.members()]
    for id, zone in zones.items():
        c.place(id, zone).start()
    c.await_ready().check("majority of (1,2,3)", "follows")

    # A majority with the spare could commit in the east alone.
    c.place(4, "east").start().await_ready()
    c[3].stop()
    c.check(with_west(1, 4, west=2), "follows")

    backup = c.back_up()
    c.place(3, "east")  # in the north, it would get its vote back
    assert c[1].run("--restore", backup).returncode == 0
    for server in c:
        server.start()
    c.await_ready().check(with_west(1, 4, west=2), "follows")


def new_cluster_without_a_value(c: Life) -> None:
    c.found("east", "east", "East")
    c.await_pending("differ only in case")
    c[3].stop()
    c[3].flags = [*c.flags, "--zone", "east"]
    c[3].start()
    c.accept_less("no safe value", "majority of (1,2,3)")


def corrected_zone(c: Life) -> None:
    c.found("east", "east", "")
    c.await_pending("needs the zone of node 3")
    c[3].flags += ["--zone", "west"]
    c[3].restart()
    c.check(with_west(1, 2, west=3), "follows")

    # A voter that moves with its disk stops, until the cluster has stored the move.
    c[2].stop()
    c[2].flags = [*c.flags, "--zone", "west"]
    c[2].start().await_log("this node has stopped")
    assert "`quoratectl zone 2 west`" in c[2].output()
    assert c[2].ask(*ADD)[0] == 503
    c[2].kill()
    c.check(with_west(1, 2, west=3), "follows")
    c[2].flags = [*c.flags, "--zone", "east"]
    c[2].start().await_ready()
    c.ctl("zone", 2, "west")
    c[2].flags = [*c.flags, "--zone", "west"]
    c[2].restart()
    c.check(with_west(2, 3, west=1), "follows")

    # Emptied, the listed servers would found a second cluster beside the nodes 1, 4 and 5.
    for id, zone in ((4, "north"), (5, "south")):
        c.place(id).flags = [*FAST, "--zone", zone]
        c[id].start("--join").await_open()
        c.ctl("add", id, c[id].peer, "learner")
    assert f"--found {c.members(1, 2, 3, 4, 5)}" in c.ctl("rule", 1, 4, 5, code=1)


def restores_and_recoveries(c: Life) -> None:
    for id, zone in ((1, "east"), (2, "east"), (3, "west")):
        c.place(id, zone)
    c.bootstrap(1, 2, 3).check(with_west(1, 2, west=3), "follows")
    backup = c.folder / "three.backup"
    c.ctl("backup", backup)
    tokens = [c.leader().status()["commit"]]

    def check_tokens() -> None:
        assert tokens[-1] < (token := c.leader().status()["snapshot"]["index"]) < 1 << 53
        tokens.append(max(token, c.leader().status()["commit"]))

    # Beside a stopped cluster, which then goes on.
    for server in c.running():
        server.stop()
    start_after(c.place(4, "east"), "--restore", str(backup))
    c.await_pending("waits for the nodes {1, 2, 3}")
    c[4].wipe()
    for id in (1, 2, 3):
        c[id].start()
    c.await_ready().check(with_west(1, 2, west=3), "follows")
    tokens.append(c.leader().status()["commit"])

    c.recover(c[3])
    assert "quoratectl rule 1 2 3" in c.accept_less("waits for the nodes {1, 2}", "majority of (3)")
    check_tokens()

    # A backup of one voter.
    start_after(c.place(5, "east"), "--restore", c.back_up())
    c.accept_less("no safe value for the voters {5 in east}", "majority of (5)")
    check_tokens()

    # Other IDs, twice from the same backup.
    for _ in range(2):
        for server in c.running():
            server.wipe()
        c.written = 1
        start_after(c.place(6, "east"), "--restore", str(backup))
        c.join(7, "east")
        c.accept_less("waits for the nodes {1, 2, 3}", "majority of (6,7)")
        check_tokens()


def autopilot_takes_the_listed_voters(c: Life) -> None:
    for id, zone in ((4, "east"), (5, "east"), (6, "west")):
        c.place(id, zone)
    c.bootstrap(4, 5, 6).check(with_west(4, 5, west=6), "follows")
    backup = c.back_up()
    c.flags += [*PILOTED, "--found", c.members(1, 2, 3)]
    start_after(c.place(1, "east"), "--restore", backup)
    c.await_pending("or for the listed nodes {2, 3}")
    c.place(2, "west").start()
    c.place(3, "west").start()
    c.await_ready().check(with_west(2, 3, west=1), "follows")


def type_life(c: Life) -> None:
    c.bootstrap().check("first_leads of (1,2,3)")
    c.lead(c[1])
    c.place(3).start("--join").await_open()
    c.ctl("replace", 3, c[3].peer)
    assert "'rule' or 'system'" in c.join(4)
    assert "there must be three voters" in c.ctl("rule", 1, 2, 3, 4, code=1)
    c.ctl("rule", 1, 2, 4)
    c.ctl("remove", 3)
    c[3].wipe()
    c.check("first_leads of (1,2,4)")

    # An edit under the old name is refused on an old disk, and on an empty one.
    c[4].stop()
    c[4].environment = {"RULE": "edited"}
    for flags in ([], ["--rehearse"]):
        refused = c[4].run(*flags)
        assert refused.returncode == 1, refused
        assert "has been edited" in refused.stdout + refused.stderr, refused
    c.place(4, release="edited").start("--join").await_open()
    assert c.try_ctl("replace", 4, c[4].peer, at=[1, 2]).returncode != 0
    c[4].await_log("has been edited")
    c.place(4).start("--join").await_open()
    until("node 4 is replaced", lambda: c.try_ctl("replace", 4, c[4].peer).returncode == 0)

    c.deploy("renamed", "first_leads of (1,2,4)")
    c.ctl("rule")
    c.check("second_leads of (1,2,4)")

    backup = c.back_up()
    advice = start_after(c.place(1, release="renamed"), "--restore", backup)
    assert "serves no clients" in advice, advice
    assert "`quoratectl add`" in c.await_pending("waits for the nodes {2, 4}")
    c.join(2, release="renamed")
    assert "waits for the nodes {4}" in c.ctl("members")
    assert c.voters() == [1]
    c.join(4, release="renamed")
    c.check("second_leads of (1,2,4)")

    assert "serves no clients" in c.recover(c[4])
    c.join(5, release="renamed")
    c.join(6, release="renamed")
    c.ctl("rule", 4, 5, 6)
    c.check("second_leads of (4,5,6)")
    assert c.view()["system_warning"] is None


def type_with_autopilot(c: Life) -> None:
    c.add_flags(*PILOTED, "--found", c.members())
    for server in c:
        server.start()
    c.await_ready().check("first_leads of (1,2,3)")
    assert c[2].run("--restore", c.back_up()).returncode == 0
    for server in c:
        server.start()
    c.await_ready().check("first_leads of (1,2,3)")


for scenario in {"function": (function_life, function_with_autopilot),
                 "pending": (new_cluster_without_a_value, corrected_zone, restores_and_recoveries,
                             autopilot_takes_the_listed_voters),
                 "type": (type_life, type_with_autopilot)}[KIND]:
    with Life(BINARY, *FAST, quoratectl=QUORATECTL) as cluster:
        scenario(cluster)
    print("passed:", scenario.__name__)
