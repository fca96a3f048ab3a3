#!/usr/bin/env python3
# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""Upgrades nodes of stock, witnesses, and hosts of shard_server one by one under load, and rolls
them back. The flags of the old programs show which scenarios apply.

Each version leads the other, receives its snapshots and opens its directory. The clients and the
quoratectl of both versions work throughout, and no acknowledged write is lost."""
import argparse
import contextlib
import itertools
import os
import pathlib
import sys
from collections.abc import Callable, Iterator

sys.dont_write_bytecode = True
from cluster import (  # noqa: E402
    IDS, ROOT, Cluster, Json, Load, Process, Server, execute, expect, run, until)
from operation import GroupClient, Write, check, in_parallel, put  # noqa: E402

GROUPS = 10
LARGE_VALUE = "x" * 100_000  # more than small_state_bytes_max, so that the snapshots are files


def route(group: int | None, name: str) -> str:
    return f"/v1/groups/{group}/{name}" if group else f"/v1/{name}"


def with_data(cluster: Cluster) -> list[Server]:
    return [server for server in cluster.running() if not server.is_witness()]


class Upgrade:
    """The steps for nodes and hosts alike. `watched` has the groups whose leaders and snapshots
    are controlled; for a node it has only None."""

    def __init__(self, cluster: Cluster, old: pathlib.Path, new: pathlib.Path,
                 watched: list[int | None], await_writes: Callable[[], None]) -> None:
        self.cluster, self.old, self.new = cluster, old, new
        self.watched = watched
        self.await_writes = await_writes
        self.after_start: Callable[[], None] = lambda: None

    def status(self, number: int, group: int | None) -> Json:
        return self.cluster[number].get(route(group, "status"))

    def highest(self, field: str, group: int | None) -> int:
        return max(self.status(server.id, group)[field] or 0 for server in self.cluster.running())

    def ctl(self, version: pathlib.Path, line: str, group: int | None = None) -> None:
        """Tries a few times, because a change of the leader may interrupt the command."""
        self.cluster.quoratectl = str(version / "quoratectl")
        for _ in range(5):
            done = self.cluster.try_ctl(*(f"--group {group} {line}" if group else line).split())
            if done.returncode == 0 or "already" in done.stderr:
                return
            self.await_writes()
        raise AssertionError(done)

    def stop(self, number: int) -> None:
        if any(server.is_witness() for server in self.cluster):
            self.ctl(self.new, f"safe-to-stop {number}")
        self.cluster[number].stop()

    def start(self, number: int, version: pathlib.Path) -> None:
        server = self.cluster[number]
        server.binary = str(version / os.path.basename(server.binary))
        goals = {group: self.highest("commit", group) for group in self.watched}
        server.start().await_open()
        until(f"{server} catches up", lambda: all(
            (self.status(number, group).get("applied") or 0) >= goal
            for group, goal in goals.items()))
        self.await_writes()
        for tool in self.old, self.new:
            for group in self.watched:
                self.ctl(tool, "members", group)
        self.after_start()

    def replace(self, number: int, version: pathlib.Path) -> None:
        self.stop(number)
        self.start(number, version)

    def replace_with_snapshot(self, number: int, version: pathlib.Path) -> None:
        """The others compact their logs meanwhile, so that only a snapshot can bring it back."""
        self.stop(number)
        self.await_writes()
        for group in self.watched:
            self.compact(group, self.highest("last_index", group) + 1)
        self.start(number, version)

    def compact(self, group: int | None, index: int) -> None:
        def is_compacted() -> bool:
            self.await_writes()
            for server in with_data(self.cluster):
                server.post(route(group, "snapshots"))
            return all(self.status(server.id, group)["base"] >= index
                       for server in with_data(self.cluster))
        until(f"the logs are compacted up to index {index}", is_compacted)

    def lead(self, number: int, tool: pathlib.Path) -> None:
        """By priority, because a host's groups return to their preferred leaders. A catalog's
        autopilot would move a priority of 1."""
        for group in self.watched:
            for server in with_data(self.cluster):
                self.ctl(tool, f"priority {server.id} {2 * (server.id == number)}", group)
        until(f"server {number} leads", lambda: all(
            self.status(number, group)["role"] == "leader" for group in self.watched))
        self.await_writes()

    def run(self) -> None:
        self.deploy()
        self.raise_level()

    def deploy(self) -> None:
        old, new = self.old, self.new
        self.await_writes()
        self.replace_with_snapshot(1, new)
        print("  a new server continues from a snapshot of the old ones", flush=True)
        self.lead(1, old)
        self.replace_with_snapshot(3, old)
        print("  it leads two old servers, and one continues from a snapshot", flush=True)
        self.replace(1, old)
        print("  it returns to the old program", flush=True)
        self.lead(3, new)
        for number in IDS:
            self.replace(number, new)
        print("  all are upgraded, the leader last", flush=True)
        self.replace_with_snapshot(2, old)
        self.replace(2, new)
        print("  an old server continues from a snapshot of the new ones", flush=True)
        self.roll_back_and_forward()

    def run_with_witness(self) -> None:
        """Server 3 is the witness. While another one is stopped, every write needs the witness."""
        self.replace_with_snapshot(3, self.new)
        self.replace(1, self.new)
        print("  a new witness lets an old server commit alone", flush=True)
        self.lead(1, self.old)
        self.replace_with_snapshot(3, self.old)
        self.replace_with_snapshot(2, self.new)
        print("  it returns to the old program, and lets a new server commit alone", flush=True)
        self.replace(3, self.new)
        self.roll_back_and_forward()
        self.raise_level()

    def roll_back_and_forward(self) -> None:
        for version in self.old, self.new:
            for number in IDS:
                self.replace(number, version)
        print("  all return to the old program, and are upgraded again", flush=True)

    def raise_level(self) -> None:
        """The old program cannot return afterwards."""
        self.ctl(self.new, "upgrade")
        self.await_writes()


@contextlib.contextmanager
def stock_writes(cluster: Cluster, version: pathlib.Path,
                 name: str) -> Iterator[Callable[[], None]]:
    """Runs stock_client, which fails if one of its writes was rejected, lost or applied twice.
    Yields a function that waits until all running servers have more of its writes."""
    with Process(cluster.folder / f"{name}_client.log") as client:
        addresses = ",".join(server.at for server in with_data(cluster))
        client.launch([version / "stock_client", addresses, "load", 0, 2])
        query = {"article": client.await_log(r"writing to (\S+)\n")[1]}

        def count() -> int:
            return min(int(each.result("/v1/queries/left", query)) for each in with_data(cluster))

        def await_writes() -> None:
            goal = count() + 20
            until(f"the {name} client writes", lambda: not client.is_running() or count() >= goal)
            client.check_running()
        yield await_writes
        client.stop()
        result = client.output().splitlines()[-1]
        expect(count() >= int(result.split()[1]), f"a server counts only {count()}: {result}")
        print(f"  the {name} client: {result}", flush=True)


@contextlib.contextmanager
def loaded_nodes(cluster: Cluster, old: pathlib.Path, new: pathlib.Path) -> Iterator[Upgrade]:
    with (stock_writes(cluster, old, "old") as await_old,
          stock_writes(cluster, new, "new") as await_new):
        def await_writes() -> None:
            await_old()
            await_new()
        yield Upgrade(cluster, old, new, [None], await_writes)


@contextlib.contextmanager
def loaded_hosts(cluster: Cluster, old: pathlib.Path, new: pathlib.Path) -> Iterator[Upgrade]:
    writes: list[Write] = []
    with GroupClient(with_data(cluster)) as client:
        client.post(1, "commands/put", key="large", value=LARGE_VALUE)

        def write() -> str:
            group, key = 1 + len(writes) % GROUPS, f"key{len(writes)}"
            put(client, group, key)
            writes.append((group, key))
            return "applied"
        with Load([write]) as load:
            yield Upgrade(cluster, old, new, [1, 2], lambda: load.progress("applied", 2 * GROUPS))
    for server in cluster:
        for group in range(1, GROUPS + 1):
            members = server.get(route(group, "members"))["members"]
            expect([each["id"] for each in members] == list(IDS), members)
    for server in with_data(cluster):  # each host answers from its own replicas
        in_parallel([server], writes, check)
        value = server.result("/v1/groups/1/queries/get", {"key": "large"})
        expect(value == LARGE_VALUE, f"{server} has lost the large value")
    print(f"  every host has all {len(writes)} acknowledged writes", flush=True)


def has_flag(program: pathlib.Path, flag: str) -> bool:
    done = execute(program, "--help")
    return flag in (done.stdout + done.stderr).split()


def nodes(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "stock") as cluster:
        if has_flag(old / "stock", "--autopilot"):
            for server in cluster:
                server.flags += ["--autopilot", "--zone", f"z{server.id}"]
        with loaded_nodes(cluster.bootstrap(), old, new) as upgrade:
            upgrade.run()


def nodes_with_list(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "stock") as cluster:
        cluster.add_flags("--autopilot", "--found", cluster.members())
        for server in cluster:
            server.start()
        with loaded_nodes(cluster.await_ready(), old, new) as upgrade:
            upgrade.run()


def nodes_with_witness(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "stock", ids=[1, 2]) as cluster:
        cluster.add(3, str(old / "quorate_witness"))
        with loaded_nodes(cluster.bootstrap(), old, new) as upgrade:
            upgrade.run_with_witness()


def first_witness(old: pathlib.Path, new: pathlib.Path) -> None:
    print(run(ROOT / "test/servers/witness/upgrade.py", old / "stock", new / "stock",
              new / "stock_client", new / "quoratectl"), end="")


def adopt_catalog(upgrade: Upgrade) -> None:
    """For a release without catalogs."""
    cluster, old, new = upgrade.cluster, upgrade.old, upgrade.new
    upgrade.replace(3, old)
    cluster.quoratectl = str(new / "quoratectl")
    assert "upgrade all hosts first" in cluster.ctl("catalog", "adopt", at=[3], code=1)
    assert "host 3" in cluster.ctl("catalog", "adopt", at=[1], code=1)
    upgrade.replace(3, new)
    assert f"with {GROUPS} groups" in cluster.ctl("catalog", "adopt", "--wait", 300, at=[1])
    cluster.ctl("autopilot", "wait", "--wait", 300, at=[2])
    print("  they adopt a catalog, but only when all are upgraded", flush=True)
    cluster.quoratectl = str(old / "quoratectl")
    assert "created 1 group" in cluster.ctl("create", 99, at=[1])
    assert "destroyed 1 group" in cluster.ctl("destroy", 99, at=[1])
    assert "cannot be used again" in cluster.ctl("create", 99, at=[1], code=1)
    print("  the old quoratectl creates and destroys through it", flush=True)
    upgrade.stop(3)
    cluster[3].binary = str(old / "shard_server")
    expect(cluster[3].run().returncode == 1, "the old program has opened the directory")
    upgrade.start(3, new)


def hosts(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "shard_server", quoratectl=old / "quoratectl") as cluster:
        cluster.bootstrap().ctl("create", f"1-{GROUPS}", "--wait", 300)
        with loaded_hosts(cluster, old, new) as upgrade:
            upgrade.deploy()
            if not has_flag(old / "shard_server", "--found"):
                adopt_catalog(upgrade)
            upgrade.raise_level()


@contextlib.contextmanager
def loaded_catalog(cluster: Cluster, old: pathlib.Path, new: pathlib.Path) -> Iterator[Upgrade]:
    """The catalog changes after each restart, so each version reads records of the other."""
    cluster.add_flags("--found", cluster.members(), "--create", f"1-{GROUPS}",
                      "--stable-after", 1500)
    for server in cluster:
        server.flags += ["--zone", f"z{server.id}"]
        server.start()
    cluster[1].await_ready()
    cluster.ctl("autopilot", "wait", "--wait", 300)
    uuid, numbers = cluster[1].get("/v1/catalog")["uuid"], itertools.count(100)
    with loaded_hosts(cluster, old, new) as upgrade:
        def change_catalog() -> None:
            group = next(numbers)
            upgrade.ctl(old if group % 2 else new, f"create {group}")
            upgrade.ctl(new if group % 2 else old, f"destroy {group}")
        upgrade.after_start = change_catalog
        yield upgrade
    expect(cluster[1].get("/v1/catalog")["uuid"] == uuid, "the catalog was replaced")
    for group in range(100, next(numbers)):
        assert "cannot be used again" in cluster.ctl("create", group, code=1)


def hosts_with_catalog(old: pathlib.Path, new: pathlib.Path) -> None:
    with (Cluster(old / "shard_server", quoratectl=old / "quoratectl") as cluster,
          loaded_catalog(cluster, old, new) as upgrade):
        upgrade.run()


def hosts_with_witness(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "shard_server", quoratectl=old / "quoratectl") as cluster:
        cluster[3].flags.append("--witness")
        with loaded_catalog(cluster, old, new) as upgrade:
            upgrade.run_with_witness()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    for version in ("new", "old"):
        parser.add_argument(version, type=lambda path: pathlib.Path(path).resolve(),
                            help="a folder with stock, stock_client, shard_server, quoratectl and, "
                                 "if the release has it, quorate_witness")
    parser.add_argument("scenarios", nargs="*", help="default: all that apply")
    given = parser.parse_args()
    has_witnesses = has_flag(given.old / "stock", "--witness")
    scenarios = [nodes, nodes_with_witness if has_witnesses else first_witness, hosts]
    if has_flag(given.old / "shard_server", "--found"):
        scenarios += [nodes_with_list, hosts_with_catalog, hosts_with_witness]
    by_name = {scenario.__name__: scenario for scenario in scenarios}
    if not set(given.scenarios) <= set(by_name):
        parser.error(f"the scenarios for this release are {', '.join(by_name)}")
    for name in given.scenarios or by_name:
        print(f"{name} of {given.old}", flush=True)
        by_name[name](given.old, given.new)


if __name__ == "__main__":
    main()
