# Copyright (c) 2026 the quorate authors.
# Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
"""The scenarios of `upgrade` in which nodes, witnesses and hosts are upgraded one by one under
load, and rolled back. Each takes the folders of the old and the new programs.

Each version leads the other, receives its snapshots and opens its directory. The clients and the
quoratectl of both versions work throughout, and no acknowledged write is lost."""
import contextlib
import itertools
import os
import pathlib
import random
import re
from collections.abc import Callable, Iterator

from cluster import ADD, IDS, LEFT, Client, Cluster, Json, Load, Process, Server, expect, until
from operation import GroupClient, Write, check, in_parallel, put
from stored import DATA, Archive

GROUPS = 5
LARGE = "x" * 300_000  # travels in three pieces, and makes the snapshot of a group a file
PATIENT = ("--election-timeout", 3000)  # so that a busy machine does not change the leader
serial_numbers = itertools.count()  # make keys unique


def check_logs(cluster: Cluster) -> None:
    """A server that rejects a frame connects again, so only its log may show the fault."""
    for server in cluster:
        for line in server.log.read_text(errors="replace").splitlines():
            expect(not re.search("invalid frame|against the peer protocol|protocol version|"
                                 "built with different|has been edited", line), f"{server}: {line}")


def route(group: int | None, name: str) -> str:
    return f"/v1/groups/{group}/{name}" if group else f"/v1/{name}"


def with_data(cluster: Cluster) -> list[Server]:
    return [server for server in cluster.running() if not server.is_witness()]


class Upgrade:
    """The steps for nodes and hosts alike. `watched` has the groups whose leaders and snapshots
    are controlled; for a node it has only None.

    `while_mixed` is called once for each direction, with the one server whose program differs from
    the leader's."""

    def __init__(self, cluster: Cluster, old: pathlib.Path, new: pathlib.Path,
                 watched: list[int | None], await_writes: Callable[[], None]) -> None:
        self.cluster, self.old, self.new = cluster, old, new
        self.watched = watched
        self.await_writes = await_writes
        self.after_start: Callable[[], None] = lambda: None
        self.while_mixed: Callable[[Server], None] = lambda _: None

    def status(self, number: int, group: int | None) -> Json:
        return self.cluster[number].get(route(group, "status"))

    def highest(self, field: str, group: int | None) -> int:
        return max(self.status(server.id, group)[field] or 0 for server in self.cluster.running())

    def levels(self) -> list[tuple[int, int]]:
        """Of each watched group, the level in use and the highest that the program knows."""
        views = [self.cluster[1].get(route(group, "members")) for group in self.watched]
        return [(view["level"], view["level_known"]) for view in views]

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

    def mix(self, leader: int, other: int, tool: pathlib.Path) -> None:
        self.lead(leader, tool)
        self.while_mixed(self.cluster[other])

    def run(self) -> None:
        old, new = self.old, self.new
        self.await_writes()
        self.replace_with_snapshot(1, new)
        self.mix(2, 1, new)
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
        self.mix(3, 2, old)
        self.replace(2, new)
        print("  an old server continues from a snapshot of the new ones", flush=True)
        self.finish()

    def run_briefly(self) -> None:
        """Only server 2 is away for long, so the quorums may depend on the others."""
        self.await_writes()
        self.replace_with_snapshot(2, self.new)
        self.mix(1, 2, self.new)
        print("  a new server follows the old ones", flush=True)
        self.replace(3, self.new)
        self.replace(1, self.new)
        self.replace_with_snapshot(2, self.old)
        self.mix(1, 2, self.old)
        self.replace(2, self.new)
        print("  an old server follows the new ones", flush=True)
        self.finish()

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
        self.finish()

    def finish(self) -> None:
        for version in self.old, self.new:
            for number in IDS:
                self.replace(number, version)
        print("  all return to the old program, and are upgraded again", flush=True)
        self.raise_level()

    def raise_level(self) -> None:
        """The old program need not be able to return afterwards."""
        self.ctl(self.new, "upgrade")
        until("the level rises", lambda: all(used == known for used, known in self.levels()))
        self.await_writes()


class UpgradeAtOldLevel(Upgrade):
    """For a cluster on which the old program has never run `quoratectl upgrade`."""

    def run(self) -> None:
        self.first_levels = [used for used, _ in self.levels()]
        expect(all(used != known for used, known in self.levels()), self.levels())
        super().run()

    def raise_level(self) -> None:
        expect([used for used, _ in self.levels()] == self.first_levels, self.levels())
        super().raise_level()


def add_like(cluster: Cluster, model: Server) -> Server:
    """Prepares an empty server with a new ID, and the program and zone of this one."""
    server = cluster.add(max(cluster.servers) + 1, model.binary)
    server.flags = list(model.flags)
    return server


# ---- nodes

def send_large_command(cluster: Cluster, through: Server) -> None:
    """That server forwards the command to the leader, which sends it back in an append."""
    article = {"article": f"{next(serial_numbers)}{LARGE}"}
    through.result("/v1/commands/add", article | {"count": 7})
    for server in cluster.running():
        expect(server.result("/v1/queries/left", article) == 7, f"{server} lacks the command")


def join_node(upgrade: Upgrade, model: Server) -> None:
    """With --found, the autopilot adds the server."""
    server = add_like(upgrade.cluster, model)
    if "--found" in server.flags:
        server.start()
    else:
        server.start("--join").await_open()
        upgrade.ctl(upgrade.new, f"add {server.id} {server.peer} learner")
    server.await_ready()
    send_large_command(upgrade.cluster, server)
    server.stop()
    upgrade.ctl(upgrade.old, f"remove {server.id}")


def mix_nodes(upgrade: Upgrade) -> Upgrade:
    def while_mixed(other: Server) -> None:
        send_large_command(upgrade.cluster, other)
        join_node(upgrade, other)
        print("  a large command passes between the versions, and a server joins", flush=True)
    upgrade.while_mixed = while_mixed
    return upgrade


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
def loaded_nodes(cluster: Cluster, old: pathlib.Path, new: pathlib.Path,
                 kind: type[Upgrade] = Upgrade) -> Iterator[Upgrade]:
    with (stock_writes(cluster, old, "old") as await_old,
          stock_writes(cluster, new, "new") as await_new):
        def await_writes() -> None:
            await_old()
            await_new()
        yield mix_nodes(kind(cluster, old, new, [None], await_writes))
    check_logs(cluster)


def nodes(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "stock", *PATIENT, "--autopilot") as cluster:
        for server in cluster:
            server.flags += ["--zone", f"z{server.id}"]
        with loaded_nodes(cluster.bootstrap(), old, new) as upgrade:
            upgrade.run()


def nodes_with_list(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "stock", *PATIENT, "--autopilot", "--stable-after", 3500) as cluster:
        cluster.add_flags("--found", cluster.members())
        for server in cluster:
            server.start()
        with loaded_nodes(cluster.await_ready(), old, new) as upgrade:
            upgrade.run_briefly()


def nodes_with_witness(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "stock", ids=[1, 2]) as cluster:
        cluster.add(3, str(old / "quorate_witness"))
        with loaded_nodes(cluster.bootstrap(), old, new) as upgrade:
            upgrade.run_with_witness()


def nodes_at_old_level(old: pathlib.Path, new: pathlib.Path, founder: pathlib.Path) -> None:
    with Cluster(founder / "stock") as cluster:
        cluster.bootstrap()[1].result(*ADD)
        for server in cluster:
            server.stop()
        cluster.add_flags(*PATIENT)
        for server in cluster:
            server.binary = str(old / "stock")
            server.start()
        with loaded_nodes(cluster.await_ready(), old, new, UpgradeAtOldLevel) as upgrade:
            upgrade.run()
        assert cluster[1].result(*LEFT) == 1


def roll_rule_server(cluster: Cluster, old: pathlib.Path, new: pathlib.Path, system: str) -> None:
    """One voter is in every quorum, so a write's outcome may be unknown while it restarts."""
    def write() -> str:
        with contextlib.closing(Client(cluster[random.choice(IDS)].at)) as client:
            return client.write(*ADD)
    cluster.bootstrap()
    with Load([write]) as load:
        mix_nodes(Upgrade(cluster, old, new, [None],
                          lambda: load.progress("applied", 10))).run_briefly()
    for server in cluster.running():
        count, counts = server.result(*LEFT), load.counts
        expect(counts["applied"] <= count <= counts.total() - counts["rejected"], (count, counts))
        view = server.get("/v1/members")
        expect(view["system"] == system and view["rule"] != "differs", view)
    check_logs(cluster)


def own_quorum_type(old: pathlib.Path, new: pathlib.Path) -> None:
    """The hello of such a server has the digest of its rule, and announces protocol 7."""
    with Cluster(old / "own_type_server", *PATIENT) as cluster:
        roll_rule_server(cluster, old, new, "first_leads of (1,2,3)")


def own_rule(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "rule_server", *PATIENT) as cluster:
        for server, zone in zip(cluster, ("east", "east", "west"), strict=True):
            server.flags += ["--zone", zone]
        roll_rule_server(cluster, old, new, "2 of (3, 1 of (1, 2))")


# ---- hosts

def put_large_value(cluster: Cluster, through: Server) -> None:
    key = f"large{next(serial_numbers)}"
    with GroupClient([through]) as client:
        client.post(1, "commands/put", key=key, value=LARGE)
    for server in with_data(cluster):
        value = server.result("/v1/groups/1/queries/get", {"key": key})
        expect(value == LARGE, f"{server} lacks the large value")


@contextlib.contextmanager
def loaded_hosts(cluster: Cluster, old: pathlib.Path, new: pathlib.Path,
                 kind: type[Upgrade] = Upgrade) -> Iterator[Upgrade]:
    """A group is created after each restart, and must work on every host after all later ones."""
    writes: list[Write] = []
    created: list[Write] = []
    with GroupClient(with_data(cluster)) as client:
        client.post(1, "commands/put", key="large", value=LARGE)

        def write() -> str:
            group, key = 1 + len(writes) % GROUPS, f"key{len(writes)}"
            put(client, group, key)
            writes.append((group, key))
            return "applied"

        def create_group() -> None:
            group = 200 + len(created)
            upgrade.ctl(old if group % 2 else new, f"create {group}")
            created.append((group, "created"))
            in_parallel(with_data(cluster), created[-1:], put)
            for server in with_data(cluster):
                in_parallel([server], created, check)
        with Load([write]) as load:
            upgrade = kind(cluster, old, new, [1, 2], lambda: load.progress("applied", 2 * GROUPS))
            upgrade.after_start = create_group
            upgrade.while_mixed = lambda other: put_large_value(cluster, other)
            yield upgrade
    for server in cluster.running():
        for group in range(1, GROUPS + 1):
            members = server.get(route(group, "members"))["members"]
            expect(sorted(each["id"] for each in members) == list(IDS), members)
    for server in with_data(cluster):  # each host answers from its own replicas
        in_parallel([server], writes + created, check)
        value = server.result("/v1/groups/1/queries/get", {"key": "large"})
        expect(value == LARGE, f"{server} has lost the large value")
    print(f"  every host has all {len(writes)} writes, and {len(created)} new groups", flush=True)
    check_logs(cluster)


def join_host(upgrade: Upgrade, model: Server) -> None:
    """The catalog gives the host its share of the replicas, and moves them back."""
    cluster = upgrade.cluster
    host = add_like(cluster, model).start().await_ready()
    until(f"{host} gets replicas", lambda: any(
        each["id"] == host.id and each["stored"] for each in model.get("/v1/catalog")["hosts"]))
    cluster.ctl("autopilot", "wait", "--wait", 300)
    cluster.ctl("drain", host.id, "--wait", 300)
    host.stop()
    cluster.ctl("gone", host.id)


@contextlib.contextmanager
def loaded_catalog(cluster: Cluster, old: pathlib.Path, new: pathlib.Path,
                   kind: type[Upgrade] = Upgrade) -> Iterator[Upgrade]:
    """The catalog changes after each restart, so each version reads records of the other."""
    cluster.ctl("autopilot", "wait", "--wait", 300)
    uuid, numbers = cluster[1].get("/v1/catalog")["uuid"], itertools.count(100)
    with loaded_hosts(cluster, old, new, kind) as upgrade:
        create_group = upgrade.after_start

        def change_catalog() -> None:
            create_group()
            group = next(numbers)
            upgrade.ctl(old if group % 2 else new, f"create {group}")
            upgrade.ctl(new if group % 2 else old, f"destroy {group}")

        def while_mixed(other: Server) -> None:
            leader = until("the catalog has a leader", lambda: other.get("/v1/catalog")["leader"])
            expect(leader != other.id, f"{other} has taken the catalog after its restart")
            put_large_value(cluster, other)
            join_host(upgrade, other)
            print("  a large command passes between the versions, and a host joins", flush=True)
        upgrade.after_start, upgrade.while_mixed = change_catalog, while_mixed
        yield upgrade
    expect(cluster[1].get("/v1/catalog")["uuid"] == uuid, "the catalog was replaced")
    for group in range(100, next(numbers)):
        assert "cannot be used again" in cluster.ctl("create", group, code=1)


def found_catalog(cluster: Cluster) -> Cluster:
    cluster.add_flags("--found", cluster.members(), "--create", f"1-{GROUPS}",
                      "--stable-after", 1500)
    for server in cluster:
        server.flags += ["--zone", f"z{server.id}"]
        server.start()
    cluster[1].await_ready()
    return cluster


def hosts(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "shard_server", quoratectl=old / "quoratectl") as cluster:
        cluster.bootstrap().ctl("create", f"1-{GROUPS}", "--wait", 300)
        with loaded_hosts(cluster, old, new) as upgrade:
            upgrade.run_briefly()


def hosts_with_catalog(old: pathlib.Path, new: pathlib.Path) -> None:
    with (Cluster(old / "shard_server", quoratectl=old / "quoratectl") as cluster,
          loaded_catalog(found_catalog(cluster), old, new) as upgrade):
        upgrade.run()


def hosts_with_witness(old: pathlib.Path, new: pathlib.Path) -> None:
    with Cluster(old / "shard_server", quoratectl=old / "quoratectl") as cluster:
        cluster[3].flags.append("--witness")
        with loaded_catalog(found_catalog(cluster), old, new) as upgrade:
            upgrade.run_with_witness()


def catalog_at_old_level(old: pathlib.Path, new: pathlib.Path) -> None:
    """The groups of d70280c1 lack the level for state types."""
    with Cluster(old / "shard_server", "--stable-after", 1500, ids=[],
                 quoratectl=old / "quoratectl") as cluster:
        archive = Archive(DATA / "d70280c1/catalog.tar.xz", cluster,
                          {"shard_server": cluster.binary})
        archive.open_directories()
        with loaded_catalog(cluster, old, new, UpgradeAtOldLevel) as upgrade:
            upgrade.run()
        for query in archive.queries:
            if not query["route"].endswith("/count"):
                found = cluster[1].result(f"/v1/{query['route']}", query["body"])
                expect(found == query["result"], (query, found))
