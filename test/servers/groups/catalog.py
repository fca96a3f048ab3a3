#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""quoratectl, HTTP and quorate::client use hosts with a catalog, each through one address.

The hosts found a catalog and run every command; lose it, rebuild it and recover a group; and adopt
one. No acknowledged write is lost, and no command is retried."""
import argparse
import collections
import contextlib
import json
import os
import pathlib
import re
import resource
import shutil
import subprocess
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from cluster import Client, expect, skip, spawn, until
from operation import Trial, Writes, check, in_parallel, new_trial, put, timed

FAST = ("--election-timeout", "500", "--stable-after", "600")
ZONES = ("east", "west", "north")
GROUPS = 12


def send(at: str, path: str, body: object = None, **headers: str) -> tuple[int, Any, str | None]:
    """Returns the status, the body and the header Location."""
    link = Client(at, {name.replace("_", "-"): value for name, value in headers.items()})
    return *link.send(path, body).finish(), link.response.getheader("Location")


class Fleet:
    """Hosts 1 to 3 are the founders. Commands go to the first host that runs."""

    def __init__(self, trial: Trial) -> None:
        self.trial = trial
        self.servers = trial.servers

    def flags_of(self, number: int) -> list[str]:
        return ["--zone", ZONES[(number - 1) % 3], *FAST]

    def start(self, *numbers: int, more: Sequence[str] = ()) -> None:
        founders = self.trial.cluster.members(1, 2, 3)
        for n in numbers:
            self.servers[n].start("--found", founders, *self.flags_of(n), *more).await_open()
            self.trial.running.append(self.servers[n])

    def kill(self, *numbers: int) -> None:
        for n in numbers:
            self.trial.running.remove(self.servers[n])
            self.servers[n].kill()

    def await_ready(self) -> None:
        until("all hosts to be ready",
              lambda: all(send(s.at, "/ready")[0] == 200 for s in self.trial.running))

    def await_phase(self, phase: str) -> None:
        until(phase, lambda: all(s.status()["catalog"] == phase for s in self.trial.running))

    def ctl(self, line: str, text: str = "", code: int = 0) -> str:
        return self.trial.ctl(line, [self.trial.running[0].id], code, text)

    def json(self, line: str, code: int = 0) -> Any:  # noqa: ANN401
        return json.loads(self.ctl(f"{line} --json", code=code))

    def http(self, path: str, body: object, status: int, text: str = "") -> Any:  # noqa: ANN401
        got = send(self.trial.running[0].at, path, body)
        expect(got[0] == status and text in str(got[1]), (path, got))
        return got[1]

    def members(self) -> dict[int, list[int]]:
        return {g["group"]: g["members"] for g in self.json("groups")["groups"]}

    def write(self, groups: Sequence[int]) -> None:
        writes = [(group, "first") for group in groups]
        in_parallel(self.trial.running, writes, put)
        self.trial.writes += writes


@contextlib.contextmanager
def cpp_client(program: str, at: str) -> Iterator[Callable[[int], None]]:
    """Yields a function that writes to a group and reads it, always with the same client."""
    with spawn(program, at, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:
        def write(group: int) -> None:
            assert process.stdout
            print(group, file=process.stdin, flush=True)
            expect((line := process.stdout.readline()) == "ok\n", f"group {group}: {line}")
        try:
            yield write
        finally:
            process.kill()


def found(f: Fleet) -> None:
    f.start(1, 2)
    f.http("/ready", None, 503, "waits for the catalog")
    f.ctl("autopilot", "autopilot: joining")
    f.start(3)
    f.await_ready()
    f.ctl("plan create 1-10", "dry run: 10 groups would be created")
    f.ctl("create 1-10", "created 10 groups")
    done = f.json(f"create 1-{GROUPS}")
    expect((done["outcome"], done["done"], done["unchanged"]) == ("applied", 2, 10), done)
    f.write(range(1, GROUPS + 1))
    f.ctl("autopilot wait")
    f.ctl("autopilot", "any one of these zones may fail: east, north, west")
    f.ctl("hosts", "zone west, catalog")
    f.ctl("safe-to-stop 2")
    f.await_phase("settled")
    f.http("/", None, 200, "Zone north")
    f.http("/metrics", None, 200, 'quorate_catalog_phase{phase="settled"}')
    f.http("/v1/admin/openapi.json", None, 200, "/v1/catalog/rebuild")


def create_and_destroy(f: Fleet) -> None:
    f.ctl("create 20-22 on 2")
    f.ctl("destroy 20-21", "can delete the data of 2 groups", 1)
    f.ctl("destroy 20-21 force", "destroyed 2 groups")
    expect(f.json("create 21-23", 1)["code"] == "wrong_group", "a number was used again")
    f.ctl("create 1000-1000000", "have room for only", 1)
    f.http("/v1/catalog/replicas", {"groups": "1", "replicas": 10}, 400, "from 1 to 9")
    f.http("/v1/catalog/hosts", {"hosts": [9], "state": "draining"}, 422, "unknown_node")
    # The released routes, at a host without a replica.
    alone = {"members": [{"id": 1, "address": f.servers[1].peer}]}
    f.http("/v1/groups/22/create", alone, 200, "exists already")
    f.http("/v1/groups/22/destroy", {"plan": True}, 200, "planned")
    f.http("/v1/groups/22/destroy", {}, 200, "was destroyed")
    f.http("/v1/groups/22/destroy", {}, 404, "wrong_group")
    f.http("/v1/groups/22/create", {**alone, "plan": True}, 422, "cannot be used again")
    f.http("/v1/groups/23/create", alone, 200, "was created")
    f.ctl("destroy 23", "destroyed 1 group")
    expect(f.http("/v1/catalog/groups", None, 200)["groups"] == f"1-{GROUPS}", "the list")
    expect(len(f.members()) == GROUPS, "a destroyed group remains")


def expect_redirect(f: Fleet, group: int, asked: int, owner: int) -> None:
    at, target = f.servers[asked].at, f.servers[owner].at
    path, key = f"/v1/groups/{group}/queries/get", {"key": "first"}
    status, _, location = got = send(at, path, key)
    expect((status, location) == (307, f"http://{target}{path}"), got)
    expect(send(target, path, key)[1]["result"] == "first", "the write is lost")
    for got in (send(at, path, key, Authorization="Bearer secret"),
                send(at, path, key, Target_Node_ID=str(asked)),
                send(at, f"/v1/groups/{group}/status")):
        expect((got[0], got[1]["host_address"], got[2]) == (404, target, None), got)
    expect(send(at, f"/v1/catalog/locate?group={group}")[1]["host"] == owner, "locate")
    for got in send(at, f"/v1/groups/{group}/drop", {}), send(at, "/v1/groups/99/queries/get", key):
        expect(got[0] == 404 and "host_id" not in got[1], got)


def place_by_hand(f: Fleet, write: Callable[[int], None]) -> None:
    """Host 4 shares no group with host 1, which is the only one that the clients were given."""
    f.ctl("move 1 1 2", "first run 'autopilot pause'", 1)
    f.ctl("autopilot pause", "is paused")
    f.start(4)
    f.await_ready()
    f.ctl("create 30 on 4")
    write(30)
    f.write([30])
    expect_redirect(f, 30, asked=1, owner=4)
    f.ctl('--group 30 query get {"key":"first"}', "first")
    f.ctl("move 1 1 4", "the catalog's autopilot may undo this")
    f.ctl("--group 2 remove 3", "the catalog's autopilot may undo this")
    expect(f.json("replicas 30 3", 1)["outcome"] == "partial", "it has moved during the pause")
    f.ctl("autopilot resume")
    f.ctl("replicas 1-3 4")
    expect([len(f.members()[g]) for g in (1, 2, 3)] == [4] * 3, "four replicas")
    f.ctl("replicas 1-30 3")
    expect(all(len(m) == 3 for m in f.members().values()), "three replicas")
    f.ctl("replicas 1-30 default")


def drain(f: Fleet) -> None:
    f.ctl("gone 1", "drain it, or stop it first", 1)
    f.ctl("drain 1 to 4", "leave out 'to'", 1)
    f.ctl("plan drain 1", "would be moved from host 1")
    f.ctl("drain 1", "can be stopped")
    expect(f.servers[1].status()["groups"] == 0, "host 1 has kept replicas")
    f.ctl("activate 1")
    until("replicas to return", lambda: f.servers[1].status()["groups"] != 0, pause=0.005)
    f.ctl("drain 1")  # while replicas are on their way to it
    expect(all(1 not in m for m in f.members().values()), "the drain has ended too early")
    f.ctl("safe-to-stop 1")
    f.kill(1)
    f.ctl("gone 1", "marked host 1 as gone")


def lose_a_host(f: Fleet) -> None:
    f.kill(2)
    f.ctl("safe-to-stop 3 --wait 1", "not safe", 1)
    f.ctl("create 40", "created 1 group")
    f.ctl("backup today", f"today: {GROUPS + 2} groups")
    f.ctl("replace 2 5 --wait 1", "host 5 is not an active, working host", 1)
    f.start(5)
    f.ctl("replace 2 5", "host 2 is gone")
    f.ctl("autopilot wait")
    expect(all(sorted(m) == [3, 4, 5] for m in f.members().values()), f.members())


def operate(f: Fleet, given: argparse.Namespace) -> None:
    found(f)
    create_and_destroy(f)
    with (cpp_client(given.client, f.servers[1].at) as write,
          Writes(f.trial.running, GROUPS, f.trial.writes)):
        write(1)
        place_by_hand(f, write)
        drain(f)
        lose_a_host(f)
        f.kill(3)  # the last of the hosts on which the client has seen group 1
        write(1)


def lose_the_catalog(f: Fleet) -> None:
    """Hosts 2 and 3 are lost. Group 1 loses its quorum, 3 its only replica, and 2 nothing."""
    f.start(1, 2, 3)
    f.await_ready()
    f.ctl("autopilot wait")
    f.ctl("autopilot pause")
    f.start(4, 5)
    f.await_ready()
    for line in "create 2 on 4", "create 3-4 on 3", "destroy 4", "create 1 on 1,2,3":
        f.ctl(line)
    f.write([1, 2])
    in_parallel([f.servers[1]], [(1, "first")], check)
    f.ctl("catalog backup saved")
    f.ctl("catalog backup saved", "exists already", 1)
    f.ctl("catalog rebuild", "still hears from a leader", 1)
    f.kill(3)
    f.ctl("replicas 1 default")  # the catalog has a leader again
    f.await_phase("paused")
    f.ctl("backup lacking --wait 2", "group 3: the catalog lists it", 1)
    f.ctl("backup rest except 3", "rest: 2 groups")
    f.kill(2)
    f.await_phase("leaderless")


def rebuild(f: Fleet, given: argparse.Namespace) -> None:
    lose_the_catalog(f)
    f.await_ready()
    f.ctl("autopilot", "the catalog's last known hosts: 1,2,3")
    expect_redirect(f, 2, asked=5, owner=4)
    with cpp_client(given.client, f.servers[5].at) as write:
        write(2)
    saved = (f.trial.root / "saved").read_bytes()
    for content, text in (b"", "is empty"), (saved[:-1], "damaged"), (b"x" * 2**21, "not a backup"):
        (f.trial.root / "wrong").write_bytes(content)
        f.ctl("catalog rebuild wrong gone 2,3", text, 1)
    f.ctl("plan catalog rebuild saved gone 2,3", "would be rebuilt")
    f.ctl("catalog rebuild saved gone 2,3", "is rebuilt")
    f.ctl("create 4", "cannot be used again", 1)
    f.ctl("destroy 3", "destroyed 1 group")

    f.kill(1)
    done = f.servers[1].run(*"--lost 2 --lost 3 --recover".split())
    expect("1 groups recovered" in done.stdout, done)
    f.start(1)
    until("the recovered copy", lambda: "1 WITH A SECOND COPY" in f.ctl("autopilot"))
    f.ctl("catalog choose 1 on 5", "has none of these groups", 1)
    f.ctl("catalog choose 1 on 1", "the other copies of 1 group")
    f.ctl("autopilot wait")
    expect(sorted(f.members()[1]) == [1, 4, 5], f.members())


def adopt(f: Fleet, _: argparse.Namespace) -> None:
    """Host 4 shares no group with the others, and has a second group 1."""
    for server in f.servers.values():
        server.start(*FAST).await_open()
        f.trial.running.append(server)
    f.trial.ctl(f"create 1-{GROUPS}", [1, 2, 3])
    f.trial.ctl("create 1,50 on 4", [4])
    f.ctl("gone 3", "'catalog adopt' creates one", 1)
    f.trial.ctl("catalog adopt", [1, 4], 1, "different groups under the number 1")
    f.trial.ctl("drop 1 on 4 force", [4])
    f.write([1, 2, 50])
    f.kill(3, 5)
    f.trial.ctl("catalog adopt", [1, 4, 5], 1, "remove it from --at")
    f.trial.ctl("catalog adopt", [1, 4], 1, "host 3")
    f.trial.ctl("catalog adopt gone 4", [1, 4], 1, "listed as gone, but answers")
    f.trial.ctl("plan catalog adopt gone 3", [1, 4], 0, f"with {GROUPS + 1} groups")
    expect(all(s.status()["catalog"] is None for s in f.trial.running), "it was adopted")
    f.trial.ctl("catalog adopt gone 3", [1, 4], 0, "is adopted")
    f.ctl("catalog adopt", "is adopted")
    f.ctl("autopilot wait")
    members = f.members()
    expect(len(members.pop(50)) == 1 and all(sorted(m) == [1, 2, 4] for m in members.values()),
           members)


def protect(f: Fleet, _: argparse.Namespace) -> None:
    """The token goes only to the given address, which is enough for the catalog's commands."""
    lines = {right: f.trial.ctl(f"token {right} {right}", [1]) for right in ("read", "admin")}
    for name, text in *lines.items(), ("access", "".join(lines.values())):
        (f.trial.root / name).touch(0o600)
        (f.trial.root / name).write_text(text)
    f.start(1, 2, 3, more=["--access", str(f.trial.root / "access"), "--trust-network"])
    f.await_ready()
    f.http("/v1/catalog", None, 401)
    f.ctl("create 1 --token-file admin", "created 1 group")
    f.ctl("autopilot --token-file read", "1 live")
    for line in "plan destroy 1", "autopilot pause", "catalog backup saved", "catalog rebuild":
        f.ctl(f"{line} --token-file read", "needs admin", 1)
    (f.trial.root / "access").write_text(lines["read"] + "typing error\n")
    until("the failed reload", lambda: "line 2" in f.ctl("status --token-file read"))
    f.trial.ctl("safe-to-stop 1 --wait 1 --token-file read", [1, 2, 3], 1, "could not start again")
    for server in f.trial.running:
        server.stop()


def witness(f: Fleet, _: argparse.Namespace) -> None:
    """Two servers and a witness, each of which is lost in turn. Host 1 is the witness."""
    listed = f"1={f.servers[1].peer}/witness,2={f.servers[2].peer},3={f.servers[3].peer}"

    def start(number: int) -> None:
        role = ["--witness"] if number in (1, 5) else []
        f.servers[number].start("--found", listed, "--dead-after", 2000, *FAST, *role).await_open()
        if not role:
            f.trial.running.append(f.servers[number])

    def await_members(*hosts: int) -> None:
        def is_repaired() -> bool:
            now = send(f.trial.running[0].at, "/v1/catalog?from=leader")[1]
            return (now.get("phase") == "settled" and
                    hosts == tuple(h["id"] for h in now["hosts"] if h["catalog"] or h["replicas"])
                    and all(f.servers[n].status()["groups"] == GROUPS for n in hosts))
        until(f"all groups to be on the hosts {hosts}", is_repaired)
        f.ctl(f"safe-to-stop {hosts[1]}")
    for number in 1, 2, 3:
        start(number)
    f.await_ready()
    f.trial.ctl(f"create 1-{GROUPS}", [1])
    f.write(range(1, GROUPS + 1))
    await_members(1, 2, 3)
    f.servers[1].wipe()
    start(1)
    await_members(1, 2, 3)
    f.kill(2)
    f.write(range(1, GROUPS + 1))
    until("the warning", lambda: "only copies of a write: host 3" in f.ctl("autopilot"))
    start(4)
    await_members(1, 3, 4)
    start(5)
    f.servers[1].kill()
    await_members(3, 4, 5)


def duplicate(f: Fleet, _: argparse.Namespace) -> None:
    """An empty host is started with the ID of host 3. It replaces host 3 only after that hangs."""
    f.start(1, 2, 3)
    f.await_ready()
    f.ctl(f"create 1-{GROUPS}")
    f.ctl("autopilot wait")
    second = f.servers[4]
    second.id = 3
    founders = f.trial.cluster.members(1, 2)
    second.start("--found", founders, *FAST).await_open()
    until("the second host to complain, which takes far longer than --stable-after",
          lambda: "waiting for a connection to host 1" in second.output())
    expect(f.servers[1].output().count("ignoring a second host 3") == 1, "the warning")
    expect([second.status()["groups"], f.servers[3].status()["groups"]] == [0, GROUPS], "replicas")
    expect(not any("host 3 is silent" in s.output() for s in f.trial.running), "a link")
    f.write(range(1, GROUPS + 1))
    f.trial.running.pop().pause()
    until("the second host to replace the first",
          lambda: second.status()["groups"] == GROUPS and send(second.at, "/ready")[0] == 200)


def damaged(f: Fleet, _: argparse.Namespace) -> None:
    """Host 3 loses its snapshots. Only group 4 has no other copy (rule: drop-spares-members)."""
    flags = ["--max-small-state=1K", "--group-snapshot-log=4K"]
    f.start(1, 2, 3, more=flags)
    f.await_ready()
    for line in "autopilot wait", "autopilot pause", "create 1-3", "create 4 on 3":
        f.ctl(line)
    host = f.servers[3]
    snapshots: set[pathlib.Path] = set()

    def has_compacted_logs() -> bool:
        in_parallel([host], [(group, "x" * 5000) for group in (1, 2, 3, 4)], put)
        snapshots.update(path.with_suffix("") for path in host.glob("snapshots/*/*"))
        counts = collections.Counter(path.parent for path in snapshots)
        return len(counts) >= 4 and counts.most_common(4)[-1][1] >= 5
    until("five snapshots of each group", has_compacted_logs, pause=0.01)
    f.kill(3)
    for folder in list(host.glob("snapshots")):
        shutil.rmtree(folder)
    f.start(3, more=flags)
    until("the replicas to stop", lambda: host.status()["stopped"] == 4)
    until("the request of a released tool",
          lambda: send(host.at, "/v1/groups/1/drop", {})[0] == 200)
    until("the tool", lambda: f.trial.cluster.try_ctl("drop", 2, at=[1]).returncode == 0)
    expect("last copy" in str(send(host.at, "/v1/groups/4/drop", {})), "group 4 was dropped")
    f.kill(2)
    until("group 3 to lose its leader",
          lambda: not f.servers[1].get("/v1/groups/3/status")["leader"])
    expect("last copy" in str(send(host.at, "/v1/groups/3/drop", {})), "group 3 was dropped")


def full(f: Fleet, given: argparse.Namespace) -> None:
    """Host 3 is full, and gets no new entries. Its readers must still be served."""
    f.start(1, 2, 3, more=["--dead-after=2s"])
    f.await_ready()
    f.ctl("create 1")
    f.write([1])
    f.kill(3)
    f.start(3, more=["--dead-after=2s", "--max-live-bytes=1"])
    host, path, key = f.servers[3], "/v1/groups/1/queries/get", {"key": "last"}
    until("the advice", lambda: "raise --max-live-bytes" in f.ctl("autopilot"))
    f.ctl("groups trouble", "host 3 is full")
    in_parallel([f.servers[1]], [(1, "last")], put)
    for target in path, f"{path}?unlike={'0' * 16}":
        status, body, location = until(
            "a redirect", lambda t=target: (got := send(host.at, t, key))[0] != 503 and got)
        expect(status == 307 and "disk is full" in body["text"], body)
        expect(location == f"http://{body['leader_address']}{target}", location)
        expect(send(body["leader_address"], target, key)[1]["result"] == "last", "the read")
    for got in (send(host.at, path, key, Authorization="Bearer secret"),
                send(host.at, path, key, Target_Node_ID="3")):
        expect(got[0] == 503 and "leader_address" in got[1] and not got[2], got)
    f.trial.ctl('--group 1 query get {"key":"last"}', [3], text="last")
    with cpp_client(given.client, host.at) as write_and_read:
        write_and_read(1)
    f.kill(3)


def descriptors(f: Fleet, _: argparse.Namespace) -> None:
    """With the usual soft limit, clients leave four descriptors for each of 255 other hosts."""
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    if limits[1] < 4096:
        skip("the hard limit of open files is below 4096")
        return
    resource.setrlimit(resource.RLIMIT_NOFILE, (1024, limits[1]))
    f.start(1)
    resource.setrlimit(resource.RLIMIT_NOFILE, limits)
    files = resource.prlimit(f.servers[1].process.pid, resource.RLIMIT_NOFILE)[0]
    clients = int(re.findall(r"connections_limit (\d+)", str(f.http("/metrics", None, 200)))[0])
    expect(512 <= clients < files - 4 * 255 - len(f.servers[1].descriptors()), (clients, files))


def main() -> None:
    parts = {part.__name__: part for part in (operate, rebuild, adopt, protect, witness, duplicate,
                                              damaged, full, descriptors)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("server", help="the program shard_server")
    parser.add_argument("quoratectl")
    parser.add_argument("client", help="the program group_client")
    parser.add_argument("--only", choices=parts)
    given = parser.parse_args()
    os.environ.pop("QUORATE_TOKEN", None)
    for name in [given.only] if given.only else parts:
        with new_trial(given.server, given.quoratectl, 5, GROUPS) as trial, timed(name):
            parts[name](Fleet(trial), given)
            in_parallel(trial.running, trial.writes, check)


if __name__ == "__main__":
    main()
