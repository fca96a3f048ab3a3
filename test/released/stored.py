#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Today's programs open the directories and backups that released programs wrote.

Each given program opens its own data: stock, stock2, locks, shard_server or large_store. The
servers must have the whole state, accept a write, and keep it through a crash."""
import argparse
import functools
import json
import pathlib
import shutil
import sys
from collections.abc import Callable

sys.dont_write_bytecode = True
from cluster import ROOT, Cluster, Json, Server, endpoint, expect, run, until  # noqa: E402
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

def check_stock(server: Server, snapshot: int) -> None:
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

    server.start().await_ready()
    check_counts()
    expect_equal(server.status()["snapshot"]["index"], snapshot, "the index of the snapshot")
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
    check_stock(server, snapshot=34)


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


def host_from_backup(cluster: Cluster, server: Server) -> None:
    backup = shutil.copytree(STORED / "host.backup", cluster.folder / "host.backup")
    assert f"intact: {len(GROUPS)} groups" in cluster.ctl("verify", backup)
    server.start("--restore", backup).await_ready()
    check_host(cluster, server, snapshots={LARGE_GROUP: 8, SMALL_GROUP: 6})


# ---- archives of whole clusters, with the command lines and the expected answers

ARCHIVES = {"stock": ["stock"], "stock2": ["stock2"], "locks": ["locks"],
            "shard_server": ["catalog", "threads"], "large_store": ["large"]}


@functools.cache
def reserve_stored_address(address: str) -> str:
    """Servers dial the addresses in their directories, so nothing else may listen there."""
    until(f"{address} is free", lambda: try_to_reserve(endpoint(address)[1]), seconds=300)
    return address


class Archive:
    def __init__(self, file: pathlib.Path, cluster: Cluster) -> None:
        self.name, self.cluster = file.name.split(".")[0], cluster
        run("tar", "-xf", file, "--no-same-owner", "-C", cluster.folder)
        self.backup = cluster.folder / f"{self.name}.backup"
        listed = json.loads((cluster.folder / f"{self.name}.json").read_text())
        self.command_lines, self.queries = listed["start"], listed["queries"]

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
        if self.name == "stock":
            body, route, result = {"article": "new"}, "queries/left", 30
            server.result("/v1/commands/add", body | {"count": result})
        elif self.name == "stock2":
            body = {"article": "new"}
            server.result("/v1/commands/add", body | {"count": 30})
            server.result("/v1/commands/take", body | {"count": 1, "keep": 1})  # needs release 2
            route, result = "queries/left", 29
        elif self.name == "locks":
            body = {"lock": "new"}
            route, result = "queries/holder", server.result(
                "/v1/commands/acquire", body | {"id": "a", "lease_ms": 3_600_000, "value": ""})
        else:
            body, route, result = {"key": "new"}, "groups/1/queries/get", "today"
            server.result("/v1/groups/1/commands/put", body | {"value": result})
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

    def open_directories(self) -> None:
        for id, line in enumerate(self.command_lines, 1):
            flags = line.split()[7:]  # after the program, --id, --dir and --client
            server = self.cluster.add(id, "", *flags)
            server.dir = self.cluster.folder / f"{self.name}-{id}"
            assert server.dir.is_dir()
            member = flags[flags.index("--found") + 1].split(",")[id - 1]
            server.peer = reserve_stored_address(member.split("=")[1].split("/")[0])
        for server in self.cluster:
            server.start()
        self.check_through_a_crash()
        if self.name == "stock2":
            members = self.cluster[1].get("/v1/members")["members"]
            expect_equal([(each["zone"], each["witness"]) for each in members],
                         [("z1", False), ("z2", False), ("z3", True)], "the members")
        if self.name == "catalog":
            self.check_catalog()

    def restore_backup(self) -> None:
        server = self.cluster.add(1)
        assert "intact" in self.cluster.ctl("verify", self.backup)
        if self.backup.is_dir():  # a host serves what it has restored
            server.start("--restore", self.backup)
        else:
            run(*server.command("--restore", self.backup))
            server.start()
        self.check_through_a_crash()
        if self.name == "catalog":  # only the catalog's own backup knows the destroyed group
            self.cluster.ctl("catalog", "adopt")
            self.cluster.ctl("catalog", "rebuild", "catalog.records", "gone", "2,3", "force")
            self.check_catalog()
            self.check_answers()


CASES: dict[str, list[Callable[[Cluster, Server], None]]] = {
    "stock": [stock_from_newest_snapshot, stock_from_older_snapshot, stock_after_a_rehearsal,
              stock_from_backup],
    "shard_server": [host_from_newest_snapshot, host_from_older_snapshot, host_from_backup],
}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="+", type=pathlib.Path)
    parser.add_argument("quoratectl")
    parser.add_argument("--archives-of", default="*", metavar="RELEASE",
                        help="for that release's examples, which need not open later archives")
    given = parser.parse_args()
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
            for step in Archive.open_directories, Archive.restore_backup:
                print(f"{file.relative_to(DATA)}: {step.__name__}", flush=True)
                with new_cluster() as cluster:
                    step(Archive(file, cluster))


if __name__ == "__main__":
    main()
