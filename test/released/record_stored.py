#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Lets the programs of a release write the archives that stored.py opens.

An archive has the directories NAME-ID, NAME.backup, and NAME.json with the command lines and the
expected answers. Each function here asserts that its archive has the formats that it is for."""
import argparse
import contextlib
import json
import pathlib
import shutil
import sys
from collections.abc import Iterator

sys.dont_write_bytecode = True
sys.path.append(f"{sys.path[0]}/../support")
from cluster import IDS, PATIENCE, Cluster, Json, Server, expect, isolate, run, until  # noqa: E402
from stored import (  # noqa: E402
    ARCHIVES, RAW, ask_raw, expect_equal, membership, pack, post, reserve_stored_address,
    run_rule_nodes, stored_address)

FOUND = ("--found", ",".join(f"{id}={stored_address(id)}" for id in IDS))
WITH_WITNESS = ("--found", f"{FOUND[1]}/witness")
QUICK = ("--election-timeout", "400", "--stable-after", "600")
EAST_EAST_WEST = ("east", "east", "west")
CONFIGURATION_AT = 92  # the offset of the first one in a snapshot (doc/formats/snapshot.md)


class Recording(Cluster):
    def __init__(self, name: str, program: str, programs: pathlib.Path) -> None:
        super().__init__(programs / program, ids=[], quoratectl=programs / "quoratectl")
        self.name, self.programs = name, programs
        self.backup = self.folder / f"{name}.backup"
        self.listed: dict[str, Json] = {}
        self.groups = [""]  # the prefixes of the routes
        self.keys = (f"k{number}é" for number in range(1, 1000))

    def place(self, *flags: object, ids: tuple[int, ...] = IDS, zones: tuple[str, ...] = (),
              program: str = "") -> None:
        for id in ids:
            server = self.add(id, program and str(self.programs / program), *flags,
                              *(["--zone", zones[id - 1]] if zones else []))
            server.dir = self.folder / f"{self.name}-{id}"
            server.peer = reserve_stored_address(stored_address(id))

    def start(self) -> Server:
        for server in self:
            server.start()
        self.await_ready()
        return self[1]

    def start_hosts(self, groups: int, *flags: object, zones: tuple[str, ...] = ()) -> None:
        self.place("--create", f"1-{groups}", *FOUND, *flags, zones=zones)
        self.start()
        self.ctl("autopilot", "wait", "--wait", PATIENCE)
        self.groups = [f"groups/{group}/" for group in range(1, groups + 1)]

    def note(self, route: str, body: Json, result: Json = None) -> None:
        """Without a result, the answer of the released program counts."""
        answer = self[1].result(f"/v1/{route}", body)
        expect_equal(answer, answer if result is None else result, f"{route} {body}")
        query = {"route": route, "body": body, "result": answer}
        self.listed.setdefault("queries", []).append(query)

    def put(self, key: str, value: str, group: str = "") -> None:
        self[1].result(f"/v1/{group}commands/put", {"key": key, "value": value})
        self.note(f"{group}queries/get", {"key": key}, value)

    def write(self, count: int = 4) -> None:
        server, program = self[1], pathlib.Path(self.binary).name
        for group in self.groups * count:
            key = next(self.keys)
            number = int(key[1:-1]) + 10
            if program == "locks":
                for id in "ab":
                    server.result("/v1/commands/acquire",
                                  {"lock": key, "id": id, "lease_ms": 3_600_000, "value": key})
                self.note("queries/holder", {"lock": key})
                self.note("queries/deadline", {"lock": key, "id": "b"})
            elif program in ("shard_server", "large_store", "file_store"):
                self.put(key, key * 3, group)
            else:
                server.result("/v1/commands/add", {"article": key, "count": number})
                if program == "stock2":
                    server.result("/v1/commands/take", {"article": key, "count": 5, "keep": 1})
                    self.note("queries/details", {"article": key})
                self.note("queries/left", {"article": key}, number - 5 * (program == "stock2"))

    def fill(self) -> None:
        """Afterwards, some writes are only in snapshots, and others only in the log. The third
        server takes no snapshot unless it needs one."""
        for _ in range(3):
            self.write(4 if len(self.groups) == 1 else 1)
            for server in self.running()[:2]:
                for group in self.groups:
                    server.result(f"/v1/{group}snapshots")
        for group in self.groups:
            until("the log is compacted", lambda g=group: self[1].get(f"/v1/{g}status")["base"])
        self.write(2)

    def open_session(self) -> None:
        session, body = self[1].result("/v1/sessions")["session"], {"article": "once", "count": 3}
        result = post(self[1], "commands/add", body, Session=session, Number=1)
        self.listed["session"] = {"id": session, "route": "commands/add", "body": body,
                                  "result": result}
        self.note("queries/left", {"article": "once"}, 3)

    def await_membership(self, system: str, rule: str | None = None) -> None:
        def find() -> Json:
            now = membership(self.leader())
            return now if (now["system"], now["rule"]) == (system, rule) else None
        self.listed["membership"] = until(f"the system is {system}, and the rule {rule}", find)

    def back_up(self) -> None:
        if self.backup.is_dir():
            shutil.rmtree(self.backup)
        self.backup.unlink(missing_ok=True)
        self.ctl("backup", self.backup)

    def lose_disks(self) -> None:
        self.back_up()
        for server in self:
            server.wipe()

    def restore_alone(self, *flags: object) -> None:
        self.lose_disks()
        self.servers.clear()
        self.place(*flags, ids=(1,))
        run(*self[1].command("--restore", self.backup))
        self.start()

    def has(self, pattern: str, content: bytes = b"") -> bool:
        return any(content in file.read_bytes() for file in self.folder.glob(pattern))

    def has_flag_0x40(self) -> bool:
        """Of the configurations in the snapshots of server 1."""
        return any(file.read_bytes()[CONFIGURATION_AT] & 0x40
                   for file in self[1].glob("snapshots/*.snp"))

    def finish(self, file: pathlib.Path) -> None:
        if self.running() and self.name != "raw":
            self.back_up()
        for server in self:
            server.kill()
            server.log.unlink(missing_ok=True)
        if "queries" in self.listed:
            self.listed["start"] = [" ".join(map(str, [
                pathlib.Path(s.binary).name, "--id", s.id, "--dir", s.dir.name, "--client",
                f"127.0.0.1:{29140 + s.id}", *s.flags])) for s in self]
        (self.folder / f"{self.name}.json").write_text(json.dumps(self.listed, indent=1))
        pack(self.folder, file)


# ---- nodes

def stock(r: Recording) -> None:
    r.place("--name", "shop", "--autopilot", *FOUND)
    r.start()
    r.open_session()
    r.fill()
    r.await_membership("majority of (1,2,3)")
    assert all(r.has(f"*-1/{name}") for name in ("command_types", "result_types", "type_names"))


def stock2(r: Recording) -> None:
    r.place("--autopilot", *WITH_WITNESS, zones=("z1", "z2", "z3"))
    r[3].flags.append("--witness")
    r.start()
    r.fill()


def locks(r: Recording) -> None:
    r.place("--found", f"1={stored_address(1)}", "--nobody-else", ids=(1,))
    r.start()
    r.fill()


def witness(r: Recording) -> None:
    r.place(ids=(1, 2))
    r.place(ids=(3,), program="quorate_witness")
    r.bootstrap().fill()
    r.listed["membership"] = membership(r.settle())
    assert r.listed["membership"]["members"][2]["witness"]


@contextlib.contextmanager
def one_survivor(r: Recording) -> Iterator[None]:
    """Only the file restored_from has the priority, which must return with the other voters."""
    r.place("--autopilot", *QUICK, *FOUND)
    r.start()
    r.fill()
    r.ctl("priority", 2, 5)
    r.await_membership("majority of (1,2,3)")
    r.settle()
    yield
    r[1].start().await_ready()
    r.fill()
    assert r.has("*-1/restored_from", b"majority")


def restored(r: Recording) -> None:
    with one_survivor(r):
        r.lose_disks()
        run(*r[1].command("--restore", r.backup))


def recovered(r: Recording) -> None:
    with one_survivor(r):
        r[1].kill()
        r[2].wipe()
        r[3].wipe()
        run(*r[1].command("--recover-lost-quorum", "--yes-lose-data"))


def linked(r: Recording) -> None:
    """Server 2 stops, and the others crash. Server 3 has received its snapshot."""
    r.place()
    r.bootstrap().lead(r[1])
    r[3].kill()
    r.put("large.table", "more than one chunk. " * 15_000)
    r.put("folder/small.table", "immutable, but copied")
    r.put("folder/inner/file", "in a subfolder")
    r.fill()
    r[3].start().await_ready()
    r.write(1)
    r.back_up()
    r.settle()
    r[3].kill()
    r[2].stop()
    r[1].kill()
    for id in IDS:
        assert r.has(f"*-{id}/snapshots/*.snp", b"quor.lnk")
        assert r.has(f"*-{id}/snapshots/*[0-9].range", b"more than one chunk")
        assert r.has(f"*-{id}/last_run")
    assert r.has("*-1/snapshots/*.sums.range")
    assert r.has("*-2/last_run", (r[2].dir / "store/token").read_bytes())
    for pattern in "*-1/snapshots/*.snp", "*.backup":
        assert r.has(pattern, b"QFD1") and r.has(pattern, b"\xff\xffdigest")


# ---- quorum rules

def rule(r: Recording) -> None:
    r.place(zones=EAST_EAST_WEST)
    r.bootstrap().await_membership("2 of (3, 1 of (1, 2))", "follows")
    r.open_session()
    r.fill()
    assert r.has("*-1/snapshots/*.snp", b"threshold_tree")


def provisional(r: Recording) -> None:
    rule(r)
    del r.listed["session"]
    r.restore_alone("--zone", "east")
    r.fill()
    r.await_membership("majority of (1)", "provisional")


def own_type(r: Recording) -> None:
    r.place()
    r.bootstrap().await_membership("first_leads of (1,2,3)")
    r.fill()
    assert r.has_flag_0x40() and not r.has("*/quorum_rule", b"first_leads")


def sole_voter(r: Recording) -> None:
    own_type(r)
    r.restore_alone()
    r.fill()
    r.await_membership("majority of (1)")
    assert r.has_flag_0x40() and r.has("*-1/snapshots/*.snp", b"first_leads")


def rule_file(r: Recording) -> None:
    """The backup of a program without its own type lacks the level for digests in the log."""
    r.place(program="rule_server", zones=EAST_EAST_WEST)
    r.bootstrap().write()
    r.restore_alone()
    r.place(ids=(2, 3))
    for server in r[2], r[3]:
        r.ctl("add", server.id, server.start("--join").await_open().peer)
    r.ctl("rule", *IDS)
    r.await_membership("first_leads of (1,2,3)")
    r.fill()
    assert r.has("*-1/quorum_rule", b"first_leads")


def rule_nodes(r: Recording) -> None:
    run_rule_nodes(r, "create")
    r.listed = {"sum": 42, "sum_in_backup": 40}
    assert r.has("*-1/*.wal", b"threshold_tree") and r.has("*.backup", b"threshold_tree")


def raw(r: Recording) -> None:
    """Servers 1 and 2 have compacted their logs."""
    r.place()
    for server in r:
        server.program, server.flags = RAW, [each.at for each in r]
    ask_raw([r.start()], "bootstrap 2 2 1 2 3")
    values = r.listed["values"] = {f"key{n}": f"value {n * n}." for n in range(240)}
    for key, value in values.items():
        ask_raw(list(r), f"set {key} {value}")
        for server in (r[1], r[2]) if key in ("key110", "key230") else ():
            ask_raw([server], f"get {key}")
            ask_raw([server], "snapshot")
    until("the logs are compacted", lambda: not r.has("*-[12]/log", b"key0 "))
    assert r.has("*-1/snapshot", b"key0") and r.has("*-3/log", b"key0 ")


# ---- hosts

def catalog(r: Recording) -> None:
    r.start_hosts(6, zones=("z1", "z2", "z3"))
    r.ctl("destroy", 6)
    r.groups.pop()
    r.put("large", "x" * 100_000, r.groups[2])  # so this group's snapshots are files
    r.fill()
    r.ctl("catalog", "backup", "catalog.records")
    assert r.has("*-1/**/*.snp")


def threads(r: Recording) -> None:
    r.start_hosts(5, "--name", "shop", "--threads", 2)
    r.fill()
    assert r.has("*-1/thread-1/*.wal")


def shares(r: Recording) -> None:
    """Each host has restored its share of a backup, and has not started since."""
    r.start_hosts(5, *QUICK)
    r.fill()
    r.lose_disks()
    for server in r:
        run(*server.command("--restore", r.backup))
        assert r.has(f"*-{server.id}/manifest")


def large(r: Recording) -> None:
    r.start_hosts(3)
    r.fill()
    assert r.has("*-1/machines/*/CURRENT")


def main() -> None:
    isolate()
    program_of = {name: program for program, names in ARCHIVES.items() for name in names}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path,
                        help=f"a folder with the release's quoratectl, {', '.join(ARCHIVES)}")
    parser.add_argument("target", type=pathlib.Path, help="test/data/released/RELEASE")
    parser.add_argument("names", nargs="*", help=f"default: {', '.join(program_of)}")
    given = parser.parse_args()
    for name in given.names or program_of:
        file = given.target / f"{name}.tar.xz"
        expect(not file.exists(), f"{file} exists; a release is recorded only once")
        print(file, flush=True)
        program = "stock" if name == "witness" else program_of[name]
        with Recording(name, program, given.programs.absolute()) as recording:
            globals()[name](recording)
            recording.finish(file)


if __name__ == "__main__":
    main()
