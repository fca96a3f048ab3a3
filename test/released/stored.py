#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Today's programs open the directories and backups that released programs wrote.

Each given program opens its own data; ARCHIVES has their names. quorate_witness also needs stock.
The servers must have the whole state, accept a write, and keep it through a crash.
record_stored.py writes the archives of a release."""
import argparse
import contextlib
import functools
import json
import os
import pathlib
import shutil
import socket
import sys
from collections.abc import Callable

sys.dont_write_bytecode = True
sys.path.append(f"{sys.path[0]}/../support")
from cluster import (  # noqa: E402
    PATIENCE, ROOT, Cluster, Json, Program, Server, endpoint, expect, is_listening, isolate, run,
    until, write_access_file)
from cluster.ports import try_to_reserve  # noqa: E402

DATA = ROOT / "test/data/released"
STORED = DATA / "7400c5e0"
GROUPS = range(1, 12)
DESTROYED_GROUP = 12
LARGE_GROUP = 3  # its snapshots are files
SMALL_GROUP = 4  # its snapshot is a record of the host's log


def post(server: Server, route: str, body: object, **fields: object) -> Json:
    """Returns the result, or the name of the error."""
    answer = server.post(f"/v1/{route}", body, **fields)[1]
    return answer.get("error") or answer["result"]


def expect_equal(found: object, wanted: object, what: str) -> None:
    expect(found == wanted, f"{what} is {found!r:.300}, not {wanted!r:.300}")


def rows(name: str) -> list[list[str]]:
    return [line.split("\t") for line in (STORED / name).read_text("utf-8").splitlines()]


def copy_directory(name: str, server: Server, without: str) -> None:
    shutil.copytree(STORED / name, server.dir, ignore=shutil.ignore_patterns(without))


def crash_and_restart(server: Server) -> None:
    server.kill()
    server.start().await_ready()


# ---- stock of 7400c5e0

def check_stock(server: Server, snapshot: int | None) -> None:
    """A restore gives the snapshot another index."""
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
    if snapshot:
        server.await_ready()
        expect_equal(server.status()["snapshot"]["index"], snapshot, "the index of the snapshot")
    else:
        server.serve_alone()
    check_counts()
    add_once(1)
    check_counts()
    add_once(2)
    counts["once"] += 3
    crash_and_restart(server)
    add_once(2)
    check_counts()


def stock_from_newest_snapshot(cluster: Cluster, server: Server) -> None:
    copy_directory("stock-1", server, without="")
    check_stock(server, snapshot=34)


def stock_from_older_snapshot(cluster: Cluster, server: Server) -> None:
    copy_directory("stock-1", server, without="2-34-*.snp")
    check_stock(server, snapshot=17)


def stock_after_a_rehearsal(cluster: Cluster, server: Server) -> None:
    copy_directory("stock-1", server, without="")
    done = server.run("--rehearse")
    expect(done.returncode == 0 and "and the snapshot at index 34\n" in done.stdout, done)
    check_stock(server, snapshot=34)


def stock_from_backup(cluster: Cluster, server: Server) -> None:
    backup = shutil.copy(STORED / "stock.backup", cluster.folder)
    assert "intact" in cluster.ctl("verify", backup)
    done = server.run("--restore", backup)
    expect(done.returncode == 0, done)
    check_stock(server, snapshot=None)


# ---- shard_server of 7400c5e0

def check_host(cluster: Cluster, server: Server, snapshots: dict[int, int]) -> None:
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
        layout = [(each["group"], each["members"], each["replicas"])
                  for each in json.loads(cluster.ctl("groups", "--json"))["groups"]]
        expect_equal(layout, [(group, [1], [1]) for group in GROUPS], "the layout")

    check_groups()
    for group, index in snapshots.items():
        expect_equal(server.get(f"/v1/groups/{group}/status")["snapshot"]["index"], index,
                     f"the index of the snapshot of group {group}")
    for group in GROUPS:
        values[group, "new"] = "today"
        post(server, f"groups/{group}/commands/put", {"key": "new", "value": "today"})
    crash_and_restart(server)
    check_groups()


def host_from_newest_snapshot(cluster: Cluster, server: Server) -> None:
    copy_directory("host-1", server, without="")
    server.start().await_ready()
    check_host(cluster, server, snapshots={LARGE_GROUP: 8, SMALL_GROUP: 5})


def host_from_older_snapshot(cluster: Cluster, server: Server) -> None:
    copy_directory("host-1", server, without="2-8-*.snp")
    server.start().await_ready()
    check_host(cluster, server, snapshots={LARGE_GROUP: 7, SMALL_GROUP: 5})


def open_groups(cluster: Cluster, restored: Server) -> None:
    restored.await_ready()
    until("its groups lead", lambda: (s := restored.status())["leading"] == s["groups"])
    cluster.ctl("open")


def host_from_backup(cluster: Cluster, server: Server) -> None:
    backup = shutil.copytree(STORED / "host.backup", cluster.folder / "host.backup")
    assert f"intact: {len(GROUPS)} groups" in cluster.ctl("verify", backup)
    open_groups(cluster, server.start("--restore", backup))
    check_host(cluster, server, snapshots={})


# ---- archives of whole clusters, with the command lines and the expected answers

ARCHIVES = {"stock": ["stock", "restored", "recovered"], "stock2": ["stock2"], "locks": ["locks"],
            "quorate_witness": ["witness"], "rule_server": ["rule", "provisional"],
            "own_type_server": ["own_type", "sole_voter", "rule_file"], "file_store": ["linked"],
            "shard_server": ["catalog", "threads", "shares"], "large_store": ["large"],
            "raw_server": ["raw"], "rule_nodes": ["rule_nodes"]}
# The other servers of these archives start with empty directories, and the autopilot admits them.
WITH_ONE_SURVIVOR = ("restored", "recovered")
RAW = Program("{id} {dir}", lambda server: is_listening(server.at), has_bootstrap=False)


def pack(folder: pathlib.Path, file: pathlib.Path) -> None:
    """The POSIX format keeps the exact times of modification, which linked snapshots record."""
    for each in filter(pathlib.Path.is_file, folder.rglob("*")):
        for private in str(folder.parent), str(ROOT), socket.gethostname():
            is_telling = len(private) > 5  # a short name occurs by chance
            expect(not is_telling or private.encode() not in each.read_bytes(),
                   f"{each} contains {private}")
    file.parent.mkdir(parents=True, exist_ok=True)
    run("tar", "-cJf", file.absolute(), "--format=posix", "--pax-option=delete=atime,delete=ctime",
        "--sort=name", "--owner=0", "--group=0", "--numeric-owner", "-C", folder,
        *sorted(each.name for each in folder.iterdir()))


def membership(server: Server) -> Json:
    """What the stored configuration determines."""
    view = server.get("/v1/members")
    return {"system": view.get("system"), "rule": view.get("rule"), "members": [
        {key: member[key] for key in ("id", "votes", "zone", "witness", "priority")}
        for member in view.get("members", [])]}


def ask_raw(servers: list[Server], request: str) -> str:
    """Repeats the request until one of these raw servers accepts it. Returns the value, if any."""
    def ask(server: Server) -> str:
        server.check_running()
        with (contextlib.suppress(ConnectionError),
              socket.create_connection(endpoint(server.at), PATIENCE) as link,
              link.makefile() as replies):
            link.sendall(f"{request}\n".encode())
            return replies.readline()
        return ""
    reply = until(request, lambda: next((r for r in map(ask, servers) if r.startswith("ok")), None))
    return reply.removeprefix("ok").strip()


def run_rule_nodes(cluster: Cluster, verb: str) -> str:
    for id in 1, 2, 3:
        reserve_stored_address(stored_address(id))
    return run(cluster.binary, verb, cwd=cluster.folder, seconds=PATIENCE)


def stored_address(id: int) -> str:
    return f"127.0.0.1:{29040 + id}"


@functools.cache
def reserve_stored_address(address: str) -> str:
    """Servers dial the addresses in their directories, so nothing else may listen there."""
    until(f"{address} is free", lambda: try_to_reserve(endpoint(address)[1]), seconds=300)
    return address


class Archive:
    def __init__(self, file: pathlib.Path, cluster: Cluster, programs: dict[str, str]) -> None:
        self.name, self.cluster, self.programs = file.name.split(".")[0], cluster, programs
        run("tar", "-xf", file, "--no-same-owner", "-C", cluster.folder)
        self.backup = cluster.folder / f"{self.name}.backup"
        self.listed = json.loads((cluster.folder / f"{self.name}.json").read_text())
        self.queries = self.listed.get("queries", [])

    def check_answers(self) -> None:
        """The deadlines of locks are on the cluster's clock, which stands still while no server
        runs. So they are an hour away on any date."""
        for server in self.cluster.await_ready():
            for query in [] if server.is_witness() else self.queries:
                expect_equal(post(server, query["route"], query["body"]), query["result"],
                             f"{query['route']} {query['body']} at {server}")

    def write(self) -> None:
        server = self.cluster[1]
        result: Json
        program = pathlib.Path(server.binary).name
        if program in ("stock", "rule_server", "own_type_server"):
            body, route, result = {"article": "new"}, "queries/left", 30
            server.result("/v1/commands/add", body | {"count": result})
        elif program == "stock2":
            body = {"article": "new"}
            server.result("/v1/commands/add", body | {"count": 30})
            server.result("/v1/commands/take", body | {"count": 1, "keep": 1})  # needs release 2
            route, result = "queries/left", 29
        elif program == "locks":
            body = {"lock": "new"}
            route, result = "queries/holder", server.result(
                "/v1/commands/acquire", body | {"id": "a", "lease_ms": 3_600_000, "value": ""})
        else:
            group = "" if program == "file_store" else "groups/1/"
            body, route, result = {"key": "new"}, f"{group}queries/get", "today"
            server.result(f"/v1/{group}commands/put", body | {"value": result})
        self.queries.append({"route": route, "body": body, "result": result})

    def check_through_a_crash(self) -> None:
        self.check_answers()
        self.write()
        for server in self.cluster:
            server.kill()
        for server in self.cluster:
            server.start()
        self.check_answers()

    def check_catalog(self) -> None:
        until("the catalog works", lambda: self.cluster[1].get("/v1/catalog")["complete"])
        expect_equal(self.cluster[1].get("/v1/catalog/groups")["groups"], "1-5", "the groups")
        assert "cannot be used again" in self.cluster.ctl("create", 6, code=1)

    def check_membership(self) -> None:
        if wanted := self.listed.get("membership"):
            with contextlib.suppress(AssertionError):  # the comparison below says more
                until("the members return", lambda: membership(self.cluster.leader()) == wanted)
            expect_equal(membership(self.cluster.leader()), wanted, "the membership")

    def repeat_write_of_session(self) -> None:
        """The answers would change if it were applied again."""
        if write := self.listed.get("session"):
            result = post(self.cluster[1], write["route"], write["body"], Session=write["id"],
                          Number=1)
            expect_equal(result, write["result"], "the result of the repeated write")

    def refuse_edited_rule(self) -> None:
        """Only the stored digest can reveal the edit."""
        server = self.cluster[1]
        server.environment["RULE"] = "edited"
        server.start().await_exit(1)
        expect("has been edited" in server.output(), server.output())
        del server.environment["RULE"]

    def add_servers(self) -> None:
        for id, line in enumerate(self.listed["start"], 1):
            program, *words = line.split()
            flags = words[6:]  # after --id, --dir and --client
            server = self.cluster.add(id, self.programs[program], *flags)
            server.dir = self.cluster.folder / f"{self.name}-{id}"
            assert server.dir.is_dir() or (id > 1 and self.name in WITH_ONE_SURVIVOR)
            server.peer = reserve_stored_address(stored_address(id))

    def open_directories(self) -> None:
        self.add_servers()
        if self.name in ("own_type", "rule_file"):
            self.refuse_edited_rule()
        stores = [server.dir / "store/values" for server in self.cluster if self.name == "linked"]
        inodes = [store.stat().st_ino for store in stores]
        if self.name == "sole_voter":  # its owner has skipped the step of the changelog
            expect_equal(self.cluster[1].run("--rehearse").returncode, 1, "the rehearsal's code")
        for server in self.cluster:
            server.start()
        if self.name == "sole_voter":
            self.add_voters(self.cluster[1])
            del self.listed["membership"]
        self.cluster.await_ready()
        self.check_membership()
        self.repeat_write_of_session()
        if self.name == "linked":  # by its last_run, only server 2 has stopped without a crash
            self.check_answers()
            expect_equal([each.stat().st_ino == inode for each, inode in zip(stores, inodes,
                                                                             strict=True)],
                         [False, True, False], "whether each server has kept its store")
        if self.name == "shares":
            self.cluster.ctl("autopilot", "wait", "--wait", PATIENCE)
        self.check_through_a_crash()
        self.check_membership()
        if self.name == "witness":  # now each write needs the witness
            self.cluster.settle()
            self.cluster[2].stop()
            self.cluster[1].result("/v1/commands/add", {"article": "alone", "count": 1})
        if self.name == "stock2":
            members = self.cluster[1].get("/v1/members")["members"]
            expect_equal([(each["zone"], each["witness"]) for each in members],
                         [("z1", False), ("z2", False), ("z3", True)], "the members")
        if self.name == "catalog":
            self.check_catalog()

    def follow_advice_on_settings(self) -> None:
        """A refusal of settings that 0.4 allowed changes no file, and its advice works."""
        self.add_servers()
        access, more = self.cluster.folder / "access", self.cluster.folder / "more.conf"
        token = write_access_file(access, {"ada": "admin"})["ada"]
        settings = self.cluster.folder / "server.conf"
        settings.write_text(f"access = {access}\n")
        more.write_text("log-format = text\n")
        for server in self.cluster:
            files = server.files()
            server.token = token
            server.flags += ["--config", settings]
            server.environment["QUORATE_SERVER_ACESS"] = str(access)
            assert "did you mean QUORATE_SERVER_ACCESS?" in run(
                *server.command(), code=2, env=os.environ | server.environment)
            del server.environment["QUORATE_SERVER_ACESS"]
            assert "into one file" in run(*server.command("--config", more), code=2)
            for flags, code in ([], 1), (["--check-config"], 2):
                assert "or pass --trust-network" in run(*server.command(*flags), code=code)
            expect(server.files() == files, f"a refusal has changed the files of {server}")
        for server in self.cluster:
            server.start("--trust-network")
        self.check_answers()
        expect_equal(self.cluster[1].ask("/v1/status", token="")[0], 401, "a stranger's status")

    def add_voters(self, first: Server) -> None:
        """For the quorum type that has no value with one member."""
        assert "waits for the nodes {2, 3}" in first.await_healthy().status()["pending"]
        for id in 2, 3:
            peer = self.cluster.add(id, first.binary).start("--join").await_open().peer
            self.cluster.ctl("add", id, peer)

    def restore_backup(self) -> None:
        server = self.cluster.add(1, self.programs[self.listed["start"][0].split()[0]])
        assert "intact" in self.cluster.ctl("verify", self.backup)
        if self.backup.is_dir():  # a host serves what it has restored
            open_groups(self.cluster, server.start("--restore", self.backup))
        else:
            run(*server.command("--restore", self.backup))
            if pathlib.Path(server.binary).name == "own_type_server":
                self.add_voters(server.start())
            else:
                server.start().serve_alone()
        self.check_through_a_crash()
        if self.name == "catalog":  # only the catalog's own backup knows the destroyed group
            self.cluster.ctl("catalog", "adopt")
            self.cluster.ctl("catalog", "rebuild", "catalog.records", "gone", "2,3", "force")
            self.check_catalog()
            self.check_answers()

    def open_raw_nodes(self) -> None:
        servers = [self.cluster.add(id) for id in (1, 2, 3)]
        values = self.listed["values"]
        for server in servers:
            server.program, server.dir = RAW, self.cluster.folder / f"raw-{server.id}"
            server.flags = [each.at for each in servers]
            assert server.dir.is_dir()
        for new in "first", "second":
            for server in servers:
                server.kill()
            for server in servers:
                server.start()
            for server in servers:
                for key, value in values.items():
                    expect_equal(ask_raw([server], f"get {key}"), value, f"{key} at {server}")
            ask_raw(servers, f"set {new} today")
            values[new] = "today"

    def open_rule_nodes(self) -> None:
        """Each run adds 100, and crashes."""
        for total in self.listed["sum"], self.listed["sum"] + 100:
            expect_equal(run_rule_nodes(self.cluster, "open").splitlines()[-1],
                         f"{total} {total} {total} rule", "the output")

    def restore_rule_nodes(self) -> None:
        assert "intact" in run(self.cluster.quoratectl, "verify", self.backup)
        run_rule_nodes(self.cluster, "restore")
        for total in self.listed["sum_in_backup"], self.listed["sum_in_backup"] + 100:
            expect_equal(run_rule_nodes(self.cluster, "restored").splitlines()[-1],
                         f"{total} other", "the output")


STEPS = {"raw_server": [Archive.open_raw_nodes],  # a raw node has no backups
         "rule_nodes": [Archive.open_rule_nodes, Archive.restore_rule_nodes]}
REFUSED = ("fb26f50a/stock.tar.xz", "fb26f50a/catalog.tar.xz")
CASES: dict[str, list[Callable[[Cluster, Server], None]]] = {
    "stock": [stock_from_newest_snapshot, stock_from_older_snapshot, stock_after_a_rehearsal,
              stock_from_backup],
    "shard_server": [host_from_newest_snapshot, host_from_older_snapshot, host_from_backup],
}


def main() -> None:
    isolate()  # otherwise it may have to wait for the stored addresses
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="+", type=pathlib.Path)
    parser.add_argument("quoratectl")
    parser.add_argument("--archives-of", default="*", metavar="RELEASE",
                        help="for that release's examples, which need not open later archives")
    given = parser.parse_args()
    programs = {program.name: str(program) for program in given.programs}
    for program in given.programs:
        new_cluster = functools.partial(Cluster, program, "--disk-reserve", 0, ids=[],
                                        quoratectl=given.quoratectl)
        archives = sorted(file for name in ARCHIVES.get(program.name, [])
                          for file in DATA.glob(f"{given.archives_of}/{name}.tar.xz"))
        assert archives or program.name == "stock", f"no release has an archive of {program.name}"
        for case in CASES.get(program.name, []):
            print(f"{STORED.name}: {case.__name__}", flush=True)
            with new_cluster() as cluster:
                case(cluster, cluster.add(1))
        for file in archives:
            steps = STEPS.get(program.name, [Archive.open_directories, Archive.restore_backup])
            if str(file.relative_to(DATA)) in REFUSED:
                steps = [*steps, Archive.follow_advice_on_settings]
            for step in steps:
                print(f"{file.relative_to(DATA)}: {step.__name__}", flush=True)
                with new_cluster() as cluster:
                    step(Archive(file, cluster, programs))


if __name__ == "__main__":
    main()
