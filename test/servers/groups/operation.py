#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""quoratectl operates hosts of shard_server, and no acknowledged write is lost.

Under load, a fourth host joins three, the first is drained and stopped, a backup is taken and
restored on a host that then grows to three, and a lost host is replaced. No command of quoratectl
is retried, except those that the test interrupts."""
import argparse
import concurrent.futures
import contextlib
import functools
import http.client
import itertools
import json
import os
import random
import signal
import subprocess
import time
from collections.abc import Callable, Iterator, Sequence

from cluster import (SHARD_SERVER, Client, Cluster, Json, Load, Server, expect, run_page, spawn,
                     until)
from hosts import PATIENCE

CLIENTS = 4
WRITE_PAUSE = 0.01  # seconds; every write is read back, so their number must stay moderate
DUPLICATE = 33  # the key of a second server with ID 3
Write = tuple[int, str]  # group and key; the value is the key


class GroupClient(contextlib.AbstractContextManager["GroupClient"]):
    """Posts to random servers until one has the group and answers. The list may change."""

    def __init__(self, servers: Sequence[Server], retried: Sequence[str] = ()) -> None:
        self.servers, self.retried = servers, ["wrong_group", *retried]  # names of errors
        self.links: dict[Server, Client] = {}

    def __exit__(self, *_: object) -> None:
        for link in self.links.values():
            link.close()

    def post(self, group: int, route: str, **body: str) -> Json:
        """Each key is always written with the same value, so a write may be repeated."""
        def attempt() -> Json:
            """A host without the group answers at once, so the others are tried without a pause."""
            for server in sorted(list(self.servers), key=lambda _: random.random()):
                link = self.links.setdefault(server, Client(server.at, seconds=PATIENCE))
                try:
                    status, answer = link.send(f"/v1/groups/{group}/{route}", body).receive()
                    if status == 200:
                        return answer
                    expect(status in (503, 520) or answer["error"] in self.retried, answer)
                except (OSError, http.client.HTTPException):
                    link.close()
            return None
        return until(f"group {group} answers", attempt, PATIENCE)["result"]


def in_parallel(servers: Sequence[Server], writes: Sequence[Write],
                each: Callable[[GroupClient, int, str], None]) -> None:
    def work(first: int) -> None:
        with GroupClient(servers) as client:
            for group, key in writes[first::CLIENTS]:
                each(client, group, key)
    with concurrent.futures.ThreadPoolExecutor(CLIENTS) as pool:
        list(pool.map(work, range(CLIENTS)))


def put(client: GroupClient, group: int, key: str) -> None:
    client.post(group, "commands/put", key=key, value=key)


def check(client: GroupClient, group: int, key: str) -> None:
    expect(client.post(group, "queries/get", key=key) == key, f"group {group} has lost {key}")


class Writes(Load):
    """Writes new keys to random groups, and appends the acknowledged ones to `writes`."""

    def __init__(self, servers: Sequence[Server], groups: int, writes: list[Write],
                 retried: Sequence[str] = ()) -> None:
        keys = itertools.count()

        def step(client: GroupClient) -> str:
            write = (random.randint(1, groups), f"key{next(keys)}")
            put(client, *write)
            writes.append(write)
            return "applied"
        super().__init__([functools.partial(step, GroupClient(servers, retried))
                          for _ in range(CLIENTS)], WRITE_PAUSE)

    def await_writes(self) -> None:
        self.progress("applied", 50, PATIENCE)


@contextlib.contextmanager
def timed(what: str) -> Iterator[None]:
    began = time.monotonic()
    yield
    print(f"{time.monotonic() - began:6.1f} s  {what}", flush=True)


class Trial:
    def __init__(self, cluster: Cluster, groups: int) -> None:
        self.cluster, self.servers, self.root = cluster, cluster.servers, cluster.folder
        self.groups = groups
        self.all = f"1-{groups}"
        self.running: list[Server] = []  # the hosts that clients use
        self.writes: list[Write] = []

    def start(self, number: int) -> None:
        self.servers[number].start().await_open()
        self.running.append(self.servers[number])

    def command(self, line: str, at: Sequence[int]) -> list[str]:
        return [self.cluster.quoratectl, "--at", self.cluster.at(*at), "--wait", str(PATIENCE),
                *line.split()]

    def ctl(self, line: str, at: Sequence[int], code: int = 0, text: str = "") -> str:
        done = self.cluster.try_ctl("--wait", PATIENCE, *line.split(), at=at)
        expect(done.returncode == code and text in done.stdout + done.stderr,
               f"'{line}' exited with {done.returncode}:\n{done.stdout}{done.stderr}")
        return done.stdout

    def json(self, line: str, at: Sequence[int]) -> Json:
        return json.loads(self.ctl(f"{line} --json", at))

    def open(self, number: int) -> None:
        """Runs the command that the pending groups of this host print."""
        host = self.servers[number]
        until("its groups to lead", lambda: host.status()["leading"] == self.groups, PATIENCE)
        status, answer = host.ask("/v1/groups/1/queries/get", {"key": "key0"})
        expect(status == 503 and "`quoratectl open`" in answer["text"], answer)
        self.ctl("open", [number])

    def interrupt(self, line: str, at: Sequence[int], how: signal.Signals) -> None:
        """Signals the command when the last host of `at` has a quarter of the groups."""
        target = self.servers[at[-1]]
        command = [*self.command(line, at), "--parallel", str(min(32, 1 + self.groups // 20))]
        with spawn(*command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as run:
            try:
                until(f"'{line}' to begin",
                      lambda: run.poll() is not None or
                      target.status()["groups"] >= self.groups // 4, PATIENCE, pause=0.05)
            finally:
                run.send_signal(how)
            output = run.communicate(timeout=PATIENCE)[0]
        # On a slow machine the command may end before this test sees its progress.
        expect(run.returncode in (-how, 0), f"'{line}' exited with {run.returncode}:\n{output}")
        print(f"          '{line}' " + ("was interrupted" if run.returncode else "ended first") +
              f" with {target.status()['groups']} groups on host {target.id}")

    def layout(self, at: Sequence[int]) -> list[tuple[int, list[int], list[int]]]:
        groups = self.json("groups", at)["groups"]
        return [(g["group"], g["members"], g["replicas"]) for g in groups]

    def expect_all_on(self, *hosts: int) -> None:
        wanted = [(group, list(hosts), list(hosts)) for group in range(1, self.groups + 1)]
        found = self.layout(hosts[:1])
        expect(found == wanted, [each for each in found if each[1:] != wanted[0][1:]] or len(found))

    # ---- the steps

    def create(self) -> None:
        for number in (1, 2, 3):
            self.start(number)
        self.ctl("create 1", [1, 2], 1, "fewer than three hosts")
        self.ctl(f"plan create {self.all}", [1, 2, 3], 0, f"{self.all}: create on hosts 1,2,3")
        expect(not self.layout([1, 2, 3]), "a dry run has created groups")
        with timed(f"create {self.groups} groups"):
            self.ctl(f"create {self.all}", [1, 2, 3], 0, f"created {self.groups} groups")
        self.writes += [(group, "first") for group in range(1, self.groups + 1)]
        in_parallel(self.running, self.writes, put)

    def look(self) -> None:
        def all_rest() -> bool:
            return all(server.status()["resting"] == self.groups for server in self.running)

        def wakes_nothing() -> bool:  # on a slow machine, a link may break and wake the groups
            until("all groups to rest", all_rest, PATIENCE)
            with timed("list hosts and groups"):
                self.ctl("hosts", [1], 0, self.servers[3].at)
                self.ctl("groups", [1], 0, f"{self.groups} groups")
                self.ctl("groups trouble", [2])
                self.ctl("status", [3], 0, "link to host 1")
                self.ctl("--group 2 status", [1], 0, "resting")
            return all_rest()
        expect(any(wakes_nothing() for _ in range(5)), "listing wakes groups")
        self.expect_all_on(1, 2, 3)

    def refuse_and_plan(self) -> None:
        self.start(4)
        for line in ("create 0", "move 1 2", "drain 1 to 1", "--group 1 hosts", "--group x members",
                     "drain 1 --parallel 0", "backup -", "backup"):
            self.ctl(line, [1], 2)
        self.ctl("members", [1, 2], 1, "quoratectl: --at names hosts of many groups: name a group")
        self.ctl("replace 3 127.0.0.1:1", [1], 1, "run 'replace 3 NEW'")
        self.ctl("--group 1 advise", [1], 2, "does not support hosts")
        self.ctl("autopilot", [1], 1, "these hosts have no catalog")
        for line in ("zone 1 east", "--group 1 autopilot", "--group 1 autopilot pause",
                     "--group 1 plan zone 1 east", "--group 1 add 4 127.0.0.1:1 spare"):
            self.ctl(line, [1], 1, "the groups of a host have no autopilot")
        self.ctl("drain 1", [1], 1, "add a new host to --at")
        self.ctl("move 1 1 4", [1], 1, "host 4 was not found")
        self.ctl("replace 1 4", [1, 4], 1, "use 'drain'")
        self.ctl(f"destroy {self.all}", [1], 1, "append 'force'")
        self.ctl("drop 1", [1], 1, "use 'destroy' or 'move'")
        self.ctl("create 1 on 4", [1, 4], 1, "exists already, on hosts 1,2,3")
        self.ctl(f"create {self.all}", [4, 1], 0, f"created 0 groups; {self.groups} needed no")
        with timed("dry runs"):
            self.ctl("plan drain 1", [1, 4], 0, f"{self.all}: move from host 1 to host 4")
            self.ctl(f"plan destroy {self.all}", [1], 0, f"{self.groups} groups would be destroyed")
            for line in ("move 1 2 4", "drop 1 on 1 force", "upgrade", "backup backup"):
                expect(self.json(f"plan {line}", [1, 4])["outcome"] == "planned", line)
        expect(self.servers[4].status()["groups"] == 0, "a dry run has moved a group")
        expect(not (self.root / "backup").exists(), "a dry run has written a backup")
        self.expect_all_on(1, 2, 3)

    def duplicate_id(self) -> None:
        """An empty process with the ID of host 3 must not hide the real one."""
        self.servers[DUPLICATE].start().await_open()
        self.ctl("drain 3", [1, DUPLICATE, 4], 1, "are both host 3")
        self.servers[DUPLICATE].kill()

    def drain(self) -> None:
        with timed("drain host 1, in two runs"):
            self.interrupt("drain 1", [1, 4], signal.SIGKILL)
            self.ctl("drain 1", [1, 4], 0, "host 1 has no replica, and can be stopped")
        expect(self.servers[1].status()["groups"] == 0, "the drained host has replicas")
        self.running.remove(self.servers[1])
        self.servers[1].stop()
        self.expect_all_on(2, 3, 4)

    def back_up_and_restore(self) -> None:
        before = list(self.writes)
        with timed("backup, which first waits until the stopped host is forgotten"):
            self.ctl("backup backup", [2], 0, f"backup: {self.groups} groups")
        self.ctl("backup backup", [2], 1, "use a new directory")
        with timed("verify"):
            self.ctl("verify backup", [2], 0, f"intact: {self.groups} groups")
        restored = self.servers[9]
        with timed("restore"):
            restored.start("--name", "restored", "--restore", self.root / "backup").await_open()
        self.open(9)
        with timed(f"read {len(before)} writes from the restored host"):
            in_parallel([restored], before, check)
        self.ctl("groups", [2, 9], 1, "different clusters")
        self.grow(before)
        self.recover(before)
        self.same_name()
        damaged = self.root / "backup" / "group-3.backup"
        os.truncate(damaged, damaged.stat().st_size - 1)
        self.ctl("verify backup", [2], 1, "group 3: ")

    def grow(self, writes: Sequence[Write]) -> None:
        """The restored host 9 is the only member of each group."""
        hosts = (7, 8, 9)
        for number in (7, 8):
            self.servers[number].start("--name", "restored").await_open()
        line = f"add {self.all} 7,8"
        self.ctl(f"plan {line}", hosts, 0, f"{self.all}: add hosts 7,8")
        expect(self.servers[7].status()["groups"] == 0, "a dry run has added a host")
        with timed("grow the restored host to three, in two runs"):
            self.interrupt(line, [9, 8, 7], signal.SIGKILL)
            self.ctl(line, hosts)
        self.ctl(line, hosts, 0, f"extended 0 groups; {self.groups} needed no change")
        self.expect_all_on(*hosts)

        def preferred_leaders() -> set[int]:
            """Empty unless each group is led by its only member with a priority."""
            groups = self.servers[9].get("/v1/groups")["groups"]
            are_led = all([m["id"] for m in g["members"] if m["priority"]] == [g["leader"]]
                          for g in groups)
            return {g["leader"] for g in groups} if are_led else set()
        until("the leaders to spread",
              lambda: len(preferred_leaders()) >= (3 if self.groups >= 30 else 1), PATIENCE)
        self.servers[9].kill()
        in_parallel([self.servers[7], self.servers[8]], writes, check)
        for number in (7, 8):
            self.servers[number].kill()

    def recover(self, writes: Sequence[Write]) -> None:
        """Of the hosts 7, 8 and 9, only the first is left."""
        survivor = self.servers[7]

        def run(flags: str) -> subprocess.CompletedProcess[str]:
            return survivor.run(*f"--name restored {flags}".split())

        def expect_refusal(flags: str, text: str) -> None:
            done = run(flags)
            expect(done.returncode != 0 and text in done.stderr, done)

        both = "--lost 8 --lost 9"
        expect_refusal("--lost 8 --lost 99 --recover", "shard_server: there is no group to recover")
        expect_refusal("--except 1", "shard_server: --except needs --lost")
        expect_refusal(f"{both} --except {self.groups + 1} --recover", "lists the lost groups")
        expect_refusal(f"{both} --except 2,x --recover", "in a list such as 7,41-45")
        for flags, text in (
                ("--lost 9", "0 groups to recover"),
                (both, f"{self.groups} groups to recover"),
                (f"{both} --except 2 --except 4 --recover", f"{self.groups - 2} groups recovered")):
            done = run(flags)
            expect(done.stdout.splitlines()[-1:] == [text], done)
        expect(run(f"{both} --except 4").stdout.startswith("group 2: the log ends"), "group 2")
        done = run(f"{both} --recover")
        expect(done.stdout.splitlines()[-1:] == ["2 groups recovered"], done)
        survivor.start("--name", "restored").await_open()
        expect_refusal(both, "stop the host first")
        self.open(7)
        in_parallel([survivor], writes, check)
        survivor.kill()

    def same_name(self) -> None:
        """A restored host has the name of the original ones."""
        restored = self.servers[10]
        restore = f"--restore {self.root / 'backup'}"
        for groups in "3-2", "1-", "1-99999999999":
            expect(restored.run(*f"{restore} --groups {groups}".split()).returncode == 2, groups)
        restored.start("--restore", self.root / "backup", "--groups", "2-3").await_open()
        expect(restored.status()["groups"] == 2, restored.status())
        restored.wipe()
        restored.start("--restore", self.root / "backup").await_open()
        until("the restored groups", lambda: restored.status()["leading"] == self.groups, PATIENCE)
        self.ctl(f"create {self.groups + 1}", [2, 10], 1, "restored or recovered")
        restored.kill()

    def replace(self) -> None:
        lost = self.servers[2]
        lost.kill()
        self.running.remove(lost)
        lost.wipe()
        self.start(5)
        self.ctl("hosts", [3], 0, "MISSING")
        self.ctl(f"create {self.groups + 1} --wait 1", [3, 5], 1, "cannot tell")
        self.ctl("backup second --wait 1", [3], 1, "the backup would lack")
        with timed("replace host 2, in two runs"):
            self.interrupt("replace 2 5", [3, 5], signal.SIGINT)
            self.ctl("replace 2 5", [3, 5], 0, "no group that was seen has host 2 as a member")
        self.expect_all_on(3, 4, 5)

    def one_group(self) -> None:
        """Host 6 has only group 1, so the commands must find the hosts of group 2."""
        self.start(6)
        self.ctl("move 1 3 6", [3, 6], 0, "moved 1 group")
        expect(self.servers[3].status()["groups"] == self.groups - 1, "host 3 has kept group 1")
        self.ctl("move 1 3 6", [3], 0, "moved 0 groups; 1 needed no change")
        self.ctl('--group 2 propose put {"key":"k","value":"v"}', [6])
        self.ctl('--group 2 query get {"key":"k"}', [6], 0, '"v"')
        self.ctl("--group 2 members", [6], 0, "majority of (3,4,5)")
        self.ctl("--group 2 priority 4 7", [6])
        until("the new priority",
              lambda: self.servers[4].get("/v1/groups/2/members")["members"][1]["priority"]
              == 7, PATIENCE)
        self.ctl("add 2 6", [3, 6], 0, "extended 1 group")
        members = self.servers[4].get("/v1/groups/2/members")["members"]
        expect(members[1]["priority"] == 7, "'add' has changed a group's own priorities")
        self.ctl("--group 2 remove 6", [4])
        expect(self.servers[6].status()["groups"] == 1, "host 6 has kept group 2")
        self.ctl("--group 2 top --once", [3], 0, "applied/s")
        self.ctl("--group 2 backup one.backup", [6], 0, "bytes of state")
        self.ctl("verify one.backup", [6], 0, "intact")
        self.ctl(f"--group {self.groups + 1} members", [6], 1, "no host has group")
        self.ctl("upgrade", [3], 0, f"upgraded 0 groups; {self.groups} needed no change")

    def new_address(self) -> None:
        """Host 6 has only group 1."""
        moved = self.servers[6]
        moved.stop()
        moved.peer = self.servers[1].peer  # host 1 has left
        moved.start().await_open()
        until("a warning of the old address", lambda: moved.status()["degraded"] == 1, PATIENCE)
        self.ctl("groups trouble", [6], 0, "run 'quoratectl address 6'")
        self.ctl("address 6", [6], 0, "updated 1 group")
        until("the new address", lambda: moved.status()["degraded"] == 0, PATIENCE)

    def destroy(self) -> None:
        """Host 6 misses the end of group 1, and keeps an orphan."""
        self.servers[6].kill()
        with timed(f"destroy {self.groups} groups"):
            self.ctl(f"destroy {self.all} force --parallel 128", [3], 0,
                     f"destroyed {self.groups} groups")
        self.servers[6].start().await_open()
        # A link counts as down while a further thread connects, which would hide the orphan.
        until("the links to host 6", lambda: all(
            link["up"] for member in (4, 5) for link in self.servers[member].status()["links"]
            if link["id"] == 6), PATIENCE)
        until("an orphan", lambda: self.servers[6].status()["orphans"] == 1, PATIENCE)
        self.ctl("groups trouble", [6], 0, "orphan on host 6")
        self.ctl("destroy 1", [6], 1, "delete them with 'drop 1 force'")
        self.ctl("drop 1 on 6", [6], 1, "all copies")
        self.ctl("drop 1 force", [6], 0, "dropped 1 group")
        until("all replicas to be deleted", lambda: not self.layout([3, 4, 5, 6]), PATIENCE)
        self.ctl(f"destroy {self.all} force", [3], 0, "destroyed 0 groups")

    def run(self) -> None:
        self.create()
        self.look()
        self.refuse_and_plan()
        self.duplicate_id()
        with Writes(self.running, self.groups, self.writes) as load:
            for step in (self.drain, self.back_up_and_restore, self.replace):
                load.await_writes()
                step()
            load.await_writes()
        with timed(f"read all {len(self.writes)} acknowledged writes"):
            in_parallel(self.running, self.writes, check)
        self.one_group()
        self.new_address()
        self.destroy()


@contextlib.contextmanager
def new_trial(server: str, tool: str, hosts: int, groups: int) -> Iterator[Trial]:
    """No host is started yet. They take --threads from the variable QUORATE_SERVER_THREADS."""
    with Cluster(server, ids=range(1, hosts + 1), program=SHARD_SERVER, quoratectl=tool,
                 patience=PATIENCE) as cluster:
        yield Trial(cluster, groups)
        if last := int(os.environ.get("QUORATE_SERVER_THREADS", "1")) - 1:
            expect(any((s.dir / f"thread-{last}").exists() for s in cluster), "it had one thread")


def follow_the_manual(server: str, tool: str, page: str) -> None:
    printed = run_page(f"doc/{page}", "test/servers/groups/operation.py", [server, tool])
    for text in ('"outcome":"applied"', '"result":"b"'):
        expect(text in printed, printed)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("quoratectl")
    parser.add_argument("--groups", type=int, default=30, help="at least 4")
    given = parser.parse_args()
    os.environ.pop("QUORATE_TOKEN", None)
    # A background job ignores SIGINT, and quoratectl would inherit that.
    signal.signal(signal.SIGINT, signal.default_int_handler)
    with new_trial(given.server, given.quoratectl, 10, given.groups) as trial:
        trial.cluster.add(DUPLICATE).id = 3
        for page in "groups.md", "groups_operation.md":
            follow_the_manual(given.server, given.quoratectl, page)
        trial.run()


if __name__ == "__main__":
    main()
